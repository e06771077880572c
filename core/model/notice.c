/* The model's notices, kept sorted for each kind. The journal key is
 * "notice\tKIND\tCLUSTER\tNAME". */
#include "core/model/notice.h"

#include <stdio.h>
#include <string.h>

#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/config/confmanual.h"
#include "core/model/hostoff.h"
#include "core/model/model_priv.h"
#include "core/model/noticekind.h"

struct notice_node {
	struct notice notice;
	char *name, *text;
	struct mono changed; /* MONO_ZERO: before the first observation */
};

struct notice
notice_now(const struct model *m, enum notice_kind kind, uint32_t cluster,
    const char *name, const char *text)
{
	return (struct notice){ kind, cluster, name, text,
		m->wall_ms + noticekinds[kind].life_ms };
}

int64_t
notice_at_ms(const struct notice *n)
{
	return n->until_ms - noticekinds[n->kind].life_ms;
}

void
notice_key(char out[NOTICE_KEY], const struct conf *conf,
    const struct notice *n)
{
	snprintf(out, NOTICE_KEY, "notice\t%s\t%s\t%s",
	    noticekinds[n->kind].name, conf->clusters[n->cluster].name,
	    n->name);
}

static bool
skip_field(const char **key, const char *field)
{
	size_t n = strlen(field);

	if (strncmp(*key, field, n) != 0 || (*key)[n] != '\t')
		return false;
	*key += n + 1;
	return true;
}

bool
notice_read(struct notice *n, const struct conf *conf, const char *key,
    int64_t until_ms, const char *text)
{
	*n = (struct notice){ .until_ms = until_ms,
		.text = text != NULL ? text : "" };
	if (key == NULL || !skip_field(&key, "notice"))
		return false;
	while (n->kind < NOTICE_KINDS &&
	    !skip_field(&key, noticekinds[n->kind].name))
		n->kind++;
	while (n->cluster < conf->nclusters &&
	    !skip_field(&key, conf->clusters[n->cluster].name))
		n->cluster++;
	n->name = key;
	return n->kind < NOTICE_KINDS && n->cluster < conf->nclusters;
}

bool
notice_to_span(struct span *s, const struct conf *conf, const struct notice *n)
{
	*s = (struct span){ "notice", conf->clusters[n->cluster].name, n->name,
		noticekinds[n->kind].name, .text = n->text };
	return noticekinds[n->kind].shared;
}

bool
notice_from_span(struct notice *n, const struct conf *conf,
    const struct span *s)
{
	*n = (struct notice){ 0, conf_find_cluster(conf, s->cluster),
		s->subject, s->text, span_number(s->data) };
	while (n->kind < NOTICE_KINDS &&
	    strcmp(noticekinds[n->kind].name, s->name) != 0)
		n->kind++;
	return span_is(s, "notice") && n->kind < NOTICE_KINDS &&
	    noticekinds[n->kind].shared && n->cluster != CONF_NO_CLUSTER;
}

static int
compare(const struct notice *a, const struct notice *b)
{
	if (a->cluster != b->cluster)
		return a->cluster < b->cluster ? -1 : 1;
	return strcmp(a->name, b->name);
}

/* *at: where it is, or belongs. */
static bool
search(const struct notices *all, const struct notice *n, size_t *at)
{
	BISECT(*at, all->n, compare(&all->v[*at].notice, n) < 0);
	return *at < all->n && compare(&all->v[*at].notice, n) == 0;
}

void
notice_follow(struct model *m)
{
	m->follows_notices = true;
}

bool
notice_is_followed(const struct model *m)
{
	return m->follows_notices;
}

void
notice_apply(struct model *m, const struct notice *n)
{
	struct notices *all = &m->notices[n->kind];
	struct notice_node *node;
	char text[NOTICE_TEXT];
	size_t at;

	utf8_clean(text, sizeof text, n->text, strlen(n->text));
	if (!search(all, n, &at)) {
		all->v = x_grow(all->v, all->n, &all->cap, sizeof *node);
		memmove(&all->v[at + 1], &all->v[at],
		    (all->n++ - at) * sizeof *node);
		all->v[at] = (struct notice_node){ .name = x_strdup(n->name) };
		model_mention_notice(m, n->name);
	}
	node = &all->v[at];
	if (node->notice.until_ms != n->until_ms)
		node->changed = m->now;
	x_replace(&node->text, noticekinds[n->kind].verbatim ? n->text : text);
	if (n->kind == NOTICE_PENDING) /* another definition may count now */
		m->stale_defs[n->cluster] = true;
	node->notice = (struct notice){ n->kind, n->cluster, node->name,
		node->text, n->until_ms };
	if (n->kind == NOTICE_COPY)
		model_take_cached_copy(m, &node->notice);
	m->generation++;
}

