#ifndef TUI_VIEWS_PALETTE_H
#define TUI_VIEWS_PALETTE_H

#include "core/base/arena.h"
#include "tui/call/noun.h"
#include "tui/term/canvas.h"

/* What the command line can find, and the hits for its text. */

enum palette_kind {
	PALETTE_COMMAND, /* verb; argument: its field */
	PALETTE_KEY,     /* argument: the name of a key action */
	PALETTE_SETTING, /* argument: its key */
	PALETTE_OWN,     /* number: one of the configuration's commands */
	PALETTE_POINT,   /* number: app_axis.c's */
	PALETTE_VM,      /* number: its ID; likewise the next two */
	PALETTE_HOST,
	PALETTE_CLUSTER,
};

/* Among equal hits, these come in this order. */
enum palette_standing {
	STANDING_EVERYDAY, /* The first three are listed without any text. */
	STANDING_ROW,
	STANDING_ROW_RARE,
	STANDING_UNFIT, /* for the row's VM, but not in its present state */
	STANDING_OTHER,
	STANDING_OTHER_RARE,
	STANDING_SETTING,
	STANDING_SHELL, /* the console cannot run it */
	STANDINGS,
};

struct palette_text;

struct palette_entry {
	enum palette_kind kind;
	enum palette_standing standing;
	const char *title; /* "Add a disk" */
	const char *form;  /* the shell's: "disk add"; or NULL */
	const char *note;  /* shown if it has no form; or NULL */
	const char *help;  /* or NULL */
	char key[16];      /* does the same here; or "" */
	const struct verb *verb;
	const char *argument;
	size_t number;
	struct palette_text *texts; /* by which it is found */
};

enum { PALETTE_NONE = -1 };

struct palette {
	bool is_open;
	const struct noun *const *nouns; /* for their other words */
	bool
	    prefers_typed; /* `:` opened it: a command's exact name runs that */
	const char *noun;  /* of the selected row, which need not be typed */
	/* The VM or host that the line names, in place of the selected row. */
	struct palette_subject {
		enum palette_kind kind; /* PALETTE_COMMAND: it names none */
		uint32_t id;
	} named;
	struct arena mem; /* the entries' texts */
	struct palette_entry *all;
	size_t n, cap;
	struct palette_hit {
		size_t entry;
		int score;
		bool is_weak; /* a word is only in its help */
	} * hits;             /* the best first */
	size_t nhits;
	bool is_corrected; /* the hits are for another word than was typed */
	bool is_partial;   /* they lack one of the words */
	long at; /* the selected hit; PALETTE_NONE: the line as it was typed */
};

/* Leaves an empty, closed one. */
void palette_free(struct palette *p);
/* Copies the entry and its texts. The result holds until the next call. */
struct palette_entry *
palette_add(struct palette *p, const struct palette_entry *e);
/* NULL if there is no such hit. */
const struct palette_entry *palette_hit(const struct palette *p, long i);

/* Its place in that part of the screen, and the first hit shown. Without a
 * height, it is not shown. */
struct rect palette_box(const struct palette *p, struct rect r, long *first);
void palette_draw(struct canvas *c, struct rect r, const struct palette *p,
    const char *whom);

#endif
