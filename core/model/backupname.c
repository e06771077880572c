/* A repository is named after its VM, and cannot be renamed. So a renamed VM's
 * definition names it, in DEF_BACKUPS, and the next VM of the old name gets
 * NAME..2, which is no valid name for a VM.
 *
 * Backups go by the present name of their VM. Without one, they go by the last
 * name that the store knows, else by the repository's; and as NAME..1 if a VM
 * with another repository has taken that. */
#include "core/model/backupname.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/backupstate.h"
#include "core/model/defdiff.h"
#include "core/model/mentions.h"

static const struct vm *
vm_called(const struct model *m, uint32_t cluster, const char *name)
{
	return model_find_vm(m, cluster, &(struct uuid){ { 0 } }, name);
}

const char *
backupname_setting(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);

	return d != NULL && !def_is_another(d, vm) ? d->backups : NULL;
}

/* The VM whose definition names the repository; or NULL. */
static const struct vm *
claimant(const struct model *m, uint32_t cluster, const char *name)
{
	const struct def *d;
	uint32_t host;

	for (size_t at = 0;
	     (d = mentions_of_repository(&host, m, name, &at)) != NULL;) {
		const struct vm *vm =
		    model_find_vm(m, cluster, &d->uuid, d->name);

		if (model_host(m, host)->cluster == cluster && vm != NULL &&
		    str_same(backupname_setting(m, vm), name))
			return vm;
	}
	return NULL;
}

const char *
backupname_of(char out[BACKUPNAME_SIZE], const struct model *m,
    const struct vm *vm)
{
	const char *setting = backupname_setting(m, vm);

	snprintf(out, BACKUPNAME_SIZE, "%s",
	    setting != NULL ? setting : vm->name);
	for (unsigned n = 2;
	     setting == NULL && claimant(m, vm->cluster, out) != NULL; n++)
		snprintf(out, BACKUPNAME_SIZE, "%s..%u", vm->name, n);
	return out;
}

static bool
owns(const struct model *m, const struct vm *vm, const char *name)
{
	char own[BACKUPNAME_SIZE];

	return vm != NULL && str_same(backupname_of(own, m, vm), name);
}

const struct vm *
backupname_owner(const struct model *m, uint32_t cluster, const char *name)
{
	const struct vm *vm = claimant(m, cluster, name);
	const char *dots = strstr(name, "..");
	char stem[BACKUPNAME_SIZE];

	if (vm != NULL)
		return vm;
	vm = vm_called(m, cluster, name);
	if (vm == NULL && dots != NULL) {
		snprintf(stem, sizeof stem, "%.*s", (int)(dots - name), name);
		vm = vm_called(m, cluster, stem);
	}
	return owns(m, vm, name) ? vm : NULL;
}

static bool
is_beside(const struct backup *a, const struct backup *b)
{
	return a->cluster == b->cluster &&
	    str_same(a->repository, b->repository);
}

/* The backups of one repository, in all stores. */
struct series {
	struct backup *first, *end;
	const struct backup *newest;
	const char *name; /* of its VM: the present one, else the last */
	bool owned;
};

static struct series
series_at(struct backup *first, const struct backup *end, const struct model *m)
{
	const struct vm *vm =
	    backupname_owner(m, first->cluster, first->repository);
	struct series s = { first, first, first, .owned = vm != NULL };

	for (; s.end < end && is_beside(s.end, first); s.end++)
		if (str_same(s.end->store, s.newest->store) ||
		    strcmp(s.end->id, s.newest->id) > 0)
			s.newest = s.end;
	s.name = vm != NULL ? vm->name : s.newest->vm;
	return s;
}

/* Whether a VM has that name, or another repository had it after that backup.
 */
