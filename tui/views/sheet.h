#ifndef TUI_SHEET_H
#define TUI_SHEET_H

#include "core/base/guestpath.h"
#include "core/base/mono.h"
#include "tui/call/form.h"
#include "tui/views/liststate.h"
#include "tui/widgets/doc.h"

/* The two screens that are made from a command's table entry. */

struct sheet_list {
	struct verb_call call;
	struct listing table;
	bool waits;  /* for the inventory */
	bool stale;  /* it must be read again at once */
	size_t jobs; /* that ran when it was last read */
	struct mono asked, due;
	size_t row; /* of the table; table.n or more if none is selected */
	char vm[OBS_NAME_MAX + 1]; /* its row is selected first; or "" */
	struct verb_call outer; /* the list that it was opened from, if any */
	struct listing outer_table;
	size_t outer_row;
	struct liststate outer_state;
	/* Of the file browser. */
	char left[GUESTPATH_MAX + 2]; /* this path's row is selected first */
	/* What was selected in the backup that it has stepped away from, and
	 * the directory that it was in; or "". */
	struct sheet_sought {
		char file[GUESTPATH_MAX + 2], directory[GUESTPATH_MAX + 2];
		char found[GUESTPATH_MAX +
		    2];      /* the nearest row that there is */
		bool is_new; /* the listing for it has not come yet */
	} sought;
};

static inline bool
sheet_is_browser(const struct verb_call *call)
{
	return call->verb != NULL && (call->verb->wants & WANT_FILES) != 0;
}

/* Its rows are the main fields, "More", and the other fields. */
struct sheet_form {
	struct form form;
	struct field_offer offer; /* of the selected field */
	size_t row;
	bool more;                 /* the other fields are shown */
	bool editing;              /* ui.line holds the selected field */
	bool waits;                /* for the inventory */
	bool accepts;              /* Enter was pressed meanwhile */
	char read[3 * FORM_VALUE]; /* the inventory's backups or source */
	struct mono renewed;       /* from the model */
	bool valid;
	size_t wrong; /* the field that `notice` is about; or form.n */
	char notice[sizeof(((struct verb_result *)NULL)->warning)];
	char preview[sizeof(((struct verb_result *)NULL)->preview)];
	char remark[sizeof(((struct verb_result *)NULL)->remark)];
	/* If it is set, the preview is behind a key. */
	char summary[sizeof(((struct verb_result *)NULL)->summary)];
	struct verb_usage memory, pool; /* they go with the summary */
};

/* Where a form's parts are, inside their frames. */
struct sheet_form_layout {
	struct rect fields, preview, choices, help;
	bool is_framed;
};

struct sheet_form_layout
sheet_form_lay_out(const struct sheet_form *s, struct rect r, bool details);
/* The lines of a verb_result's warning, with its remark in plain text. */
void sheet_put_warning(struct doc *d, const char *warning, const char *remark);
/* The choice on the first of h lines. */
size_t sheet_form_first_choice(const struct sheet_form *s, int h);

static inline size_t
sheet_form_rows(const struct sheet_form *s)
{
	if (s->form.nmain == s->form.n)
		return s->form.n;
	return (s->more ? s->form.n : s->form.nmain) + 1;
}

/* form.n for the row "More". */
static inline size_t
sheet_form_field(const struct sheet_form *s, size_t row)
{
	if (row == s->form.nmain)
		return s->form.n;
	return row < s->form.nmain ? row : row - 1;
}

/* The first of h rows that keeps the selected one in the middle. */
size_t sheet_first_row(size_t at, size_t n, int h);

#endif
