/* The slow facts of each domain. A domain appears in the list long before its
 * configuration and its xenstore entries are complete, and xl leaves it out of
 * `xl list -l` until then, so what is missing is asked for again, less and less
 * often. Guests change what they say about themselves (addresses) at any time:
 * that is read once a minute. */
#include "backends/observe/shellfacts.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "backends/os/scan.h"
#include "backends/observe/xsparse.h"
#include "core/base/mem.h"

enum {
	FIRST_MS = 700,      /* a new domain is not complete at once */
	AGAIN_MS = 1500,     /* doubles with each try */
	AGAIN_MAX_MS = 60000,
	ATTRS_MS = 60000,
	STORES = 2,          /* the second for what comes late: VNC */
};

struct ip {
	int32_t devid;
	int rank;
	char text[SCAN_ADDRESS];
};

struct entry {
	uint32_t domid;
	struct uuid uuid;
	bool complete_name; /* it has one, and is not being torn down */
	bool may_serve;
	bool seen;          /* by the present sync */
	struct mono since;
	bool configured;
	bool has_disks;     /* they are known, from either source */
	unsigned devices;   /* counters it had last time, if any time */
	bool counted;
	int config_tries, store_tries, stores;
	struct mono config_due, store_due, disks_due;
	struct obs_dom d;   /* what is known; lives in mem */
	struct arena mem;
	enum vm_type type;  /* xenstore's word */
	struct ip *ips;
	size_t nips, cap;
};

struct facts {
	struct entry **v; /* by domid */
	size_t n, cap;
	bool begun;       /* the first sync is done */
	bool rests;
	struct mono held; /* no `xl list -l` before then */
};

struct facts *
facts_new(void)
{
	return x_calloc(1, sizeof(struct facts));
}

static void
entry_free(struct entry *e)
{
	arena_free(&e->mem);
	x_free(e->ips);
	x_free(e);
}

void
facts_free(struct facts *f)
{
	if (f == NULL)
		return;
	for (size_t i = 0; i < f->n; i++)
		entry_free(f->v[i]);
	x_free(f->v);
	x_free(f);
}

static int
by_domid(const void *a, const void *b)
{
	uint32_t x = (*(struct entry *const *)a)->domid;
	uint32_t y = (*(struct entry *const *)b)->domid;

	return (x > y) - (x < y);
}

static struct entry *
find(const struct facts *f, uint32_t domid)
{
	struct entry key = { .domid = domid }, *k = &key, **e;

	if (f->n == 0)
		return NULL;
	e = bsearch(&k, f->v, f->n, sizeof *f->v, by_domid);
	return e != NULL ? *e : NULL;
}

static struct entry *
find_same(const struct facts *f, uint32_t domid, const struct uuid *uuid)
{
	struct entry *e = find(f, domid);

	return e != NULL && uuid_cmp(&e->uuid, uuid) == 0 ? e : NULL;
}

struct mono
facts_since(const struct facts *f, const struct obs_dom *d)
{
	const struct entry *e = find_same(f, d->domid, &d->uuid);

	return e != NULL ? e->since : MONO_NEVER;
}

/* --- Which domains there are ---------------------------------------------- */

static struct entry *
entry_new(const struct obs_dom *d, struct mono now, struct mono due)
{
	struct entry *e = x_calloc(1, sizeof *e);

	e->domid = d->domid;
	e->uuid = d->uuid;
	e->since = now;
	e->config_due = e->store_due = due;
	e->disks_due = MONO_NEVER;
	obs_dom_init(&e->d);
	return e;
}

static void
miss_config(struct entry *e, struct mono due, struct mono until)
{
	e->disks_due = due;
	if (mono_before(e->config_due, until))
		e->config_due = until;
}

static bool
drop_unseen(struct facts *f)
{
	size_t kept = 0;
	bool dropped;

	for (size_t i = 0; i < f->n; i++) {
		if (f->v[i]->seen)
			f->v[kept++] = f->v[i];
		else
			entry_free(f->v[i]);
	}
	dropped = kept != f->n;
	f->n = kept;
	return dropped;
}

