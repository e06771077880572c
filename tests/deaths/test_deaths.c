/* Each kind of job that touches a VM, with the death of either host at each
 * moment: after each step of its plan, and whenever a domain changes. One
 * `failover` follows, with a fence or a confirmation. The VM must then run
 * once, on data that a plan has named, and be unlocked. If no whole copy is
 * left, the failover must fail.
 *
 * The commands are the real ones, with their journal, on simulated hosts.
 * DEATHS is a pattern for the names of the trials to run. With DEATHS_LOG=1,
 * those that pass show their output too. */
#define _GNU_SOURCE /* sched_setaffinity */
#include <err.h>
#include <fnmatch.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/commands/taskstep.h"
#include "core/jobs/jobs.h"
#include "tests/deaths/lockstep.h"
#include "tests/deaths/pair.h"
#include "tests/deaths/steps.h"
#include "tests/lib/need.h"

enum {
	NOTICED_MS = 8000, /* until the operator reacts to the death */
	LATE_MS = 150000,  /* or ssh and a recovery have given up */
	COMMAND_MS = 20 * 60000,
	OUTAGE_MS = 120000, /* for the failover, and the end of the job */
	TRIAL_CPU_S = 60,
	SAMPLE = 53,  /* make check runs one trial in so many */
	VARIANTS = 4, /* of each death */
	NAME = 128,
};

#define SANDBOX "xendeck/sandbox"

#define ON(storage) (1U << (storage))
#define LOCAL       (ON(REPLICATED) | ON(MIRRORED))
#define ALL         (LOCAL | ON(SHARED))

