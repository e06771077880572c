#ifndef CORE_CREATE_CREATE_H
#define CORE_CREATE_CREATE_H

#include "core/create/newvm.h"
#include "core/xen/firmware.h"

/* The plan that makes a VM from a template, an image or an installer. It needs
 * the inventory's pools, and its facts about the image. */

#define CREATE_TYPES  "pv|pvh|hvm"
#define CREATE_SETUPS "cloud-init|debian|opensuse|windows|none"

/* Begins the note of a source whose data is read decrypted. */
#define CREATE_ENCRYPTED     "These file systems are encrypted at the source"
#define CREATE_PLAIN_SCRATCH "The scratch copy is not encrypted"
/* The note of a source whose saved memory is left behind. */
#define CREATE_SUSPENDED "The source is suspended, and its memory is skipped."

enum { CREATE_MEMORY_KB = 1 << 20, CREATE_DISKS = 16 };

/* Of template, image and iso, exactly one is set. */
struct create {
	const char *template, *image, *iso;
	const char *setup, *type; /* NULL: the source's */
	const char *kernel, *ramdisk, *extra;
	struct firmware firmware;
	int64_t root_kb, swap_kb;       /* 0: the source's size; no swap */
	int64_t blank_kb[CREATE_DISKS]; /* empty disks, after the source's */
	size_t nblank;
	bool new_macs;      /* instead of an export's */
	bool keep_identity; /* it may keep the address of its source */

	/* From create_defaults. */
	const struct sourceinfo *facts;   /* all zeros unless it is an image */
	int64_t source_kb[SOURCE_DISKS];  /* in whole MiB; 0: unknown */
	char source_letter[SOURCE_DISKS]; /* the 'c' of its xvdc; or 0 */
	size_t nsource;
	const char *template_setup; /* what it was added with; or NULL */
	bool windows;
	const char
	    *guest_option; /* the first that must reach the guest; or NULL */
};

/* Fills in what the source implies, in both. Call it once, before the others.
 */
int create_defaults(struct create *c, struct newvm *n, const struct model *m,
    struct err *err);
/* The caller frees n, whose text is the definition. */
int create_plan(struct plan *p, struct newvm *n, const struct create *c,
    const struct model *m, struct err *err);

/* For create_plan, after newvm_begin: refuses the options that cannot take
 * effect, and adds to n->told what the operator may not expect. */
int create_check(struct newvm *n, const struct create *c, const struct model *m,
    struct err *err);
/* Whether the VM keeps the name or addresses of its source. */
bool create_is_twin(const struct newvm *n, const struct create *c);

/* The letters of a source's n disks in a new VM, from their `old` ones, where 0
 * is unknown. Adds their names to vdevs, such as "xvda xvdc". */
void create_name_disks(char letters[SOURCE_DISKS], struct buf *vdevs,
    const char *old, size_t n);

/* Whether its copy of the image gets a BIOS boot loader. */
bool create_adds_loader(const struct create *c);

static inline bool
create_has_uefi(const struct create *c)
{
	return c->firmware.name[0] != '\0';
}

/* Whether it takes an SSH key, and may have no login without one. */
bool create_needs_key(const struct create *c);

#endif