/* libxl names a stub domain after its guest (libxl__stub_dm_name). The xenstore
 * domain has no UUID. */
static bool
may_serve(const struct obs_dom *d)
{
	size_t n = d->name != NULL ? strlen(d->name) : 0;

	return uuid_is_nil(&d->uuid) ||
	    (n > 3 && strcmp(d->name + n - 3, "-dm") == 0);
}

bool
facts_sync(struct facts *f, const struct obs_dom *doms, size_t n,
    struct mono now)
{
	struct mono due = f->begun ? mono_add_ms(now, FIRST_MS) : now;
	size_t old = f->n;
	bool changed = false;

	for (size_t i = 0; i < f->n; i++)
		f->v[i]->seen = false;
	for (size_t i = 0; i < n; i++) {
		struct entry key = { .domid = doms[i].domid }, *k = &key;
		struct entry **at = old == 0 ? NULL : bsearch(&k, f->v, old,
		    sizeof *f->v, by_domid);
		struct entry *e = at != NULL ? *at : NULL;

		if (e != NULL && uuid_cmp(&e->uuid, &doms[i].uuid) != 0)
			e = NULL;
		if (e == NULL) {
			e = entry_new(&doms[i], f->begun ? now : MONO_ZERO,
			    due);
			if (mono_before(due, f->held))
				miss_config(e, due, f->held);
			f->v = x_grow(f->v, f->n, &f->cap, sizeof *f->v);
			f->v[f->n++] = e;
			changed = true;
		}
		e->seen = true;
		e->may_serve = may_serve(&doms[i]);
		e->complete_name = doms[i].name != NULL &&
		    (doms[i].flags & DOM_DYING) == 0;
	}
	changed |= drop_unseen(f);
	if (f->n != 0)
		qsort(f->v, f->n, sizeof *f->v, by_domid);
	f->begun = true;
	return changed;
}

/* --- What to ask ---------------------------------------------------------- */

/* If the list of all has lacked dom0, nobody has given it a configuration. */
static bool
wants_config(const struct entry *e)
{
	return e->complete_name && !e->configured && e->domid != 0;
}

void
facts_rest(struct facts *f, bool rests)
{
	f->rests = rests;
}

/* dom0 has no entries of interest. */
static bool
wants_store(const struct facts *f, const struct entry *e)
{
	return e->complete_name && e->domid != 0 && (!f->rests || e->may_serve);
}

static bool
is_due(const struct facts *f, const struct entry *e, enum facts_kind kind,
    struct mono now)
{
	if (kind == FACTS_DISKS)
		return wants_config(e) && mono_reached(e->disks_due, now);
	if (kind == FACTS_CONFIG)
		return wants_config(e) && mono_reached(e->config_due, now);
	return wants_store(f, e) && mono_reached(e->store_due, now) &&
	    (e->stores < STORES) == (kind == FACTS_STORE);
}

struct facts_want
facts_next(struct facts *f, struct mono now)
{
	static const enum facts_kind order[] = { FACTS_DISKS, FACTS_CONFIG,
		FACTS_STORE, FACTS_ATTRS };
	struct facts_want w = { .kind = FACTS_NOTHING };

	for (size_t k = 0; k < sizeof order / sizeof order[0] && w.n == 0; k++) {
		size_t most = order[k] == FACTS_CONFIG ? 1 : FACTS_AT_ONCE;

		for (size_t i = 0; i < f->n && w.n < most; i++) {
			const struct entry *e = f->v[i];

			if (!is_due(f, e, order[k], now) ||
			    (w.n > 0 && e->may_serve != w.may_serve))
				continue;
			w.kind = order[k];
			w.uuids[w.n] = e->uuid;
			w.hvm[w.n] = e->type == VM_TYPE_HVM ||
			    e->d.type == VM_TYPE_HVM;
			w.may_serve = e->may_serve;
			w.doms[w.n++] = e->domid;
		}
	}
	return w;
}

void
facts_deadline(const struct facts *f, struct mono *deadline)
{
	for (size_t i = 0; i < f->n; i++) {
		const struct entry *e = f->v[i];

		if (wants_store(f, e))
			mono_lower(deadline, e->store_due);
		if (wants_config(e))
			mono_lower(deadline, e->config_due);
		if (wants_config(e))
			mono_lower(deadline, e->disks_due);
	}
}

