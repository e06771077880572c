#ifndef BACKENDS_VMX_H
#define BACKENDS_VMX_H

#include "backends/source/sniff.h"
#include "core/base/arena.h"
#include "core/model/sourceinfo.h"

/* The .vmx file that defines a VM of VMware's Workstation, Fusion or ESXi.
 * Texts are in the arena. */

enum { VMX_TEXT_MAX = 1 << 20 };

struct vmx {
	/* Each disk's present file, without a folder; the boot disk first. */
	const char *disks[SOURCE_DISKS];
	size_t ndisks;
};

/* Whether the name is that of a VM's or a template's definition. */
bool vmx_is_name(const char *name);
/* Whether the file is one, by its name or its content. */
bool vmx_is_file(const char *name, const struct sniff *format);

/* Decodes a .vmx file or a VMDK descriptor, as usertext_decode does, by the
 * encoding that it declares. */
char *vmx_decode(struct arena *a, const char *data, size_t n, struct err *err);

/* Fills in `info`'s name, memory, vCPUs, firmware, NICs, notes and disks'
 * letters too. */
int vmx_read(struct vmx *v, struct sourceinfo *info, struct arena *a,
    const char *data, size_t n, struct err *err);
/* The same for a file. */
int vmx_load(struct vmx *v, struct sourceinfo *info, struct arena *a,
    const char *path, struct err *err);

#endif
