/* The account of a pool's space. A pool reports its total exactly, and each
 * volume's blocks whether or not others share them. So the snapshots get what
 * the other volumes leave of that total. If those exceed it, because they are
 * clones or compressed, they are scaled down alike. */
#include "core/protect/space.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/headroom.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/asidename.h"
#include "core/model/difference.h"
#include "core/model/mentions.h"
#include "core/model/surgestate.h"
#include "core/model/thinhealth.h"
#include "core/protect/remedy.h"
#include "core/xen/diskspec.h"

const char *const space_part_names[SPACE_PARTS] = { [SPACE_VMS] = "VMs",
	[SPACE_REPLICAS] = "replicas",
	[SPACE_SNAPSHOTS] = "snapshots",
	[SPACE_STORE] = "backups",
	[SPACE_ASIDE] = "set aside",
	[SPACE_OTHER] = "other" };

static int64_t
within(int64_t kb, int64_t most)
{
	return kb > most && most >= 0 ? most : kb < 0 || most < 0 ? 0 : kb;
}

static bool
is_in(const struct inventory *inv, const struct volume *v, const struct pool *p)
{
	return v->host == p->host &&
	    (inventory_is_in(v, p) || inventory_below(inv, v) == p);
}

static bool
has_user(const struct model *m, const struct volume *v)
{
	struct mentions_vms users = { .v = NULL };

	mentions_add_users(&users, m, v->path);
	x_free(users.v);
	return users.n > 0;
}

static enum space_part
part_of(const struct model *m, const struct pool *p, const struct volume *v)
{
	static const struct {
		const char *names;
		enum space_part part;
	} kinds[] = {
		{ "deleted.*..* replaced.*..*", SPACE_ASIDE },
		{ "snap.*..* xdrep.*..* xdbase.*..*", SPACE_SNAPSHOTS },
		{ "replica.*..*", SPACE_REPLICAS },
		{ SPACE_STORE_VOLUME, SPACE_STORE },
	};

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (globs_match(kinds[i].names, v->name))
			return kinds[i].part;
	if (p->kind->driver->access != POOL_DIRECT || v->below != NULL ||
	    has_user(m, v))
		return SPACE_VMS;
	return v->origin[0] != '\0' ? SPACE_SNAPSHOTS : SPACE_OTHER;
}

bool
space_is_shared(const struct pool *p, const struct volume *v)
{
	return p->kind->sparse && !p->lacks_reflinks && !p->may_lack_reflinks &&
	    globs_match("*snap.*..* *xdrep.*..* *xdbase.*..* xdtmp.*..*",
		v->name);
}

int64_t
space_data_kb(const struct pool *p, const struct volume *v)
{
	return within(p->kind->sparse ? v->used_kb : v->kb, v->kb);
}

static int64_t
taken_kb(const struct pool *p, const struct volume *v)
{
	if (space_is_shared(p, v))
		return 0;
	return within(v->reserved ? v->kb : space_data_kb(p, v), p->size_kb);
}

/* Makes the parts add up to the pool's total. */
static void
balance(struct space *s, enum space_part rest)
{
	int64_t sum = 0, left = s->used_kb;

	for (int i = 0; i < SPACE_PARTS; i++)
		sum += s->kb[i];
	if (sum <= s->used_kb) {
		s->kb[rest] += s->used_kb - sum;
		s->is_estimate[rest] = rest == SPACE_SNAPSHOTS;
		return;
	}
	for (int i = 0; i < SPACE_PARTS && sum > 0; i++) {
		double share = (double)s->kb[i] / (double)sum;

		sum -= s->kb[i];
		s->kb[i] = (int64_t)(share * (double)left);
		s->is_estimate[i] = true;
		left -= s->kb[i];
	}
}

struct space
space_of(const struct model *m, const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);
	struct space s = { .size_kb = p->size_kb > 0 ? p->size_kb : 0 };
	bool has_shared = false;

	if (p->free_kb < 0)
		return s;
	s.used_kb = s.size_kb - within(p->free_kb, s.size_kb);
	s.room_kb = within(p->free_kb - headroom_pool_kb(s.size_kb), s.size_kb);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		enum space_part part;

		if (!is_in(inv, v, p))
			continue;
		part = part_of(m, p, v);
		s.kb[part] += taken_kb(p, v);
		has_shared |= space_is_shared(p, v);
		if (part != SPACE_STORE)
			continue;
		s.store_size_kb = v->kb;
		s.store_room_kb =
		    within(v->kb - space_data_kb(p, v), s.room_kb);
	}
	balance(&s,
	    has_shared && p->kind->keeps_marks ? SPACE_SNAPSHOTS : SPACE_OTHER);
	return s;
}

