#ifndef TUI_CALL_FORM_H
#define TUI_CALL_FORM_H

#include "tui/call/form_fields.h"

/* A command's form while it is filled in. */

enum { FORM_VALUE = 512 };

struct form_value {
	char text[FORM_VALUE]; /* what was entered, else the initial value */
	bool entered;
	bool given; /* the call has it */
	bool has_choices;
	char initial[FORM_VALUE];
	char option[32]; /* that it came from, until it is edited; or "" */
};

struct form {
	const struct verb_field *fields;
	struct form_value values[FORM_FIELDS];
	size_t n, nmain;        /* the others are under "More" */
	struct verb_call fixed; /* what it was opened with, and has no field */
	struct verb_call call;  /* from form_update */
};

/* Starts with the call's arguments and options. Free it afterwards. */
void form_init(struct form *f, const struct verb_call *call);
void form_free(struct form *f);

void form_enter(struct form *f, size_t field, const char *text);
/* Renews the initial values and the call. *offer gets that field's. */
void form_update(struct form *f, size_t field, struct field_offer *offer,
    const struct model *m);
/* The first field that still needs a value; f->n if there is none. */
size_t form_missing(const struct form *f);
/* The first yes/no field that holds other text; f->n if there is none. */
size_t form_bad_flag(const struct form *f);
/* Makes a copy of the call, which the caller frees. */
void form_call(struct verb_call *out, const struct form *f);

/* The choice that equals the text, else the first that begins with it, else
 * o->n. *count, if asked for: how many it can mean. */
size_t form_match(const struct field_offer *o, const char *text, size_t *count);
/* Whether a list with commas, which may be NULL, has that word. */
bool form_lists(const char *value, const char *word);
const char *form_help(const struct form *f, size_t field);
/* The field whose option is the text's first word; f->n if there is none. */
size_t form_field_of(const struct form *f, const char *text);

static inline bool
form_is_secret(const struct form *f, size_t field)
{
	return (f->fields[field].flags & FIELD_SECRET) != 0;
}

#endif
