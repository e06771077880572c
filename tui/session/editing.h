#ifndef TUI_EDITING_H
#define TUI_EDITING_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/xen/defs.h"
#include "core/jobs/jobs.h"
#include "core/model/model.h"
#include "core/commands/plan.h"
#include "tui/term/editor.h"

/* A definition in the editor, for shell and console: one at a time, kept until
 * the job that writes it has ended well. */

/* What is to be edited. */
struct editing_want {
	uint32_t vm;                 /* MODEL_NONE: a new one, */
	char name[OBS_NAME_MAX + 1]; /* of that name */
	uint32_t host;               /* the only one to write; or MODEL_NONE */
	bool dry;                    /* it is not written */
};

struct editing {
	bool open;
	struct editing_want want;
	struct editor editor;
	uint32_t host;
	struct vm vm;            /* its cluster, UUID and name, in mem */
	const char *path;
	const struct defs *defs; /* of the host as they were read */
	const struct def *was;   /* among them; NULL: a new one */
	const struct def *first; /* that with its pending changes, in mem */
	struct arena mem;
	struct plan plan;        /* that would write it as it is now, or empty */
	uint64_t job;            /* that writes it; 0: none */
};

enum editing_result {
	EDITING_REFUSED,   /* there is no text to go on with */
	EDITING_UNCHANGED,
	EDITING_ABORTED,   /* the editor failed; the text is kept */
	EDITING_INVALID,   /* it cannot be written; the text is kept */
	EDITING_PLANNED,
};

/* Lets the operator edit a definition, or go on with what was not taken the last
 * time; turn as editor_run. *told says what a plan writes, and *say why there is
 * none. */
enum editing_result editing_run(struct editing *e, struct buf *told,
    const struct model *m, const struct editing_want *want,
    void (*turn)(void *arg), void *arg, struct err *say);

/* The text is not wanted any more. */
void editing_drop(struct editing *e);

/* What has become of the job; false: nothing new. *level of the sentence. */
bool editing_turn(struct editing *e, const struct jobs *jobs,
    const struct model *m, enum err_kind *kind, char *text, size_t size);

/* A text that was not taken stays; the file's name, to be freed, or NULL. */
char *editing_close(struct editing *e);

#endif