void
facts_miss_config(struct facts *f, struct mono now, struct mono until)
{
	if (mono_before(f->held, until))
		f->held = until;
	for (size_t i = 0; i < f->n; i++)
		miss_config(f->v[i], now, until);
}

static struct mono
again(struct mono now, int tries)
{
	int64_t ms = AGAIN_MS;

	while (tries-- > 1 && ms < AGAIN_MAX_MS)
		ms *= 2;
	return mono_add_ms(now, ms < AGAIN_MAX_MS ? ms : AGAIN_MAX_MS);
}

static bool
store_complete(const struct entry *e)
{
	enum vm_type type = e->type != VM_TYPE_UNKNOWN ? e->type : e->d.type;

	return type != VM_TYPE_UNKNOWN && e->d.start_s >= 0 &&
	    (type != VM_TYPE_HVM || e->d.vnc_port > 0);
}

void
facts_asked(struct facts *f, const struct facts_want *w, struct mono now)
{
	for (size_t i = 0; i < w->n; i++) {
		struct entry *e = find(f, w->doms[i]);

		if (e == NULL)
			continue;
		if (w->kind == FACTS_CONFIG) {
			e->config_due = again(now, ++e->config_tries);
			e->disks_due = now;
			continue;
		}
		if (w->kind == FACTS_DISKS) {
			e->disks_due = MONO_NEVER;
			continue;
		}
		e->store_due = mono_add_ms(now, ATTRS_MS);
		if (w->kind != FACTS_STORE)
			continue;
		if (store_complete(e) || e->store_tries > 6)
			e->stores++;
		else
			e->store_due = again(now, ++e->store_tries);
	}
}

/* --- Answers -------------------------------------------------------------- */

static void
configure(struct entry *e, const struct obs_dom *d)
{
	struct obs_dom old = e->d;

	arena_reset(&e->mem);
	e->d = obs_dom_dup(&e->mem, d);
	e->d.start_s = old.start_s;
	e->d.vnc_port = old.vnc_port;
	e->d.pv_reboot = old.pv_reboot;
	e->d.stubdom_of = old.stubdom_of;
	e->configured = e->has_disks = true;
	e->disks_due = MONO_NEVER;
}

void
facts_config(struct facts *f, const struct obs_dom *doms, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		struct entry *e = find_same(f, doms[i].domid, &doms[i].uuid);

		if (e != NULL)
			configure(e, &doms[i]);
	}
}

static enum vm_type
type_of(const char *s)
{
	return strcmp(s, "pv") == 0 ? VM_TYPE_PV :
	    strcmp(s, "pvh") == 0 ? VM_TYPE_PVH :
	    strcmp(s, "hvm") == 0 ? VM_TYPE_HVM : VM_TYPE_UNKNOWN;
}

/* The best address of each interface. */
static void
add_ip(struct entry *e, const struct xs_fact *x)
{
	struct ip *ip = NULL;

	for (size_t i = 0; i < e->nips; i++)
		if (e->ips[i].devid == x->devid)
			ip = &e->ips[i];
	if (ip == NULL) {
		if (e->nips == OBS_DEVICES_MAX)
			return;
		e->ips = x_grow(e->ips, e->nips, &e->cap, sizeof *e->ips);
		ip = &e->ips[e->nips++];
		*ip = (struct ip){ .devid = x->devid, .rank = INT_MAX };
	}
	if (x->rank < ip->rank) {
		ip->rank = x->rank;
		memcpy(ip->text, x->text, sizeof ip->text);
	}
}

/* NULL unless it was asked about, and its number still means that domain. */
static struct entry *
find_subject(const struct facts *f, const struct facts_want *w,
    const struct xs_fact *x)
{
	for (size_t i = 0; i < w->n; i++)
		if (x->kind == XS_START_TIME ?
		    uuid_cmp(&w->uuids[i], &x->uuid) == 0 : w->doms[i] == x->domid)
			return find_same(f, w->doms[i], &w->uuids[i]);
	return NULL;
}

