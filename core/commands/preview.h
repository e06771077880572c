#ifndef CORE_PREVIEW_H
#define CORE_PREVIEW_H

#include "core/commands/plan.h"

/* A plan as a confirmation and --dry-run show it: one line per step, in words,
 * with the command of the tool that does the work beside it. In a command,
 * "..." stands for words that are left out. plan_text has the exact ones. */

struct preview_line {
	char *words; /* "alpha: shut web1 down" */
	char *tool;  /* "xl shutdown 12"; "" if no one tool does the work */
};

struct preview {
	struct preview_line *v;
	size_t n, cap;
};

/* A definition that goes to several hosts takes one line, and so do all steps
 * that run only after a failure. */
void
preview_make(struct preview *pv, const struct plan *p, const struct conf *conf);
void preview_free(struct preview *pv);
/* Where the commands begin, so that most lines fit into that width. A line with
 * longer words has its command PREVIEW_GAP columns after them. */
int preview_column(const struct preview *pv, int columns);

enum { PREVIEW_GAP = 2, PREVIEW_WORDS = 1024 };

/* The same as text. -1 when out is full. */
int preview_plan(struct buf *out, const struct plan *p, const struct conf *conf,
    int columns);

/* What one step does, without its host and its reason. */
void preview_words(char out[PREVIEW_WORDS], const struct step *s,
    const struct conf *conf);
/* Its host, or "here" for the admin machine. */
const char *preview_place(const struct request *r, const struct conf *conf);
/* Its tool's command, to be freed; "" if it has none. */
char *preview_tool(const struct request *r, const struct conf *conf);

/* Appends the text, with words in place of the names of our own volumes:
 * "template debian12" for /dev/vg0/xdtpl.0a1b2c3d..debian12. */
void preview_hide_names(struct buf *out, const char *text);

#endif
