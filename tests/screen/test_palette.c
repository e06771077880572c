/* The palette: what it finds for the words that people type, and what Enter
 * does then. */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_cmd.h"
#include "tui/views/palette_words.h"

static struct scene s;

#define SHOWS(text) assert_true(scene_shows(&s, text))
#define COUNT(list) (sizeof(list) / sizeof *(list))

struct guess {
	const char *typed, *title;
};

static const struct palette_entry *
selected(void)
{
	return palette_hit(&s.app.ui.palette, s.app.ui.palette.at);
}

static void
open_on(const char *row)
{
	scene_press(&s, "<Esc><Esc><Esc>:");
	scene_type(&s, row);
	scene_press(&s, "<Enter>x");
}

static void
check_guesses(const char *row, const struct guess *guesses, size_t n)
{
	size_t wrong = 0;

	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	open_on(row);
	for (size_t i = 0; i < n; i++) {
		scene_press(&s, "<^U>");
		scene_type(&s, guesses[i].typed);
		if (selected() != NULL &&
		    strcmp(selected()->title, guesses[i].title) == 0)
			continue;
		print_error("\"%s\" selects \"%s\", not \"%s\"\n",
		    guesses[i].typed,
		    selected() != NULL ? selected()->title : "",
		    guesses[i].title);
		wrong++;
	}
	assert_int_equal(wrong, 0);
}

static void
everyday_words_on_a_vm(void **state)
{
	static const struct guess guesses[] = {
		{ "ha", "Show whether HA is armed" },
		{ "network", "Add a NIC" },
		{ "move", "Migrate a VM live" },
		{ "config", "Show a VM's definition" },
		{ "log", "List past actions" },
		{ "forecast", "Forecast each host's failure" },
		{ "schedule", "Schedule backups and a replica" },
		{ "backup time", "Change the backup time" },
		{ "stop", "Shut a VM down" },
		{ "shut", "Shut a VM down" },
		{ "shut down", "Shut a VM down" },
		{ "poweroff", "Shut a VM down" },
		{ "power on", "Start a VM" },
		{ "restart", "Reboot a VM" },
		{ "force stop", "Power a VM off" },
		{ "suspend", "Pause a VM" },
		{ "remove", "Delete a VM" },
		{ "rm", "Delete a VM" },
		{ "copy", "Clone a VM" },
		{ "new vm", "Create a VM" },
		{ "rename", "Rename a VM" },
		{ "mem", "Change the memory" },
		{ "ram", "Change the memory" },
		{ "cpu", "Change the vCPUs" },
		{ "hardware", "Change a VM's hardware" },
		{ "disk", "Add a disk" },
		{ "add disk", "Add a disk" },
		{ "resize", "Grow a disk" },
		{ "nic", "Add a NIC" },
		{ "snap", "Take a snapshot" },
		{ "revert", "Roll back to a snapshot" },
		{ "backup", "Back up now" },
		{ "restore", "Restore a backup" },
		{ "test", "Test a backup by booting it" },
		{ "check", "Add a service check" },
		{ "email", "Send alarms by mail or webhook" },
		{ "terminal", "Open the text console" },
		{ "graphs", "Show graphs of the past" },
		{ "autostart", "Start a VM at boot" },
		{ "apart", "Keep VMs apart" },
		{ "ip", "Show a VM's details" },
		{ "drain", "Move all VMs off a host" },
	};

	(void)state;
	check_guesses("web1", guesses, COUNT(guesses));
}

/* No table has these as they stand. */
static void
words_combine(void **state)
{
	static const struct guess guesses[] = {
		{ "delete snapshot", "Delete a snapshot" },
		{ "remove the checkpoint", "Delete a snapshot" },
		{ "restore snapshot", "Roll back to a snapshot" },
		{ "show snapshots", "List the snapshots" },
		{ "increase ram", "Change the memory" },
		{ "set memory", "Change the memory" },
		{ "more cores", "Change the vCPUs" },
		{ "enlarge drive", "Grow a disk" },
		{ "snapshots", "List the snapshots" },
		{ "backup status", "List the backups" },
		{ "test mail", "Send a test alarm" },
		{ "new node", "Add a host" },
		{ "turn on ha", "Enable automatic failover" },
		{ "restart virtual machine", "Reboot a VM" },
		{ "migration", "Migrate a VM live" },
		{ "cloning", "Clone a VM" },
		{ "upload iso", "Add an ISO" },
		{ "tasks", "Go to Jobs and events" },
		{ "alerts", "List the alarms" },
		{ "quick backup", "Back up now" },
	};

	(void)state;
	check_guesses("web1", guesses, COUNT(guesses));
}

