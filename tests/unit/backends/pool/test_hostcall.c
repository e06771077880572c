/* Requests to a host's lasting shell, with the real drivers on this machine. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/spacewatch.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "tests/lib/unit.h"

static struct conf conf;
static struct taskrun t;
static char top[] = "/tmp/hostcall.XXXXXX";

static const char *
path_of(const char *name)
{
	return taskrun_text(&t, "%s/%s", top, name);
}

static void
put(const char *name, const char *text)
{
	assert_int_equal(files_write(path_of(name), text, strlen(text), NULL),
	    0);
}

static void
set_program(const char *name, const char *script)
{
	put(name, taskrun_text(&t, "#!/bin/sh\n%s\n", script));
	assert_int_equal(chmod(path_of(name), 0755), 0);
}

/* The host's xl is that script. */
static void
set_xl(const char *script)
{
	set_program("xl", script);
}

/* The login to the host "far" is that script. Its command is $line. */
static void
set_login(const char *script)
{
	hostshell_end_all();
	set_program("ssh",
	    taskrun_text(&t, "for line; do :; done\n%s", script));
}

static const char *
ask(const char *op, const char *word, struct err *err)
{
	return hostcall(&t, "h", TOOL_ARGV(op, word), err);
}

static int
setup(void **state)
{
	static const char text[] =
	    "clusters = ( { name = \"c\"; hosts = ( { name = \"h\"; "
	    "transport = \"local\"; sudo = \"no\"; }, { name = \"far\"; "
	    "sudo = \"no\"; } ); } );";
	struct conf_errors errors;
	int rc;

	(void)state;
	conf_init(&conf);
	conf_errors_init(&errors);
	rc = confread_text("test", text, strlen(text), &conf, &errors);
	conf_errors_free(&errors);
	t = (struct taskrun){ .conf = &conf, .state = top };
	if (rc != 0 || mkdtemp(top) == NULL)
		return -1;
	tool_catch_signals();
	return setenv("PATH", taskrun_text(&t, "%s:/usr/bin:/bin", top), 1);
}

static int
teardown(void **state)
{
	(void)state;
	hostshell_end_all();
	arena_free(&t.mem);
	conf_free(&conf);
	return files_remove_tree(top, NULL);
}

static void
words_and_input_stay_text(void **state)
{
	static const char odd[] = " a\\nb\\c\n$(id) '\"* \\\n";
	const char *bytes = taskrun_text(&t, "%zu", strlen(odd));

	(void)state;
	assert_non_null(hostcall_with(&t, "h",
	    TOOL_ARGV("define", path_of(odd), bytes, "644"),
	    (struct hostcall_how){ .input = odd }, NULL));
	assert_int_equal(access(path_of(odd), F_OK), 0);
	assert_string_equal(taskrun_text(&t, "%s\n",
				ask("cat", path_of(odd), NULL)),
	    odd);
	put("unended", "one\n\ntwo");
	assert_string_equal(ask("cat", path_of("unended"), NULL), "one\n\ntwo");
	assert_int_equal(files_write(path_of("zeros"), "a\0\0", 3, NULL), 0);
	assert_string_equal(ask("cat", path_of("zeros"), NULL), "a");
}

/* An operation's parent is a subshell, whose parent is the lasting one. */
#define SHELL_PID "$(cut -d ' ' -f 4 /proc/$PPID/stat)"

static void
a_failure_has_its_own_words_and_keeps_the_shell(void **state)
{
	const char *shell;
	struct err err;

	(void)state;
	set_xl("echo " SHELL_PID "; echo a warning >&2; [ $2 = 1 ] || "
	       "{ printf 'no such domain' >&2; exit 3; }");
	shell = ask("pause", "1", NULL);
	assert_null(ask("pause", "2", &err));
	assert_string_equal(err.msg, "h: no such domain");
	assert_int_equal(err.kind, ERR_FAILED);
	assert_string_equal(ask("pause", "1", NULL), shell);
}

static void
an_operation_cannot_read_the_next_request(void **state)
{
	(void)state;
	set_xl("cat; echo done");
	assert_string_equal(ask("pause", "1", NULL), "done");
}

static void
half_an_answer_is_a_failure_and_a_new_shell_follows(void **state)
{
	(void)state;
	set_xl("echo half; [ $2 = 1 ] || kill -KILL " SHELL_PID);
	assert_null(ask("pause", "2", NULL));
	assert_string_equal(ask("pause", "1", NULL), "half");
}

