/* A VM's screen on this machine, over every transport: this machine as a dom0
 * whose xenstore is a directory, a small server in the place of VNC's, and
 * viewers that say much, read slowly, or leave. */
/* tier: all */
#define _GNU_SOURCE
#include <errno.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/os/tcp.h"
#include "backends/guest/vnctunnel.h"
#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/model/vmcommand.h"
#include "tests/lib/answerer.h"
#include "tests/lib/sshdom0.h"
#include "tests/lib/need.h"

enum { DOMID = 7, MEGS = 3, WAIT_MS = 3 * SSHCASE_WAIT };

struct rig {
	struct conf conf;
	struct backend *b;
	struct vnctunnels *all;
	struct vnc *v;
};

/* Who looks at it: sends made-up bytes and remembers what comes back. */
struct viewer {
	int fd;
	struct prng random;
	uint64_t left, sent_sum, heard, heard_sum;
	char piece[4096];
	size_t at, n;          /* of the piece, still to be sent */
	char greeting[16];
	bool ended;            /* the server's end has */
	int64_t slow_ms;       /* between reads */
	struct mono read_at;
};

static struct sshdom0 dom0;
static struct sshd strict;

/* --- The rig ---------------------------------------------------------------- */

static void
turn(struct rig *g)
{
	struct backend *const all[] = { g->b, vnctunnels_backend(g->all) };
	struct mono now = drive_now(), deadline = mono_add_ms(now, 5);
	struct pollset ps = { 0 };

	for (int i = 0; i < 2; i++)
		all[i]->ops->prepoll(all[i], &ps, now, &deadline);
	poll(ps.v, (nfds_t)ps.n, mono_before(now, deadline) ? 5 : 0);
	now = drive_now();
	for (int i = 0; i < 2; i++)
		all[i]->ops->postpoll(all[i], &ps, now, 0);
	pollset_free(&ps);
}

#define UNTIL(g, cond) do { \
	struct mono end_ = mono_add_ms(drive_now(), WAIT_MS); \
	while (!(cond)) { \
		if (!mono_before(drive_now(), end_)) \
			fail_msg("in vain: %s; %s", #cond, (g)->v != NULL ? \
			    (g)->v->why : ""); \
		turn(g); \
	} \
} while (0)

static void
rig_open(struct rig *g, struct sshd *s, enum transport_kind kind)
{
	memset(g, 0, sizeof *g);
	sshdom0_conf(&g->conf, &dom0, s, kind);
	g->b = sshdom0_connect(&g->conf, NULL);
	g->all = vnctunnels_new(&g->conf, &g->b, 1);
}

static void
rig_close(struct rig *g)
{
	if (g->v != NULL)
		g->v->ops->close(g->v);
	vnctunnels_backend(g->all)->ops->free(vnctunnels_backend(g->all));
	g->b->ops->free(g->b);
	conf_free(&g->conf);
}

static void
open_screen(struct rig *g)
{
	struct vnc_want w = { .domid = DOMID, .name = "web" };
	struct err err;

	if (g->v != NULL)
		g->v->ops->close(g->v);
	uuid_parse(&w.uuid, SSHDOM0_UUID);
	g->v = vnctunnels_open(g->all, &w, drive_now(), &err);
	assert_non_null(g->v);
	UNTIL(g, g->v->state != VNC_TRYING);
}

#define OPENS(g) do { \
	open_screen(g); \
	if ((g)->v->state != VNC_OPEN) \
		fail_msg("%s", (g)->v->why); \
} while (0)

#define FAILS(g, text) do { \
	open_screen(g); \
	if ((g)->v->state != VNC_FAILED || \
	    strstr((g)->v->why, text) == NULL) \
		fail_msg("not \"%s\": %s", text, (g)->v->why); \
} while (0)

/* --- Xenstore ----------------------------------------------------------------- */

static void
store(const char *key, const char *value)
{
	char path[256];

	snprintf(path, sizeof path, "%s/store/local/domain/%d/%s", dom0.dir,
	    DOMID, key);
	if (value != NULL)
		sshd_write(path, value);
	else
		unlink(path);
}

static void
store_port(int port)
{
	char text[16];

	snprintf(text, sizeof text, "%d\n", port);
	store("console/vnc-port", text);
}

static void
store_all(int port)
{
	char text[80];

	snprintf(text, sizeof text, "/vm/%s\n", SSHDOM0_UUID);
	store("vm", text);
	store("console/vnc-listen", "0.0.0.0\n");
	store("console/vnc-pass", "\n");
	store_port(port);
}

