/* The model's indexes of definitions, set-up facts, attached disks and notices.
 * Each changes in the same call as its source, and depends on nothing else. */
#include "core/model/mentions.h"

#include <stdio.h>
#include <string.h>

#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/copyindex.h"
#include "core/model/model_priv.h"
#include "core/xen/diskspec.h"
#include "core/xen/needs.h"

#define ANY_REPOSITORY ""

static const char *
disk_key(char out[DISK_PATH_MAX], const struct obs_disk *d)
{
	char path[DISK_PATH_MAX];

	diskspec_canonical(out, diskspec_path(path, d) ? path : d->target);
	return out;
}

/* Driver domains share the index of the disks, whose keys are paths. */
static const char *
backend_key(char out[DISK_PATH_MAX], const char *name)
{
	snprintf(out, DISK_PATH_MAX, "backend=%.*s", OBS_NAME_MAX, name);
	return out;
}

static const char *
group_key(char out[MENTIONS_GROUP_ID + 1], const char *id)
{
	size_t n = strnlen(id, MENTIONS_GROUP_ID);

	memcpy(out, id, n);
	out[n] = '\0';
	return out;
}

/* A definition's number has its host, and its place there. */
static const struct def *
def_at(uint32_t *host, const struct model *m, size_t number)
{
	*host = (uint32_t)(number / DEFS_FILES_MAX);
	return m->hosts[*host].defs->v[number % DEFS_FILES_MAX];
}

/* --- Keeping --- */

static void
change_disks(struct nameindex *x, const struct obs_disk *v, size_t n, size_t id,
    mentions_change *change)
{
	char key[DISK_PATH_MAX];

	for (size_t i = 0; i < n; i++)
		if (v[i].target != NULL)
			change(x, disk_key(key, &v[i]), id);
}

static void
change_backends(struct nameindex *x, const struct def *d, size_t id,
    mentions_change *change)
{
	char key[DISK_PATH_MAX];

	for (size_t i = 0; i < d->nneeds; i++)
		if (d->needs[i].kind == NEED_BACKEND)
			change(x, backend_key(key, d->needs[i].path), id);
}

static void
change_facts(struct mentions *x, const struct host_node *h,
    mentions_change *change)
{
	const struct hostsetup *setup = &h->defs->setup;
	const struct setup_fact *f = NULL;
	char key[DISK_PATH_MAX], group[MENTIONS_GROUP_ID + 1] = "";

	while ((f = hostsetup_next(setup, "id", NULL, f)) != NULL) {
		change(&x->hosts_by_path, f->key, h->pub.id);
		if (str_begins(f->value, "LVM-") &&
		    strncmp(f->value, group, MENTIONS_GROUP_ID) != 0)
			change(&x->hosts_by_group, group_key(group, f->value),
			    h->pub.id);
	}
	while ((f = hostsetup_next(setup, "real", NULL, f)) != NULL) {
		change(&x->hosts_by_path, f->key, h->pub.id);
		diskspec_canonical(key, f->value);
		if (strcmp(key, f->key) != 0)
			change(&x->hosts_by_real, key, h->pub.id);
	}
}

void
model_mention_defs(struct model *m, const struct host_node *h,
    mentions_change *change)
{
	struct mentions *x = &m->mentions;
	char uuid[UUID_STR];

	if (h->defs == NULL)
		return;
	change_facts(x, h, change);
	for (size_t i = 0; i < h->defs->n; i++) {
		const struct def *d = h->defs->v[i];
		size_t number = (size_t)h->pub.id * DEFS_FILES_MAX + i;

		change(&x->hosts_by_vm, d->name, h->pub.id);
		uuid_format(uuid, &d->uuid);
		if (!uuid_is_nil(&d->uuid))
			change(&x->hosts_by_vm, uuid, h->pub.id);
		if (d->backups != NULL) {
			change(&x->defs_by_repository, d->backups, number);
			change(&x->defs_by_repository, ANY_REPOSITORY, number);
		}
		change_disks(&x->defs_by_disk, d->disks, d->ndisks, number,
		    change);
		change_backends(&x->defs_by_disk, d, number, change);
	}
}

void
model_mention_detail(struct model *m, const struct vm *vm,
    mentions_change *change)
{
	change_disks(&m->mentions.vms_by_disk, vm->detail.disks,
	    vm->detail.ndisks, vm->id, change);
}

void
model_mention_notice(struct model *m, const char *name)
{
	const char *slash = strchr(name, '/');
	char first[NOTICE_KEY];
	uint32_t host;

	if (slash == NULL)
		return;
	snprintf(first, sizeof first, "%.*s", (int)(slash - name), name);
	if ((host = conf_find_host(m->conf, first)) != CONF_NO_HOST)
		nameindex_add(&m->mentions.hosts_by_vm, slash + 1, host);
}

void
model_free_mentions(struct model *m)
{
	nameindex_free(&m->mentions.hosts_by_vm);
	nameindex_free(&m->mentions.hosts_by_path);
	nameindex_free(&m->mentions.hosts_by_real);
	nameindex_free(&m->mentions.hosts_by_group);
	nameindex_free(&m->mentions.defs_by_disk);
	nameindex_free(&m->mentions.defs_by_repository);
	nameindex_free(&m->mentions.vms_by_disk);
}

/* --- Finding hosts and definitions --- */

