/* Parses the arguments of `edit`, for the shell and the console. */
#include "tui/call/edit_parse.h"

#include <stdio.h>
#include <string.h>

#include "tui/session/deftext.h"

int
verb_edit_read(struct editing_want *w, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	*w = (struct editing_want){ .vm = MODEL_NONE,
		.dry = verb_call_flag(call, "--dry-run") };
	if (verb_call_operands(call, err) != 0)
		return -1;
	if (verb_call_host(&w->host, verb_call_option(call, "--on"), m, err) !=
	    0) {
		err->kind = ERR_FAILED; /* as def has it */
		return -1;
	}
	if (!verb_call_flag(call, "--new")) {
		w->vm = deftext_vm(m, call->args.v[0], err);
		return w->vm != MODEL_NONE ? 0 : -1;
	}
	if (w->host == MODEL_NONE)
		return err_set(err, ERR_USAGE,
		    "a new VM needs a host: add --on HOST");
	if (strlen(call->args.v[0]) >= sizeof w->name)
		return err_set(err, ERR_USAGE, "the name is too long");
	snprintf(w->name, sizeof w->name, "%s", call->args.v[0]);
	return 0;
}
