#ifndef BACKENDS_XVA_H
#define BACKENDS_XVA_H

#include "core/base/arena.h"
#include "core/base/err.h"
#include "core/model/sourceinfo.h"

/* The ova.xml of an XVA, which is the export of XenServer and XCP-ng. Texts are
 * in the arena. */

struct xva {
	struct xva_disk {
		const char *directory; /* of its pieces: "Ref:7" */
		int64_t bytes;
		char letter;   /* the 'c' of xvdc; or 0 */
	} disks[SOURCE_DISKS]; /* the boot disk first */
	size_t ndisks;         /* 0: it describes no VM */
};

/* Fills in `info`'s memory, vCPUs, firmware, NICs, notes and disks' letters
 * too. */
int xva_read(struct xva *x, struct sourceinfo *info, struct arena *a,
    const char *text, size_t n, struct err *err);

#endif
