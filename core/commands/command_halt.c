/* The commands of `cluster stop` and `cluster start`: see halt.sh. */
#include "core/commands/command_priv.h"

extern const char halt_sh[];

enum { TIMER_MAX_S = 86400, DOMIDS_MAX = 16000 };

static int
add_domids(struct argv *w, const char *list)
{
	if (list == NULL)
		return 0;
	argv_add(w, list);
	return argv_check_chars(w, "domain IDs", list, ARGV_DIGITS " ",
	    DOMIDS_MAX);
}

int
command_halt(struct argv *w)
{
	const struct request *r = w->r;

	argv_add_script_as(w, halt_sh, "xendeck-halt");
	if (r->op == REQ_HALT_CANCEL) {
		argv_add(w, "cancel");
		return 0;
	}
	if (r->op == REQ_HALT_TIMER) {
		argv_add(w, r->arg != NULL ? "patience" : "timer");
		argv_add_number(w, r->value, "");
		return argv_check_range(w, "seconds", r->value, 1, TIMER_MAX_S);
	}
	argv_add(w, r->op == REQ_HALT_GUESTS ? "guests" : "off");
	return add_domids(w, r->arg2) == 0 ? add_domids(w, r->body) : -1;
}
