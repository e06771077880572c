/* The files, gaps and errors in borg's log, as borg 1.2.4 and 1.4.5 word them.
 */
#include <stdlib.h>
#include <string.h>

#include "backends/repository/borg.h"
#include "backends/repository/borgversion.h"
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

static void
versions_are_told_apart(void **state)
{
	static const char *const unfit[] = { "borg 1.1.18", "borg 2.0.0b14",
		"borg", "", "borg 1.99999999999.0", "1.2.4" };

	(void)state;
	assert_int_equal(borgversion_parse("borg-linux64 1.4.0\n"),
	    BORGVERSION(1, 4, 0));
	assert_true(borgversion_is_supported(borgversion_parse("borg 1.2.0")));
	assert_true(borgversion_is_supported(borgversion_parse("borg 1.10.2")));
	for (size_t i = 0; i < sizeof unfit / sizeof *unfit; i++)
		assert_false(
		    borgversion_is_supported(borgversion_parse(unfit[i])));
}

#define LOG(level, id, message)                                                \
	"{\"levelname\": \"" level "\", \"msgid\": \"" id                      \
	"\", \"message\": \"" message "\"}\n"
#define ERROR(id, message) LOG("ERROR", id, message)
#define CLOSED             ERROR("ConnectionClosedWithHint", "Connection closed")
#define REMOTE(message)    LOG("WARNING", "", "Remote: " message)
#define TRACEBACK(last)                                                        \
	ERROR("Exception", "Local Exception")                                  \
	ERROR("",                                                              \
	    "Traceback (most recent call last):\\n  File x\\n" last            \
	    "\\n\\nPlatform: Linux\\n")

#define RAISED_IN(file, function, last)                                        \
	TRACEBACK("  File \\\"/lib/" file "\\\", line 7, in " function         \
		  "\\n    code\\n" last)
#define IO_ERROR "OSError: [Errno 5] Input/output error"

static const struct failure {
	const char *log;
	int status;
	enum borg_fault fault;
	const char *error; /* NULL: the log has no cause */
} failures[] = {
	{ ERROR("IntegrityError", "bad"), 2, BORG_DAMAGED, "borg: bad" },
	{ ERROR("DecompressionError", "bad"), 2, BORG_DAMAGED, "bad" },
	{ ERROR("NoManifestError", "bad"), 2, BORG_DAMAGED, "bad" },
	{ ERROR("Repository.CheckNeeded", "bad"), 2, BORG_DAMAGED, "bad" },
	{ ERROR("ObjectNotFound", "bad") CLOSED, 2, BORG_DAMAGED, "bad" },
	{ LOG("WARNING", "", "stdin: backup error"), 1, BORG_DAMAGED, "stdin" },
	{ LOG("WARNING", "", "a: Size inconsistency detected"), 1, BORG_DAMAGED,
	    "Size" },
	{ ERROR("IntegrityError", "bad"), -1, BORG_OTHER, NULL },
	{ LOG("WARNING", "", "stdin: backup error"), 137, BORG_OTHER, NULL },
	{ REMOTE("motd: backup error") CLOSED, 2, BORG_OTHER, "closed" },
	{ "ImportError\n", 1, BORG_OTHER, NULL },
	{ ERROR("Archive.DoesNotExist", "gone"), 2, BORG_OTHER, "gone" },
	{ ERROR("Archive.AlreadyExists", "there"), 2, BORG_EXISTS, "there" },
	{ ERROR("RepoKeyNotFoundError", "No key"), 2, BORG_BAD_KEY, "No key" },
	{ ERROR("KeyfileInvalidError", "bad"), 2, BORG_BAD_KEY, "bad" },
	{ ERROR("PathNotAllowed", "/a"), 2, BORG_NOT_ALLOWED, "/a" },
	{ TRACEBACK("ValueError: /a is in append-only mode"), 2,
	    BORG_APPEND_ONLY, "append-only" },
	{ ERROR("InvalidRepository", "no"), 2, BORG_ABSENT, "no" },
	{ ERROR("Repository.InvalidRepository", "no"), 2, BORG_ABSENT, "no" },
	{ ERROR("StorageQuotaExceeded", "quota"), 2, BORG_FULL, "is full" },
	{ TRACEBACK("OSError: Disk quota exceeded"), 2, BORG_OTHER,
	    "borg: OSError: Disk quota exceeded" },
	{ TRACEBACK("PermissionError: '/a/lock.exclusive'"), 2, BORG_LOCKED,
	    "locked by another user" },
	{ ERROR("LockFailed", "Failed to create"), 2, BORG_UNWRITABLE,
	    "is read-only or full" },
	{ RAISED_IN("borg/locking.py", "save",
	      "[Errno 122] Disk quota exceeded"),
	    2, BORG_UNWRITABLE, "is read-only or full" },
	{ RAISED_IN("borg/locking.py", "save", IO_ERROR), 2, BORG_OTHER,
	    "Input/output" },
	{ RAISED_IN("borg/cache.py", "save", "[Errno 30] Read-only"), 2,
	    BORG_OTHER, "Read-only" },
	{ TRACEBACK("PermissionError: '/a/data'"), 2, BORG_OTHER, "/a/data" },
	{ RAISED_IN("borg/repository.py", "_read", IO_ERROR), 2,
	    BORG_UNREADABLE, "Input/output" },
	{ RAISED_IN("borg/repository.py", "open_fd", "[Errno 2] No such"), 2,
	    BORG_UNREADABLE, "No such" },
	{ RAISED_IN("borg/repository.py", "open_fd", "[Errno 24] Too many"), 2,
	    BORG_OTHER, "Too many" },
	{ RAISED_IN("borg/repository.py", "open", IO_ERROR), 2, BORG_OTHER,
	    "Input/output" },
	{ RAISED_IN("configparser.py", "_read", IO_ERROR), 2, BORG_OTHER,
	    "Input/output" },
	{ REMOTE("ssh: No route to host") CLOSED, 2, BORG_OTHER,
	    "is unreachable: ssh: No route" },
	{ REMOTE("a@b: Permission denied (publickey).") CLOSED, 2, BORG_OTHER,
	    "is unreachable" },
	{ REMOTE("Host key verification failed.") CLOSED, 2, BORG_OTHER,
	    "is unreachable" },
	{ REMOTE("welcome") REMOTE("sh: borg: not found") REMOTE("\\r")
		ERROR("ConnectionClosed", "Connection closed by remote host"),
	    2, BORG_OTHER, "after: sh: borg: not found" },
	{ LOG("CRITICAL", "", "Got unexpected RPC data format"), 2, BORG_OTHER,
	    ".bashrc" },
	{ ERROR("", "Cache is newer than repository"), 2, BORG_ROLLED_BACK,
	    "was rolled back" },
};

