#ifndef TESTS_LIB_BYHAND_H
#define TESTS_LIB_BYHAND_H

#include <stdbool.h>
#include <stddef.h>

#include "backends/sim/simworld.h"
#include "core/base/prng.h"

/* Somebody logs in to a simulated host and does one thing with plain xl, to any VM.
 * He knows what he does: what is anywhere he does not start. What he did is in `did`;
 * false: nothing, this time. */
bool byhand(struct simworld *w, struct prng *r, char *did, size_t size);

#endif
