/* A step's outside calls, where the faults strike. The linker's --wrap puts
 * these functions between the product's modules; the Makefile finds their names
 * here. Outside a step, they pass each call on. */
#define _GNU_SOURCE
#include <execinfo.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/hostpair.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "tests/sweep/fake.h"
#include "tests/sweep/trial.h"

WRAP(hostshell_on);
WRAP(hostshell_send);
WRAP(hostshell_line);
WRAP(hostshell_is_answering);
WRAP(hostshell_finish);
WRAP(hostshell_abandon);
WRAP(hostexec_script);
WRAP(hostexec_start);
WRAP(hostpair_line);
WRAP(spawn_exec);
WRAP(tool_read);
WRAP(tool_read_some);
WRAP(tool_write);
WRAP(tool_talk);
WRAP(tool_finish);
WRAP(tool_catch_signals);
WRAP(tool_interrupt_when);
WRAP(files_read);
WRAP(files_write);
WRAP(files_write_with);
WRAP(files_sync);
WRAP(files_make_directories);
WRAP(files_remove_tree);
WRAP(files_lock);
WRAP(files_try_lock);
WRAP(unlink);
WRAP(fsync);

#define SEPARATOR "\037" /* before each word of a line for a fake host */
#define GARBAGE   "Welcome to Debian 12\n"

enum {
	FRAMES = 64,
	LOGGED_WORD = 60,
	CHILDREN = 256,
	FILE_FAULTS = SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_KILL),
	PIPE_FAULTS =
	    FILE_FAULTS | SWEEP_BIT(SWEEP_LOST) | SWEEP_BIT(SWEEP_CANCEL),
	LIES = SWEEP_BIT(SWEEP_LIE) | SWEEP_BIT(SWEEP_GARBAGE),
};

/* A request, whose whole answer is there as soon as it is sent. */
struct hostshell {
	struct hostexec to;
	const char *const *parts;
	char *answer, *next;
	int rc;
	struct err why;
};

static struct {
	const char *name; /* NULL: this process runs no step */
	int depth;        /* of the stack below it */
	bool (*is_interrupted)(void *arg);
	void *arg;
	/* What the next program stands for; or NULL. */
	const struct sweep_call *command;
	bool is_nested; /* within a call that has had its fault */
	pid_t children[CHILDREN];
	size_t nchildren;
} step;

/* --- Where the fault strikes --- */

static bool
is_cancelled(void *arg)
{
	(void)arg;
	return trial->cancelled || trial->dead ||
	    (step.is_interrupted != NULL && step.is_interrupted(step.arg));
}

void
calls_begin_step(const char *name)
{
	void *frames[FRAMES];

	memset(&step, 0, sizeof step);
	step.name = name;
	step.depth = backtrace(frames, FRAMES) - 1;
	trial->cancelled = trial->dead = false;
	real_tool_interrupt_when(is_cancelled, NULL);
}

void
calls_end_step(void)
{
	for (size_t i = 0; i < step.nchildren; i++)
		if (waitpid(step.children[i], NULL, WNOHANG) == 0) {
			kill(step.children[i], SIGKILL);
			waitpid(step.children[i], NULL, 0);
		}
	spawn_reap_ended();
	real_tool_interrupt_when(NULL, NULL);
	step.name = NULL;
	trial->dead = false;
}

static struct site *
find_site(const char *host, const char *name, unsigned faults)
{
	struct site now = { .faults = faults };
	void *frames[FRAMES];
	int n = backtrace(frames, FRAMES) - step.depth;

	snprintf(now.name, sizeof now.name, "%s on %s in the step %s", name,
	    host != NULL ? host : "this machine", step.name);
	now.hash = hash_more(hash_more(HASH_START, now.name, strlen(now.name)),
	    frames, (size_t)n * sizeof *frames);
	for (size_t i = 0; i < trial->nsites; i++)
		if (trial->sites[i].hash == now.hash)
			return &trial->sites[i];
	if (trial->nsites == TRIAL_SITES)
		abort();
	trial->sites[trial->nsites] = now;
	return &trial->sites[trial->nsites++];
}

/* The list has blanks between its words, or is NULL. */
static bool
lists(const char *list, const char *word)
{
	for (size_t n; list != NULL && *list != '\0';
	     list += n + (list[n] == ' '))
		if ((n = strcspn(list, " ")) == strlen(word) &&
		    strncmp(list, word, n) == 0)
			return true;
	return false;
}

