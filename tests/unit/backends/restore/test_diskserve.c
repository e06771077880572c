/* A disk's files, as borg mount shows them, read through NBD. */
#define _GNU_SOURCE /* htobe64 */
#include <endian.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/restore/diskserve.h"
#include "backends/step/files.h"
#include "tests/lib/unit.h"

enum { SEGMENT = 512, SEGMENTS = 7, GREETING = 152, NBD_EIO = 5 };

/* Writes so many segments of that letter, which the disk then has at `first`.
 */
static void
put(char *disk, const char *directory, const char *name, char letter, size_t n)
{
	char *at = disk + SEGMENT * strtol(name, NULL, 10), path[100];

	memset(at, letter, n * SEGMENT);
	snprintf(path, sizeof path, "%s/%s", directory, name);
	assert_int_equal(files_write(path, at, n * SEGMENT, NULL), 0);
}

/* Returns NBD's error. */
static uint32_t
fetch(char *out, int fd, size_t first, size_t n)
{
	const struct __attribute__((packed)) {
		uint32_t magic, type;
		uint64_t cookie, offset;
		uint32_t bytes;
	} request = { htobe32(0x25609513), 0, 0, htobe64(first * SEGMENT),
		htobe32((uint32_t)(n * SEGMENT)) };
	uint32_t reply[4];

	assert_int_equal(write(fd, &request, 28), 28);
	assert_int_equal(recv(fd, reply, sizeof reply, MSG_WAITALL),
	    sizeof reply);
	if (reply[1] == 0)
		assert_int_equal(recv(fd, out, n * SEGMENT, MSG_WAITALL),
		    n * SEGMENT);
	return be32toh(reply[1]);
}

static void
runs_of_zeros_are_served_and_a_lost_file_is_not(void **state)
{
	char top[] = "/tmp/xendeck-serve-XXXXXX";
	char disk[SEGMENTS * SEGMENT], got[sizeof disk];
	struct sockaddr_un to = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	struct spawn server;

	(void)state;
	assert_non_null(mkdtemp(top));
	put(disk, top, "00000000", 'a', 1);
	put(disk, top, "00000001.zeros", 0, 3);
	put(disk, top, "00000004", 'b', 1);
	put(disk, top, "00000005.zeros", 0, 1);
	snprintf(to.sun_path, sizeof to.sun_path, "%s/socket", top);
	assert_int_equal(diskserve_start(&server, to.sun_path, top, sizeof disk,
			     NULL),
	    0);
	assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
	assert_int_equal(recv(fd, got, GREETING, MSG_WAITALL), GREETING);

	assert_int_equal(fetch(got, fd, 0, 6), 0);
	assert_memory_equal(got, disk, 6 * (size_t)SEGMENT);
	assert_int_equal(fetch(got, fd, 3, 2), 0);
	assert_memory_equal(got, &disk[3 * (size_t)SEGMENT],
	    2 * (size_t)SEGMENT);
	assert_int_equal(fetch(got, fd, 6, 1), NBD_EIO);

	close(fd);
	spawn_end(&server);
	files_remove_tree(top, NULL);
}

/* It takes the place of the whole disk, so it must have its size. */
static void
one_file_of_the_wrong_size_is_not_served(void **state)
{
	char top[] = "/tmp/xendeck-serve-XXXXXX", disk[SEGMENT], path[100];
	struct spawn server;
	int64_t segment;
	struct err err;

	(void)state;
	assert_non_null(mkdtemp(top));
	put(disk, top, "stdin", 'a', 1);
	snprintf(path, sizeof path, "%s/absent/socket", top);
	assert_int_equal(diskserve_start(&server, path, top, SEGMENT, NULL),
	    -1);
	snprintf(path, sizeof path, "%s.socket", top);
	assert_int_equal(diskserve_start(&server, path, top, SEGMENT + 1, NULL),
	    0);
	assert_int_equal(waitpid(server.pid, NULL, 0), server.pid);
	server.pid = 0;
	assert_int_equal(diskserve_check(&server, &segment, &err), -1);
	assert_non_null(strstr(err.msg, "has the wrong size"));
	assert_int_equal(diskserve_check(&server, &segment, &err), -1);
	assert_string_equal(err.msg, "its reader has ended");

	spawn_end(&server);
	unlink(path);
	files_remove_tree(top, NULL);
}

static void
assert_not_served(const char *archive, const char *socket_path)
{
	struct spawn server;
	int64_t segment;
	struct err err;

	assert_int_equal(diskserve_start(&server, socket_path, archive, SEGMENT,
			     NULL),
	    0);
	assert_int_equal(waitpid(server.pid, NULL, 0), server.pid);
	server.pid = 0;
	assert_int_equal(diskserve_check(&server, &segment, &err), -1);
	assert_non_null(strstr(err.msg, "a disk is missing"));
	spawn_end(&server);
	unlink(socket_path);
}

/* As when borg's mount has ended. A guest's files must not seem to be gone. */
static void
an_empty_archive_is_not_served(void **state)
{
	char top[] = "/tmp/xendeck-serve-XXXXXX", disk[SEGMENT], path[100];

	(void)state;
	assert_non_null(mkdtemp(top));
	snprintf(path, sizeof path, "%s.socket", top);
	assert_not_served(top, path);
	put(disk, top, "00000000", 'a', 0);
	assert_not_served(top, path);
	files_remove_tree(top, NULL);
	assert_not_served(top, path);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
		    runs_of_zeros_are_served_and_a_lost_file_is_not),
		cmocka_unit_test(one_file_of_the_wrong_size_is_not_served),
		cmocka_unit_test(an_empty_archive_is_not_served),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