static void
a_hung_operation_is_unknown_and_its_answer_never_arrives(void **state)
{
	const struct hostcall_how briefly = { .more_ms = 100 - TOOL_STALL_MS };
	struct err err;

	(void)state;
	set_xl("echo $2; [ $2 = 1 ] || exec sleep 600");
	assert_null(hostcall_with(&t, "h", TOOL_ARGV("pause", "2"), briefly,
	    &err));
	assert_int_equal(err.kind, ERR_UNREACHABLE);
	assert_string_equal(ask("pause", "1", NULL), "1");
}

static void
a_shell_that_ends_quietly_has_not_answered(void **state)
{
	static const char *const parts[] = { "read -r _; echo absent", NULL };
	struct hostshell *s;
	struct err err;

	(void)state;
	hostshell_end_all();
	s = hostshell_on(HOSTEXEC_OF(&t, "h"), parts, &err);
	hostshell_send(s, TOOL_ARGV("look"), HOSTCALL_INSIST);
	assert_string_equal(hostshell_line(s), "absent");
	assert_int_equal(hostshell_finish(s, &err), -1);
	assert_int_equal(err.kind, ERR_UNREACHABLE);
}

static void
what_is_too_long_is_not_cut(void **state)
{
	enum { LONG = 17 << 20 };
	char *text = memset(x_calloc(1, LONG + 1), 'a', LONG);
	struct err err;

	(void)state;
	assert_null(hostcall_with(&t, "h",
	    TOOL_ARGV("define", path_of("long"), "1", "644"),
	    (struct hostcall_how){ .input = text }, &err));
	x_free(text);
	assert_int_equal(err.kind, ERR_USAGE);
	assert_int_equal(access(path_of("long"), F_OK), -1);

	set_xl("[ $2 = 1 ] && exec echo short\n"
	       "[ $2 = 2 ] && exec head -c 33M /dev/zero\n"
	       "yes $(printf %09999d 0) | head -c 33M");
	for (int i = 2; i <= 3; i++) {
		assert_null(ask("pause", taskrun_decimal(&t, i), &err));
		assert_non_null(strstr(err.msg, "too long"));
		assert_string_equal(ask("pause", "1", NULL), "short");
	}
}

static void
a_request_that_finds_a_lock_taken_is_repeated(void **state)
{
	(void)state;
	set_xl("mkdir ${0%/*}/asked 2>/dev/null || exec echo done\n"
	       "echo xendeck-busy: /dev/vg >&2; exit 1");
	assert_string_equal(ask("pause", "1", NULL), "done");
}

static void
only_a_slow_change_gives_up_its_lock(void **state)
{
	struct poollock lock = { files_lock(top, false, NULL) };
	const struct hostcall_how how = { .lock = &lock };

	(void)state;
	set_xl("[ $2 = 1 ] || echo xendeck-slow >&2; exit 1");
	assert_null(hostcall_with(&t, "h", TOOL_ARGV("pause", "1"), how, NULL));
	assert_int_equal(files_lock(top, false, NULL), -1);
	assert_null(hostcall_with(&t, "h", TOOL_ARGV("pause", "2"), how, NULL));
	assert_int_equal(lock.pool, -1);
}

static void
a_host_that_is_off_is_not_asked(void **state)
{
	struct tool tool;

	(void)state;
	set_xl(": >${0%/*}/called");
	t.args.recovery.off = (struct step_texts){ TOOL_ARGV("h"), 1 };
	assert_null(ask("pause", "1", NULL));
	assert_int_equal(hostcall_start(&tool, &t, "h", TOOL_ARGV("pause", "1"),
			     SPAWN_PIPES, NULL),
	    -1);
	t.args.recovery.off.n = 0;
	assert_int_equal(access(path_of("called"), F_OK), -1);
}

static void
another_volume_of_that_name_is_not_removed(void **state)
{
	const char *path = path_of("disk.img"), *look;

	(void)state;
	set_xl("true");
	put("xenstore-ls", "#!/bin/sh\n");
	assert_int_equal(tool_run(TOOL_ARGV("chmod", "+x",
				      path_of("xenstore-ls")),
			     NULL, NULL, 0, NULL),
	    0);
	put("disk.img", "data");
	look = hostcall(&t, "h", TOOL_ARGV("look", path, "raw"), NULL);
	assert_string_equal(hostcall(&t, "h",
				TOOL_ARGV("remove_alone", path, "1"), NULL),
	    look);
	assert_int_equal(access(path, F_OK), 0);
	assert_string_equal(ask("remove_alone", path, NULL), "absent");
	assert_int_equal(access(path, F_OK), -1);
}

