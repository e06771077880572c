/* Each kind of job that touches a VM, with the death of either host at each
 * moment: after each step of its plan, and whenever a domain changes. One
 * `failover` follows, with a fence or a confirmation. The VM must then run
 * once, on data that a plan has named, and be unlocked. If no whole copy is
 * left, the failover must fail.
 *
 * trial.h describes the variables that choose among the trials. */
/* long */
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "core/commands/taskstep.h"
#include "core/jobs/jobs.h"
#include "tests/deaths/steps.h"
#include "tests/deaths/trial.h"

enum {
	NOTICED_MS = 8000,  /* until the operator reacts to the death */
	LATE_MS = 150000,   /* or ssh and a recovery have given up */
	OUTAGE_MS = 120000, /* for the failover, and the end of the job */
	SAMPLE = 53,        /* make check runs one trial in so many */
	VARIANTS = 4,       /* of each death */
};

/* What has become of the job's command when the failover begins. */
enum fate {
	WAITING, /* for the dead host */
	LEFT,    /* it was interrupted, and a background process has the job */
	LATE,    /* it has had minutes to fail by itself */
};

struct trial {
	unsigned moment; /* from 1; 0: no host dies */
	uint32_t victim;
	bool fenced;
	enum fate fate;
};

/* What a job does while no host dies. */
struct rehearsal {
	unsigned moments;
	bool ran, runs; /* the VM, before and after */
};

static const struct kind *kind;
static enum storage storage;
static struct trial trial;
static struct rehearsal rehearsal;
static unsigned moments;
static char picture[PAIR_PICTURE];
static bool has_job, has_died;
static unsigned open_swaps; /* steps that replace a disk, and are not done */
static bool has_left_mirror;
static bool is_rejected; /* the replica, until the round after a way back */

bool __real_jobs_take(struct jobs *j, struct job_effect *e);
bool __wrap_jobs_take(struct jobs *j, struct job_effect *e);

/* --- The moments of a job --- */

static void
pass_moment(const char *what, const char *detail)
{
	if (!has_job || has_died)
		return;
	lockstep_say("moment %u: %s%s", ++moments, what, detail);
	if (moments != trial.moment)
		return;
	lockstep_say("%s LOSES POWER", pair_host(trial.victim));
	has_died = true;
	pair_cut_power(trial.victim);
}

static bool
has_replaced_all(const struct job *job, size_t step)
{
	for (size_t i = step + 1; i < job->nsteps; i++)
		if (taskstep_of(&job->steps[i].plan.req)->replaces_disk)
			return false;
	return taskstep_of(&job->steps[step].plan.req)->replaces_disk;
}

static void
follow_step(const struct job *job, size_t step, enum job_record record)
{
	const struct job_step *s = &job->steps[step];
	const struct taskstep *task = taskstep_of(&s->plan.req);
	char text[160];

	open_swaps += record == RECORD_INTENT && task->replaces_disk;
	if (record != RECORD_OUTCOME || s->result != STEP_DONE)
		return;
	open_swaps -= task->replaces_disk;
	has_left_mirror |= task->id == TASKSTEP_MIRROR_END;
	is_rejected |= has_job && kind->rewinds && has_replaced_all(job, step);
	is_rejected &= task->id != TASKSTEP_REPLICATE;
	request_text(text, sizeof text, &s->plan.req);
	pass_moment("done: ", text);
}

bool
__wrap_jobs_take(struct jobs *j, struct job_effect *e)
{
	if (!__real_jobs_take(j, e))
		return false;
	if (e->type == JOB_CANCEL)
		steps_cancel(&e->job->steps[e->step].plan.req);
	if (e->type == JOB_WRITE && e->record == RECORD_JOB)
		pass_moment("planned", "");
	else if (e->type == JOB_WRITE &&
	    (e->record == RECORD_INTENT || e->record == RECORD_OUTCOME))
		follow_step(e->job, e->step, e->record);
	return true;
}

static void
tick(void)
{
	char now[PAIR_PICTURE];

	pair_tick();
	pair_picture(now);
	if (strcmp(now, picture) == 0)
		return;
	memcpy(picture, now, sizeof picture);
	if (has_died)
		lockstep_say("domains:%s", picture);
	pass_moment("domains:", picture);
}

/* --- One trial --- */

static const struct command_run *
start_job(void)
{
	pair_picture(picture);
	has_job = true;
	return kind_start(kind);
}

/* Returns the process that has the job afterwards. */
static const struct command_run *
meet_fate(const struct command_run *job)
{
	lockstep_await(&(bool){ false }, NOTICED_MS);
	if (job->over)
		trial_pass_as(PASSED_ANY_FATE);
	if (trial.fate == WAITING || job->over)
		return job;
	if (trial.fate == LATE) {
		lockstep_await(&job->over, LATE_MS);
		return job;
	}
	raise(SIGTERM);
	expect(lockstep_await(&job->over, OUTAGE_MS), "the command stays");
	return lockstep_command("carry-on");
}

