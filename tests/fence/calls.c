/* The outside calls of backends/fence, where the faults strike. The linker's
 * --wrap puts these functions in their place; the Makefile finds their names
 * here. No program is started. */
#define _GNU_SOURCE
#include <errno.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <syslog.h>
#include <time.h>
#include <unistd.h>

#include "backends/hosts/servercall.h"
#include "backends/journal/journal.h"
#include "backends/pool/hostcall.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "tests/fence/trial.h"

#define WRAP(name)                                                             \
	__typeof__(name) real_##name __asm__("__real_" #name);                 \
	__typeof__(name) my_##name __asm__("__wrap_" #name)

/* What _FORTIFY_SOURCE makes of syslog(). */
void my_syslog_chk(int priority, int flag, const char *fmt,
    ...) __asm__("__wrap___syslog_chk") __attribute__((format(printf, 3, 4)));
void my_syslog(int priority, const char *fmt, ...) __asm__("__wrap_syslog")
    __attribute__((format(printf, 2, 3)));

WRAP(tool_run);
WRAP(tool_status);
WRAP(tool_finish);
WRAP(tool_exists);
WRAP(tool_sleep);
WRAP(tool_check_cancel);
WRAP(hostexec_start_with);
WRAP(servercall);
WRAP(servercall_with);
WRAP(hostcall);
WRAP(journal_read_ready);
WRAP(files_read);
WRAP(files_write);
WRAP(files_try_lock);
WRAP(fsync);
WRAP(fdatasync);
WRAP(futimens);
WRAP(glob);
WRAP(fork);
WRAP(clock_gettime);

enum { LONGEST_TRIAL_MS = 4 * 3600 * 1000 };

static struct call login; /* between its start and its end */
/* Until when a child holds the handlers' two locks, and the one last taken. */
static int64_t locked_ms[2], *last_lock;

void
calls_reset(void)
{
	memset(locked_ms, 0, sizeof locked_ms);
}

/* --- Programs and operations --- */

/* Returns its exit status, or -1 if it did not end. out may be NULL. */
static int
run(struct call c, struct buf *out, int64_t stall_ms, struct err *err)
{
	enum fault fault = trial_strike(c.name, false);
	struct buf answer = BUF_INIT(WORLD_TEXT);
	int status = fault == FAULT_FAIL;

	c.out = &answer;
	world_pass(10);
	if (fault == FAULT_NONE || fault == FAULT_LOST || fault == FAULT_CANCEL)
		status = answers_give(&c);
	if (fault == FAULT_HANG)
		world_pass(stall_ms > 0 ? stall_ms : TOOL_STALL_MS);
	if (fault == FAULT_HANG || fault == FAULT_LOST)
		status =
		    err_set(err, ERR_UNREACHABLE, "%s: no progress", c.name);
	else if (my_tool_check_cancel(err) != 0)
		status = -1;
	else if (status != 0)
		err_set(err,
		    status == UNREACHABLE ? ERR_UNREACHABLE : ERR_FAILED,
		    "%s: it exited with %d", c.name, status);
	if (status >= 0 && out != NULL && answer.len > 0)
		buf_puts(out, answer.p);
	buf_free(&answer);
	trial_log("%7lld ms: %s on %s: %d\n", (long long)world->ms, c.name,
	    world_names[c.machine], status);
	if (world->on_answer != NULL)
		world->on_answer(c.name);
	return status;
}

/* A script goes by its name, and fence.sh and drbdsetup by their action. */
static struct call
call_of(const char *host, const char *const *words)
{
	struct call c = { .machine = ALPHA };

	while (c.machine < STRANGER && !str_same(world_names[c.machine], host))
		c.machine++;
	if (str_same(words[0], "env"))
		words += 2;
	if (str_same(words[0], "sh"))
		words += 3;
	if (str_same(words[0], "xendeck-fence") ||
	    str_same(words[0], "drbdsetup"))
		words++;
	c.name = str_begins(words[0], "xendeck-") ?
	    str_after(words[0], "xendeck-") :
	    words[0];
	c.words = words + 1;
	return c;
}

int
my_tool_status(const char *const *argv, struct buf *out, int64_t stall_ms,
    struct err *err)
{
	if (my_tool_check_cancel(err) != 0)
		return -1;
	return run(call_of("alpha", argv), out, stall_ms, err);
}

int
my_tool_run(const char *const *argv, const char *input, struct buf *out,
    int64_t stall_ms, struct err *err)
{
	(void)input;
	return my_tool_status(argv, out, stall_ms, err) == 0 ? 0 : -1;
}

bool
my_tool_exists(const char *name)
{
	return str_same(name, "drbdsetup");
}

int
my_hostexec_start_with(struct tool *tool, struct hostexec to,
    const char *options, const char *const *words, enum spawn_mode mode,
    struct err *err)
{
	(void)mode;
	(void)err;
	*tool = TOOL_NONE;
	login = call_of(to.host, words);
	login.network = strstr(options, "HostName=10.") != NULL;
	snprintf(world->ssh_options, WORLD_TEXT, "%s", options);
	return 0;
}

int
my_tool_finish(struct tool *t, struct buf *out, struct err *err)
{
	return run(login, out, t->stall_ms, err) == 0 ? 0 : -1;
}