/* --- Viewers -------------------------------------------------------------------- */

static void
viewer_begin(struct viewer *w, const struct rig *g, uint64_t bytes)
{
	*w = (struct viewer){ .fd = tcp_connect("127.0.0.1", g->v->port),
		.left = bytes, .sent_sum = DRIVE_FNV_INIT,
		.heard_sum = DRIVE_FNV_INIT };
	prng_init(&w->random, bytes);
	assert_true(w->fd >= 0);
}

static void
viewer_say(struct viewer *w)
{
	while (w->left > 0 || w->n > 0) {
		ssize_t n;

		if (w->n == 0) {
			w->at = 0;
			w->n = w->left < sizeof w->piece ? (size_t)w->left :
			    sizeof w->piece;
			for (size_t i = 0; i < w->n; i++)
				w->piece[i] = (char)prng_below(&w->random,
				    256);
			w->left -= w->n;
			w->sent_sum = drive_fnv(w->sent_sum, w->piece, w->n);
		}
		n = send(w->fd, w->piece + w->at, w->n, MSG_NOSIGNAL);
		if (n <= 0)
			return;
		w->at += (size_t)n;
		w->n -= (size_t)n;
		if (w->left == 0 && w->n == 0)
			shutdown(w->fd, SHUT_WR);
	}
}

static void
viewer_hear(struct viewer *w)
{
	const size_t head = strlen(ANSWERER_GREETING);
	char bytes[32768];
	ssize_t n;

	if (!mono_reached(w->read_at, drive_now()))
		return;
	w->read_at = mono_add_ms(drive_now(), w->slow_ms);
	n = read(w->fd, bytes, sizeof bytes);
	if (n < 0 && errno == EAGAIN)
		return;
	w->ended = n <= 0;
	for (ssize_t i = 0; i < n; i++, w->heard++)
		if (w->heard < head)
			w->greeting[w->heard] = bytes[i];
		else
			w->heard_sum = drive_fnv(w->heard_sum, &bytes[i], 1);
}

static bool
viewer_done(struct viewer *w)
{
	viewer_say(w);
	viewer_hear(w);
	return w->ended;
}

static void
viewer_end(struct viewer *w, uint64_t bytes)
{
	assert_string_equal(w->greeting, ANSWERER_GREETING);
	assert_int_equal(w->heard, bytes + strlen(ANSWERER_GREETING));
	assert_true(w->heard_sum == w->sent_sum);
	close(w->fd);
}

/* --- What it must do over every transport -------------------------------------- */

static void
bytes_come_through(struct rig *g, enum answerer_how how)
{
	const uint64_t size = MEGS * 1024 * 1024;
	struct viewer a, b;
	struct answerer vnc;

	answerer_start(&vnc, how);
	store_all(vnc.port);
	OPENS(g);
	assert_false(g->v->password);
	assert_int_equal(g->v->viewers, 0);
	viewer_begin(&a, g, size);
	viewer_begin(&b, g, size / 2);
	b.slow_ms = 20; /* 1.6 MB/s at most */
	UNTIL(g, g->v->viewers == 2);
	UNTIL(g, viewer_done(&a) & viewer_done(&b));
	viewer_end(&a, size);
	viewer_end(&b, size / 2);
	UNTIL(g, g->v->viewers == 0);
	assert_string_equal(g->v->why, "");
	viewer_begin(&a, g, 0); /* and another one in turn */
	UNTIL(g, (viewer_hear(&a), a.heard > 0));
	close(a.fd); /* who just leaves */
	UNTIL(g, g->v->viewers == 0);
	answerer_stop(&vnc);
}

static void
server_hangs_up(struct rig *g)
{
	struct answerer vnc;
	struct viewer a;

	answerer_start(&vnc, ANSWERER_HANGS_UP);
	store_all(vnc.port);
	OPENS(g);
	viewer_begin(&a, g, 0);
	UNTIL(g, (viewer_hear(&a), a.ended));
	assert_string_equal(a.greeting, ANSWERER_GREETING);
	close(a.fd);
	UNTIL(g, g->v->viewers == 0);
	answerer_stop(&vnc);
}

