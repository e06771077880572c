/* A patch is kept rather than a text, because each host's file may have
 * settings of its own, and an unreachable host's file may be unknown. */
#include "core/model/defpending.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/xen/defread.h"
#include "core/xen/xlpatch.h"

enum { KEYS = 2 };

static void
name_notice(char out[NOTICE_KEY], const struct model *m, uint32_t host,
    const char *key)
{
	snprintf(out, NOTICE_KEY, "%s\t%s", model_host(m, host)->name, key);
}

/* The one under the VM's name for 0, and under its UUID for 1; or NULL. */
static const struct notice *
find(const struct model *m, const struct vm *vm, uint32_t host, size_t key)
{
	char name[NOTICE_KEY], uuid[UUID_STR];

	if (notice_next(m, NOTICE_PENDING, NULL) == NULL)
		return NULL;
	uuid_format(uuid, &vm->uuid);
	name_notice(name, m, host, key == 0 ? vm->name : uuid);
	return notice_find(m, NOTICE_PENDING, vm->cluster, name);
}

bool
defpending_is(const struct model *m, const struct vm *vm, uint32_t host)
{
	return find(m, vm, host, 0) != NULL || find(m, vm, host, 1) != NULL;
}

void
defpending_patch(struct buf *out, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	for (size_t key = 0; key < KEYS; key++) {
		const struct notice *n = find(m, vm, host, key);

		if (n != NULL)
			buf_puts(out, n->text);
	}
}

int
defpending_text(struct buf *out, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host);

	if (d == NULL || buf_puts(out, d->text) != 0)
		return err_set(err, ERR_FAILED, "%s has no definition of %s",
		    model_host(m, host)->name, vm->name);
	for (size_t key = 0; key < KEYS; key++) {
		const struct notice *n = find(m, vm, host, key);

		if (n != NULL && xlpatch_apply(out, n->text, err) != 0)
			return err_prefix(err,
			    "cannot bring %.200s on %s up to date", d->path,
			    model_host(m, host)->name);
	}
	return 0;
}

bool
defpending_lacks(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d =
	    defpending_is(m, vm, host) ? def_of_vm(m, vm, host) : NULL;
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	bool lacks;

	lacks = d != NULL &&
	    (defpending_text(&text, m, vm, host, NULL) != 0 ||
		strcmp(text.p, d->text) != 0);
	buf_free(&text);
	return lacks;
}

const struct def *
defpending_def(struct arena *a, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct def *d = def_of_vm(m, vm, host);
	struct def *now;
	struct buf text = BUF_INIT(DEFS_FILE_MAX);

	if (d == NULL || !defpending_is(m, vm, host))
		return d;
	now = arena_alloc(a, sizeof *now);
	if (defpending_text(&text, m, vm, host, NULL) == 0 &&
	    def_read(now, a, arena_strdup(a, text.p), text.len)) {
		now->path = d->path;
		d = now;
	}
	buf_free(&text);
	return d;
}

void
defpending_add(const struct model *m, const struct vm *vm, const char *uuid,
    uint32_t host, const char *patch, const struct notice_sink *to)
{
	const struct def *d = def_of_vm(m, vm, host);
	const struct notice *was;
	char name[NOTICE_KEY], *all;
	bool needs;

	name_notice(name, m, host, uuid != NULL ? uuid : vm->name);
	was = notice_find(m, NOTICE_PENDING, vm->cluster, name);
	all = x_asprintf("%s%s", was != NULL ? was->text : "", patch);
	needs = model_defs(m, host) == NULL ||
	    (d != NULL && !def_is_another(d, vm) &&
		(model_host(m, host)->health != HOST_LIVE ||
		    xlpatch_changes(d->text, all)));
	if (needs || was != NULL)
		to->put(to->arg,
		    &(struct notice){ NOTICE_PENDING, vm->cluster, name,
			needs ? all : "",
			needs ? model_wall_ms(m) + NOTICE_LASTING_MS : 0 });
	x_free(all);
}

void
defpending_withdraw(const struct model *m, const struct vm *vm, uint32_t host,
    const struct notice_sink *to)
{
	for (size_t key = 0; key < KEYS; key++) {
		const struct notice *n = find(m, vm, host, key);

		if (n != NULL)
			to->put(to->arg,
			    &(struct notice){
				NOTICE_PENDING, vm->cluster, n->name, "", 0 });
	}
}