const char *
my_servercall_with(struct arena *mem, struct hostexec to,
    const char *const *words, const void *input, size_t n, struct err *err)
{
	struct buf out = BUF_INIT(WORLD_TEXT);
	const char *answer = NULL;

	(void)input;
	(void)n;
	buf_puts(&out, "");
	if (my_tool_check_cancel(err) == 0 &&
	    run(call_of(to.host, words), &out, 0, err) == 0)
		answer = arena_strndup(mem, out.p, strcspn(out.p, "\n"));
	buf_free(&out);
	return answer;
}

const char *
my_servercall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return my_servercall_with(&t->mem, HOSTEXEC_OF(t, host), words, NULL, 0,
	    err);
}

const char *
my_hostcall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return my_servercall(t, host, words, err);
}

/* The child runs to its end at once. The parent's clock then goes back, and
 * finds the child's lock taken for as long as that has needed. */
pid_t
my_fork(void)
{
	int64_t ms = world->ms;
	int status = -1;
	pid_t pid = real_fork();

	if (pid == 0) {
		trial_is_child = true;
		return 0;
	}
	waitpid(pid, &status, 0);
	EXPECT(status == 0, "a child has died with status %d", status);
	*last_lock = world->ms;
	world->ms = ms;
	return pid;
}

int
my_files_try_lock(const char *directory, enum files_lock_mode mode,
    struct err *err)
{
	last_lock = &locked_ms[strstr(directory, "power-lock") != NULL];
	if (world->ms < *last_lock)
		return err_set(err, ERR_REFUSED, "%s is locked", directory);
	return real_files_try_lock(directory, mode, err);
}

/* --- Files --- */

int
my_journal_read_ready(const char *path,
    void (*fn)(void *arg, const char *key, int64_t until_ms, const char *by),
    void *arg, struct err *err)
{
	(void)err;
	EXPECT(strstr(path, WORLD_JOURNAL) != NULL, "it reads another journal");
	for (size_t i = 0; i < WORLD_NOTICES && world->notices[i].key != NULL;
	     i++)
		fn(arg, world->notices[i].key,
		    world_wall_ms() - world->ms + world->notices[i].until_ms,
		    "");
	return 0;
}

/* /proc does not fail. */
int
my_files_read(struct buf *out, const char *path, struct err *err)
{
	if (strstr(path, "/proc/") == NULL &&
	    trial_strike("files_read", true) != FAULT_NONE)
		return err_set(err, ERR_FAILED, "%s: Input/output error", path);
	return real_files_read(out, path, err);
}

int
my_files_write(const char *path, const void *data, size_t n, struct err *err)
{
	if (trial_strike("files_write", true) != FAULT_NONE)
		return err_set(err, ERR_FAILED, "%s: No space left", path);
	world->is_synced |= strstr(path, "-cutting-") != NULL;
	return real_files_write(path, data, n, err);
}

int
my_fsync(int fd)
{
	(void)fd;
	return 0;
}

int
my_fdatasync(int fd)
{
	(void)fd;
	world->is_synced = trial_strike("fdatasync", true) == FAULT_NONE;
	errno = EIO;
	return world->is_synced ? 0 : -1;
}

int
my_futimens(int fd, const struct timespec times[2])
{
	struct timespec now[2];

	(void)times;
	my_clock_gettime(CLOCK_REALTIME, &now[0]);
	now[1] = now[0];
	return real_futimens(fd, now);
}

/* The working directory stands for the root. */
int
my_glob(const char *pattern, int flags, int (*failed)(const char *, int),
    glob_t *found)
{
	return real_glob(pattern + (pattern[0] == '/'), flags, failed, found);
}

static void __attribute__((format(printf, 1, 0)))
add_to_syslog(const char *fmt, va_list ap)
{
	vsnprintf(world->syslog, WORLD_TEXT, fmt, ap);
	trial_log("syslog: %s\n", world->syslog);
}

void
my_syslog(int priority, const char *fmt, ...)
{
	va_list ap;

	(void)priority;
	va_start(ap, fmt);
	add_to_syslog(fmt, ap);
	va_end(ap);
}

void
my_syslog_chk(int priority, int flag, const char *fmt, ...)
{
	va_list ap;

	(void)priority;
	(void)flag;
	va_start(ap, fmt);
	add_to_syslog(fmt, ap);
	va_end(ap);
}

/* --- Time --- */

int
my_tool_check_cancel(struct err *err)
{
	return trial_is_cancelled() ? err_set(err, ERR_FAILED, "cancelled") : 0;
}

int
my_tool_sleep(int64_t ms, struct err *err)
{
	if (world->ms > LONGEST_TRIAL_MS) {
		trial_fail("it does not end");
		trial_disarm();
	}
	if (!trial_is_cancelled())
		world_pass(ms);
	return my_tool_check_cancel(err);
}

int
my_clock_gettime(clockid_t clock, struct timespec *now)
{
	int64_t ms =
	    clock == CLOCK_REALTIME ? world_wall_ms() : 3600000 + world->ms;

	*now = (struct timespec){ ms / 1000, ms % 1000 * 1000000 };
	return 0;
}
