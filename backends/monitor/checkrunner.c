/* A TCP check of an IP address is one socket. Everything else is a process
 * group, which is killed when it hangs or floods. */
#include "backends/monitor/checkrunner.h"

#include <errno.h>
#include <netdb.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/observe/link.h"
#include "backends/os/argvcopy.h"
#include "backends/os/spawn.h"
#include "backends/os/tcp.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/textfile.h"
#include "core/base/mem.h"
#include "core/model/services.h"

/* A process takes three descriptors, of usually 1024. */
enum {
	SOCKETS_MAX = 256,
	PROCESSES_MAX = 48,
	OUTPUT_MAX = 65536,
	REAP_MS = 50
};

struct attempt {
	struct checkrun *e; /* NULL: it is over */
	struct spawn child;
	int socket;
	size_t slot; /* of the socket */
	struct mono deadline;
	struct buf out, err;
};

struct checkrunner {
	struct backend base;
	checkrun_done *done;
	void *arg;
	struct checkrun **queue;
	size_t queued, cap;
	struct attempt running[SOCKETS_MAX];
	size_t n, processes;
};

static void
release(struct attempt *a)
{
	spawn_end(&a->child);
	spawn_close_fd(&a->socket);
	buf_free(&a->out);
	buf_free(&a->err);
	checkrun_free(a->e);
	a->e = NULL;
}

static void
finish(struct checkrunner *all, struct attempt *a, int status)
{
	const struct buf *b = a->out.len > 0 ? &a->out : &a->err;

	all->done(all->arg, a->e, status, b->p, b->len);
	release(a);
}

__attribute__((format(printf, 4, 5))) static void
finish_with(struct checkrunner *all, struct attempt *a, int status,
    const char *fmt, ...)
{
	char text[512];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	buf_clear(&a->out);
	buf_puts(&a->out, text);
	finish(all, a, status);
}

/* This machine's own trouble says nothing about the service. */
static int
connect_status(int error)
{
	if (error == 0)
		return SERVICE_OK;
	return error == ECONNREFUSED || error == ECONNRESET ||
		error == ETIMEDOUT || error == EHOSTUNREACH ?
	    SERVICE_CRITICAL :
	    SERVICE_UNKNOWN;
}

static void
finish_connect(struct checkrunner *all, struct attempt *a, int error)
{
	finish_with(all, a, connect_status(error), "port %d: %s", a->e->port,
	    error == 0 ? "open" : strerror(error));
}

/* In a child, because the resolver blocks. */
static void
connect_by_name(void *arg, int fd)
{
	const struct checkrun *e = arg;
	struct addrinfo *list;
	char port[16];
	int error;

	snprintf(port, sizeof port, "%d", e->port);
	error = getaddrinfo(e->address, port,
	    &(struct addrinfo){ .ai_socktype = SOCK_STREAM }, &list);
	if (error != 0) {
		dprintf(fd, "cannot resolve %s: %s", e->address,
		    gai_strerror(error));
		_exit(SERVICE_UNKNOWN);
	}
	for (error = ENETUNREACH; list != NULL && error != 0;
	     list = list->ai_next) {
		int s = socket(list->ai_family, SOCK_STREAM, 0);

		if (s >= 0 && connect(s, list->ai_addr, list->ai_addrlen) == 0)
			error = 0;
		else if (connect_status(error) == SERVICE_UNKNOWN)
			error = errno;
	}
	dprintf(fd, "port %d: %s", e->port,
	    error == 0 ? "open" : strerror(error));
	_exit(connect_status(error));
}

int
checkrunner_put_input(struct buf *out, const struct checkrun *e,
    struct err *err)
{
	enum { SECRET_MAX = 4096 };
	struct arena mem = { NULL };
	int rc = 0;

	if (e->secret_file != NULL) {
		const char *secret =
		    textfile_read(&mem, e->secret_file, SECRET_MAX, NULL, err);

		if (secret == NULL)
			rc = -1;
		else
			buf_printf(out, "%.*s\n", (int)strcspn(secret, "\r\n"),
			    secret);
	}
	buf_puts(out, e->input != NULL ? e->input : "");
	arena_free(&mem);
	return rc;
}

static int
start_command(struct attempt *a, struct err *err)
{
	const struct checkrun *e = a->e;
	struct buf input = BUF_INIT(BUF_UNLIMITED);
	char **argv;
	int rc;

	if (e->login.transport == TRANSPORT_SIM)
		return err_set(err, ERR_FAILED, "%s is simulated",
		    e->login.name);
	argv = e->login.address == NULL || link_is_local(&e->login) ?
	    argvcopy_new(e->argv) :
	    sshbatch_argv(&e->login, (struct sshbatch){ 0 }, e->argv, err);
	if (argv == NULL)
		return -1;
	rc = checkrunner_put_input(&input, e, err);
	if (rc == 0)
		rc = spawn_exec(&a->child, (const char *const *)argv,
		    SPAWN_PIPES, err);
	argvcopy_free(argv);
	if (rc == 0 && input.len > 0) /* it fits into the pipe */
		spawn_tell(a->child.in, input.p, input.len);
	buf_free(&input);
	spawn_close_fd(&a->child.in);
	return rc;
}

