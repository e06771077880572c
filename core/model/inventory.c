/* Reads the inventory. Lines with a host's name are that host's own bytes. */
#include "core/model/inventory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/config/confstore.h"
#include "core/model/backupname.h"
#include "core/model/diskid.h"
#include "core/model/former.h"
#include "core/model/hoststate.h"
#include "core/model/model_priv.h"
#include "core/model/notice.h"

enum { FIELDS = 15 };

static int64_t
number(const char *s)
{
	long long n = strtoll(s, NULL, 10);

	return n > 0 && n < INT64_C(1) << 52 ? n : 0;
}

bool
inventory_lists(const struct conf *conf, const struct conf_pool *p,
    uint32_t host)
{
	bool served = poolkind_of(p)->driver->access == POOL_SERVED;

	if (conf_is_server(conf, host))
		return served;
	return !served &&
	    conf_about(conf, p->cluster, conf->hosts[host].cluster);
}

/* The paths of served volumes name only the portal, and those of mirrored ones
 * nothing of the location. */
static const char *
directory_of(struct arena *mem, const struct pooldriver *d,
    const char *location)
{
	char path[OBS_TEXT_MAX + 32];
	size_t n = strlen(location);

	if (d->access == POOL_MIRRORED)
		return arena_strndup(mem, d->prefix, strlen(d->prefix) - 1);
	if (d->groups || d->access == POOL_SERVED)
		n = strcspn(location, "/");
	snprintf(path, sizeof path, "%s%.*s", d->prefix, (int)n, location);
	return arena_strdup(mem, path);
}

static void
add_pool(struct inventory *inv, const struct conf *conf, uint32_t host,
    const char *const *f)
{
	const char *slash = strchr(f[1], '/');
	struct pool p = { .host = host,
		.kind = poolkind_named(f[0]),
		.server = host,
		.name = f[1],
		.id = f[4],
		.real = f[6],
		.unzeroed = strcmp(f[5], "unzeroed") == 0,
		.encrypted = strcmp(f[5], "encrypted") == 0,
		.lacks_reflinks = strcmp(f[5], "no-reflinks") == 0,
		.may_lack_reflinks = strcmp(f[5], "maybe-reflinks") == 0,
		.metadata_percent = number(f[7]),
		.size_kb = number(f[2]),
		.free_kb = number(f[3]) };
	const struct pooldriver *driver;

	if (p.kind == NULL || (p.kind->nested && slash == NULL))
		return;
	if (p.kind->nested && f[3][0] == '\0') /* it is not active */
		p.free_kb = -1;
	driver = p.kind->driver;
	if (driver->access == POOL_MIRRORED)
		p.id = conf->clusters[conf->hosts[host].cluster].name;
	p.directory = directory_of(&inv->mem, driver, f[1]);
	p.thin = p.kind->nested ? slash + 1 : "";
	p.writable_shared = !driver->groups || strcmp(f[5], "sanlock") == 0 ||
	    strcmp(f[5], "dlm") == 0;
	for (size_t i = 0; i < conf->npools; i++) {
		const struct conf_pool *c = &conf->pools[i];

		if (poolkind_of(c) != p.kind ||
		    strcmp(c->location, f[1]) != 0 ||
		    !inventory_lists(conf, c, host))
			continue;
		p.name = c->name != NULL ? c->name : f[1];
		p.declared = c;
		p.writable_shared |= c->sole_writer;
	}
	if (p.declared != NULL || driver->access == POOL_DIRECT)
		inv->pools[inv->npools++] = p;
}

static struct volume
volume_of(uint32_t host, const char *const *f)
{
	return (struct volume){ host, f[0], strrchr(f[0], '/') + 1, f[2], f[3],
		number(f[1]), f[4], number(f[5]), number(f[6]),
		number(f[7]) > 0 ? f[7] : "", strstr(f[8], "encrypted") != NULL,
		strstr(f[8], "reserved") != NULL, NULL, NULL, f[5][0] == '\0',
		f[9][0] != '\0', number(f[9]) };
}