/* Counts a call that can have those faults, and returns the one that it has. */
static enum sweep_fault
strike(const char *host, const char *name, unsigned faults)
{
	const struct sweep *s = trial->scenario;
	struct site *site;

	if (step.name == NULL || step.is_nested)
		return SWEEP_NONE;
	if (trial->dead)
		return SWEEP_KILL;
	if (host != NULL && strcmp(host, trial->down) == 0)
		return SWEEP_DOWN;
	if (!trial->armed || trial->struck ||
	    (s->steps != NULL && !lists(s->steps, step.name)))
		return SWEEP_NONE;
	site = find_site(host, name, faults);
	if (++site->calls != trial->call || site->hash != trial->site)
		return SWEEP_NONE;
	trial_log("  FAULT: %s\n", trial->title);
	trial->struck = true;
	trial->dead = trial->fault == SWEEP_KILL;
	trial->cancelled |= trial->fault == SWEEP_CANCEL;
	if (trial->fault == SWEEP_DOWN)
		snprintf(trial->down, sizeof trial->down, "%s", host);
	return trial->fault;
}

/* The same for an operation or a program. */
static enum sweep_fault
strike_call(const struct sweep_call *c)
{
	const struct sweep *s = trial->scenario;
	enum sweep_fault fault = strike(c->host, c->words[0],
	    PIPE_FAULTS | (lists(s->trusted, c->words[0]) ? 0 : LIES) |
		(c->host != NULL ? SWEEP_BIT(SWEEP_DOWN) : 0) |
		(s->meddle != NULL ? SWEEP_BIT(SWEEP_MEDDLE) : 0));

	if (fault == SWEEP_KILL)
		return fault;
	if (c->piped != NULL && strcmp(c->piped[0], trial->down) == 0)
		fault = SWEEP_DOWN;
	trial_log("  %s:", c->host != NULL ? c->host : "here");
	for (const char *const *w = c->words; *w != NULL; w++) {
		size_t n = strcspn(*w, "\n");

		trial_log(" %.*s", n < LOGGED_WORD ? (int)n : LOGGED_WORD, *w);
	}
	trial_log("\n");
	step.is_nested = true;
	if (s->before_call != NULL)
		s->before_call(c);
	if (fault == SWEEP_MEDDLE)
		s->meddle(c);
	step.is_nested = false;
	return fault;
}

static bool
has_effect(enum sweep_fault fault)
{
	return fault == SWEEP_NONE || fault == SWEEP_LOST ||
	    fault == SWEEP_CANCEL || fault == SWEEP_MEDDLE;
}

/* Returns the status of a call that has no effect. */
static int
pretend(const struct sweep_call *c, enum sweep_fault fault)
{
	if (fault == SWEEP_GARBAGE)
		fputs(GARBAGE, c->out);
	if (fault == SWEEP_LIE || fault == SWEEP_GARBAGE)
		return 0;
	fputs(fault == SWEEP_DOWN ? "No route to host\n" : "injected failure\n",
	    c->err);
	return fault == SWEEP_DOWN ? SWEEP_UNREACHABLE : 1;
}

static const struct sweep_fake *
find_fake(const struct sweep_call *c)
{
	static const struct sweep_fake any = { "", fake_run };
	const struct sweep_fake *f = trial->scenario->fakes;

	for (; f != NULL && f->name != NULL; f++)
		if (strcmp(f->name, c->words[0]) == 0)
			return f;
	if (c->host == NULL || trial->scenario->real_hosts)
		return NULL;
	return &any;
}

/* --- Operations --- */

struct hostshell *
my_hostshell_on(struct hostexec to, const char *const *parts, struct err *err)
{
	struct hostshell *s;

	if (conf_find_host(to.conf, to.host) == CONF_NO_HOST)
		return real_hostshell_on(to, parts, err); /* which refuses */
	s = x_calloc(1, sizeof *s);
	*s = (struct hostshell){ .to = to, .parts = parts };
	return s;
}

static int
ask_real_host(const struct hostshell *s, const struct sweep_call *c,
    struct hostcall_how how)
{
	struct err why;
	struct hostshell *real = real_hostshell_on(s->to, s->parts, &why);
	const char *line;

	if (real != NULL) {
		how.insist = true;
		real_hostshell_send(real, c->words, how);
		while ((line = real_hostshell_line(real)) != NULL)
			fprintf(c->out, "%s\n", line);
		if (real_hostshell_finish(real, &why) == 0)
			return 0;
	}
	fputs(err_without(&why, c->host), c->err);
	return 1;
}

