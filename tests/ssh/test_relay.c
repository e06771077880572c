/* A migration that the console carries between hosts that do not know each
 * other: the real commands over real connections, with a false xl that talks as
 * xl's two ends do and counts what it gets. What breaks is really broken. */
/* tier: all */
#define _GNU_SOURCE
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/run/runrelay.h"
#include "core/base/buf.h"
#include "core/commands/command.h"
#include "core/base/mem.h"
#include "tests/lib/dump.h"
#include "tests/lib/sshdom0.h"

/* Shells and a stream on a machine that others use as well. */
enum { OUT_MAX = 1024 * 1024, TURN_MS = 20, WAIT_MS = 3 * SSHCASE_WAIT };

struct rig {
	struct conf conf;
	struct backend *b;
	struct runner *r;
	struct runscript_places at;
	struct command cmd;
	char id[32];
	struct buf out;
	bool started, over;
	enum run_what what;
	int status;
	int64_t longest_ns; /* turn */
};

static struct sshdom0 dom0;

/* --- The rig ---------------------------------------------------------------- */

static void
on_news(void *arg, const struct run_news *n)
{
	struct rig *g = arg;

	assert_string_equal(n->id, g->id);
	assert_int_equal(n->host, 0);
	assert_false(g->over);
	if (n->what == RUN_STARTED) {
		g->started = true;
	} else if (n->what == RUN_OUTPUT) {
		assert_true(g->started && n->n > 0);
		buf_add(&g->out, n->text, n->n);
	} else {
		g->over = true;
		g->what = n->what;
		g->status = n->status;
		if (n->why != NULL)
			buf_puts(&g->out, n->why);
	}
}

/* Of the processor: what others do on this machine is no matter. */
static int64_t
busy_ns(void)
{
	struct timespec t;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

static void
turn(struct rig *g)
{
	struct pollset ps = { 0 };
	struct mono now = drive_now(), deadline = mono_add_ms(now, TURN_MS);
	int64_t wait, began;

	g->b->ops->prepoll(g->b, &ps, now, &deadline);
	if (g->r != NULL)
		g->r->ops->tick(g->r, now, &deadline);
	wait = mono_diff_ms(deadline, now) + 1;
	poll(ps.v, (nfds_t)ps.n, wait < 0 ? 0 : (int)wait);
	now = drive_now();
	began = busy_ns();
	g->b->ops->postpoll(g->b, &ps, now, 0);
	if (g->r != NULL)
		g->r->ops->tick(g->r, now, &deadline);
	if (busy_ns() - began > g->longest_ns)
		g->longest_ns = busy_ns() - began;
	pollset_free(&ps);
}

#define UNTIL(g, cond) do { \
	struct mono end_ = mono_add_ms(drive_now(), WAIT_MS); \
	while (!(cond)) { \
		if (!mono_before(drive_now(), end_)) \
			fail_msg("in vain: %s; %s", #cond, (g)->out.p); \
		turn(g); \
	} \
} while (0)

static void
add_second(struct conf *c, enum transport_kind kind)
{
	struct conf_host *b = conf_add_host(c);
	const struct conf_host *a = &c->hosts[0];

	x_replace(&b->name, "beta");
	x_replace(&b->address, kind == TRANSPORT_LOCAL ? "localhost" :
	    "127.0.0.1");
	b->port = kind == TRANSPORT_LOCAL ? 0 : dom0.server.port;
	x_replace(&b->key, a->key);
	x_replace(&b->known_hosts, a->known_hosts);
	x_replace(&b->ssh_config, a->ssh_config);
	x_replace(&b->agent, a->agent);
	b->transport = kind;
	b->observer = a->observer;
	b->sudo = a->sudo;
}

static void
rig_open(struct rig *g, enum transport_kind from, enum transport_kind to)
{
	static unsigned last;
	struct run_sink news = { on_news, g };
	char root[160], user[160], boot[160];

	memset(g, 0, sizeof *g);
	snprintf(g->id, sizeof g->id, "t%d-%u", (int)getpid(), ++last);
	buf_init(&g->out, OUT_MAX);
	buf_puts(&g->out, "");
	sshdom0_conf(&g->conf, &dom0, &dom0.server, from);
	add_second(&g->conf, to);
	g->b = sshdom0_connect(&g->conf, NULL);
	snprintf(root, sizeof root, "%s/run", dom0.dir);
	snprintf(user, sizeof user, "%s/tmp", dom0.dir);
	snprintf(boot, sizeof boot, "%s/boot_id", dom0.dir);
	g->at = (struct runscript_places){ x_strdup(root), x_strdup(user),
		x_strdup(boot) };
	g->r = runrelay_new_at(g->b, &g->conf, &news, &g->at);
}

static void
rig_close(struct rig *g)
{
	if (g->r != NULL)
		g->r->ops->free(g->r);
	g->b->ops->free(g->b);
	command_free(&g->cmd);
	conf_free(&g->conf);
	buf_free(&g->out);
	x_free((void *)(uintptr_t)g->at.root_dir);
	x_free((void *)(uintptr_t)g->at.user_dir);
	x_free((void *)(uintptr_t)g->at.boot_file);
}

static int
shell(const char *script)
{
	return sshd_sh("cd '%s' && %s", dom0.dir, script);
}

static void
migrate(struct rig *g)
{
	struct request r;
	struct run run = { .id = g->id, .domid = REQUEST_NO_DOMID, .to = 1 };
	struct err err;

	request_init(&r, REQ_MIGRATE);
	r.name = x_strdup("web1");
	r.arg = x_strdup("beta");
	r.domid = 7;
	r.to = 1;
	r.flags = REQUEST_CARRIED | REQUEST_PAUSED;
	r.host = 0;
	if (command_build(&g->cmd, &g->conf, &r, &err) != 0)
		fail_msg("%s", err.msg);
	run.argv = (const char *const *)g->cmd.argv;
	run.there = (const char *const *)g->cmd.there;
	assert_int_equal(shell("rm -f sent got done slow flows resumed"), 0);
	assert_int_equal(g->r->ops->start(g->r, &run, drive_now()), 0);
	request_free(&r);
}

static void
wants_failure(struct rig *g, const char *text)
{
	if (g->what != RUN_ENDED || g->status == 0 ||
	    strstr(g->out.p, text) == NULL)
		fail_msg("%s %d, without '%s': %s", run_what_name(g->what),
		    g->status, text, g->out.p);
}

/* --- The tests -------------------------------------------------------------- */

static void
test_whole(void **state)
{
	static const enum transport_kind ways[][2] = {
		{ TRANSPORT_LIBSSH2, TRANSPORT_LIBSSH2 },
		{ TRANSPORT_OPENSSH, TRANSPORT_LIBSSH2 },
		{ TRANSPORT_LIBSSH2, TRANSPORT_LOCAL },
		{ TRANSPORT_LOCAL, TRANSPORT_OPENSSH },
	};
	struct rig g;

	(void)state;
	sshdom0_write(&dom0, "size", "8\n");
	for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
		struct mono began;

		rig_open(&g, ways[i][0], ways[i][1]);
		began = drive_now();
		migrate(&g);
		UNTIL(&g, g.over);
		if (g.what != RUN_ENDED || g.status != 0)
			fail_msg("%zu: %s %d: %s", i, run_what_name(g.what),
			    g.status, g.out.p);
		print_message("8 MiB in %d ms, longest turn %d us of CPU\n",
		    (int)mono_diff_ms(drive_now(), began),
		    (int)(g.longest_ns / 1000));
		/* Both ends' words are there, and the bytes are the same. */
		assert_non_null(strstr(g.out.p, "migration target: has it"));
		assert_non_null(strstr(g.out.p, "Migration successful"));
		assert_int_equal(shell("cmp sent got"), 0);
		rig_close(&g);
	}
}

