#ifndef CORE_PROTECTION_H
#define CORE_PROTECTION_H

#include "core/model/notice.h"

/* What would become of a VM if its disks or its host were lost. It is known
 * only where the journal is: see notice_is_followed. */

struct protection {
	char brief[100];        /* for a table */
	char text[NOTICE_TEXT]; /* how things are */
	char gap[NOTICE_TEXT];  /* why that is not enough; or "" */
	bool evident;           /* the text implies the gap */
	bool has_refuge;        /* of a failover: another host could run it */
	bool lossless; /* of a failover: it keeps every acknowledged write */
	bool works;    /* of a failover: it is automatic in spite of the gap */
	char fix[NOTICE_TEXT]; /* the words of the command for that; or "" */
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
const char *protection_schedule(char out[PROTECTION_SCHEDULE], int64_t every_ms,
    const char *at);

/* The name of a snapshot's volume that ties the VM to its host; or NULL. */
const char *
protection_tying_snapshot(const struct model *m, const struct vm *vm);
/* INT64_MAX: unknown. */
int64_t protection_snapshot_age_ms(const struct model *m, const struct vm *vm,
    const char *volume);
/* If it is tied by one that is older than a day: out, with a sentence. Else
 * NULL. */
const char *protection_snapshot_trouble(char out[NOTICE_TEXT],
    const struct model *m, const struct vm *vm);

#endif
