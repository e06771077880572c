#ifndef TUI_CALL_SUBJECT_H
#define TUI_CALL_SUBJECT_H

#include <stdbool.h>

/* What a row on a screen stands for, by name. Unknown names are NULL. */
struct subject {
	unsigned kind; /* of enum verb_subject; 0: nothing */
	const char *cluster, *host, *vm, *pool, *template;
	const char *volume; /* its path */
	const char *backup; /* its ID, or another point's name */
	const char *store, *network, *iso;
	const char *device;  /* HOST/ADDRESS */
	const char *file;    /* its path in that backup */
	const char *job;     /* its key in the journal */
	const char *setting; /* its key, as `config` takes it */
	bool opens;          /* that may be a directory */
};

struct verb;
struct verb_call;

/* The name that the command's first operand asks for, or NULL. */
const char *subject_operand(const struct subject *s, const struct verb *v);
/* Whether any row could supply it; else it names something new. */
bool subject_is_operand(const struct verb *v);
/* Whether the command's --to names a point of a timeline. */
bool subject_is_point(const struct verb *v);
/* Adds those of --on, --cluster, --pool, --template, --backup, --store and --to
 * POINT that the command takes, unless the call already says where it applies.
 */
void subject_options(struct verb_call *call, const struct subject *s);

#endif