static void
add_side(struct inventory *inv, uint32_t host, const char *const *f)
{
	if (pooldriver_of(f[0])->access != POOL_MIRRORED || f[2][0] == '\0' ||
	    f[6][0] != '/')
		return;
	inv->volumes[inv->nvolumes++] = (struct volume){ .host = host,
		.path = f[0],
		.name = strrchr(f[0], '/') + 1,
		.kb = number(f[1]),
		.thin = f[2],
		.origin = "",
		.id = f[3],
		.used_kb = number(f[4]),
		.is_unmeasured = f[4][0] == '\0',
		.block = "",
		.below = f[5],
		.backing = f[6] };
}

static void
add_dependency(struct inventory *inv, uint32_t host, const char *const *f)
{
	static const char *const kinds[] = { [DEPENDS_OVERLAY] = "overlay",
		[DEPENDS_SNAPSHOT] = "snapshot",
		[DEPENDS_CLONE] = "clone" };
	struct dependency d = { host, f[0], f[1], DEPENDS_OVERLAY };

	while (d.kind < DEPENDS_UNKNOWN && strcmp(kinds[d.kind], f[2]) != 0)
		d.kind++;
	inv->dependencies[inv->ndependencies++] = d;
}

/* An image's own size may come before or after its file's. */
static void
take_image_sizes(struct inventory *inv, const struct volume *images, size_t n)
{
	struct nameindex paths = { .buckets = NULL };

	for (size_t i = 0; i < n; i++)
		nameindex_add(&paths, images[i].path, i);
	for (struct volume *v = inv->volumes; v < inv->volumes + inv->nvolumes;
	     v++) {
		const struct nameindex_ids same =
		    nameindex_find(&paths, v->path);

		for (size_t i = 0; i < same.n; i++)
			if (images[same.v[i]].host == v->host)
				v->kb = images[same.v[i]].kb;
	}
	nameindex_free(&paths);
}

static void
take_sector(struct manifest *x, const char *const *f)
{
	for (size_t i = 0; i < x->ndisks; i++)
		if (strcmp(x->disks[i].vdev, f[0]) == 0)
			x->disks[i].sector = number(f[1]);
}

static void
take_encryption(struct manifest *x, const char *const *f)
{
	for (size_t i = 0; i < x->ndisks; i++)
		if (strcmp(x->disks[i].vdev, f[0]) == 0)
			x->disks[i].encrypted = strcmp(f[1], "yes") == 0;
}

static void
take_sum(struct manifest *x, const char *const *f)
{
	for (size_t i = 0; i < x->ndisks; i++)
		if (strcmp(x->disks[i].vdev, f[0]) == 0) {
			x->disks[i].sum = f[1];
			x->disks[i].data_bytes = number(f[2]);
		}
}

static void
take_directory(struct inventory *inv, const char *const *f)
{
	inv->directory = f[0];
	inv->omitted_files = number(f[1]);
}

/* That line follows those of its pools. */
static void
mark_encrypted(struct inventory *inv, uint32_t host, const char *directory)
{
	for (struct pool *p = inv->pools; p < inv->pools + inv->npools; p++)
		if (p->host == host && strcmp(p->directory, directory) == 0)
			p->encrypted = true;
}

static void
take_host_line(struct inventory *inv, const struct conf *conf, uint32_t host,
    const char *kind, const char *const *f)
{
	if (strcmp(kind, "pool") == 0)
		add_pool(inv, conf, host, f);
	else if (strcmp(kind, "volume") == 0 && f[0][0] == '/')
		inv->volumes[inv->nvolumes++] = volume_of(host, f);
	else if (strcmp(kind, "encrypted") == 0)
		mark_encrypted(inv, host, f[0]);
	else if (strcmp(kind, "mirror") == 0)
		add_side(inv, host, f);
	else if (strcmp(kind, "iso") == 0 && strchr(f[1], '/') == NULL)
		inv->isos[inv->nisos++] =
		    (struct iso){ host, f[1], number(f[0]) };
	else if (strcmp(kind, "resolver") == 0)
		inv->resolvers[inv->nresolvers++] =
		    (struct resolver){ host, f[0] };
	else if (strcmp(kind, "pci") == 0)
		inv->devices[inv->ndevices++] = (struct pci_device){ host, f[0],
			f[1], f[2], f[3], f[4], f[5], number(f[6]) == 1 };
	else if (strcmp(kind, "depends") == 0 && f[0][0] == '/')
		add_dependency(inv, host, f);
	else if (strcmp(kind, "update") == 0)
		inv->update_facts[inv->nupdate_facts++] =
		    (struct update_fact){ host, f[0], f[1], f[2] };
	else if (strcmp(kind, "unlisted") == 0)
		inv->unlisted[inv->nunlisted++] =
		    (struct unlisted){ host, f[0], f[1] };
	else if (strcmp(kind, "listed") == 0)
		inv->host_error[host] = NULL;
	else if (strcmp(kind, "error") == 0)
		inv->host_error[host] = f[0];
}

