#ifndef BACKENDS_RANGEREAD_H
#define BACKENDS_RANGEREAD_H

#include "backends/step/taskrun.h"
#include "backends/step/tool.h"
#include "core/base/ranges.h"

/* Reads ranges of a host's volume onto this machine, in order. Pieces of zeros
 * do not cross the network. */

enum { RANGEREAD_PIECE = 1 << 20 };

struct rangeread {
	struct tool tool;
	const struct ranges *ranges;
	struct rangeread_at {
		size_t index;
		int64_t done; /* of that range */
	} ordered, taken;
	int ahead; /* orders without an answer */
};

/* It borrows the ranges. Call rangeread_close in any case. */
int rangeread_open(struct rangeread *r, struct taskrun *t, const char *host,
    const char *path, const struct ranges *ranges, struct err *err);
/* The next piece, which must exist. *zeros: data was not filled in. */
int rangeread_next(struct rangeread *r, struct range *piece,
    char data[RANGEREAD_PIECE], bool *zeros, struct err *err);
/* After the last piece: whether the reader succeeded. */
int rangeread_finish(struct rangeread *r, struct err *err);
void rangeread_close(struct rangeread *r);

#endif
