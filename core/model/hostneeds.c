/* Reads the hosts' facts of the kind "file". */
#include "core/model/hostneeds.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/model/copyindex.h"
#include "core/model/defdiff.h"
#include "core/model/diskid.h"
#include "core/xen/xlpatch.h"

bool
hostneeds_has(const struct model *m, uint32_t host, const char *path)
{
	return str_same(hostsetup_get(model_setup(m, host), "file", path),
	    "yes");
}

bool
hostneeds_lacks(const struct model *m, uint32_t host, const char *path)
{
	return str_same(hostsetup_get(model_setup(m, host), "file", path),
	    "no");
}

const struct def *
hostneeds_def(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);

	if (c != NULL && c->def != NULL && c->r.mark[0] != '\0' &&
	    (c->r.role == COPYRECORD_REPLICA ||
		c->r.role == COPYRECORD_PROMOTING))
		return c->def;
	return def_of_vm(m, vm, host);
}

/* Only an HVM guest can have an empty drive. */
void
hostneeds_leave_out(struct buf *patch, const struct def *d,
    const struct need *n)
{
	char spec[DISK_PATH_MAX];

	snprintf(spec, sizeof spec, "vdev=%s,devtype=cdrom", n->key);
	if (n->kind == NEED_CD && d->type == VM_TYPE_HVM)
		xlpatch_put(patch, "disk", spec);
	else
		xlpatch_drop(patch, "disk", n->key);
}

const char *
hostneeds_eject(struct buf *patch, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct def *d = hostneeds_def(m, vm, host);
	const char *path = NULL;

	for (size_t i = 0; d != NULL && i < d->nneeds; i++) {
		const struct need *n = &d->needs[i];

		if (n->kind != NEED_CD || !hostneeds_lacks(m, host, n->path))
			continue;
		path = n->path;
		if (patch != NULL)
			hostneeds_leave_out(patch, d, n);
	}
	return path;
}
