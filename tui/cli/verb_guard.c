/* guard: the daemon around core/ha/guard.h. It logs to standard output. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/actions/restart.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/ha/guard.h"
#include "core/safety/safety.h"
#include "core/storage/backup.h"
#include "core/storage/leftovers.h"
#include "core/storage/replicator.h"
#include "tui/cli/verb.h"
#include "tui/session/monitoring.h"
#include "tui/session/preflight.h"
#include "tui/session/work.h"
#include "tui/term/jsonout.h"
#include "tui/term/service.h"
#include "tui/term/signals.h"
#include "tui/term/text.h"
#include "tui/wall/wall_journal.h"

struct guarded {
	struct guard *guard; /* NULL: the cluster is only monitored */
	uint32_t cluster;
	int lock;
	char state[NOTICE_TEXT]; /* as last logged */
};

struct settings {
	const struct verb_ctx *ctx;
	const char *only; /* this cluster; or NULL */
	bool monitor_only;
};

struct daemon {
	struct session s;
	struct work *work; /* NULL with --monitor-only, which has: */
	struct wall_journal onlooker;
	struct monitoring monitoring;
	struct alarms *alarms;
	struct guarded *v;
	size_t n;
	uint64_t backups; /* their job */
	struct mono backups_due;
	bool listing; /* the storage, for them */
	struct mono replicas_due;
	bool listing_replicas;
	bool reload;      /* SIGHUP came: no new round of replication starts */
	uint64_t logged;  /* of the model's log */
	uint64_t alarmed; /* the last alarm that was logged */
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
log_news(struct daemon *d)
{
	static const char *const levels[] = { [NOTE_INFO] = "info",
		[NOTE_WARNING] = "warning",
		[NOTE_ALARM] = "alarm" };
	const struct log_entry *e = model_log(d->s.model, 0);
	char text[NOTICE_TEXT];

	for (uint64_t last = e != NULL ? e->seq : 0; d->logged < last;)
		if ((e = model_log(d->s.model, last - ++d->logged)) != NULL)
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
		else if (notice_ha(text, d->s.model, g->cluster) == HA_UNUSED)
			snprintf(text, sizeof text,
			    "no automatic failover, as on_host_down is not "
			    "\"auto\"");
		if (strcmp(text, g->state) != 0)
			log_line(d->s.conf.clusters[g->cluster].name, text);
		memcpy(g->state, text, sizeof text);
	}
}

static uint64_t
apply(void *arg, const struct plan *p)
{
	const struct daemon *d = arg;

	log_line("begin", p->title);
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_FENCE && strcmp(r->arg, "off") == 0)
			log_line("fencing",
			    model_host(d->s.model, r->host)->name);
	}
	return work_add(d->work, p);
}

static void
ask(void *arg, uint32_t host, const char *lines)
{
	work_probe(((struct daemon *)arg)->work, host, lines);
}

static void
ask_power(void *arg, uint32_t host)
{
	work_probe_power(((struct daemon *)arg)->work, host);
}

static void
ask_moves(void *arg, const struct replan *r)
{
	const struct daemon *d = arg;

	preflight_ask_moves(d->work, &r->reorg, &r->fleet, d->s.model);
}

static void
notice(void *arg, const struct notice *n)
{
	const struct daemon *d = arg;
	const struct notice *was =
	    notice_find(d->s.model, n->kind, n->cluster, n->name);

	if ((n->kind == NOTICE_TROUBLE || n->kind == NOTICE_LEFT_DOWN) &&
	    n->until_ms != 0 &&
	    (was == NULL || strcmp(was->text, n->text) != 0))
		log_line("alarm", n->text);
	if (n->kind == NOTICE_STOPPED && n->until_ms != 0 &&
	    notice_find(d->s.model, NOTICE_UNEXPLAINED, n->cluster, n->name) ==
		NULL)
		log_line(n->name, "stopped on purpose, so it stays down");
	work_notice(d->work, n);
}

static void
take_alarm(void *arg, const struct alarm_record *r)
{
	alarms_heard(((struct daemon *)arg)->alarms, r, loop_now(),
	    loop_wall_ms());
}

static struct guard *
guard_of(const struct daemon *d, uint32_t cluster)
{
	for (size_t i = 0; i < d->n; i++)
		if (d->v[i].cluster == cluster)
			return d->v[i].guard;
	return NULL;
}

