/* A round writes only over a replica that is no newer than its source. */
#include <string.h>

#include "backends/replica/replica.h"
#include "tests/lib/unit.h"

#define OLD "1 00000001"
#define NEW "2 00000002 00000001"

struct side {
	enum copyrecord_role role;
	const char *generation; /* NULL: the host has no record */
	const char *arrival;
};

static const struct row {
	struct side source, target;
	const char *refusal;
} rows[] = {
	{ { COPYRECORD_CURRENT, OLD, "" }, { COPYRECORD_REPLICA, OLD, "" },
	    NULL },
	{ { COPYRECORD_CURRENT, NEW, "" }, { COPYRECORD_REPLICA, OLD, "" },
	    NULL },
	{ { COPYRECORD_REPLICA, NULL, "" }, { COPYRECORD_REPLICA, NULL, "" },
	    NULL },
	{ { COPYRECORD_OUTDATED, OLD, "" }, { COPYRECORD_REPLICA, OLD, "" },
	    "is not the current one" },
	{ { COPYRECORD_REPLICA, OLD, "" }, { COPYRECORD_REPLICA, OLD, "" },
	    "is not the current one" },
	{ { COPYRECORD_REPLICA, NULL, "" }, { COPYRECORD_REPLICA, OLD, "" },
	    "has lost its record" },
	{ { COPYRECORD_CURRENT, OLD, "" }, { COPYRECORD_CURRENT, OLD, "" },
	    "disks of its own" },
	{ { COPYRECORD_CURRENT, NEW, "" }, { COPYRECORD_OUTDATED, OLD, "" },
	    "disks of its own" },
	{ { COPYRECORD_CURRENT, OLD, "" }, { COPYRECORD_PROMOTING, OLD, "" },
	    "disks of its own" },
	{ { COPYRECORD_CURRENT, OLD, "" }, { COPYRECORD_REPLICA, OLD, "1f" },
	    "is not finished" },
	{ { COPYRECORD_CURRENT, OLD, "" }, { COPYRECORD_REPLICA, NEW, "" },
	    "is newer than" },
};

static struct record
record_of(struct taskrun *t, const char *host, const struct side *s)
{
	struct record x = { .t = t,
		.host = host,
		.found = s->generation != NULL,
		.r = { .role = s->role,
		    .source = "alpha",
		    .mark = s->generation != NULL ? "20240101T000000Z" : "",
		    .arrival = s->arrival } };

	assert_true(!x.found || lineage_parse(&x.r.lineage, s->generation));
	return x;
}

static void
test_no_round_overwrites_newer_data(void **state)
{
	struct taskrun t = { .args = { .about = "db", .copy.generation = "" } };

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct record source = record_of(&t, "alpha", &rows[i].source);
		struct record target = record_of(&t, "beta", &rows[i].target);
		struct err err = { 0 };
		int rc = replica_check_pair(&source, &target, &err);

		if (rows[i].refusal == NULL ?
			rc != 0 :
			strstr(err.msg, rows[i].refusal) == NULL)
			fail_msg("UNSAFE: row %zu gives \"%s\"", i, err.msg);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_no_round_overwrites_newer_data),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
