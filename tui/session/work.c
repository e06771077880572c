/* See work.h. The other half of the wiring: what acts is put together here, and
 * the wall screen is linked without it. Effects are carried out in the order in
 * which the jobs want them, and nothing is decided: what cannot be begun is said
 * back to the jobs, which know what that means. */
#include "tui/session/work.h"

#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/journal/journal.h"
#include "backends/os/clock.h"
#include "backends/run/rebootcheck.h"
#include "backends/run/runlocal.h"
#include "backends/run/runrelay.h"
#include "backends/sim/siminside.h"
#include "backends/sim/simlocal.h"
#include "backends/sim/simpast.h"
#include "backends/sim/simrun.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/ha/failover.h"
#include "core/jobs/outage.h"
#include "core/jobs/maintenance.h"
#include "core/jobs/moveback.h"
#include "core/jobs/oath.h"
#include "core/jobs/purpose.h"
#include "core/model/backupstate.h"
#include "core/model/copyindex.h"
#include "core/model/decision.h"
#include "core/model/devreach.h"
#include "core/model/mirror.h"
#include "core/model/poolfill.h"
#include "core/protect/poolfault.h"
#include "core/safety/safety.h"
#include "core/storage/hourly_review.h"
#include "tui/session/asking.h"
#include "tui/session/background.h"
#include "tui/session/cancelling.h"
#include "tui/session/changes.h"
#include "tui/session/memory.h"
#include "tui/session/outside.h"
#include "tui/session/repaying.h"
#include "tui/session/settings.h"
#include "tui/session/workwatch.h"

struct work {
	struct session *s;
	bool keep;        /* its journal is a file, and its hosts are not simulated */
	struct jobs *jobs;
	struct runners runners;
	struct journal *journal;
	struct work_sink sink;
	struct asking asking;
	struct rebootchecks reboots;
	struct debtor *debtor; /* NULL unless it keeps its journal */
	struct repaying repaying;
	struct memory memory;
	struct changes changes;
	struct outside outside;
	uint64_t settled; /* generation of the model that maintenance was settled by */
	uint64_t copies;  /* the hosts' last report of records that the journal has */
	uint64_t listing; /* serial of the inventory that the journal has */
	bool met_claim;   /* of a backup that yields, since the last turn */
	bool backed_up;   /* since the last listing of backups began */
	struct background_watch watch;
	struct workwatch around;
	char operator[128];
	uint64_t retried, retry; /* the last job that was retried, and by which */
	/* The demo's past jobs that the last query asked for. */
	struct ledger_job *past;
	size_t npast;
	uint32_t query;
};

/* --- Who ------------------------------------------------------------------------ */

/* SUDO_USER is sudo's word, and only believed of root: who is root may write
 * what he likes into the journal anyway. */
static void
find_operator(char *out, size_t size)
{
	const struct passwd *pw = getpwuid(getuid());
	const char *sudo = getuid() == 0 ? getenv("SUDO_USER") : NULL;
	char me[40], clean[64];

	if (pw != NULL)
		snprintf(me, sizeof me, "%s", pw->pw_name);
	else
		snprintf(me, sizeof me, "uid %lu", (unsigned long)getuid());
	if (sudo == NULL || *sudo == '\0' || strcmp(sudo, me) == 0) {
		snprintf(out, size, "%s", me);
		return;
	}
	utf8_clean(clean, sizeof clean, sudo, strlen(sudo));
	snprintf(out, size, "%s (%s)", clean, me);
}

/* --- What comes ------------------------------------------------------------------- */

static void
tell_jobs(void *arg, const struct run_news *n)
{
	struct work *w = arg;

	jobs_news(w->jobs, n, loop_now(), loop_wall_ms());
}

static void
take_news(void *arg, const struct run_news *n)
{
	struct work *w = arg;

	if (!asking_news(&w->asking, n, loop_now()) &&
	    (w->debtor == NULL || !debtor_news(w->debtor, n, loop_now())) &&
	    !rebootchecks_news(&w->reboots, n))
		tell_jobs(w, n);
}

/* Guard then leaves the VM's backups alone for some minutes. */
static void
pause_backups(struct work *w, uint32_t cluster, const char *vm)
{
	const struct notice n =
	    notice_now(w->s->model, NOTICE_BACKUP_PAUSED, cluster, vm, "");

	work_notice(w, &n);
}