static void
typos_are_forgiven(void **state)
{
	static const struct guess guesses[] = {
		{ "snapshto", "Take a snapshot" },
		{ "migarte", "Migrate a VM live" },
		{ "bakup", "Back up now" },
		{ "restrat", "Reboot a VM" },
		{ "add dsik", "Add a disk" },
		{ "CONSLE", "Open the text console" },
	};

	(void)state;
	check_guesses("web1", guesses, COUNT(guesses));
}

static void
the_row_decides(void **state)
{
	static const struct guess on_host[] = {
		{ "reboot", "Update and reboot hosts" },
		{ "ssh", "Open a shell on a host" },
		{ "verify", "Test a fence device" },
		{ "snapshot", "Take a snapshot" },
	};
	static const struct guess on_cluster[] = {
		{ "network", "Add a network" },
		{ "stop", "Shut a VM down" },
	};

	(void)state;
	check_guesses("beta", on_host, COUNT(on_host));
	check_guesses("prod", on_cluster, COUNT(on_cluster));
}

static void
the_rows_actions_are_listed_with_key_and_form(void **state)
{
	(void)state;
	open_on("web1");
	SHOWS("web1: actions");
	assert_true(scene_shows(&s, "b Back up now"));
	SHOWS("backup create");
	assert_false(scene_shows(&s, "u Start a VM"));
	assert_string_equal(selected()->form, "console");
	scene_press(&s, "<Up><Down>");
	assert_string_equal(selected()->key, "d");
	scene_press(&s, "start");
	SHOWS("not in its present state");
}

static void
rows_screens_and_settings_are_found(void **state)
{
	(void)state;
	scene_press(&s, "xold-m<Enter>");
	assert_string_equal(scene_selected(&s), "old-mail");
	scene_press(&s, ":gam<Enter>");
	assert_string_equal(scene_selected(&s), "gamma");
	scene_press(&s, "xfence delay<Enter>");
	assert_string_equal(s.app.ui.form.form.values[0].text,
	    "cluster.prod.fence_delay");
	scene_press(&s, "<Esc>xalerts<Enter>");
	assert_int_equal(app_layer(&s.app)->view, VIEW_ALARMS);
	open_on("web1");
	scene_press(&s, "logs");
	assert_string_equal(palette_hit(&s.app.ui.palette, 1)->title,
	    "Go to Jobs and events");
}

static void
a_use_opens_its_field(void **state)
{
	(void)state;
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	open_on("web1");
	scene_press(&s, "add disk<Enter>");
	assert_true(scene_shows_at_cursor(&s, "Add disk"));
	open_on("web1");
	scene_press(&s, "bios<Enter>");
	assert_true(scene_shows_at_cursor(&s, "Firmware"));
}

static void
what_the_row_lacks_is_asked_for(void **state)
{
	(void)state;
	open_on("web1");
	scene_press(&s, "drain<Enter>");
	assert_string_equal(s.app.ui.line.text, "evacuate ");
	open_on("prod");
	scene_press(&s, "restart<Enter>");
	assert_string_equal(s.app.ui.line.text, "reboot ");
}

/* A slip in a name must never act on the selected VM. */
static void
a_command_with_operands_runs_as_typed(void **state)
{
	static const char *const lines[] = { "stop db1", "stop wbe1",
		"stop nobody", "stop mail", "strat db1", "web7",
		"find backup" };

	(void)state;
	for (size_t i = 0; i < COUNT(lines); i++) {
		open_on("web1");
		scene_type(&s, lines[i]);
		if (selected() != NULL)
			fail_msg("\"%s\" selects %s", lines[i],
			    selected()->title);
	}
}