/* A VM that was off, or was to be stopped, may stay off until it is started. */
static bool
must_run(void)
{
	return rehearsal.runs && rehearsal.ran;
}

/* Whether the survivor has no whole copy: the job was to end the mirror, or it
 * died while it replaced the disks that both hosts use. */
static bool
cannot_run(void)
{
	return trial.victim == ADLER &&
	    (has_left_mirror ||
		(kind->rewinds && storage != REPLICATED && open_swaps > 0));
}

/* Returns the command by which a person takes a rejected replica. */
static const struct command_run *
insist(const struct command_run *failover)
{
	expect(lockstep_await(&failover->over, OUTAGE_MS) &&
		failover->status != 0 && pair_running() == NULL,
	    "the failover does not refuse the rejected replica");
	return lockstep_command("replica choose %s --on falke --start "
				"--rejected --confirm-down adler --yes",
	    pair_vm());
}

static void
run_trial(void)
{
	const struct command_run *job = start_job(), *failover;
	const char *dead = pair_host(trial.victim);

	expect(lockstep_await(&has_died, COMMAND_MS), "the moment never came");
	job = meet_fate(job);
	failover = trial.fenced ?
	    lockstep_command("failover %s --yes", dead) :
	    lockstep_command("failover %s --confirm-down %s --yes", dead, dead);
	if (cannot_run()) {
		expect(lockstep_await(&failover->over, OUTAGE_MS) &&
			failover->status != 0 && pair_running() == NULL,
		    "the failover does not refuse the VM");
		return;
	}
	if (is_rejected && storage == REPLICATED && trial.victim == ADLER)
		failover = insist(failover);
	succeed(failover, OUTAGE_MS, "the failover");
	expect(lockstep_await(&job->over, OUTAGE_MS), "the job does not end");
	expect(pair_running() != NULL || !must_run(), "the VM does not run");
	if (pair_running() == NULL && !must_run())
		succeed(lockstep_command("start %s --confirm-down %s --yes%s",
			    pair_vm(), pair_vm(),
			    kind->has_save ? " --lose-unwritten" : ""),
		    COMMAND_MS, "a start");
	expect(pair_has_disk(), "the VM does not run on its disk");
	expect(pair_count_domains() == 1, "a domain is left over");
	succeed(lockstep_command("pause %s --yes", pair_running()), OUTAGE_MS,
	    "a pause");
}

static void
rehearse(void)
{
	struct rehearsal r = { .ran = pair_running() != NULL };

	succeed(start_job(), COMMAND_MS, "the job");
	r.runs = pair_running() != NULL;
	r.moments = moments;
	trial_save_rehearsal(&r, sizeof r);
}

/* The first two try both proofs; the others take turns with them. */
static struct trial
trial_of(unsigned n)
{
	static const enum fate fates[VARIANTS] = { WAITING, WAITING, LEFT,
		LATE };
	unsigned moment = n / VARIANTS / 2 + 1;

	return (struct trial){ .moment = moment,
		.victim = n / VARIANTS % 2,
		.fenced = (n + moment) % 2 != 0,
		.fate = fates[n % VARIANTS] };
}

static bool
sweep(const char *job)
{
	static const char *const fates[] = { "waiting", "left", "late" };
	unsigned tried = 0, failed = 0;
	enum result last = PASSED;
	char name[TRIAL_NAME];

	for (unsigned n = 0; n < rehearsal.moments * 2 * VARIANTS; n++) {
		trial = trial_of(n);
		snprintf(name, sizeof name, "%s/%u/%s/%s/%s", job, trial.moment,
		    pair_host(trial.victim),
		    trial.fenced ? "fenced" : "confirmed", fates[trial.fate]);
		if (trial.fate == WAITING)
			last = PASSED;
		if (last == PASSED_ANY_FATE ||
		    !trial_is_chosen(name, n, SAMPLE))
			continue;
		last = trial_play(name, run_trial);
		tried++;
		failed += last == FAILED;
	}
	trial_report(job, rehearsal.moments, tried, failed);
	return failed == 0;
}

static bool
try_job(const char *job, const struct kind *k, enum storage s)
{
	kind = k;
	storage = s;
	trial_prepare(k, &(struct pair_setup){ .storage = s }, tick);
	return trial_rehearse(job, rehearse, &rehearsal, sizeof rehearsal) &&
	    sweep(job);
}

int
main(void)
{
	return trial_main(try_job);
}
