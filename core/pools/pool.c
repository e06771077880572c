/* Pools. A volume group that several hosts see is destroyed by two writers of
 * its metadata, or by a host that keeps an outdated mapping. */
#include "core/pools/pool.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/headroom.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/base/units.h"
#include "core/commands/argv.h"
#include "core/model/asidename.h"
#include "core/pools/lun.h"
#include "core/protect/remedy.h"

#define NAME_CHARS ARGV_LOWER ARGV_UPPER ARGV_DIGITS "_.-"

const struct volume *
pool_volume(const struct model *m, uint32_t host, const char *path)
{
	FOR_EACH_KIN (v, inventory_of(m), host, path)
		if (v->host == host && strcmp(v->path, path) == 0)
			return v;
	return NULL;
}

const struct pool *
pool_of_volume(const struct model *m, const struct volume *v)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == v->host && inventory_is_in(v, p))
			return p;
	return NULL;
}

const struct pool *
pool_of(const struct model *m, uint32_t host, const char *path)
{
	const struct volume *v = pool_volume(m, host, path);
	const struct volume absent = { .host = host,
		.path = path,
		.name = strrchr(path, '/') + 1,
		.thin = "" };

	return pool_of_volume(m, v != NULL ? v : &absent);
}

bool
pool_has_directory(const struct model *m, uint32_t host, const char *path)
{
	const struct inventory *inv = inventory_of(m);
	size_t n = (size_t)(strrchr(path, '/') - path);

	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == host && strlen(p->directory) == n &&
		    strncmp(p->directory, path, n) == 0)
			return true;
	return false;
}

static bool
is_same(const struct pool *a, const struct pool *b)
{
	return a == b ||
	    (a->id[0] != '\0' && strcmp(a->id, b->id) == 0 &&
		strcmp(a->directory, b->directory) == 0 &&
		strcmp(a->thin, b->thin) == 0);
}

const struct pool *
pool_on(const struct model *m, const struct pool *p, uint32_t host)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->npools; i++)
		if (inv->pools[i].host == host && is_same(p, &inv->pools[i]))
			return &inv->pools[i];
	return NULL;
}

bool
pool_is_mirror(const struct pool *p)
{
	return p != NULL && p->below != NULL;
}

const struct pool *
pool_below(const struct model *m, const struct volume *v)
{
	return inventory_below(inventory_of(m), v);
}

const struct volume *
pool_other_side(const struct model *m, const struct volume *v)
{
	const struct inventory *inv = inventory_of(m);

	if (v->below == NULL)
		return NULL;
	FOR_EACH_KIN (o, inv, MODEL_NONE, v->name)
		if (o->below != NULL && o->host != v->host &&
		    model_host(m, o->host)->cluster ==
			model_host(m, v->host)->cluster &&
		    strcmp(o->path, v->path) == 0 &&
		    strcmp(o->thin, v->thin) == 0)
			return o;
	return NULL;
}

const struct pool *
pool_of_snapshots(const struct model *m, const struct volume *v)
{
	return pool_below(m, v) != NULL ? pool_below(m, v) :
					  pool_of_volume(m, v);
}

const char *
pool_snapshot_base(char out[DISK_PATH_MAX], const struct volume *v)
{
	const char *beside = v->backing != NULL ? v->backing : v->path;

	snprintf(out, DISK_PATH_MAX, "%.*s/%s",
	    (int)(strrchr(beside, '/') - beside), beside, v->name);
	return out;
}

const struct volume *
pool_disk_at(const struct model *m, uint32_t host, const char *base)
{
	const struct inventory *inv = inventory_of(m);
	const struct volume *found = pool_volume(m, host, base);
	char path[DISK_PATH_MAX];

	FOR_EACH_KIN (v, inv, host, base)
		if (found == NULL && v->backing != NULL && v->host == host &&
		    strcmp(pool_snapshot_base(path, v), base) == 0)
			found = v;
	return found;
}

