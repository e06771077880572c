/* Runs on a real host's link: this machine as a dom0, over every transport,
 * with a few false tools. What breaks in the middle is really killed. */
/* tier: all */
#define _GNU_SOURCE
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/run/runremote.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/commands/request.h"
#include "tests/lib/dump.h"
#include "tests/lib/sshdom0.h"
#include "tests/lib/need.h"

enum { OUT_MAX = 4 * 1024 * 1024 };

/* What was said of one run since it was last asked for. */
struct heard {
	char id[RUN_ID_MAX + 1];
	bool started;
	int nstarted;
	bool over;
	enum run_what what;
	int status;
	char why[800];
	struct buf out;
};

struct rig {
	struct conf conf;
	struct backend *b;
	struct runner *r;
	struct runscript_places at;
	struct heard h[16];
	size_t nh;
	int nobs, ndown;
};

static struct sshdom0 dom0;
static char root_dir[128], user_dir[128], boot_file[128], records_dir[160];
static unsigned last_id;

/* --- The rig ---------------------------------------------------------------- */

static void
on_event(void *arg, const struct event *e)
{
	struct rig *g = arg;

	g->nobs += e->type == EVENT_OBS;
	g->ndown += e->type == EVENT_LINK && e->u.link.state == LINK_DOWN;
}

static struct heard *
heard(struct rig *g, const char *id)
{
	for (size_t i = 0; i < g->nh; i++)
		if (strcmp(g->h[i].id, id) == 0)
			return &g->h[i];
	assert_true(g->nh < sizeof g->h / sizeof *g->h);
	snprintf(g->h[g->nh].id, sizeof g->h[0].id, "%s", id);
	buf_init(&g->h[g->nh].out, OUT_MAX);
	buf_puts(&g->h[g->nh].out, "");
	return &g->h[g->nh++];
}

static void
on_news(void *arg, const struct run_news *n)
{
	struct heard *h = heard(arg, n->id);

	assert_int_equal(n->host, 0);
	if (h->over)
		fail_msg("%s: %s after %s", n->id, run_what_name(n->what),
		    run_what_name(h->what));
	switch (n->what) {
	case RUN_STARTED:
		h->nstarted++;
		h->started = true;
		break;
	case RUN_OUTPUT:
		assert_true(h->started);
		assert_int_equal(buf_add(&h->out, n->text, n->n), 0);
		break;
	case RUN_ENDED:
	case RUN_GUARDED:
	case RUN_ABSENT:
	case RUN_GONE:
	case RUN_UNHEARD:
		h->over = true;
		h->what = n->what;
		h->status = n->status;
		snprintf(h->why, sizeof h->why, "%s", n->why != NULL ? n->why :
		    "");
		break;
	}
}

static void
turn(struct rig *g, int ms)
{
	struct pollset ps = { 0 };
	struct mono now = drive_now(), deadline = mono_add_ms(now, ms);
	int64_t wait;

	g->b->ops->prepoll(g->b, &ps, now, &deadline);
	g->r->ops->tick(g->r, now, &deadline);
	wait = mono_diff_ms(deadline, now) + 1;
	poll(ps.v, (nfds_t)ps.n, wait < 0 ? 0 : wait > ms ? ms : (int)wait);
	now = drive_now();
	g->b->ops->postpoll(g->b, &ps, now, 0);
	g->r->ops->tick(g->r, now, &deadline);
	pollset_free(&ps);
}

#define UNTIL(g, cond) do { \
	struct mono end_ = mono_add_ms(drive_now(), SSHCASE_WAIT); \
	while (!(cond)) { \
		if (!mono_before(drive_now(), end_)) \
			fail_msg("in vain: %s", #cond); \
		turn(g, 20); \
	} \
} while (0)

static void
rig_open(struct rig *g, enum transport_kind kind)
{
	struct event_sink events = { on_event, g };
	struct run_sink news = { on_news, g };

	memset(g, 0, sizeof *g);
	sshdom0_conf(&g->conf, &dom0, &dom0.server, kind);
	g->b = sshdom0_connect(&g->conf, &events);
	g->at = (struct runscript_places){ root_dir, user_dir, boot_file };
	g->r = runremote_new_at(g->b, &g->conf, &news, &g->at);
}

static void
rig_close(struct rig *g)
{
	g->r->ops->free(g->r);
	g->b->ops->free(g->b);
	conf_free(&g->conf);
	for (size_t i = 0; i < g->nh; i++)
		buf_free(&g->h[i].out);
}

static struct run
a_run(char id[32], const char *const argv[])
{
	snprintf(id, 32, "t%d-%u", (int)getpid(), ++last_id);
	return (struct run){ .id = id, .host = 0, .argv = argv,
		.domid = REQUEST_NO_DOMID };
}

static int
start(struct rig *g, const struct run *run)
{
	return g->r->ops->start(g->r, run, drive_now());
}

static struct heard *
attach(struct rig *g, const char *id, const char *boot)
{
	struct heard *h = heard(g, id);

	h->over = h->started = false;
	buf_clear(&h->out);
	buf_puts(&h->out, "");
	assert_int_equal(g->r->ops->attach(g->r, 0, id, boot, drive_now()), 0);
	return h;
}