static void
add_hosts(struct hostfilter *f, const struct nameindex *x, const char *name)
{
	const struct nameindex_ids hosts = nameindex_find(x, name);

	for (size_t i = 0; i < hosts.n; i++)
		hostfilter_add(f, hosts.v[i]);
}

struct hostfilter
mentions_of_vm(const struct model *m, const struct vm *vm)
{
	struct hostfilter f = { { 0 } };
	const struct hostcopy *c;
	char uuid[UUID_STR];

	uuid_format(uuid, &vm->uuid);
	add_hosts(&f, &m->mentions.hosts_by_vm, uuid);
	add_hosts(&f, &m->mentions.hosts_by_vm, vm->name);
	for (size_t i = 0; i < vm->ncopies; i++)
		hostfilter_add(&f, vm->copies[i].host);
	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		hostfilter_add(&f, c->host);
	return f;
}

void
mentions_of_path(struct hostfilter *f, const struct model *m, const char *path)
{
	add_hosts(f, &m->mentions.hosts_by_path, path);
}

struct nameindex_ids
mentions_of_group(const struct model *m, const char *id)
{
	char key[MENTIONS_GROUP_ID + 1];

	return nameindex_find(&m->mentions.hosts_by_group, group_key(key, id));
}

const struct def *
mentions_of_repository(uint32_t *host, const struct model *m, const char *name,
    size_t *at)
{
	*at = nameindex_next(&m->mentions.defs_by_repository, name, *at);
	return *at != NAMEINDEX_END ? def_at(host, m, (*at)++) : NULL;
}

/* --- Finding VMs --- */

const struct vm *
mentions_on_host(const struct model *m, uint32_t host, size_t *at)
{
	if (host >= m->nhosts || *at >= m->hosts[host].nseats)
		return NULL;
	return &m->hosts[host].seats[(*at)++].vm->vm;
}

static size_t
place_of(const struct vm *vm)
{
	return ((const struct vm_node *)vm)->at;
}

static void
add_vm(struct mentions_vms *out, const struct vm_node *v)
{
	const size_t size = sizeof(struct vm *);
	size_t at;

	if (v == NULL)
		return;
	BISECT(at, out->n, place_of(out->v[at]) < v->at);
	if (at < out->n && out->v[at] == &v->vm)
		return;
	out->v = x_grow(out->v, out->n, &out->cap, size);
	memmove(out->v + at + 1, out->v + at, (out->n++ - at) * size);
	out->v[at] = &v->vm;
}

void
mentions_add_named(struct mentions_vms *out, const struct model *m,
    uint32_t cluster, const char *name)
{
	for (const struct vm_node *v = vmindex_by_name(&m->vms, cluster, name);
	     v != NULL; v = vmindex_next_by_name(v))
		add_vm(out, v);
}

void
mentions_add_alike(struct mentions_vms *out, const struct model *m,
    uint32_t cluster, const struct uuid *uuid, const char *name)
{
	for (const struct vm_node *v = vmindex_by_uuid(&m->vms, cluster, uuid);
	     v != NULL; v = v->by_uuid)
		if (v->vm.cluster == cluster &&
		    uuid_cmp(&v->vm.uuid, uuid) == 0)
			add_vm(out, v);
	if (name != NULL)
		mentions_add_named(out, m, cluster, name);
}

static void
add_defined(struct mentions_vms *out, const struct model *m,
    struct nameindex_ids defs)
{
	for (size_t i = 0; i < defs.n; i++) {
		uint32_t host;
		const struct def *d = def_at(&host, m, defs.v[i]);
		uint32_t cluster = m->hosts[host].pub.cluster;

		add_vm(out, vmindex_by_uuid(&m->vms, cluster, &d->uuid));
		mentions_add_named(out, m, cluster, d->name);
	}
}

void
mentions_add_renamed(struct mentions_vms *out, const struct model *m)
{
	add_defined(out, m,
	    nameindex_find(&m->mentions.defs_by_repository, ANY_REPOSITORY));
}

void
mentions_add_clients(struct mentions_vms *out, const struct model *m,
    const char *backend)
{
	char key[DISK_PATH_MAX];

	backend_key(key, backend);
	add_defined(out, m, nameindex_find(&m->mentions.defs_by_disk, key));
}

static void
add_by_disk_name(struct mentions_vms *out, const struct model *m,
    const char *name)
{
	const struct nameindex_ids vms =
	    nameindex_find(&m->mentions.vms_by_disk, name);

	for (size_t i = 0; i < vms.n; i++)
		add_vm(out, vmindex_by_id(&m->vms, vms.v[i]));
	add_defined(out, m, nameindex_find(&m->mentions.defs_by_disk, name));
}

void
mentions_add_users(struct mentions_vms *out, const struct model *m,
    const char *path)
{
	const struct nameindex_ids hosts =
	    nameindex_find(&m->mentions.hosts_by_real, path);
	char real[DISK_PATH_MAX], link[DISK_PATH_MAX];

	add_by_disk_name(out, m, path);
	for (size_t i = 0; i < hosts.n; i++) {
		const struct hostsetup *setup = model_setup(m, hosts.v[i]);
		const struct setup_fact *f = NULL;

		while ((f = hostsetup_next(setup, "real", NULL, f)) != NULL) {
			diskspec_canonical(real, f->value);
			if (strcmp(real, path) != 0)
				continue;
			diskspec_canonical(link, f->key);
			add_by_disk_name(out, m, link);
		}
	}
}