static bool
can_be_default(const struct pool *p)
{
	return p->declared != NULL ||
	    (!pool_has_files(p) && !pool_is_mirror(p));
}

bool
pool_is_first(const struct model *m, const struct pool *p)
{
	const struct pool *first = inventory_of(m)->pools;

	while (!is_same(first, p))
		first++;
	return first == p;
}

const struct pool *
pool_choose(const struct model *m, uint32_t host, const char *name)
{
	const struct inventory *inv = inventory_of(m);
	const struct pool *best = NULL;

	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++) {
		if (p->host != host ||
		    (name != NULL ? strcmp(p->name, name) != 0 :
				    !can_be_default(p)))
			continue;
		if (best == NULL ||
		    ((p->declared == NULL) != (best->declared == NULL) ?
			    p->declared != NULL :
			    p->free_kb > best->free_kb))
			best = p;
	}
	return best;
}

const struct template *
pool_template(const struct model *m, const char *name)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->ntemplates; i++)
		if (strcmp(inv->templates[i].name, name) == 0)
			return &inv->templates[i];
	return NULL;
}

static void
explain_no_pool(const struct model *m, uint32_t cluster, uint32_t host,
    const char *name, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const char *kind = host != MODEL_NONE ? "host" : "cluster";
	const char *where = host != MODEL_NONE ?
	    model_host(m, host)->name :
	    model_conf(m)->clusters[cluster].name;
	struct suggest near;
	char hint[128];

	if (name == NULL) {
		err_set(err, ERR_FAILED,
		    "%s %s has no volume group and no declared pool; add "
		    "--pool, or see xendeck volume list",
		    kind, where);
		return;
	}
	suggest_start(&near, name);
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (host != MODEL_NONE ?
			p->host == host :
			model_host(m, p->host)->cluster == cluster)
			suggest_offer(&near, p->name);
	err_set(err, ERR_FAILED, "--pool: %s %s has no pool '%.100s'%s", kind,
	    where, name,
	    near.best != NULL ? suggest_text(&near, hint, sizeof hint) :
				"; see xendeck volume list");
}

/* -1 if the pool may be in a folder that a host could not list. */
static int
check_listed(const struct model *m, uint32_t cluster, uint32_t host,
    const char *name, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const struct conf *conf = model_conf(m);

	for (const struct unlisted *u = inv->unlisted;
	     u < inv->unlisted + inv->nunlisted; u++) {
		const struct host *h = model_host(m, u->host);
		bool is_meant = str_same(name, u->folder);

		for (size_t i = 0; i < conf->npools; i++)
			is_meant |=
			    str_same(conf->pools[i].location, u->folder) &&
			    (name == NULL ||
				str_same(name, conf->pools[i].name));
		if (is_meant && h->cluster == cluster &&
		    (host == MODEL_NONE || host == h->id))
			return err_set(err, ERR_FAILED,
			    "cannot use %s on %s: %s", u->folder, h->name,
			    u->why);
	}
	return 0;
}

const struct pool *
pool_find(const struct model *m, uint32_t cluster, uint32_t host,
    const char *name, struct err *err)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    (host == MODEL_NONE || host == i) &&
		    pool_choose(m, i, name) != NULL)
			return pool_choose(m, i, name);
	if (check_listed(m, cluster, host, name, err) == 0 &&
	    pool_check_hosts(m, cluster, err) == 0)
		explain_no_pool(m, cluster, host, name, err);
	return NULL;
}

const struct template *
pool_find_template(const struct model *m, const char *name, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	struct suggest near;
	char hint[128];

	if (pool_template(m, name) != NULL)
		return pool_template(m, name);
	if (inv->template_error != NULL) {
		err_set(err, ERR_FAILED, "%s", inv->template_error);
		return NULL;
	}
	suggest_start(&near, name);
	for (size_t i = 0; i < inv->ntemplates; i++)
		suggest_offer(&near, inv->templates[i].name);
	err_set(err, ERR_FAILED, "no template is called '%.100s'%s", name,
	    near.best != NULL ? suggest_text(&near, hint, sizeof hint) :
				"; see xendeck template list");
	err_because(err, BECAUSE_ABSENT);
	return NULL;
}

