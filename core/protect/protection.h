#ifndef CORE_PROTECTION_H
#define CORE_PROTECTION_H

#include "core/protect/verdict.h"

/* The verdict in words: what would become of a VM if its disks or its host were
 * lost. */

struct protection {
	char brief[100];        /* for a table */
	char text[NOTICE_TEXT]; /* how things are */
	char gap[NOTICE_TEXT];  /* why that is not enough; or "" */
	char fix[REMEDY_TEXT];  /* the command for that; or "" */
	struct gap cause;
	bool lossless; /* of a failover: it keeps every acknowledged write */
};

void protection_backup(struct protection *p, const struct model *m,
    const struct vm *vm);
/* Its last restore test. That has no gap of its own. False: it had none. */
bool protection_test(struct protection *p, const struct model *m,
    const struct vm *vm);
/* It knows about free memory only after prospects_note. */
void protection_failover(struct protection *p, const struct model *m,
    const struct vm *vm);
bool protection_has_gap(const struct model *m, const struct vm *vm);
unsigned protection_count_gaps(const struct model *m);

/* "daily at 02:30", "every 6 h". Returns out. */
enum { PROTECTION_SCHEDULE = 100 };
const char *
protection_interval(char out[PROTECTION_SCHEDULE], int64_t every_ms);
const char *protection_schedule(char out[PROTECTION_SCHEDULE], int64_t every_ms,
    const char *at, const struct model *m);
/* The same for a rule in one store. */
const char *protection_backup_schedule(char out[PROTECTION_SCHEDULE],
    const struct conf_backup *b, const struct model *m);

#endif
