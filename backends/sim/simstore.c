/* The records of simulated storage, and the volumes' part of the inventory. A
 * record is never removed, so its index is a volume's lasting identity. */
#include "backends/sim/simstore.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simpast.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/xen/diskspec.h"

enum {
	WINDOWS_KB = 40 << 20,
	DATA_PER_MEMORY = 10, /* a second disk's size */
	THIN_USED_PERCENT = 30,
};

struct simstored *
simstore_add(struct simworld *w, enum simstored_kind kind, uint64_t where,
    const char *name, const char *text)
{
	w->stored =
	    x_grow(w->stored, w->nstored, &w->stored_cap, sizeof *w->stored);
	w->stored[w->nstored] = (struct simstored){ .kind = kind,
		.where = where,
		.name = simworld_text(w, name),
		.text = simworld_text(w, text),
		.verified = "",
		.tested = "",
		.store = "",
		.verdict = "" };
	return &w->stored[w->nstored++];
}

struct simstored *
simstore_find(struct simworld *w, enum simstored_kind kind, uint64_t where,
    const char *name)
{
	for (size_t i = 0; i < w->nstored; i++) {
		struct simstored *s = &w->stored[i];

		if (s->kind == kind && s->where == where &&
		    strcmp(s->name, name) == 0)
			return s;
	}
	return NULL;
}

struct simstored *
simstore_add_volume(struct simworld *w, uint32_t host, const char *path,
    int64_t kb)
{
	const struct simhost *h = &w->hosts[host];
	const struct simpool *p = simpool_of(h, path);
	struct simstored *s;

	if (p == NULL)
		return NULL;
	s = simstore_add(w, STORED_VOLUME, simpool_id(h, p), path, "");
	s->kb = kb;
	return s;
}

struct simstored *
simstore_volume(struct simworld *w, uint32_t host, const char *path)
{
	const struct simhost *h = &w->hosts[host];
	const struct simpool *p = simpool_of(h, path);

	return p != NULL ?
	    simstore_find(w, STORED_VOLUME, simpool_id(h, p), path) :
	    NULL;
}

struct simstored *
simstore_snapshot(struct simworld *w, uint32_t host, const char *path,
    const char *to)
{
	struct simstored *s = simstore_volume(w, host, path);
	size_t origin;

	if (s == NULL)
		return NULL;
	origin = (size_t)(s - w->stored) + 1;
	if ((s = simstore_add_volume(w, host, to, s->kb)) != NULL) {
		s->origin = origin;
		s->taken_on = host;
	}
	return s;
}

bool
simstore_has_snapshot(const struct simworld *w, const struct simstored *s)
{
	for (size_t i = 0; i < w->nstored; i++)
		if (w->stored[i].kind == STORED_VOLUME &&
		    w->stored[i].origin == (size_t)(s - w->stored) + 1)
			return true;
	return false;
}

static int64_t
first_size_kb(const struct simvm *v, size_t disk)
{
	if (disk > 0)
		return v->conf->mem_kb * DATA_PER_MEMORY;
	return v->conf->type == VM_TYPE_HVM ? WINDOWS_KB : SIMSTORE_DISK_KB;
}

void
simstore_stock(struct simworld *w)
{
	char path[DISK_PATH_MAX];

	if (w->nstored > 0)
		return;
	simstore_add(w, STORED_TEMPLATE, 0, "debian12", "cloud-init\tpvh\t")
	    ->kb = SIMSTORE_TEMPLATE_KB;
	for (const struct simvm *v = w->vms; v < w->vms + w->nvms; v++)
		for (size_t i = 0; i < v->ndisks; i++)
			if (diskspec_path(path, &v->disks[i]))
				simstore_add_volume(w, v->home, path,
				    first_size_kb(v, i));
	for (uint32_t i = 0; w->conf->sim.demo && i < w->nhosts; i++)
		simstore_add(w, STORED_ISO, i,
		    CONF_ISOS "/debian-13-netinst.iso", "");
	if (w->conf->sim.demo)
		simpast_stock(w);
}

/* The space that a volume takes from its pool. */
static int64_t
taken_kb(const struct simworld *w, const struct simpool *p,
    const struct simstored *s)
{
	if (simpool_kind(p)->sparse)
		return s->origin > 0 ? 0 : s->kb * THIN_USED_PERCENT / 100;
	return s->origin > 0 ? s->kb * w->conf->snapshot_percent / 100 : s->kb;
}

/* As lvm_list of host_lvm.sh. */
static void
list_volume(struct buf *out, const struct simworld *w, const char *host,
    const struct simpool *p, const struct simstored *s)
{
	const char *origin = s->origin > 0 ? w->stored[s->origin - 1].name : "";
	bool thin = simpool_kind(p)->nested;

	buf_printf(out,
	    "%s\tvolume\t%s\t%" PRId64 "\t%s\t%s\tsim%td\t%" PRId64 "\n", host,
	    s->name, s->kb, thin ? strchr(p->location, '/') + 1 : "",
	    s->origin > 0 && !thin ? strrchr(origin, '/') + 1 : "",
	    s - w->stored, thin ? taken_kb(w, p, s) : 0);
	if (s->origin > 0)
		buf_printf(out, "%s\tdepends\t%s\t%s\t%s\n", host, s->name,
		    origin, thin ? "clone" : "snapshot");
}

