/* Forms, and the storage and backup screens, on a fixed inventory. */
#include <stdio.h>
#include <string.h>

#include "core/storage/backup.h"
#include "tests/lib/scene_look.h"
#include "tests/lib/unit.h"
#include "tui/console/app_form.h"
#include "tui/console/app_report.h"
#include "tui/console/app_sheet.h"

static struct scene s;

#define SHARED(host)                                                           \
	host "\tpool\tlvm\tsan\t104857600\t78643200\tid1\tsanlock\n" host      \
	     "\tvolume\t/dev/san/data\t1048576\n" host "\tlisted\n"
#define STORAGE                                                                \
	SHARED("alpha")                                                        \
	SHARED("beta")                                                         \
	SHARED("gamma")                                                        \
	"delta\tpool\tlvm\tvg0\t20971520\t10485760\t\t\n"                      \
	"delta\tlisted\n"                                                      \
	"\ttemplate\tdebian12\t2097152\tcloud-init\tpvh\n"                     \
	"\ttemplate\twin11\t20971520\twindows\thvm\n"                          \
	"\tbackup\tprod\tweb1\t20240229T023000Z\t1024\tcr"                     \
	"ash\t\t\n"                                                            \
	"\tlisted\n"

#define SHOWS(text) assert_true(scene_shows(&s, text))

/* The listing that the console has asked for arrives. */
static void
answer(const char *text)
{
	inventory_read(s.model, text, strlen(text));
	s.app.fx.inventory.parts = 0;
	assert_true(app_sheet_follow(&s.app));
}

static void
open_with(const char *keys)
{
	scene_press(&s, keys);
	assert_int_not_equal(s.app.fx.inventory.parts, 0);
	answer(STORAGE);
}

static const char *
given(const char *option)
{
	return verb_call_option(&s.app.ui.form.form.call, option);
}

static void
a_source_is_read_only_once_it_is_typed(void **state)
{
	(void)state;
	open_with(":import<Enter>");
	scene_press(&s, "ssh://ol");
	assert_false(app_sheet_follow(&s.app));
	assert_int_equal(s.app.fx.inventory.parts, 0);
	SHOWS("The source is read when");
	scene_press(&s, "d<Down>");
	assert_true(app_sheet_follow(&s.app));
	assert_string_equal(s.app.fx.inventory.source, "ssh://old");
	SHOWS("Reading the source ...");
	answer(STORAGE "\tsource_error\tit is damaged\n");
	scene_press(&s, "copy");
	SHOWS("it is damaged");
}

static void
create_shows_defaults_and_choices(void **state)
{
	(void)state;
	open_with(":create --cluster prod<Enter>");
	SHOWS("Create a VM in prod");
	SHOWS("Source       debian12");
	SHOWS("Disk         2G");
	SHOWS("Pool         san");
	assert_false(scene_shows(&s, "Ramdisk"));
	assert_null(given("--memory"));
	SHOWS(">Name");
	scene_press(&s, "new<Down><Right>");
	SHOWS("(*) win11");
	SHOWS("Disk         20G");
	scene_press(&s, "<Down>2048<Down><Down><Down><Down><Down><Down><Down>");
	SHOWS("Create new on");
	app_resize(&s.app, 120, 40);
	SHOWS("G + 2.0G of ");
	SHOWS("25G + 20G of 100G");
	app_resize(&s.app, 80, 24);
	assert_false(scene_shows(&s, "memory = 2048"));
	scene_press(&s, "<F2>");
	SHOWS("memory = 2048");
	SHOWS("lvm, 75G free, shared");
	assert_false(scene_shows(&s, "vg0"));
	scene_press(&s, "<Down>gam<Tab>");
	assert_string_equal(given("--on"), "gamma");
	scene_press(&s, "<Enter><Down>");
	SHOWS("(*) xenbr0");
}

static void
clicks_select_fields_and_choices(void **state)
{
	struct sheet_form_layout l;

	(void)state;
	open_with(":create --cluster prod<Enter>");
	l = sheet_form_lay_out(&s.app.ui.form, app_layout(&s.app).body, false);
	app_form_click(&s.app, l.fields.x, l.fields.y + 1);
	SHOWS(">Source");
	app_form_click(&s.app, l.fields.x, l.fields.y + 1);
	SHOWS("(*) win11");
	l = sheet_form_lay_out(&s.app.ui.form, app_layout(&s.app).body, false);
	app_form_click(&s.app, l.choices.x, l.choices.y);
	SHOWS("(*) debian12");
	app_form_click(&s.app, l.fields.x, l.fields.y + l.fields.h);
	SHOWS(">Source");
}

