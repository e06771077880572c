/* The daemon of `xendeck guard`: its loop, and its reloads of the configuration
 * and the program. It logs to standard output. core/guard decides. */
#include "tui/guard/daemon.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/alarms/incident_review.h"
#include "core/base/mem.h"
#include "core/commands/taskstep.h"
#include "core/guard/guard.h"
#include "core/storage/replicator.h"
#include "tui/guard/guarding.h"
#include "tui/guard/guardlock.h"
#include "tui/guard/monitoring.h"
#include "tui/guard/poolwatch.h"
#include "tui/guard/upgrade.h"
#include "tui/session/foresight.h"
#include "tui/session/hanode.h"
#include "tui/session/known.h"
#include "tui/session/settings.h"
#include "tui/session/wall_journal.h"
#include "tui/session/work.h"
#include "tui/term/service.h"
#include "tui/term/signals.h"
#include "tui/term/text.h"

struct guarded {
	uint32_t cluster;
	int lock;
	char state[NOTICE_TEXT]; /* as last logged */
};

struct daemon {
	struct session s;
	struct work *work; /* NULL with --monitor-only, which has: */
	struct wall_journal onlooker;
	struct monitoring monitoring;
	struct alarms *alarms;
	struct guarded *v;
	size_t n;
	struct guarding guarding;
	struct backend **copies; /* for GUARD_RESOURCE; else NULL */
	struct backend *mirror;  /* likewise */
	struct poolwatch pools;
	bool has_recalled; /* a stand-in has: what ran on the lost hosts */
	bool outdated; /* only a reload takes all of the configuration over */
	bool has_other_hosts;              /* that configuration has */
	char upgrade_trouble[NOTICE_TEXT]; /* as last logged */
	struct foresight foresight;        /* for lost protection */
	uint64_t logged;                   /* of the model's log */
	uint64_t alarmed;                  /* the last alarm that was logged */
};

static void
log_line(const char *lead, const char *text)
{
	char when[TEXT_MAX];

	text_when(when, loop_wall_ms(), loop_wall_ms());
	printf("%s %s: %s\n", when, lead, text);
	fflush(stdout);
}

static void
log_history(void *arg, const struct span *trouble)
{
	(void)arg;
	if (trouble->text[0] != '\0')
		log_line("warning: cannot copy the history", trouble->text);
}

static bool
is_pause_of_round(const struct daemon *d, const struct log_entry *e)
{
	const struct vm *vm = e->of_pause ? model_vm(d->s.model, e->vm) : NULL;

	return vm != NULL && d->work != NULL &&
	    replicator_is_pausing(work_jobs(d->work), vm, e->wall_ms);
}

static void
log_news(struct daemon *d)
{
	static const char *const levels[] = { [NOTE_INFO] = "info",
		[NOTE_WARNING] = "warning",
		[NOTE_ALARM] = "alarm" };
	const struct log_entry *e = model_log(d->s.model, 0);
	char text[NOTICE_TEXT];

	for (uint64_t last = e != NULL ? e->seq : 0; d->logged < last;)
		if ((e = model_log(d->s.model, last - ++d->logged)) != NULL &&
		    !is_pause_of_round(d, e))
			log_line(levels[e->level], e->text);
	while (d->alarmed < alarms_last(d->alarms)) {
		const struct alarm *x = alarms_find(d->alarms, ++d->alarmed);

		if (x == NULL || x->kind == ALARM_HA_TROUBLE ||
		    x->kind == ALARM_HA_UNARMED)
			continue;
		alarm_sentence(x, text, sizeof text);
		log_line(levels[x->level], text);
	}
	for (struct guarded *g = d->v; g < d->v + d->n; g++) {
		if (d->s.conf.clusters[g->cluster].ha == HA_BY_PACEMAKER)
			snprintf(text, sizeof text,
			    "recovery is left to Pacemaker");
		else if (notice_ha(text, d->s.model, g->cluster) == HA_UNUSED &&
		    text[0] == '\0')
			snprintf(text, sizeof text,
			    "no automatic failover, as on_host_down is not "
			    "\"auto\"");
		if (strcmp(text, g->state) != 0)
			log_line(d->s.conf.clusters[g->cluster].name, text);
		memcpy(g->state, text, sizeof text);
	}
}

