#ifndef TUI_COMMAND_ENTRY_H
#define TUI_COMMAND_ENTRY_H

#include "core/actions/action.h"
#include "tui/commands/verb_entry.h"
#include "tui/term/words.h"

struct app;

struct console_command {
	const char *name;
	const char *args; /* for help: "[NAME]"; "": it takes none */
	const char *help; /* one line */
	/* args: what follows the name, without blanks around it. Answers by
	 * app_say, and asks the outside through a->fx, as keys do. */
	void (*run)(struct app *a, const char *args);
	/* Offers what the n bytes at args, those before the cursor, may become
	 * from the returned byte on. NULL: nothing is completed. */
	size_t (*complete)(const struct app *a, const char *args, size_t n,
	    struct words *out);
};

/* The `:` line's commands, as the help and the hint need them. */
struct command_list {
	const struct console_command *v;
	size_t n;
	const struct console_command *(*of)(const char *line);
	const struct verb *const *verbs;
};

#endif
