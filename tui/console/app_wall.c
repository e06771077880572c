/* The wall screen inside the console, drawn from the console's own model. */
#include "tui/console/app_wall.h"

#include "core/model/notice.h"
#include "tui/console/app_cmd.h"

void
app_wall(struct app *a, const char *args)
{
	if (args[0] != '\0') {
		app_say(a, STYLE_WARN,
		    "In the console, wall takes no options.");
		return;
	}
	/* It would not say that it shows the past. */
	if (a->ui.time.mode != TIME_NOW || a->alarms == NULL) {
		app_say(a, STYLE_WARN, "The wall shows only live data.");
		return;
	}
	wall_init(&a->wall, a->model, a->alarms, a->now);
	app_push(a, VIEW_WALL, a->ui.sel);
	app_wall_tick(a);
}

void
app_wall_tick(struct app *a)
{
	struct wall *w = &a->wall;
	uint32_t key;

	if (app_layer(a)->view != VIEW_WALL)
		return;
	key = keymap_shown(keymap_named(&a->keys, "close"));
	w->prospects = a->prospects;
	w->demo = a->demo;
	w->ascii = a->ascii;
	w->quit_hint = key > ' ' && key <= '~' ? (char)key : '\0';
	w->journal = notice_is_followed(a->model) ? ONLOOK_READ : ONLOOK_NONE;
	wall_resize(w, a->w, a->h);
	wall_tick(w, a->now, a->wall_ms);
}
