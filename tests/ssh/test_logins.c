/* Commands beyond sshd's MaxSessions get further logins. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "backends/ssh/logins.h"
#include "core/base/mem.h"
#include "tests/lib/sshcase.h"

static struct sshcase the;
static const struct transport_ops *inner;

static struct transport *
open_logins(const struct conf_host *host, const struct transport_cb *cb,
    void *arg, struct mono now)
{
	return logins_open(inner, host, NULL, cb, arg, now);
}

static const struct transport_ops several = { .name = "logins",
	.open = open_logins };

/* Each gets its input once, and nothing of the refusals. */
static void
test_more_commands_than_sessions(void **state)
{
	enum { N = 3 };
	struct conf_host h;
	struct sshd s;

	(void)state;
	sshcase_start(&the, &s, "two", "MaxSessions 2");
	h = sshcase_host_of(&the, &s);
	for (size_t i = 0; i < 2; i++) {
		struct drive_cmd cmds[N];
		struct drive d;

		inner = sshcase_both[i];
		sshcase_open(&d, &several, &h);
		for (size_t k = 0; k < N; k++) {
			drive_sh(&d, &cmds[k], "exec cat");
			assert_int_equal(drive_put(&cmds[k], "hello\n"), 0);
		}
		for (size_t k = 0; k < N; k++)
			assert_true(drive_wait_bytes(&cmds[k], 6,
			    SSHCASE_WAIT));
		for (size_t k = 0; k < N; k++) {
			assert_int_equal(drive_put(&cmds[k], NULL), 0);
			assert_true(drive_wait(&cmds[k], SSHCASE_WAIT));
			assert_int_equal(cmds[k].status, 0);
			assert_string_equal(cmds[k].out.p, "hello\n");
			assert_int_equal(cmds[k].err.len, 0);
			drive_cmd_free(&cmds[k]);
		}
		assert_false(d.down);
		drive_close(&d);
	}
	x_free(h.known_hosts);
	sshd_stop(&s);
}

static void
test_no_session_at_all(void **state)
{
	struct conf_host h;
	struct sshd s;

	(void)state;
	sshcase_start(&the, &s, "none", "MaxSessions 0");
	h = sshcase_host_of(&the, &s);
	for (size_t i = 0; i < 2; i++) {
		struct drive_cmd cmd;
		struct drive d;

		inner = sshcase_both[i];
		sshcase_open(&d, &several, &h);
		drive_sh(&d, &cmd, "echo never");
		assert_true(drive_wait(&cmd, SSHCASE_WAIT));
		assert_int_equal(cmd.status, CHANNEL_REFUSED);
		assert_non_null(strstr(cmd.why, "MaxSessions"));
		assert_false(d.down);
		drive_close(&d);
		drive_cmd_free(&cmd);
	}
	x_free(h.known_hosts);
	sshd_stop(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_more_commands_than_sessions),
		cmocka_unit_test(test_no_session_at_all),
	};
	int rc;

	sshcase_make(&the);
	rc = cmocka_run_group_tests(tests, NULL, NULL);
	sshcase_remove(&the);
	return rc;
}
