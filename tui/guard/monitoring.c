/* Runs guard's service checks and notifications, and records them in the
 * history. Actions have their own queue, so that checks which hang cannot delay
 * them. */
#include "tui/guard/monitoring.h"

#include <stdio.h>
#include <string.h>

#include "backends/monitor/checkrunner.h"
#include "backends/monitor/notifytest.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/config/conf_schema.h"
#include "core/model/notice.h"
#include "core/monitor/metrics.h"
#include "core/safety/safety.h"
#include "tui/term/statefile.h"

static void
put_span(void *arg, const struct span *span)
{
	const struct monitoring *o = arg;

	if (!o->stands_in || !globs_match("vm *-check mark slow", span->kind))
		historyout_put(&o->s->history_out, &o->s->wiring, span);
}

static void
put_event(struct monitoring *o, struct span span)
{
	o->event_ms =
	    o->event_ms < loop_wall_ms() ? loop_wall_ms() : o->event_ms + 1;
	span.since_ms = span.seen_ms = o->event_ms;
	put_span(o, &span);
}

static void
run_check(void *arg, struct checkrun *e)
{
	checkrunner_add(((struct monitoring *)arg)->checks, e);
}

static void
run_action(void *arg, struct checkrun *e)
{
	checkrunner_add(((struct monitoring *)arg)->actions, e);
}

/* error NULL: it worked. */
static void
report(struct monitoring *o, struct span about, const char *error)
{
	char line[SPAN_TEXT_MAX];

	about.state = error != NULL ? "failed" : "ok";
	about.text = error != NULL ? error : about.text;
	o->failed += error != NULL;
	put_event(o, about);
	snprintf(line, sizeof line, "%s for %s: %s%s", about.name,
	    about.subject, error != NULL ? "failed: " : "", about.text);
	o->log(error != NULL ? "warning" : "action", line);
}

static void
report_dropped(void *arg, const struct notification *n, const char *why)
{
	report(arg,
	    (struct span){ "action", n->cluster, n->subject, "notification",
		.text = n->event },
	    why);
}

static enum outbox_truth
review(void *arg, const struct conf_reaction *r, struct notification *n,
    struct arena *mem)
{
	struct monitoring *o = arg;
	enum outbox_truth truth = escalation_review(&o->escalation, r, n, mem);

	if (truth == OUTBOX_TRUE && strcmp(n->event, NOTIFY_REPORT) == 0)
		reporting_renew(&o->reporting, n, mem);
	return truth;
}

static bool
has_succeeded(const struct checkrun *e, int status, const char *output)
{
	return status == 0 &&
	    (e->receipt == NULL ||
		strncmp(output, e->receipt, strlen(e->receipt)) == 0);
}

static void
take_result(void *arg, const struct checkrun *e, int status, const char *output,
    size_t n)
{
	struct monitoring *o = arg;
	struct check_result r;
	const char *error;

	check_read(&r, status, output, n);
	if (e->service != MODEL_NONE) {
		checker_result(&o->checker, e->service, &r);
		return;
	}
	error = has_succeeded(e, status, r.output) ? NULL : r.output;
	report(o, e->about, error);
	if (e->message != 0)
		outbox_result(&o->outbox, e->message, error);
}

/* The outside service reports a failure itself, so one line of log will do. */
static void
take_heartbeat(void *arg, const struct checkrun *e, int status,
    const char *output, size_t n)
{
	struct monitoring *o = arg;
	bool failed_before = o->heartbeat_fails;
	struct check_result r;

	check_read(&r, status, output, n);
	o->heartbeat_fails = !has_succeeded(e, status, r.output);
	if (o->heartbeat_fails && !failed_before)
		o->log("warning: cannot call the heartbeat URL", r.output);
}

static void
send_heartbeat(struct monitoring *o)
{
	const struct conf *conf = &o->s->conf;
	bool is_well = !o->stands_in &&
	    alarms_count(o->alarms).loud[NOTE_ALARM] == 0 &&
	    outbox_trouble(&o->outbox, false)[0] == '\0';

	if (!is_well || checkrunner_count(o->heartbeats) > 0)
		return;
	o->heartbeat_due = mono_add_ms(loop_now(), conf->heartbeat_ms);
	checkrunner_add(o->heartbeats, notify_new_heartbeat(conf->heartbeat));
}

static int
may_change(const struct monitoring *o, const struct conf_reaction *r,
    const struct alarm *x, struct err *err)
{
	if (o->act == NULL)
		return err_set(err, ERR_REFUSED,
		    "guard runs with --monitor-only");
	if (notice_find(o->s->model, NOTICE_HOLD, x->cluster, "") != NULL)
		return err_set(err, ERR_REFUSED, "guard is on hold");
	if (r->type == REACT_RESTART_SERVICE &&
	    (x->service == NULL || x->service->check->service == NULL))
		return err_set(err, ERR_FAILED,
		    "the alarm has no check with a \"service\"");
	return safety_writable(&o->s->conf, x->cluster, err);
}

