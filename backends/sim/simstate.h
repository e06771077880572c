#ifndef BACKENDS_SIM_SIMSTATE_H
#define BACKENDS_SIM_SIMSTATE_H

#include "backends/sim/simworld.h"

/* A simulated world as text, for the sandbox's next process. Only the version
 * that wrote a text reads it. */

enum { SIMSTATE_MAX = 16 << 20 };

/* Whether no domain is stopping, rebooting or migrating, which no text has. */
bool simstate_is_at_rest(const struct simworld *w);
/* Lets virtual time pass until that is so. */
void simstate_settle(struct simworld *w);

/* Appends it, without changing w. Returns where the clocks begin: the text
 * before them is the same as long as nothing happens. */
size_t simstate_write(struct buf *out, struct simworld *w);

/* Into a new world with the same hosts, in which a booting host is then up.
 * After -1, the world can only be freed. */
int simstate_read(struct simworld *w, const char *text);
/* The same from the sandbox's file, which lies beside its configuration. */
int simstate_load(struct simworld *w);
/* That file; to be freed. */
char *simstate_path(const struct conf *conf);

#endif
