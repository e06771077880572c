#ifndef CORE_SOURCEINFO_H
#define CORE_SOURCEINFO_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"

/* The facts about what a VM is imported from. They are part of the inventory
 * if a command asks for WANT_SOURCE. Texts are borrowed. */

enum {
	SOURCE_DISKS = 16,
	SOURCE_NICS = 16,
	SOURCE_NOTES = 32,
	SOURCE_MAC = 18,
};

/* Why a source with needs_loader does not boot as a plain copy. */
#define SOURCE_NO_LOADER                                                       \
	"the disk boots only by UEFI, and with this --setup it gets no BIOS "  \
	"boot loader"

/* Why a source with is_blank is refused. */
#define SOURCE_BLANK                                                           \
	"it does not look like a bootable disk: it has no partition table, "   \
	"file system, LVM or LUKS. To use it anyway, add --setup none"

enum sourceinfo_kind {
	SOURCE_UNKNOWN, /* it was not examined, or that failed */
	SOURCE_DISK,    /* one disk image */
	SOURCE_TREE,    /* a root directory, which becomes a bare file system */
	SOURCE_EXPORT,  /* OVA, OVF, XVA or .vmx: disks and a definition */
};

struct sourceinfo {
	enum sourceinfo_kind kind;
	const char *error;  /* why it cannot be imported; or NULL */
	const char *format; /* for people: "qcow2 in xz"; NULL if unknown */

	/* From an export's definition; 0 if it has none. */
	const char *name;
	int64_t mem_kb;
	int vcpus;
	bool uefi, was_pv;
	struct sourceinfo_nic {
		char mac[SOURCE_MAC]; /* in lower case; or "" */
		const char *network;  /* its name in the export; or "" */
	} nics[SOURCE_NICS];
	size_t nnics;

	/* The sizes that the guest sees, with the boot disk first. The step
	 * `prepare` takes the index as its argument `disk`. A running machine
	 * has none, because its size is unknown. */
	int64_t disk_kb[SOURCE_DISKS];
	char disk_letter[SOURCE_DISKS]; /* the 'c' of an export's xvdc; or 0 */
	size_t ndisks;
	bool is_blank; /* the boot disk shows no sign of being a disk */

	/* From inside the boot disk; each is NULL if unknown or none. */
	const char *type;       /* how it boots best: "pvh", "hvm" or "pv" */
	const char *types;      /* every way that works: "pvh|hvm"; "": none */
	const char *why;        /* the reason for `type` */
	const char *system;     /* "linux" or "windows" */
	const char *unbootable; /* why no way works */
	const char *uneditable; /* why no setting can be written into it */
	bool only_uefi;         /* it is unbootable without UEFI firmware */
	bool lacks_driver;      /* it is unbootable because of its initrd */
	bool needs_guestfs;     /* it is uneditable, as libguestfs is missing */
	bool needs_loader;      /* it boots once it has a BIOS boot loader */
	bool needs_grub;        /* it may need that, and GRUB is missing */
	bool cloud_init;
	bool fresh; /* it has cloud-init, and has never booted */

	/* Sentences that the operator must see before the import. */
	const char *notes[SOURCE_NOTES];
	size_t nnotes;
};

/* Appends the inventory's lines: share/doc/internals/storage.md. */
void sourceinfo_put(struct buf *out, const struct sourceinfo *s);
/* Takes one such line: its kind, and at least seven fields after that. Returns
 * false if the line is about something else. */
bool
sourceinfo_take(struct sourceinfo *s, const char *kind, const char *const *f);

/* Adds a NIC. A MAC address that is not valid for one becomes "". False if
 * there are too many. */
bool
sourceinfo_add_nic(struct sourceinfo *s, const char *mac, const char *network);
/* Adds a note, unless there are too many. */
void sourceinfo_add_note(struct sourceinfo *s, const char *note);

#endif
