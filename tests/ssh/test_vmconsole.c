/* A VM's console on a real host's link: this machine as a dom0, over every
 * transport, with a false xenconsole that takes the lock as the real one does. */
/* tier: all */
#define _GNU_SOURCE
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/guest/consremote.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "tests/lib/sshdom0.h"
#include "tests/lib/need.h"

struct rig {
	struct conf conf;
	struct backend *b;
};

/* One reader, and what it heard. */
struct reader {
	struct vmconsole *c;
	bool open, closed;
	enum vmconsole_end end;
	char why[600];
	struct buf out;
};

static struct sshdom0 dom0;
static unsigned domid; /* of this process alone: the lock's name has it */

/* --- The rig ---------------------------------------------------------------- */

static void
on_news(void *arg, const struct vmconsole_news *n)
{
	struct reader *r = arg;

	assert_false(r->closed);
	switch (n->what) {
	case VMCONSOLE_OPENED:
		assert_false(r->open);
		r->open = true;
		break;
	case VMCONSOLE_DATA:
		assert_true(r->open);
		assert_int_equal(buf_add(&r->out, n->data, n->n), 0);
		break;
	case VMCONSOLE_CLOSED:
		r->closed = true;
		r->end = n->end;
		snprintf(r->why, sizeof r->why, "%s", n->why);
		break;
	}
}

static void
turn(struct rig *g, struct reader *r)
{
	struct mono deadline = drive_now();

	sshdom0_turn(g->b, 20);
	if (r != NULL && r->c != NULL)
		r->c->ops->tick(r->c, drive_now(), &deadline);
}

#define UNTIL(g, r, cond) do { \
	struct mono end_ = mono_add_ms(drive_now(), SSHCASE_WAIT); \
	while (!(cond)) { \
		if (!mono_before(drive_now(), end_)) \
			fail_msg("in vain: %s", #cond); \
		turn(g, r); \
	} \
} while (0)

static void
rig_open(struct rig *g, enum transport_kind kind)
{
	sshdom0_conf(&g->conf, &dom0, &dom0.server, kind);
	g->b = sshdom0_connect(&g->conf, NULL);
}

static void
rig_close(struct rig *g)
{
	g->b->ops->free(g->b);
	conf_free(&g->conf);
}

static struct vmconsole_want
a_want(const char *who)
{
	struct vmconsole_want w = { .domid = domid, .type = VM_TYPE_PV,
		.name = "web", .reader = who };

	uuid_parse(&w.uuid, SSHDOM0_UUID);
	return w;
}

static void
begin(struct rig *g, struct reader *r, const struct vmconsole_want *w)
{
	const struct vmconsole_sink sink = { on_news, r };

	*r = (struct reader){ 0 };
	buf_init(&r->out, 1 << 24);
	buf_puts(&r->out, "");
	r->c = consremote_open(g->b, &g->conf, w, &sink);
	assert_non_null(r->c);
}

static void
end(struct reader *r)
{
	r->c->ops->close(r->c);
	r->c = NULL;
	buf_free(&r->out);
}

/* The lock of whoever had it before may take a moment to go. */
static void
begin_free(struct rig *g, struct reader *r, const char *who)
{
	const struct vmconsole_want w = a_want(who);

	for (;;) {
		begin(g, r, &w);
		UNTIL(g, r, r->open || r->closed);
		if (r->open)
			return;
		assert_int_equal(r->end, VMCONSOLE_LOCKED);
		end(r);
	}
}

static void
type(struct reader *r, const char *text)
{
	assert_int_equal(r->c->ops->write(r->c, text, strlen(text)), 0);
}

static void
wants_end(const struct reader *r, enum vmconsole_end as, const char *text)
{
	if (r->end != as || strstr(r->why, text) == NULL)
		fail_msg("%d: %s", (int)r->end, r->why);
}

static bool
has(const struct reader *r, const char *text)
{
	return memmem(r->out.p, r->out.len, text, strlen(text)) != NULL;
}

/* --- What it must do over every transport -------------------------------------- */

