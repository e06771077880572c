#ifndef BACKENDS_JOURNAL_ABSORB_H
#define BACKENDS_JOURNAL_ABSORB_H

/* The SQL of journal_copy_absorb(). Each finds the other journal's rows of one
 * table in "copied". */

/* A copied job has this in place of its console. */
#define JOURNAL_RUNNING "'running elsewhere'"
#define JOURNAL_ENDED   "'ended elsewhere'"

extern const char journal_absorb_begin[];
extern const char journal_absorb_notices[];
extern const char journal_absorb_maintenance[];
extern const char journal_absorb_jobs[];
extern const char journal_absorb_steps[];

#endif
