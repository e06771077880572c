#ifndef TUI_FAMILY_H
#define TUI_FAMILY_H

#include "tui/call/entry.h"

/* The commands that --help shows, each with those that belong to it. */

struct family {
	const char *name; /* NULL ends the table */
	const char *help; /* at most 65 columns */
	/* With commas. A name includes its subcommands; those of the family's
	 * own name need no mention. */
	const char *members;
	const char *heading; /* that --help prints above it; or NULL */
};

extern const struct family families[];

/* NULL if there is none of that name. */
const struct family *family_find(const char *name);
/* Appends its members' names. Any command with subcommands has members too. */
void family_members(struct words *out, const char *name);

enum { FAMILY_NAME = 64 };

/* The command as the families spell it, such as "move --pool". Returns out. */
const char *family_spelling(char out[FAMILY_NAME], const struct verb *v);

#endif
