#ifndef XENDECK_NOTIFY_TEXT_H
#define XENDECK_NOTIFY_TEXT_H

#include "core/base/arena.h"
#include "core/monitor/notify.h"

/* A notification as programs and as people read it. Texts live in the arena. */

struct notify_fact {
	const char *name, *value;
};

enum { NOTIFY_FACTS = 10 };

/* What programs rely on. The first is "text". */
void notify_text_facts(struct notify_fact out[NOTIFY_FACTS], struct arena *mem,
    const struct notification *n);

/* Returns the text up to its first clause's end, if it names a command. */
const char *notify_text_without_advice(struct arena *mem, const char *text);

/* "[alarm] xendeck berlin: adler is unreachable", in one short line, and
 * without a command. */
const char *
notify_text_subject(struct arena *mem, const struct notification *n);

/* What a receiver would interpret, so that it must be escaped. */
enum notify_markup {
	MARKUP_ENTITIES = 1 << 0, /* & < > */
	MARKUP_MARKDOWN = 1 << 1,
	MARKUP_MENTIONS = 1 << 2, /* @all */
};

struct notify_style {
	size_t max;        /* bytes, with the escapes; at least 2000 */
	unsigned markup;   /* enum notify_markup */
	bool with_subject; /* as the first line */
};

/* The sentences and the next step. A body that is too long loses its last
 * lines, and says so. */
const char *notify_text_message(struct arena *mem, const struct notification *n,
    struct notify_style style);

#endif
