#ifndef TESTS_BADDAYS_PROMISES_H
#define TESTS_BADDAYS_PROMISES_H

#include "tests/baddays/truth.h"

/* The oracle: what the guides promise of each backup and each set-aside disk.
 * It reads the fake hosts and stores, and of xendeck only what a user sees. */

struct promised_backup {
	int vm, host; /* that has its store */
	char id[FAKE_NAME];
	int64_t at_s, current_s; /* the second: when the VM last had its data */
	const struct state *state;
	struct image stored; /* with the decay that it has read */
	bool is_manual, is_kept, is_rotten, is_gone;
	/* If a burst has followed it: when, and when the VM was last quiet. */
	int64_t burst_s, quiet_s;
};

#define FOR_EACH_BACKUP(b, of)                                                 \
	for (struct promised_backup *b = promises_next(NULL, of); b != NULL;   \
	     b = promises_next(b, of))
/* Those of the VM that still exist, oldest first. */
struct promised_backup *promises_next(struct promised_backup *b, int vm);
/* Why it must still exist; or NULL. */
const char *promises_reason(const struct promised_backup *b);

/* Runs a command, and checks that it has broken no promise. Returns its exit
 * code. */
int promises_run(const char *fmt, ...) __attribute__((format(printf, 1, 2)));

/* Runs `alarms`: each surge and difference holds the backups from before it. */
void promises_read_alarms(void);
/* When the VM's latest open alarm of that kind was first seen; or 0. */
int64_t promises_alarm_s(int vm, const char *kind);
/* Runs `acknowledge`, which releases what `alarms` shows before, and not after.
 */
void promises_acknowledge(int vm, const char *kind);

/* The VM has left disks with that state, which must stay until a purge. */
void promises_set_aside(const struct state *s);
/* It has got that state back. */
void promises_return(int vm, const struct state *s);

/* The newest state before any attack on the VM of which there is an intact
 * backup with a promise, or an intact disk that is no replica; or NULL. */
const struct state *promises_newest_good(int vm);

#endif