size_t
pool_count_hosts(const struct model *m, const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);
	size_t n = 0;

	for (size_t i = 0; i < inv->npools; i++)
		n += is_same(p, &inv->pools[i]);
	return n;
}

const char *
pool_layout(const struct pool *p, const struct volume *from)
{
	if (pool_is_mirror(p))
		return p->below;
	if (p != NULL && p->kind->nested)
		return p->thin;
	if (p != NULL && from != NULL && from->block != NULL &&
	    from->block[0] != '\0' &&
	    pooldriver_of(from->path) == p->kind->driver)
		return from->block;
	return "-";
}

const char *
pool_losses(const struct pool *p, const struct volume *from)
{
	return from != NULL && from->reserved && p->kind->sparse ?
	    ", without its reserved space" :
	    "";
}

int
pool_check_name(const char *name, struct err *err)
{
	enum { LONGEST = 48 }; /* it must fit twice into an LV's name */
	size_t n = strlen(name);

	if (n > 0 && n <= LONGEST && strspn(name, NAME_CHARS) == n &&
	    strspn(name, ARGV_DIGITS) < n && strchr("_.-", name[0]) == NULL &&
	    name[n - 1] != '.' && strstr(name, "..") == NULL &&
	    strstr(name, "--") == NULL)
		return 0;
	return err_set(err, ERR_USAGE,
	    "'%.60s' is not a valid name: use at most %d letters and digits, "
	    "with single . _ or - between them, and not only digits",
	    name, LONGEST);
}

bool
pool_has_files(const struct pool *p)
{
	return p->kind->driver->files;
}

enum pool_access
pool_access(const struct pool *p)
{
	return p->kind->driver->access;
}

bool
pool_has_fixed_snapshots(const struct pool *p)
{
	return p->kind->driver->groups && !p->kind->sparse;
}

bool
pool_is_sparse(const struct pool *p)
{
	return p->kind->sparse && !p->unzeroed;
}

bool
pool_lacks_metadata(const struct pool *p)
{
	return p->metadata_percent >= HEADROOM_COPIES;
}

const char *
pool_cure(char out[POOL_CURE], const struct pool *p)
{
	if (pool_lacks_metadata(p) && pool_is_mirror(p))
		snprintf(out, POOL_CURE,
		    "extend the metadata of the thin pools below it with "
		    "lvextend --poolmetadatasize");
	else if (pool_lacks_metadata(p))
		snprintf(out, POOL_CURE,
		    "extend its metadata on that host: lvextend "
		    "--poolmetadatasize +256M %s/%s",
		    p->directory, p->thin);
	else
		snprintf(out, POOL_CURE,
		    "extend it, or see what could be freed: xendeck status");
	return out;
}

/* A pool that allocates on demand stalls all its VMs when it is full. */
int64_t
pool_room_kb(const struct pool *p)
{
	return p->free_kb -
	    (p->kind->sparse ? p->size_kb * (100 - HEADROOM_DISKS) / 100 : 0);
}

int64_t
pool_test_room_kb(const struct pool *p)
{
	int64_t reserve_kb = p->kind->sparse ? headroom_pool_kb(p->size_kb) : 0;
	bool has_snapshots = p->kind->keeps_marks || !p->kind->sparse;

	return p->free_kb - reserve_kb - (has_snapshots ? p->size_kb / 20 : 0);
}

int64_t
pool_snapshot_kb(const struct model *m, const struct pool *p,
    const struct volume *v)
{
	return p->kind->sparse ? 0 :
				 v->kb / 100 * model_conf(m)->snapshot_percent;
}