/* Runs it to its end. */
static struct heard *
all_of(struct rig *g, const struct run *run)
{
	struct heard *h = heard(g, run->id);

	assert_int_equal(start(g, run), 0);
	UNTIL(g, h->over);
	return h;
}

#define RUN_SH(g, id, script) \
	all_of(g, &(struct run){ .id = new_id(id), .host = 0, \
	    .argv = (const char *const[]){ "sh", "-c", script, NULL }, \
	    .domid = REQUEST_NO_DOMID })

static const char *
new_id(char id[32])
{
	snprintf(id, 32, "t%d-%u", (int)getpid(), ++last_id);
	return id;
}

static void
wants(const struct heard *h, enum run_what what, int status, const char *text)
{
	if (h->what != what || (what == RUN_ENDED && h->status != status) ||
	    (text != NULL && strstr(h->why, text) == NULL))
		fail_msg("%s: %s %d: %s", h->id, run_what_name(h->what),
		    h->status, h->why);
}

/* Whether the run has a record, or such a file in it. */
static bool
exists(const char *id, const char *name)
{
	char path[400];

	snprintf(path, sizeof path, "%s/%s/%s", records_dir, id, name);
	return access(path, F_OK) == 0;
}

static char *
current_boot(void)
{
	static char id[64];
	FILE *f = fopen(boot_file, "r");

	assert_non_null(f);
	assert_non_null(fgets(id, sizeof id, f));
	fclose(f);
	id[strcspn(id, "\n")] = '\0';
	return id;
}

/* --- What it must do over every transport ----------------------------------- */

static void
results(struct rig *g)
{
	char id[32];
	struct heard *h;

	h = RUN_SH(g, id, "echo out; echo err >&2; exit 3");
	wants(h, RUN_ENDED, 3, NULL);
	assert_int_equal(h->nstarted, 1);
	assert_string_equal(h->out.p, "out\nerr\n");
	wants(RUN_SH(g, id, ":"), RUN_ENDED, 0, NULL);
	wants(RUN_SH(g, id, "kill -9 $$"), RUN_ENDED, 137, NULL);
	h = all_of(g, &(struct run){ .id = new_id(id),
	    .argv = (const char *const[]){ "/no/such program", NULL },
	    .domid = REQUEST_NO_DOMID });
	wants(h, RUN_ENDED, 127, NULL);
	assert_non_null(strstr(h->out.p, "/no/such program"));
	/* Words arrive as they are. */
	h = all_of(g, &(struct run){ .id = new_id(id),
	    .argv = (const char *const[]){ "printf", "[%s]",
	    "a b", "", "$HOME `id` 'q' \"", "-n", "\n", NULL },
	    .domid = REQUEST_NO_DOMID });
	wants(h, RUN_ENDED, 0, NULL);
	assert_string_equal(h->out.p, "[a b][][$HOME `id` 'q' \"][-n][\n]");
}

static void
input(struct rig *g)
{
	static char bytes[300000];
	char id[32];
	const char *argv[] = { "cat", NULL };
	struct run run = a_run(id, argv);
	struct heard *h;

	for (size_t i = 0; i < sizeof bytes; i++)
		bytes[i] = (char)(i * 7 + i / 256);
	run.input = bytes;
	run.input_len = 40000;
	h = all_of(g, &run);
	wants(h, RUN_ENDED, 0, NULL);
	assert_int_equal(h->out.len, 40000);
	assert_memory_equal(h->out.p, bytes, 40000);
	/* And it is nowhere any more. */
	assert_false(exists(id, "input"));
	run = a_run(id, (const char *[]){ "sh", "-c", "wc -c", NULL });
	run.input = bytes;
	run.input_len = sizeof bytes;
	h = all_of(g, &run);
	assert_int_equal(atoi(h->out.p), 300000);
}

static void
much_output(struct rig *g)
{
	char id[32];
	struct heard *h = RUN_SH(g, id,
	    "i=0; while [ $i -lt 1024 ]; do printf '%01023d\\n' $i; "
	    "i=$((i + 1)); done; echo the end; exit 5");

	wants(h, RUN_ENDED, 5, NULL);
	assert_true(h->out.len <= RUN_OUTPUT_MAX);
	assert_true(h->out.len > RUN_OUTPUT_MAX / 2);
	assert_memory_equal(h->out.p, "000", 3);
	assert_non_null(strstr(h->out.p, "bytes left out]\n"));
	assert_string_equal(h->out.p + h->out.len - 8, "the end\n");
	/* A little over what is kept: nothing is lost. */
	h = RUN_SH(g, id, "i=0; while [ $i -lt 500 ]; do "
	    "printf '%099d\\n' $i; i=$((i + 1)); done");
	wants(h, RUN_ENDED, 0, NULL);
	assert_int_equal(h->out.len, 50000);
	for (int i = 0; i < 500; i++)
		assert_int_equal(atoi(h->out.p + i * 100), i);
}

/* Reading a file slows it down, so that the host's dd gets short reads, and more of
 * them than one dd takes. */