static void
take(struct facts *f, const struct facts_want *w, const struct xs_fact *x)
{
	struct entry *e = find_subject(f, w, x);

	if (e == NULL)
		return;
	switch (x->kind) {
	case XS_TYPE:
		e->type = type_of(x->text);
		break;
	case XS_START_TIME:
		e->d.start_s = x->number;
		break;
	case XS_VNC_PORT:
		e->d.vnc_port = (int32_t)x->number;
		break;
	case XS_TARGET:
		e->d.stubdom_of = (int32_t)x->number;
		break;
	case XS_PV_REBOOT:
	case XS_PV_NIC:
		e->d.pv_reboot = e->d.pv_reboot == 1 || x->number == 1;
		break;
	case XS_IP:
		add_ip(e, x);
		break;
	case XS_OTHER:
		break;
	}
}

static void
take_lines(struct facts *f, const struct facts_want *w, const char *p, size_t n)
{
	const char *line;
	size_t len;

	while (scan_line(&p, &n, &line, &len)) {
		struct xs_fact x = xs_parse_line(line, len);

		take(f, w, &x);
	}
}

void
facts_store(struct facts *f, const struct facts_want *w, const char *p,
    size_t n)
{
	for (size_t i = 0; i < w->n; i++) {
		struct entry *e = find(f, w->doms[i]);

		if (e == NULL)
			continue;
		e->nips = 0;
		e->d.pv_reboot = OBS_UNKNOWN;
	}
	take_lines(f, w, p, n);
}

/* Only the new disks and what is kept stay in the entry's memory. */
void
facts_disks(struct facts *f, const struct facts_want *w, const char *p,
    size_t n)
{
	for (size_t i = 0; i < w->n; i++) {
		struct entry *e = find(f, w->doms[i]);
		struct arena mem = { NULL };
		struct obs_dom d;

		if (e == NULL)
			continue;
		d = obs_dom_dup(&mem, &e->d);
		d.domid = e->domid;
		e->has_disks |= xs_parse_disks(&d, &mem, p, n);
		arena_free(&e->mem);
		e->mem = mem;
		e->d = d;
	}
	take_lines(f, w, p, n); /* for the type */
}

void
facts_devices(struct facts *f, const struct obs_dom *d, unsigned count,
    struct mono now)
{
	struct entry *e = find_same(f, d->domid, &d->uuid);

	if (e == NULL || (e->counted && e->devices == count))
		return;
	e->devices = count;
	if (!e->counted) {
		e->counted = true;
		return;
	}
	e->configured = false;
	e->config_tries = 0;
	e->config_due = mono_add_ms(now, FIRST_MS);
	if (mono_before(e->config_due, f->held))
		miss_config(e, e->config_due, f->held);
}

/* --- What is known -------------------------------------------------------- */

static const char *
ip_of(const struct entry *e, const struct obs_nic *nic)
{
	for (size_t i = 0; i < e->nips; i++)
		if (e->ips[i].devid == nic->devid)
			return e->ips[i].text;
	return nic->ip;
}

bool
facts_fill(const struct facts *f, struct obs_dom *d, struct arena *a)
{
	const struct entry *e = find_same(f, d->domid, &d->uuid);

	if (e == NULL)
		return false;
	d->type = e->has_disks && e->type != VM_TYPE_UNKNOWN ? e->type :
	    e->d.type;
	d->vcpus_max = e->d.vcpus_max;
	d->maxmem_kb = e->d.maxmem_kb;
	d->start_s = e->d.start_s;
	d->vnc_port = e->d.vnc_port;
	d->pv_reboot = e->d.pv_reboot;
	d->stubdom_of = e->d.stubdom_of;
	d->disks = e->d.disks;
	d->ndisks = e->d.ndisks;
	d->nnics = e->d.nnics;
	d->nics = arena_array(a, d->nnics, sizeof *d->nics);
	for (size_t i = 0; i < d->nnics; i++) {
		d->nics[i] = e->d.nics[i];
		d->nics[i].ip = ip_of(e, &e->d.nics[i]);
	}
	return e->configured;
}