static void
there_and_back(struct rig *g)
{
	struct reader r;
	char args[80];

	begin_free(g, &r, "ann@desk:1");
	UNTIL(g, &r, has(&r, "up "));
	snprintf(args, sizeof args, "--interactive --num 0 --type pv %u\n",
	    domid);
	assert_true(has(&r, args));
	type(&r, "x\351\001\r");
	UNTIL(g, &r, has(&r, "78") && has(&r, "e9") && has(&r, "01") &&
	    has(&r, "0d"));
	/* A Ctrl-] alone would end the reader there: it never arrives. */
	type(&r, "\035");
	type(&r, "a\035");
	type(&r, "b");
	UNTIL(g, &r, has(&r, "61") && has(&r, "62"));
	assert_false(has(&r, "1d"));
	assert_false(r.closed);
	type(&r, "flood");
	UNTIL(g, &r, has(&r, "flood ends"));
	assert_true(r.out.len > 2000000);
	type(&r, "bye");
	UNTIL(g, &r, r.closed);
	wants_end(&r, VMCONSOLE_ENDED, "console of web has ended.");
	assert_int_equal(r.c->ops->write(r.c, "x", 1), -1);
	end(&r);
}

static void
one_reader(struct rig *g)
{
	const struct vmconsole_want other = a_want("bob@desk:2");
	struct reader a, b;

	begin_free(g, &a, "ann@desk:1");
	UNTIL(g, &a, has(&a, "up "));
	begin(g, &b, &other);
	UNTIL(g, &b, b.closed);
	assert_false(b.open);
	wants_end(&b, VMCONSOLE_LOCKED, "ann@desk, with xendeck");
	end(&b);
	type(&a, "x");
	UNTIL(g, &a, has(&a, "78"));
	/* Who closes it gives it back. */
	end(&a);
	begin_free(g, &b, "bob@desk:2");
	end(&b);
}

/* What an earlier connection of the same run left there is ended. */
static void
own_leftover(struct rig *g)
{
	const struct vmconsole_want w = a_want("ann@desk:1");
	struct reader a, b;

	begin_free(g, &a, "ann@desk:1");
	UNTIL(g, &a, has(&a, "up "));
	begin(g, &b, &w);
	UNTIL(g, &b, b.open || b.closed);
	assert_true(b.open);
	UNTIL(g, &b, has(&b, "up "));
	UNTIL(g, &a, a.closed);
	end(&a);
	end(&b);
}

static void
not_the_domain(struct rig *g)
{
	struct vmconsole_want w = a_want("ann@desk:1");
	struct reader r;

	w.domid = domid + 1;
	begin(g, &r, &w);
	UNTIL(g, &r, r.closed);
	wants_end(&r, VMCONSOLE_GUARDED, "no longer has that domain");
	end(&r);
	w.domid = domid;
	w.uuid.b[3] ^= 1;
	begin(g, &r, &w);
	UNTIL(g, &r, r.closed);
	wants_end(&r, VMCONSOLE_GUARDED, "a different VM");
	end(&r);
}

static void
it_breaks(struct rig *g)
{
	struct vmconsole_want w = a_want("ann@desk:1");
	struct reader r;

	begin_free(g, &r, "ann@desk:1");
	type(&r, "crash");
	UNTIL(g, &r, r.closed);
	/* Foreign words are cleaned. */
	wants_end(&r, VMCONSOLE_ENDED, "ended: it \357\277\275[31m broke");
	end(&r);
	w.log = true;
	w.name = "no/such";
	begin(g, &r, &w);
	UNTIL(g, &r, r.closed);
	wants_end(&r, VMCONSOLE_FAILED, "keeps no log");
	end(&r);
}

static void
over_all(void (*test)(struct rig *))
{
	static const enum transport_kind kinds[] = { TRANSPORT_LOCAL,
		TRANSPORT_LIBSSH2, TRANSPORT_OPENSSH };

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		struct rig g;

		rig_open(&g, kinds[i]);
		test(&g);
		rig_close(&g);
	}
}

#define OVER_ALL(name) \
	static void test_##name(void **state) { (void)state; over_all(name); }
