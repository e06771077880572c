#ifndef BACKENDS_ARRIVAL_H
#define BACKENDS_ARRIVAL_H

#include "backends/replica/movecopy.h"

/* The hosts' records in a move with disks. From arrival_open until one of the
 * next two, the target's record shows that the result is open, and no command
 * starts either copy. */

/* Before the handover. */
int arrival_open(const struct movecopy *m, struct err *err);
/* Whether the target's record still shows this move as open. */
int arrival_is_open(bool *is_open, const struct movecopy *m, struct err *err);
/* After the copies have got their names. It can be repeated. */
int arrival_land(const struct movecopy *m, struct err *err);
/* After a move that did not happen. */
int arrival_cancel(const struct movecopy *m, struct err *err);

/* Gives the step the arguments of the open move to its host, as a step of that
 * move would have them. *open: there is one. *same: the source's copy is still
 * of the generation that was to be moved. */
int arrival_resume(bool *open, bool *same, struct taskrun *t, struct err *err);

#endif
