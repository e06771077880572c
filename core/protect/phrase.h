#ifndef CORE_PHRASE_H
#define CORE_PHRASE_H

#include "core/model/model.h"

/* Fills in the patterns in the tables of gaps and remedies. Values stay text.
 */

struct phrase {
	const struct model *m;
	/* %V is its name, %Q the same as an operand, and %O its host. */
	const struct vm *vm;
	/* %A is "off" or "unreachable". */
	const struct host *host; /* %H; %C is its cluster, or else the VM's */
	/* %L is the label of that snapshot, and %T that thin pool as VG/LV.
	 * %B is that backup of the VM, for `rewind --to`. */
	const char *item;         /* %I */
	const char *why;          /* %W */
	const char *command;      /* %R */
	const char *name, *place; /* %N and %P: an alarm's subject and host */
};

/* Appends the first len bytes of the pattern. */
void phrase_put(struct buf *out, const char *pattern, size_t len,
    const struct phrase *p);
/* Cuts what does not fit. Returns out. */
const char *phrase_text(char *out, size_t size, const char *pattern,
    const struct phrase *p);

#endif
