/* See trial.h. */
#define _GNU_SOURCE /* sched_setaffinity */
#include "tests/deaths/trial.h"

#include <err.h>
#include <fnmatch.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/format.h"
#include "core/base/mem.h"
#include "tests/lib/need.h"

enum { TRIAL_CPU_S = 60 };

#define SANDBOX  "/xendeck/sandbox"
#define PREPARED "before"

static char *top;
static int report;            /* the test's own output */
static unsigned sample_shift; /* so that jobs differ in their samples */
static enum result passed_as;
static void (*on_tick)(void);

/* No real machine loses its power. */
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

/* --- In a story --- */

void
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

void
succeed(const struct command_run *run, int64_t limit_ms, const char *what)
{
	expect(lockstep_await(&run->over, limit_ms), "%s takes too long", what);
	expect(run->status == 0, "%s fails", what);
}

void
trial_pass_as(enum result result)
{
	passed_as = result;
}

void
trial_save_rehearsal(const void *data, size_t size)
{
	expect(files_write("rehearsal", data, size, NULL) == 0,
	    "cannot save the rehearsal");
}

static void
copy_file(const char *to, const char *from, const char *name)
{
	char *source = x_asprintf("%s%s", from, name);
	char *target = x_asprintf("%s%s", to, name);
	struct buf data = BUF_INIT(BUF_UNLIMITED);
	struct err e;

	if (access(source, F_OK) == 0 &&
	    (files_read(&data, source, &e) != 0 ||
		files_write(target, data.p, data.len, &e) != 0))
		errx(1, "%s", e.msg);
	buf_free(&data);
	x_free(source);
	x_free(target);
}

void
trial_copy_state(const char *to, const char *from, bool with_journal)
{
	char *sandbox = x_asprintf("%s" SANDBOX, to);
	struct err e;

	if (files_remove_tree(to, &e) != 0 ||
	    files_make_directories(sandbox, &e) != 0)
		errx(1, "%s", e.msg);
	x_free(sandbox);
	copy_file(to, from, SANDBOX "/xendeck.conf");
	if (!with_journal)
		return;
	copy_file(to, from, TRIAL_JOURNAL);
	copy_file(to, from, TRIAL_JOURNAL "-wal");
}

void
trial_use_state(const char *folder)
{
	char *path = x_asprintf("%s/%s", top, folder);

	setenv("XDG_STATE_HOME", path, 1);
	x_free(path);
}

/* --- In a job's process --- */

/* The commands print into the file log. */
static void
begin_story(const char *folder)
{
	trial_use_state(folder);
	if (freopen("log", "w", stdout) == NULL)
		err(1, "log");
	setvbuf(stdout, NULL, _IONBF, 0);
	dup2(STDOUT_FILENO, STDERR_FILENO);
	lockstep_begin(on_tick);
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

enum result
trial_play(const char *name, void (*story)(void))
{
	enum result result;
	pid_t pid;

	trial_copy_state(TRIAL_STATE, PREPARED, true);
	if ((pid = fork()) == 0) {
		setrlimit(RLIMIT_CPU,
		    &(struct rlimit){ TRIAL_CPU_S, TRIAL_CPU_S });
		begin_story(TRIAL_STATE);
		story();
		_exit((int)passed_as);
	}
	result = await_result(pid);
	show_log(name, result);
	return result;
}

bool
trial_rehearse(const char *job, void (*story)(void), void *saved, size_t size)
{
	struct buf data = BUF_INIT(BUF_UNLIMITED);
	bool passed = trial_play(job, story) != FAILED &&
	    files_read(&data, "rehearsal", NULL) == 0 && data.len == size;

	if (passed)
		memcpy(saved, data.p, size);
	buf_free(&data);
	return passed;
}

bool
trial_is_chosen(const char *name, unsigned n, unsigned sample)
{
	const char *pattern = getenv("DEATHS");

	if (pattern != NULL)
		return fnmatch(pattern, name, 0) == 0;
	return exhaustive() || (n + sample_shift) % sample == 0;
}

void
trial_report(const char *job, unsigned moments, unsigned tried, unsigned failed)
{
	dprintf(report, "%s: %u moments, %u trials, %u failed\n", job, moments,
	    tried, failed);
}

/* carry-on stands in for a console that has seen both hosts. */
void
trial_prepare(const struct kind *k, const struct pair_setup *setup,
    void (*tick)(void))
{
	on_tick = tick;
	files_remove_tree(PREPARED, NULL);
	begin_story(PREPARED);
	pair_begin(setup);
	succeed(lockstep_command("carry-on"), COMMAND_MS,
	    "a look at the hosts");
	if (k->before != NULL)
		succeed(kind_command(k->before), COMMAND_MS, k->before);
	if (k->flees)
		succeed(kind_command("backup create VM"), COMMAND_MS,
		    "a second backup");
	if (k->undoes != NULL) {
		pair_allow_rewind();
		succeed(kind_command(k->undoes), COMMAND_MS, k->undoes);
	}
}

/* --- All jobs --- */

/* The pattern's first part is about the job. */
static bool
may_be_chosen(const char *job)
{
	const char *pattern = getenv("DEATHS");
	char first[TRIAL_NAME];

	if (pattern == NULL)
		return true;
	snprintf(first, sizeof first, "%.*s", (int)strcspn(pattern, "/"),
	    pattern);
	return fnmatch(first, job, 0) == 0;
}

static bool
try_apart(bool (*try_job)(const char *, const struct kind *, enum storage),
    const struct kind *k, enum storage storage)
{
	static const char *const names[] = { "replicated", "mirrored",
		"shared" };
	char job[TRIAL_NAME / 2];
	enum result result;
	pid_t pid;

	snprintf(job, sizeof job, "%s.%s", k->name, names[storage]);
	if ((k->storages & 1U << storage) == 0 || !may_be_chosen(job))
		return true;
	sample_shift = (unsigned)(k - kinds) * 5 + storage * 11;
	if ((pid = fork()) == 0)
		_exit(try_job(job, k, storage) ? PASSED : TRIAL_FAILED);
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
trial_main(bool (*try_job)(const char *job, const struct kind *k,
    enum storage s))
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
	setenv("XENDECK_CLOCK", "trial=0", 1);
	for (const struct kind *k = kinds; k->name != NULL; k++)
		for (enum storage s = REPLICATED; s <= SHARED; s++)
			passed &= try_apart(try_job, k, s);
	files_remove_tree(top, NULL);
	x_free(top);
	return !passed;
}
