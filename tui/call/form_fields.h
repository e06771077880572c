#ifndef TUI_CALL_FORM_FIELDS_H
#define TUI_CALL_FORM_FIELDS_H

#include "core/actions/downtime.h"
#include "tui/call/call.h"

/* What the console asks for before it runs a command. Each field fills in one
 * argument or option, so the plan builder checks it and writes the preview. */

enum { FORM_FIELDS = 40, FORM_CHOICES = 64, FORM_NOTE = 80 };

/* What a field offers. It is asked again whenever another field changes. */
struct field_offer {
	const struct verb_field *field; /* that is asked */
	/* Shown until the user enters another value: what the command does
	 * without the option, or the current value of a setting. */
	char initial[OBS_TEXT_MAX + 1];
	struct field_choice {
		char value[OBS_NAME_MAX + 1];
		char note[FORM_NOTE]; /* "lvm, 3.7T free" */
	} choices[FORM_CHOICES];
	size_t n;
};

enum field_flag {
	FIELD_MORE = 1 << 0,     /* hidden until "More" is opened */
	FIELD_REQUIRED = 1 << 1, /* every argument is */
	/* The initial value is a proposal, which the command is given. Without
	 * this flag an option is passed only if its value differs. */
	FIELD_PROPOSES = 1 << 2,
	FIELD_ERASABLE = 1 << 3, /* once emptied, it passes an empty value */
	/* What was entered is passed even if it equals the initial value, since
	 * that may change: the host with most free memory. */
	FIELD_FIRM = 1 << 4,
	FIELD_LIST = 1 << 5,     /* it joins repeated options with commas */
	FIELD_OPTIONAL = 1 << 6, /* the last argument may stay empty */
	FIELD_SECRET =
	    1 << 7, /* it is hidden, and becomes the call's password */
	/* Its option adds to a list, and "none" empties that. A field that
	 * shows the present list passes both, so what is erased is removed. */
	FIELD_REPLACES = 1 << 8,
};

struct verb_field {
	const char *label;  /* at most 12 columns; NULL ends the table */
	const char *option; /* "--memory"; NULL: the next argument */
	const char *help;   /* NULL: the option's */
	unsigned flags;     /* enum field_flag */
	/* A constant offer; each may be NULL. A flag offers no and yes. */
	const char *initial, *words; /* "pvh", "pv|pvh|hvm" */
	/* Or one from the model. The call has what was entered in the other
	 * fields, and the proposals of earlier ones; it may lack arguments. */
	void (*offer)(struct field_offer *out, const struct verb_call *call,
	    const struct model *m);
	/* If it stands for further options: these, with blanks between them,
	 * and which of all a value is for. */
	const char *others;
	const char *(*option_for)(const char *value);
};

struct verb_form {
	const char *title;               /* "Create a VM" */
	const struct verb_field *fields; /* those of "More" come last */
	bool needs_option; /* a `:` line without one opens the form */
};

/* Adds a choice, unless it is there already or the list is full. */
void field_choice(struct field_offer *out, const char *value, const char *fmt,
    ...) __attribute__((format(printf, 3, 4)));
void field_initial(struct field_offer *out, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* The value and the choices of a key of core/config/confkey.h. */
void field_offer_setting(struct field_offer *out, const char *key,
    const struct conf *conf);

/* For plan builders: these add a line to the warning and to the preview. */
void verb_warn(struct verb_result *out, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
void verb_preview(struct verb_result *out, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Warns if no guard would act on new rules of that cluster, and returns that.
 */
bool verb_warn_unguarded(struct verb_result *out, uint32_t cluster,
    const struct model *m);
/* As verb_call_size, but the error names the option. A bare number of memory is
 * MiB, as in xl.cfg. */
int verb_read_size(int64_t *kb, const char *option, const char *text,
    bool memory, struct err *err);

/* For a change that needs the VM stopped. If they may, these add the shutdown
 * of a running one, and its start if the change succeeds. */
int verb_stop(struct downtime *d, struct verb_result *out, bool may_stop,
    const struct vm *vm, const struct model *m, struct err *err);
int verb_restart(const struct downtime *d, struct verb_result *out,
    const struct model *m, struct err *err);
/* As verb_stop, if the VM would start again with its present definition. */
int verb_stop_checked(struct downtime *d, struct verb_result *out,
    bool may_stop, const struct vm *vm, const struct model *m, struct err *err);

#endif
