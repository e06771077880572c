/* Finds the VMs that a plan leaves without an autostart entry, and says what
 * starts them at boot instead. */
#include <stdio.h>

#include "core/actions/autostart.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/bootentry.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"

const char *
autostart_instead(char out[AUTOSTART_TEXT], const struct model *m,
    uint32_t cluster, const char *name)
{
	static const char run_guard[] = "systemctl enable --now xendeck-guard";
	const struct conf_vm *rule = conf_find_vm(model_conf(m), cluster, name);
	bool guarded = autostart_has_guard(m, cluster);

	if (pacemaker_is_declared(m, cluster))
		snprintf(out, AUTOSTART_TEXT,
		    "%s starts at boot only if Pacemaker manages it", name);
	else if (!autostart_is_left_to_guard(m, cluster, name))
		snprintf(out, AUTOSTART_TEXT,
		    "Nothing starts %s at boot until you run: "
		    "xendeck set %s --autostart yes%s%s",
		    name, name, guarded ? "" : " && ",
		    guarded ? "" : run_guard);
	else if (!guarded)
		snprintf(out, AUTOSTART_TEXT,
		    "Nothing starts %s at boot until you run: %s", name,
		    run_guard);
	else
		snprintf(out, AUTOSTART_TEXT, "Guard starts %s at boot%s", name,
		    rule != NULL && rule->autostart == TRI_YES ?
			"" :
			", if it was running before");
	return out;
}

void
autostart_tell_loss(struct plan *p, size_t first, const struct model *m,
    const struct vm *vm, uint32_t from)
{
	const char *entry =
	    hostsetup_get(model_setup(m, from), "boot", vm->name);
	char instead[AUTOSTART_TEXT];

	for (size_t i = p->n; entry != NULL && i-- > first;) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_AUTOSTART_ON &&
		    (r->flags & (REQUEST_OBSERVED | REQUEST_RECOVERY)) == 0)
			return;
		if (r->op != REQ_AUTOSTART_OFF || r->host != from ||
		    strcmp(r->arg, entry) != 0)
			continue;
		x_free(p->steps[i].why);
		p->steps[i].why =
		    x_asprintf("so that a reboot starts no second copy. %s",
			autostart_instead(instead, m, vm->cluster, vm->name));
		return;
	}
}

static bool
is_about(const struct request *r, const struct vm *vm)
{
	return r->cluster == vm->cluster && str_same(r->name, vm->name) &&
	    (r->flags & REQUEST_RECOVERY) == 0;
}

bool
autostart_is_lost(const struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t to)
{
	const char *entry = hostsetup_get(model_setup(m, to), "boot", vm->name);

	if (!bootentry_exists(m, vm))
		return false;
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->host != to || !is_about(r, vm))
			continue;
		if (r->op == REQ_AUTOSTART_ON)
			entry = r->arg;
		else if (r->op == REQ_AUTOSTART_OFF && str_same(r->arg, entry))
			entry = NULL;
	}
	return entry == NULL;
}

/* Where the plan takes the VM; or MODEL_NONE. One that stays stopped loses its
 * entries, and is then defined again. */
static uint32_t
destination(const struct plan *p, const struct vm *vm)
{
	uint32_t to = MODEL_NONE;
	bool has_left = false;

	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (!is_about(r, vm))
			continue;
		has_left |=
		    r->op == REQ_AUTOSTART_OFF && !bootentry_is_backup(r->arg);
		if (r->op == REQ_MIGRATE)
			to = r->to;
		else if (r->op == REQ_START || r->op == REQ_RESTORE ||
		    (r->op == REQ_DEF_WRITE && has_left && to == MODEL_NONE))
			to = r->host;
	}
	return to;
}

void
autostart_warn(struct buf *out, const struct plan *p, const struct model *m)
{
	char instead[AUTOSTART_TEXT];

	FOR_EACH_VM (vm, m) {
		uint32_t to =
		    bootentry_exists(m, vm) ? destination(p, vm) : MODEL_NONE;

		if (to == MODEL_NONE || !autostart_is_lost(p, m, vm, to))
			continue;
		autostart_instead(instead, m, vm->cluster, vm->name);
		if (out->len == 0 || strstr(out->p, instead) == NULL)
			buf_printf(out,
			    "%s gets no autostart entry on %s. %s\n", vm->name,
			    model_host(m, to)->name, instead);
	}
}