static struct template template_of(const char *const *f)
{
	struct template t = { .name = f[0],
		.kb = number(f[1]),
		.setup = f[2],
		.type = f[3],
		.id = f[5],
		.letters = f[6] };

	for (const char *s = f[4]; *s != '\0' && t.nmore < SOURCE_DISKS - 1;
	     s += strspn(s, " ")) {
		t.more_kb[t.nmore++] = number(s);
		s += strcspn(s, " ");
	}
	return t;
}

static const char *
store_of(const char *field)
{
	return field[0] != '\0' ? field : CONFSTORE_MAIN;
}

/* Each store lists its own in their order, which the clock may contradict. So
 * a backup passes only the later ones of other stores. */
static bool
goes_before(const struct backup *a, const struct backup *b)
{
	return a->cluster == b->cluster &&
	    strcmp(a->repository, b->repository) == 0 &&
	    strcmp(a->store, b->store) != 0 && strcmp(a->id, b->id) < 0;
}

static void
add_backup(struct inventory *inv, uint32_t cluster, const char *const *f)
{
	const struct backup b = { .cluster = cluster,
		.repository = f[1],
		.id = f[2],
		.kb = number(f[3]),
		.consistency = f[4],
		.verified = f[5],
		.tested = f[6],
		.vm = f[7][0] != '\0' ? f[7] : f[1],
		.store = store_of(f[8]),
		.partial = strstr(f[9], "partial") != NULL,
		.note = strstr(f[9], "kept") != NULL ? f[10] : NULL,
		.verdict = f[11],
		.changed_kb = number(f[12]),
		.has_change = f[12][0] != '\0',
		.is_surge = strstr(f[9], "surge") != NULL,
		.is_held = strstr(f[9], "held") != NULL };
	size_t at = inv->nbackups++;

	for (; at > 0 && goes_before(&b, &inv->backups[at - 1]); at--)
		inv->backups[at] = inv->backups[at - 1];
	inv->backups[at] = b;
}

static void
take_disk(struct manifest_disk *v, size_t *n, const char *const *f)
{
	if (*n < MANIFEST_DISKS && f[2][0] == '/')
		v[(*n)++] =
		    (struct manifest_disk){ f[0], f[2], .bytes = number(f[1]) };
}

static void
take_boot_file(struct manifest *x, const char *const *f)
{
	if (x->nboot < sizeof x->boot / sizeof x->boot[0])
		x->boot[x->nboot++] = (struct manifest_disk){ f[0], "",
			number(f[1]), .sum = f[2] };
}

/* False: it is of another kind. */
static bool
take_manifest_line(struct manifest *x, const char *kind, const char *const *f)
{
	if (strcmp(kind, "format") == 0)
		x->readable = strcmp(f[0], "1") == 0;
	else if (strcmp(kind, "rules") == 0)
		x->rules = f[0];
	else if (strcmp(kind, "autostart") == 0)
		x->autostart = f[0];
	else if (strcmp(kind, "state") == 0)
		x->was_off = strcmp(f[0], "off") == 0;
	else if (strcmp(kind, "disk") == 0)
		take_disk(x->disks, &x->ndisks, f);
	else if (strcmp(kind, "omitted") == 0)
		take_disk(x->omitted, &x->nomitted, f);
	else if (strcmp(kind, "sum") == 0)
		take_sum(x, f);
	else if (strcmp(kind, "sector") == 0)
		take_sector(x, f);
	else if (strcmp(kind, "encrypted") == 0)
		take_encryption(x, f);
	else if (strcmp(kind, "boot") == 0)
		take_boot_file(x, f);
	else
		return false;
	return true;
}