/* For the jobs that the journal has yet to admit. */
static void
ask_for_claims(struct work *w)
{
	for (size_t k = 0; k < jobs_count(w->jobs); k++) {
		const struct job *job = jobs_at(w->jobs, k);
		const char *last = NULL;

		for (size_t i = 0; job->state == JOB_NOTING && i < job->nsteps; i++) {
			const struct request *r = &job->steps[i].plan.req;

			if (r->name == NULL || str_same(r->name, last))
				continue;
			pause_backups(w, r->cluster, r->name);
			last = r->name;
		}
	}
}

static void
take_written(void *arg, uint64_t seq, const char *error)
{
	struct work *w = arg;

	w->met_claim |= str_begins(error, PURPOSE_YIELDING);
	jobs_written(w->jobs, seq, error, loop_now());
}

static void
take_job(void *arg, struct job *job)
{
	struct work *w = arg;
	const size_t known = jobs_count(w->jobs);
	const uint64_t id = jobs_adopt(w->jobs, job, loop_now(), loop_wall_ms());

	if (w->debtor != NULL && jobs_count(w->jobs) > known)
		debtor_adopt(w->debtor, jobs_find(w->jobs, id));
}

/* The log names the host itself. */
static const char *
without_host(const char *text, const struct conf *conf, uint32_t host)
{
	const char *name = host < conf->nhosts ? conf->hosts[host].name : "";
	size_t n = strlen(name);

	return n > 0 && strncmp(text, name, n) == 0 &&
	    strncmp(text + n, ": ", 2) == 0 ? text + n + 2 : text;
}

static void
tell(struct work *w, enum note_level level, const struct job *job, size_t step,
    const char *text)
{
	uint32_t host = job != NULL && step < job->nsteps ?
	    job->steps[step].plan.req.host : EVENT_NO_HOST;

	session_note(w->s, host, level, without_host(text, &w->s->conf, host));
	if (w->sink.tell != NULL)
		w->sink.tell(w->sink.arg, level, job, step, text);
}

static void
take_word(void *arg, enum note_level level, const char *text)
{
	tell(arg, level, NULL, 0, text);
}

static void
take_rows(void *arg, uint32_t query, const struct ledger_job *v, size_t n,
    const char *error)
{
	struct work *w = arg;
	size_t npast = query == w->query ? w->npast : 0;
	struct ledger_job *all;

	if (query == w->around.query) {
		w->around.query = 0;
		if (error == NULL)
			otherjobs_take(&w->around.others, v, n, w->jobs, &w->s->conf);
		for (size_t i = 0; i < w->around.others.n; i++)
			cancel_show(w->around.others.v[i], w->s->model);
		return;
	}
	all = x_calloc(n + npast + 1, sizeof *all);
	for (size_t i = 0; i < n + npast; i++)
		all[i] = i < n ? v[i] : w->past[i - n];
	if (w->sink.rows != NULL)
		w->sink.rows(w->sink.arg, query, all, n + npast, error);
	x_free(all);
}

static void
take_notice(struct work *w, const struct notice *n)
{
	w->backed_up |= n->kind == NOTICE_BACKUP;
	notice_apply(w->s->model, n);
}

static void
put_notice(void *arg, const struct notice *n)
{
	work_notice(arg, n);
}

void
work_notice(struct work *w, const struct notice *n)
{
	const struct notice copy = *n; /* n may be the model's, which moves */
	bool decides = decision_is_new(w->s->model, n);
	char key[NOTICE_KEY];
	struct span shared;

	if (notice_to_span(&shared, &w->s->conf, n))
		historyout_share(&w->s->history_out, &w->s->wiring, shared, n->until_ms);
	notice_key(key, &w->s->conf, n);
	journal_acknowledge(w->journal, key, n->until_ms, n->text);
	take_notice(w, n);
	if (decides)
		decision_stamp(w->s->model, &copy, &(struct notice_sink){ put_notice, w });
}

