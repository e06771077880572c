/* The files and gaps in borg's log, as borg 1.2.4 and 1.4.5 word them. */
#include "backends/backup/borg.h"
#include "tests/lib/unit.h"

#define LINE(name, message)                                                    \
	"{\"type\": \"log_message\", \"time\": 1.5, \"message\": \"" message   \
	"\", \"levelname\": \"INFO\", \"name\": \"" name "\"}\n"
#define LISTED(path) LINE("borg.output.list", path)
#define GAP(rest)    LINE("borg.archive", "20270104T020000Z.xvda: " rest)

static void
listed_files_leave_the_other_lines(void **state)
{
	static const char other[] = LINE("borg.archiver", "a/00000009");
	static const int64_t expected[] = { 0, 130, -1, -1 };
	struct buf log = BUF_INIT(BUF_UNLIMITED);
	int64_t segment;

	(void)state;
	buf_puts(&log, LISTED("a/xvda/00000000"));
	buf_puts(&log, other);
	buf_puts(&log,
	    LISTED("a/xvda/00000130") LISTED("stdin") LISTED("a/000000001"));
	for (size_t i = 0; i < sizeof expected / sizeof *expected; i++) {
		assert_true(borg_take_listed(&segment, &log));
		assert_int_equal(segment, expected[i]);
	}
	assert_false(borg_take_listed(&segment, &log));
	assert_string_equal(log.p, other);
	buf_free(&log);
}

static void
each_wording_of_a_gap_is_found(void **state)
{
	static const struct {
		const char *line;
		int64_t segment;
	} gaps[] = {
		{ GAP("a/xvda/00000012: Previously missing file chunk is still "
		      "missing (Byte 512-1536, Chunk 5d). It has an all-zero "
		      "replacement chunk already."),
		    12 },
		{ GAP("stdin: Healed previously missing file chunk! (Byte "
		      "512-1536, Chunk 5d)."),
		    -1 },
		{ GAP("a: b/00000064.zeros: Missing file chunk would be healed "
		      "with --repair! (Byte 512-1536, Chunk 5d)"),
		    64 },
	};
	struct borg_gap gap;

	(void)state;
	for (size_t i = 0; i < sizeof gaps / sizeof *gaps; i++) {
		assert_true(borg_parse_gap(&gap, gaps[i].line));
		assert_string_equal(gap.backup, "20270104T020000Z");
		assert_int_equal(gap.segment, gaps[i].segment);
		assert_int_equal(gap.part.offset, 512);
		assert_int_equal(gap.part.bytes, 1024);
	}
	assert_false(borg_parse_gap(&gap,
	    GAP("stdin: Completely healed previously damaged file!")));
	assert_false(borg_parse_gap(&gap, "Remote: (Byte 1-2, no JSON"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(listed_files_leave_the_other_lines),
		cmocka_unit_test(each_wording_of_a_gap_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