static void
take_alarm(void *arg, const struct alarm_record *r)
{
	alarms_heard(((struct daemon *)arg)->alarms, r, loop_now(),
	    loop_wall_ms());
}

static void
put_notice(void *arg, const struct notice *n)
{
	const struct daemon *d = arg;

	if (d->work != NULL)
		work_notice(d->work, n);
	else
		notice_apply(d->s.model, n);
}

static int
open_guards(struct daemon *d, const struct daemon_options *o, struct err *err)
{
	const struct conf *conf = &d->s.conf;
	bool useful = o->monitor_only || o->reloaded;

	d->v = x_calloc(conf->nclusters, sizeof *d->v);
	for (uint32_t i = 0; i < conf->nclusters; i++) {
		struct guarded *g = &d->v[d->n];

		if (!conf_about(conf, o->only, i))
			continue;
		*g = (struct guarded){ i, -1, "" };
		if (!o->demo && o->role != GUARD_STAND_IN &&
		    (g->lock = guardlock_take(conf, i, err)) < 0)
			return -1;
		d->n++;
		if (d->work != NULL && !conf->clusters[i].read_only) {
			guarding_add(&d->guarding, i);
			useful = true;
		}
	}
	return useful ?
	    0 :
	    err_set(err, ERR_REFUSED,
		"there is no writable cluster to guard; try --monitor-only");
}

/* Close it either way. */
static int
open_daemon(struct daemon *d, const struct daemon_options *o, struct err *err)
{
	/* The reader of a message may have a configuration that can write. */
	if (!d->s.conf.read_only)
		dryrun_install(d->s.model, o->dryrun);
	d->alarms = alarms_new(&d->s.conf);
	d->monitoring = (struct monitoring){ &d->s, d->alarms, o->only,
		log_line, o->monitor_only ? NULL : guarding_act,
		o->role == GUARD_STAND_IN, .arg = &d->guarding };
	foresight_open(&d->foresight, &d->s.wiring, d->s.model);
	monitoring_open(&d->monitoring);
	wall_journal_init(&d->onlooker, d->s.model, d->alarms, NULL);
	if (!o->demo && wiring_maintenance(&d->s.conf, d->s.model, err) != 0)
		return -1;
	if (!o->monitor_only) {
		d->work = work_open_as(&d->s, !o->demo, WORK_GUARD,
		    &(struct work_sink){ .alarm = take_alarm, .arg = d }, err);
		if (d->work == NULL)
			return -1;
		work_watch_outside(d->work);
	} else if (!o->demo) {
		const struct onlooker ears = wall_journal_ears(&d->onlooker);

		wiring_onlook(&d->s.wiring, &ears);
	}
	d->guarding =
	    (struct guarding){ &d->s, d->work, d->alarms, .log = log_line };
	d->monitoring.reporting.work = d->work;
	d->pools = (struct poolwatch){ &d->s, d->work, .cluster = o->only };
	if (o->role == GUARD_RESOURCE) {
		hanode_skip_fenced(&d->s);
		d->copies = hanode_begin_copies(&d->s);
		d->mirror = hanode_copy_history(&d->s,
		    &(struct span_sink){ log_history, NULL });
	}
	if (o->role != GUARD_PLAIN)
		monitoring_take_over(&d->monitoring,
		    (struct notice_sink){
			d->work != NULL ? put_notice : NULL, d });
	return open_guards(d, o, err);
}