void
space_put_parts(struct buf *out, const struct space *s)
{
	const char *comma = "";
	char size[UNITS_TEXT];

	for (int i = 0; i < SPACE_PARTS; i++) {
		if (s->kb[i] == 0)
			continue;
		buf_printf(out, "%s%s %s%s", comma, space_part_names[i],
		    s->is_estimate[i] ? "~" : "",
		    units_text_kb(size, s->kb[i]));
		comma = ", ";
	}
}

/* --- What could be freed --- */

/* The volumes that one command frees. */
struct freeable {
	enum space_part part;
	const char *item; /* that the command names */
	int64_t kb;
	bool is_limit; /* shared blocks would stay */
};

static int
by_item(const void *x, const void *y)
{
	const struct freeable *a = x, *b = y;

	return strcmp(a->item, b->item);
}

static int
by_size(const void *x, const void *y)
{
	const struct freeable *a = x, *b = y;

	return a->kb != b->kb ? (a->kb < b->kb) - (a->kb > b->kb) :
				by_item(x, y);
}

/* `purge` takes the LABEL of "deleted.LABEL..NAME", and other names whole. */
static const char *
purge_name(struct arena *mem, const struct volume *v)
{
	const char *label = v->name + strlen("deleted.");

	if (!globs_match("deleted.*..*", v->name))
		return v->name;
	return arena_strndup(mem, label, asidename_label_length(v->name));
}

/* Whether the VM uses the disk NAME of that volume, which is "*..NAME". */
static bool
is_copy_for(const char *vm, const struct volume *v, const struct model *m)
{
	const char *dots = strstr(v->name, "..");
	struct mentions_vms users = { .v = NULL };
	char disk[DISK_PATH_MAX];
	bool found = false;

	snprintf(disk, sizeof disk, "%.*s%s",
	    (int)(str_base_name(v->path) - v->path), v->path,
	    dots != NULL ? dots + 2 : "");
	mentions_add_users(&users, m, disk);
	for (size_t i = 0; i < users.n; i++)
		found |= str_same(users.v[i]->name, vm);
	x_free(users.v);
	return found;
}

/* Whether it may be the good version of a difference that is still open. Any
 * earlier disks of that VM may be, as a backup's difference sets none aside. */
static bool
may_be_good_version(const struct volume *v, const struct model *m)
{
	const uint32_t cluster = model_host(m, v->host)->cluster;
	struct difference_state s;
	struct asidename name;

	if (!asidename_read(&name, v->name))
		return false;
	if (name.cause == ASIDE_DIFFERENCE)
		return difference_is_open_in(m, cluster);
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_DIFFERENCE, n)) != NULL;)
		if (n->cluster == cluster && asidename_is_for(&name, n->name) &&
		    difference_state_of(&s, m, cluster, n->name))
			return true;
	return false;
}

/* Whether it may be the last clean state of a VM with a surge. Only disks that
 * were set aside after its last good backup are known not to be. */
static bool
may_precede_surge(const struct volume *v, const struct model *m)
{
	struct asidename name;
	bool is_aside = asidename_read(&name, v->name);
	struct surgestate s;

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_SURGE, n)) != NULL;) {
		if (n->cluster != model_host(m, v->host)->cluster ||
		    !surgestate_of(&s, m, n->cluster, n->name) ||
		    (is_aside && strcmp(name.time, s.id) > 0))
			continue;
		if ((is_aside && asidename_is_for(&name, n->name)) ||
		    is_copy_for(n->name, v, m))
			return true;
	}
	return false;
}

bool
space_may_be_last_good(const struct volume *v, const struct model *m)
{
	return may_precede_surge(v, m) || may_be_good_version(v, m);
}

/* Its kb is 0 if the volume must stay. The next round or backup would only
 * make another mark. */