static int
operate(const struct hostshell *s, const struct sweep_call *c,
    struct hostcall_how how)
{
	const struct sweep_fake *f = find_fake(c);
	int status;

	step.is_nested = true;
	status = f != NULL ? f->run(c) : ask_real_host(s, c, how);
	step.is_nested = false;
	return status;
}

void
my_hostshell_send(struct hostshell *s, const char *const *words,
    struct hostcall_how how)
{
	char *input = x_strdup(how.input != NULL ? how.input : "");
	char *answer = NULL, *errors = NULL;
	size_t nanswer, nerrors;
	struct sweep_call c = { .host = s->to.host, .words = words };
	enum sweep_fault fault;
	int status;

	if (!how.insist && (s->rc = tool_check_cancel(&s->why)) != 0) {
		x_free(input);
		return;
	}
	fault = strike_call(&c);
	c.in = fmemopen(input, strlen(input), "r");
	c.out = open_memstream(&answer, &nanswer);
	c.err = open_memstream(&errors, &nerrors);
	status = has_effect(fault) ? operate(s, &c, how) : pretend(&c, fault);
	fclose(c.in);
	fclose(c.out);
	fclose(c.err);
	if (fault == SWEEP_LOST || status == SWEEP_UNREACHABLE)
		s->rc = err_set(&s->why, ERR_UNREACHABLE,
		    "%s: the connection was closed", c.host);
	else if (status != 0)
		s->rc = err_set(&s->why, ERR_FAILED, "%s: %.*s", c.host,
		    (int)strcspn(errors, "\n"), errors);
	else if (how.insist || (s->rc = tool_check_cancel(&s->why)) == 0)
		s->next = s->answer = x_strdup(answer);
	if (fault != SWEEP_KILL)
		trial_log("    %.*s\n",
		    (int)strcspn(s->rc != 0 ? s->why.msg : answer, "\n"),
		    s->rc != 0 ? s->why.msg : answer);
	free(answer);
	free(errors);
	x_free(input);
}

bool
my_hostshell_is_answering(const struct hostshell *s)
{
	return s->next != NULL;
}

const char *
my_hostshell_line(struct hostshell *s)
{
	if (s->next != NULL && *s->next == '\0')
		s->next = NULL;
	return strsep(&s->next, "\n");
}

void
my_hostshell_abandon(struct hostshell *s)
{
	x_free(s->answer);
	x_free(s);
}

int
my_hostshell_finish(struct hostshell *s, struct err *err)
{
	int rc = s->rc;

	if (rc != 0 && err != NULL)
		*err = s->why;
	my_hostshell_abandon(s);
	return rc;
}

/* --- Programs --- */

static char **
split_line(const char *line)
{
	char **words = argvcopy_new(TOOL_ARGV(NULL));
	char *copy = x_strdup(line + 1), *rest = copy;

	while (rest != NULL)
		words = argvcopy_add(words, strsep(&rest, SEPARATOR));
	x_free(copy);
	return words;
}

const char *
my_hostpair_line(struct taskrun *t, const char *host, const char *const *argv,
    struct err *err)
{
	const char *line;

	if (trial->scenario->real_hosts ||
	    conf_find_host(t->conf, host) == CONF_NO_HOST)
		return real_hostpair_line(t, host, argv, err);
	for (line = taskrun_text(t, SEPARATOR "%s", host); *argv != NULL;
	     argv++)
		line = taskrun_text(t, "%s" SEPARATOR "%s", line, *argv);
	return line;
}

