/* Notifications are retried until they are accepted, also by the next guard. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/monitor/outbox.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { ROWS = 16 };

static struct world w;
static struct outbox box;
static struct buf rows[ROWS]; /* the history, in the order of the last write */
static size_t nrows, ntries, ndropped;
static int64_t tried;      /* the last try's message */
static char mail[1 << 12]; /* and its text */

/* The tries by SMTP in the last turn. */
static struct {
	char route[64]; /* "SERVER ADDRESS" */
	int64_t message;
} routes[ROWS];

static struct span
span_at(char *line, size_t size, size_t i)
{
	const char *fields[SPAN_FIELDS];

	snprintf(line, size, "%s", rows[i].p);
	span_split(fields, line);
	return span_of(fields);
}

static void
put(void *arg, const struct span *s)
{
	char line[SPAN_TEXT_MAX];

	(void)arg;
	for (size_t i = 0; i < nrows; i++)
		if (nrows == ROWS ||
		    strcmp(span_at(line, sizeof line, i).name, s->name) == 0) {
			buf_free(&rows[i]);
			memmove(&rows[i], &rows[i + 1],
			    (--nrows - i) * sizeof rows[0]);
		}
	buf_init(&rows[nrows], SPAN_TEXT_MAX);
	span_format(&rows[nrows++], s);
}

static void
send_mail(void *arg, struct checkrun *e)
{
	(void)arg;
	if (e->receipt != NULL) {
		snprintf(routes[ntries].route, sizeof routes[0].route, "%s %s",
		    e->argv[4], e->argv[7]);
		routes[ntries].message = e->message;
	}
	ntries++;
	tried = e->message;
	snprintf(mail, sizeof mail, "%s", e->input);
	checkrun_free(e);
}

static void
dropped(void *arg, const struct notification *n, const char *why)
{
	(void)arg;
	(void)n;
	(void)why;
	ndropped++;
}

static void
restart(void)
{
	char line[SPAN_TEXT_MAX];

	outbox_free(&box);
	box = (struct outbox){ w.model, { put, NULL }, .send = send_mail,
		.dropped = dropped };
	for (size_t i = 0; i < nrows; i++) {
		const struct span s = span_at(line, sizeof line, i);

		outbox_recall(&box, &s);
	}
}

static int
set_up(void **state)
{
	struct conf_reaction *r;

	(void)state;
	world_init(&w, 1, 1);
	world_pass(&w, 1000);
	r = conf_add_reaction(&w.conf);
	r->type = REACT_MAIL;
	r->to = x_strdup("ops");
	ndropped = 0;
	restart();
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	outbox_free(&box);
	box = (struct outbox){ NULL };
	while (nrows > 0)
		buf_free(&rows[--nrows]);
	world_free(&w);
	return 0;
}

static void
add(const char *event, const char *item)
{
	outbox_add(&box, &w.conf.reactions[0],
	    &(struct notification){ event, "alarm", "health-critical", "c0",
		"h0", "h0", "", item, "it's \"broken\"",
		.wall_ms = model_wall_ms(w.model) });
}

static size_t
tries_after(int64_t ms)
{
	ntries = 0;
	w.wall_ms += ms;
	world_pass(&w, ms);
	outbox_turn(&box);
	return ntries;
}

static void
backs_off_until_accepted(void **state)
{
	static const int64_t waits[] = { 5, 10, 20, 40, 80, 160, 300, 300 };

	(void)state;
	add("alarm", "raid md0");
	assert_int_equal(tries_after(0), 1);
	assert_int_equal(tries_after(600000), 0); /* still under way */
	for (size_t i = 0; i < sizeof waits / sizeof waits[0]; i++) {
		outbox_result(&box, tried, "no relay");
		add("alarm", "raid md0"); /* a repeat */
		assert_int_equal(strstr(outbox_trouble(&box, true),
				     "no relay") != NULL,
		    i >= 4);
		assert_int_equal(tries_after(waits[i] * 1000 - 1), 0);
		assert_int_equal(tries_after(1), 1);
	}
	outbox_result(&box, tried, NULL);
	assert_string_equal(outbox_trouble(&box, true), "");
	assert_int_equal(tries_after(600000), 0);
	restart();
	assert_int_equal(tries_after(0), 0);
}

static void
keeps_text_and_order_over_a_restart(void **state)
{
	char first[sizeof mail];

	(void)state;
	add("alarm", "raid md0");
	add("recovery", "raid md0");
	assert_int_equal(tries_after(0), 1);
	memcpy(first, mail, sizeof mail);
	outbox_result(&box, tried, "no relay");
	restart();
	assert_int_equal(tries_after(60000), 1);
	assert_string_equal(mail, first);
	assert_non_null(strstr(mail, "item: raid md0\n"));
	outbox_result(&box, tried, NULL);
	assert_int_equal(tries_after(0), 1);
	assert_non_null(strstr(mail, "event: recovery\n"));
}