static bool
is_taken(const struct series *v, const struct nameindex *names,
    const struct series *own, const char *name, const char *id,
    const struct model *m)
{
	const struct nameindex_ids same = nameindex_find(names, name);

	for (size_t i = 0; i < same.n; i++) {
		const struct series *s = &v[same.v[i]];
		int later = strcmp(s->newest->id, id);

		if (s != own && s->first->cluster == own->first->cluster &&
		    (later > 0 || (later == 0 && s > own)))
			return true;
	}
	return vm_called(m, own->first->cluster, name) != NULL;
}

static const char *
label_of(struct arena *mem, const struct series *v,
    const struct nameindex *names, const struct series *s,
    const struct model *m)
{
	const char *repository = s->first->repository;
	char former[BACKUPNAME_SIZE];

	if (s->owned || !is_taken(v, names, s, s->name, s->newest->id, m))
		return arena_strdup(mem, s->name);
	if (!is_taken(v, names, s, repository, "", m))
		return repository;
	snprintf(former, sizeof former, "%s..1", repository);
	return arena_strdup(mem, former);
}

static void
label_manifest(struct manifest *x, const struct backup *b, const char *label)
{
	if (x->found > 0 && x->cluster == b->cluster &&
	    str_same(x->repository, b->repository))
		x->vm = label;
}

void
backupname_label(struct inventory *inv, const struct model *m)
{
	struct backup *end = inv->backups + inv->nbackups;
	struct series *v = x_calloc(inv->nbackups + 1, sizeof *v);
	struct nameindex names = { NULL }, manifests = { NULL };
	size_t n = 0;

	for (struct backup *b = inv->backups; b < end; b = v[n++].end)
		v[n] = series_at(b, end, m);
	for (size_t i = 0; i < n; i++)
		nameindex_add(&names, v[i].name, i);
	for (size_t i = 0; i < inv->nmanifests; i++)
		nameindex_add(&manifests, inv->manifests[i].repository, i);
	for (const struct series *s = v; s < v + n; s++) {
		const char *label = label_of(&inv->mem, v, &names, s, m);
		const struct nameindex_ids own =
		    nameindex_find(&manifests, s->first->repository);

		label_manifest(&inv->manifest, s->first, label);
		for (size_t i = 0; i < own.n; i++)
			label_manifest(&inv->manifests[own.v[i]], s->first,
			    label);
		for (struct backup *b = s->first; b < s->end; b++)
			b->vm = label;
	}
	nameindex_free(&names);
	nameindex_free(&manifests);
	x_free(v);
}

const char *
backupname_deletion(char out[NOTICE_KEY], const char *store,
    const char *repository)
{
	char mark[BACKUPNAME_SIZE];

	snprintf(mark, sizeof mark, "%s" BACKUPNAME_REPOSITORY, repository);
	return backupstate_name(out, store, mark);
}

bool
backupname_is_plain(const struct model *m, const char *vm)
{
	const struct inventory *inv = inventory_of(m);
	size_t n = strlen(vm);
	bool found = false;

	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++) {
		if (str_same(b->repository, vm) != str_same(b->vm, vm) ||
		    (strncmp(b->repository, vm, n) == 0 &&
			strncmp(b->repository + n, "..", 2) == 0))
			return false;
		found |= str_same(b->vm, vm);
	}
	return found;
}

bool
backupname_is_chosen(const struct model *m, const char *vm)
{
	const struct manifest *x = &inventory_of(m)->manifest;

	return x->found > 0 &&
	    (str_same(x->vm, vm) ||
		(str_same(x->repository, vm) &&
		    backupname_owner(m, x->cluster, vm) == NULL));
}

const char *
backupname_encode(struct arena *mem, const char *name)
{
	static const char plain[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "abcdefghijklmnopqrstuvwxyz0123456789_-";
	char *out = arena_alloc(mem, 3 * strlen(name) + 1), *end = out;

	for (const char *s = name; *s != '\0'; s++) {
		if (strchr(plain, *s) != NULL || (*s == '.' && s != name))
			*end++ = *s;
		else
			end += snprintf(end, 4, "%%%02X", (unsigned char)*s);
	}
	return out;
}
