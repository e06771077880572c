/* Images and files as ends of the mover, with the real drivers and qemu-nbd on
 * this machine. */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/hostshell.h"
#include "backends/step/files.h"
#include "tests/lib/need.h"
#include "tests/lib/unit.h"

static struct conf conf;
static struct taskrun t;
static struct err err;
static char top[] = "/tmp/disk.XXXXXX";

/* Whether that command succeeds in the test's folder. */
static bool
shell(const char *command)
{
	return tool_run(TOOL_ARGV("sh", "-ec",
			    taskrun_text(&t, "cd %s; %s", top, command)),
		   NULL, NULL, 0, NULL) == 0;
}

static const char *
path_of(const char *name)
{
	return taskrun_text(&t, "%s/%s", top, name);
}

static int
setup(void **state)
{
	static const char text[] =
	    "clusters = ( { name = \"c\"; hosts = ( { name = \"h\"; "
	    "transport = \"local\"; sudo = \"no\"; } ); } );";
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
	setenv("PATH", taskrun_text(&t, "%s:/usr/bin:/bin", top), 1);
	return !shell("yes | head -c 128K >raw; truncate -s 1M raw");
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

/* Frees both ends. */
static bool
copy(struct source *from, struct sink *to)
{
	bool done = from != NULL && to != NULL &&
	    mover_copy(&(struct mover){ 0 }, from, to, &err) == 0;

	mover_free_sink(to);
	mover_free_source(from);
	return done;
}

static bool
fill(const char *name, const char *format)
{
	return copy(disk_file_source(path_of("raw"), &err),
	    disk_sink(&t, &(struct disk){ "h", path_of(name), format }, &err));
}

static bool
fetch(const char *name, const char *format)
{
	unlink(path_of("fetched"));
	return copy(disk_source(&t,
			&(struct disk){ "h", path_of(name), format }, &err),
	    disk_file_sink(path_of("fetched"), 1 << 20, &err));
}

static void
expect_failure(bool done, const char *text)
{
	assert_false(done);
	if (strstr(err.msg, text) == NULL)
		fail_msg("%s", err.msg);
}

/* From now on, that request to the image fails: see QEMU's blkdebug. */
static void
break_request(const char *type)
{
	assert_true(shell(taskrun_text(&t,
	    "printf '[inject-error]\\nevent = \"%s\"\\n' >rules\n"
	    "echo '#!/bin/sh' >qemu-nbd; chmod +x qemu-nbd\n"
	    "echo 'exec /usr/bin/qemu-nbd -k $2 -f qcow2 "
	    "blkdebug:%s/rules:%s/image' >>qemu-nbd",
	    type, top, top)));
}

static void
an_image_fails_with_any_of_its_requests(void **state)
{
	(void)state;
	need(access("/usr/bin/qemu-nbd", X_OK) == 0, "the program qemu-nbd");
	assert_true(shell("qemu-img create -q -f qcow2 image 1M"));
	assert_true(fill("image", "qcow2"));
	assert_true(fetch("image", "qcow2"));
	assert_true(shell("cmp raw fetched"));

	assert_true(shell("cp raw other"));
	expect_failure(fetch("other", "qcow2"), "not in qcow2 format");
	expect_failure(fill("other", "qcow2"), "not in qcow2 format");
	assert_true(shell("cmp raw other"));

	break_request("read_aio");
	expect_failure(fetch("image", "qcow2"), "Input/output error");
	expect_failure(fill("image", "qcow2"), "Input/output error");
	break_request("write_aio");
	expect_failure(fill("image", "qcow2"), "Input/output error");
	break_request("flush_to_disk");
	expect_failure(fill("image", "qcow2"), "Input/output error");
	assert_true(shell("rm qemu-nbd"));
}

static void
a_raw_disk_must_exist_and_be_readable(void **state)
{
	const struct disk folder = { "h", top, "raw" };

	(void)state;
	expect_failure(fill("new", "raw"), "No such file");
	assert_false(shell("test -e new"));
	assert_true(shell("truncate -s 1M new; : >empty"));
	assert_true(fill("new", "raw"));
	assert_true(fetch("new", "raw"));
	assert_true(shell("cmp raw fetched"));

	expect_failure(fetch("empty", "raw"), "cannot determine the size");
	expect_failure(fetch(".", "raw"), "Is a directory");
	expect_failure(disk_check_readable(&t, &folder, &err) == 0,
	    "Is a directory");
}

static void
a_file_of_this_machine_reports_its_errors(void **state)
{
	struct sink *to = disk_file_sink(path_of("limited"), 1 << 20, &err);
	struct rlimit was;
	struct ranges r;
	bool done;

	(void)state;
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &was);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 100 << 10, was.rlim_max });
	done = copy(disk_file_source(path_of("raw"), &err), to);
	to = disk_file_sink(path_of("large"), 1 << 20, NULL);
	setrlimit(RLIMIT_FSIZE, &was);
	expect_failure(done, "cannot write");
	assert_null(to);

	expect_failure(disk_file_source(path_of("absent"), &err) != NULL,
	    "cannot read");
	expect_failure(changes_load(&r, path_of("absent"), &err) == 0,
	    "cannot read");
}

static void
saved_ranges_come_back_whole_or_not_at_all(void **state)
{
	struct ranges r = { .disk_bytes = 1 << 20 }, back;

	(void)state;
	ranges_append(&r, RANGES_GRAIN, RANGES_GRAIN);
	assert_int_equal(changes_save(&r, path_of("ranges"), &err), 0);
	assert_int_equal(changes_load(&back, path_of("ranges"), &err), 0);
	assert_int_equal(back.n, 1);
	assert_memory_equal(back.v, r.v, sizeof *r.v);
	ranges_free(&back);
	assert_true(shell("truncate -s -4 ranges"));
	assert_int_equal(changes_load(&back, path_of("ranges"), &err), -1);
	ranges_free(&back);
	ranges_free(&r);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_image_fails_with_any_of_its_requests),
		cmocka_unit_test(a_raw_disk_must_exist_and_be_readable),
		cmocka_unit_test(a_file_of_this_machine_reports_its_errors),
		cmocka_unit_test(saved_ranges_come_back_whole_or_not_at_all),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
