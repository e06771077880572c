/* Puts the figures behind a slow VM's verdict into words. */
#include "core/protect/slowfacts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "core/base/str.h"
#include "core/protect/slowtext.h"

const char *
slowfacts_latency(char out[SLOWFACTS_FIGURE], int64_t us)
{
	if (us < 0)
		out[0] = '\0';
	else if (us < 9950)
		snprintf(out, SLOWFACTS_FIGURE, "%.1f ms", (double)us / 1e3);
	else if (us < 999500)
		snprintf(out, SLOWFACTS_FIGURE, "%.0f ms", (double)us / 1e3);
	else
		snprintf(out, SLOWFACTS_FIGURE, "%.1f s", (double)us / 1e6);
	return out;
}

const char *
slowfacts_percent(char out[SLOWFACTS_FIGURE], int64_t pm)
{
	out[0] = '\0';
	if (pm >= 0)
		snprintf(out, SLOWFACTS_FIGURE, "%" PRId64 "%%", (pm + 5) / 10);
	return out;
}

/* --- The largest users --- */

static const struct load_pool *
pool_of(const struct load_vm *l, const char *vdev)
{
	for (size_t i = 0; i < l->ndisks; i++)
		if (str_same(l->disks[i].vdev, vdev))
			return l->disks[i].pool;
	return NULL;
}

static int64_t
amount_of(const struct load_user *u)
{
	return u->measure == LOAD_BYTES ? u->io.bytes_s : u->io.iops;
}

static int
largest_first(const void *x, const void *y)
{
	const struct load_user *a = x, *b = y;

	if (a->share_pm != b->share_pm)
		return a->share_pm > b->share_pm ? -1 : 1;
	return (a->vm > b->vm) - (a->vm < b->vm);
}

size_t
slowfacts_pool_users(struct load_user *out, size_t max, const struct model *m,
    const struct load_pool *p)
{
	size_t n = load_pool_users(out, max, m, p);

	if (n < 2 || amount_of(out) <= 0)
		return n;
	for (struct load_user *u = out + 1; u < out + n; u++) {
		if (u->measure == out->measure)
			continue;
		u->measure = out->measure;
		u->share_pm = amount_of(u) <= 0 ?
		    0 :
		    (int32_t)(out->share_pm * (double)amount_of(u) /
			(double)amount_of(out));
	}
	qsort(out + 1, n - 1, sizeof *out, largest_first);
	return n;
}

void
slowfacts_users(struct slowfacts_users *out, const struct slow *s,
    const struct model *m)
{
	const struct vm *vm = model_vm(m, s->vm);
	const struct load_vm *l = vm != NULL ? load_of_vm(m, vm) : NULL;
	const struct load_host *h = l != NULL ? load_of_host(m, s->host) : NULL;
	const struct load_pool *p;

	*out = (struct slowfacts_users){ .n = 0 };
	if (h == NULL)
		return;
	if (s->kind == SLOW_DISK && (p = pool_of(l, s->what)) != NULL &&
	    !load_pool_lacks_hosts(m, p)) {
		out->n = slowfacts_pool_users(out->v, SLOWFACTS_USERS, m, p);
		snprintf(out->of, sizeof out->of, "the %s in pool %s",
		    out->v->measure == LOAD_BYTES ? "data" : "requests",
		    p->name);
	} else if (s->kind == SLOW_CPU || s->kind == SLOW_CPUS_FULL) {
		out->n = load_cpu_users(out->v, SLOWFACTS_USERS, m, h);
		snprintf(out->of, sizeof out->of, "the CPUs of %s",
		    model_host(m, s->host)->name);
	} else if (s->kind == SLOW_UPLINK && l->link != NULL) {
		out->n = load_link_users(out->v, SLOWFACTS_USERS, h, l->link);
		snprintf(out->of, sizeof out->of, "the uplink %s",
		    l->link->name);
	}
}

/* --- Lines --- */

/* It frees the text. */
static void
put(const struct slowfacts_sink *to, const char *label, struct buf *text)
{
	if (text->len > 0)
		to->put(to->arg, label, text->p);
	buf_free(text);
}

static const char *
comma(const struct buf *text)
{
	return text->len > 0 ? ", " : "";
}

void
slowfacts_put_users(const struct slowfacts_sink *to, const struct slow *s,
    const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct slowfacts_users users;
	char name[SLOWTEXT_USER];

	slowfacts_users(&users, s, m);
	for (size_t i = 0; i < users.n; i++)
		buf_printf(&text, "%s%s %d %%", comma(&text),
		    slowtext_user(name, &users.v[i], m),
		    (users.v[i].share_pm + 5) / 10);
	if (users.n > 0)
		buf_printf(&text, " of %s", users.of);
	put(to, "Largest users", &text);
}

static void
put_cpu(const struct slowfacts_sink *to, const struct load_vm *l)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (l->cpu_pm >= 0)
		buf_printf(&text, "uses %.2f CPUs", l->cpu_pm / 1e3);
	if (l->wait_pm >= 0)
		buf_printf(&text, "%swaits %d %% of the time", comma(&text),
		    (l->wait_pm + 5) / 10);
	else
		buf_printf(&text, "%sits wait is unknown", comma(&text));
	if (l->cap > 0)
		buf_printf(&text, ", cap %d %%", l->cap);
	if (l->pins != NULL)
		buf_printf(&text, ", pinned to CPU %s", l->pins);
	put(to, "CPU", &text);
}

static void
put_disk(const struct slowfacts_sink *to, const struct load_disk *d)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char label[SLOW_NAME], latency[SLOWFACTS_FIGURE];

	snprintf(label, sizeof label, "Disk %s", d->vdev);
	if (d->io.iops >= 0)
		buf_printf(&text, "%" PRId64 " requests/s", d->io.iops);
	if (d->io.latency_us >= 0)
		buf_printf(&text, "%s%s each", comma(&text),
		    slowfacts_latency(latency, d->io.latency_us));
	if (d->io.queue_pm >= 0)
		buf_printf(&text, "%squeue %.1f", comma(&text),
		    (double)d->io.queue_pm / 1e3);
	if (d->pool != NULL)
		buf_printf(&text, "%sin pool %s", comma(&text), d->pool->name);
	put(to, label, &text);
}

static void
put_network(const struct slowfacts_sink *to, const struct load_vm *l)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (l->packets_s >= 0)
		buf_printf(&text, "%" PRId64 " packets/s", l->packets_s);
	if (l->packets_s >= 0 && l->drops_s >= 0)
		buf_printf(&text, ", %" PRId64 " dropped", l->drops_s);
	if (l->link != NULL && l->link->full_pm >= 0)
		buf_printf(&text, "%suplink %s %d %% full", comma(&text),
		    l->link->name, (l->link->full_pm + 5) / 10);
	put(to, "Network", &text);
}

void
slowfacts_put_load(const struct slowfacts_sink *to, const struct load_vm *l)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	put_cpu(to, l);
	for (size_t i = 0; i < l->ndisks; i++)
		put_disk(to, &l->disks[i]);
	put_network(to, l);
	if (l->avail_pm >= 0)
		buf_printf(&text, "%d %% available, as the guest reports",
		    (l->avail_pm + 5) / 10);
	put(to, "Memory", &text);
}
