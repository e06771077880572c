/* Each job whose plan stops a VM, with the death of the machine that has the
 * job, at each moment. That is guard's host in a pair, or an admin machine
 * without guard. Its successor has no journal, an old one or the latest.
 *
 * The VM never runs twice, nor on half-changed disks. It runs again by itself,
 * or is reported with "Act now" and steps that work. No step restores a backup
 * other than the job's. An operator's own stop lasts.
 *
 * trial.h describes the variables that choose among the trials. */
/* long */
#include <err.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "backends/journal/journal.h"
#include "backends/journal/journal_copy.h"
#include "backends/sim/simpair.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/jobs/jobs.h"
#include "core/model/debt.h"
#include "tests/deaths/advice.h"
#include "tests/deaths/steps.h"
#include "tests/deaths/trial.h"
#include "tui/guard/upgrade.h"
#include "tui/session/foresight.h"
#include "tui/session/wiring.h"

enum {
	SETTLED_MS = 60000, /* for a guard's first checks and rounds */
	ARMED_MS = 5000,    /* for one that finds those done */
	LATER_MS = 45000,   /* until a successor comes that is not at once */
	PATIENCE_MS =
	    420000,       /* for guard to start the VM, or to call for help */
	BOOT_MS = 240000, /* of a host, and its xendomains */
	QUIET_MS = 60000, /* in which nothing may change any more */
	STEPS = 3,        /* of advice */
	SAMPLE = 211,     /* make check runs one trial in so many */
};

#define SAVED_STATE "saved"
#define NEXT_STATE  "next"

/* The machine that has the job. The hosts' numbers are those of pair.h. */
enum machine { GUARD_ON_ADLER, GUARD_ON_FALKE, ADMIN, MACHINES };

/* What the successor has of the journal. The simulator's steps are short, so a
 * minute is longer than most jobs; HALF stands for it in a long one. */
enum age { LOST, OLD, HALF, FRESH };

/* The operator's first command after the death, before any guard. */
enum reflex { NOTHING, STOP, START };

enum { VARIANTS = 3 /* of each death */ };

struct trial {
	unsigned moment; /* from 1; 0: nothing dies */
	enum machine machine;
	enum age age;
	enum reflex reflex;
	bool
	    is_at_once; /* the successor comes while a shutdown may still run */
};

/* What a job does while nothing dies. */
struct rehearsal {
	unsigned moments;
	unsigned stopped,
	    made;   /* the moments of its stop, and of its paused start */
	bool stops; /* its plan has a step that stops the VM */
	bool runs;  /* the VM, afterwards */
};

static const struct kind *kind;
static enum storage storage;
static struct trial trial;
static struct rehearsal rehearsal;
static const struct command_run *job_command;
static char picture[PAIR_PICTURE];
static bool has_died, has_guard;
static bool is_stopped; /* the job has seen the VM stop, and not started it */
static bool is_stop_saved;          /* in the journal that the successor gets */
static bool has_run_again;          /* the job has let it */
static char job_backup[TASK_VALUE]; /* that the job restores; or "" */
static bool restores_another;       /* a later job does */

bool __real_jobs_take(struct jobs *j, struct job_effect *e);
bool __wrap_jobs_take(struct jobs *j, struct job_effect *e);
void __real_journal_acknowledge(struct journal *j, const char *key,
    int64_t until_ms, const char *text);
void __wrap_journal_acknowledge(struct journal *j, const char *key,
    int64_t until_ms, const char *text);
void __wrap_foresight_turn(struct foresight *f, struct mono now,
    struct mono *deadline);
bool __wrap_upgrade_is_ready(struct upgrade *u);
int __real_wiring_load_conf(const struct conf_source *from, struct conf *conf);
int __wrap_wiring_load_conf(const struct conf_source *from, struct conf *conf);