static void
a_rejected_message_blocks_no_other_alarm(void **state)
{
	(void)state;
	add("alarm", "raid md0");
	assert_int_equal(tries_after(0), 1);
	outbox_result(&box, tried, "rejected");
	add("alarm", "drbd r0");
	assert_int_equal(tries_after(0), 1);
	assert_non_null(strstr(mail, "item: drbd r0\n"));
}

static void
follows_a_changed_action(void **state)
{
	struct conf_reaction *r = &w.conf.reactions[0];

	(void)state;
	add("alarm", "raid md0");
	x_replace(&r->match, "h*");
	restart();
	assert_int_equal(tries_after(0), 1);
	x_replace(&r->to, "customer");
	x_replace(&r->match, "c*");
	restart();
	assert_int_equal(tries_after(0), 0); /* that is another action */
	assert_int_equal(ndropped, 1);

	add("alarm", "raid md0");
	x_replace(&r->to, "corrected");
	restart();
	assert_int_equal(tries_after(0), 1);
	assert_non_null(strstr(mail, "To: corrected\n"));
}

static void
is_bounded(void **state)
{
	(void)state;
	for (int i = 0; i < OUTBOX_MAX + 1; i++)
		add(i % 2 == 0 ? "alarm" : "recovery", "raid md0");
	assert_int_equal(ndropped, 1);
	assert_int_equal(tries_after(0), 1);
}

/* --- Several recipients and servers --- */

#define DEFERRED "the server answered \"450 later\""
#define REFUSED  "undeliverable: the server answered \"550 no\""

static void
use_smtp(size_t action, const char *server, const char *to)
{
	if (action == w.conf.nreactions)
		conf_add_reaction(&w.conf)->type = REACT_MAIL;
	x_replace(&w.conf.reactions[action].smtp, server);
	x_replace(&w.conf.reactions[action].to, to);
}

static void
add_for_all(const char *event, const char *title, bool is_state)
{
	for (size_t i = 0; i < w.conf.nreactions; i++)
		outbox_add(&box, &w.conf.reactions[i],
		    &(struct notification){ event, "alarm",
			str_same(event, NOTIFY_REPORT) ? event : "host-down",
			"c0", "h0", "h0", "", is_state ? title : "", title,
			model_wall_ms(w.model), .is_state = is_state });
}

static void
answer(const char *route, const char *error)
{
	size_t i = 0;

	while (i < ntries && !str_same(routes[i].route, route))
		i++;
	assert_true(i < ntries);
	outbox_result(&box, routes[i].message, error);
}

static void
each_recipient_and_server_has_its_own_tries(void **state)
{
	static const char *const events[] = { "alarm", NOTIFY_REPORT };

	(void)state;
	use_smtp(0, "relay", "a@x, b@x");
	use_smtp(1, "outside", "a@x, b@x");
	for (size_t i = 0; i < 2; i++) {
		add_for_all(events[i], "news", false);
		assert_int_equal(tries_after(1000), 4);
		assert_non_null(strstr(mail, "To: a@x, b@x\n"));
		answer("relay a@x", NULL);
		answer("relay b@x", DEFERRED);
		answer("outside a@x", "no route");
		answer("outside b@x", NULL);
		assert_int_equal(tries_after(5000), 2);
		restart();
		assert_int_equal(tries_after(0), 2);
		answer("relay b@x", NULL);
		answer("outside a@x", NULL);
		assert_int_equal(tries_after(600000), 0);
	}
}

static void
a_refusal_is_a_warning_until_a_mail_arrives(void **state)
{
	(void)state;
	use_smtp(0, "relay", "a@x b@x");
	add_for_all("alarm", "news", false);
	add_for_all("recovery", "better", false);
	assert_int_equal(tries_after(1000), 2);
	answer("relay b@x", REFUSED);
	assert_non_null(strstr(outbox_trouble(&box, false), "b@x"));
	answer("relay a@x", NULL);
	assert_int_equal(tries_after(0), 2);
	answer("relay a@x", NULL);
	answer("relay b@x", REFUSED);
	for (int guards = 0; guards < 2; guards++, restart()) {
		assert_int_equal(tries_after(600000), 0);
		assert_int_equal(box.n, 1);
		assert_non_null(strstr(outbox_trouble(&box, true), "b@x"));
		assert_string_equal(outbox_trouble(&box, false), "");
	}
	add_for_all("alarm", "news", false);
	assert_int_equal(tries_after(0), 2);
	answer("relay b@x", NULL);
	tries_after(0);
	assert_string_equal(outbox_trouble(&box, true), "");
}

