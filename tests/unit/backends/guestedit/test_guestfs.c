/* One contract for both drivers behind guestfs.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestfs.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "tests/lib/need.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const char make_disk[] =
    "rm -rf tree disk; mkdir -p tree/etc/folder tree/run; cd tree/etc\n"
    "printf text >file; chmod 600 file; printf inner >folder/inner\n"
    ": >empty; : >fstab; printf 'a\\0b' >binary; mkfifo pipe\n"
    "truncate -s 5M large\n"
    "ln -s file relative; ln -s /etc//relative absolute\n"
    "ln -s $(printf './%.0s' $(seq 40))file long\n"
    "ln -s ../../../etc/file above; ln -s /etc/passwd outside\n"
    "ln -s ../run/systemd/resolve/stub-resolv.conf dangling\n"
    "ln -s loop loop; ln -s /dev/null masked\n"
    "ln -s folder to-folder; ln -s /etc/folder/ with-slash\n"
    "cd ../..; mke2fs -qF -t ext4 -d tree disk 8M\n";

static const struct {
	const char *path;
	int has;
	const char *text; /* NULL: an error */
	bool is_file, is_folder;
} paths[] = {
	{ "/etc/file", 1, "text", true, false },
	{ "/etc/empty", 1, "", true, false },
	{ "/etc/binary", 1, NULL, true, false },
	{ "/etc/large", 1, NULL, true, false },
	{ "/etc/pipe", 1, NULL, false, false },
	{ "/etc/relative", 1, "text", true, false },
	{ "/etc/absolute", 1, "text", true, false },
	{ "/etc/long", 1, "text", true, false },
	{ "/etc/above", 1, "text", true, false },
	{ "/etc/outside", 1, "", false, false },
	{ "/etc/dangling", 1, "", false, false },
	{ "/etc/loop", 1, "", false, false },
	{ "/etc/masked", 1, "", false, false },
	{ "/etc/folder", 1, NULL, false, true },
	{ "/etc/to-folder", 1, NULL, false, true },
	{ "/etc/with-slash", 1, NULL, false, true },
	{ "/etc/to-folder/inner", 1, "inner", true, false },
	{ "/etc/with-slash/inner", 1, "inner", true, false },
	{ "/etc/missing", 0, "", false, false },
	{ "/etc/missing/below", 0, "", false, false },
	{ "/etc/file/below", 0, "", false, false },
	{ "/etc/dangling/below", 0, "", false, false },
	{ "/etc/loop/below", 0, "", false, false },
};

static char directory[] = "/tmp/xendeck-guestfs-XXXXXX";
static const struct conf conf;
static struct taskrun run = { .conf = &conf, .state = directory };
static struct guestfs g;
static struct err err;

static void
expect(bool holds, const char *action, const char *path)
{
	if (!holds)
		fail_msg("%s %s; the last error: %s", action, path, err.msg);
}

static void
reads_as(const char *path, const char *expected)
{
	const char *text = guestfs_read(&g, path, &err);

	expect(text == NULL || expected == NULL ? text == expected :
						  strcmp(text, expected) == 0,
	    "read", path);
}

static void
check_reading(void)
{
	const char *local = taskrun_text(&run, "%s/fetched", directory);

	for (size_t i = 0; i < COUNT(paths); i++) {
		const char *path = paths[i].path;
		const char *const *names;

		expect(guestfs_has(&g, path, &err) == paths[i].has, "has",
		    path);
		reads_as(path, paths[i].text);
		expect((guestfs_fetch(&g, path, local, &err) == 0) ==
			paths[i].is_file,
		    "fetch", path);
		names = guestfs_names(&g, path, &err);
		expect(names != NULL && (*names != NULL) == paths[i].is_folder,
		    "list", path);
	}
	assert_int_equal(guestfs_mode(&g, "/etc/file", &err), 0600);
	assert_int_equal(guestfs_mode(&g, "/etc/loop", &err), 0644);
	assert_int_equal(guestfs_mode(&g, "/etc/missing", &err), 0644);
}

static void
check_refusals(void)
{
	static const char *const refused[] = { "/etc/folder", "/etc/file/new",
		"/etc/dangling/new", "/etc/loop/new" };

	for (size_t i = 0; i < COUNT(refused); i++) {
		expect(guestfs_write(&g, refused[i], "x", 0644, &err) != 0,
		    "refuse to write", refused[i]);
		expect(guestfs_link(&g, refused[i], "x", &err) != 0,
		    "refuse to link", refused[i]);
	}
	assert_int_equal(guestfs_remove(&g, "/etc/folder", &err), -1);
	assert_int_equal(guestfs_has(&g, "/new", &err), 0);
}

/* A link is replaced or removed, and never what it leads to. */
static void
check_writing(void)
{
	static const char *const written[] = { "/etc/empty", "/etc/relative",
		"/etc/dangling", "/etc/loop", "/etc/with-slash/a/b",
		"/etc/to-folder", "/etc/missing/below" };

	for (size_t i = 0; i < COUNT(written); i++) {
		const char *path = written[i];

		expect(guestfs_write(&g, path, "new", 0640, &err) == 0, "write",
		    path);
		reads_as(path, "new");
		assert_int_equal(guestfs_mode(&g, path, &err), 0640);
		expect(guestfs_write(&g, path, "", 0644, &err) == 0, "empty",
		    path);
		expect(guestfs_link(&g, path, "/etc/file", &err) == 0, "link",
		    path);
		reads_as(path, "text");
		expect(guestfs_remove(&g, path, &err) == 0, "remove", path);
		assert_int_equal(guestfs_has(&g, path, &err), 0);
		assert_int_equal(guestfs_remove(&g, path, &err), 0);
	}
	reads_as("/etc/folder/inner", "inner");
}

static void
check_contract(bool appliance)
{
	if (tool_run(TOOL_ARGV("sh", "-ec", make_disk), NULL, NULL, 0, &err) !=
		0 ||
	    guestfs_open(&g, &run, "disk", 0, &err) != 0 ||
	    (appliance && guestfs_use_appliance(&g, &err) != 0))
		fail_msg("%s", err.msg);
	check_reading();
	check_refusals();
	check_writing();
	assert_int_equal(guestfs_close(&g, &err), 0);
	guestfs_free(&g);
	assert_int_equal(tool_run(TOOL_ARGV("e2fsck", "-fn", "disk"), NULL,
			     NULL, 0, &err),
	    0);
}

static void
debugfs_keeps_the_contract(void **state)
{
	(void)state;
	check_contract(false);
}

static void
libguestfs_keeps_the_contract(void **state)
{
	(void)state;
	if (!exhaustive())
		return;
	need(appliance_check(NULL) == 0, "libguestfs");
	check_contract(true);
}

static int
set_up(void **state)
{
	(void)state;
	if (mkdtemp(directory) == NULL || chdir(directory) != 0)
		return -1;
	tool_catch_signals();
	run.args = stepcodec_read(&run.mem, "\ntoken=1\n");
	setenv("LIBGUESTFS_CACHEDIR", "/var/tmp", 0);
	return setenv("PATH",
	    taskrun_text(&run, "%s:/usr/sbin:/sbin", getenv("PATH")), 1);
}

static int
tear_down(void **state)
{
	(void)state;
	arena_free(&run.mem);
	return files_remove_tree(directory, NULL);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(debugfs_keeps_the_contract),
		cmocka_unit_test(libguestfs_keeps_the_contract),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