void
model_free_notices(struct model *m)
{
	for (struct notices *all = m->notices; all < m->notices + NOTICE_KINDS;
	     all++) {
		for (size_t i = 0; i < all->n; i++) {
			x_free(all->v[i].name);
			x_free(all->v[i].text);
		}
		x_free(all->v);
	}
}

const struct notice *
model_notice_at(const struct notices *all, size_t i)
{
	return &all->v[i].notice;
}

const struct notice *
notice_find(const struct model *m, enum notice_kind kind, uint32_t cluster,
    const char *name)
{
	const struct notices *all = &m->notices[kind];
	const struct notice key = {
		.kind = kind, .cluster = cluster, .name = name
	};
	size_t at;

	if (!search(all, &key, &at) || all->v[at].notice.until_ms <= m->wall_ms)
		return NULL;
	return &all->v[at].notice;
}

bool
notice_is_recent(const struct model *m, const struct notice *n)
{
	enum { REPORT_MS = 30000 };
	const struct notices *all = n != NULL ? &m->notices[n->kind] : NULL;
	size_t at;

	return n != NULL && search(all, n, &at) && all->v[at].changed.ns != 0 &&
	    mono_diff_ms(m->now, all->v[at].changed) < REPORT_MS;
}

const struct notice *
notice_next(const struct model *m, enum notice_kind kind,
    const struct notice *after)
{
	const struct notices *all = &m->notices[kind];
	size_t at = 0;

	if (after != NULL && search(all, after, &at))
		at++;
	for (; at < all->n; at++)
		if (all->v[at].notice.until_ms > m->wall_ms)
			return &all->v[at].notice;
	return NULL;
}

bool
notice_step(const struct model *m, struct notice *n)
{
	const struct notice *next = notice_next(m, n->kind, n);

	if (next == NULL || next->cluster != n->cluster)
		return false;
	*n = *next;
	return true;
}

void
notice_keep(const struct model *m, struct notice n,
    const struct notice_sink *to)
{
	const struct notice *was = notice_find(m, n.kind, n.cluster, n.name);

	if (n.text == NULL ? was == NULL :
			     was != NULL && strcmp(was->text, n.text) == 0)
		return;
	n.until_ms = n.text != NULL ? m->wall_ms + NOTICE_LASTING_MS : 0;
	if (n.text == NULL)
		n.text = "";
	to->put(to->arg, &n);
}

int64_t
notice_since_ms(const struct model *m, int64_t wall_ms)
{
	enum { SKEW_MS = 10000 };

	if (wall_ms > m->wall_ms + SKEW_MS)
		return INT64_MAX;
	return wall_ms < m->wall_ms ? m->wall_ms - wall_ms : 0;
}

int64_t
notice_age_ms(const struct model *m, enum notice_kind kind, const struct vm *vm)
{
	const struct notice *n = notice_find(m, kind, vm->cluster, vm->name);

	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) : INT64_MAX;
}

bool
notice_is_booting(const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_POWERED, h->cluster, h->name);
	const struct notice *down =
	    notice_find(m, NOTICE_DOWN, h->cluster, h->name);
	int64_t on_ms;

	if (n == NULL)
		return false;
	on_ms = n->text[0] != '\0' ? n->until_ms - span_number(n->text) :
				     notice_at_ms(n);
	return h->last_wall_ms < on_ms &&
	    (down == NULL || strcmp(down->text, NOTICE_EMPTY) == 0 ||
		notice_at_ms(down) <= on_ms);
}

int64_t
notice_fenced_ms(const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_FENCED, h->cluster, h->name);
	int64_t ms = n != NULL ? notice_at_ms(n) : 0;

	if (notice_since_ms(m, ms) == INT64_MAX)
		return 0;
	return ms >= h->last_wall_ms ? ms : 0;
}

/* After the clock was set back, it is unknown which came first. */
static bool
is_contradicted(const struct model *m, const struct notice *n,
    const struct host *h)
{
	int64_t ms = notice_at_ms(n);

	if (strcmp(n->text, NOTICE_EMPTY) == 0)
		return !host_kept_empty(h) || h->kept_ms > ms || h->ncopies > 0;
	if (h->seen && !h->recalled && notice_since_ms(m, ms) == INT64_MAX)
		return true;
	return h->health == HOST_REFUSED || (h->seen && h->last_wall_ms > ms);
}

