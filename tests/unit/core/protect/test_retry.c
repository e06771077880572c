/* How long guard waits after a round that has failed. */
#include <string.h>

#include "backends/config/confread.h"
#include "core/protect/replicaduty.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static const char settings[] =
    "clusters = ( { name = \"c\"; hosts = (\n"
    "{ name = \"h0\"; }, { name = \"h1\"; } ); } );\n"
    "replicas = ( { match = \"db\"; to = [ \"h1\" ]; every = \"1 h\"; } );\n";

static struct world w;

static void
pass_a_minute(void)
{
	w.now = mono_add_ms(w.now, 60000);
	w.wall_ms += 60000;
	world_send(&w, 0);
	world_send(&w, 1);
	world_pass(&w, 0);
}

static void
begin(void)
{
	struct conf_errors errs;

	world_init(&w, 1, 2);
	model_free(w.model);
	conf_free(&w.conf);
	conf_init(&w.conf);
	conf_errors_init(&errs);
	assert_int_equal(confread_text("test.conf", settings, strlen(settings),
			     &w.conf, &errs),
	    0);
	conf_errors_free(&errs);
	w.model = model_new(&w.conf);
	notice_follow(w.model);
	world_dom(&w, 0, 1, 1, "db");
	w.wall_ms = INT64_C(1704067200000);
	pass_a_minute();
	pass_a_minute();
}

/* Guard tries a round, with that answer. Returns the minutes to the next. */
static int
minutes_after(const char *answer)
{
	const struct vm *db =
	    model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "db");
	const struct notice tried =
	    notice_now(w.model, NOTICE_REPLICA_TRIED, 0, "h1/db", answer);
	int minutes = 0;

	replicaduty_note_attempt(w.model, db, 1,
	    &(struct notice_sink){ world_put_notice, &w });
	notice_apply(w.model, &tried);
	for (; minutes < 100 && !replicaduty_is_due(w.model, db, 1); minutes++)
		pass_a_minute();
	return minutes;
}

static void
only_the_same_answer_slows_retries_down(void **state)
{
	static const int waits[] = { 1, 1, 1, 2, 4, 8, 15, 15 };

	(void)state;
	begin();
	for (size_t i = 0; i < sizeof waits / sizeof *waits; i++)
		assert_int_equal(minutes_after(i % 2 == 0 ? "needs 1G" :
							    "needs 2G"),
		    waits[i]);
	assert_int_equal(minutes_after("another error"), 1);
	for (int i = 0; i < 5; i++)
		assert_int_equal(minutes_after(REPLICADUTY_MISSED), 1);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_same_answer_slows_retries_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