static int
act(void *arg, enum reaction_type type, const struct alarm *x, struct err *err)
{
	struct daemon *d = arg;
	const struct vm *vm = model_vm(d->s.model, x->vm);
	struct plan p;
	int rc;

	if (type == REACT_BALANCE)
		return guard_balance(guard_of(d, x->cluster)) ?
		    0 :
		    err_set(err, ERR_REFUSED,
			"the cluster is busy, or a host is unreachable");
	if (vm == NULL)
		return err_set(err, ERR_FAILED, "the alarm is not about a VM");
	plan_init(&p);
	rc = restart_plan(&p, vm, d->s.model, err);
	if (rc == 0)
		apply(d, &p);
	plan_free(&p);
	return rc;
}

static bool
wants_backup(const struct daemon *d, const struct vm *vm)
{
	return guard_of(d, vm->cluster) != NULL &&
	    backup_is_due(vm, d->s.model) &&
	    notice_find(d->s.model, NOTICE_HOLD, vm->cluster, "") == NULL;
}

/* Once a minute: lists the storage if a backup is due, then plans all that are.
 */
static void
schedule_backups(struct daemon *d)
{
	enum { EVERY_MS = 60000 };
	const struct job *job = jobs_find(work_jobs(d->work), d->backups);
	const struct model *m = d->s.model;
	bool listed = d->listing && inventory_of(m)->known, any = false;
	struct err err;
	struct plan p;

	if ((job != NULL && !job_over(job)) || work_probing(d->work) > 0 ||
	    (!d->listing && !mono_reached(d->backups_due, loop_now())))
		return;
	d->backups_due = mono_add_ms(loop_now(), EVERY_MS);
	plan_init(&p);
	p.title = x_strdup("scheduled backups");
	p.seed = (uint64_t)loop_wall_ms() ^ (uint64_t)loop_now().ns;
	for (size_t i = 0; i < model_nvms(m); i++) {
		const struct vm *vm = model_vm_at(m, i);

		if (!wants_backup(d, vm))
			continue;
		any = true;
		if (listed && backup_plan_scheduled(&p, vm, m, &err) != 0)
			work_notice(d->work,
			    &(struct notice){ NOTICE_BACKUP_TRIED, vm->cluster,
				vm->name, err.msg,
				loop_wall_ms() + NOTICE_LASTING_MS });
	}
	leftovers_add(&p, m);
	d->listing = any && !d->listing;
	if (d->listing)
		work_inventory(d->work,
		    &(struct inventory_want){ .parts = WANT_POOLS });
	else if (p.n > 0)
		d->backups = apply(d, &p);
	plan_free(&p);
}

static struct guard_io
io_of(struct daemon *d)
{
	return (struct guard_io){ d->s.model, work_jobs(d->work),
		work_probes(d->work), d->alarms, apply, ask, ask_power,
		ask_moves, notice, d };
}

/* As for backups: the storage is listed first. */
static void
schedule_replicas(struct daemon *d)
{
	enum { EVERY_MS = 2000, UNLISTED_MS = 30000 };
	const struct guard_io io = io_of(d);
	bool listed = d->listing_replicas;

	if (d->reload || work_probing(d->work) > 0 ||
	    !mono_reached(d->replicas_due, loop_now()))
		return;
	d->listing_replicas = false;
	if (listed && !inventory_of(io.model)->known) {
		log_line("warning", "cannot list the storage for replication");
		d->replicas_due = mono_add_ms(loop_now(), UNLISTED_MS);
		return;
	}
	for (const struct guarded *g = d->v; g < d->v + d->n; g++)
		if (g->guard != NULL && listed)
			replicator_run(&io, g->cluster);
		else if (g->guard != NULL)
			d->listing_replicas |=
			    replicator_is_due(&io, g->cluster);
	if (d->listing_replicas)
		work_inventory(d->work,
		    &(struct inventory_want){ .parts = WANT_POOLS });
	else
		d->replicas_due = mono_add_ms(loop_now(), EVERY_MS);
}

/* The name's checksum keeps any cluster name out of the path. */
static int
lock_cluster(const struct conf *conf, uint32_t cluster, struct err *err)
{
	const char *name = conf->clusters[cluster].name;
	char *journal = wiring_journal_path(conf, err), *path;
	char sum[CKSUM_TEXT];
	struct err why;
	int fd;

	if (journal == NULL)
		return -1;
	cksum_text(sum, name, strlen(name));
	path =
	    x_asprintf("%s-guard-%.*s", journal, (int)strcspn(sum, " "), sum);
	fd = service_lock(path, &why);
	if (fd < 0)
		err_set(err, why.kind, "guard of cluster %s: %.300s", name,
		    why.msg);
	else
		wiring_share_file(fd, path);
	x_free(path);
	x_free(journal);
	return fd;
}

