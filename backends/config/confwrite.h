#ifndef BACKENDS_CONFWRITE_H
#define BACKENDS_CONFWRITE_H

#include "core/config/confedit.h"

/* A configuration with changes, before it is saved. */
struct confdraft {
	struct confdoc doc;
	struct conf conf;    /* what it would then say */
	struct err obstacle; /* why it cannot be saved; or ERR_NONE */
};

/* Rereads c's files and applies the changes of confedit.h in memory. stamp:
 * of the configuration for which they were planned. Free the draft in any case.
 */
int confwrite_draft(struct confdraft *d, const struct conf *c,
    const char *stamp, const char *changes, struct err *err);
void confwrite_free(struct confdraft *d);

/* The same, and replaces the files. Each old one is kept as FILE.old. The
 * demo's text changes in c. After -1, `lines` has what is to be pasted, if
 * anything. */
int confwrite_save(struct conf *c, const char *stamp, const char *changes,
    struct buf *lines, struct err *err);

/* Whether that file gains a URL that is a password. Saving it then takes the
 * access of other users away. */
bool confwrite_has_secret(const struct confdoc_file *f);
/* Replaces a file atomically. Its owner and its group keep their access. */
int
confwrite_replace_secret(const char *path, const char *text, struct err *err);

/* Creates a file of one line, which only those may read who may change the
 * configuration beside it. */
int confwrite_secret(const char *path, const char *text, struct err *err);

#endif