/* Each end of a named pipe waits for the other. */
static void
calls_run_at_once_and_fail_apart(void **state)
{
	struct hostcall calls[] = { { "h", .words = TOOL_ARGV("pause", "1") },
		{ "nowhere", .words = TOOL_ARGV("pause", "1") },
		{ "h", .words = TOOL_ARGV("cat", path_of("pipe")) } };
	struct err err;

	(void)state;
	assert_int_equal(mkfifo(path_of("pipe"), 0600), 0);
	set_xl("echo met >${0%/*}/pipe; echo refused >&2; exit 1");
	assert_int_equal(hostcall_all(&t, calls, 3, &err), -1);
	assert_string_equal(err.msg, "h: refused");
	assert_null(calls[0].answer);
	assert_string_equal(calls[1].err.msg, "nowhere is not a real host");
	assert_string_equal(calls[2].answer, "met");
}

static void
the_script_is_input_whatever_the_login_shell(void **state)
{
	static const char *const shells[] = { "sh", "bash", "tcsh", "zsh" };

	(void)state;
	set_xl("echo paused $2");
	for (size_t i = 0; i < sizeof shells / sizeof *shells; i++) {
		if (!tool_exists(shells[i]))
			continue;
		set_login(taskrun_text(&t,
		    "[ ${#line} -lt 1000 ] && exec %s -c \"$line\"",
		    shells[i]));
		assert_string_equal(hostcall(&t, "far", TOOL_ARGV("pause", "1"),
					NULL),
		    "paused 1");
	}
}

static void
a_script_that_does_not_arrive_whole_has_failed(void **state)
{
	static const char *const parts[] = { "f() { :; }\nf\n", NULL };
	struct tool tool;
	struct err err;

	(void)state;
	for (int bytes = 0; bytes <= 11; bytes += 11) {
		set_login(taskrun_text(&t, "head -c %d | sh -c \"$line\"",
		    bytes));
		assert_int_equal(hostexec_script(&tool, HOSTEXEC_OF(&t, "far"),
				     parts, TOOL_ARGV(NULL), SPAWN_PIPES, &err),
		    0);
		assert_int_equal(tool_finish(&tool, NULL, &err), -1);
		assert_non_null(strstr(err.msg, "could not read the script"));
		tool_free(&tool);
	}
}

/* Hosts that are down would delay one another. */
static void
sending_the_script_waits_for_no_login(void **state)
{
	struct tool tool;
	struct err err;

	(void)state;
	set_login("exec sleep 20");
	assert_int_equal(hostcall_begin(&tool, &t, "far", TOOL_ARGV("list"),
			     SPAWN_PIPES, NULL),
	    0);
	assert_int_equal(tool.status, -1);
	tool_free(&tool);

	set_login("echo No route to host >&2; exit 255");
	assert_null(hostcall(&t, "far", TOOL_ARGV("pause", "1"), &err));
	assert_string_equal(err.msg, "far: No route to host");
	assert_int_equal(err.kind, ERR_UNREACHABLE);
}

static const char *
watch(const char *word)
{
	return spacewatch_ask(&t, "h", TOOL_ARGV("pause", word), NULL);
}

static void
the_watch_keeps_one_shell_until_that_dies(void **state)
{
	struct hostshell *busy;
	const char *shell;

	(void)state;
	hostshell_end_all();
	set_xl("echo " SHELL_PID "; [ $2 = 1 ] || kill -KILL " SHELL_PID);
	busy = hostcall_ask(&t, "h", TOOL_ARGV("pause", "1"), HOSTCALL_INSIST,
	    NULL);
	shell = watch("1");
	assert_string_equal(watch("1"), shell);
	assert_null(watch("2"));
	assert_string_not_equal(watch("1"), shell);
	assert_string_not_equal(hostshell_line(busy), shell);
	assert_int_equal(hostshell_finish(busy, NULL), 0);
}

static bool
watch_in_a_wait(void *arg)
{
	tool_interrupt_when(NULL, NULL);
	*(const char **)arg = watch("1");
	return false;
}

