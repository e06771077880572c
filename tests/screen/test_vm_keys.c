/* A VM's keys do the same on every tab that has its row, and no key is silent.
 */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/inventory.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_sheet.h"
#include "tui/views/tabs.h"
#include "tui/views/view.h"

static struct scene s;

#define INVENTORY                                                              \
	"\tbackup\tprod\tweb1\t20260920T023000Z\t1024\tcrash\t\t\n"            \
	"alpha\tlisted\nbeta\tlisted\ngamma\tlisted\ndelta\tlisted\n"          \
	"\tlisted\n"

enum { EFFECT = 600, ROWS = 40 };

static bool
is_vm_key(const struct binding *b)
{
	FOR_EACH_VERB (v, s.app.nouns)
		if (v->subjects == FOR_VM && str_same(v->key, b->name))
			return true;
	return b->cmd == CMD_BACK_UP;
}

static void
go_home(const char *vm)
{
	scene_press(&s, "<Esc><Esc><Esc><Esc>:");
	scene_type(&s, vm);
	scene_press(&s, "<Enter>");
}

/* What the key has led to, in words. */
static void
press(char out[EFFECT], uint32_t key)
{
	const struct ui *ui = &s.app.ui;
	size_t layers = ui->nlayers;
	const struct words *args = &ui->form.form.call.args;
	enum view_id view;
	char title[300] = "";

	scene_keys(&s, (const uint32_t[]){ key, 0 });
	view = ui->nlayers > layers ? app_layer(&s.app)->view : VIEW_HOME;
	if (ui->act.stage != ACT_NONE)
		act_title(title, sizeof title, &ui->act, s.model);
	else if (view == VIEW_OUTPUT)
		snprintf(title, sizeof title, "%s", ui->output_title);
	else if (view == VIEW_FORM && args->n > 0)
		snprintf(title, sizeof title, "%s", args->v[0]);
	snprintf(out, EFFECT, "%s, view %d, edit %d, job %d: %s", title, view,
	    s.app.fx.edit ? (int)s.app.editing.vm : -1, s.app.fx.plan != NULL,
	    ui->msg);
}

/* With another VM selected in the tree. False if it has no row for web1. */
static bool
open_at_web1(const char *keys)
{
	const struct sheet_list *l = &s.app.ui.list;

	go_home("db1");
	scene_press(&s, keys);
	inventory_read(s.model, INVENTORY, strlen(INVENTORY));
	app_sheet_follow(&s.app);
	scene_press(&s, "<Home>");
	for (int i = 0; i < ROWS; i++) {
		if (app_layer(&s.app)->view == VIEW_LIST ?
			l->row < l->table.n &&
			    str_same(l->table.rows[l->row].about.vm, "web1") :
			(ui_context(&s.app.ui) & (CTX_ALARMS | CTX_FORECAST)) !=
				0 &&
			    scene_shows_at_cursor(&s, "web1"))
			return true;
		scene_press(&s, "<Down>");
	}
	return false;
}

/* Only a row that is more than the VM, such as its backup, may have other uses
 * for a key. The key bar names them. */
static bool
is_for_the_backup(uint32_t key)
{
	const struct sheet_list *l = &s.app.ui.list;

	if (app_layer(&s.app)->view != VIEW_LIST || !l->table.has_axis)
		return false;
	for (const struct listing_key *k = l->table.keys; k->key != 0; k++)
		if ((uint32_t)k->key == key)
			return true;
	return key == 'u';
}

/* Returns how many keys it has compared. */
static int
compare_keys(const char *opens)
{
	int n = 0;

	for (const struct binding *b = s.app.keys.v;
	     b < s.app.keys.v + s.app.keys.n; b++) {
		char at_home[EFFECT], there[EFFECT];

		if (!is_vm_key(b))
			continue;
		if (!open_at_web1(opens))
			break;
		if (is_for_the_backup(b->key[0]))
			continue;
		press(there, b->key[0]);
		go_home("web1");
		press(at_home, b->key[0]);
		if (strcmp(there, at_home) != 0)
			fail_msg("%s after %s: \"%s\", not \"%s\"", b->name,
			    opens, there, at_home);
		n++;
	}
	return n;
}

static void
every_tab_with_its_row_has_them(void **state)
{
	int with_rows = 0;

	(void)state;
	scene_define_all(&s);
	notice_follow(s.model);
	scene_pass(&s, 2, 0xf);
	for (size_t i = 1; i < TABS; i++) {
		char key[2] = { (char)('1' + i) };

		with_rows += compare_keys(key) > 0;
	}
	assert_true(with_rows >= 3);
	assert_true(compare_keys(":alpha<Enter>Pf") >= 10);
}

static void
an_alarm_is_a_row_of_its_vm(void **state)
{
	struct obs_dom *web = scene_find(&s, ALPHA, "web1");

	(void)state;
	web->flags = DOM_SHUTDOWN;
	web->reason = REASON_CRASH;
	scene_pass(&s, 30, 0xf);
	assert_true(compare_keys("a") >= 10);
}

static void
an_unbound_key_points_to_the_palette(void **state)
{
	(void)state;
	scene_press(&s, ":web1<Enter><^D>");
	assert_true(scene_shows(&s, "^D does nothing here. Press x to search"));
	scene_press(&s, "l");
	assert_true(scene_shows(&s, "Press x to search"));
	scene_press(&s, "J~");
	assert_true(scene_shows(&s, "~ does nothing here. Press : to search"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(every_tab_with_its_row_has_them, &s),
		SCENE_TEST(an_alarm_is_a_row_of_its_vm, &s),
		SCENE_TEST(an_unbound_key_points_to_the_palette, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
