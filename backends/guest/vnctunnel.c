/* See core/xen/vnc.h. A port is opened first, then a connection without a viewer
 * finds out whether it leads to a VNC server, so that an operator is told what is
 * wrong before a viewer shows him an empty window. Each viewer asks anew where
 * the server is: a VM that was rebooted or migrated has another one. */
#include "backends/guest/vnctunnel.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/os/spawn.h"
#include "backends/os/tcp.h"
#include "backends/os/tcpowner.h"
#include "backends/guest/vncconn.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/model/vmcommand.h"
#include "core/xen/vncway.h"

enum {
	VIEWERS_MAX = 8,
	/* Those that viewers call by a display's number come first. */
	PORT_FIRST = 5901, PORT_LAST = 5999,
	SAID_MAX = 512,
};

struct tunnel {
	struct vnc vnc;
	struct vnctunnels *all;
	struct tunnel *next;
	struct vnc_want where;
	char *name;
	int listener;
	size_t slot;
	struct vnclines lines;
	struct vncconn *trial;  /* NULL: it is known whether it works */
	struct vncconn *conns[VIEWERS_MAX]; /* the first vnc.viewers */
	struct spawn viewer;
	char program[64];
	char said[SAID_MAX];    /* the end of what that wrote */
	size_t nsaid;
};

struct vnctunnels {
	struct backend base;
	const struct conf *conf;
	struct backend *backends[VNCLINES_BACKENDS];
	struct tunnel *first;
};

static struct tunnel *
self(struct vnc *v)
{
	return (struct tunnel *)(void *)v;
}

/* --- The program that shows it --------------------------------------------------- */

static void
read_viewer(struct tunnel *t)
{
	char bytes[4096];
	ssize_t n;

	while (t->viewer.out >= 0 &&
	    (n = read(t->viewer.out, bytes, sizeof bytes)) != -1) {
		size_t k = (size_t)n < SAID_MAX / 2 ? (size_t)n : SAID_MAX / 2;

		if (n == 0) {
			spawn_close_fd(&t->viewer.out);
			break;
		}
		if (t->nsaid + k > SAID_MAX) {
			memmove(t->said, t->said + t->nsaid - SAID_MAX / 2,
			    SAID_MAX / 2);
			t->nsaid = SAID_MAX / 2;
		}
		memcpy(t->said + t->nsaid, bytes + n - k, k);
		t->nsaid += k;
	}
}

/* Its last line that says anything. */
static void
last_words(struct tunnel *t, char *out, size_t size)
{
	size_t end = t->nsaid, from;

	while (end > 0 && (unsigned char)t->said[end - 1] <= ' ')
		end--;
	for (from = end; from > 0 && t->said[from - 1] != '\n';)
		from--;
	utf8_clean(out, size, t->said + from, end - from);
}

static void
serve_viewer(struct tunnel *t)
{
	char words[120];
	int status;

	if (t->vnc.viewer == NULL)
		return;
	read_viewer(t);
	if (!spawn_reap(&t->viewer, &status))
		return;
	read_viewer(t);
	spawn_close_fd(&t->viewer.out);
	last_words(t, words, sizeof words);
	if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
		snprintf(t->vnc.viewer_end, sizeof t->vnc.viewer_end, "%s "
		    "failed%s%s", t->program, words[0] != '\0' ? ": " : "",
		    words);
	t->vnc.viewer = NULL;
	t->vnc.changes++;
}

/* The first whose program is there. */
static const char *
any_viewer(void)
{
	for (size_t i = 0; vncway_viewers[i] != NULL; i++) {
		char *program = x_strndup(vncway_viewers[i],
		    strcspn(vncway_viewers[i], " "));
		bool there = spawn_which(program);

		x_free(program);
		if (there)
			return vncway_viewers[i];
	}
	return NULL;
}

