/* See lockstep.h. The clock, poll and fork are linked in by ld --wrap. The
 * thread that polls looks for the next one to run, and moves the clock if there
 * is none. */
#define _GNU_SOURCE /* MAP_ANONYMOUS */
#include "tests/deaths/lockstep.h"

#include <err.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "tui/call/parse.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"

enum {
	EPOCH_S = 1781618400, /* 2026-06-16 14:00 UTC */
	BOOTED_S = 86400,
	ACTORS = 32,
	CHILDREN = 32,
	WORDS = 16,
	CHORES_MS = 3000, /* the journal's writers look at the clock so often */
	NAP_US = 50,
};

/* A command; or the test itself, which is the first one. */
struct actor {
	struct command_run run;
	char line[256];
	sem_t turn, begun;
	/* What it waits for. */
	struct pollfd *fds;
	nfds_t nfds;
	const bool *flag;
	int64_t until_ms;
};

struct child {
	pid_t pid;
	int stat, syscall; /* its files in /proc */
};

static struct actor actors[ACTORS];
static size_t nactors, current;
static struct child children[CHILDREN];
static size_t nchildren;
static int64_t before_begin;
static int64_t *now_ms = &before_begin; /* shared with the children */
static bool is_child, is_held, has_ending, has_lost_power;
static pthread_t ending; /* that of the command that has just ended */
static void (*on_tick)(void);

int __real_poll(struct pollfd *v, nfds_t n, int ms);
pid_t __real_fork(void);
int __wrap_poll(struct pollfd *v, nfds_t n, int ms);
pid_t __wrap_fork(void);
int __wrap_clock_gettime(clockid_t id, struct timespec *out);

/* --- The clock --- */