/* Only what is really started counts against the cluster's cap. A service's
 * restart is reported when it ends. */
static void
change(struct monitoring *o, const struct conf_reaction *r,
    const struct alarm *x, struct span about)
{
	const struct quota cap = quota_of_cluster(r, about.cluster);
	int64_t now = model_wall_ms(o->s->model);
	struct err err = { 0 };
	int rc = may_change(o, r, x, &err);

	if (rc == 0 && !quotas_allow(&o->quotas, &cap, now))
		rc = err_set(&err, ERR_REFUSED,
		    "the cluster has reached its cap of %d an hour", cap.most);
	if (rc == 0 && r->type != REACT_RESTART_SERVICE)
		rc = o->act(o->arg, r->type, x, &err);
	if (rc == 0)
		quotas_count(&o->quotas, &cap, now);
	if (rc == 0 && r->type == REACT_RESTART_SERVICE) {
		struct checkrun *e = check_new_restart(o->s->model, x->service);

		e->about = about;
		e->about.subject = arena_strdup(&e->mem, about.subject);
		run_action(o, e);
	} else {
		report(o, about, rc != 0 ? err.msg : NULL);
	}
}

static void
react(void *arg, const struct conf_reaction *r, const struct notification *n,
    const struct alarm *x)
{
	const struct span about = { "action", n->cluster, n->subject,
		conf_word_of(conf_reaction_types, r->type), .text = n->event };
	struct monitoring *o = arg;

	if (r->type <= REACT_BALANCE) {
		change(o, r, x, about);
	} else if (r->type == REACT_POPUP) {
		put_event(o,
		    (struct span){ "popup", n->cluster, n->subject,
			n->check[0] != '\0' ? n->check : n->kind,
			.text = n->text });
		report(o, about, NULL);
	} else if (o->s->conf.sim.demo) {
		o->log("action", "the demo sends no notifications");
	} else {
		outbox_add(&o->outbox, r, n);
	}
}

/* Other guards may share the history. */
static void
recall(void *arg, const struct span *span)
{
	struct monitoring *o = arg;

	if (o->cluster != NULL && strcmp(o->cluster, span->cluster) != 0)
		return;
	services_apply(o->s->model, span);
	escalation_recall(&o->escalation, span);
	reporting_recall(&o->reporting, span);
	quotas_recall(&o->quotas, span, model_wall_ms(o->s->model));
	if (conf_find_cluster(&o->s->conf, span->cluster) != CONF_NO_CLUSTER)
		outbox_recall(&o->outbox, span);
}

void
monitoring_open(struct monitoring *o)
{
	struct session *s = o->s;
	char *file = s->conf.simulated ? NULL : historyin_file(&s->conf);
	struct mono next = MONO_NEVER;
	struct err err;

	o->checker = (struct checker){ s->model, o->cluster, { put_span, o },
		.run = run_check };
	o->escalation =
	    (struct escalation){ s->model, o->alarms, o->cluster, &o->quotas,
		    { put_span, o }, .react = react, .outbox = &o->outbox };
	o->sampler = (struct sampler){ s->model, o->cluster,
		.history = { put_span, o } };
	o->quotas = (struct quotas){ .history = { put_span, o } };
	o->outbox =
	    (struct outbox){ s->model, { put_span, o }, .send = run_action,
		    .dropped = report_dropped, .review = review };
	o->reporting = (struct reporting){ s, o->alarms, &o->outbox,
		.cluster = o->cluster != NULL ?
		    conf_find_cluster(&s->conf, o->cluster) :
		    0 };
	o->history_in = (struct historyin){ s->model, o->alarms, true,
		.wiring = &s->wiring };
	o->begin = mono_add_ms(loop_now(), session_patience_ms(s));
	o->checks = checkrunner_new(take_result, o);
	o->actions = checkrunner_new(take_result, o);
	o->heartbeats = checkrunner_new(take_heartbeat, o);
	/* A new guard has no alarms yet, and may be crashing again and again.
	 */
	o->heartbeat_due = mono_add_ms(loop_now(), s->conf.heartbeat_ms);
	wiring_add(&s->wiring, o->heartbeats);
	wiring_add(&s->wiring, o->checks);
	wiring_add(&s->wiring, o->actions);
	historyin_open(&o->history_in);
	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
	if (file != NULL &&
	    (statefile_make_dirs(file, &err) != 0 ||
		historyin_read_from(file, &(struct span_sink){ recall, o },
		    &err) != 0))
		o->log("warning", err.msg);
	x_free(file);
}

