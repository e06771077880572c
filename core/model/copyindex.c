/* One array for the whole model, sorted by the VM's identity. So a VM without
 * records costs two searches, however many hosts there are. Each host has
 * a second array, with its own records in the same order. */
#include "core/model/copyindex.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/model/model_priv.h"
#include "core/xen/defread.h"
#include "core/xen/diskspec.h"

/* --- Keeping --- */

/* Those without a UUID come first. */
static int
compare(const struct copyrecord *r, const struct uuid *uuid, const char *name)
{
	int order = uuid_cmp(&r->uuid, uuid);

	return order == 0 && uuid_is_nil(uuid) ? strcmp(r->vm, name) : order;
}

static int
by_identity(const struct hostcopy *a, const struct hostcopy *b)
{
	int order = compare(&a->r, &b->r.uuid, b->r.vm);

	if (order != 0)
		return order;
	if (a->host != b->host)
		return a->host < b->host ? -1 : 1;
	return (int)a->cached - (int)b->cached;
}

static void
name_notice(char out[NOTICE_KEY], const struct model *m, uint32_t host,
    const struct copyrecord *r)
{
	char uuid[UUID_STR];

	uuid_format(uuid, &r->uuid);
	snprintf(out, NOTICE_KEY, "%s\t%s", model_host(m, host)->name,
	    uuid_is_nil(&r->uuid) ? r->vm : uuid);
}

/* The first record of that identity from `from` on; else all->n. */
static size_t
search(const struct hostcopies *all, size_t from, const struct uuid *uuid,
    const char *name)
{
	int order = from < all->n ? compare(&all->v[from]->r, uuid, name) : 1;
	size_t at;

	if (order >= 0)
		return order == 0 ? from : all->n;
	BISECT(at, all->n, compare(&all->v[at]->r, uuid, name) < 0);
	return at < all->n && compare(&all->v[at]->r, uuid, name) == 0 ? at :
									 all->n;
}

static void
free_copy(struct hostcopy *c)
{
	arena_free(&c->mem);
	x_free(c);
}

static void
insert(struct hostcopies *all, struct hostcopy *c)
{
	const size_t size = sizeof(struct hostcopy *);
	size_t at;

	BISECT(at, all->n, by_identity(all->v[at], c) <= 0);
	all->v = x_grow(all->v, all->n, &all->cap, size);
	memmove(all->v + at + 1, all->v + at, (all->n++ - at) * size);
	all->v[at] = c;
	all->changes++;
}

static void
take_out(struct hostcopies *all, const struct hostcopy *c)
{
	size_t at = search(all, 0, &c->r.uuid, c->r.vm);

	while (all->v[at] != c)
		at++;
	memmove(all->v + at, all->v + at + 1,
	    (--all->n - at) * sizeof(struct hostcopy *));
	all->changes++;
}

static void
keep(struct model *m, struct hostcopy *c)
{
	insert(&m->copies, c);
	insert(&m->hosts[c->host].copies, c);
}

static void
drop(struct model *m, struct hostcopy *c)
{
	take_out(&m->copies, c);
	take_out(&m->hosts[c->host].copies, c);
	free_copy(c);
}

static void
drop_reported(struct model *m, uint32_t host)
{
	const struct hostcopies *own = &m->hosts[host].copies;

	for (size_t i = own->n; i-- > 0;)
		if (!own->v[i]->cached)
			drop(m, own->v[i]);
}

static void
drop_cached(struct model *m, uint32_t host, const struct uuid *uuid,
    const char *name)
{
	const struct hostcopies *own = &m->hosts[host].copies;

	for (size_t at = 0; (at = search(own, at, uuid, name)) < own->n;)
		if (own->v[at]->cached)
			drop(m, own->v[at]);
		else
			at++;
}

static void
read_definition(struct hostcopy *c)
{
	struct def *d = arena_alloc(&c->mem, sizeof *d);

	if (def_read(d, &c->mem, c->r.def_shown, strlen(c->r.def_shown))) {
		d->path = c->r.def_path;
		c->def = d;
	}
}

/* An age needs both its ends on one clock. That is our own if this machine has
 * dated the round, and else that of the replica's host. */
static void
date_copy(struct hostcopy *c, const struct model *m)
{
	if (!c->cached && c->r.host_ms != 0 &&
	    (c->r.role == COPYRECORD_REPLICA ||
		c->r.role == COPYRECORD_PROMOTING) &&
	    strcmp(c->r.clock, m->conf->machine) != 0)
		c->r.ms = c->r.host_ms - m->hosts[c->host].clock_ahead_ms;
}

