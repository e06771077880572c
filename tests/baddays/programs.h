#ifndef TESTS_BADDAYS_PROGRAMS_H
#define TESTS_BADDAYS_PROGRAMS_H

#include "tests/sweep/fake_borg.h"

/* What whole commands ask of the hosts and their stores, beyond the fakes of
 * tests/sweep. */

/* The members of a struct sweep. */
extern const struct sweep_fake programs_fakes[];
void programs_begin(void);
/* Ends the process before a step starts a real program. */
void programs_admit(const struct sweep_call *c);

const struct sweep_fake *programs_find(const char *name); /* or NULL */
bool programs_has_word(const char *const *words, const char *word);
/* The VM's in the store on that host; or NULL. */
struct stored_repository *programs_repository(int vm, int host);

#endif