void
monitoring_take_over(struct monitoring *o, struct notice_sink journal)
{
	uint32_t self = conf_self(&o->s->conf);

	if (self == CONF_NO_HOST)
		return;
	o->escalation.journal = journal;
	escalation_take_over(&o->escalation, model_host(o->s->model, self));
}

static void
write_metrics(struct monitoring *o)
{
	enum { METRICS_MS = 15000 };
	struct err err;
	struct buf text = BUF_INIT(METRICS_MAX);

	o->metrics_due = mono_add_ms(loop_now(), METRICS_MS);
	metrics_put(&text, o->s->model, o->alarms);
	if (statefile_write_as(o->s->conf.metrics_file, &text, 0644, &err) != 0)
		o->log("warning", err.msg);
	buf_free(&text);
}

void
monitoring_turn(struct monitoring *o)
{
	struct session *s = o->s;
	const char *trouble = historyout_trouble(&s->history_out);

	if (!mono_reached(o->begin, loop_now()) && !session_knows(s, NEED_DEFS))
		return;
	o->begin = MONO_ZERO;
	if (trouble[0] == '\0')
		trouble = outbox_trouble(&o->outbox, true);
	services_apply(s->model, &(struct span){ "trouble", .text = trouble });
	if (!s->conf.simulated)
		checker_turn(&o->checker);
	sampler_turn(&o->sampler);
	escalation_turn(&o->escalation);
	if (!o->stands_in)
		reporting_turn(&o->reporting);
	outbox_turn(&o->outbox);
	if (s->conf.heartbeat != NULL && !s->conf.simulated &&
	    mono_reached(o->heartbeat_due, loop_now()))
		send_heartbeat(o);
	if (s->conf.metrics_file != NULL &&
	    mono_reached(o->metrics_due, loop_now()))
		write_metrics(o);
}

size_t
monitoring_test(struct monitoring *o)
{
	const struct conf *conf = &o->s->conf;
	const struct notification n = notify_test(conf, "", loop_wall_ms());
	size_t sent = 0;

	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		if (r->type == REACT_POPUP ||
		    (r->type > REACT_BALANCE && conf->sim.demo))
			react(o, r, &n, NULL);
		else if (r->type > REACT_BALANCE)
			run_action(o, notify_new_run(r, &n));
		sent += r->type > REACT_BALANCE;
	}
	return sent;
}

/* Returns how many receivers did not accept it. */
static size_t
test_from(uint32_t host, const struct monitoring *o)
{
	const struct conf *conf = &o->s->conf;
	struct err err;
	char line[sizeof err.msg + OBS_NAME_MAX];
	size_t failed = 0;

	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];
		const char *type = r->type == REACT_MAIL ? "mail" : "webhook";

		if (r->type != REACT_MAIL && r->type != REACT_WEBHOOK)
			continue;
		if (notifytest_send(HOSTEXEC_AT(conf, host), r, &err) == 0) {
			snprintf(line, sizeof line, "%s from %s: accepted",
			    type, conf->hosts[host].name);
		} else {
			snprintf(line, sizeof line, "%s failed: %s", type,
			    err.msg);
			failed++;
		}
		o->log("action", line);
	}
	return failed;
}

size_t
monitoring_test_peers(const struct monitoring *o)
{
	const struct conf *conf = &o->s->conf;
	size_t failed = 0;

	for (uint32_t i = 0; !conf->simulated && i < conf->nhosts; i++)
		if (conf->hosts[i].cluster == conf_ha_cluster(conf) &&
		    !conf->hosts[i].is_self)
			failed += test_from(i, o);
	return failed;
}

size_t
monitoring_close(struct monitoring *o, int64_t wait_ms)
{
	struct mono end = mono_add_ms(loop_now(), wait_ms);
	size_t unfinished;

	wiring_end(&o->s->wiring, o->checks);
	wiring_end(&o->s->wiring, o->heartbeats);
	while ((unfinished = checkrunner_count(o->actions)) > 0 &&
	    !mono_reached(end, loop_now()))
		session_turn(o->s, mono_add_ms(loop_now(), 1000));
	if (unfinished > 0)
		o->log("warning", "an action was cut off");
	wiring_end(&o->s->wiring, o->actions);
	historyin_close(&o->history_in);
	reporting_close(&o->reporting);
	sampler_close(&o->sampler);
	checker_free(&o->checker);
	escalation_free(&o->escalation);
	outbox_free(&o->outbox);
	quotas_free(&o->quotas);
	return o->failed + unfinished;
}
