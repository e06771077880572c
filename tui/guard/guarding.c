/* Connects core/guard/guard.h and the schedules to a session's jobs. */
#include "tui/guard/guarding.h"

#include <string.h>

#include "core/actions/restart.h"
#include "core/alarms/incident_review.h"
#include "core/base/mem.h"
#include "core/jobs/purpose.h"
#include "core/storage/replicator.h"
#include "tui/session/hanode.h"
#include "tui/session/held.h"
#include "tui/session/preflight.h"
#include "tui/session/settings.h"

static void
log_line(const struct guarding *d, const char *lead, const char *text)
{
	if (d->log != NULL)
		d->log(lead, text);
}

static uint64_t
apply(void *arg, const struct plan *p)
{
	const struct guarding *d = arg;

	if (p->n == 0 ||
	    !purpose_is_quiet(&p->steps->req, &p->steps[p->n - 1].req))
		log_line(d, "begin", p->title);
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_FENCE && strcmp(r->arg, "off") == 0)
			log_line(d, "fencing",
			    model_host(d->s->model, r->host)->name);
	}
	return work_add_as(d->work, p, WORK_GUARD);
}

static void
ask(void *arg, uint32_t host, const char *lines)
{
	work_probe(((struct guarding *)arg)->work, host, lines);
}

static void
ask_power(void *arg, uint32_t host)
{
	work_probe_power(((struct guarding *)arg)->work, host);
}

static void
ask_moves(void *arg, const struct replan *r)
{
	const struct guarding *d = arg;

	preflight_ask_moves(d->work, &r->reorg, &r->fleet, d->s->model);
}

static void
notice(void *arg, const struct notice *n)
{
	const struct guarding *d = arg;
	const struct notice *was =
	    notice_find(d->s->model, n->kind, n->cluster, n->name);

	if ((n->kind == NOTICE_TROUBLE || n->kind == NOTICE_LEFT_DOWN) &&
	    n->until_ms != 0 &&
	    (was == NULL || strcmp(was->text, n->text) != 0))
		log_line(d, "alarm", n->text);
	if (n->kind == NOTICE_WANTED && n->until_ms == 0)
		log_line(d, n->name, "stopped on purpose, so it stays down");
	work_notice(d->work, n);
}

static struct guard *
guard_of(const struct guarding *d, uint32_t cluster)
{
	return d->guards != NULL ? d->guards[cluster] : NULL;
}

int
guarding_act(void *arg, enum reaction_type type, const struct alarm *x,
    struct err *err)
{
	struct guarding *d = arg;
	const struct vm *vm = model_vm(d->s->model, x->vm);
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
	rc = restart_plan(&p, vm, d->s->model, err);
	if (rc == 0)
		apply(d, &p);
	plan_free(&p);
	return rc;
}

static void
spare_held(void *arg, struct fleet *f)
{
	const struct guarding *d = arg;

	held_spare(f, d->s);
}

static struct guard_io
io_of(struct guarding *d)
{
	return (struct guard_io){ d->s->model, work_jobs(d->work),
		work_probes(d->work), d->alarms, apply, ask, ask_power,
		ask_moves, notice, d, d->quiet, spare_held };
}

/* Rounds that overlap would put a reload off for ever. But they go on beside
 * the jobs that it must wait for anyway. */
static bool
yields_to_reload(const struct guarding *d)
{
	const struct jobs *jobs = work_jobs(d->work);

	if (d->ending_ms == 0 || backupsched_is_running(jobs))
		return false;
	for (size_t i = 0; i < jobs_count(jobs); i++)
		if (!job_over(jobs_at(jobs, i)) &&
		    jobs_at(jobs, i)->made_ms <= d->ending_ms)
			return false;
	return true;
}