/* It ends without the handlers of the test, of a sanitizer and of gcov. */
static _Noreturn void
be_program(struct sweep_call c, enum sweep_fault fault, const int fds[3])
{
	sigset_t none;
	int status;

	step.name = NULL;
	setsid();
	for (int sig = 1; sig < NSIG; sig++)
		signal(sig, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	for (int i = 0; i < 3; i++)
		dup2(fds[i], i);
	syscall(SYS_close_range, 3, ~0U, 0);
	c.in = fdopen(0, "r");
	c.out = fdopen(1, "w");
	c.err = fdopen(2, "w");
	status =
	    has_effect(fault) ? find_fake(&c)->run(&c) : pretend(&c, fault);
	fflush(NULL);
	syscall(SYS_exit_group, status);
	abort();
}

static void
start_fake(struct spawn *s, const struct sweep_call *c, enum sweep_fault fault,
    enum spawn_mode mode)
{
	int in[2], out[2], err[2];
	sigset_t all, was;

	if ((mode == SPAWN_SOCKET ?
		    socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, in) :
		    pipe2(in, O_CLOEXEC)) != 0 ||
	    pipe2(out, O_CLOEXEC) != 0 || pipe2(err, O_CLOEXEC) != 0)
		abort();
	fflush(NULL);
	sigfillset(&all); /* until the child has dropped our handlers */
	sigprocmask(SIG_SETMASK, &all, &was);
	if ((s->pid = fork()) == 0)
		be_program(*c, fault,
		    (int[]){ in[0], mode == SPAWN_SOCKET ? in[0] : out[1],
			mode == SPAWN_QUIET ? out[1] : err[1] });
	sigprocmask(SIG_SETMASK, &was, NULL);
	*s = (struct spawn){ s->pid, (int)syscall(SYS_pidfd_open, s->pid, 0),
		in[1], out[0], err[0] };
	close(in[0]);
	close(out[1]);
	close(err[1]);
	fcntl(s->in, F_SETFL, O_NONBLOCK);
	fcntl(s->out, F_SETFL, O_NONBLOCK);
	fcntl(s->err, F_SETFL, O_NONBLOCK);
	if (mode == SPAWN_SOCKET) {
		close(s->out);
		s->out = s->in;
	} else if (mode == SPAWN_QUIET) {
		spawn_close_fd(&s->in);
		spawn_close_fd(&s->err);
	}
}

static int
start(struct spawn *s, const struct sweep_call *c, const char *const *argv,
    enum spawn_mode mode, struct err *err)
{
	enum sweep_fault fault = strike_call(c);

	*s = SPAWN_NONE;
	if (fault == SWEEP_KILL || fault == SWEEP_LOST)
		return err_set(err, ERR_FAILED, "cannot start %s: no memory",
		    argv[0]);
	if (!has_effect(fault) || find_fake(c) != NULL)
		start_fake(s, c, fault, mode);
	else if (real_spawn_exec(s, argv, mode, err) != 0)
		return -1;
	if (step.nchildren < CHILDREN)
		step.children[step.nchildren++] = s->pid;
	return 0;
}

/* sh -c SCRIPT LINE [LINE], with the lines of hostpair_line, counts as the
 * first line's command. */
int
my_spawn_exec(struct spawn *s, const char *const argv[], enum spawn_mode mode,
    struct err *err)
{
	struct sweep_call c = { .words = argv };
	char **first = NULL, **second = NULL;
	int rc;

	if (step.name == NULL || step.is_nested)
		return real_spawn_exec(s, argv, mode, err);
	for (const char *const *w = argv; *w != NULL; w++)
		if (**w == SEPARATOR[0])
			*(first == NULL ? &first : &second) = split_line(*w);
	if (first != NULL)
		c = (struct sweep_call){ first[0],
			(const char *const *)first + 1,
			.piped = (const char *const *)second };
	rc =
	    start(s, step.command != NULL ? step.command : &c, argv, mode, err);
	argvcopy_free(first);
	argvcopy_free(second);
	return rc;
}

/* parts: NULL for a program. */
static int
start_on_host(struct tool *tool, struct hostexec to, const char *const *parts,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	const struct sweep_call c = { .host = to.host, .words = words };
	int rc;

	step.command = &c;
	if (step.name != NULL && !step.is_nested && find_fake(&c) != NULL)
		rc = tool_start(tool, to.host, words, mode, err);
	else if (parts != NULL)
		rc = real_hostexec_script(tool, to, parts, words, mode, err);
	else
		rc = real_hostexec_start(tool, to, words, mode, err);
	step.command = NULL;
	return rc;
}

int
my_hostexec_script(struct tool *tool, struct hostexec to,
    const char *const *parts, const char *const *words, enum spawn_mode mode,
    struct err *err)
{
	return start_on_host(tool, to, parts, words, mode, err);
}

int
my_hostexec_start(struct tool *tool, struct hostexec to,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	return start_on_host(tool, to, NULL, words, mode, err);
}

/* --- Their pipes --- */