/* The VM is rebooted: its server is another one, and the next viewer finds it. */
static void
port_changes(struct rig *g)
{
	struct answerer one, two;
	struct viewer a;

	answerer_start(&one, ANSWERER_ECHO);
	store_all(one.port);
	store("console/vnc-pass", "secret\n");
	OPENS(g);
	assert_true(g->v->password);
	answerer_stop(&one);
	answerer_start(&two, ANSWERER_ECHO);
	store_port(two.port);
	viewer_begin(&a, g, 1000);
	UNTIL(g, viewer_done(&a));
	viewer_end(&a, 1000);
	answerer_stop(&two);
	viewer_begin(&a, g, 0);
	UNTIL(g, (viewer_hear(&a), a.ended));
	assert_int_equal(a.heard, 0);
	close(a.fd);
	UNTIL(g, g->v->why[0] != '\0');
	assert_non_null(strstr(g->v->why, "nothing listens on alpha"));
	assert_int_equal(g->v->state, VNC_OPEN);
}

static void
no_server(struct rig *g)
{
	struct answerer vnc;

	answerer_start(&vnc, ANSWERER_ECHO);
	store_all(vnc.port);
	store("console/vnc-port", NULL);
	FAILS(g, "web has no VNC server");
	store_port(vnc.port);
	store("console/vnc-listen", "$(id)\n");
	FAILS(g, "reported no reachable address");
	answerer_stop(&vnc);
	store("console/vnc-listen", "127.0.0.1\n");
	FAILS(g, "has its device model crashed?");
}

static void
each_transport(void (*test)(struct rig *g))
{
	static const enum transport_kind kinds[] = { TRANSPORT_LOCAL,
		TRANSPORT_LIBSSH2, TRANSPORT_OPENSSH };

	for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
		struct rig g;

		rig_open(&g, &dom0.server, kinds[k]);
		test(&g);
		rig_close(&g);
	}
}

static void
quick_bytes(struct rig *g)
{
	bytes_come_through(g, ANSWERER_ECHO);
}

static void
slow_bytes(struct rig *g)
{
	bytes_come_through(g, ANSWERER_SLOW);
}

static void
test_bytes(void **state)
{
	(void)state;
	each_transport(quick_bytes);
}

static void
test_slow_server(void **state)
{
	(void)state;
	each_transport(slow_bytes);
}

static void
test_hangs_up(void **state)
{
	(void)state;
	each_transport(server_hangs_up);
}

static void
test_port_changes(void **state)
{
	(void)state;
	each_transport(port_changes);
}

static void
test_no_server(void **state)
{
	(void)state;
	each_transport(no_server);
}

/* --- Over ssh ------------------------------------------------------------------- */

static const enum transport_kind remote[] = { TRANSPORT_LIBSSH2,
	TRANSPORT_OPENSSH };

static void
test_forbidden(void **state)
{
	struct answerer vnc;

	(void)state;
	answerer_start(&vnc, ANSWERER_ECHO);
	store_all(vnc.port);
	for (size_t k = 0; k < 2; k++) {
		struct rig g;

		rig_open(&g, &strict, remote[k]);
		FAILS(&g, "refuses to forward that port: see "
		    "AllowTcpForwarding");
		assert_true(sshdom0_is_up(g.b, 0));
		rig_close(&g);
	}
	answerer_stop(&vnc);
}

static void
test_lost_link(void **state)
{
	struct answerer vnc;

	(void)state;
	answerer_start(&vnc, ANSWERER_ECHO);
	store_all(vnc.port);
	for (size_t k = 0; k < 2; k++) {
		struct viewer a;
		struct rig g;

		rig_open(&g, &dom0.server, remote[k]);
		OPENS(&g);
		viewer_begin(&a, &g, 0);
		UNTIL(&g, (viewer_hear(&a), a.heard > 0));
		sshd_signal(&dom0.server, SIGKILL);
		UNTIL(&g, (viewer_hear(&a), a.ended));
		close(a.fd);
		UNTIL(&g, g.v->why[0] != '\0');
		assert_non_null(strstr(g.v->why, "connection to alpha is lost"));
		/* The next one waits until the host is connected again. */
		viewer_begin(&a, &g, 1000);
		UNTIL(&g, viewer_done(&a));
		viewer_end(&a, 1000);
		rig_close(&g);
	}
	answerer_stop(&vnc);
}

/* --- Whoever else is here ---------------------------------------------------------- */

