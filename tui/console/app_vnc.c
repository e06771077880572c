/* VMs' screens: a key opens one at a port of this machine, and closes it again.
 * What becomes of it is told between keys, and an open port is always to be seen
 * in the top line. */
#include <stdio.h>
#include <string.h>

#include "tui/console/app_cmd.h"
#include "tui/views/view.h"

enum { TEXT_BYTES = 4096 };

static void
drop(struct app *a, struct vncview *v)
{
	vncview_close(v);
	*v = a->vncs.v[--a->vncs.n];
}

void
app_vnc(struct app *a, uint32_t id)
{
	struct vncviews *all = &a->vncs;
	const struct vm *vm;
	struct err err = { 0 };

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].vm == id && a->ui.time.mode == TIME_NOW) {
			drop(a, &all->v[i]);
			app_say(a, STYLE_STATUS, "Its screen is closed.");
			return;
		}
	vm = app_vm_at_hand(a, id, "screen", all->source.open != NULL);
	if (vm == NULL)
		return;
	if (all->n == VNCVIEWS_MAX)
		app_say(a, STYLE_WARN, "%d screens are open: close one first.",
		    VNCVIEWS_MAX);
	else if (vncview_open(&all->v[all->n], &all->source, vm, 0, &err) != 0)
		app_say(a, STYLE_WARN, "%s.", err.msg);
	else {
		all->n++;
		app_say(a, STYLE_STATUS, "%.100s: looking for its screen ...",
		    vm->name);
	}
}

void
cmd_vnc(struct app *a)
{
	app_vnc(a, app_vm_meant(a));
}

/* Where he has a viewer a line is enough; else there is something to be copied,
 * unless it would come over what he is doing. */
static void
show(struct app *a, struct vncview *v, const struct model *m)
{
	const char *name = model_vm(m, v->vm)->name;
	bool free = a->ui.time.mode == TIME_NOW &&
	    (ui_context(&a->ui) & (CTX_HOME | CTX_DETAIL)) != 0;
	char title[300], key[KEYMAP_NAME];
	struct buf text = BUF_INIT(TEXT_BYTES);

	vncview_show(v, m, true, &text);
	keymap_first(key, &a->keys, "vnc");
	if (v->viewed && !v->vnc->password) {
		app_say(a, STYLE_STATUS, "%s shows %.100s; %s there closes "
		    "it.", v->vnc->viewer, name, key);
	} else if (!free) {
		app_say(a, STYLE_STATUS, "The screen of %.100s is at "
		    "127.0.0.1:%d on this machine.", name, v->vnc->port);
	} else {
		buf_printf(&text, "%s on the VM closes it.\n", key);
		snprintf(title, sizeof title, "screen of %s", name);
		app_output(a, title, &text, true);
		a->ui.msg[0] = '\0'; /* it was found */
	}
	buf_free(&text);
}

static void
tell_end(struct app *a, const struct vncview *v, enum vncview_end end,
    const struct model *m)
{
	const struct vm *vm = model_vm(m, v->vm);
	const char *name = vm != NULL ? vm->name : "The VM";

	if (end == VNCVIEW_FAILED)
		app_say(a, STYLE_WARN, "%s.", v->vnc->why);
	else if (end == VNCVIEW_VM_ENDED)
		app_say(a, STYLE_STATUS, "%.100s is no longer running: its "
		    "screen is closed.", name);
	else if (v->vnc->viewer_end[0] != '\0')
		app_say(a, STYLE_WARN, "%.100s: %s.", name,
		    v->vnc->viewer_end);
	else
		app_say(a, STYLE_STATUS, "The screen of %.100s is closed.",
		    name);
}

/* Whether there is anything new. */
static bool
look(struct app *a, struct vncview *v, const struct model *m)
{
	enum vncview_end end = vncview_follow(v, m);
	bool news = v->changes != v->vnc->changes;
	const char *why;

	v->changes = v->vnc->changes;
	if (end != VNCVIEW_GOES_ON) {
		tell_end(a, v, end, m);
		drop(a, v);
		return true;
	}
	if (!v->shown && v->vnc->state == VNC_OPEN) {
		show(a, v, m);
		return true;
	}
	why = vncview_complaint(v);
	if (why != NULL)
		app_say(a, STYLE_WARN, "%s.", why);
	return news;
}

bool
app_vnc_turn(struct app *a, const struct model *m)
{
	bool news = false;

	for (size_t i = a->vncs.n; i-- > 0;)
		news |= look(a, &a->vncs.v[i], m);
	return news;
}