static void
take_alarm(void *arg, const char *alarm, int64_t until_ms, const char *by)
{
	struct work *w = arg;
	struct alarm_record r;
	struct oath o;
	struct notice n;

	if (notice_read(&n, &w->s->conf, alarm, until_ms, by)) {
		take_notice(w, &n);
		return;
	}

	if (oath_read(&o, &w->s->conf, alarm, until_ms)) {
		if (o.host != CONF_NO_HOST)
			session_hear_oath(w->s, &o);
		return;
	}
	alarm_record_read(&r, alarm, until_ms, by);
	if (w->sink.alarm != NULL)
		w->sink.alarm(w->sink.arg, &r);
}

static void
take_event(void *arg, const struct event *e)
{
	struct work *w = arg;

	memory_take(&w->memory, e);
	outside_take(&w->outside, e);
}

static void
take_heard(void *arg, uint32_t host, const struct lastreport *last)
{
	struct work *w = arg;

	lastreport_recall(w->s->model, host, last);
}

/* --- Maintenance ------------------------------------------------------------------ */

static void
take_maintained(void *arg, const struct maintenance_record *r)
{
	struct work *w = arg;

	session_maintain(w->s, r);
}

static void
put_maintained(void *arg, const struct maintenance_record *r)
{
	struct work *w = arg;

	journal_maintain(w->journal, r);
}

/* What is on its way to the journal is not known yet. */
static void
settle_maintenance(struct work *w)
{
	const struct model *m = w->s->model;

	if (model_naway(m) == 0 || model_generation(m) == w->settled ||
	    !work_noted(w))
		return;
	w->settled = model_generation(m);
	maintenance_settle(m, &(struct maintenance_sink){ put_maintained, w });
}

void
work_maintain(struct work *w, uint32_t host, bool empty, const char *why)
{
	const struct maintenance_sink to = { put_maintained, w };
	struct err err;

	if (wiring_note_decision(&w->s->conf, NULL, &err) != 0)
		tell(w, NOTE_WARNING, NULL, 0, err.msg);
	if (empty)
		maintenance_begin(w->s->model, host, loop_wall_ms(),
		    w->operator, why, &to);
	else
		maintenance_end(w->s->model, host, &to);
	decision_stamp_maintenance(w->s->model, host,
	    &(struct notice_sink){ put_notice, w });
}

bool
work_noted(const struct work *w)
{
	return journal_pending(w->journal) == 0;
}

/* --- What is no alarm --------------------------------------------------------------- */

static void
excuse(struct work *w, enum alarm_kind kind, uint32_t cluster,
    const struct uuid *uuid, const char *name)
{
	struct alarm_record r;

	alarm_record_meant(&r, kind, w->s->conf.clusters[cluster].name, uuid,
	    name, loop_wall_ms());
	work_keep_alarm(w, &r);
	snprintf(r.by, sizeof r.by, "%.63s", w->operator);
	if (w->sink.alarm != NULL)
		w->sink.alarm(w->sink.arg, &r);
}

/* Before the VM can be seen on two hosts. The oath is as old as the job. */
static void
keep_oath(struct work *w, const struct job *job, const struct request *q)
{
	struct oath o = { .vm = q->name, .sworn_ms = job->made_ms };
	struct alarm_record r;

	if ((q->flags & REQUEST_SWORN) == 0 || q->name == NULL)
		return;
	for (o.host = 0; o.host < w->s->conf.nhosts; o.host++) {
		if (w->s->conf.hosts[o.host].cluster != q->cluster ||
		    !session_swear(w->s, &o))
			continue;
		oath_record(&r, &o, &w->s->conf);
		work_keep_alarm(w, &r);
		work_notice(w, &(struct notice){ NOTICE_ABANDONED, q->cluster,
		    w->s->conf.hosts[o.host].name, "",
		    loop_wall_ms() + NOTICE_ABSENT_MS });
	}
}

/* The failover that follows a fence may be another command. And a failed start makes
 * DRBD forget that the lost peer was Primary. */
static void
remember_host(struct work *w, const struct request *q)
{
	const struct model *m = w->s->model;

	if (q->op != REQ_FENCE || q->arg == NULL)
		return;
	if (request_proves_off(q))
		memory_keep_report(&w->memory, q->host);
	FOR_EACH_VM (vm, m)
		if (vm_copy_on(vm, q->host) != NULL &&
		    mirror_last_role(m, vm, q->host) == MIRROR_PRIMARY)
			devreach_note_start(m, vm, q->host,
			    &(struct notice_sink){ put_notice, w });
}

