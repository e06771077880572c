/* Connects core/monitor with the errands and the history. Actions have their
 * own queue, so that checks which hang cannot delay them. */
#include "tui/session/monitoring.h"

#include <stdio.h>
#include <string.h>

#include "backends/monitor/errands.h"
#include "core/base/mem.h"
#include "core/config/conf_schema.h"
#include "core/model/notice.h"
#include "core/monitor/metrics.h"
#include "core/safety/safety.h"
#include "tui/term/statefile.h"

static void
put_span(void *arg, const struct span *span)
{
	struct session *s = ((struct monitoring *)arg)->s;

	archive_put(&s->archive, &s->wiring, span);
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
run_check(void *arg, struct errand *e)
{
	errands_add(((struct monitoring *)arg)->checks, e);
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
take_result(void *arg, const struct errand *e, int status, const char *output,
    size_t n)
{
	struct monitoring *o = arg;
	struct check_result r;

	check_read(&r, status, output, n);
	if (e->service != MODEL_NONE)
		checker_result(&o->checker, e->service, &r);
	else
		report(o, e->about, status != 0 ? r.output : NULL);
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

static void
react(void *arg, const struct conf_reaction *r, const struct notification *n,
    const struct alarm *x)
{
	const struct span about = { "action", n->cluster, n->subject,
		conf_word_of(conf_reaction_types, r->type), .text = n->event };
	struct monitoring *o = arg;
	struct err err = { 0 };

	if (r->type <= REACT_BALANCE && may_change(o, r, x, &err) != 0) {
		report(o, about, err.msg);
	} else if (r->type == REACT_RESTART_VM || r->type == REACT_BALANCE) {
		report(o, about,
		    o->act(o->arg, r->type, x, &err) != 0 ? err.msg : NULL);
	} else if (r->type == REACT_POPUP) {
		put_event(o,
		    (struct span){ "popup", n->cluster, n->subject,
			n->check[0] != '\0' ? n->check : n->kind,
			.text = n->text });
		report(o, about, NULL);
	} else {
		struct errand *e = r->type == REACT_RESTART_SERVICE ?
		    check_restart_errand(o->s->model, x->service) :
		    notify_errand(r, n);

		e->about = about;
		e->about.subject = arena_strdup(&e->mem, n->subject);
		errands_add(o->actions, e);
	}
}

static void
recall(void *arg, const struct span *span)
{
	struct monitoring *o = arg;

	if (o->cluster == NULL || strcmp(o->cluster, span->cluster) == 0)
		services_apply(o->s->model, span);
	escalation_recall(&o->escalation, span);
}

void
monitoring_open(struct monitoring *o)
{
	struct session *s = o->s;
	char *file = s->conf.simulated ? NULL : sharing_file(&s->conf);
	struct mono next = MONO_NEVER;
	struct err err;

	o->checker = (struct checker){ s->model, o->cluster, { put_span, o },
		.run = run_check };
	o->escalation = (struct escalation){ s->model, o->alarms, o->cluster,
		{ put_span, o }, .react = react };
	o->sharing =
	    (struct sharing){ s->model, o->alarms, true, .wiring = &s->wiring };
	o->begin = mono_add_ms(loop_now(), session_patience_ms(s));
	o->checks = errands_new(take_result, o);
	o->actions = errands_new(take_result, o);
	wiring_add(&s->wiring, o->checks);
	wiring_add(&s->wiring, o->actions);
	sharing_open(&o->sharing);
	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
	if (file != NULL &&
	    (statefile_make_dirs(file, &err) != 0 ||
		sharing_read_from(file, &(struct span_sink){ recall, o },
		    &err) != 0))
		o->log("warning", err.msg);
	x_free(file);
}

static void
write_metrics(struct monitoring *o)
{
	enum { METRICS_MS = 15000 };
	struct err err;
	struct buf text;

	o->metrics_due = mono_add_ms(loop_now(), METRICS_MS);
	buf_init(&text, METRICS_MAX);
	metrics_put(&text, o->s->model, o->alarms);
	if (statefile_write_as(o->s->conf.metrics_file, &text, 0644, &err) != 0)
		o->log("warning", err.msg);
	buf_free(&text);
}

void
monitoring_turn(struct monitoring *o)
{
	struct session *s = o->s;

	if (!mono_reached(o->begin, loop_now()) && !session_knows(s, NEED_DEFS))
		return;
	o->begin = MONO_ZERO;
	services_apply(s->model,
	    &(struct span){ "trouble", .text = archive_trouble(&s->archive) });
	if (!s->conf.simulated)
		checker_turn(&o->checker);
	escalation_turn(&o->escalation);
	if (s->conf.metrics_file != NULL &&
	    mono_reached(o->metrics_due, loop_now()))
		write_metrics(o);
}

size_t
monitoring_test(struct monitoring *o)
{
	const struct conf *conf = &o->s->conf;
	const struct notification n = { "test", "warning", "test",
		conf->clusters[0].name, "xendeck", "", "",
		"[test] a test notification from xendeck" };
	size_t sent = 0;

	for (size_t i = 0; i < conf->nreactions; i++)
		if (conf->reactions[i].type > REACT_BALANCE) {
			react(o, &conf->reactions[i], &n, NULL);
			sent++;
		}
	return sent;
}

size_t
monitoring_close(struct monitoring *o, int64_t wait_ms)
{
	struct mono end = mono_add_ms(loop_now(), wait_ms);
	size_t unfinished;

	wiring_end(&o->s->wiring, o->checks);
	while ((unfinished = errands_count(o->actions)) > 0 &&
	    !mono_reached(end, loop_now()))
		session_turn(o->s, mono_add_ms(loop_now(), 1000));
	if (unfinished > 0)
		o->log("warning", "an action was cut off");
	wiring_end(&o->s->wiring, o->actions);
	sharing_close(&o->sharing);
	checker_free(&o->checker);
	escalation_free(&o->escalation);
	return o->failed + unfinished;
}