/* Guard knows which host it runs on. */
int
__wrap_wiring_load_conf(const struct conf_source *from, struct conf *conf)
{
	uint32_t self = has_died ? simpair_peer(trial.machine) : trial.machine;
	int rc = __real_wiring_load_conf(from, conf);

	if (rc == 0 && has_guard)
		conf->hosts[self].is_self = true;
	return rc;
}

/* The sandbox's commands pretend that a guard runs, with lasting notices. */
void
__wrap_journal_acknowledge(struct journal *j, const char *key, int64_t until_ms,
    const char *text)
{
	bool is_pretence = str_begins(key, "notice\tguard") &&
	    text[0] == '\0' && until_ms > loop_wall_ms() + NOTICE_RENEWED_MS;

	if (!is_pretence)
		__real_journal_acknowledge(j, key, until_ms, text);
}

/* Guard's forecast would cost a process every few seconds. */
void
__wrap_foresight_turn(struct foresight *f, struct mono now,
    struct mono *deadline)
{
	(void)f;
	(void)now;
	(void)deadline;
}

/* Guard must not take this program for a new xendeck. */
bool
__wrap_upgrade_is_ready(struct upgrade *u)
{
	(void)u;
	return false;
}

/* --- The moments of a job --- */

static bool
is_saved_at(unsigned moment)
{
	return moment ==
	    (trial.age == OLD         ? 0 :
		    trial.age == HALF ? (trial.moment + 1) / 2 :
					trial.moment);
}

static void
pass_moment(const char *what, const char *detail)
{
	static unsigned moments;

	if (job_command == NULL || has_died)
		return;
	lockstep_say("moment %u: %s%s", ++moments, what, detail);
	rehearsal.moments = moments;
	if (is_saved_at(moments)) {
		trial_copy_state(SAVED_STATE, TRIAL_STATE, trial.age != LOST);
		is_stop_saved = is_stopped && trial.age != LOST;
	}
	if (moments != trial.moment)
		return;
	lockstep_say("%s LOSES POWER",
	    trial.machine == ADMIN ? "the admin machine" :
				     pair_host(trial.machine));
	has_died = true;
	lockstep_cut_power();
	advice_forget_guard();
	if (trial.machine != ADMIN)
		pair_cut_power(trial.machine);
}

static bool
stops(const struct request *r)
{
	return r->op == REQ_SHUTDOWN || r->op == REQ_SAVE ||
	    r->op == REQ_DESTROY;
}

/* The backup that a plan restores; or "". */
static const char *
find_backup(char out[TASK_VALUE], const struct job *job)
{
	out[0] = '\0';
	for (size_t i = 0; out[0] == '\0' && i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;
		enum taskstep_id id = taskstep_of(r)->id;

		if (id == TASKSTEP_COPY || id == TASKSTEP_OVERWRITE)
			STEP_NAME(out, r->body, backup.id);
	}
	return out;
}

static void
follow_job(const struct job_effect *e)
{
	const struct job_step *s;
	char text[160];

	if (e->record == RECORD_JOB) {
		for (size_t i = 0; i < e->job->nsteps; i++)
			rehearsal.stops |= stops(&e->job->steps[i].plan.req);
		find_backup(job_backup, e->job);
		pass_moment("planned", "");
	} else if (e->record == RECORD_END) {
		pass_moment("ended", "");
	} else if (e->record == RECORD_OUTCOME &&
	    (s = &e->job->steps[e->step])->result == STEP_DONE) {
		is_stopped |= stops(&s->plan.req);
		has_run_again |= s->plan.req.op == REQ_RELEASE;
		is_stopped &= !has_run_again;
		request_text(text, sizeof text, &s->plan.req);
		pass_moment("done: ", text);
		if (stops(&s->plan.req))
			rehearsal.stopped = rehearsal.moments;
		else if (s->plan.req.op == REQ_START)
			rehearsal.made = rehearsal.moments;
	}
}