/* This shell reports its status first, and its cause after the watch's turn. */
static void
the_watch_leaves_a_failure_its_cause(void **state)
{
	const char *answer = NULL;
	struct hostshell *s;
	struct err err;

	(void)state;
	hostshell_end_all();
	set_xl(": >${0%/*}/watched; echo enough");
	s = hostshell_on(HOSTEXEC_OF(&t, "h"),
	    TOOL_ARGV(taskrun_text(&t,
		"echo \"$2 1\"; for i in $(seq 400); do [ -e %s ] || sleep "
		"0.05; done; printf 'the cause\\n%%s\\n' $2 >&2",
		path_of("watched"))),
	    &err);
	hostshell_send(s, TOOL_ARGV("look"), (struct hostcall_how){ 0 });
	assert_null(hostshell_line(s));
	tool_interrupt_when(watch_in_a_wait, &answer);
	assert_int_equal(hostshell_finish(s, &err), -1);
	assert_string_equal(answer, "enough");
	assert_string_equal(err.msg, "h: the cause");
	hostshell_end_all();
}

/* What a tool gives of that login's output; or its error. */
static const char *
after_login(const char *script)
{
	struct tool tool;
	struct err err;
	char text[16] = "";
	int rc = tool_start(&tool, "h", TOOL_ARGV("sh", "-c", script),
	    SPAWN_PIPES, &err);

	tool_expect_mark(&tool);
	if (rc == 0 &&
	    (tool_read(&tool, text, sizeof text - 1, &err) < 0 ||
		tool_finish(&tool, NULL, &err) != 0))
		rc = -1;
	tool_free(&tool);
	return arena_strdup(&t.mem, rc == 0 ? text : err.msg);
}

static void
only_what_follows_the_first_mark_counts(void **state)
{
	(void)state;
	assert_string_equal(
	    after_login("printf 'a\\0xxendeck-'; " TOOL_OPENING TOOL_OPENING),
	    TOOL_MARK "\n");
	assert_string_equal(after_login("printf '" TOOL_MARK "\\r\\nb'"), "b");
	assert_string_equal(after_login("echo Please log in as debian"),
	    "h: its login did not run the command");
	assert_string_equal(after_login("echo denied >&2; exit 255"),
	    "h: denied");
	assert_string_equal(after_login("echo Hello" TOOL_MARK " >&2; exit 3"),
	    "h: it exited with 3");
}

static void
a_pipeline_gets_the_data_and_the_status(void **state)
{
	extern const char skip_login_sh[];
	struct buf out;

	(void)state;
	buf_init(&out, TOOL_CAUSE);
	assert_int_equal(tool_status(TOOL_ARGV("sh", "-c", skip_login_sh,
					 TOOL_MARK, "sh", "-c",
					 "printf 'a\\nb'; " TOOL_OPENING
					 "printf c; exit 7"),
			     &out, 0, NULL),
	    7);
	assert_string_equal(out.p, "c");
	buf_free(&out);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words_and_input_stay_text),
		cmocka_unit_test(
		    a_failure_has_its_own_words_and_keeps_the_shell),
		cmocka_unit_test(an_operation_cannot_read_the_next_request),
		cmocka_unit_test(
		    half_an_answer_is_a_failure_and_a_new_shell_follows),
		cmocka_unit_test(
		    a_hung_operation_is_unknown_and_its_answer_never_arrives),
		cmocka_unit_test(a_shell_that_ends_quietly_has_not_answered),
		cmocka_unit_test(what_is_too_long_is_not_cut),
		cmocka_unit_test(a_request_that_finds_a_lock_taken_is_repeated),
		cmocka_unit_test(only_a_slow_change_gives_up_its_lock),
		cmocka_unit_test(a_host_that_is_off_is_not_asked),
		cmocka_unit_test(another_volume_of_that_name_is_not_removed),
		cmocka_unit_test(calls_run_at_once_and_fail_apart),
		cmocka_unit_test(the_script_is_input_whatever_the_login_shell),
		cmocka_unit_test(
		    a_script_that_does_not_arrive_whole_has_failed),
		cmocka_unit_test(sending_the_script_waits_for_no_login),
		cmocka_unit_test(the_watch_keeps_one_shell_until_that_dies),
		cmocka_unit_test(the_watch_leaves_a_failure_its_cause),
		cmocka_unit_test(only_what_follows_the_first_mark_counts),
		cmocka_unit_test(a_pipeline_gets_the_data_and_the_status),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
