/* VMs' screens as keys have them: opened and closed by one, told of where there
 * is a viewer and where there is none, followed, and refused where nothing may be
 * done. */
#include <locale.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/lib/guestvnc.h"
#include "tests/lib/scene_look.h"
#include "tui/views/view.h"

static struct scene s;
static struct guestvnc f;

static int
setup(void **state)
{
	(void)state;
	unsetenv("DISPLAY");
	unsetenv("WAYLAND_DISPLAY");
	unsetenv("SSH_CONNECTION");
	scene_init(&s);
	app_resize(&s.app, 80, 24);
	guestvnc_join(&f, &s);
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	scene_free(&s);
	for (size_t i = 0; i < VNCVIEWS_MAX; i++)
		assert_false(f.there[i]);
	return 0;
}

/* Its server answers. */
static void
answers(size_t i)
{
	f.screens[i].state = VNC_OPEN;
	f.screens[i].changes++;
	assert_true(guestvnc_turn(&s));
}

static void
come(const char *vm)
{
	scene_go_to(&s, vm);
	scene_press(&s, "V");
}

static void
a_key_opens_and_closes(void **state)
{
	(void)state;
	come("web1");
	assert_true(f.there[0]);
	assert_string_equal(f.want.name, "web1");
	assert_int_equal(f.want.host, ALPHA);
	assert_true(scene_shows(&s, "web1: looking for its screen"));
	assert_true(scene_shows(&s, "1 VNC"));
	assert_false(guestvnc_turn(&s));
	answers(0);
	assert_true(scene_shows(&s, "The screen of web1 is at "
	    "127.0.0.1:5901 on this machine."));
	assert_true(scene_shows(&s, "There is no display here"));
	assert_true(scene_shows(&s, "V on the VM closes it."));
	app_resize(&s.app, 80, 50);
	scene_press(&s, "<Esc><Enter>");
	assert_true(scene_shows(&s, "open at 127.0.0.1:5901, 0 viewers"));
	scene_press(&s, "V");
	assert_false(f.there[0]);
	assert_true(scene_shows(&s, "Its screen is closed."));
	assert_false(scene_shows(&s, "1 VNC"));
}

static void
a_viewer_is_enough(void **state)
{
	(void)state;
	setenv("DISPLAY", ":0", 1);
	come("web1");
	answers(0);
	assert_true(scene_shows(&s, "vncviewer shows web1; V there closes"));
	assert_int_equal(s.app.ui.nlayers, 1);
	/* It ends, and the port with it; one that left it to another program
	 * ends first. */
	f.screens[0].viewer = NULL;
	guestvnc_turn(&s);
	scene_pass(&s, 5, 0xf);
	guestvnc_turn(&s);
	assert_true(f.there[0]);
	f.screens[0].viewers = f.screens[0].served = 1;
	scene_pass(&s, 20, 0xf);
	guestvnc_turn(&s);
	assert_true(f.there[0]);
	f.screens[0].viewers = 0;
	assert_true(guestvnc_turn(&s));
	assert_false(f.there[0]);
	assert_true(scene_shows(&s, "The screen of web1 is closed."));
	come("web2");
	answers(0);
	f.screens[0].viewer = NULL;
	snprintf(f.screens[0].viewer_end, sizeof f.screens[0].viewer_end,
	    "vncviewer failed: no colours");
	assert_true(guestvnc_turn(&s));
	assert_true(scene_shows(&s, "web2: vncviewer failed: no colours."));
}

static void
nobody_came(void **state)
{
	(void)state;
	setenv("DISPLAY", ":0", 1);
	come("web1");
	answers(0);
	f.screens[0].viewer = NULL;
	guestvnc_turn(&s);
	scene_pass(&s, 20, 0xf);
	assert_true(guestvnc_turn(&s));
	assert_false(f.there[0]);
}

/* What is being typed is not covered. */
static void
nobody_is_disturbed(void **state)
{
	(void)state;
	come("web1");
	scene_press(&s, "/we");
	answers(0);
	assert_int_equal(ui_context(&s.app.ui), CTX_INPUT);
	scene_press(&s, "<Esc>");
	assert_int_equal(s.app.ui.nlayers, 1);
}