static void
test_output_in_pieces(void **state)
{
	enum { LINES = 3000 };
	struct rig g;
	char id[32];
	struct heard *h;

	(void)state;
	rig_open(&g, TRANSPORT_LOCAL);
	h = RUN_SH(&g, id, "i=0; while [ $i -lt 3000 ]; do printf '%07d\\n' $i;"
	    " i=$((i + 1)); read -r _ </proc/loadavg; done");
	wants(h, RUN_ENDED, 0, NULL);
	assert_int_equal(h->out.len, LINES * 8);
	for (int i = 0; i < LINES; i++)
		assert_int_equal(atoi(h->out.p + i * 8), i);
	rig_close(&g);
}

static void
test_daemon_holds_output(void **state)
{
	struct rig g;
	char id[32];
	struct heard *h;

	(void)state;
	rig_open(&g, TRANSPORT_LOCAL);
	h = RUN_SH(&g, id, "sleep 600 & echo $!; "
	    "until [ -s \"$XENDECK_RUN/out\" ]; do sleep 0.01; done; exit 4");
	wants(h, RUN_ENDED, 4, NULL);
	assert_true(atoi(h->out.p) > 1);
	/* Nor does the reader of its output hold the record's lock. */
	UNTIL(&g, sshd_sh("flock -n %s/%s/alive true", records_dir, id) == 0);
	assert_int_equal(kill(atoi(h->out.p), SIGKILL), 0);
	rig_close(&g);
}

/* --- The guard -------------------------------------------------------------- */

static void
guard(struct rig *g)
{
	char id[32], path[160];
	const char *argv[] = { "sh", "-c", "echo >>\"$0\"", NULL, NULL };
	struct run run;

	snprintf(path, sizeof path, "%s/acted", dom0.dir);
	unlink(path);
	argv[3] = path;
	run = a_run(id, argv);
	uuid_parse(&run.uuid, SSHDOM0_UUID);
	run.domid = 7;
	run.boot_id = current_boot();
	wants(all_of(g, &run), RUN_ENDED, 0, NULL);
	assert_int_equal(access(path, F_OK), 0);
	unlink(path);
	run = a_run(id, argv);
	uuid_parse(&run.uuid, "99999999-2222-3333-4444-555555555555");
	run.domid = 7;
	wants(all_of(g, &run), RUN_GUARDED, -1, "a different VM");
	assert_false(exists(id, "."));
	run = a_run(id, argv);
	uuid_parse(&run.uuid, SSHDOM0_UUID);
	run.domid = 8;
	wants(all_of(g, &run), RUN_GUARDED, -1, "no longer exists");
	run = a_run(id, argv);
	run.boot_id = "00000000-2222-3333-4444-555555555555";
	wants(all_of(g, &run), RUN_GUARDED, -1, "rebooted");
	assert_int_equal(access(path, F_OK), -1);
}

static void
lock(struct rig *g)
{
	char id[32], other[32], path[160], script[300];
	struct run run, again;
	struct heard *h;

	snprintf(path, sizeof path, "%s/go", dom0.dir);
	unlink(path);
	snprintf(script, sizeof script,
	    "until [ -e '%s' ]; do sleep 0.02; done; sleep 100 "
	    "</dev/null >/dev/null 2>&1 & echo $!", path);
	run = a_run(id, (const char *[]){ "sh", "-c", script, NULL });
	uuid_parse(&run.uuid, SSHDOM0_UUID);
	assert_int_equal(start(g, &run), 0);
	UNTIL(g, heard(g, id)->started);
	again = a_run(other, (const char *[]){ "true", NULL });
	again.uuid = run.uuid;
	h = all_of(g, &again);
	wants(h, RUN_GUARDED, -1, "acted upon by");
	assert_non_null(strstr(h->why, id));
	sshd_write(path, "");
	h = heard(g, id);
	UNTIL(g, h->over);
	wants(h, RUN_ENDED, 0, NULL);
	/* What it left behind has not the lock. */
	again = a_run(other, (const char *[]){ "true", NULL });
	again.uuid = run.uuid;
	wants(all_of(g, &again), RUN_ENDED, 0, NULL);
	kill(atoi(h->out.p), SIGKILL);
}

/* --- Records ------------------------------------------------------------------ */