int
pool_check_space(const struct pool *p, int64_t kb, struct err *err)
{
	char left[UNITS_TEXT], needed[UNITS_TEXT], cure[POOL_CURE];

	if (p->free_kb < 0)
		return err_set(err, ERR_FAILED,
		    "the free space of pool %s is unknown, as a thin pool is "
		    "not active; on its host, run: lvchange -ay %s/%s",
		    p->name, pool_is_mirror(p) ? "GROUP" : p->directory,
		    pool_is_mirror(p) ? "POOL" : p->thin);
	if (p->metadata_percent >= HEADROOM_DISKS)
		return err_set(err, ERR_FAILED, "pool %s is too full; %s",
		    p->name, pool_cure(cure, p));
	if (kb <= pool_room_kb(p))
		return 0;
	return err_set(err, ERR_FAILED,
	    "pool %s is too full: %s free, %s needed", p->name,
	    units_text_kb(left, p->free_kb),
	    units_text_kb(needed, kb + p->free_kb - pool_room_kb(p)));
}

const char *
pool_format(const struct pool *p)
{
	return p->kind->format;
}

int
pool_new_path(char out[DISK_PATH_MAX], const struct model *m,
    const struct pool *p, const char *name, const char *format, struct err *err)
{
	const char *suffix = !pool_has_files(p) ? "" :
	    strcmp(format, "qcow2") == 0        ? ".qcow2" :
	    strcmp(format, "vpc") == 0          ? ".vhd" :
						  ".img";
	char device[DISK_PATH_MAX];
	size_t n = globs_match("*.img *.qcow2 *.vhd", name) ?
	    (size_t)(strrchr(name, '.') - name) :
	    strlen(name);

	snprintf(out, DISK_PATH_MAX, "%s/%.*s%s", p->directory, (int)n, name,
	    suffix);
	if (pool_access(p) == POOL_SERVED && !lun_device(device, out))
		return err_set(err, ERR_USAGE,
		    "an iSCSI volume is called VM-root, VM-swap or VM-xvda to "
		    "VM-xvdz, in lower case and without _; not %s",
		    name);
	if (pool_volume(m, p->host, out) == NULL)
		return 0;
	err_set(err, ERR_REFUSED, "%s already exists", out);
	return err_because(err, BECAUSE_EXISTS);
}

void
pool_aside_path(char out[DISK_PATH_MAX], const char *path, const char *kind,
    const char *label)
{
	const char *name = strrchr(path, '/') + 1;
	char safe[64];

	snprintf(safe, sizeof safe, "%s", label);
	for (char *s = safe; *(s += strspn(s, NAME_CHARS)) != '\0';)
		*s = '_';
	snprintf(out, DISK_PATH_MAX, "%.*s%s.%s..%s", (int)(name - path), path,
	    kind, safe, name);
}

const char *
pool_aside_label(char out[DISK_PATH_MAX], const struct volume *v)
{
	size_t length = asidename_label_length(v->name);

	out[0] = '\0';
	if (length > 0)
		snprintf(out, DISK_PATH_MAX, "%.*s", (int)length,
		    strchr(v->name, '.') + 1);
	return out;
}

/* DIRECTORY, VG, the server, the initiators, the standby servers. */
static void
put_iscsi(struct task *t, const struct model *m, const struct pool *p)
{
	const struct host *server = model_host(m, p->server);
	struct buf line = BUF_INIT(BUF_UNLIMITED);

	buf_printf(&line, "%s\t%s\t%s\t%s\t", p->directory,
	    strchr(p->declared->location, '/') + 1, server->name,
	    p->declared->initiators);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != p->server &&
		    model_host(m, i)->cluster == server->cluster)
			buf_printf(&line, "%s ", model_host(m, i)->name);
	task_share(t, &(struct stepargs){ .volume.layers = ONE_TEXT(line.p) });
	buf_free(&line);
}

void
pool_route(struct task *t, const struct model *m, uint32_t host,
    const char *path)
{
	const struct pool *p = pool_of(m, host, path);

	if (p != NULL && pool_access(p) == POOL_SERVED)
		put_iscsi(t, m, p);
}