/* What was done on purpose alarms nobody, here or at another console. */
static void
excuse_step(struct work *w, const struct job_step *s)
{
	const struct request *q = &s->plan.req;

	if (s->result != STEP_DONE || q->name == NULL)
		return;
	if (q->op == REQ_SHUTDOWN || q->op == REQ_DESTROY || q->op == REQ_SAVE)
		excuse(w, ALARM_VM_MISSING, w->s->conf.hosts[q->host].cluster,
		    &q->uuid, q->name);
}

static void
take_outcome(struct work *w, const struct job_step *s)
{
	if (s->result == STEP_DONE)
		memory_written(&w->memory, &s->plan.req);
	excuse_step(w, s);
}

/* --- Effects ------------------------------------------------------------------------ */

static void
begin(struct work *w, const struct job_effect *e,
    int (*how)(const struct runners *rs, const struct run *run,
    struct mono now))
{
	struct mono now = loop_now();
	char why[200];

	if (how(&w->runners, &e->run, now) == 0) {
		/* The simulator answers that probe by itself. */
		if (!e->run.local &&
		    w->s->conf.hosts[e->run.host].transport != TRANSPORT_SIM)
			rebootchecks_follow(&w->reboots,
			    &e->job->steps[e->step].plan.req, &e->run, now);
		return;
	}
	snprintf(why, sizeof why, "%s is not connected",
	    w->s->conf.hosts[e->run.host].name);
	jobs_not_started(w->jobs, e, why, now);
}

static void
cancel(struct work *w, const struct job_effect *e)
{
	const struct run run = rebootchecks_current(&w->reboots, &e->run);

	if (runners_cancel(&w->runners, &run) != 0)
		jobs_not_started(w->jobs, e, NULL, loop_now());
}

/* Before the journal is read, a known shortage would seem new. */
static void
review_hourly(struct work *w)
{
	if (journal_is_read(w->journal))
		hourly_review(w->s->model, &(struct notice_sink){ put_notice, w });
}

static void
configure(struct work *w, const struct job_effect *e)
{
	char id[RUN_ID_MAX + 1];
	struct run_news n = { .what = RUN_STARTED, .id = id, .host = e->run.host };
	struct buf words = BUF_INIT(TASK_MAX);
	int rc;

	snprintf(id, sizeof id, "%s", e->run.id);
	rc = settings_save(&words, e, w->jobs, w->s,
	    &(struct notice_sink){ put_notice, w });
	take_news(w, &n);
	n.what = RUN_OUTPUT;
	n.text = words.p;
	n.n = words.len;
	if (n.n > 0)
		take_news(w, &n);
	n.what = RUN_ENDED;
	n.status = rc != 0;
	take_news(w, &n);
	review_hourly(w);
	buf_free(&words);
}

static void
retry(struct work *w, const struct job *job)
{
	struct plan p;

	if (w->debtor != NULL && debtor_has_lost(w->debtor, job))
		return;
	plan_init(&p);
	if (job->id > w->retried && !failover_retry(&p, job, w->jobs, w->s->model))
		plan_free(&p);
	if (p.n > 0 || (job->id != w->retried && moveback_plan(&p, job, w->s->model))) {
		w->retried = job->id;
		w->retry = work_add_as(w, &p,
		    job->operator != NULL ? job->operator : w->operator);
	}
	plan_free(&p);
}

uint64_t
work_retry_of(const struct work *w, uint64_t job)
{
	return job == w->retried ? w->retry : 0;
}

static bool
is_task_outcome(const struct job_effect *e)
{
	return e->record == RECORD_OUTCOME &&
	    e->job->steps[e->step].plan.req.op == REQ_TASK;
}

