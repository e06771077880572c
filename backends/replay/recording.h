#ifndef BACKENDS_RECORDING_H
#define BACKENDS_RECORDING_H

#include <stddef.h>
#include <stdint.h>

#include "backends/replay/recindex.h"
#include "backends/replay/reclines.h"
#include "core/config/conf.h"
#include "core/base/err.h"
#include "core/replay/reel.h"

/* A recording (share/doc/internals/wire.md) as a reel. conf is initialised and empty;
 * the head of the file fills it, and it must outlive the reel. Returns NULL
 * and why. */
struct reel *recording_open(const char *path, struct conf *conf,
    struct err *err);

/* --- For the tape (tape.c), which is one that still grows ------------------- */

struct recording {
	struct reel reel;
	const struct conf *conf;
	char *path;               /* NULL: a tape */
	struct recpieces pieces;
	struct recindex index;
	int64_t begin;            /* of the first line that is no head */
	int64_t warm_ms;
};

/* One without pieces, whose size the caller keeps. */
struct recording *recording_new(const struct conf *conf, int64_t interval_ms,
    int64_t wall_ms);
void recording_drop_piece(struct recording *r); /* the first */

#endif