static int
open_guards(struct daemon *d, const struct settings *o, struct err *err)
{
	const struct conf *conf = &d->s.conf;
	bool useful = o->monitor_only;

	d->v = x_calloc(conf->nclusters, sizeof *d->v);
	for (uint32_t i = 0; i < conf->nclusters; i++) {
		struct guarded *g = &d->v[d->n];

		if (!conf_about(conf, o->only, i))
			continue;
		*g = (struct guarded){ NULL, i, -1, "" };
		if (!o->ctx->demo && (g->lock = lock_cluster(conf, i, err)) < 0)
			return -1;
		d->n++;
		if (d->work != NULL && !conf->clusters[i].read_only) {
			const struct guard_io io = io_of(d);

			g->guard = guard_new(i, &io);
		}
		useful |= g->guard != NULL;
	}
	return useful ?
	    0 :
	    err_set(err, ERR_REFUSED,
		"there is no writable cluster to guard; try --monitor-only");
}

/* Close it either way. */
static int
open_daemon(struct daemon *d, const struct settings *o, struct err *err)
{
	d->alarms = alarms_new(&d->s.conf);
	d->monitoring = (struct monitoring){ &d->s, d->alarms, o->only,
		log_line, o->monitor_only ? NULL : act, .arg = d };
	monitoring_open(&d->monitoring);
	wall_journal_init(&d->onlooker, d->s.model, d->alarms, NULL);
	if (!o->ctx->demo &&
	    wiring_maintenance(&d->s.conf, d->s.model, err) != 0)
		return -1;
	if (!o->monitor_only) {
		d->work = work_open(&d->s, !o->ctx->demo,
		    &(struct work_sink){ .alarm = take_alarm, .arg = d }, err);
		if (d->work == NULL)
			return -1;
	} else if (!o->ctx->demo) {
		const struct onlooker ears = wall_journal_ears(&d->onlooker);

		wiring_onlook(&d->s.wiring, &ears);
	}
	return open_guards(d, o, err);
}

static void
close_daemon(struct daemon *d)
{
	enum { ACTIONS_MS = 10000 };

	monitoring_close(&d->monitoring, ACTIONS_MS);
	for (size_t i = 0; i < d->n; i++) {
		if (d->v[i].guard != NULL) {
			work_notice(d->work,
			    &(struct notice){
				NOTICE_GUARD, d->v[i].cluster, "", "", 0 });
			guard_free(d->v[i].guard);
		}
		if (d->v[i].lock >= 0)
			close(d->v[i].lock);
	}
	x_free(d->v);
	wall_journal_free(&d->onlooker);
	work_close(d->work);
	alarms_free(d->alarms);
	session_close(&d->s);
}

/* Leaves conf empty unless it returns 0. */
static int
read_conf(const struct settings *o, struct conf *conf)
{
	const char *only = o->only;
	struct err err = { 0 };
	int rc = verb_conf(o->ctx, conf);

	if (rc == 0 && only != NULL &&
	    conf_find_cluster(conf, only) == CONF_NO_CLUSTER)
		rc = verb_usage(&verb_guard, "no cluster is called '%s'", only);
	if (rc == 0 && conf->read_only && !o->monitor_only &&
	    safety_writable(conf, 0, &err) != 0)
		rc = verb_fail(&err);
	if (rc != 0)
		conf_free(conf);
	return rc;
}

static void
turn(struct daemon *d)
{
	struct mono next = MONO_NEVER;
	struct alarm_record r;

	alarms_update(d->alarms, d->s.model, loop_now(), loop_wall_ms(), &next);
	while (alarms_take_record(d->alarms, &r))
		if (d->work != NULL)
			work_keep_alarm(d->work, &r);
		else
			archive_share(&d->s.archive, &d->s.wiring,
			    (struct span){ "ack", .subject = r.what },
			    r.until_ms);
	wall_journal_turn(&d->onlooker, loop_now());
	for (size_t i = 0; i < d->n; i++)
		if (d->v[i].guard != NULL)
			guard_turn(d->v[i].guard, work_probing(d->work) > 0);
	if (d->work != NULL && session_knows(&d->s, NEED_DEFS)) {
		schedule_backups(d);
		schedule_replicas(d);
	}
	log_news(d);
	monitoring_turn(&d->monitoring);
	service_notify("WATCHDOG=1");
}

/* Returns the signal that ended it. SIGHUP waits until no job runs. */
static int
serve(struct daemon *d, struct signals *signals)
{
	struct mono due = mono_add_ms(loop_now(), GUARD_TURN_MS);

	service_notify("READY=1");
	for (;;) {
		int end = signals_took_end(signals);
		struct mono next;

		d->reload |= end == SIGHUP;
		if (end != 0 && end != SIGHUP)
			return end;
		if (d->reload &&
		    (d->work == NULL || jobs_running(work_jobs(d->work)) == 0))
			return SIGHUP;
		if (mono_reached(due, loop_now())) {
			due = mono_add_ms(loop_now(), GUARD_TURN_MS);
			turn(d);
		}
		next = due;
		if (d->work != NULL)
			work_turn(d->work, &next);
		session_turn(&d->s, next);
	}
}

