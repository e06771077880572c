/* The options that backup restore and replica choose share. */
#include "tui/cmd/backup/lost_vm_options.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/model/bootentry.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"

static bool
starts(const struct verb_call *call)
{
	return verb_call_flag(call, "--start") ||
	    verb_call_flag(call, "--isolated");
}

int
verb_revive_options(struct revive *how, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *name;

	*how = (struct revive){ .start = starts(call),
		.without_missing = verb_call_flag(call, "--without-missing") };
	while ((name = verb_call_value(call, "--confirm-down",
		    how->nconfirmed)) != NULL) {
		if (how->nconfirmed == REVIVE_CONFIRMED)
			return err_set(err, ERR_USAGE,
			    "--confirm-down: too many hosts");
		if (verb_call_host(&how->confirmed[how->nconfirmed++], name, m,
			err) != 0)
			return -1;
	}
	return 0;
}

int
verb_revive_read(struct revive *how, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	if (verb_call_value(call, "--confirm-down", 0) != NULL && !starts(call))
		return err_set(err, ERR_USAGE, "--confirm-down needs --start");
	return verb_revive_options(how, call, m, err);
}

const struct vm *
verb_revive_vm(const struct verb_call *call, const struct model *m)
{
	const char *word = call->args.n == 1 ? call->args.v[0] : "";
	const char *slash = strchr(word, '/');
	uint32_t cluster;
	char *name;

	if (slash == NULL)
		return lost_find(m, CONF_NO_CLUSTER, word);
	name = x_strndup(word, (size_t)(slash - word));
	cluster = conf_find_cluster(model_conf(m), name);
	x_free(name);
	return cluster != CONF_NO_CLUSTER ? lost_find(m, cluster, slash + 1) :
					    NULL;
}

void
verb_revive_warn(struct verb_result *out, const struct vm *vm,
    const struct model *m)
{
	const struct host *h = model_host(m, vm->host);

	if (!hostoff_is(m, h))
		return;
	verb_warn(out, "If %s returns, its disks of %s are outdated.", h->name,
	    vm->name);
	if (bootentry_find(m, h->id, vm->name) != NULL)
		verb_warn(out,
		    "Warning: %s would start a second copy at boot; first "
		    "remove %s there.",
		    h->name, bootentry_find(m, h->id, vm->name));
}

void
verb_revive_offer_start(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	field_initial(out, verb_revive_vm(call, m) != NULL ? "yes" : "no");
}
