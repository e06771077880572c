/* Which URLs are secret, and what the journal gets of them. */
#include "core/base/mem.h"
#include "core/base/weburl.h"
#include "core/jobs/ledger.h"
#include "tests/lib/unit.h"

static void
only_the_site_of_a_secret_url_is_left(void **state)
{
	static const char *const cases[][2] = {
		{ "postgresql://me:pw@db:5/x", "postgresql://db:5/..." },
		{ "postgres://me:a?b#c/d e\"f@g@db", "postgres://db/..." },
		{ "postgres://db/x?password=a@b&user=me", "postgres://db/..." },
		{ "postgres://me@db?sslpassword=a", "postgres://db/..." },
		{ "a = \"postgres://:p@db\"; b = \"c@d\";",
		    "a = \"postgres://db/...\"; b = \"c@d\";" },
		{ "postgres://db http://a/b", "postgres://db http://a/..." },
		{ "postgres://u:a\";b@db", "postgres://db/..." },
		{ "\"postgres://u:a\\\";b@db\";", "\"postgres://db/...\";" },
		{ "https://u:a/b@h/", "https://h/..." },
		{ "https://h:8/a@b", "https://h:8/..." },
		{ "HTTPS://a/b?c=http://d", "HTTPS://a/..." },
		{ "curl 'smtp://me:pw@mx' x", "curl 'smtp://mx/...' x" },
		{ "postgresql://me@db:5/x?sslmode=require", NULL },
		{ "ssh://borg@vault:22/a@b", NULL },
		{ "expected https:// or http://", NULL },
		{ "", NULL },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		bool is_secret = cases[i][1] != NULL;
		char *text = x_strdup(cases[i][0]);

		assert_int_equal(weburl_hide(&text), is_secret);
		assert_string_equal(text, cases[i][is_secret]);
		x_free(text);
	}
}

static void
a_masked_change_cannot_be_taken_over(void **state)
{
	const struct conf conf = { .nhosts = 0 };
	struct job_step s = { .state = STEP_WAITING };
	struct ledger_step l;

	(void)state;
	request_init(&s.plan.req, REQ_CONFIGURE);
	s.plan.req.arg2 = x_strdup("1 2");
	s.plan.req.body = x_strdup("refresh\t2s\n");
	ledger_from_step(&l, &s, &conf);
	assert_string_equal(l.arg2, "1 2");
	ledger_step_free(&l);

	x_replace(&s.plan.req.body, "heartbeat\thttps://a/b\n");
	ledger_from_step(&l, &s, &conf);
	assert_string_equal(l.body, "heartbeat\thttps://a/...\n");
	assert_null(l.arg2);
	ledger_step_free(&l);
	request_free(&s.plan.req);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_site_of_a_secret_url_is_left),
		cmocka_unit_test(a_masked_change_cannot_be_taken_over),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
