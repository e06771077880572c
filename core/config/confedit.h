#ifndef CORE_CONFEDIT_H
#define CORE_CONFEDIT_H

#include "core/config/confdoc.h"
#include "core/config/confkey.h"

/* Changes are lines: "KEY\tVALUE" sets a key, and "KEY" removes it. The journal
 * stores them in that form. In a rule, an empty value sets the default, while a
 * removed setting may be inherited: see confinherit.h. */

/* Adds one. setting may be NULL if the key is whole; value NULL removes it. */
void confedit_add(struct buf *changes, const char *key, const char *setting,
    const char *value);

/* Whether one is about a setting whose name matches that pattern. */
bool confedit_touches(const char *changes, const char *settings);

/* Entries are created as needed. After -1 the texts are not to be saved. */
int confedit_apply(struct confdoc *d, const char *changes, struct err *err);

/* Appends the lines that have changed, after their file and line number. */
void confedit_put_difference(struct buf *out, const struct confdoc *d);
/* The same for one file. The lines are taken from `shown`, whose texts have as
 * many. */
void confedit_put_file_difference(struct buf *out, const struct confdoc_file *f,
    const struct confdoc_file *shown);

#endif