/* Who reads slowly makes who writes wait, and nothing piles up in between. */
static void
test_slow_reader(void **state)
{
	struct rig g;

	(void)state;
	sshdom0_write(&dom0, "size", "4\n");
	rig_open(&g, TRANSPORT_LIBSSH2, TRANSPORT_LIBSSH2);
	migrate(&g);
	sshdom0_write(&dom0, "slow", "2\n");
	UNTIL(&g, g.over);
	assert_int_equal(g.status, 0);
	assert_int_equal(shell("cmp sent got"), 0);
	rig_close(&g);
}

/* Connections are cut in the middle: both ends know it, and the run's record
 * tells what became of it. */
static void
test_cut(void **state)
{
	struct rig g;

	(void)state;
	sshdom0_write(&dom0, "size", "4000\n");
	rig_open(&g, TRANSPORT_LOCAL, TRANSPORT_LIBSSH2);
	migrate(&g);
	UNTIL(&g, shell("[ -s flows ]") == 0);
	sshd_signal(&dom0.server, SIGKILL);
	UNTIL(&g, g.over);
	wants_failure(&g, "resuming at sender");
	assert_non_null(strstr(g.out.p, "beta: the connection"));
	UNTIL(&g, shell("[ -e done ]") == 0); /* the receiver, too */
	rig_close(&g);
}

static void
test_dead_console(void **state)
{
	struct rig g;

	(void)state;
	sshdom0_write(&dom0, "size", "4000\n");
	rig_open(&g, TRANSPORT_LIBSSH2, TRANSPORT_LIBSSH2);
	migrate(&g);
	UNTIL(&g, shell("[ -s flows ]") == 0);
	g.r->ops->free(g.r);
	g.r = NULL;
	UNTIL(&g, shell("[ -e done ] && [ -e resumed ]") == 0);
	rig_close(&g);
}

