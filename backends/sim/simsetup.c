/* What health.sh and hostsetup.sh would print on a host of the demo. DRBD
 * follows the world; the rest of the hardware never changes. */
#include "backends/sim/simsetup.h"

#include <inttypes.h>
#include <string.h>

#include "backends/sim/simpool.h"
#include "backends/sim/simstore.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/xen/diskspec.h"

#define SAN "multipath san"

static const struct {
	const char *hosts, *item, *state;
} hardware[] = {
	{ "adler bussard falke habicht", "bond bond0", "ok up: eno1 eno2" },
	{ "adler bussard falke habicht", SAN, "ok 2 of 2 paths active" },
	{ "adler bussard falke", "raid md0", "ok 2 of 2 disks, idle" },
	{ "habicht", "raid md0",
	    "warning 1 of 2 disks, rebuilding; see /proc/mdstat" },
};

static bool
has_peer(const struct simworld *w, const struct simhost *h, const char *path)
{
	for (const struct simhost *o = w->hosts; o < w->hosts + w->nhosts; o++)
		if (o != h && o->power == SIM_POWER_ON && !o->isolated &&
		    simpool_of(o, path) != NULL)
			return true;
	return false;
}

/* The hotplug script makes a resource Primary while its VM is there. */
static void
put_drbd(struct buf *out, const struct simworld *w, const struct simhost *h,
    const char *path)
{
	const char *role =
	    simhost_uses_disk(w, h, path) ? "Primary" : "Secondary";
	bool paired = has_peer(w, h, path);
	const char *link = paired ? "Connected" : "Connecting";

	buf_printf(out, "health\tdrbd %s\t%s %s, UpToDate/%s, %s\n",
	    strrchr(path, '/') + 1, paired ? "ok" : "warning", role,
	    paired ? "UpToDate" : "DUnknown", link);
	buf_printf(out, "drbd\t%s\t%s UpToDate %s\n", path, role, link);
	buf_printf(out, "drbd-side\t%s\tpeer-disk:%s ours fenced\n", path,
	    paired ? "UpToDate" : "DUnknown");
}

/* Returns whether the volume is active there: one with a snapshot is only where
 * that was taken. */
static bool
put_snapshots(struct buf *out, const struct simworld *w,
    const struct simhost *h, const struct simpool *p, const char *path)
{
	for (size_t i = 0; i < w->nstored; i++) {
		const struct simstored *s = &w->stored[i];

		if (s->origin == 0 || s->kind != STORED_VOLUME ||
		    s->where != simpool_id(h, p) ||
		    !globs_match("*/snap.*..*", s->name) ||
		    strcmp(w->stored[s->origin - 1].name, path) != 0)
			continue;
		if (h != &w->hosts[s->taken_on])
			return false;
		buf_printf(out, "snapshot\t%s\t%s\n", path,
		    strrchr(s->name, '/') + 1);
	}
	return true;
}

static void
put_disks(struct buf *out, const struct simworld *w, const struct simhost *h,
    const struct def *d)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		char path[DISK_PATH_MAX];
		const struct simpool *p;

		if (!diskspec_path(path, &d->disks[i]) ||
		    (p = simpool_of(h, path)) == NULL)
			continue;
		if (simpool_kind(p)->driver->access == POOL_MIRRORED)
			put_drbd(out, w, h, path);
		else if (put_snapshots(out, w, h, p, path))
			buf_printf(out,
			    "id\t%s\tLVM-%032" PRIx64 "%032" PRIx64 "\n", path,
			    simpool_id(h, p), simpool_volume_id(h, p, path));
	}
}

/* The demo's definitions have no passwords, so the private lines may stay. */
static void
put_records(struct buf *out, const struct simworld *w, uint32_t host)
{
	for (size_t i = 0; i < w->nstored; i++)
		if (w->stored[i].kind == STORED_RECORD &&
		    w->stored[i].where == host)
			buf_puts(out, w->stored[i].text);
	buf_puts(out, "copies\tlisted\tyes\n");
}

static void
replace_setup(struct simworld *w, struct simhost *h, const struct buf *text)
{
	const struct defs *old = h->defs;
	struct def_file *files = x_calloc(old->n + 1, sizeof *files);

	for (size_t i = 0; i < old->n; i++)
		files[i] = (struct def_file){ old->v[i]->path, old->v[i]->text,
			old->v[i]->len, old->mtime_s[i] };
	files[old->n] = (struct def_file){ HOSTSETUP_PATH, text->p, text->len,
		OBS_UNKNOWN };
	h->defs = defs_read(w->pool, files, old->n + 1, old->note);
	defs_unref(old);
	x_free(files);
}

void
simsetup_refresh(struct simworld *w, uint32_t host)
{
	struct simhost *h = &w->hosts[host];
	struct buf text = BUF_INIT(HOSTSETUP_MAX);

	if (!w->conf->sim.demo)
		return;
	buf_puts(&text, "listed\tdrbd\tyes\nxl.conf\tautoballoon\toff\n");
	if (w->conf->sim.pair)
		buf_puts(&text, "subnet\t10.9.0.0/255.255.255.252\teno3\n");
	for (size_t i = 0; i < sizeof hardware / sizeof hardware[0]; i++)
		if (globs_match(hardware[i].hosts, h->conf->name) &&
		    !(w->conf->sim.pair && strcmp(hardware[i].item, SAN) == 0))
			buf_printf(&text, "health\t%s\t%s\n", hardware[i].item,
			    hardware[i].state);
	for (size_t i = 0; i < h->defs->n; i++)
		put_disks(&text, w, h, h->defs->v[i]);
	put_records(&text, w, host);
	if (h->defs->setup.text == NULL ||
	    strcmp(h->defs->setup.text, text.p) != 0)
		replace_setup(w, h, &text);
	buf_free(&text);
}