/* VM stands for the VM's name. */
static const struct kind {
	const char *name, *command;
	unsigned storages;
	const char *before;
	bool rewinds;
	const char *undoes; /* that command, which follows `before` */
} kinds[] = {
	{ "migrate", "migrate VM falke", .storages = ALL },
	{ "move", "move VM --to falke", .storages = ALL },
	{ "move-stopped", "move VM --to falke", ON(REPLICATED),
	    .before = "shutdown VM" },
	{ "evacuate", "evacuate adler", .storages = ALL },
	{ "round", "replicate VM", .storages = ON(REPLICATED) },
	{ "backup", "backup create VM", .storages = ALL },
	{ "backup-stop", "backup create VM --mode stop", .storages = ALL },
	{ "restore", "backup restore VM --stop", ALL, "backup create VM",
	    .rewinds = true },
	/* A thick snapshot ties its VM to the host, as the command warns. */
	{ "snapshot", "snapshot VM now", .storages = LOCAL },
	{ "rollback", "rollback VM old --stop", LOCAL, "snapshot VM old",
	    .rewinds = true },
	{ "undo", "rewind VM --undo", ALL, "backup create VM", true,
	    "backup restore VM --stop" },
	{ "rename", "rename VM new", .storages = ALL },
	{ "set", "set VM --memory 512M --vcpus 1", .storages = ALL },
	{ "resize", "set VM --grow-disk-by xvda=1G", .storages = ALL },
	{ "add-disk", "set VM --add-disk 1G", .storages = ALL },
	{ "reboot", "reboot VM", .storages = ALL },
	{ "reboot-cold", "reboot VM --cold", .storages = ALL },
	{ "start", "start VM", ALL, .before = "shutdown VM" },
	{ "shutdown", "shutdown VM", .storages = ALL },
	{ "save", "save VM", .storages = ALL },
	{ "resume", "restore VM", LOCAL, .before = "save VM" },
	{ "mirror", "protect VM --mirror --shared-link",
	    .storages = ON(REPLICATED) },
	{ "unmirror", "unprotect VM --mirror", .storages = ON(MIRRORED) },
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

/* The exit codes of this test's processes. */
enum result {
	PASSED,
	FAILED,
	PASSED_ANY_FATE, /* the job had ended before it could meet one */
	TRIAL_FAILED,    /* and its log was shown */
};

/* What a job does while no host dies. */
struct rehearsal {
	unsigned moments;
	bool ran, runs; /* the VM, before and after */
};

static const struct kind *kind;
static struct trial trial;
static struct rehearsal rehearsal;
static unsigned moments;
static char picture[PAIR_PICTURE];
static enum storage storage;
static bool has_job, has_died, ended_early;
static unsigned open_swaps; /* steps that replace a disk, and are not done */
static bool has_left_mirror;
static bool is_rejected; /* the replica, until the round after a way back */
static char *top;
static int report; /* the test's own output */

bool __real_jobs_take(struct jobs *j, struct job_effect *e);
bool __wrap_jobs_take(struct jobs *j, struct job_effect *e);

/* The journal's machine keeps its power. */
int
fsync(int fd)
{
	(void)fd;
	return 0;
}

int
fdatasync(int fd)
{
	return fsync(fd);
}

static void
expect(bool holds, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* Else it ends the trial's process. */
static void
expect(bool holds, const char *fmt, ...)
{
	char text[256], domains[PAIR_PICTURE];

	if (holds && pair_violation() == NULL)
		return;
	FORMAT_ARGS(text, fmt);
	pair_picture(domains);
	if (pair_violation() != NULL)
		printf("UNSAFE: %s\n", pair_violation());
	else
		printf("FAILED: %s; domains:%s\n", text, domains);
	_exit(FAILED);
}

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
start(const char *command)
{
	const char *vm = strstr(command, "VM");

	if (vm == NULL)
		return lockstep_command("%s --yes", command);
	return lockstep_command("%.*s%s%s --yes", (int)(vm - command), command,
	    pair_vm(), vm + strlen("VM"));
}

static void
succeed(const struct command_run *run, int64_t limit_ms, const char *what)
{
	expect(lockstep_await(&run->over, limit_ms), "%s takes too long", what);
	expect(run->status == 0, "%s fails", what);
}

static const struct command_run *
start_job(void)
{
	pair_picture(picture);
	has_job = true;
	if (kind->undoes != NULL)
		pair_allow_undo();
	else if (kind->rewinds)
		pair_allow_rewind();
	return start(kind->command);
}

/* Returns the process that has the job afterwards. */
static const struct command_run *
meet_fate(const struct command_run *job)
{
	lockstep_await(&(bool){ false }, NOTICED_MS);
	ended_early = job->over;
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
		succeed(lockstep_command("start %s --confirm-down %s --yes",
			    pair_vm(), pair_vm()),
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
	expect(files_write("rehearsal", &r, sizeof r, NULL) == 0,
	    "cannot save the rehearsal");
}

/* --- Processes. Each trial has its own, with a copy of the journal. --- */

static void
copy_state(void)
{
	static const char *const names[] = { "xendeck.conf", "journal.db" };
	struct buf data = BUF_INIT(BUF_UNLIMITED);
	char from[NAME], to[NAME];
	struct err e;

	if (files_remove_tree("state", &e) != 0 ||
	    files_make_directories("state/" SANDBOX, &e) != 0)
		errx(1, "%s", e.msg);
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
		snprintf(from, sizeof from, "before/" SANDBOX "/%s", names[i]);
		snprintf(to, sizeof to, "state/" SANDBOX "/%s", names[i]);
		buf_clear(&data);
		if (files_read(&data, from, &e) != 0 ||
		    files_write(to, data.p, data.len, &e) != 0)
			errx(1, "%s", e.msg);
	}
	buf_free(&data);
}

/* The commands get their state in that folder, and print into the file log. */
static void
begin_story(const char *folder)
{
	char *path = x_asprintf("%s/%s", top, folder);

	setenv("XDG_STATE_HOME", path, 1);
	x_free(path);
	if (freopen("log", "w", stdout) == NULL)
		err(1, "log");
	setvbuf(stdout, NULL, _IONBF, 0);
	dup2(STDOUT_FILENO, STDERR_FILENO);
	lockstep_begin(tick);
}

static enum result
await_result(pid_t pid)
{
	int status = 0;

	if (waitpid(pid, &status, 0) != pid)
		err(1, "waitpid");
	if (WIFEXITED(status))
		return (enum result)WEXITSTATUS(status);
	dprintf(report, "FAILED: %s\n", strsignal(WTERMSIG(status)));
	return FAILED;
}

static void
show_log(const char *name, enum result result)
{
	struct buf log = BUF_INIT(BUF_UNLIMITED);

	if (result != FAILED && getenv("DEATHS_LOG") == NULL)
		return;
	files_read(&log, "log", NULL);
	dprintf(report, "--- DEATHS=%s %s\n%s", name,
	    result == FAILED ? "FAILS" : "passed", log.len > 0 ? log.p : "");
	buf_free(&log);
}

static enum result
play(const char *name, void (*story)(void))
{
	enum result result;
	pid_t pid;

	copy_state();
	if ((pid = fork()) == 0) {
		setrlimit(RLIMIT_CPU,
		    &(struct rlimit){ TRIAL_CPU_S, TRIAL_CPU_S });
		begin_story("state");
		story();
		_exit(ended_early ? PASSED_ANY_FATE : PASSED);
	}
	result = await_result(pid);
	show_log(name, result);
	return result;
}

static bool
is_chosen(const char *name, unsigned number)
{
	const char *pattern = getenv("DEATHS");

	if (pattern != NULL)
		return fnmatch(pattern, name, 0) == 0;
	return exhaustive() ||
	    (number + (unsigned)(kind - kinds) * 5 + storage * 11) % SAMPLE ==
	    0;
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
	char name[2 * NAME];

	for (unsigned n = 0; n < rehearsal.moments * 2 * VARIANTS; n++) {
		trial = trial_of(n);
		snprintf(name, sizeof name, "%s/%u/%s/%s/%s", job, trial.moment,
		    pair_host(trial.victim),
		    trial.fenced ? "fenced" : "confirmed", fates[trial.fate]);
		if (trial.fate == WAITING)
			last = PASSED;
		if (last == PASSED_ANY_FATE || !is_chosen(name, n))
			continue;
		last = play(name, run_trial);
		tried++;
		failed += last == FAILED;
	}
	dprintf(report, "%s: %u moments, %u trials, %u failed\n", job,
	    rehearsal.moments, tried, failed);
	return failed == 0;
}

/* Leaves the hosts and the journal as the job is to find them. carry-on stands
 * in for a console that has seen both hosts. */
static void
prepare(void)
{
	files_remove_tree("before", NULL);
	begin_story("before");
	pair_begin(storage);
	succeed(lockstep_command("carry-on"), COMMAND_MS,
	    "a look at the hosts");
	if (kind->before != NULL)
		succeed(start(kind->before), COMMAND_MS, kind->before);
	if (kind->undoes != NULL) {
		pair_allow_rewind();
		succeed(start(kind->undoes), COMMAND_MS, kind->undoes);
	}
}

static bool
try_job(const char *job)
{
	struct buf saved = BUF_INIT(BUF_UNLIMITED);

	prepare();
	if (play(job, rehearse) == FAILED ||
	    files_read(&saved, "rehearsal", NULL) != 0)
		return false;
	memcpy(&rehearsal, saved.p, sizeof rehearsal);
	buf_free(&saved);
	return sweep(job);
}

/* The pattern's first part is about the job. */
static bool
may_be_chosen(const char *job)
{
	const char *pattern = getenv("DEATHS");
	char first[NAME];

	if (pattern == NULL)
		return true;
	snprintf(first, sizeof first, "%.*s", (int)strcspn(pattern, "/"),
	    pattern);
	return fnmatch(first, job, 0) == 0;
}

static bool
try_apart(void)
{
	static const char *const names[] = { "replicated", "mirrored",
		"shared" };
	enum result result;
	char job[NAME];
	pid_t pid;

	snprintf(job, sizeof job, "%s.%s", kind->name, names[storage]);
	if ((kind->storages & ON(storage)) == 0 || !may_be_chosen(job))
		return true;
	if ((pid = fork()) == 0)
		_exit(try_job(job) ? PASSED : TRIAL_FAILED);
	if ((result = await_result(pid)) == FAILED)
		show_log(job, result);
	return result == PASSED;
}

/* Only one thread or process runs at a time, and waking one on another core
 * costs more than its work. */
static void
keep_to_one_core(void)
{
	cpu_set_t cores;

	CPU_ZERO(&cores);
	CPU_SET((size_t)sched_getcpu(), &cores);
	sched_setaffinity(0, sizeof cores, &cores);
}

int
main(void)
{
	const char *tmp = getenv("TMPDIR");
	bool passed = true;

	report = dup(STDOUT_FILENO);
	top = x_asprintf("%s/deaths.XXXXXX", tmp != NULL ? tmp : "/tmp");
	if (mkdtemp(top) == NULL || chdir(top) != 0 ||
	    freopen("/dev/null", "r", stdin) == NULL)
		err(1, "%s", top);
	setenv("HOME", top, 1);
	keep_to_one_core();
	unsetenv("XENDECK_SIM_SPEED");
	for (kind = kinds; kind < kinds + sizeof kinds / sizeof *kinds; kind++)
		for (storage = REPLICATED; storage <= SHARED; storage++)
			passed &= try_apart();
	files_remove_tree(top, NULL);
	x_free(top);
	return !passed;
}