/* For the day on which a host does not answer. */
static void
remember_disks(struct work *w)
{
	const struct model *m = w->s->model;
	const struct inventory *inv = inventory_of(m);

	if (!inv->known || inv->serial == w->listing)
		return;
	w->listing = inv->serial;
	poolfill_note(m, &(struct notice_sink){ put_notice, w });
	review_hourly(w);
	if (!w->keep)
		return;
	backupstate_review_damage(m, &(struct notice_sink){ put_notice, w });
	if (!w->backed_up && session_knows(w->s, NEED_DEFS))
		backupstate_review(m, &(struct notice_sink){ put_notice, w });
	FOR_EACH_HOST (h, m) {
		const struct notice *was = notice_find(m, NOTICE_DISKS,
		    h->cluster, h->name);
		struct buf lines = BUF_INIT(INVENTORY_MAX);

		if (inv->host_error[h->id] != NULL)
			continue;
		inventory_put_volumes(&lines, m, h->id);
		poolfault_put_missing(&lines, m, h->id);
		if (strcmp(was != NULL ? was->text : "",
		    lines.len > 0 ? lines.p : "") != 0)
			work_notice(w, &(struct notice){ NOTICE_DISKS,
			    h->cluster, h->name, lines.len > 0 ? lines.p : "",
			    loop_wall_ms() + NOTICE_LASTING_MS });
		buf_free(&lines);
	}
}

/* Before the journal is read, a known incident would seem new. */
static void
review_incidents(struct work *w, bool urgent)
{
	if (journal_is_read(w->journal))
		workwatch_review(&w->around, w->s->model,
		    &(struct notice_sink){ put_notice, w }, urgent);
}

/* Whether a job that died at this step would leave a task open, or a VM off. */
static bool
must_be_finished(const struct job *job, size_t step)
{
	enum request_op op = job->steps[step].plan.req.op;

	return op == REQ_TASK ||
	    (op == REQ_SHUTDOWN && outage_start(job, step) != SIZE_MAX);
}

static void
carry_out(struct work *w, const struct job_effect *e)
{
	const struct notice_sink notices = { put_notice, w };

	switch (e->type) {
	case JOB_WRITE:
		/* What a task leaves unfinished is stored before its outcome. */
		if (is_task_outcome(e))
			jobs_notices_of(e, w->s->model, &notices);
		if (e->record == RECORD_INTENT)
			remember_host(w, &e->job->steps[e->step].plan.req);
		if (w->debtor != NULL)
			debtor_record(w->debtor, e);
		changes_record(&w->changes, e, w->jobs, w->s->model);
		journal_write(w->journal, e);
		if (e->record == RECORD_INTENT)
			keep_oath(w, e->job, &e->job->steps[e->step].plan.req);
		else if (e->record == RECORD_OUTCOME)
			take_outcome(w, &e->job->steps[e->step]);
		else if (e->record == RECORD_END)
			retry(w, e->job);
		if (e->record == RECORD_END)
			settings_end(e->job, &w->s->conf);
		if (!is_task_outcome(e))
			jobs_notices_of(e, w->s->model, &notices);
		if (e->record == RECORD_END)
			review_incidents(w, true);
		break;
	case JOB_START:
		if (w->keep && must_be_finished(e->job, e->step) &&
		    w->s->conf.hosts[e->run.host].transport != TRANSPORT_SIM)
			background_watch(&w->watch, &w->s->conf);
		if (e->job->steps[e->step].plan.req.op == REQ_CONFIGURE)
			configure(w, e);
		else
			begin(w, e, runners_start);
		break;
	case JOB_ATTACH:
		begin(w, e, runners_attach);
		break;
	case JOB_CANCEL:
		cancel(w, e);
		break;
	case JOB_FORGET:
		runners_forget(&w->runners, &e->run);
		break;
	case JOB_LOOK:
		wiring_control(&w->s->wiring, e->host, CONTROL_LOOK,
		    loop_now());
		break;
	case JOB_TELL:
		tell(w, e->level, e->job, e->step, e->text);
		break;
	}
}

static void
turn_debts(struct work *w, struct mono *deadline)
{
	const bool reviews = journal_is_read(w->journal) && work_failure(w) == NULL;

	if (w->debtor == NULL)
		return;
	debtor_turn(w->debtor, reviews, loop_now(), deadline);
	if (reviews)
		repaying_turn(&w->repaying, w, w->debtor, w->s->model);
}

static void
obey_cancels(struct work *w)
{
	const struct notice_sink notices = { put_notice, w };
	char news[CANCELLING_TEXT];

	for (size_t i = 0; i < jobs_count(w->jobs); i++)
		if (cancelling_obey(news, w->jobs, jobs_at(w->jobs, i),
		    w->s->model, &notices))
			tell(w, NOTE_WARNING, NULL, 0, news);
}

