/* Runs the fake programs of a backup inside the test, since a fork costs more
 * than their work. Such a program has no process ID, so nothing can kill it.
 * The __wrap functions are linked in by ld --wrap. */
#define _GNU_SOURCE /* memfd_create, pipe2 */
#include <err.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/step/tool.h"
#include "core/base/str.h"
#include "tests/baddays/programs.h"

/* A program that takes input is a thread. No more than two run at once: borg,
 * and the host's sender. */
static struct thread {
	int pidfd; /* readable once it has ended; 0: the place is free */
	int end;   /* the other end of that pipe */
	pthread_t id;
	int (*run)(const struct sweep_call *c);
	struct sweep_call call;
	char **words;
	int status;
} threads[2];

int __real_tool_start(struct tool *t, const char *name, const char *const *argv,
    enum spawn_mode mode, struct err *err);
int __wrap_tool_start(struct tool *t, const char *name, const char *const *argv,
    enum spawn_mode mode, struct err *err);
bool __real_spawn_reap(struct spawn *s, int *status);
bool __wrap_spawn_reap(struct spawn *s, int *status);
void __real_spawn_leave(struct spawn *s);
void __wrap_spawn_leave(struct spawn *s);

static void
close_streams(const struct sweep_call *c)
{
	fclose(c->in);
	fclose(c->out);
	fclose(c->err);
}

/* --- Programs without input --- */

static FILE *
open_file(int *fd)
{
	*fd = memfd_create("output", MFD_CLOEXEC);
	return fdopen(dup(*fd), "w");
}

/* It has ended as soon as it has started, and its output is in files. */
static void
run_at_once(struct tool *t, const struct sweep_fake *f, struct sweep_call c)
{
	t->child.in = open("/dev/null", O_WRONLY | O_CLOEXEC);
	c.in = fopen("/dev/null", "re");
	c.out = open_file(&t->child.out);
	c.err = open_file(&t->child.err);
	t->status = f->run(&c);
	close_streams(&c);
	lseek(t->child.out, 0, SEEK_SET);
	lseek(t->child.err, 0, SEEK_SET);
}

/* --- Threads --- */

static struct thread *
find_thread(int pidfd)
{
	for (size_t i = 0; i < sizeof threads / sizeof *threads; i++)
		if (threads[i].pidfd == pidfd)
			return &threads[i];
	return NULL;
}

static struct thread *
thread_of(const struct spawn *s)
{
	return s->pid == 0 && s->pidfd > 0 ? find_thread(s->pidfd) : NULL;
}

/* Returns the program's end. */
static int
open_pipe(int *ours, bool program_reads)
{
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) != 0)
		err(1, "pipe");
	*ours = ends[program_reads];
	fcntl(*ours, F_SETFL, O_NONBLOCK);
	return ends[!program_reads];
}

static void *
be_program(void *arg)
{
	struct thread *p = arg;

	p->status = p->run(&p->call);
	close_streams(&p->call);
	close(p->end);
	return NULL;
}

static void
start_thread(struct tool *t, int (*run)(const struct sweep_call *c),
    struct sweep_call c)
{
	struct thread *p = find_thread(0);

	if (p == NULL)
		errx(1, "too many programs at once");
	p->words = argvcopy_new(c.words);
	c.words = (const char *const *)p->words;
	c.in = fdopen(open_pipe(&t->child.in, true), "r");
	c.out = fdopen(open_pipe(&t->child.out, false), "w");
	c.err = fdopen(open_pipe(&t->child.err, false), "w");
	p->end = open_pipe(&t->child.pidfd, false);
	p->pidfd = t->child.pidfd;
	p->run = run;
	p->call = c;
	if (pthread_create(&p->id, NULL, be_program, p) != 0)
		errx(1, "cannot start a thread");
}

static int
join(struct thread *p)
{
	pthread_join(p->id, NULL);
	argvcopy_free(p->words);
	p->pidfd = 0;
	return p->status;
}

bool
__wrap_spawn_reap(struct spawn *s, int *status)
{
	struct thread *p = thread_of(s);
	char none;

	if (p == NULL)
		return __real_spawn_reap(s, status);
	if (read(s->pidfd, &none, 1) != 0)
		return false;
	*status = join(p) << 8; /* as waitpid has it */
	spawn_close_fd(&s->pidfd);
	return true;
}

/* A thread ends once its pipes are closed. */
void
__wrap_spawn_leave(struct spawn *s)
{
	struct thread *p = thread_of(s);

	__real_spawn_leave(s);
	if (p != NULL)
		join(p);
}

/* --- Both --- */

/* For a host's program, the name is that of the host. */
int
__wrap_tool_start(struct tool *t, const char *name, const char *const *argv,
    enum spawn_mode mode, struct err *err)
{
	const struct sweep_fake *f = programs_find(argv[0]);
	const struct sweep_call c = { .host = name, .words = argv };

	if (f == NULL || str_same(argv[0], "sh"))
		return __real_tool_start(t, name, argv, mode, err);
	*t = TOOL_NONE;
	t->name = name;
	t->stall_ms = TOOL_STALL_MS;
	t->is_ssh = str_same(argv[0], "ssh");
	buf_init(&t->errors, TOOL_OUTPUT_MAX);
	if (str_same(argv[0], "env") || programs_has_word(argv, "create"))
		start_thread(t, f->run, c);
	else
		run_at_once(t, f, c);
	return 0;
}