static void
close_daemon(struct daemon *d)
{
	enum { ACTIONS_MS = 10000 };

	monitoring_close(&d->monitoring, ACTIONS_MS);
	timelines_stop(&d->pools.reader);
	guarding_close(&d->guarding);
	foresight_close(&d->foresight);
	for (size_t i = 0; i < d->n; i++)
		if (d->v[i].lock >= 0)
			close(d->v[i].lock);
	x_free(d->v);
	wall_journal_free(&d->onlooker);
	work_close(d->work);
	hanode_end_copies(d->copies, &d->s);
	wiring_end(&d->s.wiring, d->mirror);
	alarms_free(d->alarms);
	session_close(&d->s);
}

/* What guard knows of a fence device does not hold for a new one. */
static void
follow_settings(struct daemon *d)
{
	struct err why;

	switch (settings_follow(&d->s, false, &why)) {
	case SETTINGS_SAME: break;
	case SETTINGS_TAKEN:
		log_line("info", "the changed configuration is in effect");
		guarding_renewed(&d->guarding);
		break;
	case SETTINGS_RESTART:
		log_line("info",
		    "the configuration has changed; reloading it once no job "
		    "runs");
		guarding_renewed(&d->guarding);
		d->has_other_hosts = settings_have_other_hosts(&d->s);
		d->outdated = true;
		break;
	case SETTINGS_INVALID:
		log_line("warning: keeping the old configuration", why.msg);
		break;
	}
}

/* Pacemaker fences with the installed program, so a broken one disarms HA. */
static void
follow_program(struct daemon *d, const struct daemon_options *o)
{
	uint32_t cluster = conf_ha_cluster(&d->s.conf),
		 self = conf_self(&d->s.conf);
	struct guard *const *guards = d->guarding.guards;
	const char *trouble;

	if (upgrade_is_ready(o->upgrade) && !d->outdated) {
		log_line("info",
		    "a new xendeck is installed; changing to it once no job "
		    "runs");
		d->outdated = true;
	}
	trouble = upgrade_trouble(o->upgrade);
	if (trouble[0] != '\0' && strcmp(trouble, d->upgrade_trouble) != 0)
		log_line("warning", trouble);
	snprintf(d->upgrade_trouble, sizeof d->upgrade_trouble, "%s", trouble);
	if (cluster != CONF_NO_CLUSTER && self != CONF_NO_HOST &&
	    guards != NULL && guards[cluster] != NULL)
		guard_set_unsynced(guards[cluster], self, trouble);
}

/* A VM is down until then, and polls would slow its new host. */
static bool
promotes_replica(const struct jobs *jobs)
{
	for (size_t i = 0; i < jobs_count(jobs); i++) {
		const struct job *job = jobs_at(jobs, i);

		for (size_t k = 0; !job_over(job) && k < job->nsteps; k++) {
			const struct job_step *s = &job->steps[k];

			if (s->state == STEP_RUNNING &&
			    taskstep_of(&s->plan.req)->id == TASKSTEP_PROMOTE)
				return true;
		}
	}
	return false;
}

static void
turn(struct daemon *d)
{
	struct mono next = MONO_NEVER;
	struct alarm_record r;

	if (d->monitoring.stands_in && !d->has_recalled &&
	    session_knows(&d->s, NEED_WORD)) {
		known_recall_hosts(&d->s);
		d->has_recalled = true;
	}
	guarding_announce(&d->guarding);
	alarms_update(d->alarms, d->s.model, loop_now(), loop_wall_ms(), &next);
	while (alarms_take_record(d->alarms, &r))
		if (d->work != NULL)
			work_keep_alarm(d->work, &r);
		else
			historyout_share(&d->s.history_out, &d->s.wiring,
			    (struct span){ "ack", .subject = r.what },
			    r.until_ms);
	wall_journal_turn(&d->onlooker, loop_now());
	follow_settings(d);
	hanode_report_copies(d->copies, &d->guarding);
	guarding_turn(&d->guarding, true);
	if (d->work != NULL) {
		poolwatch_turn(&d->pools);
		session_set_calm(&d->s, promotes_replica(work_jobs(d->work)));
	}
	for (size_t i = 0; d->work == NULL && i < d->n; i++)
		incident_review(&(struct incident_review){ d->s.model,
		    d->v[i].cluster, { put_notice, d }, d->alarms,
		    .opens_none = true });
	foresight_turn(&d->foresight, loop_now(), &next);
	log_news(d);
	monitoring_turn(&d->monitoring);
	service_notify("WATCHDOG=1");
}

