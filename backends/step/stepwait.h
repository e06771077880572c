#ifndef BACKENDS_STEPWAIT_H
#define BACKENDS_STEPWAIT_H

/* Tells the operator that the step waits for another job's change of `what`.
 * host: where that is; or NULL. */
void stepwait_begin(const char *what, const char *host);
void stepwait_end(void);

#endif
