#ifndef CORE_PROTECT_SLOWTEXT_H
#define CORE_PROTECT_SLOWTEXT_H

#include "core/model/slow.h"
#include "core/protect/remedy.h"

/* The words and the remedy for a verdict of slow_of(). Each text function
 * returns out. */

enum {
	SLOWTEXT_COLUMNS = 10, /* the widest of slowtext_brief() */
	SLOWTEXT_BRIEF = 24,
	SLOWTEXT_USER = 160,
	SLOWTEXT_SENTENCE = 512,
};

/* For the column WAITS: "disk 48ms", "CPU ~30%"; "" without a cause. ASCII. */
const char *slowtext_brief(char out[SLOWTEXT_BRIEF], const struct slow *s);

/* For every kind, without a full stop: "db1 waits for its disk: 48 ms a
 * request; build3 makes 81 % of the requests in pool local". */
const char *slowtext_sentence(char out[SLOWTEXT_SENTENCE], const struct slow *s,
    const struct model *m);

/* "build3", "the backup of db1", "dom0". */
const char *slowtext_user(char out[SLOWTEXT_USER], const struct load_user *u,
    const struct model *m);

/* REMEDY_NONE without a cause. It borrows from s. */
struct remedy slowtext_remedy(const struct slow *s, const struct model *m);

#endif
