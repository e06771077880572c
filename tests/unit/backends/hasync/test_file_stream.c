/* What a host can and cannot create with a result. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/hasync/file_stream.h"
#include "backends/step/files.h"

static struct file_stream stream;
static char top[64];

static int
set_up(void **state)
{
	(void)state;
	strcpy(top, "/tmp/xendeck-test-XXXXXX");
	if (mkdtemp(top) == NULL || chdir(top) != 0)
		return -1;
	stream.out = open("wire", O_WRONLY | O_CREAT, 0600);
	stream.in = open("wire", O_RDONLY);
	return mkdir("to", 0700);
}

static int
tear_down(void **state)
{
	(void)state;
	close(stream.in);
	close(stream.out);
	return files_remove_tree(top, NULL);
}

static void
say(enum file_stream_kind kind, const char *text)
{
	assert_int_equal(file_stream_say(&stream, kind, 0, text, NULL), 0);
}

static void
say_entry(enum file_stream_kind kind, const char *name, const char *data)
{
	say(kind, name);
	say(FILE_STREAM_DATA, data);
	say(FILE_STREAM_END, "");
}

static void
receive(bool is_tree, int expected)
{
	assert_int_equal(file_stream_receive(&stream, "to", "result", is_tree,
			     NULL),
	    expected);
	assert_int_not_equal(access("outside", F_OK), 0);
}

static void
a_tree_arrives_without_set_id_bits(void **state)
{
	struct stat st;

	(void)state;
	assert_int_equal(mkdir("from", 0700), 0);
	assert_int_equal(files_write("from/a\n\xff", "text", 4, NULL), 0);
	assert_int_equal(truncate("from/a\n\xff", 1 << 24), 0);
	assert_int_equal(chmod("from/a\n\xff", 04750), 0);
	assert_int_equal(symlink("a\n\xff", "from/link"), 0);
	assert_int_equal(file_stream_send_tree(&stream, AT_FDCWD, "from", NULL),
	    0);
	receive(true, 0);
	assert_int_equal(stat("to/result/link", &st), 0);
	assert_int_equal(st.st_mode & 07777, 0750);
	assert_int_equal(st.st_size, 1 << 24);
}

static void
the_receiver_names_the_result(void **state)
{
	(void)state;
	say_entry(FILE_STREAM_FILE, "../outside", "text");
	receive(false, 0);
	assert_int_equal(access("to/result", F_OK), 0);
}

static void
a_name_cannot_lead_outside(void **state)
{
	(void)state;
	say(FILE_STREAM_DIRECTORY, "");
	say_entry(FILE_STREAM_FILE, "../../outside", "text");
	say(FILE_STREAM_END, "");
	receive(true, -1);
}

static void
a_link_is_not_followed(void **state)
{
	(void)state;
	say(FILE_STREAM_DIRECTORY, "");
	say_entry(FILE_STREAM_LINK, "a", "../../outside");
	say_entry(FILE_STREAM_FILE, "a", "text");
	say(FILE_STREAM_END, "");
	receive(true, -1);
}

/* apply would send the link's target to the host. */
static void
a_plan_cannot_be_a_link(void **state)
{
	(void)state;
	say_entry(FILE_STREAM_LINK, "", "../wire");
	receive(false, -1);
}

static void
half_a_file_is_an_error(void **state)
{
	(void)state;
	say(FILE_STREAM_FILE, "");
	say(FILE_STREAM_DATA, "text");
	receive(false, -1);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_tree_arrives_without_set_id_bits),
		TEST(the_receiver_names_the_result),
		TEST(a_name_cannot_lead_outside),
		TEST(a_link_is_not_followed),
		TEST(a_plan_cannot_be_a_link),
		TEST(half_a_file_is_an_error),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