void
work_turn(struct work *w, struct mono *deadline)
{
	struct ledger_filter others;
	struct job_effect e;

	runners_tick(&w->runners, loop_now(), deadline);
	rebootchecks_turn(&w->reboots, loop_now(), deadline);
	asking_turn(&w->asking, loop_now(), deadline);
	session_settle_oaths(w->s);
	settle_maintenance(w);
	notice_review_down(w->s->model, &(struct notice_sink){ put_notice, w });
	review_incidents(w, false);
	workwatch_log(&w->around, w->s);
	if (w->keep && workwatch_asks(&w->around, &others, w->s->model, deadline))
		w->around.query = journal_query(w->journal, &others);
	memory_turn(&w->memory);
	outside_turn(&w->outside);
	if (w->met_claim)
		ask_for_claims(w);
	w->met_claim = false;
	remember_disks(w);
	if (w->keep)
		copyindex_review(w->s->model, &w->copies,
		    &(struct notice_sink){ put_notice, w });
	turn_debts(w, deadline);
	obey_cancels(w);
	jobs_turn(w->jobs, w->s->model, loop_now(), loop_wall_ms(), deadline);
	while (jobs_take(w->jobs, &e)) {
		carry_out(w, &e);
		mono_lower(deadline, loop_now()); /* the runners' next turn */
	}
}

/* --- Opening and closing ------------------------------------------------------------ */

static void
make_runners(struct work *w)
{
	const struct run_sink sink = { .news = take_news, .arg = w };
	struct wiring *wiring = &w->s->wiring;
	char *path = wiring_journal_path(&w->s->conf, NULL);

	if (path != NULL)
		w->runners.v[w->runners.n++] = runlocal_new(&w->s->conf, path,
		    &w->s->sockets, &sink);
	x_free(path);

	for (size_t i = 0; i < wiring->loop.nbackends; i++) {
		struct backend *b = wiring->backends[i];

		/* The loop has some without hosts, too: a verb's signals. */
		if (strcmp(b->ops->name, "sim") == 0) {
			w->runners.v[w->runners.n++] = simrun_new(b, &sink);
			w->runners.v[w->runners.n++] = simlocal_new(b, &sink);
			sim_respect_maintenance(b, w->s->model);
		} else if (strcmp(b->ops->name, "remote") == 0) {
			w->runners.v[w->runners.n++] = runrelay_new(b,
			    &w->s->conf, &sink);
		}
	}
}

struct work *
work_open(struct session *s, bool keep, const struct work_sink *sink,
    struct err *err)
{
	return work_open_as(s, keep, NULL, sink, err);
}

struct work *
work_open_as(struct session *s, bool keep, const char *operator,
    const struct work_sink *sink, struct err *err)
{
	struct work *w = x_calloc(1, sizeof *w);
	const struct journal_sink js = {
		.written = take_written,
		.adopt = take_job,
		.tell = take_word,
		.rows = take_rows,
		.ready = take_alarm,
		.maintain = take_maintained,
		.heard = take_heard,
		.arg = w,
	};

	w->s = s;
	w->keep = keep;
	w->backed_up = true; /* the inventory may be older */
	if (sink != NULL)
		w->sink = *sink;
	if (operator != NULL)
		snprintf(w->operator, sizeof w->operator, "%s", operator);
	else
		find_operator(w->operator, sizeof w->operator);
	w->journal = journal_open(&s->conf, keep ? NULL : ":memory:",
	    w->operator, &js, err);
	if (w->journal == NULL) {
		x_free(w);
		return NULL;
	}
	w->jobs = jobs_new(&s->conf, journal_key(w->journal));
	jobs_set_trial(w->jobs, clock_trial_ms(JOBS_TRIAL_MS));
	asking_init(&w->asking, &w->runners, journal_key(w->journal));
	w->asking.extra_ms = s->timeout_ms;
	w->reboots = (struct rebootchecks){ &w->runners,
		.sink = { tell_jobs, w } };
	make_runners(w);
	if (keep)
		w->debtor = debtor_new(s->model, w->jobs, &w->runners,
		    journal_key(w->journal), &(struct notice_sink){ put_notice, w });
	notice_follow(s->model);
	simpast_notices(s->model, loop_wall_ms());
	wiring_add(&s->wiring, journal_backend(w->journal));
	memory_begin(&w->memory, s, w->journal, keep);
	s->also = (struct event_sink){ take_event, w };
	return w;
}

