/* Judges whether a new volume is as well encrypted as its data was. A pool can
 * encrypt all of its volumes. A zvol can also have a key of its own, which only
 * a new zvol beside it can take. */
#include "core/pools/privacy.h"

#include "core/base/str.h"
#include "core/pools/vmdisk.h"

bool
privacy_is_encrypted(const struct model *m, const struct volume *v)
{
	const struct pool *p = v != NULL ? pool_of_volume(m, v) : NULL;

	return v != NULL && (v->encrypted || (p != NULL && p->encrypted));
}

/* Only ZFS lists a volume as encrypted. */
const struct volume *
privacy_key_source(const struct new_volume *v, const struct model *m)
{
	const struct volume *const both[] = { v->replaces, v->from };

	for (size_t i = 0; i < 2; i++)
		if (both[i] != NULL && both[i]->encrypted &&
		    both[i]->host == v->pool->host &&
		    pool_of_volume(m, both[i]) != NULL &&
		    str_same(pool_of_volume(m, both[i])->directory,
			v->pool->directory))
			return both[i];
	return NULL;
}

void
privacy_check(struct task *t, const struct new_volume *v, const struct model *m)
{
	if (v->pool->encrypted || privacy_key_source(v, m) != NULL)
		return;
	if (privacy_is_encrypted(m, v->from) ||
	    privacy_is_encrypted(m, v->replaces) ||
	    (v->saved != NULL && v->saved->encrypted))
		risks_add(&t->risks, RISK_PLAINTEXT,
		    "%s would lose its encryption in the pool %s on %s",
		    str_base_name(v->path), v->pool->name,
		    model_host(m, v->pool->host)->name);
}

/* The memory has the disks' cached blocks. */
void
privacy_check_memory(struct risks *r, const struct vm *vm, uint32_t host,
    const char *path, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const struct pool *p =
	    str_begins(path, "/") ? pool_of(m, host, path) : NULL;

	if (p != NULL && p->encrypted)
		return;
	if (inv->known && inv->host_error[host] != NULL)
		risks_add(r, RISK_PLAINTEXT,
		    "%s cannot list its storage, so %s may have an encrypted "
		    "disk, whose data would reach a plain file",
		    model_host(m, host)->name, vm->name);
	for (size_t i = 0; i < vm->detail.ndisks; i++)
		if (privacy_is_encrypted(m,
			vmdisk_volume(m, host, &vm->detail.disks[i], NULL)))
			risks_add(r, RISK_PLAINTEXT,
			    "%s has an encrypted disk, but the file with its "
			    "memory would lie in no encrypted pool",
			    vm->name);
}
