#ifndef TESTS_BADDAYS_TALLY_H
#define TESTS_BADDAYS_TALLY_H

#include <stdbool.h>

/* What the seeds have reached, and which rules they have found broken. */

enum tally {
#define TALLY(id, seeds, text) TALLY_##id,
#include "tests/baddays/tally_table.h"
	TALLIES
};

/* Child processes share the counts. Reports go to that descriptor. */
void tally_begin(int report);
void tally(enum tally what);
/* Counts a check, and reports it unless it holds. Returns `holds`. */
bool tally_check(enum tally what, bool holds, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Whether a check has failed in this process. */
bool tally_has_failed(void);
/* Forgets the counts of the prelude. */
void tally_clear(void);
/* Prints them. False if so many seeds have missed what they should reach. */
bool tally_report(unsigned seeds);

#endif
