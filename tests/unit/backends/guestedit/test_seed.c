/* Seed disks, read back with isoinfo and Python's MIME and XML parsers. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/seed.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "tests/lib/unit.h"

#define DUAL                                                                   \
	"address=192.0.2.7/24,2001:db8::7/64,2=10.0.0.7/"                      \
	"8\ndns=192.0.2.2,::2\n"

static char directory[] = "/tmp/xendeck-seed-XXXXXX";
static const struct conf conf;
static struct taskrun run = { .conf = &conf, .state = directory };
static struct err err;

static int
make(const char *args)
{
	run.args = stepcodec_read(&run.mem,
	    taskrun_text(&run,
		"token=1\nname=one\nuuid=ab-cd\nmac=00:16:3e:00:00:01\nmac=00:"
		"16:"
		"3e:00:00:02\n%s",
		args));
	return seed_make(&run, "seed", "", &err);
}

/* The file, after that command, contains the text. */
static void
has(const char *file, const char *filter, const char *part)
{
	const char *command =
	    taskrun_text(&run, "isoinfo -R -x /%s -i seed | %s", file, filter);
	struct buf out;

	buf_init(&out, TOOL_OUTPUT_MAX);
	if (tool_run(TOOL_ARGV("sh", "-ec", command), NULL, &out, 0, &err) != 0)
		fail_msg("%s", err.msg);
	if (out.len == 0 || strstr(out.p, part) == NULL)
		fail_msg("expected \"%s\" in \"%s\"", part,
		    out.len > 0 ? out.p : "");
	buf_free(&out);
}

static int
set_up(void **state)
{
	(void)state;
	tool_catch_signals();
	return mkdtemp(directory) != NULL ? chdir(directory) : -1;
}

static int
tear_down(void **state)
{
	(void)state;
	arena_free(&run.mem);
	return files_remove_tree(directory, NULL);
}

static void
each_gateway_goes_with_its_family(void **state)
{
	(void)state;
	assert_int_equal(make(DUAL "gateway=fe80::1,10.0.0.1\nswap=xvdc\n"), 0);
	has("network-config", "cat",
	    "'2001:db8::7/64'\n    gateway: 'fe80::1'\n");
	has("network-config", "cat",
	    "00:02'\n  subnets:\n  - type: static\n    address: '10.0.0.7/8'\n "
	    "   gateway: '10.0.0.1'\n");
	has("user-data", "cat", "\npreserve_hostname: false\n");
	has("user-data", "cat", "[ /dev/xvdc, none, swap");
	has("user-data", "cat", "echo \"$id\" >/etc/machine-id\n");
	has("user-data", "tail -n 2", "    - 'abcd'\n    - '192.0.2.2 ::2'\n");
}

static void
a_far_gateway_is_on_link(void **state)
{
	(void)state;
	assert_int_equal(make(DUAL "gateway=198.51.100.1\n"), 0);
	has("network-config", "cat",
	    "via: \"198.51.100.1\"\n          on-link: true\n");
	has("user-data", "tail -n 2", "    - eth0\n    - '198.51.100.1'\n");
	assert_int_equal(make(""), 0);
	has("network-config", "cat", "dhcp-identifier: mac\n");
}

static void
the_users_data_arrives_unchanged(void **state)
{
	static const char *const texts[] = {
		"#!/bin/sh\n--xendeck-ab-cd--\necho 'gr\xc3\xbc\xc3\x9f' "
		"\"$(id)\" \\",
		"Content-Type: multipart/mixed; "
		"boundary=b\n\n--b\n\n#!inner\n--b--\n",
	};
	const char *parts =
	    "python3 -c 'import email, sys\n"
	    "for p in email.message_from_file(sys.stdin).walk():\n"
	    " sys.stdout.buffer.write(p.get_payload(decode=True) or b\"\")'";

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(files_write("own", texts[i], strlen(texts[i]),
				     &err),
		    0);
		assert_int_equal(make("user_data=own\n"), 0);
		has("user-data", parts,
		    taskrun_text(&run, "%s#cloud-config\n",
			i == 0 ? texts[0] : "#!inner"));
	}
	assert_int_equal(files_write("own", "packages: []\n", 13, &err), 0);
	assert_int_equal(make("user_data=own\n"), -1);
	assert_non_null(strstr(err.msg, "begins with #cloud-config"));
	assert_int_equal(files_write("own", "#!a\0b", 5, &err), 0);
	assert_int_equal(make("user_data=own\n"), -1);
	assert_int_equal(truncate("own", 2 << 20), 0);
	assert_int_equal(make("user_data=own\n"), -1);
}

static void
windows_gets_every_address(void **state)
{
	(void)state;
	assert_int_equal(make(DUAL
			     "gateway=192.0.2.1,fe80::1\nsetup=windows\n"),
	    0);
	has("unattend.xml",
	    "python3 -c 'import sys, xml.etree.ElementTree as x\n"
	    "print(*\" "
	    "\".join(x.parse(sys.stdin).getroot().itertext()).split())'",
	    "one false 00-16-3e-00-00-01 192.0.2.7/24 2001:db8::7/64 0 "
	    "0.0.0.0/0 192.0.2.1 1 ::/0 fe80::1 "
	    "false 00-16-3e-00-00-02 10.0.0.7/8 00-16-3e-00-00-01 192.0.2.2 "
	    "::2 ");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_gateway_goes_with_its_family),
		cmocka_unit_test(a_far_gateway_is_on_link),
		cmocka_unit_test(the_users_data_arrives_unchanged),
		cmocka_unit_test(windows_gets_every_address),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
