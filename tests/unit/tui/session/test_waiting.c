/* How long shell commands wait for a slow dom0 made of scripts, and what they
 * report. A tool stops at a gate, and the clock skips until the gate opens. */
#define _DEFAULT_SOURCE
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "tests/lib/fakedom0.h"
#include "tui/session/preflight.h"
#include "tui/session/session.h"

/* The subshell outlives a kill, as a process in the kernel would. */
#define GATED(output)                                                          \
	": >\"$FAKE/gate\"\n"                                                  \
	"(while [ -e \"$FAKE/gate\" ]; do sleep 0.02; done)\n"                 \
	"cat \"$FAKE/" output "\"\n"

enum { SKIP_MS = 5000 };

struct slow {
	struct backend clock;
	struct fakedom0 dom0;
	struct session s;
	int64_t gate_ms;  /* that a tool waits there */
	int gates;        /* so many more times */
	bool polls_go_on; /* meanwhile, so time skips only right after one */
	unsigned polls;
	struct mono opens; /* MONO_NEVER: no tool waits */
	struct mono skip_to;
	FILE *log;
	int saved_stderr;
	char said[4096];
};

static void
clock_prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct slow *t = (struct slow *)b;
	bool skips = mono_before(now, t->skip_to);

	(void)ps;
	t->s.wiring.loop.speed = skips ? 1000 : 1;
	mono_lower(deadline, skips ? t->skip_to : mono_add_ms(now, 10));
}

static void
clock_postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct slow *t = (struct slow *)b;

	(void)ps;
	(void)wall_ms;
	if (!fakedom0_has(&t->dom0, "gate"))
		return;
	if (t->opens.ns == MONO_NEVER.ns)
		t->opens = mono_add_ms(now, t->gates-- > 0 ? t->gate_ms : 0);
	if (!t->polls_go_on)
		t->skip_to = t->opens;
	else if (t->polls != t->s.nobs[0])
		t->skip_to = mono_add_ms(now, SKIP_MS);
	t->polls = t->s.nobs[0];
	mono_lower(&t->skip_to, t->opens);
	if (mono_reached(t->opens, now)) {
		fakedom0_remove(&t->dom0, "gate");
		t->opens = MONO_NEVER;
	}
}

static int
setup(void **state)
{
	static const struct backend_ops ops = { .name = "clock",
		.prepoll = clock_prepoll,
		.postpoll = clock_postpoll };
	struct slow *t = x_calloc(1, sizeof *t);
	struct conf_errors errs;
	struct conf conf;
	char *text;

	fakedom0_start(&t->dom0);
	fakedom0_file(&t->dom0, "etc/cold.cfg", "name = 'cold'\nmemory = 64\n");
	text = x_asprintf(
	    "refresh = \"4 s\"; journal = \"%s/journal.db\";"
	    "clusters = ( { name = \"c\"; hosts = ( { name = \"gamma\";"
	    "transport = \"local\"; observer = \"shell\"; sudo = \"no\";"
	    "definitions = [ \"%s/etc\" ]; } ); } );",
	    t->dom0.dir, t->dom0.dir);
	conf_init(&conf);
	conf_errors_init(&errs);
	assert_int_equal(confread_text("c", text, strlen(text), &conf, &errs),
	    0);
	conf_errors_free(&errs);
	x_free(text);
	session_open(&t->s, &conf);
	t->s.brief = true;
	t->clock.ops = &ops;
	t->opens = MONO_NEVER;
	wiring_add(&t->s.wiring, &t->clock);
	*state = t;
	return 0;
}

static int
teardown(void **state)
{
	struct slow *t = *state;

	wiring_drop(&t->s.wiring, &t->clock);
	session_close(&t->s);
	fakedom0_stop(&t->dom0);
	x_free(t);
	return 0;
}

static void
capture(struct slow *t)
{
	t->log = tmpfile();
	assert_non_null(t->log);
	t->saved_stderr = dup(STDERR_FILENO);
	dup2(fileno(t->log), STDERR_FILENO);
}

static void
expect_said(struct slow *t, const char *text)
{
	dup2(t->saved_stderr, STDERR_FILENO);
	close(t->saved_stderr);
	rewind(t->log);
	t->said[fread(t->said, 1, sizeof t->said - 1, t->log)] = '\0';
	fclose(t->log);
	if (strstr(t->said, text) == NULL)
		fail_msg("\"%s\" not in \"%s\"", text, t->said);
}

/* As `list` does. Returns how many hosts are missing. */
static size_t
list_slowly(struct slow *t, int gates, int64_t gate_ms, int64_t limit_ms)
{
	fakedom0_file(&t->dom0, "xl_list_-v.sh", GATED("xl_list_-v"));
	t->gates = gates;
	t->gate_ms = gate_ms;
	capture(t);
	session_gather(&t->s, limit_ms);
	return session_complain(&t->s);
}

static void
waits_while_the_host_answers(void **state)
{
	struct slow *t = *state;
	size_t missing = list_slowly(t, 2, 20000, 0);

	expect_said(t, "xendeck: waiting for gamma: xl list (");
	assert_int_equal(missing, 0);
	assert_in_range(t->s.nobs[0], 2, 100);
	assert_non_null(model_defs(t->s.model, 0));
}

static void
a_fixed_limit_names_slowness(void **state)
{
	struct slow *t = *state;
	size_t missing = list_slowly(t, 1, 29000, 20000);

	expect_said(t, "gamma is slow: still waiting for xl list;");
	assert_int_equal(missing, 1);
}

static void
a_hung_host_is_given_up(void **state)
{
	struct slow *t = *state;
	size_t missing = list_slowly(t, 1, 100000, 0);

	expect_said(t, "no answer within 33 s: the host is too slow");
	assert_int_equal(missing, 1);
	assert_int_equal(model_host(t->s.model, 0)->health, HOST_DOWN);
}

static void
the_timeout_reaches_the_observer(void **state)
{
	struct slow *t = *state;
	size_t missing;

	t->s.timeout_ms = 300000;
	missing = list_slowly(t, 1, 100000, 0);
	expect_said(t, "waiting for gamma");
	assert_int_equal(missing, 0);
}

/* As `migrate` does. */
static void
waits_for_a_slow_check(void **state)
{
	struct slow *t = *state;
	const struct probe_answer *cpu;
	struct work *w;

	session_await(&t->s, NEED_DEFS);
	/* A run keeps its records where its real user may write. */
	fakedom0_file(&t->dom0, "id.sh", "exec /usr/bin/id \"$@\"\n");
	fakedom0_file(&t->dom0, "xl_info.sh", GATED("xl_info"));
	t->gates = 1;
	t->gate_ms = 41000;
	t->polls_go_on = true;
	w = work_open(&t->s, false, NULL, NULL);
	assert_non_null(w);
	capture(t);
	work_probe(w, 0, "cpu -");
	preflight_wait(w, &t->s);
	expect_said(t, "waiting for gamma: the checks");
	cpu = probes_find(work_probes(w), 0, PROBE_CPU, "-");
	assert_non_null(cpu);
	assert_int_equal(cpu->said, PROBE_YES);
	work_tidy(w);
	work_close(w);
}

#define TEST(fn) cmocka_unit_test_setup_teardown(fn, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(waits_while_the_host_answers),
		TEST(a_fixed_limit_names_slowness),
		TEST(a_hung_host_is_given_up),
		TEST(the_timeout_reaches_the_observer),
		TEST(waits_for_a_slow_check),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
