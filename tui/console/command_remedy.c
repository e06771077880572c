/* Opens the preview of a remedy. A typed command that is harmless runs at once,
 * but nobody has typed this one. */
#include "tui/console/command_remedy.h"

#include "tui/call/remedycall.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command.h"
#include "tui/console/command_act.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_view.h"

/* Whether it only shows something, or shows its own plan first. */
static bool
is_safe_to_open(const struct verb *v)
{
	return v->list != NULL || v->goal != NULL || v->report != NULL ||
	    v->spawn != SPAWN_NEVER || v->key != NULL ||
	    v->open == command_info;
}

void
command_remedy(struct app *a, const char *line)
{
	struct verb_call call;
	struct err err;
	bool is_valid = remedycall_read(&call, a->nouns, line, &err) == 0;

	if (is_valid && call.verb->plan != NULL) {
		command_confirm(a, &call);
		return;
	}
	if (is_valid && call.verb->action != NULL)
		command_act_confirm(a, &call);
	else if (!is_valid || is_safe_to_open(call.verb))
		command_run(a, line);
	else
		app_command_line(a, line);
	verb_call_free(&call);
}
