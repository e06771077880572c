/* autostart disable, autostart enable: the entries of xendomains. */
#include "core/actions/autostart.h"
#include "core/base/mem.h"
#include "core/config/confedit.h"
#include "core/model/bootentry.h"
#include "core/model/pacemaker.h"
#include "core/pools/copies.h"
#include "core/storage/protect.h"
#include "core/xen/defs.h"
#include "tui/call/call.h"
#include "tui/call/form_fields.h"
#include "tui/session/settings.h"

/* *host: the one given with --on, or MODEL_NONE. */
static const struct vm *
read_call(uint32_t *host, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);

	if (vm == NULL ||
	    verb_call_host(host, verb_call_option(call, "--on"), m, err) != 0)
		return NULL;
	if (*host == MODEL_NONE || model_host(m, *host)->cluster == vm->cluster)
		return vm;
	err_set(err, ERR_USAGE, "%s is in another cluster", vm->name);
	return NULL;
}

/* Guard knows where the VM runs, so it starts no second copy. */
static int
hand_to_guard(struct verb_result *out, const struct vm *vm,
    const struct model *m, struct err *err)
{
	char key[CONFKEY_TEXT];
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (pacemaker_is_declared(m, vm->cluster) ||
	    autostart_is_left_to_guard(m, vm->cluster, vm->name) ||
	    (vm->conf != NULL && vm->conf->autostart == TRI_NO))
		return 0;
	protect_key(key, CONF_VM, vm, m);
	confedit_add(&changes, key, "autostart", "yes");
	rc = settings_plan(out, changes.p, vm->host, m, err);
	buf_free(&changes);
	verb_preview(out, "Guard starts %s at boot instead, and after a crash.",
	    vm->name);
	verb_warn_unguarded(out, vm->cluster, m);
	return rc;
}

static int
plan_disable(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	uint32_t host;
	const struct vm *vm = read_call(&host, call, m, err);
	const struct host *threat;

	if (vm == NULL)
		return -1;
	out->plan.title = x_asprintf("disable the autostart of %s", vm->name);
	if (host != MODEL_NONE) {
		autostart_disable(&out->plan, m, vm, host);
		for (size_t i = 0; i < out->plan.n; i++)
			out->plan.steps[i].req.flags |= REQUEST_CHOSEN;
		return 0;
	}
	if (autostart_is_beside_replica(m, vm)) {
		autostart_disable_others(&out->plan, m, vm, MODEL_NONE);
		return hand_to_guard(out, vm, m, err);
	}
	autostart_disable_others(&out->plan, m, vm,
	    vm->ncopies > 0 ? vm->host : MODEL_NONE);
	threat = bootentry_threat(m, vm);
	if (out->plan.n == 0 && threat != NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "%s has an entry but is unreachable", threat->name);
	return 0;
}

/* Returns whether the VM has entries that are files. It may be stopped and have
 * no other file, and is then known only by them. */
static bool
plan_links(struct verb_result *out, const char *name, uint32_t on,
    const struct model *m)
{
	char *file = x_asprintf("/%s.cfg", name);
	struct vm vm = { .name = x_strdup(name) };

	FOR_EACH_HOST (h, m) {
		const struct def *d =
		    defs_find(model_defs(m, h->id), &vm.uuid, name);
		char *path;

		if (h->health != HOST_LIVE || (on != MODEL_NONE && h->id != on))
			continue;
		vm.cluster = h->cluster;
		path = d != NULL ? x_strdup(d->path) :
				   copies_definition_path(m, &vm, h->id, file);
		autostart_replace_copies(&out->plan, m, &vm, h->id, path);
		x_free(path);
		if (out->plan.n > 0)
			break;
	}
	x_free(vm.name);
	x_free(file);
	if (out->plan.n == 0)
		return false;
	plan_chain(&out->plan, 0);
	out->plan.title = x_asprintf("link the autostart entry of %s", name);
	verb_warn(out, "The old file is kept with the disabled entries.");
	return true;
}

static int
plan_enable(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	uint32_t host;
	const struct vm *vm = read_call(&host, call, m, err);
	char instead[AUTOSTART_TEXT];
	const char *entry;
	uint32_t first;

	if (vm == NULL)
		return call->args.n == 1 &&
			verb_call_host(&host, verb_call_option(call, "--on"), m,
			    NULL) == 0 &&
			plan_links(out, call->args.v[0], host, m) ?
		    0 :
		    -1;
	if (host == MODEL_NONE)
		host = vm->host;
	if (vm->ncopies > 0 && host != vm->host)
		return err_set(err, ERR_REFUSED,
		    "%s runs on %s, so %s would start a second copy at boot",
		    vm->name, model_host(m, vm->host)->name,
		    model_host(m, host)->name);
	if (plan_links(out, vm->name, host, m))
		return 0;
	out->plan.title = x_asprintf("enable the autostart of %s", vm->name);
	autostart_disable_others(&out->plan, m, vm, host);
	first = (uint32_t)out->plan.n;
	entry = hostsetup_get(model_setup(m, host), "boot", vm->name);
	if (entry != NULL)
		verb_warn(out, "%s starts %s at boot already, by %s.",
		    model_host(m, host)->name, vm->name, entry);
	else
		autostart_enable(&out->plan, m, vm, host);
	if (entry == NULL && out->plan.n == first &&
	    !autostart_relink(&out->plan, m, vm, host))
		return err_set(err, ERR_FAILED,
		    "%s has no disabled entry for %s. %s",
		    model_host(m, host)->name, vm->name,
		    autostart_instead(instead, m, vm->cluster, vm->name));
	plan_chain(&out->plan, 0);
	return 0;
}

static bool
is_threatened(const struct vm *vm, const struct model *m)
{
	return bootentry_threat(m, vm) != NULL ||
	    autostart_is_beside_replica(m, vm);
}

static const struct verb_option options[] = {
	{ "--on", "HOST", IS_HOST, .help = "change the entry on this host" },
	{ .name = NULL },
};

const struct verb verb_autostart_disable = {
	.name = "autostart disable",
	.title = "Disable a VM's autostart entry",
	.operands = { OPERAND_VMS },
	.options = options,
	.help = "keep other hosts from starting a VM at boot",
	.details = "A VM with a replica loses the entry on its own host too, "
		   "and guard starts it at boot instead.",
	.examples = "autostart disable web1",
	.plan = plan_disable,
	.each_vm = true,
	.fits = is_threatened,
	.subjects = FOR_VM,
};

const struct verb verb_autostart_enable = {
	.name = "autostart enable",
	.title = "Restore a VM's autostart entry",
	.operands = { OPERAND_VMS },
	.options = options,
	.help = "restore a VM's disabled autostart entry",
	.details =
	    "An entry that is a file becomes a link to the VM's definition. "
	    "A VM that has lost its entry in a move gets a new one.",
	.examples = "autostart enable web1 --on adler",
	.plan = plan_enable,
	.each_vm = true,
	.subjects = FOR_VM,
	.rare = true,
};