void
model_date_copies(struct model *m, struct host_node *h)
{
	enum { NOISE_MS = 5000 }; /* an observation takes its time */
	int64_t ahead_ms = h->pub.clock_ms - h->pub.last_wall_ms;

	if (h->pub.clock_ms < 0 || m->conf->hosts[h->pub.id].is_self)
		return;
	if (llabs(ahead_ms) <= NOISE_MS)
		ahead_ms = 0;
	else if (llabs(ahead_ms - h->clock_ahead_ms) <= NOISE_MS)
		return;
	if (ahead_ms == h->clock_ahead_ms)
		return;
	h->clock_ahead_ms = ahead_ms;
	for (size_t i = 0; i < h->copies.n; i++)
		date_copy(h->copies.v[i], m);
}

/* False: a record is damaged. */
static bool
add(struct model *m, uint32_t host, bool cached, const char *text)
{
	bool whole = true;

	for (;;) {
		struct hostcopy c = { .host = host, .cached = cached };
		int rc = copyrecord_read(&c.r, &c.mem, &text);

		if (rc <= 0)
			arena_free(&c.mem);
		if (rc == 0)
			break;
		whole &= rc > 0;
		if (rc < 0)
			continue;
		read_definition(&c);
		date_copy(&c, m);
		keep(m, x_copyarray(&c, 1, sizeof c));
	}
	return whole;
}

void
model_take_copies(struct model *m, struct host_node *h)
{
	const struct hostsetup *setup = &h->defs->setup;

	drop_reported(m, h->pub.id);
	h->reports_copies = hostsetup_get(setup, "copies", "listed") != NULL;
	if (hostsetup_get(setup, "copy", NULL) != NULL)
		h->reports_copies &= add(m, h->pub.id, false, setup->text);
	h->copies_report = ++m->copies_reports;
}

void
model_take_cached_copy(struct model *m, const struct notice *n)
{
	const char *tab = strchr(n->name, '\t');
	struct uuid uuid = { { 0 } };
	char name[COPYRECORD_HOST];
	uint32_t host =
	    conf_find_host(m->conf, copyrecord_peer_name(name, n->name));

	if (host == CONF_NO_HOST || tab == NULL)
		return;
	drop_cached(m, host, &uuid, tab + 1);
	if (uuid_parse(&uuid, tab + 1) == 0)
		drop_cached(m, host, &uuid, tab + 1);
	if (n->until_ms != 0)
		add(m, host, true, n->text);
}

void
model_free_copies(struct model *m)
{
	for (size_t i = 0; i < m->copies.n; i++)
		free_copy(m->copies.v[i]);
	x_free(m->copies.v);
}

/* --- Finding --- */

bool
copyindex_is_reported(const struct model *m, uint32_t host)
{
	return host < m->nhosts && m->hosts[host].reports_copies;
}

bool
copyindex_is_known(const struct model *m, uint32_t host)
{
	return copyindex_is_reported(m, host) &&
	    m->hosts[host].pub.health == HOST_LIVE;
}

bool
copyindex_is_fresh(const struct model *m, uint32_t host)
{
	return copyindex_is_reported(m, host) && model_has_fresh_defs(m, host);
}

static size_t
search_vm(const struct hostcopies *all, size_t from, const struct vm *vm)
{
	size_t at = search(all, from, &(struct uuid){ { 0 } }, vm->name);

	return at < all->n ? at : search(all, from, &vm->uuid, vm->name);
}

/* The cache counts only for a host that cannot be asked. */
static const struct hostcopy *
next_of(const struct hostcopies *all, const struct model *m,
    const struct vm *vm, size_t *at)
{
	while (*at < all->n) {
		const struct hostcopy *c;

		if (vm != NULL && (*at = search_vm(all, *at, vm)) == all->n)
			break;
		c = all->v[(*at)++];
		if ((vm == NULL ||
			m->hosts[c->host].pub.cluster == vm->cluster) &&
		    !(c->cached && copyindex_is_fresh(m, c->host)))
			return c;
	}
	return NULL;
}

const struct hostcopy *
copyindex_next(const struct model *m, const struct vm *vm, size_t *at)
{
	return next_of(&m->copies, m, vm, at);
}

const struct hostcopy *
copyindex_next_on(const struct model *m, uint32_t host, size_t *at)
{
	return host < m->nhosts ? next_of(&m->hosts[host].copies, m, NULL, at) :
				  NULL;
}