/* Takes conf over, and fills it again for a reload. */
static int
run_with(const struct settings *o, struct conf *conf, struct signals *signals)
{
	struct daemon d = { .work = NULL };
	struct err err = { 0 };
	int rc = 0;

	session_open(&d.s, conf);
	conf_init(conf);
	if (open_daemon(&d, o, &err) != 0)
		rc = verb_fail(&err);
	wiring_add(&d.s.wiring, &signals->base);
	while (rc == 0 && serve(&d, signals) == SIGHUP &&
	    read_conf(o, conf) != 0)
		log_line("warning",
		    "the new configuration has errors; keeping the old one");
	wiring_drop(&d.s.wiring, &signals->base);
	close_daemon(&d);
	return rc;
}

static int
run_guard(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct settings o = { ctx, verb_call_option(call, "--cluster"),
		verb_call_flag(call, "--monitor-only") };
	struct err err = { 0 };
	struct signals signals;
	struct conf conf;
	int rc;

	if (signals_open(&signals, &err) != 0)
		return verb_fail(&err);
	conf_init(&conf);
	rc = read_conf(&o, &conf);
	while (conf.nhosts > 0) {
		log_line("info", "configuration loaded");
		rc = run_with(&o, &conf, &signals);
	}
	signals_close(&signals);
	return rc;
}

/* A forecast is as current as the guard that made it. */
static void
print_forecasts(const struct session *s, uint32_t cluster, bool json)
{
	const char *comma = "";

	if (notice_find(s->model, NOTICE_GUARD, cluster, "") == NULL ||
	    notice_find(s->model, NOTICE_HOLD, cluster, "") != NULL)
		return;
	for (size_t i = 0; i < s->conf.nhosts; i++) {
		const struct notice *n = notice_find(s->model, NOTICE_FORECAST,
		    cluster, s->conf.hosts[i].name);

		if (n != NULL && json) {
			printf("%s{ \"host\": ", comma);
			jsonout_string(n->name);
			jsonout_member("text", n->text);
			printf(" }");
			comma = ", ";
		} else if (n != NULL) {
			printf("  if %s fails: %s\n", n->name, n->text);
		}
	}
}

static int
print_status(struct session *s, const struct verb_call *call)
{
	static const char *const states[] = { [HA_UNUSED] = "manual",
		[HA_ARMED] = "armed",
		[HA_HOLD] = "hold",
		[HA_UNARMED] = "not-armed" };
	bool json = verb_call_flag(call, "--json");
	struct mono next = MONO_NEVER;
	int rc = 0;

	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
	for (uint32_t i = 0; i < s->conf.nclusters; i++) {
		char text[NOTICE_TEXT];
		enum ha_state state = notice_ha(text, s->model, i);
		bool pacemaker = s->conf.clusters[i].ha == HA_BY_PACEMAKER;

		if (state == HA_UNUSED && pacemaker)
			snprintf(text, sizeof text,
			    "Pacemaker fails over; see xendeck pacemaker "
			    "status");
		if (json) {
			printf("{ \"state\": \"%s\"", states[state]);
			jsonout_member("cluster", s->conf.clusters[i].name);
			jsonout_member("text", text);
			jsonout_member("ha", pacemaker ? "pacemaker" : "guard");
			printf(", \"hosts\": [");
		} else {
			printf("%s: %s\n", s->conf.clusters[i].name,
			    text[0] == '\0' ? "failover is manual" : text);
		}
		if (state != HA_UNUSED)
			print_forecasts(s, i, json);
		if (json)
			printf("] }\n");
		if (state > HA_ARMED)
			rc = ERR_ALARM;
	}
	return rc;
}

const struct verb verb_guard = {
	.name = "guard",
	.group = GROUP_HA,
	.args = "",
	.options = OPTIONS(OPTION_CLUSTER,
	    { "--monitor-only", NULL, NULL,
		"run checks and alarms, but act on no VM" }),
	.help = "run the daemon for failover, checks, alarms and backups",
	.examples = "guard\n"
		    "guard --monitor-only",
	.run = run_guard,
};

const struct verb verb_guard_status = {
	.name = "guard status",
	.group = GROUP_HA,
	.args = "",
	.options = OPTIONS(OPTION_JSON),
	.help = "show whether HA is armed",
	.details = "Also shows which VMs would restart if a host failed now. "
		   "Exits with 6 if HA is not armed.",
	.examples = "guard status",
	.subjects = FOR_CLUSTER,
	.report = print_status,
};