static struct freeable
freeable_of(struct arena *mem, const struct model *m, const struct pool *p,
    const struct volume *v, const struct space *s)
{
	enum space_part part = part_of(m, p, v);
	struct freeable f = { part, v->path, taken_kb(p, v),
		s->is_estimate[part] };

	if (part == SPACE_ASIDE)
		f.item = purge_name(mem, v);
	else if (part != SPACE_STORE && !globs_match("snap.*..*", v->name))
		f.kb = 0;
	else if (space_is_shared(p, v))
		f = (struct freeable){ part, v->path,
			within(s->kb[SPACE_SNAPSHOTS], v->kb), true };
	if (f.kb > 0 && space_may_be_last_good(v, m))
		f.kb = 0;
	return f;
}

/* v has room for every volume. Returns their number; the largest comes first.
 */
static size_t
find_freeable(struct freeable *v, struct arena *mem, const struct model *m,
    const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);
	const struct space s = space_of(m, p);
	size_t found = 0, n = 0;

	for (size_t i = 0; i < inv->nvolumes; i++)
		if (is_in(inv, &inv->volumes[i], p)) {
			v[found] = freeable_of(mem, m, p, &inv->volumes[i], &s);
			found += v[found].kb > 0;
		}
	qsort(v, found, sizeof *v, by_item);
	for (size_t i = 0; i < found; i++)
		if (n > 0 && by_item(&v[n - 1], &v[i]) == 0)
			v[n - 1].kb += v[i].kb;
		else
			v[n++] = v[i];
	qsort(v, n, sizeof *v, by_size);
	return n;
}

static void
put_freeable(struct buf *out, const struct freeable *f, const struct host *h,
    const struct model *m)
{
	char size[UNITS_TEXT], command[REMEDY_TEXT];
	const struct remedy r = { f->part == SPACE_ASIDE ? REMEDY_PURGE :
							   REMEDY_DELETE_VOLUME,
		.host = h, .item = f->item };

	buf_printf(out, "%s%s%s ", out->len > 0 ? ", " : "",
	    f->is_limit ? "up to " : "", units_text_kb(size, f->kb));
	if (f->part == SPACE_STORE)
		buf_puts(out,
		    "of backups (xendeck backup delete VM --backup ID)");
	else
		buf_printf(out, "%s (xendeck %s)",
		    f->part == SPACE_ASIDE ? "set aside" : "in a snapshot",
		    remedy_command(command, &r, m));
}

#define LEAD "; to free space: "

const char *
space_freeable(char out[SPACE_ADVICE], const struct model *m,
    const struct pool *p)
{
	enum { NAMED = 3 };
	struct arena mem = { NULL };
	struct freeable *v =
	    arena_array(&mem, inventory_of(m)->nvolumes + 1, sizeof *v);
	size_t n = find_freeable(v, &mem, m, p);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	out[0] = '\0';
	for (size_t i = 0; i < n && i < NAMED; i++) {
		put_freeable(&text, &v[i], model_host(m, p->host), m);
		/* A command that is cut could name something else. */
		if (text.len < SPACE_ADVICE - strlen(LEAD))
			memcpy(out, text.p, text.len + 1);
	}
	buf_free(&text);
	arena_free(&mem);
	return out;
}

const char *
space_advice(char out[SPACE_ADVICE], const struct model *m,
    const struct pool *p)
{
	char list[SPACE_ADVICE];

	out[0] = '\0';
	if (space_freeable(list, m, p)[0] != '\0')
		snprintf(out, SPACE_ADVICE, LEAD "%.*s",
		    (int)(SPACE_ADVICE - sizeof LEAD), list);
	return out;
}

/* A health row also reports faults that have nothing to do with space. */
static bool
is_fault_of(const struct health_item *item, const struct pool *p)
{
	char folder[DISK_PATH_MAX], zvols[DISK_PATH_MAX];

	if (item->kind == HEALTH_POOL_SPACE)
		return str_same(item->name, p->name);
	if (p->free_kb < 0 ||
	    p->free_kb > p->size_kb / 100 * (101 - SPACE_TIGHT_PERCENT))
		return false;
	snprintf(folder, sizeof folder, "%s/", p->directory);
	if (item->kind == HEALTH_THIN)
		return p->kind->nested && thinhealth_is_of(item->name, folder);
	snprintf(zvols, sizeof zvols, "/dev/zvol/%s/", item->name);
	return item->kind == HEALTH_ZFS && str_begins(folder, zvols);
}

const struct pool *
space_pool_of_fault(const struct model *m, uint32_t host,
    const struct health_item *item)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->npools; i++)
		if (inv->pools[i].host == host &&
		    is_fault_of(item, &inv->pools[i]))
			return &inv->pools[i];
	return NULL;
}
