#ifndef TUI_CALL_LISTING_H
#define TUI_CALL_LISTING_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "tui/call/subject.h"
#include "tui/term/style.h"

/* A table that a command shows: as text, as JSON Lines, or as a screen. */

enum { LISTING_COLUMNS = 18 };

struct space;
struct track;
struct usebox;

struct listing_row {
	const char *cells[LISTING_COLUMNS];
	/* For JSON: a cell with a suffix ("_kb") is that number. */
	const char *suffixes[LISTING_COLUMNS];
	double numbers[LISTING_COLUMNS];
	const char *typed; /* further members of its JSON object; or NULL */
	bool alert;
	size_t n;
	const char *heading; /* the console shows it instead; or NULL */
	const char
	    *detail; /* the console shows it for the selected row; or NULL */
	const struct space *space; /* it draws this account there; or NULL */
	const char *opens;         /* in place of the table's; or NULL */
	const char
	    *remedy; /* the command line that Enter runs instead; or NULL */
	struct subject about;
	/* Only for the console. */
	const struct track *track; /* in a table that has_axis */
	bool inner; /* it folds into the last row above it that is not */
	uint8_t styles[LISTING_COLUMNS]; /* enum style */
	const char *mark; /* two columns before the cells, such as "!!" */
	enum style mark_style;
	/* Spare room has the graphs of this VM, else host: its id plus 1. */
	uint32_t graphed_vm, graphed_host;
	uint32_t
	    boxes[2]; /* of its host and its pool: the index plus 1; or 0 */
	uint64_t id;  /* the cursor follows it, in a view's own table */
};

/* In the console, the key runs this command on the selected row. */
struct listing_key {
	char key; /* 0 ends the table */
	const char *label, *command;
};

/* A box above the console's rows: how many of them have something. */
struct listing_tally {
	const char *title; /* NULL ends the table */
	size_t good;
};

enum { LISTING_TALLIES = 2 };

struct listing {
	const char *const *columns; /* in lower case; ends with NULL */
	size_t shown;    /* further columns are only in JSON; 0: none are */
	bool shows_last; /* but the last one is shown too */
	const char *const *in_text; /* the shell's, as text; NULL: the same */
	const char *const
	    *on_screen;             /* the console's columns; NULL: the same */
	const char *const *on_wide; /* those of a wide screen; or NULL */
	const char *const *of_groups; /* of rows that are not inner; or NULL */
	const char *meter; /* the column of per cents that gets a bar */
	bool folded;       /* the console shows inner rows only if all fit */
	bool wraps;        /* the console's last column has sentences */
	bool has_axis;     /* the console draws the rows' tracks beside them */
	char summary[48];  /* beside the console's titles */
	struct listing_tally tallies[LISTING_TALLIES];
	const struct usebox *boxes; /* above the rows, in place of those */
	size_t nboxes;
	bool is_of_disks;               /* so its rows get only that graph */
	const struct listing_key *keys; /* or NULL */
	const char *opens; /* the command that Enter runs; or NULL */
	bool one_value;    /* as text, the shell prints only the last cell */
	struct listing_row *rows;
	size_t n, cap;
	int widths[LISTING_COLUMNS];
	const char
	    *units[LISTING_COLUMNS]; /* the suffix of a column's numbers */
	char note[512];              /* why it is incomplete; or "" */
	char hint[100];     /* for the shell: what needs attention; or "" */
	const char *legend; /* for the shell: how to read its text; or NULL */
	char place[400];    /* for the console: the directory it lists; or "" */
	struct arena mem;
};

void listing_free(struct listing *l);
/* Begins a row, to which the next cells go. */
void listing_row(struct listing *l);
/* The rows that follow it are inner ones. */
void listing_heading(struct listing *l, const char *text);
void listing_detail(struct listing *l, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* What the row stands for, to the console's commands. Copies the names. */
void listing_about(struct listing *l, const struct subject *about);
/* "" is none. */
void listing_remedy(struct listing *l, const char *command);
void listing_text(struct listing *l, const char *text);
void listing_size(struct listing *l, int64_t kb);
/* Negative: unknown. */
void listing_integer(struct listing *l, int64_t n);
void listing_duration(struct listing *l, int64_t ms);
void listing_number(struct listing *l, const char *text, const char *suffix,
    double number);
/* Only in JSON: the typed value of something that a cell has in words. A number
 * that is negative or INT64_MAX is unknown, and left out. A word is one of
 * ours, and needs no escapes. */
void listing_json_bool(struct listing *l, const char *name, bool value);
void listing_json_word(struct listing *l, const char *name, const char *word);
void listing_json_number(struct listing *l, const char *name, int64_t value);
/* Of the last cell, in the console. */
void listing_style(struct listing *l, enum style style);
/* Whether the row stands out on the screen. */
void listing_alert(struct listing *l, bool alert);

/* Appends that row, or for NULL the titles. */
void listing_line(struct buf *out, const struct listing *l,
    const struct listing_row *row);

enum listing_format { FORMAT_TEXT, FORMAT_JSON, FORMAT_CSV };

/* On standard output. Without titles, it continues an earlier table. */
void
listing_print(const struct listing *l, enum listing_format format, bool titles);

#endif