static int
tunnel_view(struct vnc *v, const char *command,
    const struct vmcommand_about *about, struct err *err)
{
	struct tunnel *t = self(v);
	struct vmcommand_about with = *about;
	struct vmcommand words;
	char port[8];

	*err = (struct err){ 0 };
	if (command == NULL && (command = any_viewer()) == NULL)
		return -1;
	snprintf(port, sizeof port, "%d", v->port);
	with.port = port;
	if (vmcommand_make(&words, command, &with, err) != 0)
		return err_prefix(err, "vnc_viewer: ");
	if (strchr(words.argv[0], '/') == NULL && !spawn_which(words.argv[0]))
		return err_set(err, ERR_FAILED, "vnc_viewer: there is no "
		    "program %.80s here", words.argv[0]);
	if (v->viewer != NULL)
		spawn_end(&t->viewer);
	v->viewer = NULL;
	if (spawn_exec(&t->viewer, words.argv, SPAWN_QUIET, err) != 0)
		return -1;
	snprintf(t->program, sizeof t->program, "%s",
	    strrchr(words.argv[0], '/') != NULL ?
	    strrchr(words.argv[0], '/') + 1 : words.argv[0]);
	t->nsaid = 0;
	v->viewer = t->program;
	v->viewer_end[0] = '\0';
	v->changes++;
	return 0;
}

/* --- Connections -------------------------------------------------------------------- */

static void
complain(struct tunnel *t, const char *why)
{
	if (why == NULL)
		return;
	snprintf(t->vnc.why, sizeof t->vnc.why, "%s", why);
	t->vnc.failures++;
	t->vnc.changes++;
}

static void
shut(struct tunnel *t)
{
	if (t->trial != NULL)
		vncconn_free(t->trial);
	t->trial = NULL;
	while (t->vnc.viewers > 0)
		vncconn_free(t->conns[--t->vnc.viewers]);
	vnclines_free(&t->lines);
	spawn_close_fd(&t->listener);
}

static bool
may_come_in(struct tunnel *t, int fd)
{
	uid_t uid = 0;
	int rc = tcpowner_of(fd, &uid);
	char why[200];

	if (rc > 0 && tcpowner_is_us(uid))
		return true;
	if (rc > 0)
		snprintf(why, sizeof why, "local user %u was denied access to "
		    "the screen of %.100s", (unsigned)uid, t->name);
	else
		snprintf(why, sizeof why, "cannot accept viewers: "
		    "/proc/net/tcp, which identifies their user, is "
		    "unreadable");
	if (rc != 0)
		complain(t, why);
	return false;
}

static void
let_in(struct tunnel *t, struct mono now)
{
	int fd;

	while (t->vnc.viewers < VIEWERS_MAX &&
	    (fd = tcp_accept(t->listener)) >= 0) {
		if (!may_come_in(t, fd)) {
			close(fd);
			continue;
		}
		t->conns[t->vnc.viewers++] = vncconn_new(fd, &t->where,
		    &t->lines, t->all->conf, now);
		t->vnc.served++;
		t->vnc.changes++;
	}
}

static void
serve_conns(struct tunnel *t, const struct pollset *ps, struct mono now)
{
	for (size_t i = 0; i < t->vnc.viewers;) {
		struct vncconn *c = t->conns[i];

		if (vncconn_postpoll(c, ps, now)) {
			i++;
			continue;
		}
		complain(t, vncconn_why(c));
		vncconn_free(c);
		t->conns[i] = t->conns[--t->vnc.viewers];
		t->vnc.changes++;
	}
}

static void
finish_trial(struct tunnel *t)
{
	complain(t, vncconn_why(t->trial));
	t->vnc.state = vncconn_why(t->trial) != NULL ? VNC_FAILED : VNC_OPEN;
	t->vnc.password = vncconn_place(t->trial)->password;
	vncconn_free(t->trial);
	t->trial = NULL;
	t->vnc.changes++;
	if (t->vnc.state == VNC_FAILED)
		shut(t);
}