OVER_ALL(there_and_back)
OVER_ALL(one_reader)
OVER_ALL(own_leftover)
OVER_ALL(not_the_domain)
OVER_ALL(it_breaks)

/* Takes and releases unrelated locks for as long as `parent` lives. */
static _Noreturn void
churn_locks(pid_t parent)
{
	enum { LOCKS = 8 };
	int fd[LOCKS];

	for (int i = 0; i < LOCKS; i++)
		fd[i] = open("/dev/null", O_RDONLY);
	while (getppid() == parent) {
		for (int i = 0; i < LOCKS; i++)
			flock(fd[i], LOCK_SH);
		for (int i = 0; i < LOCKS; i++)
			flock(fd[i], LOCK_UN);
	}
	_exit(0);
}

static void
test_holder_is_found_while_locks_change(void **state)
{
	const pid_t parent = getpid(), child = fork();
	struct rig g;

	(void)state;
	assert_true(child >= 0);
	if (child == 0)
		churn_locks(parent);
	rig_open(&g, TRANSPORT_LOCAL);
	for (int i = 0; i < 30; i++)
		one_reader(&g);
	rig_close(&g);
	kill(child, SIGKILL);
	waitpid(child, NULL, 0);
}

static void
test_lost_link(void **state)
{
	static const enum transport_kind kinds[] = { TRANSPORT_LIBSSH2,
		TRANSPORT_OPENSSH };

	(void)state;
	for (size_t k = 0; k < 2; k++) {
		struct reader r;
		struct rig g;

		rig_open(&g, kinds[k]);
		begin_free(&g, &r, "ann@desk:1");
		UNTIL(&g, &r, has(&r, "up "));
		sshd_signal(&dom0.server, SIGKILL);
		UNTIL(&g, &r, r.closed);
		wants_end(&r, VMCONSOLE_LOST, "link to alpha broke");
		assert_int_equal(r.c->ops->write(r.c, "x", 1), -1);
		end(&r);
		UNTIL(&g, NULL, sshdom0_is_up(g.b, 0));
		begin_free(&g, &r, "ann@desk:1");
		type(&r, "x");
		UNTIL(&g, &r, has(&r, "78"));
		end(&r);
		rig_close(&g);
	}
}

/* Where xenconsoled keeps them, as the lock is where xenconsole has it. */
#define LOGS "/var/log/xen/console"

static bool
write_log(const char *name, const char *end, const char *text, time_t when)
{
	char *path = x_asprintf(LOGS "/guest-%s%s.log", name, end);
	const struct timespec times[2] = { { .tv_sec = when },
		{ .tv_sec = when } };
	FILE *f = fopen(path, "w");
	bool done = f != NULL && fputs(text, f) >= 0;

	if (f != NULL)
		done = fclose(f) == 0 && done;
	done = done && utimensat(AT_FDCWD, path, times, 0) == 0;
	x_free(path);
	return done;
}

static void
drop_logs(const char *name)
{
	static const char *const ends[] = { "", "--incoming" };

	for (size_t i = 0; i < 2; i++) {
		char *path = x_asprintf(LOGS "/guest-%s%s.log", name, ends[i]);

		unlink(path);
		x_free(path);
	}
	rmdir(LOGS);
	rmdir("/var/log/xen"); /* as long as nothing else is there */
}

static void
check_log(struct rig *g, const char *name, const char *text)
{
	struct vmconsole_want w = a_want("ann@desk:1");
	struct reader r;

	w.log = true;
	w.name = name;
	begin(g, &r, &w);
	poll(NULL, 0, 300); /* all that it says is there at once, in no order */
	UNTIL(g, &r, r.closed || r.out.len >= strlen(text));
	assert_string_equal(r.out.p, text);
	end(&r);
}

/* xenconsoled names the log as the domain is called when it comes: one that was
 * migrated there has NAME--incoming, until it is started anew. */