static void
expect_failure(const struct failure *f)
{
	struct tool borg = { .status = f->status,
		.errors = BUF_INIT(BUF_UNLIMITED) };
	struct err err = { .msg = "" };
	enum borg_fault fault;

	buf_puts(&borg.errors, f->log);
	if (borg_explain(&borg, &fault, &err) != (f->error != NULL) ||
	    fault != f->fault ||
	    (f->error != NULL && strstr(err.msg, f->error) == NULL))
		fail_msg("%sgives the fault %d: %s", f->log, fault, err.msg);
	assert_int_equal(err.reason == BECAUSE_STORE_FULL,
	    strstr(f->log, "quota") != NULL);
	buf_free(&borg.errors);
}

static void
only_evidence_about_the_data_is_damage(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof failures / sizeof *failures; i++)
		expect_failure(&failures[i]);
}

static void
a_wrong_passphrase_is_no_damage(void **state)
{
	static const char *const cases[][2] = { { "", "are encrypted" },
		{ "word", "does not open" }, { "word\r", "carriage return" } };

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		setenv("BORG_PASSPHRASE", cases[i][0], 1);
		expect_failure(&(struct failure){ ERROR("PassphraseWrong", "x"),
		    2, BORG_BAD_KEY, cases[i][1] });
	}
}

/* As borg 1.2.4 prints them, less the times. */
static void
a_difference_counts_only_new_data(void **state)
{
#define DIFF(change, name)                                                     \
	"{\"changes\": [{" change                                              \
	"}, {\"type\": \"mtime\"}], \"path\": \"s/" name "\"}\n"
#define FILE_IS(type) "\"size\": 1048576, \"type\": \"" type "\""
	static const struct {
		const char *line;
		int64_t bytes;
	} rows[] = {
		{ DIFF("\"added\": 9, \"removed\": 5, \"type\": \"modified\"",
		      "00000000") "{}",
		    9 },
		{ DIFF(FILE_IS("added"), "00000002"), 1048576 },
		{ DIFF(FILE_IS("added"), "00000003.zeros"), 0 },
		{ DIFF(FILE_IS("removed"), "00000003"), 0 },
		{ DIFF(FILE_IS("added"), "00000000"), -1 },
		{ DIFF("\"type\": \"modified\"", "00000001"), -1 },
		{ "{\"changes\": [", -1 },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		assert_int_equal(borg_parse_written(rows[i].line),
		    rows[i].bytes);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_difference_counts_only_new_data),
		cmocka_unit_test(listed_files_leave_the_other_lines),
		cmocka_unit_test(each_wording_of_a_gap_is_found),
		cmocka_unit_test(versions_are_told_apart),
		cmocka_unit_test(only_evidence_about_the_data_is_damage),
		cmocka_unit_test(a_wrong_passphrase_is_no_damage),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
