/* What the agent sends when a user has started it through sudo, and has named
 * the folders. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/agent/caller.h"
#include "backends/agent/deffiles.h"
#include "backends/step/files.h"
#include "backends/wire/wire.h"
#include "core/base/mem.h"
#include "tests/lib/need.h"
#include "tests/lib/unit.h"

#define USER_TEXT "65534"
#define GUEST     "name = 'MARK'\nmemory = 512\n"
#define BROKEN    GUEST "disk = [ 'a\n"
#define NAMED     "name = 'MARK'\npassword = 'secret'\n"
#define OTHER     "MARK\n"

enum { USER = 65534, STRANGER = 65533 };

static char top[] = "/tmp/xendeck-caller-XXXXXX";

static void
make_folder(const char *path, uid_t owner, mode_t mode)
{
	assert_int_equal(mkdir(path, 0700), 0);
	assert_int_equal(chown(path, owner, owner), 0);
	assert_int_equal(chmod(path, mode), 0);
}

static void
make_file(const char *path, uid_t owner, mode_t mode, const char *text)
{
	assert_int_equal(files_write(path, text, strlen(text), NULL), 0);
	assert_int_equal(chown(path, owner, owner), 0);
	assert_int_equal(chmod(path, mode), 0);
}

static void
enter(void)
{
	need(geteuid() == 0, "root");
	strcpy(top + strlen(top) - 6, "XXXXXX");
	assert_non_null(mkdtemp(top));
	need(chown(top, USER, USER) == 0, "root with all user IDs");
	assert_int_equal(chdir(top), 0);
	make_folder("xen", 0, 0755);
	make_folder("closed", 0, 0700);
	make_folder("open", 0, 0755);
	make_folder("own", USER, 0755);
}

static int
leave(void **state)
{
	(void)state;
	return chdir("/") != 0 || files_remove_tree(top, NULL) != 0;
}

/* Whether the agent's line about that folder has the text. */
static bool
sends(const char *sudo_uid, const char *folder, const char *text)
{
	struct caller *caller = caller_new(sudo_uid, "xen");
	struct deffiles *files = deffiles_new(folder);
	struct buf line = BUF_INIT(WIRE_LINE_MAX);
	bool found;

	deffiles_for_caller(files, caller);
	assert_true(deffiles_look(files, &line, MONO_ZERO));
	assert_int_equal(geteuid(), 0);
	found = strstr(line.p, text) != NULL;
	buf_free(&line);
	deffiles_free(files);
	caller_free(caller);
	return found;
}

/* A link in the user's folder, or in Xen's, gives no more and no less. */
static void
test_which_files(void **state)
{
	static const struct {
		const char *folder;
		uid_t owner;
		mode_t mode;
		const char *text;
		bool is_sent;
	} cases[] = {
		{ "xen", 0, 0600, GUEST, true },
		{ "xen", 0, 0600, BROKEN, true },
		{ "xen", STRANGER, 0600, GUEST, true },
		{ "xen", 0, 0600, OTHER, false },
		{ "closed", 0, 0600, GUEST, true },
		{ "closed", 0, 0644, OTHER, false },
		{ "closed", STRANGER, 0644, GUEST, false },
		{ "open", 0, 0644, OTHER, true },
		{ "open", 0, 0640, OTHER, false },
		{ "open", 0, 0600, NAMED, false },
		{ "open", 0, 0600, BROKEN, false },
		{ "open", STRANGER, 0600, GUEST, false },
		{ "open", USER, 0600, BROKEN, true },
	};

	(void)state;
	enter();
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *folders[] = { cases[i].folder, "own", "xen" };
		char *path = x_asprintf("%s/%s/a.cfg", top, cases[i].folder);

		make_file(path, cases[i].owner, cases[i].mode, cases[i].text);
		assert_int_equal(symlink(path, "own/link.cfg"), 0);
		assert_int_equal(symlink(path, "xen/link.cfg"), 0);
		for (size_t k = 0; k < sizeof folders / sizeof *folders; k++) {
			if (sends(USER_TEXT, folders[k], "MARK") !=
			    cases[i].is_sent)
				fail_msg("case %zu, through %s", i, folders[k]);
			assert_int_equal(sends(USER_TEXT, folders[k],
					     ".cfg: Permission denied"),
			    !cases[i].is_sent);
			assert_true(sends(NULL, folders[k], "MARK"));
		}
		unlink("own/link.cfg");
		unlink("xen/link.cfg");
		unlink(path);
		x_free(path);
	}
}

static void
test_passwords(void **state)
{
	(void)state;
	enter();
	make_file("xen/a.cfg", 0, 0600, GUEST "vncpasswd = 'hidden'\n");
	make_file("xen/b.cfg", 0, 0644, GUEST "vncpasswd = 'public'\n");
	assert_false(sends(USER_TEXT, "xen", "hidden"));
	assert_true(sends(USER_TEXT, "xen", "***"));
	assert_true(sends(USER_TEXT, "xen", "public"));
	assert_true(sends(NULL, "xen", "hidden"));
}

static void
test_who_is_limited(void **state)
{
	static const char *const limited[] = { USER_TEXT, "54321", "", "x",
		"0x", "-1", "4294967295", "4294967296" };

	(void)state;
	enter();
	make_file("open/a.cfg", 0, 0640, OTHER);
	assert_true(sends("0", "open", "MARK"));
	for (size_t i = 0; i < sizeof limited / sizeof *limited; i++)
		assert_false(sends(limited[i], "open", "MARK"));
}

static void
test_other_files_stay_unnamed(void **state)
{
	(void)state;
	enter();
	make_file("closed/private-key", 0, 0600, OTHER);
	make_file("closed/web", 0, 0600, GUEST);
	assert_false(sends(USER_TEXT, "closed", "private-key"));
	assert_true(sends(USER_TEXT, "closed", "MARK"));
}

static void
test_xen_folder_that_others_can_write(void **state)
{
	(void)state;
	enter();
	make_file("xen/a.cfg", STRANGER, 0600, GUEST);
	assert_int_equal(chmod("xen", 0775), 0);
	assert_false(sends(USER_TEXT, "xen", "MARK"));
}

static void
test_special_files_stay_closed(void **state)
{
	static const char *const paths[] = { "closed/pipe", "closed/status" };
	enum caller_right right;
	struct caller *caller;

	(void)state;
	enter();
	assert_int_equal(mkfifo("closed/pipe", 0600), 0);
	assert_int_equal(symlink("/proc/self/status", "closed/status"), 0);
	caller = caller_new(USER_TEXT, "xen");
	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
		assert_int_equal(caller_open(caller, paths[i], &right), -1);
	caller_free(caller);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(test_which_files, leave),
		cmocka_unit_test_teardown(test_passwords, leave),
		cmocka_unit_test_teardown(test_who_is_limited, leave),
		cmocka_unit_test_teardown(test_other_files_stay_unnamed, leave),
		cmocka_unit_test_teardown(test_xen_folder_that_others_can_write,
		    leave),
		cmocka_unit_test_teardown(test_special_files_stay_closed,
		    leave),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
