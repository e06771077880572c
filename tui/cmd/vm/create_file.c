/* create FILE.cfg. The file must be a definition that a host reports, so that
 * every safety rule of start applies. */
#include "tui/cmd/vm/create_file.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/model/absent.h"
#include "core/model/defdiff.h"
#include "core/safety/start_risk.h"

static bool
is_file(const struct def *d, const char *file)
{
	return d != NULL &&
	    (strcmp(d->path, file) == 0 ||
		strcmp(strrchr(d->path, '/') + 1, file) == 0);
}

static const struct vm *
find_vm(const char *file, uint32_t host, const struct model *m, struct err *err)
{
	const struct vm *found = NULL;

	FOR_EACH_VM (vm, m) {
		if ((host != MODEL_NONE &&
			model_host(m, host)->cluster != vm->cluster) ||
		    !is_file(def_of_vm(m, vm, host), file))
			continue;
		if (found != NULL) {
			err_set(err, ERR_FAILED,
			    "%.200s matches several VMs; give the full path "
			    "and --on HOST",
			    file);
			return NULL;
		}
		found = vm;
	}
	if (found != NULL)
		return found;
	err_set(err, ERR_FAILED,
	    "no VM is defined by %.200s; expected the name or full path of a "
	    "file in a host's \"definitions\" folder (/etc/xen)",
	    file);
	absent_explain(err, m, MODEL_NONE, "the file %.200s", file);
	return NULL;
}

int
verb_create_file(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm;
	struct action start;
	uint32_t host;

	if (verb_call_host(&host, verb_call_option(call, "--on"), m, err) != 0)
		return -1;
	vm = find_vm(call->args.v[0], host, m, err);
	if (vm == NULL)
		return -1;
	action_init(&start, ACTION_START, vm->id);
	start.host = host != MODEL_NONE ? host : vm->def_host;
	if (action_plan(&out->plan, &start, m, err) != 0)
		return -1;
	start_risk_of_steps(&out->plan, m);
	out->harmless =
	    !action_warning(out->warning, sizeof out->warning, &start, m) &&
	    action_danger_now(&start, m) == DANGER_NONE;
	if (out->harmless)
		snprintf(out->warning, sizeof out->warning, "Using %s on %s.",
		    def_of_vm(m, vm, host)->path,
		    model_host(m, start.host)->name);
	return 0;
}