void
work_watch_outside(struct work *w)
{
	if (w->keep)
		outside_begin(&w->outside, w->s, w->journal);
}

void
work_listen(struct work *w, const struct work_sink *sink)
{
	w->sink = sink != NULL ? *sink : (struct work_sink){ 0 };
}

/* Of the jobs under way; strays: all of them were taken over. */
static size_t
count_left(const struct work *w, bool *strays)
{
	*strays = true;
	for (size_t i = 0; i < jobs_count(w->jobs); i++)
		*strays &= !jobs_is_running(w->jobs, i) ||
		    jobs_at(w->jobs, i)->adopted;
	return w->keep ? jobs_running(w->jobs) : 0;
}

/* As in the demo, the sandbox's shell speaks as if the console's guard ran. */
static void
pretend_guard(struct work *w)
{
	const int64_t until_ms = loop_wall_ms() + NOTICE_LASTING_MS;

	work_notice(w, &(struct notice){ NOTICE_GUARD, 0, "", "", until_ms });
	work_notice(w, &(struct notice){ NOTICE_GUARD_FILE, 0, "", "", until_ms });
}

void
work_close(struct work *w)
{
	enum { LAST_WORDS_MS = 3000 };
	const struct conf *conf;
	bool strays;
	size_t left;

	if (w == NULL)
		return;
	conf = &w->s->conf;
	left = count_left(w, &strays);
	if (w->keep && conf->sim.sandbox)
		pretend_guard(w);
	background_unwatch(&w->watch);
	w->s->also = (struct event_sink){ 0 };
	wiring_drop(&w->s->wiring, journal_backend(w->journal));
	runners_free(&w->runners);
	asking_free(&w->asking);
	rebootchecks_free(&w->reboots);
	outside_end(&w->outside);
	changes_free(&w->changes);
	journal_close(w->journal, LAST_WORDS_MS);
	debtor_free(w->debtor);
	repaying_free(&w->repaying);
	jobs_free(w->jobs);
	workwatch_free(&w->around);
	memory_end(&w->memory);
	journal_read_free(w->past, w->npast);
	x_free(w);
	if (left > 0 && !conf->sim.sandbox)
		background_carry_on(conf, left, strays);
}

/* --- For those who have it ------------------------------------------------------------ */

uint64_t
work_add(struct work *w, const struct plan *p)
{
	return work_add_as(w, p, w->operator);
}

/* Who leaves a host for its maintenance is in the journal before it goes. */
uint64_t
work_add_as(struct work *w, const struct plan *p, const char *operator)
{
	struct err err;

	if (wiring_note_decision(&w->s->conf, p, &err) != 0)
		tell(w, NOTE_WARNING, NULL, 0, err.msg);
	/* The step that needs the password fails then. */
	if (settings_begin(p, &w->s->conf, &err) != 0)
		tell(w, NOTE_WARNING, NULL, 0, err.msg);
	maintenance_leave(p, w->s->model, loop_wall_ms(),
	    &(struct maintenance_sink){ put_maintained, w });
	return jobs_add(w->jobs, p, operator, loop_now(), loop_wall_ms());
}

int
work_await_noted(struct work *w, struct err *err)
{
	enum { WAIT_MS = 15000 };
	const struct mono end = mono_add_ms(loop_now(), clock_limit(WAIT_MS));

	while (!work_noted(w) && work_failure(w) == NULL &&
	    mono_before(loop_now(), end))
		session_turn(w->s, end);
	if (work_failure(w) != NULL)
		return err_set(err, ERR_FAILED, "%s", work_failure(w));
	if (!work_noted(w))
		return err_set(err, ERR_FAILED,
		    "the journal did not record it in time; try again");
	return 0;
}

void
work_cancel(struct work *w, uint64_t id)
{
	const struct job *job = jobs_find(w->jobs, id);

	if (job == NULL || job_over(job) || job->cancelling)
		return;
	jobs_cancel(w->jobs, id);
	cancel_note(job, w->operator, w->s->model,
	    &(struct notice_sink){ put_notice, w });
}

