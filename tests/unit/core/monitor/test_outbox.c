/* Notifications are retried until they are accepted, also by the next guard. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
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
		assert_int_equal(strstr(outbox_trouble(&box), "no relay") !=
			NULL,
		    i >= 4);
		assert_int_equal(tries_after(waits[i] * 1000 - 1), 0);
		assert_int_equal(tries_after(1), 1);
	}
	outbox_result(&box, tried, NULL);
	assert_string_equal(outbox_trouble(&box), "");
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
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