/* The program dies, or stalls: then -1. */
static int
strike_pipe(struct tool *t, enum sweep_fault fault, struct err *err)
{
	siginfo_t ended;

	if ((fault == SWEEP_FAIL || fault == SWEEP_KILL) && t->child.pid > 0) {
		spawn_kill(&t->child, SIGKILL);
		waitid(P_PID, (id_t)t->child.pid, &ended, WEXITED | WNOWAIT);
	}
	if (fault != SWEEP_LOST && fault != SWEEP_KILL)
		return 0;
	return err_set(err, ERR_UNREACHABLE, "%s: no progress", t->name);
}

static ssize_t
read_pipe(__typeof__(tool_read) *real, struct tool *t, void *data, size_t n,
    struct err *err)
{
	enum sweep_fault fault =
	    strike(NULL, "a read", PIPE_FAULTS | SWEEP_BIT(SWEEP_GARBAGE));
	ssize_t got =
	    strike_pipe(t, fault, err) == 0 ? real(t, data, n, err) : -1;

	sweep_pass(trial->scenario->read_ms);
	if (fault == SWEEP_GARBAGE && got > 0)
		*(unsigned char *)data ^= 0x80;
	return got;
}

ssize_t
my_tool_read(struct tool *t, void *data, size_t n, struct err *err)
{
	return read_pipe(real_tool_read, t, data, n, err);
}

ssize_t
my_tool_read_some(struct tool *t, void *data, size_t n, struct err *err)
{
	return read_pipe(real_tool_read_some, t, data, n, err);
}

int
my_tool_write(struct tool *t, const void *data, size_t n, struct err *err)
{
	if (strike_pipe(t, strike(NULL, "a write", PIPE_FAULTS), err) != 0)
		return -1;
	return real_tool_write(t, data, n, err);
}

/* A lost end comes after the program has done its work. */
int
my_tool_talk(struct tool *t, const char *input, struct buf *out,
    struct err *err)
{
	enum sweep_fault fault = strike(NULL, "a program's end", PIPE_FAULTS);

	if (fault == SWEEP_LOST)
		real_tool_talk(t, input, NULL, NULL);
	if (strike_pipe(t, fault, err) != 0)
		return -1;
	return real_tool_talk(t, input, out, err);
}

int
my_tool_finish(struct tool *t, struct buf *out, struct err *err)
{
	return my_tool_talk(t, NULL, out, err);
}

/* --- Files --- */

static int
strike_file(const char *name, const char *path, struct err *err)
{
	if (strike(NULL, name, FILE_FAULTS) == SWEEP_NONE)
		return 0;
	return err_set(err, ERR_FAILED, "cannot use %s: injected failure",
	    path);
}

#define FILE_CALL(name, path, ...)                                             \
	(strike_file(#name, path, err) != 0 ? -1 :                             \
					      real_##name(__VA_ARGS__, err))

int
my_files_read(struct buf *out, const char *path, struct err *err)
{
	return FILE_CALL(files_read, path, out, path);
}

int
my_files_write(const char *path, const void *data, size_t n, struct err *err)
{
	return FILE_CALL(files_write, path, path, data, n);
}

int
my_files_write_with(const char *path, void (*put)(FILE *out, const void *arg),
    const void *arg, struct err *err)
{
	return FILE_CALL(files_write_with, path, path, put, arg);
}

int
my_files_sync(const char *path, struct err *err)
{
	return FILE_CALL(files_sync, path, path);
}

int
my_files_make_directories(const char *path, struct err *err)
{
	return FILE_CALL(files_make_directories, path, path);
}

/* Nothing depends on the end of a task's own folder, so only death stops it. */
int
my_files_remove_tree(const char *path, struct err *err)
{
	if (err == NULL && !trial->dead)
		return real_files_remove_tree(path, err);
	return FILE_CALL(files_remove_tree, path, path);
}

int
my_files_lock(const char *directory, bool wait, struct err *err)
{
	return FILE_CALL(files_lock, directory, directory, wait);
}

int
my_files_try_lock(const char *directory, enum files_lock_mode mode,
    struct err *err)
{
	return FILE_CALL(files_try_lock, directory, directory, mode);
}

int
my_unlink(const char *path)
{
	return trial->dead ? 0 : real_unlink(path);
}

/* No fault cuts the power. */
int
my_fsync(int fd)
{
	(void)fd;
	return 0;
}

/* --- Signals --- */

/* SIGTERM must still end the test. */
void
my_tool_catch_signals(void)
{
	signal(SIGPIPE, SIG_IGN);
}

void
my_tool_interrupt_when(bool (*is_due)(void *arg), void *arg)
{
	step.is_interrupted = is_due;
	step.arg = arg;
}