static void
records(struct rig *g)
{
	char id[32], path[160], script[300];
	struct run run;
	struct heard *h;

	snprintf(path, sizeof path, "%s/times", dom0.dir);
	unlink(path);
	snprintf(script, sizeof script, "echo x >>'%s'; echo hello; exit 4",
	    path);
	h = attach(g, "never-began", current_boot());
	UNTIL(g, h->over);
	wants(h, RUN_ABSENT, 0, NULL);
	h = attach(g, "never-began-2", "other");
	UNTIL(g, h->over);
	wants(h, RUN_GONE, 0, NULL);
	/* What was said to be absent can never begin after that. */
	h = heard(g, "never-began");
	h->over = h->started = false;
	wants(all_of(g, &(struct run){ .id = "never-began", .host = 0,
	    .argv = (const char *[]){ "sh", "-c", script, NULL },
	    .domid = REQUEST_NO_DOMID }), RUN_GUARDED, 0, "abandoned");
	assert_int_equal(access(path, F_OK), -1);
	g->r->ops->forget(g->r, 0, "never-began");
	h = attach(g, "never-began", current_boot());
	UNTIL(g, h->over);
	wants(h, RUN_ABSENT, 0, NULL);
	run = a_run(id, (const char *[]){ "sh", "-c", script, NULL });
	wants(all_of(g, &run), RUN_ENDED, 4, NULL);
	/* The same id: what became of it, and never again. */
	h = heard(g, id);
	h->over = h->started = false;
	buf_clear(&h->out);
	wants(all_of(g, &run), RUN_ENDED, 4, NULL);
	assert_string_equal(h->out.p, "hello\n");
	h = attach(g, id, current_boot());
	UNTIL(g, h->over);
	wants(h, RUN_ENDED, 4, NULL);
	assert_string_equal(h->out.p, "hello\n");
	assert_int_equal(sshd_sh("[ $(wc -l <'%s') = 1 ]", path), 0);
	g->r->ops->forget(g->r, 0, id);
	UNTIL(g, !exists(id, "."));
	h = attach(g, id, current_boot());
	UNTIL(g, h->over);
	wants(h, RUN_ABSENT, 0, NULL);
}

/* Somebody asks while it is on its way: either it runs, and both hear so, or it
 * does not and both hear that. */
static void
asked_early(struct rig *g)
{
	enum { TIMES = 24 };
	struct rig other = { 0 };
	const struct run_sink sink = { on_news, &other };
	struct runner *r = runremote_new_at(g->b, &g->conf, &sink, &g->at);
	int ran = 0, absent = 0;

	for (int i = 0; i < TIMES; i++) {
		struct mono now = drive_now(), next = now;
		char id[32];
		struct run run = a_run(id, (const char *[]){ "true", NULL });
		struct heard *h = heard(g, "early"), *o = heard(&other, "early");

		h->over = h->started = o->over = o->started = false;
		snprintf(h->id, sizeof h->id, "%s", id);
		snprintf(o->id, sizeof o->id, "%s", id);
		/* Each is the first one now and then. */
		if (i % 3 == 0)
			assert_int_equal(r->ops->attach(r, 0, id,
			    current_boot(), now), 0);
		assert_int_equal(start(g, &run), 0);
		for (int k = 0; k < i % 3 * i; k++)
			turn(g, 1);
		if (i % 3 != 0)
			assert_int_equal(r->ops->attach(r, 0, id,
			    current_boot(), now), 0);
		UNTIL(g, (r->ops->tick(r, drive_now(), &next), h->over &&
		    o->over));
		if (o->what == RUN_ABSENT) {
			wants(h, RUN_GUARDED, 0, NULL);
			absent++;
		} else {
			wants(o, RUN_ENDED, 0, NULL);
			wants(h, RUN_ENDED, 0, NULL);
			ran++;
		}
		snprintf(h->id, sizeof h->id, "early");
		snprintf(o->id, sizeof o->id, "early");
	}
	assert_int_equal(ran + absent, TIMES);
	print_message("%d ran, %d were absent\n", ran, absent);
	r->ops->free(r);
	buf_free(&other.h[0].out);
}

static void
cancel(struct rig *g)
{
	char id[32], ids[8][32];
	struct run run = a_run(id, (const char *[]){ "sh", "-c",
	    "trap 'echo told; exit 9' TERM; echo up; "
	    "while :; do sleep 0.05; done", NULL });
	struct heard *h = heard(g, id);

	assert_int_equal(start(g, &run), 0);
	UNTIL(g, h->out.len > 0);
	assert_int_equal(g->r->ops->cancel(g->r, 0, id), 0);
	UNTIL(g, h->over);
	wants(h, RUN_ENDED, 9, NULL);
	assert_non_null(strstr(h->out.p, "told\n"));
	/* More than there are channels: the rest waits, and what waits can be
	 * cancelled without a trace. */
	for (size_t i = 0; i < 6; i++) {
		run = a_run(ids[i], (const char *[]){ "sleep", "60", NULL });
		assert_int_equal(start(g, &run), 0);
		heard(g, ids[i]);
	}
	UNTIL(g, heard(g, ids[3])->started);
	assert_false(heard(g, ids[4])->started);
	assert_int_equal(g->r->ops->cancel(g->r, 0, ids[5]), 0);
	UNTIL(g, heard(g, ids[5])->over);
	wants(heard(g, ids[5]), RUN_GUARDED, -1, "cancelled");
	assert_false(exists(ids[5], "."));
	for (size_t i = 0; i < 5; i++) {
		UNTIL(g, heard(g, ids[i])->started);
		assert_int_equal(g->r->ops->cancel(g->r, 0, ids[i]), 0);
		UNTIL(g, heard(g, ids[i])->over);
		wants(heard(g, ids[i]), RUN_ENDED, 143, NULL);
	}
}

static bool
is_empty(const char *id, const char *name)
{
	char path[400];
	struct stat st;

	snprintf(path, sizeof path, "%s/%s/%s", records_dir, id, name);
	return stat(path, &st) == 0 && st.st_size == 0;
}