static void
a_vm_may_be_called_like_a_word(void **state)
{
	(void)state;
	scene_find(&s, ALPHA, "web2")->name = "guest";
	scene_pass(&s, 2, 0xf);
	open_on("web1");
	scene_press(&s, "kill guest");
	assert_null(selected());
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_KILL);
	SHOWS("guest on alpha");
}

static void
a_name_in_the_line_is_the_subject(void **state)
{
	(void)state;
	open_on("web1");
	scene_press(&s, "<Esc> x");
	scene_type(&s, "power off ns1");
	SHOWS("ns1: actions");
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_SHUTDOWN);
	assert_int_equal(s.app.ui.act.order.n, 1);
	SHOWS("ns1 on ");
	assert_int_equal(s.app.ui.marks.n, 1);

	open_on("web1");
	scene_type(&s, "power off ns1 web2");
	assert_int_equal(s.app.ui.palette.nhits, 0);
	scene_press(&s, "<^U>power off");
	SHOWS("web1");
}

static void
a_guess_asks_first(void **state)
{
	(void)state;
	scene_find(&s, ALPHA, "web1")->flags = DOM_PAUSED;
	scene_pass(&s, 2, 0xf);
	open_on("web1");
	scene_press(&s, "unpuase<Enter>");
	assert_null(s.app.fx.plan);
	assert_int_equal(s.app.ui.act.stage, ACT_ASK);
	assert_int_equal(s.app.ui.act.order.action.kind, ACTION_UNPAUSE);
}

static void
after_the_colon_an_exact_name_wins(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter>:move");
	assert_null(selected());
	SHOWS("Migrate a VM live");
	scene_press(&s, "<Down>");
	assert_string_equal(selected()->form, "migrate");
	scene_press(&s, "<^U><Up>");
	assert_string_equal(s.app.ui.line.text, "web1");
	assert_null(selected());
}

static void
the_tables_name_what_exists(void **state)
{
	(void)state;
	open_on("web1");
	for (const struct palette_key *k = palette_keys; k->binding != NULL;
	     k++)
		assert_non_null(keymap_named(&s.app.keys, k->binding));
	for (const struct palette_field *f = palette_fields; f->command != NULL;
	     f++) {
		const struct verb *v = noun_command(s.app.nouns, f->command);
		const struct verb_field *field = v->fields->fields;

		while (field->label != NULL &&
		    !str_same(field->option, f->option))
			field++;
		assert_non_null(field->label);
	}
}

static void
every_title_finds_its_action(void **state)
{
	(void)state;
	open_on("web1");
	FOR_EACH_VERB (p, s.app.nouns) {
		bool is_found = false;

		if (p->title == NULL)
			continue;
		lineedit_set(&s.app.ui.line, p->title);
		scene_press(&s, " ");
		for (long i = 0; i < 3; i++) {
			const struct palette_entry *e =
			    palette_hit(&s.app.ui.palette, i);

			is_found |= e != NULL && e->verb == p;
		}
		if (!is_found)
			fail_msg("\"%s\" is not found", p->title);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(everyday_words_on_a_vm, &s),
		SCENE_TEST(words_combine, &s),
		SCENE_TEST(typos_are_forgiven, &s),
		SCENE_TEST(the_row_decides, &s),
		SCENE_TEST(the_rows_actions_are_listed_with_key_and_form, &s),
		SCENE_TEST(rows_screens_and_settings_are_found, &s),
		SCENE_TEST(a_use_opens_its_field, &s),
		SCENE_TEST(what_the_row_lacks_is_asked_for, &s),
		SCENE_TEST(a_command_with_operands_runs_as_typed, &s),
		SCENE_TEST(a_vm_may_be_called_like_a_word, &s),
		SCENE_TEST(a_name_in_the_line_is_the_subject, &s),
		SCENE_TEST(a_guess_asks_first, &s),
		SCENE_TEST(after_the_colon_an_exact_name_wins, &s),
		SCENE_TEST(the_tables_name_what_exists, &s),
		SCENE_TEST(every_title_finds_its_action, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