struct named {
	const char *name;
	size_t index;
};

static int
by_name(const void *a, const void *b)
{
	return strcmp(((const struct named *)a)->name,
	    ((const struct named *)b)->name);
}

static bool
is_mirror(const struct simpool *p)
{
	return simpool_kind(p)->sparse &&
	    simpool_kind(p)->driver->access == POOL_MIRRORED;
}

/* Those on that thin pool, as drbd_list_mirrors of host_drbd.sh. Returns the
 * space that they take. */
static int64_t
list_sides(struct buf *out, const struct simworld *w, const struct simhost *h,
    const struct simpool *below)
{
	const struct simpool *p = h->pools[h->npools - 1];
	uint64_t id = simpool_id(h, p);
	int64_t kb = 0;

	if (!is_mirror(p))
		return 0;
	for (size_t i = 0; i < w->nstored; i++) {
		const struct simstored *s = &w->stored[i];

		if (s->kind != STORED_VOLUME || s->where != id)
			continue;
		buf_printf(out,
		    "%s\tmirror\t%s\t%" PRId64 "\tpair\tsim%zu\t%" PRId64
		    "\t%s\t%s/xdrbd.%zu\n",
		    h->conf->name, s->name, s->kb, i, taken_kb(w, p, s),
		    below->location, below->directory, 100 + i);
		kb += taken_kb(w, p, s);
	}
	return kb;
}

static void
list_pool(struct buf *out, const struct simworld *w, const struct simhost *h,
    const struct simpool *p)
{
	struct named *v = x_calloc(w->nstored, sizeof *v);
	uint64_t id = simpool_id(h, p);
	int64_t free_kb = p->kb - list_sides(out, w, h, p);
	size_t n = 0;

	for (size_t i = 0; i < w->nstored; i++)
		if (w->stored[i].kind == STORED_VOLUME &&
		    w->stored[i].where == id)
			v[n++] = (struct named){ w->stored[i].name, i };
	qsort(v, n, sizeof *v, by_name);
	for (size_t i = 0; i < n; i++) {
		list_volume(out, w, h->conf->name, p, &w->stored[v[i].index]);
		free_kb -= taken_kb(w, p, &w->stored[v[i].index]);
	}
	buf_printf(out,
	    "%s\tpool\t%s\t%s\t%" PRId64 "\t%" PRId64 "\t%" PRIx64 "\t%s\n",
	    h->conf->name, p->word, p->location, p->kb, free_kb, id,
	    simpool_has_locks(p) ? "sanlock" : "");
	x_free(v);
}

static void
list_devices(struct buf *out, const char *host)
{
	static const char *const lines[] = {
		"0000:01:00.0\t1000:005d\tmegaraid_sas\tthe host uses its disk "
		"sda\t\tMegaRAID SAS-3 3108",
		"0000:02:00.0\t8086:1521\tigb\tthe host uses its NIC "
		"eno1\t\tI350 Gigabit Network",
		"0000:03:00.0\t1912:0014\txhci_hcd\t\t\tuPD720201 USB 3.0",
	};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		buf_printf(out, "%s\tpci\t%s\n", host, lines[i]);
}

static void
list_file(struct buf *out, const char *host, const struct simstored *s)
{
	buf_printf(out, "%s\tvolume\t%s\t0\n", host, s->name);
	for (const char *line = s->text; line != NULL && *line != '\0';
	     line = str_next_line(line))
		buf_printf(out, "%s\tformer\t%s\t%.*s\n", host, s->name,
		    (int)strcspn(line, "\n"), line);
}

void
simstore_list_host(struct buf *out, struct simworld *w, uint32_t host)
{
	const struct simhost *h = &w->hosts[host];

	for (size_t i = 0; i < h->npools; i++)
		if (!is_mirror(h->pools[i]))
			list_pool(out, w, h, h->pools[i]);
	for (size_t i = 0; i < w->nstored; i++)
		if (w->stored[i].kind == STORED_FILE &&
		    w->stored[i].where == host)
			list_file(out, h->conf->name, &w->stored[i]);
	for (size_t i = 0; i < w->nstored; i++)
		if (w->stored[i].kind == STORED_ISO &&
		    w->stored[i].where == host)
			buf_printf(out, "%s\tiso\t%d\t%s\n", h->conf->name,
			    SIMSTORE_ISO_BYTES,
			    strrchr(w->stored[i].name, '/') + 1);
	if (w->conf->sim.demo)
		list_devices(out, h->conf->name);
	buf_printf(out, "%s\tresolver\t192.0.2.53\n", h->conf->name);
	buf_printf(out, "%s\tlisted\n", h->conf->name);
}

void
simstore_list_templates(struct buf *out, const struct simworld *w)
{
	for (size_t i = 0; i < w->nstored; i++)
		if (w->stored[i].kind == STORED_TEMPLATE)
			buf_printf(out,
			    "\ttemplate\t%s\t%" PRId64 "\t%s\t%08zx\n",
			    w->stored[i].name, w->stored[i].kb,
			    w->stored[i].text, i);
}
