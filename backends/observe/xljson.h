#ifndef BACKENDS_XLJSON_H
#define BACKENDS_XLJSON_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/arena.h"
#include "core/base/err.h"
#include "core/xen/obs.h"

/* `xl list -l [DOMAIN]` (tools/xl/xl_list.c: libxl's domain configurations as
 * JSON, scalars that have their default left out). Fills domid, uuid, name,
 * type, vcpus_max, maxmem_kb, nics and disks of one obs_dom per domain, all in
 * the arena. xl leaves out, without a word, domains that are being made or torn
 * down. -1: not JSON, or not of that shape. */
int xljson_parse(struct arena *a, const char *p, size_t n,
    struct obs_dom **doms, size_t *ndoms, struct err *e);

/* What a reboot of a domain depends on. */
struct xljson_reboot {
	bool restarts;      /* by its on_reboot */
	const char **files; /* the absolute paths that xl would open in dom0 */
	size_t nfiles;
};

/* From `xl list -l DOMAIN`, in the arena. -1: that is not the configuration of
 * one domain. */
int xljson_read_reboot(struct xljson_reboot *out, struct arena *a,
    const char *p, size_t n);

#endif
