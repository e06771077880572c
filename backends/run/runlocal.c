/* Commands on the admin machine. Like those on hosts they outlive the console,
 * and the next one can attach to them. A command holds a lock on its output
 * file for as long as it lives. */
#include "backends/run/runlocal.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/groupdir.h"
#include "backends/os/memfile.h"
#include "backends/os/spawn.h"
#include "backends/ssh/sshbatch.h"
#include "core/base/mem.h"
#include "core/commands/argv.h"
#include "core/config/conf_print.h"

enum { POLL_MS = 50, KILLED = 128 + SIGKILL };

struct follow {
	char id[RUN_ID_MAX + 1];
	uint32_t host;
	int fd;    /* of the output; -1: it never began */
	int error; /* why it could not; 0: nobody tried */
	bool announced;
};

struct runlocal {
	struct runner base;
	const struct conf *conf;
	char *prefix;
	char **sockets; /* see runlocal_new */
	struct run_sink sink;
	struct follow *v;
	size_t n, cap;
};

static struct runlocal *
self(struct runner *r)
{
	return (struct runlocal *)(void *)r;
}

static const char *
path_of(char out[PATH_MAX], const struct runlocal *r, const char *id,
    const char *suffix)
{
	snprintf(out, PATH_MAX, "%s-run-%s%s", r->prefix, id, suffix);
	return out;
}