static void
a_corrected_action_gets_what_was_refused_or_waits(void **state)
{
	(void)state;
	use_smtp(0, "wrong", "a@x b@x");
	add_for_all("alarm", "news", false);
	assert_int_equal(tries_after(0), 2);
	use_smtp(0, "relay", "a@x b@x");
	restart();
	assert_int_equal(tries_after(0), 2);
	answer("relay a@x", REFUSED);
	answer("relay b@x", REFUSED);
	use_smtp(0, "relay", "c@x");
	restart();
	assert_int_equal(tries_after(0), 1);
	answer("relay c@x", NULL);
	assert_int_equal(box.n + ndropped, 0);
}

static void
a_state_replaces_all_that_waits_but_the_report(void **state)
{
	(void)state;
	use_smtp(0, "relay", "a@x");
	add_for_all("alarm", "one alarm", false);
	add_for_all(NOTIFY_REPORT, "last week", false);
	add_for_all(NOTIFY_REPORT, "this week", false);
	add_for_all("alarm", "bad", true);
	assert_int_equal(tries_after(0), 2);
	assert_non_null(strstr(mail, "text: bad\n"));
	outbox_result(&box, routes[0].message, NULL);
	for (int failures = 0; failures < 5; failures++) {
		outbox_result(&box, tried, DEFERRED);
		add_for_all("alarm", "worse", true);
		assert_int_equal(tries_after(0), 1);
	}
	add_for_all("recovery", "well", true);
	assert_int_equal(tries_after(0), 0); /* it must not overtake */
	outbox_result(&box, tried, DEFERRED);
	assert_int_equal(tries_after(0), 1);
	assert_non_null(strstr(mail, "text: well\n"));
	assert_non_null(strstr(outbox_trouble(&box, true), "450"));
	assert_true(outbox_has_state(&box, &w.conf.reactions[0], "c0"));
	outbox_result(&box, tried, NULL);
	assert_false(outbox_has_state(&box, &w.conf.reactions[0], "c0"));
	restart();
	assert_int_equal(tries_after(600000), 0);
}

static enum outbox_truth
render_anew(void *arg, const struct conf_reaction *r, struct notification *n,
    struct arena *mem)
{
	(void)arg;
	(void)r;
	(void)mem;
	*n = (struct notification){ "alarm", "alarm", "vm-down", "c0", "db", "",
		"", "", "newer", n->wall_ms, .is_state = true };
	return OUTBOX_TRUE;
}

static void
a_rewritten_message_keeps_its_recipient(void **state)
{
	(void)state;
	box.review = render_anew;
	use_smtp(0, "relay", "a@x b@x");
	add_for_all("alarm", "older", true);
	assert_int_equal(tries_after(0), 2);
	answer("relay b@x", DEFERRED);
	assert_int_equal(tries_after(5000), 1);
	assert_non_null(strstr(mail, "text: newer\n"));
	assert_string_equal(routes[0].route, "relay b@x");
}

/* Its entries named neither the server nor an address. */
static void
sends_what_version_0_4_left(void **state)
{
	(void)state;
	use_smtp(0, "relay", "other@x");
	use_smtp(1, "relay", "a@x, b@x");
	put(NULL,
	    &(struct span){ "notification", "c0", "h0",
		"0a7c2399.879961fd/1000", "pending",
		"[alarm] h0 is unreachable", "alarm alarm host-down h0  ", 1000,
		1000 });
	for (int guards = 0; guards < 2; guards++) {
		restart();
		assert_int_equal(tries_after(0), 2);
	}
	assert_non_null(strstr(mail, "time: 1970-01-01T00:00:01Z\n"));
	answer("relay a@x", NULL);
	answer("relay b@x", NULL);
	restart();
	assert_int_equal(tries_after(0) + ndropped, 0);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(backs_off_until_accepted),
		TEST(keeps_text_and_order_over_a_restart),
		TEST(a_rejected_message_blocks_no_other_alarm),
		TEST(follows_a_changed_action),
		TEST(is_bounded),
		TEST(each_recipient_and_server_has_its_own_tries),
		TEST(a_refusal_is_a_warning_until_a_mail_arrives),
		TEST(a_corrected_action_gets_what_was_refused_or_waits),
		TEST(a_state_replaces_all_that_waits_but_the_report),
		TEST(a_rewritten_message_keeps_its_recipient),
		TEST(sends_what_version_0_4_left),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