static void
create_says_that_its_host_has_changed(void **state)
{
	char before[100];
	uint32_t host;

	(void)state;
	open_with(":create --cluster prod --swap 1G<Enter>");
	scene_press(&s, "new<Enter>");
	SHOWS("d shows the steps");
	assert_false(scene_shows(&s, "lvcreate"));
	assert_non_null(strstr(s.app.ui.act.order.built.summary,
	    "3 disks in san; one is swap; one holds its first-boot"));
	for (host = 0; host < 2; host++)
		if (strstr(s.app.ui.act.order.built.summary,
			s.conf.hosts[host].name) != NULL)
			break;
	snprintf(before, sizeof before, "Before: Create new on %s",
	    s.conf.hosts[host].name);
	scene_dom(&s, (int)host, 90, 90, "rival")->mem_kb =
	    s.obs[host].host.free_kb;
	scene_pass(&s, 1, 0xf);
	scene_press(&s, "y");
	assert_null(s.app.fx.plan);
	SHOWS(before);
	SHOWS("Now:    Create new on");
}

static void
the_alarm_history_shows_the_cause(void **state)
{
	static const char table[] = "SUBJECT  WHAT  STATE  SINCE  FOR  TEXT\n"
				    "alpha    host-down  critical  2024-02-29 "
				    "02:30:00  5 min  alpha has been "
				    "unreachable for 5 min: timeout\n";

	(void)state;
	scene_press(&s, ":alarms history<Enter>");
	app_report_started(&s.app);
	app_report_came(&s.app, table, strlen(table));
	SHOWS("timeout");
}

static void
create_starts_from_the_selected_row(void **state)
{
	(void)state;
	open_with(":web1<Enter>A");
	SHOWS("Create a VM in prod");
	open_with("<Esc>:beta<Enter>A");
	SHOWS("Host         beta");
	scene_press(&s, "<Up><Up>");
	SHOWS("( ) gamma");
	assert_false(scene_shows(&s, "delta  "));
}

static void
defaults_follow_the_hosts(void **state)
{
	(void)state;
	open_with(":create --cluster prod<Enter>");
	scene_press(&s, "<Up><Up>");
	assert_false(scene_shows(&s, "unreachable"));
	scene_link(&s, GAMMA, LINK_DOWN, "timed out", NULL);
	scene_pass(&s, 2, 1U << ALPHA | 1U << BETA | 1U << DELTA);
	assert_true(app_sheet_follow(&s.app));
	SHOWS("gamma  unreachable");
}

static void
enter_goes_to_the_wrong_field(void **state)
{
	(void)state;
	open_with(":create --cluster prod<Enter>");
	scene_press(&s, "<Down><Down>1<Down><Enter>");
	SHOWS(">Name");
	scene_press(&s, "new<Enter>");
	SHOWS(">Memory");
	SHOWS("Memory: 1.0M of memory");
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
	scene_press(&s, "<^U><Down>");
	SHOWS("Memory       1G");
	scene_press(&s, "<Enter>");
	assert_int_not_equal(s.app.ui.act.stage, ACT_NONE);
	assert_null(s.app.fx.plan);
}