static void
follows_its_vm(void **state)
{
	(void)state;
	come("web1");
	answers(0);
	scene_drop(&s, ALPHA, "web1");
	scene_send(&s, ALPHA);
	guestvnc_turn(&s);
	assert_int_equal(f.host, VNC_NOWHERE);
	assert_true(f.there[0]);
	scene_dom(&s, BETA, 33, 1, "web1");
	scene_send(&s, BETA);
	guestvnc_turn(&s);
	assert_int_equal(f.host, BETA);
	assert_int_equal(f.domid, 33);
	scene_drop(&s, BETA, "web1");
	scene_define(&s, BETA, 1, "web1");
	scene_pass(&s, 120, 0xf);
	guestvnc_turn(&s);
	assert_false(f.there[0]);
	assert_true(scene_shows(&s, "is no longer running: its screen is "
	    "closed"));
}

static void
what_goes_wrong_is_told(void **state)
{
	(void)state;
	come("web1");
	f.screens[0].state = VNC_FAILED;
	snprintf(f.screens[0].why, sizeof f.screens[0].why,
	    "web1 has no VNC server");
	f.screens[0].changes++;
	assert_true(guestvnc_turn(&s));
	assert_false(f.there[0]);
	assert_true(scene_shows(&s, "web1 has no VNC server."));
	come("web1");
	answers(0);
	scene_press(&s, "<Esc>");
	snprintf(f.screens[0].why, sizeof f.screens[0].why,
	    "user 1001 wanted in");
	f.screens[0].failures++;
	f.screens[0].changes++;
	assert_true(guestvnc_turn(&s));
	assert_true(scene_shows(&s, "user 1001 wanted in."));
	assert_true(f.there[0]);
	scene_press(&s, "j");
	assert_false(guestvnc_turn(&s));
	assert_false(scene_shows(&s, "user 1001"));
}

static void
only_what_runs_and_may_be_touched(void **state)
{
	(void)state;
	scene_press(&s, "gV");
	assert_true(scene_shows(&s, "Select a VM to open its screen."));
	s.conf.read_only = true;
	come("web1");
	assert_true(scene_shows(&s, "read-only"));
	s.conf.read_only = false;
	s.app.ui.time.mode = TIME_PAST;
	come("web1");
	assert_true(scene_shows(&s, "You are viewing the past: screens are "
	    "live only."));
	s.app.ui.time.mode = TIME_NOW;
	s.app.vncs.source.open = NULL;
	come("web1");
	assert_true(scene_shows(&s, "There are no screens here."));
	assert_int_equal(s.app.vncs.n, 0);
}

static void
by_name_and_by_menu(void **state)
{
	(void)state;
	scene_press(&s, ":vnc web2<Enter>");
	assert_string_equal(f.want.name, "web2");
	scene_press(&s, ":vnc nix<Enter>");
	assert_true(scene_shows(&s, "No host or VM is called \"nix\""));
	scene_press(&s, ":vnc alpha<Enter>");
	assert_true(scene_shows(&s, "Select a VM"));
	assert_int_equal(s.app.vncs.n, 1);
	scene_jobs(&s);
	scene_find(&s, ALPHA, "web1")->vnc_port = 5900;
	scene_pass(&s, 1, 0xf);
	scene_go_to(&s, "web1");
	scene_press(&s, "xscreen");
	assert_true(scene_shows(&s, "open a VM's screen in a VNC viewer"));
	scene_press(&s, "<Enter>");
	assert_string_equal(f.want.name, "web1");
	assert_int_equal(s.app.vncs.n, 2);
}

/* They end with the console. */
static void
leaving_is_asked(void **state)
{
	(void)state;
	come("web1");
	answers(0);
	scene_press(&s, "Q");
	assert_false(s.app.fx.quit);
	assert_true(scene_shows(&s, "1 screen is open"));
	scene_press(&s, "<Enter>"); /* stay, the first choice */
	assert_false(s.app.fx.quit);
	assert_true(f.there[0]);
	scene_press(&s, "Qj<Enter>");
	assert_true(s.app.fx.quit);
	scene_press(&s, "QQ");
	assert_true(s.app.fx.quit);
	scene_jobs(&s);
	scene_press(&s, "Q");
	assert_true(scene_shows(&s, "jobs are in progress; 1 screen is open"));
	assert_true(scene_shows(&s, "cancel them"));
	scene_press(&s, "<Esc><Esc>V");
	s.app.jobs = NULL;
	scene_press(&s, "Q");
	assert_true(s.app.fx.quit);
}

int
main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
	const struct CMUnitTest tests[] = {
		TEST(a_key_opens_and_closes),
		TEST(a_viewer_is_enough),
		TEST(nobody_came),
		TEST(nobody_is_disturbed),
		TEST(follows_its_vm),
		TEST(what_goes_wrong_is_told),
		TEST(only_what_runs_and_may_be_touched),
		TEST(by_name_and_by_menu),
		TEST(leaving_is_asked),
	};

	setlocale(LC_ALL, "C.UTF-8");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