static void
test_log_of_a_migrated_one(void **state)
{
	char name[32];
	struct rig g;

	(void)state;
	snprintf(name, sizeof name, "web-%u", domid);
	need(geteuid() == 0, "root");
	need(unshare(CLONE_NEWNS) == 0 &&
	    mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	    mount("none", "/var/log", "tmpfs", 0, NULL) == 0, "mount namespaces");
	mkdir("/var/log/xen", 0755);
	mkdir(LOGS, 0755);
	assert_true(write_log(name, "--incoming", "came", 2000));
	rig_open(&g, TRANSPORT_LOCAL);
	check_log(&g, name, "came");
	write_log(name, "", "was here once", 1000);
	check_log(&g, name, "came");
	write_log(name, "", "began anew", 3000);
	check_log(&g, name, "began anew");
	rig_close(&g);
	drop_logs(name);
}

/* --- main ----------------------------------------------------------------------- */

static const char xenconsole_pl[] =
    "#!/usr/bin/perl\n"
    "use Fcntl ':flock'; $| = 1;\n"
    "open(L, '>>', \"/var/lock/xenconsole.$ARGV[-1]\") or die;\n"
    "flock(L, LOCK_EX | LOCK_NB) or die \"Could not lock\";\n"
    "print \"up @ARGV\\n\";\n"
    "while (sysread(STDIN, $b, 4096)) {\n"
    "	exit 0 if $b eq \"\\x1d\" || $b =~ /bye/;\n"
    "	if ($b =~ /crash/) { print STDERR \"it \\e[31m broke\\n\"; exit 3 }\n"
    "	print 'y' x 2000000, \"flood ends\\n\" if $b =~ /flood/;\n"
    "	print unpack('H*', $_), \"\\n\" for split //, $b;\n"
    "}\n";

static void
make_tools(void)
{
	domid = 20000 + (unsigned)getpid() % 10000 * 2;
	sshdom0_write(&dom0, "bin/xenstore-read", "#!/bin/sh\n"
	    "[ \"$1\" = /local/domain/%u/vm ] && echo /vm/%s && exit\n"
	    "echo \"couldn't read path $1\" >&2\nexit 1\n", domid,
	    SSHDOM0_UUID);
	sshdom0_write(&dom0, "bin/xenconsole", "%s", xenconsole_pl);
}

/* Its serial port appears while xl still shows it as being built. */
static void
test_hvm_just_after_a_reboot(void **state)
{
	struct vmconsole_want w = a_want("ann@desk:1");
	struct reader r;
	struct rig g;

	(void)state;
	w.type = VM_TYPE_HVM;
	w.domid = domid + 1;
	rig_open(&g, TRANSPORT_LIBSSH2);
	sshdom0_write(&dom0, "bin/xl", "#!/bin/sh\n"
	    "[ \"$*\" = 'list %u' ] && : >\"${0%%/*}/built\" &&\n"
	    "echo 'web   1   256     1     --p---       0.0'\n", w.domid);
	sshdom0_write(&dom0, "bin/xenstore-read", "#!/bin/sh\n"
	    "case $1 in */vm) echo /vm/%s ;; *) [ -e \"${0%%/*}/built\" ] ;; esac\n",
	    SSHDOM0_UUID);
	begin(&g, &r, &w);
	UNTIL(&g, &r, has(&r, "up "));
	assert_true(has(&r, "--type serial"));
	end(&r);
	rig_close(&g);
	sshd_sh("rm -f /var/lock/xenconsole.%u", w.domid);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_there_and_back),
		cmocka_unit_test(test_one_reader),
		cmocka_unit_test(test_own_leftover),
		cmocka_unit_test(test_not_the_domain),
		cmocka_unit_test(test_it_breaks),
		cmocka_unit_test(test_lost_link),
		cmocka_unit_test(test_log_of_a_migrated_one),
		cmocka_unit_test(test_holder_is_found_while_locks_change),
		cmocka_unit_test(test_hvm_just_after_a_reboot),
	};
	int rc;

	sshdom0_make(&dom0);
	make_tools();
	rc = cmocka_run_group_tests(tests, NULL, NULL);
	sshd_sh("rm -f /var/lock/xenconsole.%u", domid);
	sshdom0_remove(&dom0);
	return rc;
}
