/* The stored form of a step's arguments. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/commands/stepfields.h"
#include "core/commands/taskstep.h"
#include "tests/lib/unit.h"

static struct arena mem;

static const char *
refusal(const char *step, const char *lines)
{
	static struct err err;
	const struct stepargs a = stepcodec_read(&mem, lines);

	return taskstep_check(taskstep_named(step), &a, &err) == 0 ? "" :
								     err.msg;
}

static void
test_bad_arguments_are_refused(void **state)
{
	char lines[2 * TASK_VALUE];

	(void)state;
	assert_string_equal(refusal("resize", "host=a\npath=/x\nkb=5\n"), "");
	assert_non_null(strstr(refusal("resize", "host=a\npath=/x\n"),
	    "lacks its value for kb"));
	assert_non_null(strstr(refusal("list", "shrnk=yes\n"), ", shrnk;"));
	assert_non_null(strstr(refusal("list", "shrink=no\n"), ", shrink;"));
	assert_non_null(strstr(refusal("list", "kb=5G\n"), ", kb;"));
	assert_non_null(strstr(refusal("list", "kb=99999999999999999999\n"),
	    ", kb;"));
	assert_non_null(strstr(refusal("list", "snap=/x\n"), ", snap;"));
	assert_non_null(strstr(refusal("lsit", ""), "another version"));
	snprintf(lines, sizeof lines, "vm=%0*d\n", TASK_VALUE, 0);
	assert_non_null(strstr(refusal("list", lines), "too long"));
}

static void
test_items_keep_their_own_values(void **state)
{
	const struct stepargs a = stepcodec_read(&mem,
	    "host=own\nmirror=/a\ndisk_kb=1\nmirror=/b\ndisk_kb=2\ndisk_name=/"
	    "c\nhost=shared\nroom=0\n");

	(void)state;
	assert_null(a.bad_key);
	assert_string_equal(a.host, "own");
	assert_int_equal(a.move.disks.n, 2);
	assert_string_equal(a.move.disks.v[0].name, "");
	assert_string_equal(a.move.disks.v[1].name, "/c");
	assert_int_equal(a.move.disks.v[1].kb, 2);
	assert_true(a.volume.room_kb.given);
	assert_false(a.backup.newest_left_ms.given);
}

/* A host's record may be read by an earlier version, which goes by the order.
 */
static void
test_items_are_written_as_released(void **state)
{
	struct buf out;

	(void)state;
	buf_init(&out, TASK_MAX);
	STEP_PUT(&out, .title = "a\\\nb",
	    .move.disks = ONE_ITEM(moved_disk, "/a", "id", 4, .scratch = "/s"));
	assert_string_equal(out.p,
	    "title=a\\\\\\nb\nmirror=/a\ndisk_id=id\ndisk_kb=4\ndisk_scratch=/"
	    "s\ndisk_tracked=\ndisk_room=0\n");
	buf_free(&out);
}

/* A backup's first step has both. 0.5.0 has stored both under one key. */
static void
test_the_retention_is_no_tracked_disk(void **state)
{
	struct buf out = BUF_INIT(TASK_MAX);
	struct stepargs a;

	(void)state;
	STEP_PUT(&out,
	    .backup.tracked = ONE_ITEM(tracked_disk, "xvda", "/a", "/s", ""));
	assert_string_equal(stepcodec_read(&mem, out.p).backup.keep, "");
	STEP_PUT(&out, .backup.keep = "--keep-last=3");
	a = stepcodec_read(&mem, out.p);
	assert_string_equal(a.backup.keep, "--keep-last=3");
	assert_int_equal(a.backup.tracked.n, 1);
	buf_free(&out);

	a = stepcodec_read(&mem, "keep=--keep-last=3\nkeep=xvda\nkeep_of=/a\n");
	assert_string_equal(a.backup.keep, "--keep-last=3");
	assert_int_equal(a.backup.tracked.n, 1);
	assert_string_equal(a.backup.tracked.v[0].vdev, "xvda");
	assert_string_equal(refusal("prune", "vm=db\nkeep=--keep-last=3\n"),
	    "");
}

static bool
is_known(const struct stepfield *f, const char *key)
{
	for (; f != NULL && f->key != NULL; f++)
		if (strcmp(f->key, key) == 0 || is_known(f->inner, key))
			return true;
	return false;
}

static void
expect_known(const char *keys)
{
	char key[GLOBS_WORD];

	while (globs_word(&keys, key))
		if (!is_known(stepfields, key))
			fail_msg("no field has the key %s", key);
}

static void
test_required_and_released_keys_have_fields(void **state)
{
	(void)state;
	for (size_t i = 0; i < TASKSTEPS; i++)
		expect_known(tasksteps[i].keys);
	expect_known(
	    "about address agent assumed_raw attached back backup backups base "
	    "body boot_id bridge bytes cause change checksum cib clone_as "
	    "clone_of cloned cluster clusters cold command compare_ms "
	    "consistency corosync def def_aside def_file def_host def_old "
	    "def_old_text def_path def_text defined_on definition deletes "
	    "device disk disk_aside disk_attached disk_id disk_kb disk_name "
	    "disk_room disk_scratch disk_thin disk_tracked disk_volume dns "
	    "dom0_kb domid draft drop drop_on ends expected_pool file format "
	    "forward forwarding freeze from from_format from_host from_path "
	    "full gateway gateways generation generation_token group grow_kb "
	    "holds host hostname id idle in ip iso_host kb kb_s keep keep_as "
	    "keep_from keep_of key kind label layer leftover list_host login "
	    "mac mark max_downtime_ms mirror name needs new new_file new_hosts "
	    "new_name newest_left_ms newest_mark nics note off omit "
	    "omit_format omit_path on on_host only_store optional options "
	    "origin outdates overrules own_vm owner packages part "
	    "password_file patch path pause paused peer peer_of peers places "
	    "pool pool_kb pool_name record records release repair replica_ms "
	    "replica_on reported_ip repository room rules scheduled scratch "
	    "scratch_path seconds secrets_file setup shared shrink size snap "
	    "snap_of snapshot snapshot_aside source source_generation stage "
	    "stall_ms step store stuck subject successor sum swap target "
	    "template template_id test_disk test_scratch test_vm text thaw "
	    "thin title to token type unmarked untrack update user_data uuid "
	    "vdev vdevs verify_ms vm volumes_only with_disks word zeroed "
	    "copy_uuid new_uuid deleted_vm undeleted_vm");
}

static void
expect_rising_offsets(const struct stepfield *f)
{
	for (; f != NULL && f->key != NULL; f++) {
		if (f[1].key != NULL && f[1].offset <= f->offset)
			fail_msg("%s or %s has another struct's offset", f->key,
			    f[1].key);
		expect_rising_offsets(f->inner);
	}
}

/* A row that was copied from another struct may still name that one. */
static void
test_rows_are_in_the_order_of_their_members(void **state)
{
	(void)state;
	expect_rising_offsets(stepfields);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_bad_arguments_are_refused),
		cmocka_unit_test(test_items_keep_their_own_values),
		cmocka_unit_test(test_items_are_written_as_released),
		cmocka_unit_test(test_the_retention_is_no_tracked_disk),
		cmocka_unit_test(test_required_and_released_keys_have_fields),
		cmocka_unit_test(test_rows_are_in_the_order_of_their_members),
	};
	int failed = cmocka_run_group_tests(tests, NULL, NULL);

	arena_free(&mem);
	return failed;
}