static void
end_manifest(struct inventory *inv, struct buf *definition)
{
	inv->manifest.definition =
	    arena_strdup(&inv->mem, definition->len > 0 ? definition->p : "");
	buf_clear(definition);
	if (inv->manifest.found > inv->nmanifests)
		inv->manifests[inv->nmanifests++] = inv->manifest;
}

/* One that names a store is also a failed check of it, for no cluster. */
static void
take_error(struct inventory *inv, const char *const *f)
{
	inv->error = f[0];
	if (f[1][0] != '\0')
		inv->checks[inv->nchecks++] =
		    (struct store_check){ CONF_NO_CLUSTER, f[1], f[0] };
}

static void
take_own_line(struct inventory *inv, const struct conf *conf, const char *kind,
    const char *const *f)
{
	struct manifest *x = &inv->manifest;
	uint32_t cluster = conf_find_cluster(conf, f[0]);

	if (strcmp(kind, "template") == 0)
		inv->templates[inv->ntemplates++] = template_of(f);
	else if (strcmp(kind, "backup") == 0 && cluster != CONF_NO_CLUSTER)
		add_backup(inv, cluster, f);
	else if (strcmp(kind, "newest") == 0 && cluster != CONF_NO_CLUSTER)
		inv->newest[inv->nnewest++] = (struct newest_backup){ cluster,
			f[1], store_of(f[2]), number(f[3]) };
	else if (strcmp(kind, "checked") == 0 && cluster != CONF_NO_CLUSTER)
		inv->checks[inv->nchecks++] =
		    (struct store_check){ cluster, store_of(f[1]), f[2] };
	else if (strcmp(kind, "ruined") == 0 && cluster != CONF_NO_CLUSTER)
		inv->ruined[inv->nruined++] =
		    (struct ruined_repository){ cluster, f[1], store_of(f[2]) };
	else if (strcmp(kind, "vanished") == 0 && cluster != CONF_NO_CLUSTER)
		inv->vanished[inv->nvanished++] =
		    (struct vanished_backup){ cluster, f[1], store_of(f[2]),
			    f[3] };
	else if (strcmp(kind, "chosen") == 0 && cluster != CONF_NO_CLUSTER)
		*x = (struct manifest){ .found = x->found + 1,
			.cluster = cluster,
			.vm = f[1],
			.repository = f[1],
			.id = f[2],
			.store = store_of(f[3]),
			.deleted = strcmp(f[4], "deleted") == 0,
			.rules = "" };
	else if (strcmp(kind, "store") == 0)
		inv->stores[inv->nstores++] =
		    (struct store_size){ f[0], number(f[1]), number(f[2]),
			    f[3][0] != '\0' ? number(f[3]) : -1 };
	else if (strcmp(kind, "damaged") == 0)
		x->damaged = true;
	else if (strcmp(kind, "update") == 0)
		inv->update_facts[inv->nupdate_facts++] =
		    (struct update_fact){ MODEL_NONE, f[0], f[1], f[2] };
	else if (strcmp(kind, "directory") == 0)
		take_directory(inv, f);
	else if (strcmp(kind, "file") == 0)
		inv->files[inv->nfiles++] =
		    (struct saved_file){ f[0], number(f[1]), number(f[2]),
			    number(f[3]), number(f[4]), number(f[5]), f[6] };
	else if (strcmp(kind, "error") == 0)
		take_error(inv, f);
	else if (strcmp(kind, "template_error") == 0)
		inv->template_error = f[0];
	else if (strcmp(kind, "listed") == 0)
		inv->known = true;
	else if (!take_manifest_line(x, kind, f))
		sourceinfo_take(&inv->source, kind, f);
}

