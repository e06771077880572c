/* Keeps the boot files of set-aside disks in the VM's definition. A point has
 * those of the first line from its time on, and the present ones without any.
 */
#include "core/storage/aside_boot.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/hostneeds.h"
#include "core/pools/asidelabel.h"
#include "core/pools/vmdisk.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

#define PREFIX "xendeck_until_"

enum { DIGITS = sizeof "20260131020000" - 1, KEY = 96 };

/* How the keys of that time begin, as xl allows no capitals in them. They sort
 * as their times do, and no time comes first. Returns out. */
static const char *
key_of(char out[KEY], const char *time, const char *setting)
{
	snprintf(out, KEY, PREFIX "%.8s%.6s_%s", time,
	    time[0] != '\0' ? time + 9 : "00000000000000", setting);
	return out;
}

/* The setting that such a key is about; NULL for any other key. */
static const char *
setting_in(const char *key)
{
	const char *time = str_after(key, PREFIX);

	return time != NULL && strspn(time, "0123456789") == DIGITS &&
		time[DIGITS] == '_' ?
	    time + DIGITS + 1 :
	    NULL;
}

static int
apply(struct buf *text, struct buf *patch, struct err *err)
{
	int rc = patch->len > 0 ? xlpatch_apply(text, patch->p, err) : 0;

	buf_free(patch);
	return rc;
}

static bool
is_needed(const char *key, const struct aside_list *l)
{
	char first[KEY];

	for (size_t i = 0; i < l->n; i++)
		if (strcmp(key, key_of(first, l->v[i].time, "")) >= 0)
			return true;
	return false;
}

static void
drop_unneeded(struct buf *patch, const struct xlcfg *cfg, const struct vm *vm,
    const struct model *m)
{
	struct aside_list l;

	aside_list(&l, vm, m);
	for (size_t i = 0; i < cfg->n; i++)
		if (setting_in(cfg->v[i].key) != NULL &&
		    !is_needed(cfg->v[i].key, &l))
			xlpatch_text(patch, cfg->v[i].key, NULL);
	aside_list_free(&l);
}

int
aside_boot_keep(struct buf *text, const struct def *d, const struct vm *vm,
    uint32_t host, enum aside_cause cause, const struct model *m,
    struct err *err)
{
	const struct asidelabel label = asidelabel_of(vm, cause, m);
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct arena mem = { NULL };
	struct xlcfg cfg;
	char key[KEY];

	xlcfg_read(&cfg, &mem, text->p, text->len);
	for (const struct need *n = d->needs; n < d->needs + d->nneeds; n++)
		if (needs_is_boot_file(n) &&
		    !str_same(xlcfg_string(&cfg, n->key), n->path) &&
		    !hostneeds_lacks(m, host, n->path))
			xlpatch_text(&patch,
			    key_of(key, strrchr(label.timed, '.') + 1, n->key),
			    n->path);
	if (patch.len > 0)
		drop_unneeded(&patch, &cfg, vm, m);
	arena_free(&mem);
	return apply(text, &patch, err);
}

/* The file that the setting named at that time, if it has changed; or NULL. */
static const char *
file_at(const struct xlcfg *cfg, const char *time, const char *setting)
{
	const char *found = NULL;
	char first[KEY];

	key_of(first, time, "");
	for (size_t i = 0; i < cfg->n; i++) {
		const char *key = cfg->v[i].key;

		if (str_same(setting_in(key), setting) &&
		    strcmp(key, first) >= 0 &&
		    (found == NULL || strcmp(key, found) < 0))
			found = key;
	}
	return found != NULL ? xlcfg_string(cfg, found) : NULL;
}

static bool
has_root(const struct aside_point *point, const struct def *d)
{
	const struct obs_disk *root = vmdisk_root(d);

	for (size_t i = 0; root != NULL && i < point->ndisks; i++)
		if (str_same(point->disks[i].vdev, root->vdev))
			return true;
	return false;
}

int
aside_boot_return(struct buf *text, const struct def *d,
    const struct aside_point *point, struct err *err)
{
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct arena mem = { NULL };
	struct xlcfg cfg;

	if (!has_root(point, d))
		return 0;
	xlcfg_read(&cfg, &mem, text->p, text->len);
	for (const struct need *n = d->needs; n < d->needs + d->nneeds; n++) {
		const char *file = needs_is_boot_file(n) ?
		    file_at(&cfg, point->time, n->key) :
		    NULL;

		if (file != NULL && strcmp(file, n->path) != 0)
			xlpatch_text(&patch, n->key, file);
	}
	arena_free(&mem);
	return apply(text, &patch, err);
}