/* -1 if the file is missing or empty. */
static int
read_number(const struct runlocal *r, const char *id, const char *suffix)
{
	char path[PATH_MAX], text[16] = "";
	int fd = open(path_of(path, r, id, suffix),
	    O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	ssize_t n = fd >= 0 ? read(fd, text, sizeof text - 1) : -1;

	spawn_close_fd(&fd);
	return n > 0 ? (int)strtol(text, NULL, 10) : -1;
}

static bool
is_ours(const struct runlocal *r, uint32_t host, const char *id)
{
	return host < r->conf->nhosts &&
	    r->conf->hosts[host].transport != TRANSPORT_SIM && run_is_id(id);
}

static struct follow *
find(const struct runlocal *r, const char *id)
{
	for (size_t i = 0; i < r->n; i++)
		if (strcmp(r->v[i].id, id) == 0)
			return &r->v[i];
	return NULL;
}

static void
follow(struct runlocal *r, uint32_t host, const char *id, int error)
{
	struct follow *f = find(r, id);
	char path[PATH_MAX];

	if (f != NULL) {
		spawn_close_fd(&f->fd);
	} else {
		f = X_APPEND(r->v, r->n, r->cap);
	}
	*f = (struct follow){ .host = host, .fd = -1, .error = error };
	snprintf(f->id, sizeof f->id, "%s", id);
	if (error != 0)
		return;
	f->fd =
	    open(path_of(path, r, id, ""), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (f->fd < 0 && errno != ENOENT)
		f->error = errno;
}

struct launch {
	const struct conf *conf;
	const struct run *step; /* of a task; else NULL */
	void *argv;
};

/* A step reads its settings and its arguments: tui/cmd/internal/task.c. */
static int
open_input(const struct launch *l)
{
	const char *settings;

	if (l->step == NULL)
		return open("/dev/null", O_RDONLY | O_CLOEXEC);
	settings = l->step->settings != NULL ? l->step->settings :
					       conf_print_text(l->conf);
	return memfile_new((const char *[]){ settings, l->step->input, NULL });
}

/* In a child, whose descriptor after fd is the output file. */
static void
detach(void *arg, int fd)
{
	const struct launch *l = arg;
	struct stat st;

	if (fork() != 0)
		return;
	setsid();
	/* Whoever may read the output needs the process ID and the status. */
	if (fstat(fd + 1, &st) == 0 && (st.st_mode & S_IRGRP) != 0)
		umask(umask(0) & ~(mode_t)S_IRGRP);
	dup2(open_input(l), STDIN_FILENO);
	dup2(fd + 1, STDOUT_FILENO);
	dup2(fd + 1, STDERR_FILENO);
	close(fd);
	close(fd + 1);
	execv("/bin/sh", l->argv);
}

/* A listing may come before the first job has made the journal's directory. */
static void
make_parents(char *path)
{
	for (char *s = strchr(path + 1, '/'); s != NULL;
	     s = strchr(s + 1, '/')) {
		*s = '\0';
		mkdir(path, 0700);
		*s = '/';
	}
}

/* In /tmp, because a socket's path has at most 107 bytes. */
void
runlocal_begin_logins(char **sockets)
{
	char directory[] = "/tmp/xendeck-ssh-XXXXXX";

	if (*sockets == NULL || access(*sockets, W_OK) != 0)
		x_replace(sockets, mkdtemp(directory));
}

static const char *
share_logins(char out[PATH_MAX], struct runlocal *r)
{
	runlocal_begin_logins(r->sockets);
	snprintf(out, PATH_MAX, "%s=%s", SSHBATCH_DIRECTORY,
	    *r->sockets != NULL ? *r->sockets : "");
	return out;
}

/* The file may have been replaced, by another version or by a broken one. */
static const char *
own_program(char out[PATH_MAX])
{
	if (realpath("/proc/self/exe", out) == NULL)
		snprintf(out, PATH_MAX, "/proc/%ld/exe", (long)getpid());
	return out;
}

static int
op_start(struct runner *base, const struct run *run, struct mono now)
{
	static const char wrapper[] = "set -C; trap : TERM; echo $$ "
				      ">\"$0.pid\"; \"$@\"; echo $? >\"$0.rc\"";
	struct runlocal *r = self(base);
	char path[PATH_MAX], program[PATH_MAX], setting[PATH_MAX];
	const char *argv[ARGV_MAX + 7] = { "sh", "-c", wrapper, path };
	struct launch l = { r->conf, NULL, argv };
	size_t first = 4;
	struct spawn child = SPAWN_NONE;
	int fd, error = 0;

	(void)now;
	if (!is_ours(r, run->host, run->id))
		return -1;
	if (run->argv[0] != NULL && strcmp(run->argv[0], "xendeck") == 0) {
		l.step = run;
		argv[first++] = "env";
		argv[first++] = share_logins(setting, r);
	}
	for (size_t i = 0; i < ARGV_MAX && run->argv[i] != NULL; i++)
		argv[first + i] = run->argv[i];
	if (l.step != NULL)
		argv[first] = own_program(program);
	make_parents(r->prefix);
	fd = open(path_of(path, r, run->id, ""),
	    O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0640);
	if (fd >= 0)
		groupdir_share_file(fd, path);
	if (fd < 0 || flock(fd, LOCK_EX | LOCK_NB) != 0 ||
	    spawn_fork_talk(&child, detach, &l, fd, NULL) != 0)
		error = errno;
	spawn_leave(&child);
	spawn_close_fd(&fd);
	follow(r, run->host, run->id, error);
	return 0;
}

static int
op_attach(struct runner *base, uint32_t host, const char *id,
    const char *boot_id, struct mono now)
{
	(void)boot_id;
	(void)now;
	if (!is_ours(self(base), host, id))
		return -1;
	follow(self(base), host, id, 0);
	return 0;
}

static bool
is_alive(const struct follow *f)
{
	return f->fd >= 0 && flock(f->fd, LOCK_SH | LOCK_NB) != 0;
}

static int
op_cancel(struct runner *base, uint32_t host, const char *id)
{
	const struct follow *f = find(self(base), id);
	int pid =
	    f != NULL && is_alive(f) ? read_number(self(base), id, ".pid") : -1;

	(void)host;
	return pid > 1 ? kill(-pid, SIGTERM) : -1;
}

static void
op_forget(struct runner *base, uint32_t host, const char *id)
{
	char path[PATH_MAX];

	if (!is_ours(self(base), host, id))
		return;
	unlink(path_of(path, self(base), id, ".pid"));
	unlink(path_of(path, self(base), id, ".rc"));
	unlink(path_of(path, self(base), id, ""));
}

/* Returns whether more news will come. */
static bool
report(const struct runlocal *r, struct follow *f)
{
	char text[16384];
	struct run_news n = {
		.what = RUN_STARTED, .id = f->id, .host = f->host, .text = text
	};
	bool alive = is_alive(f);
	int status = read_number(r, f->id, ".rc");
	ssize_t got;

	if (f->fd < 0) {
		n.what = f->error != 0 ? RUN_GUARDED : RUN_ABSENT;
		n.why = strerror(f->error);
		r->sink.news(r->sink.arg, &n);
		return false;
	}
	if (!f->announced)
		r->sink.news(r->sink.arg, &n);
	f->announced = true;
	got = read(f->fd, text, sizeof text);
	if (got > 0) {
		n.what = RUN_OUTPUT;
		n.n = (size_t)got;
		r->sink.news(r->sink.arg, &n);
	}
	if (n.n == sizeof text || (alive && status < 0))
		return true;
	n.what = RUN_ENDED;
	n.status = status >= 0 ? status : KILLED;
	r->sink.news(r->sink.arg, &n);
	return false;
}

static void
op_tick(struct runner *base, struct mono now, struct mono *deadline)
{
	struct runlocal *r = self(base);

	for (size_t i = r->n; i-- > 0;) {
		if (report(r, &r->v[i])) {
			mono_lower(deadline, mono_add_ms(now, POLL_MS));
			continue;
		}
		spawn_close_fd(&r->v[i].fd);
		r->v[i] = r->v[--r->n];
		spawn_reap_ended();
	}
}

static void
op_free(struct runner *base)
{
	struct runlocal *r = self(base);

	for (size_t i = 0; i < r->n; i++)
		spawn_close_fd(&r->v[i].fd);
	if (r->n > 0) /* its tasks go on, and the logins end when idle */
		x_replace(r->sockets, NULL);
	x_free(r->v);
	x_free(r->prefix);
	x_free(r);
}

void
runlocal_end_logins(char **sockets)
{
	if (*sockets != NULL)
		sshbatch_close(*sockets);
	x_replace(sockets, NULL);
}

struct runner *
runlocal_new(const struct conf *conf, const char *prefix, char **sockets,
    const struct run_sink *sink)
{
	static const struct runner_ops ops = {
		.name = "local",
		.local = true,
		.start = op_start,
		.attach = op_attach,
		.cancel = op_cancel,
		.forget = op_forget,
		.tick = op_tick,
		.free = op_free,
	};
	struct runlocal *r = x_calloc(1, sizeof *r);

	*r = (struct runlocal){ .base = { &ops },
		.conf = conf,
		.prefix = x_strdup(prefix),
		.sockets = sockets,
		.sink = *sink };
	return &r->base;
}