static void
split(const char *f[FIELDS], struct arena *a, const char *line)
{
	for (size_t i = 0; i < FIELDS; i++) {
		size_t n = strcspn(line, "\t");
		char clean[OBS_TEXT_MAX + 1];

		f[i] = "";
		if (n > 0) {
			utf8_clean(clean, sizeof clean, line, n);
			f[i] = arena_strdup(a, clean);
		}
		line += n + (line[n] == '\t');
	}
}

static size_t
count_lines(const char *text, const char *kind)
{
	size_t n = 0;

	for (const char *s = text; (s = strstr(s, kind)) != NULL; s++)
		n += s > text && s[-1] == '\t';
	return n;
}

static void *
room_for(struct arena *a, const char *text, const char *kind, size_t size)
{
	return arena_array(a, count_lines(text, kind) + 1, size);
}

static void *
with_room(struct arena *a, const void *v, size_t n, size_t more, size_t size)
{
	return memcpy(arena_array(a, n + more + 1, size), v, n * size);
}

/* A server's iSCSI pool becomes a shared pool of the Xen hosts that may use it.
 */
static void
share_pool(struct inventory *inv, const struct conf *conf, size_t index)
{
	struct pool p = inv->pools[index];
	size_t nvolumes = inv->nvolumes, own = 0;

	for (size_t i = 0; i < nvolumes; i++)
		own += inv->volumes[i].host == p.server;
	inv->pools[index] = inv->pools[--inv->npools];
	inv->pools = with_room(&inv->mem, inv->pools, inv->npools, conf->nhosts,
	    sizeof p);
	inv->volumes = with_room(&inv->mem, inv->volumes, nvolumes,
	    own * conf->nhosts, sizeof *inv->volumes);
	for (p.host = 0; p.host < conf->nhosts; p.host++) {
		if (inv->host_error[p.host] != NULL ||
		    conf_is_server(conf, p.host) ||
		    !conf_about(conf, p.declared->cluster,
			conf->hosts[p.host].cluster))
			continue;
		inv->pools[inv->npools++] = p;
		for (size_t i = 0; i < nvolumes; i++)
			if (inv->volumes[i].host == p.server &&
			    inventory_is_in(&inv->volumes[i], &p)) {
				inv->volumes[inv->nvolumes] = inv->volumes[i];
				inv->volumes[inv->nvolumes++].host = p.host;
			}
	}
	own = 0;
	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inv->volumes[i].host != p.server ||
		    !inventory_is_in(&inv->volumes[i], &p))
			inv->volumes[own++] = inv->volumes[i];
	inv->nvolumes = own;
}

static void
identify_folder(struct diskid *id, const struct model *m, const struct pool *p)
{
	char any[DISK_PATH_MAX];

	snprintf(any, sizeof any, "%s/-", p->directory);
	diskid_of(id, m, p->host, &(struct obs_disk){ .target = any });
	if (p->real[0] != '\0') {
		snprintf(any, sizeof any, "%s/-", p->real);
		diskid_resolve(id, m, any);
	}
}

static bool
is_same_folder(const struct model *m, const struct pool *a,
    const struct pool *b)
{
	struct diskid x, y;

	if (a->host == b->host || strcmp(a->directory, b->directory) != 0 ||
	    !b->kind->driver->files)
		return false;
	identify_folder(&x, m, a);
	identify_folder(&y, m, b);
	return diskid_match(m->conf, &x, &y) == DISK_SAME;
}

/* Folders get one ID if their files are the same disks. */
static void
join_folders(struct inventory *inv, const struct model *m)
{
	struct pool *end = inv->pools + inv->npools;

	for (struct pool *a = inv->pools; a < end; a++)
		for (struct pool *b = a + 1; a->kind->driver->files && b < end;
		     b++) {
			if (!is_same_folder(m, a, b))
				continue;
			if (a->id[0] == '\0')
				a->id = b->id[0] != '\0' ?
				    b->id :
				    model_host(m, a->host)->name;
			b->id = a->id;
		}
}

