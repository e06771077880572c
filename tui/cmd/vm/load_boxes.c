/* Fills the boxes of the tab Load. A pool that hosts share has one box. */
#include "tui/cmd/vm/load_boxes.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/protect/slowfacts.h"
#include "core/protect/slowtext.h"
#include "tui/widgets/usebox.h"

/* What a box is about, and what is known of it so far. */
struct place {
	uint32_t host;
	const struct load_pool *pool; /* NULL: that host's CPUs */
	int64_t iops;
	double busy_us; /* that a second's requests take */
	struct words_list waiting;
	bool has_culprit;
	struct load_user culprit;
};

struct places {
	struct place *v;
	size_t n, cap;
	size_t *of_host; /* the index of its CPUs */
};

/* Returns all->n if the pool has no place yet. */
static size_t
find_pool(const struct places *all, const struct load_pool *p)
{
	size_t i = p->id != NULL ? 0 : all->of_host[p->host];

	for (; i < all->n; i++)
		if (all->v[i].pool == p ||
		    (p->id != NULL && all->v[i].pool != NULL &&
			str_same(all->v[i].pool->id, p->id)))
			break;
	return i;
}

static void
add_host(struct places *all, const struct model *m, uint32_t host)
{
	const struct load_host *h = load_of_host(m, host);

	all->of_host[host] = all->n;
	*X_APPEND(all->v, all->n, all->cap) = (struct place){ .host = host };
	for (size_t i = 0; h != NULL && i < h->npools; i++) {
		const struct load_pool *p = &h->pools[i];
		size_t at = find_pool(all, p);

		if (at == all->n)
			*X_APPEND(all->v, all->n, all->cap) =
			    (struct place){ host, .pool = p };
		if (p->io.iops <= 0 || p->io.latency_us < 0)
			continue;
		all->v[at].iops += p->io.iops;
		all->v[at].busy_us +=
		    (double)p->io.iops * (double)p->io.latency_us;
	}
}

/* --- Who waits --- */

/* The pool of the disk that it waits for, else that of its first; or NULL. */
static const struct load_pool *
pool_of(const struct load_vm *l, const struct slow *s)
{
	for (size_t i = 0; l != NULL && i < l->ndisks; i++)
		if (str_same(l->disks[i].vdev, s->what))
			return l->disks[i].pool;
	return l != NULL && l->ndisks > 0 ? l->disks[0].pool : NULL;
}

static void
add_waiter(struct place *at, const struct slow *s, const struct vm *vm)
{
	words_list_add(&at->waiting, vm->name);
	if (s->has_culprit) {
		at->has_culprit = true;
		at->culprit = s->culprit;
	}
}

static void
place_row(struct places *all, struct listing_row *row, const struct model *m)
{
	const struct vm *vm = model_vm(m, row->graphed_vm - 1);
	const struct slow s = slow_of(m, vm);
	const struct load_pool *p = pool_of(load_of_vm(m, vm), &s);
	const size_t cpus = all->of_host[vm->host];
	const size_t pool = p != NULL ? find_pool(all, p) : all->n;

	row->boxes[0] = (uint32_t)cpus + 1;
	row->boxes[1] = pool < all->n ? (uint32_t)pool + 1 : 0;
	if (s.kind == SLOW_CPU || s.kind == SLOW_CPUS_FULL ||
	    s.kind == SLOW_DOM0)
		add_waiter(&all->v[cpus], &s, vm);
	else if ((s.kind == SLOW_DISK || s.kind == SLOW_STALLED) &&
	    pool < all->n)
		add_waiter(&all->v[pool], &s, vm);
}

/* --- The boxes --- */

static const char *
keep(struct listing *t, const char *text)
{
	return arena_strdup(&t->mem, text);
}

static void
put_users(struct usebox *b, struct listing *t, const struct place *at,
    const struct load_user *v, const struct model *m)
{
	const struct load_user *culprit = &at->culprit;
	char name[SLOWTEXT_USER];

	for (size_t i = 0; i < b->nusers; i++)
		b->users[i] = (struct usebox_user){
			keep(t, slowtext_user(name, &v[i], m)), v[i].share_pm,
			at->has_culprit && v[i].kind == culprit->kind &&
			    v[i].host == culprit->host && v[i].vm == culprit->vm
		};
}

static void
fill_cpus(struct usebox *b, struct listing *t, const struct place *at,
    const struct model *m)
{
	const struct host *host = model_host(m, at->host);
	const struct load_host *h = load_of_host(m, at->host);
	struct load_user users[USEBOX_USERS];
	char text[OBS_NAME_MAX + 16];

	snprintf(text, sizeof text, "CPU of %s", host->name);
	*b = (struct usebox){ keep(t, text), .style = STYLE_CPU,
		.empty = host->health == HOST_LIVE ?
		    "not measured" :
		    "the host does not report" };
	if (h == NULL)
		return;
	b->figure = keep(t, slowfacts_percent(text, h->cpu_pm));
	snprintf(text, sizeof text, "%d CPUs", host->facts.cpus);
	b->note = host->facts.cpus > 1 ? keep(t, text) : NULL;
	b->empty = "idle";
	b->nusers = load_cpu_users(users, USEBOX_USERS, m, h);
	put_users(b, t, at, users, m);
}

static void
fill_pool(struct usebox *b, struct listing *t, const struct place *at,
    const struct model *m)
{
	const struct host *host = model_host(m, at->host);
	const bool is_shared = at->pool->id != NULL;
	struct load_user users[USEBOX_USERS];
	char text[2 * OBS_NAME_MAX];

	snprintf(text, sizeof text, "%s %s %s", at->pool->name,
	    is_shared ? "of" : "on",
	    is_shared ? model_conf(m)->clusters[host->cluster].name :
			host->name);
	*b = (struct usebox){ keep(t, text), .style = STYLE_DISK,
		.empty = "idle" };
	if (at->iops > 0) {
		b->figure = keep(t,
		    slowfacts_latency(text,
			(int64_t)(at->busy_us / (double)at->iops)));
		snprintf(text, sizeof text, "%" PRId64 " IOPS", at->iops);
		b->note = keep(t, text);
	}
	b->nusers = slowfacts_pool_users(users, USEBOX_USERS, m, at->pool);
	put_users(b, t, at, users, m);
}

static void
fill_box(struct usebox *b, struct listing *t, const struct place *at,
    const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (at->pool != NULL)
		fill_pool(b, t, at, m);
	else
		fill_cpus(b, t, at, m);
	if (at->waiting.n == 0)
		return;
	buf_puts(&text, "Waiting: ");
	words_put(&text, &at->waiting);
	b->waiting = keep(t, text.p);
	buf_free(&text);
}

void
load_boxes_add(struct listing *t, const struct model *m)
{
	struct places all = { .of_host = x_calloc(model_nhosts(m) + 1,
				  sizeof(size_t)) };
	struct usebox *boxes;

	FOR_EACH_HOST (h, m)
		if (!conf_is_server(model_conf(m), h->id))
			add_host(&all, m, h->id);
	for (size_t i = 0; i < t->n && all.n > 0; i++)
		place_row(&all, &t->rows[i], m);
	boxes = arena_array(&t->mem, all.n, sizeof *boxes);
	for (size_t i = 0; i < all.n; i++)
		fill_box(&boxes[i], t, &all.v[i], m);
	t->boxes = boxes;
	t->nboxes = all.n;
	x_free(all.v);
	x_free(all.of_host);
}