/* Returns the signal that ended it. SIGHUP waits until no job runs, unless a VM
 * could meanwhile start on a host that this guard does not know. */
static int
serve(struct daemon *d, const struct daemon_options *o, struct signals *signals)
{
	struct mono due = mono_add_ms(loop_now(), GUARD_TURN_MS);

	d->guarding.ending_ms = 0;
	d->outdated = d->has_other_hosts = false;
	service_notify("READY=1");
	for (;;) {
		int end = signals_took_end(signals);
		struct mono next;

		if (d->guarding.ending_ms == 0 &&
		    (end == SIGHUP || d->outdated))
			d->guarding.ending_ms = loop_wall_ms();
		if (end != 0 && end != SIGHUP)
			return end;
		if (d->guarding.ending_ms != 0 &&
		    (d->work == NULL || d->has_other_hosts ||
			jobs_running(work_jobs(d->work)) == 0))
			return SIGHUP;
		if (mono_reached(due, loop_now())) {
			due = mono_add_ms(loop_now(), GUARD_TURN_MS);
			follow_program(d, o);
			turn(d);
			if (o->role == GUARD_STAND_IN &&
			    hanode_rank() != o->rank)
				return SIGTERM;
		}
		next = due;
		if (d->work != NULL)
			work_turn(d->work, &next);
		session_turn(&d->s, next);
	}
}

/* Takes conf over, and fills it again for a reload. */
static int
run_with(struct daemon_options *o, struct conf *conf, struct signals *signals)
{
	struct daemon d = { .work = NULL };
	struct daemon_options now = *o;
	struct err err = { 0 };
	int rc = 0;

	if (conf_ha_cluster(conf) != CONF_NO_CLUSTER &&
	    o->role == GUARD_PLAIN) {
		conf_free(conf);
		err_set(&err, ERR_REFUSED,
		    "Pacemaker runs this cluster's guard; see xendeck ha "
		    "status");
		return o->fail(&err);
	}
	if (conf->read_only && !o->monitor_only)
		log_line("warning", "read_only is set, so guard only monitors");
	now.monitor_only |= conf->read_only;
	o->reloaded = true;
	session_open(&d.s, conf);
	conf_init(conf);
	if (open_daemon(&d, &now, &err) != 0)
		rc = o->fail(&err);
	wiring_add(&d.s.wiring, &signals->base);
	while (rc == 0 && serve(&d, o, signals) == SIGHUP &&
	    o->read_conf(o, conf) != 0) {
		log_line("warning",
		    "the new configuration has errors; keeping the old one");
		/* A new program must pass its test again. */
		upgrade_free(o->upgrade);
		o->upgrade = upgrade_new(d.s.conf.file);
	}
	wiring_drop(&d.s.wiring, &signals->base);
	close_daemon(&d);
	return rc;
}

int
daemon_run(struct daemon_options o)
{
	struct err err = { 0 };
	struct signals signals;
	struct conf conf;
	int rc;

	if (signals_open(&signals, &err) != 0)
		return o.fail(&err);
	conf_init(&conf);
	if (o.role == GUARD_STAND_IN)
		o.rank = hanode_rank();
	rc = o.read_conf(&o, &conf);
	o.upgrade = upgrade_new(conf.file);
	while (conf.nhosts > 0) {
		int end = signals_took_end(&signals);

		if (end != 0 && end != SIGHUP)
			break;
		if (upgrade_is_ready(o.upgrade)) {
			service_notify("WATCHDOG=1");
			upgrade_exec(o.upgrade);
		}
		log_line("info", "configuration loaded");
		rc = run_with(&o, &conf, &signals);
	}
	conf_free(&conf);
	upgrade_free(o.upgrade);
	signals_close(&signals);
	return rc;
}
