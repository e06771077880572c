#ifndef BACKENDS_BORG_CHECK_H
#define BACKENDS_BORG_CHECK_H

#include "backends/repository/repository.h"

/* The forms of borg check. On failure, r->fault shows whether that is evidence
 * of damage. */

enum { BORG_CHECK_TURN_S = 20 };

/* How far the check of a repository's files has come. Zero it first. */
struct borg_check_files {
	bool is_done;
	bool is_whole; /* no file before the present one was left out */
	int unheard;   /* long turns in a row that have reported nothing */
	bool has_passed_earlier; /* see successor.h */
};

/* Gets the gaps that a repair has left. They are no failure. */
struct borg_check_gaps {
	void (*take)(void *arg, const struct borg_gap *gap);
	void *arg;
};

/* Checks the CRCs in the next files, for about BORG_CHECK_TURN_S. */
int borg_check_turn(struct borg_check_files *files, struct repository *r,
    struct err *err);
/* Checks that all archives have their chunks. */
int borg_check_archives(struct repository *r, struct borg_check_gaps gaps,
    struct err *err);
/* The same for one archive. */
int borg_check_archive(struct repository *r, const char *archive,
    struct borg_check_gaps gaps, struct err *err);
/* As borg_check_archives, and it fetches and authenticates each chunk. It also
 * checks the files of a local repository. */
int borg_check_data(struct repository *r, struct borg_check_gaps gaps,
    struct err *err);

#endif