bool
__wrap_jobs_take(struct jobs *j, struct job_effect *e)
{
	char backup[TASK_VALUE];

	if (!__real_jobs_take(j, e))
		return false;
	if (e->type == JOB_CANCEL)
		steps_cancel(&e->job->steps[e->step].plan.req);
	if (e->type != JOB_WRITE)
		return true;
	if (!has_died && lockstep_current() == job_command)
		follow_job(e);
	else if (has_died && kind->rewinds && e->record == RECORD_JOB &&
	    find_backup(backup, e->job)[0] != '\0')
		restores_another |= !str_same(backup, job_backup);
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

/* --- The successor --- */

static void
let_pass(int64_t ms)
{
	lockstep_await(&(bool){ false }, ms);
}

/* As state_sync_take_over, after the copies that guard has sent. */
static void
receive_journal(void)
{
	struct buf tables = BUF_INIT(BUF_UNLIMITED);
	struct journal_copy *from, *to;
	struct err e;

	if ((from = journal_copy_open(SAVED_STATE TRIAL_JOURNAL, &e)) == NULL ||
	    (to = journal_copy_open(NEXT_STATE TRIAL_JOURNAL, &e)) == NULL ||
	    journal_copy_read(from, &tables, &(int64_t){ 0 }, &e) != 0 ||
	    journal_copy_write(to,
		&(struct bytes_in){
		    (const unsigned char *)tables.p, tables.len, false },
		&e) != 0 ||
	    journal_copy_abandon(to, "notice\tlost-jobs\tc\t", &e) != 0)
		errx(1, "%s", e.msg);
	journal_copy_close(from);
	journal_copy_close(to);
	buf_free(&tables);
}

static void
change_machine(void)
{
	trial_copy_state(NEXT_STATE, SAVED_STATE, !has_guard);
	if (has_guard && trial.age != LOST)
		receive_journal();
	trial_use_state(NEXT_STATE);
	let_pass(trial.is_at_once ? 0 : LATER_MS);
}

/* Returns the exit code. A real command hands the jobs that it has taken over
 * to a background process. */
static int
run(const char *command)
{
	const struct command_run *r = kind_command(command);

	expect(lockstep_await(&r->over, COMMAND_MS), "%s takes too long",
	    command);
	if (!has_guard)
		succeed(lockstep_command("carry-on"), COMMAND_MS, "carry-on");
	expect(!restores_another, "%s restores another backup", command);
	return r->status;
}

/* Whether the VM runs, and is not about to obey a shutdown. */
static bool
runs(void)
{
	return pair_running() != NULL && !pair_is_stopping();
}

static void
read_advice(struct advice *a)
{
	if (has_guard)
		advice_of_guard(a);
	else
		advice_of_status(a);
}

/* Until the VM runs, or a person is called. Returns whether it runs. */
static bool
await_vm(struct advice *a)
{
	const int64_t look_ms = has_guard ? 5000 : 50000;

	*a = (struct advice){ .is_urgent = false };
	for (int64_t ms = 0; !runs() && ms < PATIENCE_MS; ms += look_ms) {
		read_advice(a);
		if (a->is_urgent && !pair_is_stopping())
			break;
		let_pass(look_ms);
	}
	expect(!restores_another, "guard restores another backup");
	return runs();
}

/* The operator gives a host that is switched on the time to boot. */
static void
follow(const struct advice *a)
{
	expect(a->command[0] != '\0' || a->then[0] != '\0',
	    "the report has no command");
	if (a->command[0] != '\0')
		expect(run(a->command) == 0, "the advised step fails");
	if (a->then[0] != '\0')
		expect(run(a->then) == 0, "the step of its note fails");
	let_pass(pair_is_booting() ? BOOT_MS : has_guard ? ARMED_MS : 0);
}

/* The job that has started it may still wait for the dead host. */
static void
stop_vm(void)
{
	enum { TRIES = 6 };

	for (int tries = 1; run("stop VM") != 0; tries++) {
		expect(tries < TRIES, "the VM cannot be stopped");
		let_pass(QUIET_MS / 2);
	}
}

static void
expect_return(void)
{
	struct advice a;

	for (int steps = 0; !await_vm(&a); steps++) {
		expect(a.is_urgent, "the VM is down without \"Act now\"");
		expect(steps < STEPS, "the steps do not bring the VM back");
		follow(&a);
	}
	expect(pair_has_disk(), "the VM does not run on its disks");
}

/* A debt that was left over would start it. */
static void
expect_stop_to_last(int64_t guard_ms)
{
	struct advice a;

	let_pass(has_guard ? guard_ms : DEBT_LEASE_MS);
	if (!has_guard)
		succeed(lockstep_command("carry-on"), COMMAND_MS, "carry-on");
	expect(pair_count_domains() == 0, "the operator's stop does not last");
	read_advice(&a);
	expect(!a.calls_vm_down, "the stopped VM is reported as down");
}

/* Whether the VM ran on the dead host, no job owed it anything, and neither the
 * journal nor a replica's record shows that it ran there. */
static bool
is_forgotten(void)
{
	if (trial.machine == ADMIN || is_stopped || pair_count_domains() > 0)
		return false;
	return trial.age == LOST ||
	    (trial.machine == GUARD_ON_FALKE && trial.age != FRESH &&
		storage != REPLICATED && has_run_again);
}

/* Only the VM's host and the journal know of the operator's stop. */
static bool
is_stop_forgotten(void)
{
	return trial.machine == GUARD_ON_ADLER && !rehearsal.runs &&
	    !is_stop_saved;
}

static void
start_job(void)
{
	if (has_guard) {
		lockstep_command("guard");
		let_pass(ARMED_MS);
	}
	if (is_saved_at(0))
		trial_copy_state(SAVED_STATE, TRIAL_STATE, true);
	pair_picture(picture);
	job_command = kind_start(kind);
}

static void
run_trial(void)
{
	bool is_wanted = rehearsal.runs, may_stay_off;

	start_job();
	expect(lockstep_await(&has_died, COMMAND_MS), "the moment never came");
	may_stay_off = is_forgotten() || !is_wanted;
	is_stopped &= !is_stop_forgotten();
	change_machine();
	if (trial.reflex == STOP && run("stop VM") == 0) {
		is_wanted = false;
		is_stopped = true;
	} else if (trial.reflex == START) {
		is_wanted |= run("start VM") == 0;
	}
	if (has_guard)
		lockstep_command("guard");
	if (!is_wanted && is_stopped) {
		expect_stop_to_last(QUIET_MS);
		return;
	}
	if (may_stay_off) {
		let_pass(QUIET_MS);
		expect(true, "no rule is broken");
		return;
	}
	expect_return();
	let_pass(has_guard ? ARMED_MS : 0);
	expect(pair_count_domains() == 1, "a domain is left over");
	stop_vm();
	expect_stop_to_last(2 * ARMED_MS);
}

static void
rehearse(void)
{
	start_job();
	succeed(job_command, COMMAND_MS, "the job");
	rehearsal.runs = pair_running() != NULL;
	trial_save_rehearsal(&rehearsal, sizeof rehearsal);
}

/* --- All trials --- */

/* Each death is tried without a journal, and with an old one. The third variant
 * takes turns with all else. */
static struct trial
trial_of(unsigned moment, enum machine machine, unsigned variant)
{
	static const struct trial others[] = {
		{ .age = FRESH },
		{ .age = LOST, .reflex = START },
		{ .age = OLD, .reflex = STOP },
		{ .age = HALF },
		{ .age = FRESH, .reflex = STOP },
		{ .age = OLD, .reflex = START },
		{ .age = LOST, .reflex = STOP },
	};
	struct trial t = { .age = variant == 0 ? LOST : OLD };

	if (variant == VARIANTS - 1)
		t = others[(moment + machine * 2 + (unsigned)(kind - kinds)) %
		    (sizeof others / sizeof *others)];
	t.moment = moment;
	t.machine = machine;
	t.is_at_once = (moment + variant) % 2 != 0;
	return t;
}

struct tally {
	unsigned tried, failed;
};

/* n and sample are as for trial_is_chosen. */
static void
try_trial(struct tally *t, const char *job, unsigned n, unsigned sample)
{
	static const char *const machines[] = { "adler", "falke", "admin" };
	static const char *const ages[] = { "lost", "old", "half", "fresh" };
	static const char *const reflexes[] = { "nothing", "stop", "start" };
	char name[TRIAL_NAME];

	snprintf(name, sizeof name, "%s/%u/%s/%s/%s/%s", job, trial.moment,
	    machines[trial.machine], ages[trial.age],
	    trial.is_at_once ? "at-once" : "later", reflexes[trial.reflex]);
	if (!trial_is_chosen(name, n, sample))
		return;
	t->tried++;
	t->failed += trial_play(name, run_trial) == FAILED;
}

/* Each of these reaches a safety condition, so make check has them too. */
static void
try_hard_cases(struct tally *t, const char *job)
{
	const struct rehearsal *r = &rehearsal;
	const struct trial cases[] = {
		{ r->stopped, ADMIN, FRESH, STOP, true },
		{ r->made, ADMIN, LOST, NOTHING, true },
		{ r->moments, ADMIN, HALF, STOP, true },
		{ r->made - 1, ADMIN, HALF, NOTHING, true },
		{ (r->stopped + r->made) / 2, ADMIN, LOST, START, true },
		{ r->stopped, GUARD_ON_FALKE, FRESH, NOTHING, false },
		{ r->made, GUARD_ON_ADLER, LOST, NOTHING, true },
		{ r->moments, GUARD_ON_FALKE, OLD, NOTHING, true },
	};

	if (!str_same(job, "move.replicated") &&
	    !str_same(job, "rollback.replicated"))
		return;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		trial = cases[i];
		if (has_guard == (trial.machine != ADMIN))
			try_trial(t, job, 0, 1);
	}
}