/* --- Turns -------------------------------------------------------------------------- */

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct vnctunnels *all = (struct vnctunnels *)(void *)b;

	for (struct tunnel *t = all->first; t != NULL; t = t->next) {
		if (t->vnc.state == VNC_OPEN && t->vnc.viewers < VIEWERS_MAX)
			t->slot = pollset_add(ps, t->listener, POLLIN);
		if (t->trial != NULL)
			vncconn_prepoll(t->trial, ps, now, deadline);
		for (size_t i = 0; i < t->vnc.viewers; i++)
			vncconn_prepoll(t->conns[i], ps, now, deadline);
		if (t->vnc.viewer != NULL && t->viewer.out >= 0)
			pollset_add(ps, t->viewer.out, POLLIN);
		if (t->vnc.viewer != NULL && t->viewer.pidfd >= 0)
			pollset_add(ps, t->viewer.pidfd, POLLIN);
	}
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct vnctunnels *all = (struct vnctunnels *)(void *)b;

	(void)wall_ms;
	for (struct tunnel *t = all->first; t != NULL; t = t->next) {
		serve_viewer(t);
		serve_conns(t, ps, now);
		if (t->trial != NULL && !vncconn_postpoll(t->trial, ps, now))
			finish_trial(t);
		if (t->vnc.state == VNC_OPEN &&
		    pollset_revents(ps, t->slot, t->listener) != 0)
			let_in(t, now);
	}
}

/* --- Coming and going ----------------------------------------------------------------- */

static void
tunnel_aim(struct vnc *v, uint32_t host, uint32_t domid)
{
	struct tunnel *t = self(v);

	t->where.host = host;
	t->where.domid = domid;
}

static void
tunnel_close(struct vnc *v)
{
	struct tunnel *t = self(v), **at = &t->all->first;

	while (*at != t)
		at = &(*at)->next;
	*at = t->next;
	if (v->viewer != NULL)
		spawn_end(&t->viewer);
	shut(t);
	x_free(t->name);
	x_free(t);
}

static int
find_port(void)
{
	for (int port = PORT_FIRST; port <= PORT_LAST; port++) {
		int fd = tcp_listen(port);

		if (fd >= 0)
			return fd;
	}
	return tcp_listen(0);
}

struct vnc *
vnctunnels_open(struct vnctunnels *all, const struct vnc_want *want,
    struct mono now, struct err *err)
{
	static const struct vnc_ops ops = {
		.aim = tunnel_aim, .view = tunnel_view, .close = tunnel_close,
	};
	int fd = want->port > 0 ? tcp_listen(want->port) : find_port();
	struct tunnel *t;

	if (fd < 0) {
		err_set(err, ERR_FAILED, "port %d of this machine cannot be "
		    "used: %s", want->port, strerror(errno));
		return NULL;
	}
	t = x_calloc(1, sizeof *t);
	t->vnc.ops = &ops;
	t->vnc.port = tcp_port(fd);
	t->all = all;
	t->next = all->first;
	all->first = t;
	t->name = x_strdup(want->name);
	t->where = *want;
	t->where.name = t->name;
	t->listener = fd;
	t->viewer = SPAWN_NONE;
	for (size_t i = 0; i < VNCLINES_BACKENDS; i++)
		t->lines.backends[i] = all->backends[i];
	t->trial = vncconn_new(-1, &t->where, &t->lines, all->conf, now);
	return &t->vnc;
}

static void
free_all(struct backend *b)
{
	struct vnctunnels *all = (struct vnctunnels *)(void *)b;

	while (all->first != NULL)
		tunnel_close(&all->first->vnc);
	x_free(all);
}

struct backend *
vnctunnels_backend(struct vnctunnels *all)
{
	return &all->base;
}

struct vnctunnels *
vnctunnels_new(const struct conf *conf, struct backend *const *backends,
    size_t n)
{
	static const struct backend_ops ops = {
		.name = "vnc", .prepoll = prepoll, .postpoll = postpoll,
		.free = free_all,
	};
	struct vnctunnels *all = x_calloc(1, sizeof *all);

	all->base.ops = &ops;
	all->conf = conf;
	for (size_t i = 0; i < n && i < VNCLINES_BACKENDS; i++)
		all->backends[i] = backends[i];
	return all;
}