/* False: it has to wait. */
static bool
start(struct checkrunner *all, struct checkrun *e, struct mono now)
{
	struct attempt *a = &all->running[all->n];
	struct err err;

	if (all->n == SOCKETS_MAX)
		return false;
	*a = (struct attempt){ e, SPAWN_NONE, -1,
		.deadline = mono_add_ms(now, e->timeout_ms) };
	buf_init(&a->out, OUTPUT_MAX);
	buf_init(&a->err, OUTPUT_MAX);
	if (e->argc == 0 &&
	    (a->socket = tcp_connect(e->address, e->port)) >= 0) {
		all->n++;
	} else if (e->argc == 0 && errno != EADDRNOTAVAIL) {
		finish_connect(all, a, errno);
	} else if (all->processes >= PROCESSES_MAX) {
		return false;
	} else if ((e->argc == 0 ?
			   spawn_fork(&a->child, connect_by_name, e, &err) :
			   start_command(a, &err)) == 0) {
		all->n++;
		all->processes++;
	} else {
		finish_with(all, a, CHECKRUN_BROKEN, "%s", err.msg);
	}
	return true;
}

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct checkrunner *all = (struct checkrunner *)b;
	size_t kept = 0;

	for (size_t i = 0; i < all->queued; i++)
		if (!start(all, all->queue[i], now))
			all->queue[kept++] = all->queue[i];
	all->queued = kept;
	for (struct attempt *a = all->running; a < all->running + all->n; a++) {
		mono_lower(deadline, a->deadline);
		if (a->socket >= 0) {
			a->slot = pollset_add(ps, a->socket, POLLOUT);
			continue;
		}
		pollset_add(ps, a->child.out, POLLIN);
		pollset_add(ps, a->child.err, POLLIN);
		pollset_add(ps, a->child.pidfd, POLLIN);
		if (a->child.pidfd < 0)
			mono_lower(deadline, mono_add_ms(now, REAP_MS));
	}
}

/* False: the buffer is full. */
static bool
drain(int *fd, struct buf *into)
{
	char part[4096];
	ssize_t n = 0;

	while (*fd >= 0 && (n = read(*fd, part, sizeof part)) > 0)
		if (buf_add(into, part, (size_t)n) != 0)
			return false;
	if (n == 0)
		spawn_close_fd(fd);
	return true;
}

static void
serve(struct checkrunner *all, struct attempt *a, const struct pollset *ps,
    struct mono now)
{
	int status = 0, error = 0;
	bool ended = spawn_reap(&a->child, &status);

	if (a->socket >= 0 && pollset_revents(ps, a->slot, a->socket) != 0) {
		getsockopt(a->socket, SOL_SOCKET, SO_ERROR, &error,
		    &(socklen_t){ sizeof error });
		finish_connect(all, a, error);
	} else if (!drain(&a->child.out, &a->out) ||
	    !drain(&a->child.err, &a->err)) {
		finish_with(all, a, CHECKRUN_BROKEN,
		    "cut off after %d KiB of output", OUTPUT_MAX / 1024);
	} else if (ended && WIFEXITED(status)) {
		finish(all, a, WEXITSTATUS(status));
	} else if (ended) {
		finish_with(all, a, CHECKRUN_BROKEN, "killed by signal %d",
		    WTERMSIG(status));
	} else if (mono_reached(a->deadline, now)) {
		finish_with(all, a, CHECKRUN_TIMEOUT, "timed out after %d s",
		    a->e->timeout_ms / 1000);
	}
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct checkrunner *all = (struct checkrunner *)b;
	size_t kept = 0;

	(void)wall_ms;
	spawn_reap_ended();
	all->processes = 0;
	for (struct attempt *a = all->running; a < all->running + all->n; a++) {
		serve(all, a, ps, now);
		all->processes += a->child.pid != 0;
		if (a->e != NULL)
			all->running[kept++] = *a;
	}
	all->n = kept;
}

static void
free_checkrunner(struct backend *b)
{
	struct checkrunner *all = (struct checkrunner *)b;

	for (size_t i = 0; i < all->n; i++)
		release(&all->running[i]);
	for (size_t i = 0; i < all->queued; i++)
		checkrun_free(all->queue[i]);
	x_free(all->queue);
	x_free(all);
}

struct backend *
checkrunner_new(checkrun_done *done, void *arg)
{
	static const struct backend_ops ops = { .name = "checkrunner",
		.prepoll = prepoll,
		.postpoll = postpoll,
		.free = free_checkrunner };
	struct checkrunner *all = x_calloc(1, sizeof *all);

	all->base.ops = &ops;
	all->done = done;
	all->arg = arg;
	return &all->base;
}

void
checkrunner_add(struct backend *b, struct checkrun *e)
{
	struct checkrunner *all = (struct checkrunner *)b;

	*X_APPEND(all->queue, all->queued, all->cap) = e;
}

size_t
checkrunner_count(const struct backend *b)
{
	const struct checkrunner *all = (const struct checkrunner *)b;

	return all->n + all->queued;
}