static bool
sweep(const char *job, enum machine first, enum machine last)
{
	const unsigned per_moment = (last - first + 1) * VARIANTS;
	struct tally t = { 0 };
	char name[TRIAL_NAME];

	try_hard_cases(&t, job);
	for (unsigned n = 0; n < rehearsal.moments * per_moment; n++) {
		trial = trial_of(n / per_moment + 1,
		    first + n % per_moment / VARIANTS, n % VARIANTS);
		try_trial(&t, job, n + first * SAMPLE / 4, SAMPLE);
	}
	snprintf(name, sizeof name, "%s, %s guard", job,
	    has_guard ? "with" : "without");
	trial_report(name, rehearsal.moments, t.tried, t.failed);
	return t.failed == 0;
}

static void
settle_guard(void)
{
	const struct command_run *guard = lockstep_command("guard");

	let_pass(SETTLED_MS);
	raise(SIGTERM);
	succeed(guard, COMMAND_MS, "guard");
	advice_forget_guard();
}

static bool
rehearse_afresh(const char *job)
{
	trial = (struct trial){ .age = FRESH };
	rehearsal = (struct rehearsal){ 0 };
	return trial_rehearse(job, rehearse, &rehearsal, sizeof rehearsal);
}

/* No guard has ever run for the admin machine's trials, so they come first. */
static bool
try_job(const char *job, const struct kind *k, enum storage s)
{
	bool passed;

	kind = k;
	storage = s;
	trial_prepare(k, &(struct pair_setup){ storage, true }, tick);
	if (!rehearse_afresh(job))
		return false;
	if (!rehearsal.stops)
		return true;
	passed = sweep(job, ADMIN, ADMIN);
	has_guard = true;
	trial.machine = GUARD_ON_ADLER;
	pair_automate();
	settle_guard();
	return rehearse_afresh(job) &&
	    sweep(job, GUARD_ON_ADLER, GUARD_ON_FALKE) && passed;
}

int
main(void)
{
	return trial_main(try_job);
}
