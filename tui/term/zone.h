#ifndef TUI_TERM_ZONE_H
#define TUI_TERM_ZONE_H

#include <stdint.h>

/* A command that runs on guard's host reads and shows times in the zone of the
 * machine where it was typed. Schedules and pruning stay in the host's own. */

/* The caller's seconds ahead of UTC. With this variable, TZ is the caller's. */
#define ZONE_CALLER "XENDECK_CALLER_AHEAD"

enum { ZONE_TEXT = 256, ZONE_LETTERS = 16 };

/* Returns out: what people call local time then, such as "CET". */
const char *zone_letters(char out[ZONE_LETTERS], int64_t wall_ms);
/* Returns out: this process's zone, as a value of TZ. */
const char *zone_name(char out[ZONE_TEXT], int64_t now_ms);
/* Takes the caller's present offset if this machine does not know its zone. */
void zone_arrive(int64_t now_ms);
/* Goes back to this machine's own zone. */
void zone_leave(void);
/* As text_ahead_s, in this machine's own zone. */
int32_t zone_own_ahead_s(int64_t wall_ms);

#endif