static void
test_stranger(void **state)
{
	enum { NOBODY = 65534 };
	struct answerer vnc;
	struct rig g;
	int status = -1;
	pid_t pid;

	(void)state;
	need(getuid() == 0, "root");
	answerer_start(&vnc, ANSWERER_ECHO);
	store_all(vnc.port);
	rig_open(&g, &dom0.server, TRANSPORT_LOCAL);
	OPENS(&g);
	pid = fork();
	if (pid == 0) {
		char b;
		int fd;

		if (setuid(NOBODY) != 0)
			_exit(2);
		fd = tcp_connect("127.0.0.1", g.v->port);
		poll(&(struct pollfd){ fd, POLLIN, 0 }, 1, WAIT_MS);
		_exit(read(fd, &b, 1) > 0);
	}
	UNTIL(&g, waitpid(pid, &status, WNOHANG) == pid);
	assert_int_equal(status, 0);
	assert_non_null(strstr(g.v->why, "local user 65534 was denied access "
	    "to the screen of"));
	assert_int_equal(g.v->viewers, 0);
	rig_close(&g);
	answerer_stop(&vnc);
}

/* What somebody says who has hung up already is not his to say either: the
 * kernel shows such sockets as root's. */
static void
test_stranger_in_passing(void **state)
{
	enum { NOBODY = 65534, TURNS = 50, ACKED_MS = 300 };
	struct answerer vnc;
	struct rig g;
	int status = -1;
	pid_t pid;

	(void)state;
	need(getuid() == 0, "root");
	answerer_start(&vnc, ANSWERER_ECHO);
	store_all(vnc.port);
	rig_open(&g, &dom0.server, TRANSPORT_LOCAL);
	OPENS(&g);
	pid = fork();
	if (pid == 0) {
		int fd = setuid(NOBODY) == 0 ? tcp_connect("127.0.0.1",
		    g.v->port) : -1;

		poll(&(struct pollfd){ fd, POLLOUT, 0 }, 1, WAIT_MS);
		_exit(write(fd, "blind", 5) != 5);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
	poll(NULL, 0, ACKED_MS); /* from then on it is shown as root's */
	for (int i = 0; i < TURNS; i++) {
		turn(&g);
		assert_int_equal(g.v->viewers, 0);
	}
	rig_close(&g);
	answerer_stop(&vnc);
}

static void
test_viewer(void **state)
{
	const struct vmcommand_about about = { "web", "alpha", NULL, NULL, NULL };
	struct answerer vnc;
	struct err err;
	struct rig g;

	(void)state;
	answerer_start(&vnc, ANSWERER_ECHO);
	store_all(vnc.port);
	rig_open(&g, &dom0.server, TRANSPORT_LOCAL);
	OPENS(&g);
	assert_int_equal(g.v->ops->view(g.v, "sh -c 'exec sleep 100 {port}'",
	    &about, &err), 0);
	assert_string_equal(g.v->viewer, "sh");
	/* Another in its place; it has no terminal to write on. */
	assert_int_equal(g.v->ops->view(g.v, "sh -c 'echo one; (: >/dev/tty) || "
	    "echo \"no {port}\"; exit 3'", &about, &err), 0);
	UNTIL(&g, g.v->viewer == NULL);
	assert_non_null(strstr(g.v->viewer_end, "sh failed: no "));
	assert_int_equal(g.v->ops->view(g.v, "no-such-viewer {port}", &about,
	    &err), -1);
	assert_non_null(strstr(err.msg, "no program no-such-viewer"));
	rig_close(&g);
	answerer_stop(&vnc);
}

/* --- main ----------------------------------------------------------------------- */

static void
make_tools(void)
{
	assert_int_equal(sshd_sh("mkdir -p '%s/store/local/domain/%d/console'",
	    dom0.dir, DOMID), 0);
	sshdom0_write(&dom0, "bin/xenstore-read",
	    "#!/bin/sh\nexec cat '%s/store'\"$1\"\n", dom0.dir);
	sshdom0_server(&dom0, &strict, "strict", "AllowTcpForwarding no");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_bytes),
		cmocka_unit_test(test_slow_server),
		cmocka_unit_test(test_hangs_up),
		cmocka_unit_test(test_port_changes),
		cmocka_unit_test(test_no_server),
		cmocka_unit_test(test_forbidden),
		cmocka_unit_test(test_lost_link),
		cmocka_unit_test(test_stranger),
		cmocka_unit_test(test_stranger_in_passing),
		cmocka_unit_test(test_viewer),
	};
	int rc;

	sshdom0_make(&dom0);
	make_tools();
	rc = cmocka_run_group_tests(tests, NULL, NULL);
	sshd_stop(&strict);
	sshdom0_remove(&dom0);
	return rc;
}