int
work_request_cancel(struct work *w, const struct job *job, struct err *err)
{
	const struct model *m = w->s->model;

	if (safety_writable(&w->s->conf, cancel_cluster(job, m), err) != 0)
		return -1;
	if (cancel_holds_ha(job, m) &&
	    wiring_note_decision(&w->s->conf, NULL, err) != 0)
		return -1;
	cancel_request(job, w->operator, m, &(struct notice_sink){ put_notice, w });
	return 0;
}

void
work_pause(struct work *w, uint64_t job, bool paused)
{
	jobs_pause(w->jobs, job, paused);
}

size_t
work_go_on(struct work *w, uint64_t job)
{
	return jobs_go_on(w->jobs, job, loop_now(), loop_wall_ms());
}

void
work_probe(struct work *w, uint32_t host, const char *lines)
{
	asking_ask(&w->asking, host, lines, loop_now());
}

void
work_probe_power(struct work *w, uint32_t host)
{
	asking_power(&w->asking, w->s->model, host, loop_now());
}

void
work_inventory(struct work *w, const struct inventory_want *want)
{
	if ((want->parts & ~(unsigned)WANT_STORES) != WANT_POOLS)
		w->backed_up = false;
	for (uint32_t i = 0; (want->parts & WANT_FILES) != 0 && want->vm != NULL &&
	    i < w->s->conf.nclusters; i++)
		if (conf_about(&w->s->conf, want->cluster, i))
			pause_backups(w, i, want->vm);
	asking_inventory(&w->asking, w->s->model, want, loop_now());
}

void
work_list_aside(struct work *w, const struct inventory_want *want)
{
	w->backed_up = false;
	asking_list_aside(&w->asking, w->s->model, want, loop_now());
}

bool
work_take_aside(struct work *w)
{
	return asking_take_aside(&w->asking, w->s->model);
}

void
work_drop_source(struct work *w)
{
	asking_drop_source(&w->asking, loop_now());
}

const struct probes *
work_probes(const struct work *w)
{
	return &w->asking.probes;
}

size_t
work_probing(const struct work *w)
{
	return asking_count(&w->asking);
}

const char *
work_awaited(const struct work *w, uint32_t *host)
{
	return asking_awaited(&w->asking, host);
}

const struct jobs *
work_jobs(const struct work *w)
{
	return w->jobs;
}

const struct otherjobs *
work_others(const struct work *w)
{
	return &w->around.others;
}

void
work_follow_others(struct work *w, bool shown)
{
	w->around.followed = true;
	w->around.shown = shown;
}

const char *
work_failure(const struct work *w)
{
	return journal_failure(w->journal);
}

const char *
work_operator(const struct work *w)
{
	return w->operator;
}

void
work_keep_alarm(struct work *w, const struct alarm_record *r)
{
	struct notice n;

	if (notice_read(&n, &w->s->conf, r->what, r->until_ms, w->operator)) {
		work_notice(w, &n);
		return;
	}
	journal_acknowledge(w->journal, r->what, r->until_ms, w->operator);
	historyout_share(&w->s->history_out, &w->s->wiring, (struct span){ "ack",
	    .subject = r->what, .text = w->operator }, r->until_ms);
}

uint32_t
work_query(struct work *w, const struct ledger_filter *f)
{
	journal_read_free(w->past, w->npast);
	simpast_jobs(&w->s->conf, f, loop_wall_ms(), &w->past, &w->npast);
	w->query = journal_query(w->journal, f);
	return w->query;
}

void
work_tidy(struct work *w)
{
	enum { TIDY_MS = 2000, DEBTS_MS = 15000 };
	const struct mono begin = loop_now();

	for (;;) {
		struct mono next = mono_add_ms(loop_now(), TIDY_MS / 4);
		int64_t ms;

		work_turn(w, &next);
		ms = mono_diff_ms(loop_now(), begin);
		if ((!runners_busy(&w->runners) || ms >= TIDY_MS) &&
		    (w->debtor == NULL || !debtor_is_writing(w->debtor) ||
		    ms >= DEBTS_MS))
			return;
		session_turn(w->s, next);
	}
}

void
work_ask(struct work *w, const struct request *r, struct asking_reply *reply)
{
	asking_request(&w->asking, &w->s->conf, r, reply, loop_now());
}