void
lockstep_begin(void (*tick)(void))
{
	int64_t began_ms = *now_ms;

	now_ms = mmap(NULL, sizeof *now_ms, PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (now_ms == MAP_FAILED)
		err(1, "mmap");
	*now_ms = began_ms;
	on_tick = tick;
	is_child = false;
	nactors = 1;
	nchildren = current = 0;
	sem_init(&actors[0].turn, 0, 0);
}

int
__wrap_clock_gettime(clockid_t id, struct timespec *out)
{
	out->tv_sec =
	    (id == CLOCK_REALTIME ? EPOCH_S : BOOTED_S) + *now_ms / 1000;
	out->tv_nsec = *now_ms % 1000 * 1000000;
	return 0;
}

void
lockstep_say(const char *fmt, ...)
{
	char text[1024];

	FORMAT_ARGS(text, fmt);
	printf("[%6.1f] %s\n", (double)*now_ms / 1000, text);
}

/* --- Child processes of the commands --- */

static int
open_proc(pid_t pid, const char *name)
{
	char path[40];

	snprintf(path, sizeof path, "/proc/%ld/%s", (long)pid, name);
	return open(path, O_RDONLY | O_CLOEXEC);
}

pid_t
__wrap_fork(void)
{
	pid_t pid = __real_fork();

	is_child |= pid == 0;
	if (pid <= 0 || current == 0 || is_held)
		return pid;
	if (nchildren == CHILDREN)
		errx(1, "too many child processes");
	children[nchildren++] = (struct child){ pid, open_proc(pid, "stat"),
		open_proc(pid, "syscall") };
	return pid;
}

/* As in proc(5); 'Z' if it is gone. */
static char
state_of(const struct child *c)
{
	char text[64] = "";
	const char *name_end;

	if (pread(c->stat, text, sizeof text - 1, 0) <= 0 ||
	    (name_end = strrchr(text, ')')) == NULL)
		return 'Z';
	return name_end[2];
}

/* A process has the state S already while poll still looks at its descriptors,
 * and may lose its core then. This file waits until it really sleeps. */
static bool
is_still_running(const struct child *c)
{
	char first;

	return pread(c->syscall, &first, 1, 0) == 1 && first == 'r';
}

static void
await_children(void)
{
	for (size_t i = 0; has_lost_power && i < nchildren; i++)
		if (state_of(&children[i]) != 'Z')
			kill(children[i].pid, SIGKILL);
	has_lost_power = false;
	for (size_t i = 0; i < nchildren;) {
		char state = state_of(&children[i]);

		if (state == 'Z') {
			close(children[i].stat);
			close(children[i].syscall);
			children[i] = children[--nchildren];
		} else if (state == 'S' && !is_still_running(&children[i])) {
			i++;
		} else {
			usleep(NAP_US);
		}
	}
}

static void
wake_up(int signo)
{
	(void)signo;
}

static int
poll_in_child(struct pollfd *v, nfds_t n)
{
	sigaction(SIGURG, &(struct sigaction){ .sa_handler = wake_up }, NULL);
	return __real_poll(v, n, -1);
}

/* --- Turns --- */

static bool
is_ready(const struct actor *a)
{
	if (a->run.over)
		return false;
	return *now_ms >= a->until_ms || (a->flag != NULL && *a->flag) ||
	    (a->nfds > 0 && __real_poll(a->fds, a->nfds, 0) > 0);
}

static void
pass_time(void)
{
	int64_t next_ms = (*now_ms / CHORES_MS + 1) * CHORES_MS;

	for (const struct actor *a = actors; a < actors + nactors; a++)
		if (!a->run.over && a->until_ms < next_ms)
			next_ms = a->until_ms;
	*now_ms = next_ms;
	for (size_t i = 0; next_ms % CHORES_MS == 0 && i < nchildren; i++)
		kill(children[i].pid, SIGURG);
	on_tick();
}

static size_t
find_ready(void)
{
	for (;; pass_time()) {
		await_children();
		for (size_t i = 1; i <= nactors; i++)
			if (is_ready(&actors[(current + i) % nactors]))
				return (current + i) % nactors;
	}
}

static void
await_post(sem_t *s)
{
	while (sem_wait(s) != 0)
		continue;
}

/* A thread that begins or ends uses the allocator. The sanitizer's lock on that
 * would stay taken in a child that is forked meanwhile. */
static void
await_turn(struct actor *a)
{
	await_post(&a->turn);
	if (has_ending && pthread_join(ending, NULL) != 0)
		errx(1, "cannot end a thread");
	has_ending = false;
}

static void
pass_turn(void)
{
	current = find_ready();
	sem_post(&actors[current].turn);
}

void
lockstep_hold(void)
{
	is_held = true;
}

void
lockstep_release(void)
{
	is_held = false;
}

/* A short sleep waits for a child. */
static int
poll_while_held(struct pollfd *v, nfds_t n, int ms)
{
	enum { SHORT_MS = 10 };

	if (n > 0)
		return __real_poll(v, n, ms);
	if (ms <= SHORT_MS)
		return usleep(NAP_US);
	*now_ms += ms;
	return 0;
}

int
__wrap_poll(struct pollfd *v, nfds_t n, int ms)
{
	struct actor *a = &actors[current];

	if (is_held)
		return poll_while_held(v, n, ms);
	if (is_child)
		return poll_in_child(v, n);
	a->fds = v;
	a->nfds = n;
	a->until_ms = ms < 0 ? INT64_MAX : *now_ms + (ms > 0 ? ms : 1);
	pass_turn();
	await_turn(a);
	return __real_poll(v, n, 0);
}

bool
lockstep_await(const bool *flag, int64_t ms)
{
	actors[0].flag = flag;
	actors[0].until_ms = *now_ms + ms;
	pass_turn();
	await_turn(&actors[0]);
	return *flag;
}

const struct command_run *
lockstep_current(void)
{
	return current > 0 ? &actors[current].run : NULL;
}

/* The children go with the next turn, as the command that has this one may
 * still write to them. */
void
lockstep_cut_power(void)
{
	for (struct actor *a = actors + 1; a < actors + nactors; a++)
		if (!a->run.over)
			a->run = (struct command_run){ true, -1 };
	has_lost_power = true;
}

void
lockstep_skip(int64_t ms)
{
	nactors = 1;
	*now_ms += ms;
	on_tick();
}

/* --- Commands --- */

static int
dispatch(char *line)
{
	const struct verb_ctx ctx = {
		.demo = true, .pair = true, .sandbox = true
	};
	struct words typed = { 0 };
	struct verb_call call;
	int status;

	while (*line != '\0')
		words_append(&typed, str_cut_word(&line));
	if (parse_line(&call, nouns, &typed, NULL) != 0)
		errx(1, "there is no such command");
	status = verb_dispatch(&ctx, &call);
	verb_call_free(&call);
	words_free(&typed);
	return status;
}

static void *
act(void *arg)
{
	struct actor *a = arg;
	char *words;

	sem_post(&a->begun);
	await_turn(a);
	words = x_strdup(a->line);
	lockstep_say("$ xendeck %s", a->line);
	a->run.status = dispatch(words);
	a->run.over = true;
	lockstep_say("exit code %d of %s", a->run.status, a->line);
	x_free(words);
	ending = pthread_self();
	has_ending = true;
	pass_turn();
	return NULL;
}

const struct command_run *
lockstep_command(const char *fmt, ...)
{
	struct actor *a = &actors[nactors];
	pthread_t thread;

	if (++nactors > ACTORS)
		errx(1, "too many commands");
	*a = (struct actor){ .until_ms = *now_ms };
	FORMAT_ARGS(a->line, fmt);
	sem_init(&a->turn, 0, 0);
	sem_init(&a->begun, 0, 0);
	if (pthread_create(&thread, NULL, act, a) != 0)
		errx(1, "cannot start a thread");
	await_post(&a->begun);
	return &a->run;
}
