/* No call of a transport waits for its peer. The peers here answer only between
 * those calls, or never, so a call that waits for one does not return, on a
 * fast machine or a slow one. tests/bench/turn.sh times the calls. */
/* tier: all */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tests/lib/sshcase.h"
#include "tests/lib/unit.h"

enum {
	TURNS = 20,   /* with a peer that never answers */
	HANG_S = 240, /* ends a test that would never end */
	CHUNK = 64 * 1024,
};

/* libssh2 1.10 forgets memory when a connection ends during its key exchange.
 */
/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
const char *__lsan_default_suppressions(void);

const char *
__lsan_default_suppressions(void)
{
	return "leak:libssh2.so\nleak:libcrypto.so\n";
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static struct sshcase the;
static char chunk[CHUNK];

/* --- A line that moves only between the transport's calls --- */

struct line {
	int listener, near, far; /* near: the transport's side */
	size_t budget;           /* of bytes that the server may still send */
};

static struct sockaddr_in
loopback(int port)
{
	return (struct sockaddr_in){ .sin_family = AF_INET,
		.sin_port = htons((uint16_t)port),
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
}

/* Returns a host that is reached through it. Free its known_hosts. */
static struct conf_host
line_open(struct line *l, size_t budget)
{
	struct sockaddr_in in = loopback(0);
	struct sshd front = the.server;
	socklen_t n = sizeof in;

	*l = (struct line){ .near = -1, .far = -1, .budget = budget };
	l->listener =
	    socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	assert_int_equal(bind(l->listener, (struct sockaddr *)&in, n), 0);
	assert_int_equal(listen(l->listener, 1), 0);
	assert_int_equal(getsockname(l->listener, (struct sockaddr *)&in, &n),
	    0);
	front.port = ntohs(in.sin_port);
	return sshcase_host_of(&the, &front);
}

/* The child processes of a transport may hold copies of the descriptors. */
static void
line_close(const struct line *l)
{
	shutdown(l->far, SHUT_RDWR);
	close(l->listener);
	close(l->near);
	close(l->far);
}

static size_t
pass(int from, int to, size_t most)
{
	ssize_t n = recv(from, chunk, most < CHUNK ? most : CHUNK,
	    MSG_DONTWAIT | MSG_PEEK);

	if (n > 0)
		n = send(to, chunk, (size_t)n, MSG_DONTWAIT | MSG_NOSIGNAL);
	return n > 0 ? (size_t)recv(from, chunk, (size_t)n, 0) : 0;
}

static void
line_turn(struct line *l, struct drive *d)
{
	struct sockaddr_in in = loopback(the.server.port);

	drive_turn(d, 1);
	if (d->down)
		fail_msg("%s: %s", d->t->ops->name, d->reason);
	if (l->near < 0) {
		l->near = accept(l->listener, NULL, NULL);
		if (l->near < 0)
			return;
		l->far = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
		assert_int_equal(connect(l->far, (struct sockaddr *)&in,
				     sizeof in),
		    0);
	}
	pass(l->near, l->far, CHUNK);
	if (l->budget > 0)
		l->budget -= pass(l->far, l->near, l->budget);
}

/* --- Tests --- */

/* Writes until the transport refuses more. Nobody reads it. */
static void
fill(struct drive *d, const struct drive_cmd *cmd)
{
	while (d->t->ops->write(cmd->c, chunk, sizeof chunk) == 0) {
		drive_turn(d, 0);
		assert_false(d->down || cmd->closed);
	}
}

static void
expect_nothing(struct drive *d)
{
	for (int i = 0; i < TURNS; i++)
		drive_turn(d, 5);
	assert_false(d->down);
}

/* Every exchange of a login and a command; then the server is gone silently. */
static void
whole_session(const struct transport_ops *ops)
{
	struct drive_cmd ended, open, late;
	struct line l;
	struct conf_host h = line_open(&l, SIZE_MAX);
	struct drive d;

	drive_open(&d, ops, &h);
	while (!d.up)
		line_turn(&l, &d);
	drive_sh(&d, &ended, "cat; seq 100000");
	drive_sh(&d, &open, "echo open; exec cat");
	assert_int_equal(drive_put(&ended, "first\n"), 0);
	assert_int_equal(drive_put(&ended, NULL), 0);
	while (!ended.closed || open.bytes == 0)
		line_turn(&l, &d);
	assert_int_equal(ended.status, 0);
	assert_memory_equal(ended.out.p, "first\n1\n", 8);

	drive_sh(&d, &late, "echo late");
	fill(&d, &open);
	ops->channel_close(open.c);
	expect_nothing(&d);
	assert_int_equal(late.bytes, 0);
	drive_close(&d);
	drive_cmd_free(&ended);
	drive_cmd_free(&open);
	drive_cmd_free(&late);
	line_close(&l);
	x_free(h.known_hosts);
}

static void
test_server_answers_between_calls(void **state)
{
	(void)state;
	for (size_t i = 0; i < 2; i++)
		whole_session(sshcase_both[i]);
}

/* Returns whether so many bytes from the server were enough to log in. */
static bool
log_in_with(const struct transport_ops *ops, size_t bytes)
{
	struct line l;
	struct conf_host h = line_open(&l, bytes);
	struct drive d;

	drive_open(&d, ops, &h);
	while (!d.up && (l.near < 0 || l.budget > 0))
		line_turn(&l, &d);
	expect_nothing(&d);
	drive_close(&d);
	line_close(&l);
	x_free(h.known_hosts);
	return d.up;
}

/* Before its greeting, and within packets all through the login. */
static void
test_server_stops_answering(void **state)
{
	(void)state;
	for (size_t i = 0; i < 2; i++)
		for (size_t n = 0; !log_in_with(sshcase_both[i], n);)
			n += 397;
}

static void
test_command_never_reads_or_ends(void **state)
{
	struct conf_host h = sshcase_host(&the, &the.server);
	struct drive_cmd cmd;
	struct drive d;

	(void)state;
	sshcase_open(&d, &transport_local, &h);
	drive_sh(&d, &cmd, "trap '' HUP TERM; echo deaf; kill -STOP $$");
	assert_true(drive_wait_bytes(&cmd, 1, SSHCASE_WAIT));
	fill(&d, &cmd);
	expect_nothing(&d);
	drive_close(&d);
	drive_cmd_free(&cmd);
}

/* Opening a FIFO without a writer hangs, as a dead file server does. */
static void
test_configuration_never_opens(void **state)
{
	struct conf_host h = sshcase_host(&the, &the.server);
	struct drive d;

	(void)state;
	h.ssh_config = sshd_path(&the.dir, "fifo");
	assert_int_equal(mkfifo(h.ssh_config, 0600), 0);
	for (size_t i = 0; i < 2; i++) {
		drive_open(&d, sshcase_both[i], &h);
		expect_nothing(&d);
		assert_false(d.up);
		drive_close(&d);
	}
	x_free(h.ssh_config);
}

static void
test_agent_never_answers(void **state)
{
	struct conf_host h = sshcase_host(&the, &the.server);
	struct sockaddr_un un = { .sun_family = AF_UNIX };
	struct pollfd agent = { socket(AF_UNIX, SOCK_STREAM, 0), POLLIN, 0 };
	char *text;
	struct drive d;

	(void)state;
	snprintf(un.sun_path, sizeof un.sun_path, "%s/agent", the.dir.path);
	assert_int_equal(bind(agent.fd, (struct sockaddr *)&un, sizeof un), 0);
	assert_int_equal(listen(agent.fd, 1), 0);
	text = x_asprintf("IdentityAgent %s\nIdentityFile none\n", un.sun_path);
	h.key = NULL;
	h.ssh_config = sshd_path(&the.dir, "agent_config");
	sshd_write(h.ssh_config, text);
	drive_open(&d, &transport_libssh2, &h);
	while (!d.down && poll(&agent, 1, 0) == 0)
		drive_turn(&d, 5);
	expect_nothing(&d);
	assert_false(d.up);
	drive_close(&d);
	close(agent.fd);
	x_free(h.ssh_config);
	x_free(text);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_server_answers_between_calls),
		cmocka_unit_test(test_server_stops_answering),
		cmocka_unit_test(test_command_never_reads_or_ends),
		cmocka_unit_test(test_configuration_never_opens),
		cmocka_unit_test(test_agent_never_answers),
	};
	int rc;

	sshcase_make(&the);
	alarm(HANG_S);
	rc = cmocka_run_group_tests(tests, NULL, NULL);
	sshcase_remove(&the);
	return rc;
}
