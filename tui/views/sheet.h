#ifndef TUI_SHEET_H
#define TUI_SHEET_H

#include "tui/commands/verb_call.h"
#include "tui/widgets/lineedit.h"

/* The two screens that are made from a command's table entry. */

struct sheet_list {
	struct verb_call call;
	struct listing table;
	bool waits; /* for the inventory */
	bool stale; /* a job has run since it was read */
	size_t row;
};

enum { FORM_FIELDS = 32 };

/* Field 0 is the argument, and the options follow. */
struct sheet_form {
	const struct verb *verb;
	char values[FORM_FIELDS][LINEEDIT_MAX];
	size_t n, at;
	bool editing; /* ui.line holds the field `at` */
	bool waits, valid;
	uint64_t seed;
	char preview[sizeof(((struct verb_result *)NULL)->preview)];
};

#endif