const struct unlisted *
inventory_unlisted(const struct inventory *inv, uint32_t host, const char *path)
{
	for (size_t i = 0; i < inv->nunlisted; i++) {
		const char *rest = str_after(path, inv->unlisted[i].folder);

		if (inv->unlisted[i].host == host && rest != NULL &&
		    (rest[0] == '\0' || strrchr(rest, '/') == rest))
			return &inv->unlisted[i];
	}
	return NULL;
}

int
inventory_check_whole(const struct model *m, struct err *err)
{
	const struct inventory *inv = &m->inventory;

	for (uint32_t i = 0; inv->host_error != NULL && i < m->nhosts; i++)
		if (inv->host_error[i] != NULL)
			return err_set(err, ERR_UNKNOWN, "%s is not listed: %s",
			    model_host(m, i)->name, inv->host_error[i]);
	if (inv->nunlisted == 0)
		return 0;
	return err_set(err, ERR_UNKNOWN, "%s on %s is not listed: %s",
	    inv->unlisted->folder, model_host(m, inv->unlisted->host)->name,
	    inv->unlisted->why);
}

bool
inventory_is_in(const struct volume *v, const struct pool *p)
{
	size_t n = (size_t)(v->name - v->path) - 1;

	return strncmp(p->directory, v->path, n) == 0 &&
	    p->directory[n] == '\0' && strcmp(p->thin, v->thin) == 0;
}

void
inventory_put_volumes(struct buf *out, const struct model *m, uint32_t host)
{
	const struct inventory *inv = &m->inventory;

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		if (v->host == host)
			buf_printf(out, "%s\t%lld\t%s\t%s\t%s\n", v->path,
			    (long long)v->kb, v->thin, v->origin, v->id);
}

static void
recall_volumes(struct inventory *inv, const struct model *m)
{
	size_t lines = 0;

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_DISKS, n)) != NULL;)
		for (const char *s = n->text; (s = strchr(s, '\n')) != NULL;
		     s++)
			lines++;
	inv->remembered =
	    arena_array(&inv->mem, lines + 1, sizeof *inv->remembered);
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_DISKS, n)) != NULL;) {
		uint32_t host = conf_find_host(m->conf, n->name);
		const char *f[FIELDS], *end;

		if (host == CONF_NO_HOST || inv->host_error[host] == NULL)
			continue;
		for (const char *s = n->text; (end = strchr(s, '\n')) != NULL;
		     s = end + 1) {
			split(f, &inv->mem,
			    arena_strndup(&inv->mem, s, (size_t)(end - s)));
			if (f[0][0] == '/')
				inv->remembered[inv->nremembered++] =
				    volume_of(host, f);
		}
	}
}

static const char *
why_unlisted(struct arena *mem, const struct model *m, const struct host *h)
{
	char text[NOTICE_TEXT];

	if (hostoff_is(m, h))
		return "it is off";
	if (h->link == LINK_LIVE || h->reason == NULL)
		return "it is unreachable";
	snprintf(text, sizeof text, "it is unreachable: %s", h->reason);
	return arena_strdup(mem, text);
}

/* A host's lines come together, so the last line's host is tried first. */
static uint32_t
find_host(const struct conf *conf, const char *name, uint32_t last)
{
	if (last != CONF_NO_HOST && strcmp(conf->hosts[last].name, name) == 0)
		return last;
	return conf_find_host(conf, name);
}

