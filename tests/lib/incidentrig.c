/* A pair of hosts for the tests of incidents: see incidentrig.h. */
#include "tests/lib/incidentrig.h"

#include <string.h>

#include "core/alarms/incident_review.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/wanted.h"

static void
put_notice(void *arg, const struct notice *n)
{
	notice_apply(((struct incidentrig *)arg)->w.model, n);
}

void
incidentrig_notice(struct incidentrig *r, enum notice_kind kind,
    const char *name, const char *text)
{
	notice_keep(r->w.model, (struct notice){ kind, 0, name, text, 0 },
	    &(struct notice_sink){ put_notice, r });
}

/* Like the history, it keeps the latest span of each name. */
static void
put_span(void *arg, const struct span *s)
{
	struct incidentrig *r = arg;
	struct buf *old = &r->history[r->self], all = BUF_INIT(BUF_UNLIMITED);
	char *key = x_asprintf("%s\t%s\t%s\t%s\t", s->kind, s->cluster,
	    s->subject, s->name);

	for (const char *at = old->p; *at != '\0'; at = str_next_line(at))
		if (!str_begins(at, key))
			buf_add(&all, at, (size_t)(str_next_line(at) - at));
	span_format(&all, s);
	buf_free(old);
	*old = all;
	x_free(key);
}

static void
react(void *arg, const struct conf_reaction *action,
    const struct notification *n, const struct alarm *x)
{
	struct incidentrig *r = arg;

	(void)x;
	if (action->type == REACT_MAIL)
		outbox_add(&r->outbox, action, n);
	else
		buf_printf(&r->scripts, "%s %s %s\n", n->event, n->kind,
		    n->text);
}

static void
send_mail(void *arg, struct checkrun *e)
{
	struct incidentrig *r = arg;

	r->tries[r->ntries++] = e->message;
	if (!r->mail_fails) {
		r->nmails++;
		buf_puts(&r->mails, e->input);
	}
	checkrun_free(e);
}

static void
dropped(void *arg, const struct notification *n, const char *why)
{
	(void)arg;
	(void)n;
	(void)why;
}

static enum outbox_truth
review(void *arg, const struct conf_reaction *action, struct notification *n,
    struct arena *mem)
{
	return escalation_review(&((struct incidentrig *)arg)->escalation,
	    action, n, mem);
}

static void
end_guard(struct incidentrig *r)
{
	escalation_free(&r->escalation);
	outbox_free(&r->outbox);
	quotas_free(&r->quotas);
	alarms_free(r->alarms);
}

void
incidentrig_restart(struct incidentrig *r, uint32_t host)
{
	const struct span_sink history = { put_span, r };
	char *lines = x_strdup(r->history[host].p), *rest = lines, *line;

	end_guard(r);
	r->self = host;
	r->alarms = alarms_new(&r->w.conf);
	r->quotas = (struct quotas){ .history = history };
	r->outbox = (struct outbox){ r->w.model, history, send_mail, dropped,
		.review = review };
	r->escalation =
	    (struct escalation){ r->w.model, r->alarms, NULL, &r->quotas,
		    history, react, { put_notice, r }, .outbox = &r->outbox };
	while ((line = strtok_r(rest, "\n", &rest)) != NULL) {
		const char *fields[SPAN_FIELDS];
		struct span s;

		span_split(fields, line);
		s = span_of(fields);
		escalation_recall(&r->escalation, &s);
		outbox_recall(&r->outbox, &s);
	}
	escalation_take_over(&r->escalation, model_host(r->w.model, host));
	x_free(lines);
}

static void
turn(struct incidentrig *r)
{
	const struct notice_sink journal = { put_notice, r };
	const struct model *m = r->w.model;
	struct mono next = MONO_NEVER;
	struct alarm_record record;
	struct notice n;

	alarms_update(r->alarms, m, r->w.now, r->w.wall_ms, &next);
	while (alarms_take_record(r->alarms, &record))
		if (notice_read(&n, &r->w.conf, record.what, record.until_ms,
			"ops"))
			put_notice(r, &n);
	incident_review(&(struct incident_review){
	    m, 0, journal, .alarms = r->alarms });
	notice_review_down(m, &journal);
	FOR_EACH_VM (vm, m)
		if (vm->state == VM_RUNNING && !model_vm_stale(m, vm)) {
			const struct wanted w =
			    wanted_now(m, vm, WANTED_RUNNING);

			wanted_put(&w, m, 0, vm->name, &journal);
		}
	escalation_turn(&r->escalation);
	outbox_turn(&r->outbox);
	while (r->ntries > 0)
		outbox_result(&r->outbox, r->tries[--r->ntries],
		    r->mail_fails ? "no route" : NULL);
}

void
incidentrig_pass(struct incidentrig *r, int seconds)
{
	while (seconds-- > 0) {
		r->w.wall_ms += 1000;
		world_pass(&r->w, 1000);
		for (uint32_t host = 0; host < 2; host++)
			if (!r->off[host])
				world_send(&r->w, host);
		if (!r->off[r->self])
			turn(r);
	}
}

void
incidentrig_cut(struct incidentrig *r, uint32_t host)
{
	r->off[host] = true;
	r->w.obs[host].ndoms = 1;
	world_link(&r->w, host, LINK_DOWN, "no route");
}

void
incidentrig_boot(struct incidentrig *r, uint32_t host, const char *boot_id)
{
	r->off[host] = false;
	r->w.obs[host].host.boot_id = boot_id;
	world_link(&r->w, host, LINK_LIVE, NULL);
}

void
incidentrig_start(struct incidentrig *r, unsigned vm, uint32_t host)
{
	const char *name = vm == DB ? "db" : "web";

	model_swear(r->w.model, 1 - host, name, r->w.wall_ms);
	world_dom(&r->w, host, vm, vm, name);
}

const char *
incidentrig_newest(const struct incidentrig *r)
{
	const char *newest = "";

	for (const char *at = r->mails.p; (at = strstr(at, "Subject:")) != NULL;
	     at++)
		newest = at;
	return newest;
}

void
incidentrig_open(struct incidentrig *r)
{
	struct buf *const bufs[] = { &r->mails, &r->scripts, &r->history[0],
		&r->history[1] };
	struct conf_reaction *mail;

	*r = (struct incidentrig){ .self = 0 };
	for (size_t i = 0; i < 4; i++) {
		buf_init(bufs[i], BUF_UNLIMITED);
		buf_puts(bufs[i], "");
	}
	world_init(&r->w, 1, 2);
	r->w.wall_ms = INT64_C(1800000000000); /* 08:00 UTC */
	r->w.conf.clusters[0].on_host_down = ON_AUTO;
	mail = conf_add_reaction(&r->w.conf);
	mail->type = REACT_MAIL;
	mail->to = x_strdup("ops@example.net");
	conf_add_reaction(&r->w.conf)->type = REACT_SCRIPT;
	notice_follow(r->w.model);
	for (uint32_t host = 0; host < 2; host++) {
		incidentrig_boot(r, host, "first");
		world_def(&r->w, host, "db");
		world_def(&r->w, host, "web");
	}
	incidentrig_notice(r, NOTICE_GUARD, "", "");
	incidentrig_start(r, DB, 0);
	incidentrig_start(r, WEB, 0);
	incidentrig_restart(r, 1);
	incidentrig_pass(r, 70);
}

void
incidentrig_close(struct incidentrig *r)
{
	end_guard(r);
	buf_free(&r->mails);
	buf_free(&r->scripts);
	buf_free(&r->history[0]);
	buf_free(&r->history[1]);
	world_free(&r->w);
}