/* That of the declared DRBD pool, which shares its line with the mirrors. */
static const char *
drbd_group(const struct model *m, const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct pool *o = inv->pools; o < inv->pools + inv->npools;
	     o++)
		if (o->host == p->host && o->declared != NULL &&
		    pool_access(o) == POOL_MIRRORED)
			return o->declared->location;
	return "-";
}

static size_t
count_layers(const struct task *t, const char *directory)
{
	struct arena mem = { NULL };
	const struct step_texts all =
	    stepcodec_read(&mem, t->args.p).volume.layers;
	size_t n = 0;

	for (size_t i = 0; i < all.n; i++)
		n += strncmp(all.v[i], directory, strlen(directory)) == 0;
	arena_free(&mem);
	return n;
}

static int
refuse_one_side(const struct task *t, const struct model *m,
    const struct host *h, struct err *err)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = remedy_named_vm(name, h->cluster, t->vm);

	return remedy_refuse(err,
	    (struct remedy){ REMEDY_END_MIRROR, .vm = &vm }, m,
	    "this changes both sides of a mirror, and only the one on %s is "
	    "available. Bring the other host back, or end the mirror first:",
	    h->name);
}

/* DIRECTORY, VG, then each host's name and address. */
static int
put_drbd(struct task *t, const struct model *m, const struct pool *p,
    struct err *err)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	size_t n = 0;

	buf_printf(&line, "%s\t%s", p->directory, drbd_group(m, p));
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (pool_on(m, p, i) != NULL) {
			buf_printf(&line, "\t%s\t%s", model_host(m, i)->name,
			    conf_migration_address(&model_conf(m)->hosts[i]));
			n++;
		}
	task_share(t, &(struct stepargs){ .volume.layers = ONE_TEXT(line.p) });
	buf_free(&line);
	if (n != 2 && pool_is_mirror(p))
		return refuse_one_side(t, m, model_host(m, p->host), err);
	if (n != 2)
		return err_set(err, ERR_REFUSED,
		    "DRBD pool %s needs its volume group on two "
		    "reachable hosts, not %zu",
		    p->name, n);
	if (count_layers(t, p->directory) > 1)
		return err_set(err, ERR_REFUSED,
		    "these DRBD volumes are on different pairs of hosts; "
		    "change them one by one");
	return 0;
}

int
pool_permit(struct task *t, const struct model *m, const struct pool *p,
    enum pool_change change, struct err *err)
{
	bool shared = false;
	struct buf peers = BUF_INIT(BUF_UNLIMITED);

	if ((change == POOL_ALTERS || !p->writable_shared) &&
	    pool_check_users(m, p, err) != 0)
		return -1;
	buf_printf(&peers, "%s\t", p->directory);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (pool_on(m, p, i) != NULL) {
			buf_printf(&peers, "%s ", model_host(m, i)->name);
			shared |= i != p->host;
		}
	if (shared && !pool_has_files(p))
		task_share(t,
		    &(struct stepargs){ .volume.sharers = ONE_TEXT(peers.p) });
	buf_free(&peers);
	if (pool_access(p) == POOL_MIRRORED)
		return put_drbd(t, m, p, err);
	if (pool_access(p) == POOL_SERVED) {
		put_iscsi(t, m, p);
		return pool_check_hosts(m, model_host(m, p->server)->cluster,
		    err);
	}
	if (shared && p->kind->exclusive)
		return err_set(err, ERR_REFUSED,
		    "thin pool %s is in a shared volume group, where two hosts "
		    "would corrupt it",
		    p->name);
	if (shared && !p->writable_shared)
		return err_set(err, ERR_REFUSED,
		    "volume group %s is shared and has no lvmlockd. If only "
		    "xendeck changes it, configure: pools = ( { type = "
		    "\"lvm\"; location = \"%s\"; sole_writer = true; } );",
		    p->name, p->directory + strlen("/dev/"));
	return 0;
}

bool
pool_is_local(const struct pool *p, const struct model *m)
{
	return pool_count_hosts(m, p) == 1 &&
	    (p->id[0] == '\0' || !p->writable_shared);
}
