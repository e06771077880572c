/* See vncview.h. */
#include "tui/session/vncview.h"

#include <pwd.h>
#include <stdlib.h>
#include <sys/types.h>
#include <unistd.h>

#include "core/model/vmcommand.h"
#include "core/xen/vncway.h"

int
vncview_open(struct vncview *v, const struct vnc_source *from,
    const struct vm *vm, int port, struct err *err)
{
	const struct vm_copy *c = vm_main(vm);
	const struct vnc_want want = { c->host, c->domid, vm->uuid, vm->name,
		port };

	*v = (struct vncview){ .vm = vm->id, .host = c->host,
		.domid = c->domid, .alone = MONO_NEVER };
	v->vnc = from->open(from->arg, &want, err);
	return v->vnc != NULL ? 0 : -1;
}

void
vncview_close(struct vncview *v)
{
	if (v->vnc != NULL)
		v->vnc->ops->close(v->vnc);
	v->vnc = NULL;
}

/* Some programs leave the viewing to another one, which needs a moment. */
static bool
is_left(struct vncview *v, struct mono now)
{
	enum { GRACE_MS = 10000 };

	if (!v->viewed || v->vnc->viewer != NULL || v->vnc->viewers > 0) {
		v->alone = MONO_NEVER;
		return false;
	}
	mono_lower(&v->alone, now);
	return v->vnc->served > 0 || v->vnc->viewer_end[0] != '\0' ||
	    mono_diff_ms(now, v->alone) >= GRACE_MS;
}

/* A VM whose domain has just gone may be rebooting, or on its way. */
enum vncview_end
vncview_follow(struct vncview *v, const struct model *m)
{
	const struct vm *vm = model_vm(m, v->vm);
	const struct vm_copy *c = vm != NULL ? vm_main(vm) : NULL;
	uint32_t host = c != NULL ? c->host : VNC_NOWHERE;

	if (v->vnc->state == VNC_FAILED)
		return VNCVIEW_FAILED;
	if (vm == NULL || vm->state == VM_DORMANT)
		return VNCVIEW_VM_ENDED;
	if (host != v->host || (c != NULL && c->domid != v->domid)) {
		v->host = host;
		v->domid = c != NULL ? c->domid : 0;
		v->vnc->ops->aim(v->vnc, host, v->domid);
	}
	return is_left(v, model_now(m)) ? VNCVIEW_CLOSED : VNCVIEW_GOES_ON;
}

const char *
vncview_complaint(struct vncview *v)
{
	if (v->failures == v->vnc->failures)
		return NULL;
	v->failures = v->vnc->failures;
	return v->vnc->why;
}

const struct vncview *
vncviews_of(const struct vncviews *all, uint32_t vm)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].vm == vm)
			return &all->v[i];
	return NULL;
}

static bool
has_display(void)
{
	const char *x = getenv("DISPLAY"), *w = getenv("WAYLAND_DISPLAY");

	return (x != NULL && x[0] != '\0') || (w != NULL && w[0] != '\0');
}

/* Who came by ssh, and may have become root since. */
static const char *
login_name(void)
{
	const struct passwd *pw = getpwuid(getuid());
	const char *sudo = getuid() == 0 ? getenv("SUDO_USER") : NULL;

	return sudo != NULL ? sudo : pw != NULL ? pw->pw_name : NULL;
}

void
vncview_show(struct vncview *v, const struct model *m, bool with_viewer,
    struct buf *out)
{
	const struct conf *conf = model_conf(m);
	const struct vm *vm = model_vm(m, v->vm);
	const struct conf_host *h = v->host < conf->nhosts ?
	    &conf->hosts[v->host] : NULL;
	const struct vmcommand_about about = { vm->name, h == NULL ? NULL :
		h->address != NULL ? h->address : h->name, vmcommand_ip(vm),
		NULL, NULL };
	struct vncway way = { .vm = vm->name, .host = h != NULL ? h->name :
		"its host", .domid = v->domid, .port = v->vnc->port,
		.password = v->vnc->password, .display = has_display(),
		.ssh = getenv("SSH_CONNECTION"),
		.user = login_name() };
	struct err err = { 0 };
	char machine[256] = "";

	if (gethostname(machine, sizeof machine - 1) == 0)
		way.machine = machine;
	if (way.display && with_viewer) {
		v->viewed = v->vnc->ops->view(v->vnc, conf->vnc_viewer, &about,
		    &err) == 0;
		way.viewer = v->vnc->viewer;
		if (err.kind != ERR_NONE)
			buf_printf(out, "%s.\n", err.msg);
	}
	v->shown = true;
	way.unwanted = !with_viewer;
	vncway_put(out, &way);
}