/* What was in the way of the file with its end is gone. */
static void
has_room(struct rig *g, struct heard *h, const char *in_the_way, int status)
{
	assert_int_equal(unlink(in_the_way), 0);
	UNTIL(g, h->over);
	wants(h, RUN_ENDED, status, NULL);
}

/* Its number may be another process's by then. */
static void
cancel_too_late(struct rig *g)
{
	char id[32], record[200], in_the_way[256];
	struct run run = a_run(id, (const char *[]){ "sh", "-c",
	    "while [ ! -s \"$1/pid\" ]; do sleep 0.01; done;"
	    " ln -s /nowhere/status \"$1/status\"",
	    "sh", record, NULL });
	struct heard *h = heard(g, id);
	struct stat st;

	/* As if there was no room for its end. */
	snprintf(record, sizeof record, "%s/%s", records_dir, id);
	snprintf(in_the_way, sizeof in_the_way, "%s/status", record);
	assert_int_equal(start(g, &run), 0);
	UNTIL(g, lstat(in_the_way, &st) == 0 && is_empty(id, "pid"));
	assert_int_equal(g->r->ops->cancel(g->r, 0, id), 0);
	for (int i = 0; i < 10; i++)
		turn(g, 20);
	has_room(g, h, in_the_way, 0);
	/* Who leaves then can wait until the host has forgotten it. */
	g->r->ops->forget(g->r, 0, id);
	assert_true(g->r->ops->busy(g->r));
	UNTIL(g, !g->r->ops->busy(g->r));
	assert_false(exists(id, "."));
}

/* There is no room on /run, not even for an empty file: the end is told as soon as
 * there is. */
static void
full(struct rig *g)
{
	char id[32], record[200], in_the_way[256];
	struct run run = a_run(id, (const char *[]){ "sh", "-c",
	    "until [ -s \"$1/pid\" ]; do sleep 0.01; done; for i in pid status;"
	    " do ln -sf /nowhere/file \"$1/$i\"; done; exit 3",
	    "sh", record, NULL });
	struct heard *h = heard(g, id);
	struct stat st;

	snprintf(record, sizeof record, "%s/%s", records_dir, id);
	snprintf(in_the_way, sizeof in_the_way, "%s/status", record);
	assert_int_equal(start(g, &run), 0);
	UNTIL(g, lstat(in_the_way, &st) == 0);
	for (int i = 0; i < 25; i++)
		turn(g, 20);
	assert_false(h->over);
	has_room(g, h, in_the_way, 3);
}

/* The shell that took a run's order, by its process ID. The keeper's parent is a
 * subshell of it. */
static pid_t
shell_of_a_run(struct rig *g)
{
	char id[32];
	struct heard *h = RUN_SH(g, id, "ps -o ppid= -p $(ps -o ppid= -p $PPID)");

	wants(h, RUN_ENDED, 0, NULL);
	assert_true(atoi(h->out.p) > 1);
	return atoi(h->out.p);
}

static void
one_shell(struct rig *g)
{
	pid_t shell = shell_of_a_run(g);
	struct mono next = MONO_NEVER;
	char id[32];
	struct run run = a_run(id, (const char *[]){ "printf", "[%s]", " a  b ",
	    "", "$HOME `id` 'q' \" *", "\\n\\", NULL });

	assert_false(g->r->ops->busy(g->r));
	assert_string_equal(all_of(g, &run)->out.p,
	    "[ a  b ][][$HOME `id` 'q' \" *][\\n\\]");
	g->r->ops->forget(g->r, 0, id);
	UNTIL(g, !g->r->ops->busy(g->r));
	assert_false(exists(id, "."));
	assert_int_equal(shell_of_a_run(g), shell);
	/* It dies, and the next order is sent before that is noticed. */
	assert_int_equal(kill(shell, SIGKILL), 0);
	shell = shell_of_a_run(g);
	/* It does not wait for ever. */
	g->r->ops->tick(g->r, mono_add_ms(drive_now(), 60000), &next);
	UNTIL(g, kill(shell, 0) != 0);
}

/* A refused run leaves its input unread. */
static void
test_input_is_no_order(void **state)
{
	char id[32], path[160], text[200];
	struct run run = a_run(id, (const char *[]){ "cat", NULL });
	struct rig g;
	pid_t shell;

	(void)state;
	rig_open(&g, TRANSPORT_LIBSSH2);
	shell = shell_of_a_run(&g);
	snprintf(path, sizeof path, "%s/ordered", dom0.dir);
	run.input = text;
	run.input_len = (size_t)snprintf(text, sizeof text, "2\ntouch\n%s\nabc\n",
	    path);
	run.boot_id = "00000000-2222-3333-4444-555555555555";
	wants(all_of(&g, &run), RUN_GUARDED, -1, "rebooted");
	assert_int_not_equal(shell_of_a_run(&g), shell);
	assert_int_equal(access(path, F_OK), -1);
	rig_close(&g);
}

