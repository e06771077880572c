#ifndef TESTS_BADDAYS_TRUTH_H
#define TESTS_BADDAYS_TRUTH_H

#include "tests/baddays/image.h"

/* Every state that a guest has written. Going back returns to an earlier one,
 * so they form a tree. */

struct state {
	struct image image;
	const struct state *parent; /* or NULL */
	int64_t infected_s;         /* when an attack on it began; or 0 */
};

void truth_begin(void);
/* The state that the VM has, or had when it last ran. */
const struct state *truth_of(int vm);
/* The state of which that is a copy, with or without decay; or NULL. */
const struct state *truth_find(struct image copy);
bool truth_descends(const struct state *s, const struct state *from);
/* Whether the VM is infected, or its disk has decayed. */
bool truth_is_sick(int vm);

enum truth_write { TRUTH_WORK, TRUTH_ENCRYPT, TRUTH_WIPE };

/* The guest changes n chunks, around the end of its disk, if it runs. */
void truth_write(int vm, enum truth_write how, int first, int n);
/* The VM has got that state back. */
void truth_return(int vm, const struct state *s);

#endif
