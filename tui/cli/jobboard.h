#ifndef TUI_CLI_JOBBOARD_H
#define TUI_CLI_JOBBOARD_H

#include "tui/cli/jobrows.h"

/* A job's rows on the terminal of standard error, below all that is printed. */
struct jobboard {
	struct jobrows rows;
	struct mono due; /* of its next drawing */
	bool is_drawn;
};

void jobboard_open(struct jobboard *b, const struct job *job,
    const struct conf *conf, struct mono now);
void jobboard_close(struct jobboard *b);
/* Erases it until the next drawing. Call this before anything is printed. */
void jobboard_wipe(struct jobboard *b);
/* Draws it if that is due, and lowers *next to when it is due again. */
void jobboard_draw(struct jobboard *b, const struct job *job, struct mono now,
    int64_t wall_ms, struct mono *next);

#endif