/* As with a read-only key: every channel gets the agent, which ends with its input. */
static void
test_forced_command(void **state)
{
	struct sshd server;
	struct rig g = { .at = { root_dir, user_dir, boot_file } };
	char id[32], config[200];

	(void)state;
	sshdom0_write(&dom0, "bin/forced", "#!/bin/sh\nagent &\n"
	    "cat >/dev/null\nkill $!\n");
	snprintf(config, sizeof config, "ForceCommand %s/bin/forced", dom0.dir);
	sshdom0_server(&dom0, &server, "forced-sshd", config);
	sshdom0_conf(&g.conf, &dom0, &server, TRANSPORT_LIBSSH2);
	g.b = sshdom0_connect(&g.conf, NULL);
	g.r = runremote_new_at(g.b, &g.conf, &(struct run_sink){ on_news, &g },
	    &g.at);
	wants(RUN_SH(&g, id, ":"), RUN_GUARDED, -1, "nothing was run");
	rig_close(&g);
	sshd_stop(&server);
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
OVER_ALL(results)
OVER_ALL(input)
OVER_ALL(much_output)
OVER_ALL(guard)
OVER_ALL(lock)
OVER_ALL(records)
OVER_ALL(asked_early)
OVER_ALL(cancel)
OVER_ALL(cancel_too_late)
OVER_ALL(full)
OVER_ALL(one_shell)

/* --- Breaking ----------------------------------------------------------------- */

static void
test_cut_link(void **state)
{
	static const enum transport_kind kinds[] = { TRANSPORT_LIBSSH2,
		TRANSPORT_OPENSSH };
	char id[32], path[160], script[400];

	(void)state;
	for (size_t k = 0; k < 2; k++) {
		struct rig g;
		struct run run;
		struct heard *h;

		rig_open(&g, kinds[k]);
		snprintf(path, sizeof path, "%s/cut%zu", dom0.dir, k);
		snprintf(script, sizeof script, "echo one; until [ -e '%s' ]; "
		    "do echo talk >&2; sleep 0.02; done; echo last; exit 6",
		    path);
		run = a_run(id, (const char *[]){ "sh", "-c", script, NULL });
		h = heard(&g, id);
		assert_int_equal(start(&g, &run), 0);
		UNTIL(&g, h->out.len > 30);
		sshd_signal(&dom0.server, SIGKILL);
		UNTIL(&g, h->over);
		wants(h, RUN_UNHEARD, 0, "broke");
		assert_int_equal(start(&g, &run), -1);
		UNTIL(&g, sshdom0_is_up(g.b, 0));
		h = attach(&g, id, current_boot());
		UNTIL(&g, h->out.len > 30);
		sshd_write(path, "");
		UNTIL(&g, h->over);
		wants(h, RUN_ENDED, 6, NULL);
		assert_memory_equal(h->out.p, "one\ntalk\n", 9);
		assert_string_equal(h->out.p + h->out.len - 10, "talk\nlast\n");
		assert_int_equal((h->out.len - 9) % 5, 0);
		rig_close(&g);
	}
}

/* While xenstore is asked whether the domain is still the VM's. */
static void
test_cut_link_early(void **state)
{
	char id[32], go[160];
	struct rig g;
	struct run run = a_run(id, (const char *[]){ "true", NULL });
	struct heard *h;

	(void)state;
	rig_open(&g, TRANSPORT_LIBSSH2);
	snprintf(go, sizeof go, "%s/go-on", dom0.dir);
	uuid_parse(&run.uuid, SSHDOM0_UUID);
	run.domid = 9;
	h = heard(&g, id);
	assert_int_equal(start(&g, &run), 0);
	UNTIL(&g, exists(id, "boot"));
	sshd_signal(&dom0.server, SIGKILL);
	UNTIL(&g, h->over);
	wants(h, RUN_UNHEARD, 0, "broke");
	sshd_write(go, "");
	UNTIL(&g, sshdom0_is_up(g.b, 0));
	h = attach(&g, id, current_boot());
	UNTIL(&g, h->over);
	wants(h, RUN_ENDED, 0, NULL);
	rig_close(&g);
}

/* A console that dies in the middle, and another one. */
static void
test_killed_console(void **state)
{
	char id[32], path[160], script[300];
	struct run run;
	struct rig g;
	struct heard *h;
	pid_t pid;
	int wstatus;

	(void)state;
	snprintf(path, sizeof path, "%s/dead", dom0.dir);
	snprintf(script, sizeof script, "echo a; until [ -e '%s' ]; do sleep "
	    "0.02; done; echo b", path);
	run = a_run(id, (const char *[]){ "sh", "-c", script, NULL });
	pid = fork();
	assert_true(pid >= 0);
	if (pid == 0) {
		rig_open(&g, TRANSPORT_LIBSSH2);
		h = heard(&g, id);
		if (start(&g, &run) != 0)
			_exit(1);
		UNTIL(&g, h->out.len > 0);
		kill(getpid(), SIGKILL);
	}
	assert_int_equal(waitpid(pid, &wstatus, 0), pid);
	assert_true(WIFSIGNALED(wstatus) && WTERMSIG(wstatus) == SIGKILL);
	rig_open(&g, TRANSPORT_LOCAL);
	h = attach(&g, id, current_boot());
	UNTIL(&g, h->out.len > 0);
	assert_true(h->started);
	sshd_write(path, "");
	UNTIL(&g, h->over);
	wants(h, RUN_ENDED, 0, NULL);
	assert_string_equal(h->out.p, "a\nb\n");
	rig_close(&g);
}

/* The keeper is killed: nobody knows, and that is what is said. */
static void
test_killed_keeper(void **state)
{
	struct rig g;
	char id[32];
	struct run run = a_run(id, (const char *[]){ "sleep", "60", NULL });
	struct heard *h;

	(void)state;
	rig_open(&g, TRANSPORT_LIBSSH2);
	h = heard(&g, id);
	assert_int_equal(start(&g, &run), 0);
	UNTIL(&g, exists(id, "pid"));
	assert_int_equal(sshd_sh("p=$(cat %s/%s/pid); kill -9 $(ps -o ppid= "
	    "-p $p); kill -9 $p", records_dir, id), 0);
	UNTIL(&g, h->over);
	wants(h, RUN_UNHEARD, 0, "was killed");
	rig_close(&g);
}

/* Who starts it is told to end, as its console on the same machine has, when `begun` is
 * there: a false mkfifo holds him up at that. Then the command must run, or he take back
 * that it has begun, as here; else nobody can ever tell. */
static void
test_ended_starter(void **state)
{
	struct rig g;
	char id[32], path[160];
	struct run run = a_run(id, (const char *[]){ "true", NULL });
	struct heard *h;

	(void)state;
	snprintf(path, sizeof path, "%s/end-starter", dom0.dir);
	sshd_write(path, "");
	rig_open(&g, TRANSPORT_LOCAL);
	h = heard(&g, id);
	assert_int_equal(start(&g, &run), 0);
	UNTIL(&g, h->over);
	unlink(path);
	h = attach(&g, id, current_boot());
	UNTIL(&g, h->over);
	wants(h, RUN_ABSENT, 0, NULL);
	rig_close(&g);
}

/* A host whose clock is set right after its boot has no records of last week: who asks for
 * one would hear that it never began. One of ten runs sweeps. */
static void
test_clock_put_forward(void **state)
{
	struct rig g;
	char id[32], old[32];
	struct heard *h;

	(void)state;
	need(sshd_sh("[ $(cut -d. -f1 /proc/uptime) -lt 604800 ]") == 0,
	    "an uptime below a week");
	rig_open(&g, TRANSPORT_LOCAL);
	RUN_SH(&g, id, "exit 3");
	snprintf(old, sizeof old, "%s", id);
	assert_int_equal(sshd_sh("touch -d '9 days ago' %s/%s", records_dir,
	    old), 0);
	rig_close(&g);
	for (int i = 0; i < 40 && exists(old, "status"); i++) {
		rig_open(&g, TRANSPORT_LOCAL);
		RUN_SH(&g, id, "exit 0");
		rig_close(&g);
		for (int k = 0; k < i % 4; k++) /* it goes by process ids */
			sshd_sh(":");
	}
	rig_open(&g, TRANSPORT_LOCAL);
	h = attach(&g, old, current_boot());
	UNTIL(&g, h->over);
	wants(h, RUN_ENDED, 3, NULL);
	rig_close(&g);
}

static void
test_reboot(void **state)
{
	struct rig g;
	char id[32], old[64];
	struct heard *h;

	(void)state;
	rig_open(&g, TRANSPORT_LOCAL);
	h = RUN_SH(&g, id, "exit 2");
	wants(h, RUN_ENDED, 2, NULL);
	snprintf(old, sizeof old, "%s", current_boot());
	sshd_write(boot_file, "bbbbbbbb-0000-0000-0000-000000000002\n");
	h = attach(&g, id, old);
	UNTIL(&g, h->over);
	wants(h, RUN_GONE, 0, NULL);
	assert_false(exists(id, "."));
	sshd_write(boot_file, "bbbbbbbb-0000-0000-0000-000000000001\n");
	rig_close(&g);
}

static void
test_forget_yields(void **state)
{
	char old[32], id[32], path[160], script[300];
	struct run run;
	struct rig g;

	(void)state;
	rig_open(&g, TRANSPORT_LOCAL);
	run = a_run(old, (const char *[]){ "true", NULL });
	wants(all_of(&g, &run), RUN_ENDED, 0, NULL);
	snprintf(path, sizeof path, "%s/go", dom0.dir);
	unlink(path);
	snprintf(script, sizeof script, "until [ -e '%s' ]; do sleep 0.02; done",
	    path);
	run = a_run(id, (const char *[]){ "sh", "-c", script, NULL });
	g.r->ops->forget(g.r, 0, old);
	assert_int_equal(start(&g, &run), 0);
	UNTIL(&g, heard(&g, id)->started);
	assert_true(exists(old, "."));
	sshd_write(path, "");
	UNTIL(&g, !exists(old, "."));
	rig_close(&g);
}

/* More than one command line carries, by short names and by long ones. */
static void
test_forget_many(void **state)
{
	enum { LONG = 130, ALL = LONG + 250 };
	char id[RUN_ID_MAX + 1], path[400];
	struct rig g;

	(void)state;
	rig_open(&g, TRANSPORT_LOCAL);
	mkdir(records_dir, 0711); /* unless it is there */
	for (int i = 0; i < ALL; i++) {
		snprintf(id, sizeof id, "%0*d", i < LONG ? RUN_ID_MAX : 1, i);
		snprintf(path, sizeof path, "%s/%s", records_dir, id);
		assert_int_equal(mkdir(path, 0700), 0);
		snprintf(path, sizeof path, "%s/%s/status", records_dir, id);
		sshd_write(path, "0\n");
		g.r->ops->forget(g.r, 0, id);
	}
	UNTIL(&g, !g.r->ops->busy(g.r));
	for (int i = 0; i < ALL; i++) {
		snprintf(id, sizeof id, "%0*d", i < LONG ? RUN_ID_MAX : 1, i);
		assert_false(exists(id, "."));
	}
	rig_close(&g);
}

/* --- main ----------------------------------------------------------------------- */

static void
make_tools(void)
{
	snprintf(root_dir, sizeof root_dir, "%s/run", dom0.dir);
	snprintf(user_dir, sizeof user_dir, "%s/tmp", dom0.dir);
	if (geteuid() == 0)
		snprintf(records_dir, sizeof records_dir, "%s", root_dir);
	else
		snprintf(records_dir, sizeof records_dir, "%s-%d", user_dir,
		    (int)geteuid());
	snprintf(boot_file, sizeof boot_file, "%s/boot_id", dom0.dir);
	sshd_write(boot_file, "bbbbbbbb-0000-0000-0000-000000000001\n");
	sshdom0_write(&dom0, "bin/xenstore-read", "#!/bin/sh\n"
	    "case $1 in\n"
	    "/local/domain/7/vm) ;;\n"
	    "/local/domain/9/vm) until [ -e '%s/go-on' ]; do sleep 0.02; done"
	    " ;;\n"
	    "*) echo \"couldn't read path $1\" >&2; exit 1 ;;\n"
	    "esac\necho /vm/%s\n", dom0.dir, SSHDOM0_UUID);
	sshdom0_write(&dom0, "bin/mkfifo", "#!/bin/sh\n"
	    "PATH=/usr/bin:/bin\n"
	    "mkfifo \"$1\" || exit\n"
	    "[ -e '%s/end-starter' ] || exit 0\n"
	    "b=${1%%/pipe}/begun\n"
	    "mkfifo \"$b\"\n"
	    "{ sleep 0.3; kill $PPID; sleep 0.1; sleep 0.1 <>\"$b\"; }"
	    " </dev/null >/dev/null 2>&1 8>&- 9>&- &\n", dom0.dir);
}

/* The agent has the only session, and no further login is accepted. */
static void
test_refused_session(void **state)
{
	struct rig g;
	struct event_sink events = { on_event, &g };
	struct run_sink news = { on_news, &g };
	struct sshd one;
	char id[32];

	(void)state;
	memset(&g, 0, sizeof g);
	sshdom0_server(&dom0, &one, "one", "MaxSessions 1");
	sshdom0_conf(&g.conf, &dom0, &one, TRANSPORT_LIBSSH2);
	g.b = sshdom0_connect(&g.conf, &events);
	g.at = (struct runscript_places){ root_dir, user_dir, boot_file };
	g.r = runremote_new_at(g.b, &g.conf, &news, &g.at);
	sshd_sh("cd '%s' && mv one.authorized one.kept", one.dir->path);
	wants(RUN_SH(&g, id, "true"), RUN_GUARDED, -1, "MaxSessions");
	assert_false(exists(id, ""));
	sshd_sh("cd '%s' && mv one.kept one.authorized", one.dir->path);
	wants(RUN_SH(&g, id, "exit 3"), RUN_ENDED, 3, NULL);
	assert_int_equal(g.ndown, 0);
	rig_close(&g);
	sshd_stop(&one);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_results),
		cmocka_unit_test(test_input),
		cmocka_unit_test(test_much_output),
		cmocka_unit_test(test_output_in_pieces),
		cmocka_unit_test(test_daemon_holds_output),
		cmocka_unit_test(test_guard),
		cmocka_unit_test(test_lock),
		cmocka_unit_test(test_records),
		cmocka_unit_test(test_asked_early),
		cmocka_unit_test(test_cancel),
		cmocka_unit_test(test_cancel_too_late),
		cmocka_unit_test(test_full),
		cmocka_unit_test(test_one_shell),
		cmocka_unit_test(test_input_is_no_order),
		cmocka_unit_test(test_forced_command),
		cmocka_unit_test(test_refused_session),
		cmocka_unit_test(test_cut_link),
		cmocka_unit_test(test_cut_link_early),
		cmocka_unit_test(test_killed_console),
		cmocka_unit_test(test_killed_keeper),
		cmocka_unit_test(test_ended_starter),
		cmocka_unit_test(test_clock_put_forward),
		cmocka_unit_test(test_reboot),
		cmocka_unit_test(test_forget_yields),
		cmocka_unit_test(test_forget_many),
	};
	int rc;

	sshdom0_make(&dom0);
	make_tools();
	rc = cmocka_run_group_tests(tests, NULL, NULL);
	sshdom0_remove(&dom0);
	return rc;
}