const struct hostcopy *
copyindex_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *best = NULL, *c;

	if (host >= m->nhosts)
		return NULL;
	for (size_t at = 0;
	     (c = next_of(&m->hosts[host].copies, m, vm, &at)) != NULL;)
		if (best == NULL ||
		    c->r.lineage.generation > best->r.lineage.generation)
			best = c;
	return best;
}

bool
copyindex_has_disk_of(const struct hostcopy *c, const struct def *d)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < d->ndisks; i++)
		if (diskspec_path(path, &d->disks[i]) &&
		    copyrecord_has(&c->r.disks, path))
			return true;
	return false;
}

const struct vm *
copyindex_owner(const struct model *m, const struct hostcopy *c)
{
	uint32_t cluster = m->hosts[c->host].pub.cluster;
	const struct vm_node *v = uuid_is_nil(&c->r.uuid) ?
	    vmindex_by_name(&m->vms, cluster, c->r.vm) :
	    vmindex_by_uuid(&m->vms, cluster, &c->r.uuid);

	return v != NULL && (v->vm.ncopies > 0 || v->vm.defined) ? &v->vm :
								   NULL;
}

int
copyindex_check_name(const struct model *m, uint32_t cluster, const char *name,
    struct err *err)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;) {
		const struct host *h = &m->hosts[c->host].pub;

		if (h->cluster == cluster && uuid_is_nil(&c->r.uuid) &&
		    c->r.mark[0] != '\0' && strcmp(c->r.vm, name) == 0 &&
		    copyindex_owner(m, c) == NULL)
			return err_set(err, ERR_REFUSED,
			    "%s has the replica of an earlier VM called %s; "
			    "xendeck doctor shows how to use or destroy it",
			    h->name, name);
	}
	return 0;
}

struct vm
copyindex_subject(char name[OBS_NAME_MAX + 1], const struct model *m,
    const struct hostcopy *c)
{
	snprintf(name, OBS_NAME_MAX + 1, "%s", c->r.vm);
	return (struct vm){ .cluster = m->hosts[c->host].pub.cluster,
		.uuid = c->r.uuid,
		.name = name };
}

/* --- The journal's cache --- */

static bool
is_cached(const struct copyrecord *r)
{
	return r->role == COPYRECORD_CURRENT || r->role == COPYRECORD_GONE;
}

void
copyindex_cache(const struct model *m, uint32_t host,
    const struct copyrecord *r, const struct notice_sink *to)
{
	char name[NOTICE_KEY];
	struct buf text = BUF_INIT(COPYRECORD_MAX);

	name_notice(name, m, host, r);
	if (is_cached(r))
		copyrecord_write(&text, r);
	notice_keep(m,
	    (struct notice){ .kind = NOTICE_COPY,
		.cluster = m->hosts[host].pub.cluster,
		.name = name,
		.text = text.len > 0 ? text.p : NULL },
	    to);
	buf_free(&text);
}

static bool
has_reported(const struct model *m, size_t at)
{
	const struct hostcopy *cached = m->copies.v[at];
	const struct hostcopy *before = at > 0 ? m->copies.v[at - 1] : cached;

	return !before->cached && before->host == cached->host &&
	    compare(&before->r, &cached->r.uuid, cached->r.vm) == 0;
}

struct change {
	uint32_t host;
	struct copyrecord r;
};

/* The changes are collected first, as each of them reorders the index. */
void
copyindex_review(const struct model *m, uint64_t *seen,
    const struct notice_sink *to)
{
	struct arena a = { NULL };
	struct change *v;
	size_t n = 0;

	if (*seen == m->copies_reports)
		return;
	v = arena_array(&a, m->copies.n + 1, sizeof *v);
	for (size_t i = 0; i < m->copies.n; i++) {
		const struct hostcopy *c = m->copies.v[i];

		if (m->hosts[c->host].copies_report <= *seen ||
		    !copyindex_is_fresh(m, c->host) ||
		    (c->cached && has_reported(m, i)))
			continue;
		v[n] = (struct change){ c->host, c->r };
		if (c->cached) /* the host has it no more */
			copyrecord_init(&v[n].r, arena_strdup(&a, c->r.vm),
			    &c->r.uuid);
		n++;
	}
	*seen = m->copies_reports;
	for (size_t i = 0; i < n; i++)
		copyindex_cache(m, v[i].host, &v[i].r, to);
	arena_free(&a);
}