bool
notice_is_down(const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_DOWN, h->cluster, h->name);

	return n != NULL && !is_contradicted(m, n, h) &&
	    (h->health == HOST_DOWN || h->health == HOST_STALE);
}

bool
notice_is_down_as(const struct model *m, const struct host *h, const char *why)
{
	const struct notice *n =
	    notice_find(m, NOTICE_DOWN, h->cluster, h->name);

	return notice_is_down(m, h) && strcmp(n->text, why) == 0;
}

bool
notice_host_is_down(const struct model *m, const struct host *h)
{
	return h->health != HOST_LIVE &&
	    (notice_is_down(m, h) || notice_fenced_ms(m, h) != 0 ||
		host_rests_empty(h));
}

static void
review_outlived(const struct model *m, uint32_t cluster,
    const struct notice_sink *to)
{
	struct notice n = { NOTICE_OUTLIVED, cluster, .name = "" };

	while (notice_step(m, &n))
		if (notice_find(m, NOTICE_DOWN, cluster, n.text) == NULL)
			to->put(to->arg,
			    &(struct notice){ n.kind, cluster, n.name, "", 0 });
}

void
notice_review_down(const struct model *m, const struct notice_sink *to)
{
	FOR_EACH_HOST (h, m) {
		const struct notice *n =
		    notice_find(m, NOTICE_DOWN, h->cluster, h->name);

		if (n != NULL && h->health != HOST_WAITING &&
		    is_contradicted(m, n, h))
			to->put(to->arg,
			    &(struct notice){
				NOTICE_DOWN, h->cluster, h->name, "", 0 });
	}
	for (uint32_t i = 0; i < m->conf->nclusters; i++)
		review_outlived(m, i, to);
}

static bool
is_guarded(const struct conf_cluster *c)
{
	return c->on_host_down == ON_AUTO && c->ha != HA_BY_PACEMAKER;
}

/* Whether at most one host of the cluster is on. */
static bool
is_alone(const struct model *m, uint32_t cluster)
{
	unsigned on = 0;

	FOR_EACH_HOST (h, m)
		on += h->cluster == cluster && h->health != HOST_DOWN &&
		    !hostoff_is(m, h);
	return on < 2;
}

const char *
notice_unarmed(const struct model *m, uint32_t cluster)
{
	const struct notice *guard = notice_find(m, NOTICE_GUARD, cluster, "");
	const struct conf_cluster *c = &m->conf->clusters[cluster];

	if (!m->follows_notices)
		return NULL;
	/* Pacemaker still fences, but guard restarts nothing. */
	if (!is_guarded(c))
		return c->ha == HA_ON_HOSTS && guard != NULL ?
		    "on_host_down is not \"auto\"" :
		    NULL;
	if (guard == NULL)
		return "guard is not running";
	if (guard->text[0] != '\0')
		return guard->text;
	/* The sandbox's shell has no guard to report this. */
	return m->conf->sim.sandbox && is_alone(m, cluster) ?
	    "no other host can take over" :
	    NULL;
}

/* HA_UNUSED has a reason only in the manual mode of `ha enable`. */
static enum ha_state
ha_of(const struct model *m, uint32_t cluster, const char **why)
{
	const struct notice *hold = notice_find(m, NOTICE_HOLD, cluster, "");

	*why = hold != NULL ? hold->text : notice_unarmed(m, cluster);
	if (*why != NULL)
		return hold != NULL ? HA_HOLD : HA_UNARMED;
	*why = "";
	if (!is_guarded(&m->conf->clusters[cluster]))
		return HA_UNUSED;
	if (!confmanual_cluster(m->conf, cluster))
		return HA_ARMED;
	*why = "a host without a fence device fails over when you confirm";
	return HA_UNUSED;
}

enum ha_state
notice_ha(char out[NOTICE_TEXT], const struct model *m, uint32_t cluster)
{
	static const char *const words[] = {
		[HA_UNUSED] = "HA manual: ",
		[HA_ARMED] = "HA armed",
		[HA_HOLD] = "HA on hold: by ",
		[HA_UNARMED] = "HA not armed: ",
	};
	enum ha_state worst = HA_UNUSED;

	out[0] = '\0';
	for (uint32_t i = 0; m->follows_notices && i < m->conf->nclusters;
	     i++) {
		const char *why;
		enum ha_state state = ha_of(m, i, &why);
		bool is_first_reason = out[0] == '\0' && why[0] != '\0';

		if ((state <= worst && !is_first_reason) ||
		    (cluster != CONF_NO_CLUSTER && cluster != i))
			continue;
		worst = state;
		snprintf(out, NOTICE_TEXT, "%s%s", words[state], why);
	}
	return worst;
}
