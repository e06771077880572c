/* Sends the weekly report. However many were missed, one is sent. The history
 * has the time of the last one for the next guard on this machine, and the
 * journal for one on another host. */
#include "tui/guard/reporting.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/window.h"
#include "core/doctor/weekly.h"
#include "core/monitor/weekly_time.h"
#include "tui/session/harevision.h"
#include "tui/session/historyin.h"
#include "tui/session/passphrase.h"

void
reporting_compose(struct notification *n, struct arena *mem,
    struct status status)
{
	const struct conf *conf = model_conf(status.m);
	char *passphrase = passphrase_read(conf, NULL), *text;
	struct weekly w = { .status = &status };
	struct err err;

	status.passphrase = passphrase;
	status.exposed = passphrase_exposed_stores(status.m);
	status.has_old_ha = harevision_advice(conf) != NULL;
	status.open_file = passphrase_open_file(mem, conf);
	status_judge(&status);
	if (historyin_read_alarms(conf,
		&(struct span_sink){ weekly_recall, &w }, &err) != 0)
		w.unread = err.msg;
	weekly_write(&w);
	text = x_asprintf("[%s] %s", NOTIFY_REPORT, w.title);
	n->text = arena_strdup(mem, text);
	n->title = arena_strdup(mem, w.title);
	n->body = arena_strdup(mem, w.body);
	n->next = "";
	x_free(text);
	weekly_free(&w);
	status_free(&status);
	x_free(passphrase);
}

/* --- In guard --- */

void
reporting_recall(struct reporting *r, const struct span *s)
{
	if (span_is(s, "notification") &&
	    str_begins(s->data, NOTIFY_REPORT " ") &&
	    s->since_ms <= loop_wall_ms() + WINDOW_DAY_MS &&
	    s->since_ms > r->last_ms)
		r->last_ms = s->since_ms;
}

static struct notification
facts_of(const struct reporting *r)
{
	return (struct notification){ NOTIFY_REPORT, "info", NOTIFY_REPORT,
		r->s->conf.clusters[r->cluster].name, "xendeck", "", "", "", "",
		.wall_ms = model_wall_ms(r->s->model) };
}

/* A time that lies ahead comes from a wrong clock, and would end all reports.
 * The journal learns of a report once it is delivered, so that a guard on
 * another host sends it otherwise. */
static void
share_last(struct reporting *r)
{
	const struct model *m = r->s->model;
	const struct notice *n = notice_find(m, NOTICE_REPORT, r->cluster, "");
	const struct notification facts = facts_of(r);
	int64_t noted = n != NULL ? span_number(n->text) : 0;
	int64_t latest = model_wall_ms(m) + WINDOW_DAY_MS;
	char text[24];

	if (noted > r->last_ms && noted <= latest)
		r->last_ms = noted;
	if (r->last_ms == 0 || r->last_ms > latest)
		r->last_ms = model_wall_ms(m);
	if (noted == r->last_ms || r->work == NULL ||
	    outbox_has(r->outbox, &facts))
		return;
	snprintf(text, sizeof text, "%" PRId64, r->last_ms);
	work_notice(r->work,
	    &(struct notice){ NOTICE_REPORT, r->cluster, "", text,
		model_wall_ms(m) + NOTICE_LASTING_MS });
}

/* Guard's own listings of the pools will do, if it makes any. */
static bool
has_pools(struct reporting *r)
{
	struct mono next = MONO_NEVER;

	if (r->work != NULL)
		return inventory_of(r->s->model)->known &&
		    work_probing(r->work) == 0;
	if (r->lister == NULL) {
		if ((r->lister = work_open(r->s, false, NULL, NULL)) == NULL)
			return true;
		work_inventory(r->lister,
		    &(struct inventory_want){ .parts = WANT_POOLS });
	}
	work_turn(r->lister, &next);
	return work_probing(r->lister) == 0;
}

static bool
is_armed(const struct model *m)
{
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (notice_unarmed(m, i) != NULL)
			return false;
	return true;
}

/* A new guard first needs its alarms, the pools, and the answers of the fence
 * devices. But a host that hangs must not keep the report back. */
static bool
is_ready(struct reporting *r)
{
	enum { ARMING_MS = 45000, PATIENCE_MS = 600000 };
	int64_t ms;

	if (r->due_since.ns == 0)
		r->due_since = loop_now();
	ms = mono_diff_ms(loop_now(), r->due_since);
	return (has_pools(r) || ms >= PATIENCE_MS) &&
	    (is_armed(r->s->model) || ms >= ARMING_MS) &&
	    ms > r->s->conf.alarms.min_duration_ms;
}

void
reporting_renew(const struct reporting *r, struct notification *n,
    struct arena *mem)
{
	reporting_compose(n, mem,
	    (struct status){ r->s->model, r->alarms, .has_journal = true,
		.is_monitored = true });
}

static void
send_report(struct reporting *r)
{
	const struct conf *conf = &r->s->conf;
	struct notification n = facts_of(r);
	struct arena mem = { NULL };

	reporting_renew(r, &n, &mem);
	for (size_t i = 0; i < conf->nreactions; i++)
		if (weekly_time_is_for(conf, &conf->reactions[i]))
			outbox_add(r->outbox, &conf->reactions[i], &n);
	arena_free(&mem);
	r->last_ms = n.wall_ms;
	r->due_since = MONO_ZERO;
	reporting_close(r);
}

void
reporting_turn(struct reporting *r)
{
	const struct conf *conf = &r->s->conf;

	if (conf->sim.demo || !weekly_time_has_receiver(conf))
		return;
	share_last(r);
	if (weekly_time_next_ms(conf, r->last_ms) <=
		model_wall_ms(r->s->model) &&
	    is_ready(r))
		send_report(r);
}

void
reporting_close(struct reporting *r)
{
	work_close(r->lister);
	r->lister = NULL;
}