static void
enter_waits_for_the_listing(void **state)
{
	(void)state;
	scene_press(&s, ":create --cluster prod<Enter>new<Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
	answer(STORAGE);
	assert_int_not_equal(s.app.ui.act.stage, ACT_NONE);
}

static void
new_volume_goes_to_the_selected_pool(void **state)
{
	(void)state;
	open_with("S");
	assert_true(scene_shows_at_cursor(&s, "25%  100G   25G   75G"));
	SHOWS("prod/san has 25% of 100G used, 75G free");
	SHOWS("Type lvm, on alpha,beta,gamma");
	open_with("+");
	scene_press(&s, "logs<Down>1G<Enter>y");
	assert_non_null(s.app.fx.plan);
	assert_string_equal(s.app.fx.plan->title, "create /dev/san/logs");
	assert_int_equal(s.app.fx.plan->steps[0].req.host, ALPHA);
	SHOWS("prod/san");
	open_with("<End>+");
	scene_press(&s, "logs<Down>1G<Enter>y");
	assert_string_equal(s.app.fx.plan->title, "create /dev/vg0/logs");
	assert_int_equal(s.app.fx.plan->steps[0].req.host, DELTA);
}

static void
list_is_read_again_and_keeps_its_cursor(void **state)
{
	(void)state;
	open_with("S");
	scene_press(&s, "<Right>j");
	assert_true(scene_shows_at_cursor(&s, " data "));
	assert_false(app_sheet_follow(&s.app));
	scene_pass(&s, 11, (1U << SCENE_HOSTS) - 1);
	assert_true(app_sheet_follow(&s.app));
	assert_int_equal(s.app.fx.inventory.parts, WANT_POOLS);
	answer("alpha\tvolume\t/dev/san/added\t1024\n" STORAGE);
	SHOWS("added");
	assert_true(scene_shows_at_cursor(&s, " data "));
}

static void
backups_have_dates(void **state)
{
	(void)state;
	open_with(":backup list web1<Enter>");
	SHOWS("web1  2024-02-29 02:30");
	assert_int_equal(backup_id_ms("21000301T235959Z"), 4107628799000);
	assert_int_equal(backup_id_ms("20241301T000000Z"), -1);
	assert_int_equal(backup_id_ms("2024"), -1);
	open_with("r");
	assert_string_equal(given("--backup"), "20240229T023000Z");
	assert_string_equal(given("--cluster"), "prod");
}

static void
a_snapshot_row_supplies_its_label(void **state)
{
	static const char listing[] =
	    "alpha\tpool\tlvm\tvgs\t20971520\t10485760\t\t\n"
	    "alpha\tvolume\t/dev/vgs/disk\t1024\n"
	    "alpha\tvolume\t/dev/vgs/snap.one..disk\t1024\n"
	    "alpha\tvolume\t/dev/vgs/snap.two..disk\t1024\n" STORAGE;
	static const char *const keys[] = { "<End>u", "<Esc>d" };

	(void)state;
	scene_press(&s, ":snapshot list<Enter>");
	answer(listing);
	for (size_t i = 0; i < 2; i++) {
		scene_press(&s, keys[i]);
		answer(listing);
		assert_int_equal(s.app.ui.form.form.call.args.n, 2);
		assert_string_equal(s.app.ui.form.form.call.args.v[1], "two");
	}
	SHOWS("Delete a snapshot");
}

static void
backups_keep_their_row(void **state)
{
	static const char backups[] =
	    "\tbackup\tprod\tdb1\t20240227T023000Z\t1024\tcrash\t\t\n"
	    "\tbackup\tprod\tweb1\t20240228T023000Z\t1024\tcrash\t\t\n" STORAGE;

	(void)state;
	scene_press(&s, ":web1<Enter>:backup list *1<Enter>");
	answer(backups);
	assert_true(scene_shows_at_cursor(&s, "web1      2024-02-29"));
	scene_press(&s, "<Down>f<Esc>");
	answer(backups);
	assert_true(scene_shows_at_cursor(&s, "web1      2024-02-28"));
	scene_press(&s, "<Home>/web1<Enter>");
	assert_true(scene_shows_at_cursor(&s, "web1      2024-02-29"));
}

static void
a_flag_is_yes_or_no(void **state)
{
	(void)state;
	open_with(":web1<Enter>:snapshot rollback<Enter>");
	SHOWS("Stop the VM  yes");
	scene_press(&s, "pre<Down>noapp1<Enter>");
	SHOWS("Stop the VM: expected yes or no");
	scene_press(&s, "<^U>N");
	assert_false(scene_shows(&s, "expected yes or no"));
	assert_null(given("--stop"));
}

static void
marked_vms_are_counted(void **state)
{
	(void)state;
	scene_define_all(&s);
	scene_pass(&s, 1, 0xf);
	open_with(":web1<Enter> :web2<Enter> xprotect<Enter>");
	SHOWS("web1 and 1 more");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(a_source_is_read_only_once_it_is_typed, &s),
		SCENE_TEST(create_shows_defaults_and_choices, &s),
		SCENE_TEST(backups_keep_their_row, &s),
		SCENE_TEST(marked_vms_are_counted, &s),
		SCENE_TEST(a_flag_is_yes_or_no, &s),
		SCENE_TEST(create_starts_from_the_selected_row, &s),
		SCENE_TEST(clicks_select_fields_and_choices, &s),
		SCENE_TEST(create_says_that_its_host_has_changed, &s),
		SCENE_TEST(the_alarm_history_shows_the_cause, &s),
		SCENE_TEST(defaults_follow_the_hosts, &s),
		SCENE_TEST(enter_goes_to_the_wrong_field, &s),
		SCENE_TEST(enter_waits_for_the_listing, &s),
		SCENE_TEST(new_volume_goes_to_the_selected_pool, &s),
		SCENE_TEST(list_is_read_again_and_keeps_its_cursor, &s),
		SCENE_TEST(backups_have_dates, &s),
		SCENE_TEST(a_snapshot_row_supplies_its_label, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
