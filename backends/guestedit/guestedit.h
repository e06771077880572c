#ifndef BACKENDS_GUESTEDIT_H
#define BACKENDS_GUESTEDIT_H

#include "backends/guestedit/guestfs.h"

/* Edits of a guest's text files, line by line. */

struct guestedit_rule {
	const char *pattern; /* an extended regular expression; NULL: no rule */
	const char
	    *with; /* & is the match, \1 its group; NULL: drop the line */
	const char *unless; /* lines with this text stay as they are */
	const char *only;   /* if set, so do lines without this text */
	bool global;        /* every match in a line, not only the first */
};

enum { GUESTEDIT_RULES = 3 };

struct guestedit {
	const char *path;
	const char *why;
	struct guestedit_rule rules[GUESTEDIT_RULES];
	bool remove; /* the whole file */
};

/* The text after the rule; the path is for errors. NULL and why. */
const char *guestedit_text(struct guestfs *g, const char *path,
    const char *text, const struct guestedit_rule *rule, struct err *err);
/* The file's text after the rule, in the step's arena; NULL and why. */
const char *guestedit_filter(struct guestfs *g, const char *path,
    const struct guestedit_rule *rule, struct err *err);
/* The text, then the lines, beginning on a line of their own. */
const char *
guestedit_append(struct guestfs *g, const char *text, const char *lines);
/* Writes the file if that changes it, and then prints "fixed PATH: WHY". */
int guestedit_save(struct guestfs *g, const char *path, const char *text,
    const char *why, struct err *err);
/* Applies n edits, and prints such a line for each changed file. */
int guestedit_apply(struct guestfs *g, const struct guestedit *edits, size_t n,
    struct err *err);

#endif
