/* Previews: their lines, and that their commands are those of the scripts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/commands/preview.h"
#include "core/commands/task.h"
#include "tests/lib/jobrig.h"

extern const char host_lvm_sh[], host_zfs_sh[], host_file_sh[], host_drbd_sh[],
    host_data_sh[];

static struct world w;

static int
setup(void **state)
{
	(void)state;
	world_init(&w, 1, 3);
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static void
check_plan(struct plan *p, const char *expected)
{
	struct buf out;

	buf_init(&out, 4096);
	assert_int_equal(preview_plan(&out, p, &w.conf, 80), 0);
	assert_string_equal(out.p, expected);
	buf_free(&out);
	plan_free(p);
}

static void
add(struct plan *p, enum request_op op, unsigned flags, const char *arg)
{
	struct request r;

	jobrig_request(&r, op, 0, 1, op == REQ_START ? REQUEST_NO_DOMID : 7);
	r.flags = flags;
	r.value = 30;
	if (arg != NULL)
		x_replace(&r.arg, arg);
	plan_add(p, &r, NULL);
}

static void
test_vm_steps(void **state)
{
	struct plan p;

	(void)state;
	plan_init(&p);
	add(&p, REQ_START, 0, NULL);
	plan_release(&p, 0, &w.conf);
	check_plan(&p,
	    "h0: start web1                                "
	    "xl create -p /etc/xen/web1.cfg\n"
	    "h0: unpause web1 (when no other host has it)  xl unpause DOMID\n");
	add(&p, REQ_SAVE, 0, "/srv/a b");
	check_plan(&p, "h0: save web1 to /srv/a b  xl save 7 '/srv/a b'\n");
	add(&p, REQ_SHUTDOWN, REQUEST_HARD, NULL);
	check_plan(&p,
	    "h0: shut web1 down, or kill it after 30 s  "
	    "xl shutdown -F 7; xl destroy 7\n");
	add(&p, REQ_MIGRATE, 0, "10.0.0.2");
	check_plan(&p, "h0: migrate web1 to h1  xl migrate ... 7 10.0.0.2\n");
}

static void
test_recovery_takes_one_line(void **state)
{
	struct plan p;

	(void)state;
	plan_init(&p);
	for (uint32_t host = 0; host < 2; host++) {
		struct task t;

		task_init(&t, &p, &w.conf, host);
		task_step(&t, TASK_SWITCH, TASKSTEP_STORE, "store it");
		task_recovery(&t, TASK_THEN_RESUME);
		task_recovery(&t, TASK_THEN_SETTLE);
		task_add(&p, &t, "work");
	}
	check_plan(&p,
	    "h0: store it  borg create ...\n"
	    "h1: store it  borg create ...\n"
	    "if a step fails: unpause and thaw the VM; put the volumes back\n");
}

/* Whether the line has the command's words in their order. Sizes are variables
 * there. */
static bool
line_has(const char *line, const char *command)
{
	while (line != NULL && *command != '\0') {
		size_t n = strcspn(command, " ");
		char word[64];

		snprintf(word, sizeof word, "%.*s", (int)n, command);
		word[strcspn(word, ".0123456789")] = '\0';
		line = strstr(line, word);
		command += n + (command[n] == ' ');
	}
	return line != NULL;
}

static bool
script_has(const char *script, const char *command)
{
	bool found = false;

	while (!found && *script != '\0') {
		size_t n = strcspn(script, "\n");
		char *line = x_strndup(script, n);

		found = line_has(line, command);
		x_free(line);
		script += n + (script[n] == '\n');
	}
	return found;
}

static void
check_tool(const char *step, const char *args, const char *expected,
    const char *script)
{
	struct request r;
	char *tool, *rest = NULL;

	request_init(&r, REQ_TASK);
	r.host = 0;
	r.arg2 = x_strdup(step);
	r.body = x_asprintf("%s\nkb=2048\nthin=-\n", args);
	tool = preview_tool(&r, &w.conf);
	assert_string_equal(tool, expected);
	for (char *s = strtok_r(tool, ";", &rest); s != NULL;
	     s = strtok_r(NULL, ";", &rest))
		if (!script_has(script, s) &&
		    (script != host_drbd_sh || !script_has(host_lvm_sh, s)))
			fail_msg("no driver runs: %s", s);
	x_free(tool);
	request_free(&r);
}

#define LV   "path=/dev/vg/a"
#define ZVOL "path=/dev/zvol/tank/a"
#define DRBD "path=/dev/drbd/by-res/a"
#define RAW  "path=/srv/a.img"
#define QCOW "path=/srv/a.qcow2\nformat=qcow2"

static void
test_tools_are_the_drivers(void **state)
{
	static const char *const cases[][4] = {
		{ "create", LV, "lvcreate -L 2048k ...", host_lvm_sh },
		{ "create", LV "\nthin=t", "lvcreate -V 2048k ...",
		    host_lvm_sh },
		{ "create", ZVOL, "zfs create -s -V 2048K ...", host_zfs_sh },
		{ "create", DRBD, "lvcreate ...; drbdadm up ...",
		    host_drbd_sh },
		{ "create", RAW, "truncate -s 2048K ...", host_file_sh },
		{ "create", QCOW, "qemu-img create ...", host_file_sh },
		{ "resize", LV, "lvresize -L 2048k ...", host_lvm_sh },
		{ "resize", ZVOL, "zfs set volsize=2048K ...", host_zfs_sh },
		{ "resize", DRBD, "lvresize ...; drbdsetup resize ...",
		    host_drbd_sh },
		{ "resize", QCOW, "qemu-img resize ...", host_file_sh },
		{ "copy", LV, "dd ...; cksum", host_data_sh },
		{ "copy", QCOW, "qemu-nbd ...", host_data_sh },
		{ "snapshot", LV, "lvcreate -s ...", host_lvm_sh },
		{ "snapshot", ZVOL, "zfs snapshot ...", host_zfs_sh },
		{ "clone", RAW, "cp --reflink=always ...", host_file_sh },
		{ "rename", LV, "lvrename ...", host_lvm_sh },
		{ "rename", ZVOL, "zfs rename ...", host_zfs_sh },
		{ "rename", DRBD, "drbdadm down ...; drbdadm up ...",
		    host_drbd_sh },
		{ "rename", RAW, "mv -T ...", host_file_sh },
		{ "remove", LV, "lvremove ...", host_lvm_sh },
		{ "remove", ZVOL, "zfs destroy ...", host_zfs_sh },
		{ "remove", DRBD, "drbdadm down ...; lvremove ...",
		    host_drbd_sh },
		{ "remove", RAW, "rm ...", host_file_sh },
		{ "rollback", LV, "lvconvert --merge ...", host_lvm_sh },
		{ "rollback", ZVOL, "zfs rollback ...", host_zfs_sh },
		{ "store", LV, "borg create ...", host_data_sh },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
		check_tool(cases[i][0], cases[i][1], cases[i][2], cases[i][3]);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_vm_steps),
		cmocka_unit_test(test_recovery_takes_one_line),
		cmocka_unit_test(test_tools_are_the_drivers),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