/* A console that is there and does nothing, as a notebook that sleeps: nothing
 * is closed, and yet the sender must not wait for ever. */
static void
test_sleeping_console(void **state)
{
	struct rig g;
	struct mono end;

	(void)state;
	sshdom0_write(&dom0, "size", "4000\n");
	rig_open(&g, TRANSPORT_LIBSSH2, TRANSPORT_LIBSSH2);
	shell(": >hurry"); /* a second there is a twentieth */
	migrate(&g);
	UNTIL(&g, shell("[ -s flows ]") == 0);
	end = mono_add_ms(drive_now(), WAIT_MS);
	while (shell("[ -e resumed ]") != 0)
		assert_true(mono_before(drive_now(), end));
	assert_int_equal(shell("rm hurry"), 0);
	rig_close(&g);
}

/* The other host has no xl, or lets nobody: that is what is told. */
static void
test_refused_there(void **state)
{
	struct rig g;

	(void)state;
	sshdom0_write(&dom0, "refuse", "xl: command not for you\n");
	rig_open(&g, TRANSPORT_LIBSSH2, TRANSPORT_LIBSSH2);
	migrate(&g);
	UNTIL(&g, g.over);
	wants_failure(&g, "command not for you");
	assert_int_equal(shell("rm refuse"), 0);
	rig_close(&g);
}

/* --- main ------------------------------------------------------------------- */

/* As tools/xl/xl_migrate.c: a child of the sender gets two pipes, the receiver
 * speaks first, then the stream, then a word each way. The file size says how
 * many MiB; slow and refuse are for the receiver. */
static const char false_xl[] =
	"#!/bin/sh\n"
	"cd '%s' || exit 1\n"
	"fail() { echo \"$*\" >&2; : >resumed; exit 1; }\n"
	"if [ \"$1\" = migrate ]; then\n"
	"	[ \"$2 $3 $4 $5\" = '-s  -p 7' ] || fail usage\n"
	"	trap '' PIPE\n"
	"	rm -f a b flows resumed; mkfifo a b\n"
	"	sh -c \"$6\" <a >b &\n"
	"	exec 3>a 4<b; rm a b\n"
	"	IFS= read -r l <&4\n"
	"	[ \"$l\" = 'ready, send binary' ] || fail no receiver\n"
	"	n=$(cat size)\n"
	"	head -c 1M /dev/urandom >block; : >sent\n"
	"	while [ $n -gt 0 ]; do\n"
	"		n=$((n - 1))\n"
	"		cat block 2>/dev/null >&3 ||"
	" fail 'Migration failed, resuming at sender.'\n"
	"		echo 1 >flows\n"
	"		[ \"$(cat size)\" -gt 100 ] || cat block >>sent\n"
	"	done\n"
	"	IFS= read -r l <&4\n"
	"	[ \"$l\" = 'got it' ] || fail undefined\n"
	"	echo go >&3\n"
	"	[ \"$(head -c 4 <&4 | od -An -tx1)\" = ' 00 ff 0a 5c' ] ||"
	" fail undefined\n"
	"	echo 'Migration successful.'\n"
	"	exit 0\n"
	"fi\n"
	"[ \"$1 $2\" = 'migrate-receive -p' ] || fail usage\n"
	"[ ! -e refuse ] || { cat refuse >&2; exit 1; }\n"
	"trap ': >done' EXIT\n"
	"echo 'ready, send binary'\n"
	"[ ! -e slow ] || sleep 2\n"
	"[ \"$(cat size)\" -lt 100 ] || { cat >/dev/null; exit 1; }\n"
	"head -c \"$(cat size)M\" >got\n"
	"echo 'migration target: has it' >&2\n"
	"echo 'got it'\n"
	"IFS= read -r l; [ \"$l\" = go ] || exit 1\n"
	"printf '\\000\\377\\n\\\\'\n";

static void
make_tools(void)
{
	sshdom0_write(&dom0, "boot_id",
	    "bbbbbbbb-0000-0000-0000-000000000001\n");
	sshdom0_write(&dom0, "bin/xl", false_xl, dom0.dir);
	sshdom0_write(&dom0, "bin/sleep", "#!/bin/sh\n[ ! -e '%s/hurry' ] ||"
	    " set -- $(echo \"$1\" | awk '{ print $1 / 20 }')\n"
	    "exec /bin/sleep \"$1\"\n", dom0.dir);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_whole),
		cmocka_unit_test(test_slow_reader),
		cmocka_unit_test(test_cut),
		cmocka_unit_test(test_dead_console),
		cmocka_unit_test(test_sleeping_console),
		cmocka_unit_test(test_refused_there),
	};
	int rc;

	sshdom0_make(&dom0);
	make_tools();
	rc = cmocka_run_group_tests(tests, NULL, NULL);
	sshdom0_remove(&dom0);
	return rc;
}