void
inventory_read(struct model *m, const char *text, size_t len)
{
	struct inventory *inv = &m->inventory;
	const char *f[FIELDS], *why = "the storage listing did not finish";
	char *copy, *rest = NULL;
	struct buf definition;
	struct volume *images;
	size_t nimages = 0, nsides;
	uint32_t host = CONF_NO_HOST;

	inventory_free(inv);
	*inv = (struct inventory){ .serial = inv->serial + 1,
		.read_ms = m->wall_ms };
	copy = arena_strndup(&inv->mem, len > 0 ? text : "", len);
	nsides = count_lines(copy, "mirror");
	inv->pools = arena_array(&inv->mem,
	    count_lines(copy, "pool") + nsides + 1, sizeof *inv->pools);
	inv->volumes = arena_array(&inv->mem,
	    count_lines(copy, "volume") + nsides + 1, sizeof *inv->volumes);
	inv->templates =
	    room_for(&inv->mem, copy, "template", sizeof *inv->templates);
	inv->backups =
	    room_for(&inv->mem, copy, "backup", sizeof *inv->backups);
	inv->dependencies =
	    room_for(&inv->mem, copy, "depends", sizeof *inv->dependencies);
	inv->update_facts =
	    room_for(&inv->mem, copy, "update", sizeof *inv->update_facts);
	inv->manifests =
	    room_for(&inv->mem, copy, "chosen", sizeof *inv->manifests);
	inv->stores = room_for(&inv->mem, copy, "store", sizeof *inv->stores);
	inv->checks = arena_array(&inv->mem,
	    count_lines(copy, "checked") + count_lines(copy, "error") + 1,
	    sizeof *inv->checks);
	inv->newest = room_for(&inv->mem, copy, "newest", sizeof *inv->newest);
	inv->ruined = room_for(&inv->mem, copy, "ruined", sizeof *inv->ruined);
	inv->vanished =
	    room_for(&inv->mem, copy, "vanished", sizeof *inv->vanished);
	inv->isos = room_for(&inv->mem, copy, "iso", sizeof *inv->isos);
	inv->resolvers =
	    room_for(&inv->mem, copy, "resolver", sizeof *inv->resolvers);
	inv->devices = room_for(&inv->mem, copy, "pci", sizeof *inv->devices);
	inv->files = room_for(&inv->mem, copy, "file", sizeof *inv->files);
	inv->unlisted =
	    room_for(&inv->mem, copy, "unlisted", sizeof *inv->unlisted);
	images = room_for(&inv->mem, copy, "image", sizeof *images);
	inv->host_error =
	    arena_array(&inv->mem, m->nhosts + 1, sizeof *inv->host_error);
	for (uint32_t i = 0; i < m->nhosts; i++)
		inv->host_error[i] =
		    why_unlisted(&inv->mem, m, model_host(m, i));
	former_read_all(inv, m->conf, copy);
	buf_init(&definition, INVENTORY_MAX);
	for (char *line = strtok_r(copy, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		split(f, &inv->mem, line);
		if (strncmp(line, "\tchosen\t", 8) == 0)
			end_manifest(inv, &definition);
		if (strncmp(line, "\tdef\t", 5) == 0)
			buf_printf(&definition, "%s\n", line + 5);
		else if (line[0] == '\t')
			take_own_line(inv, m->conf, f[1], f + 2);
		else if ((host = find_host(m->conf, f[0], host)) ==
		    CONF_NO_HOST)
			why = f[0];
		else if (strcmp(f[1], "image") == 0 && f[2][0] == '/')
			images[nimages++] = volume_of(host, f + 2);
		else
			take_host_line(inv, m->conf, host, f[1], f + 2);
	}
	end_manifest(inv, &definition);
	take_image_sizes(inv, images, nimages);
	join_folders(inv, m);
	inventory_add_mirrors(inv, m->conf);
	recall_volumes(inv, m);
	backupname_label(inv, m);
	for (size_t i = inv->npools; i-- > 0;)
		if (inv->pools[i].kind->driver->access == POOL_SERVED)
			share_pool(inv, m->conf, i);
	inventory_index(inv);
	if (!inv->known) /* the last line that is no record says why */
		inv->error = why;
	buf_free(&definition);
	m->generation++;
}

const struct inventory *
inventory_of(const struct model *m)
{
	return &m->inventory;
}

bool
inventory_holds_thin_pool(const struct inventory *inv, const struct pool *p)
{
	for (size_t i = 0; p->thin[0] == '\0' && i < inv->npools; i++)
		if (inv->pools[i].host == p->host &&
		    inv->pools[i].thin[0] != '\0' &&
		    str_same(inv->pools[i].directory, p->directory))
			return true;
	return false;
}

const char *
inventory_path_as(char out[DISK_PATH_MAX], const struct volume *v,
    const char *name)
{
	snprintf(out, DISK_PATH_MAX, "%.*s%s", (int)(v->name - v->path),
	    v->path, name);
	return out;
}