/* As for backups: the storage is listed first. */
static void
schedule_replicas(struct guarding *d)
{
	enum { EVERY_MS = 2000, UNLISTED_MS = 30000 };
	const struct guard_io io = io_of(d);
	bool listed = d->listing_replicas;

	if (yields_to_reload(d) || work_probing(d->work) > 0 ||
	    !mono_reached(d->replicas_due, loop_now()))
		return;
	d->listing_replicas = false;
	if (listed && !inventory_of(io.model)->known) {
		log_line(d, "warning",
		    "cannot list the storage for replication");
		d->replicas_due = mono_add_ms(loop_now(), UNLISTED_MS);
		return;
	}
	for (uint32_t i = 0; i < d->s->conf.nclusters; i++) {
		if (guard_of(d, i) == NULL)
			continue;
		if (listed)
			replicator_run(&io, i);
		else
			d->listing_replicas |= replicator_is_due(&io, i);
		d->listing_replicas |=
		    auto_repair_turn(&d->mirrors, &io, i, loop_now(), listed);
	}
	if (d->listing_replicas)
		work_inventory(d->work,
		    &(struct inventory_want){ .parts = WANT_POOLS });
	else
		d->replicas_due = mono_add_ms(loop_now(), EVERY_MS);
}

void
guarding_add(struct guarding *d, uint32_t cluster)
{
	const struct guard_io io = io_of(d);
	char *file = settings_file(&d->s->conf);

	if (d->guards == NULL)
		d->guards = x_calloc(d->s->conf.nclusters, sizeof *d->guards);
	d->guards[cluster] = guard_new(cluster, &io);
	work_notice(d->work,
	    &(struct notice){ NOTICE_GUARD_FILE, cluster, "", file,
		loop_wall_ms() + NOTICE_LASTING_MS });
	x_free(file);
}

void
guarding_close(struct guarding *d)
{
	for (uint32_t i = 0; d->guards != NULL && i < d->s->conf.nclusters; i++)
		if (d->guards[i] != NULL) {
			work_notice(d->work,
			    &(struct notice){ NOTICE_GUARD, i, "", "", 0 });
			guard_free(d->guards[i]);
		}
	x_free(d->guards);
	auto_repair_free(&d->mirrors);
}

static void
hand_over(const struct guarding *d, struct guard *g)
{
	uint32_t host = guard_take_successor(g);

	if (host == MODEL_NONE)
		return;
	log_line(d, "this host has a fault, so guard moves to",
	    model_host(d->s->model, host)->name);
	hanode_send_guard(&d->s->conf, host);
}

void
guarding_announce(const struct guarding *d)
{
	for (uint32_t i = 0; d->guards != NULL && i < d->s->conf.nclusters; i++)
		if (d->guards[i] != NULL)
			guard_renew(d->guards[i]);
}

void
guarding_turn(struct guarding *d, bool copies)
{
	struct backupsched_io io;

	if (d->guards == NULL)
		return;
	io = (struct backupsched_io){ io_of(d), d->work, d->guards };
	backupsched_give_way(&d->backups, &io);
	/* A comparison takes hours, for which no reload should wait. */
	if (d->ending_ms != 0 && d->mirrors.comparison != 0) {
		work_cancel(d->work, d->mirrors.comparison);
		d->mirrors.comparison = 0;
	}
	for (uint32_t i = 0; i < d->s->conf.nclusters; i++) {
		if (d->guards[i] == NULL)
			continue;
		/* First, as guard replaces its records of what ran where. */
		incident_review(&(struct incident_review){
		    d->s->model, i, { notice, d }, .alarms = d->alarms });
		guard_turn(d->guards[i], work_probing(d->work) > 0);
		hand_over(d, d->guards[i]);
	}
	if (!copies || d->quiet) {
		if (d->backups
			.listing_backups) /* else they would lose a turn */
			d->backups.backups_due = MONO_ZERO;
		d->backups.listing_backups = d->backups.listing_test = false;
		d->listing_replicas = false;
	} else if (session_knows(d->s, NEED_DEFS)) {
		schedule_replicas(d); /* before a test replaces its listing */
		backupsched_turn(&d->backups, &io);
	}
}

void
guarding_renewed(struct guarding *d)
{
	d->backups.backups_due = loop_now();
}
