#ifndef CORE_ASIDENAME_H
#define CORE_ASIDENAME_H

#include <stdbool.h>
#include <stddef.h>

/* The names of the volumes that hold an earlier state of a VM's disk NAME:
 *
 *	deleted.VM-WORD[N].TIME..NAME
 *	deleted.VM-moved[N]..NAME     up to 0.5.0
 *	deleted.VM..NAME              up to 0.5.0: see core/model/former.h
 *	deleted.VM-undone[N]..NAME    up to 0.4.0, as is VM-lost
 *	replaced.XXXXXX..NAME         up to 0.4.0, from a restore
 *
 * VM-WORD[N] is the label that commands take. N counts from 2. TIME is in UTC,
 * as in 20260131T020000Z. VM is the name at that time. Where space is short, it
 * is cut and ends with a hash of the whole name. */

enum aside_cause {
	ASIDE_RESTORE,  /* the WORD is "replaced" */
	ASIDE_ROLLBACK, /* "undone" */
	ASIDE_REWIND,   /* "rewound": a return to another such state */
	ASIDE_FAILOVER, /* "lost": also from replica choose */
	/* "differed": the other copy, when a comparison found a difference that
	 * no write explains. It lies on the host of the replica or mirror. */
	ASIDE_DIFFERENCE,
	ASIDE_DELETE,  /* "deleted" */
	ASIDE_REPLICA, /* "replica": that of a deleted VM, as of its last round
			*/
	ASIDE_MOVE,    /* "moved": to another pool or host */
	ASIDE_CAUSES,
};

enum {
	ASIDENAME_TIME = sizeof "20260131T020000Z",
	ASIDENAME_VM = 48, /* the most that a label has of a VM's name */
	ASIDENAME_LABEL = ASIDENAME_VM + 24,
};

struct asidename {
	enum aside_cause cause;
	char label[ASIDENAME_LABEL]; /* or "replaced.XXXXXX" */
	size_t vm_length;            /* of VM in the label; 0: it has none */
	char time[ASIDENAME_TIME];   /* or "" */
	const char *disk;            /* NAME, within the volume's name */
};

/* False for any other name. */
bool asidename_read(struct asidename *n, const char *name);
/* Whether its label was made for a VM of that name. */
bool asidename_is_for(const struct asidename *n, const char *vm);
/* Whether `delete` has set it aside. */
bool asidename_is_deleted(const struct asidename *n);
/* Whether that is its label, or would be if VM were not cut. */
bool asidename_is_called(const struct asidename *n, const char *label);

/* Whether `typed` is that volume's name, or the one that it would have without
 * its TIME, as scripts for 0.4.0 know it. Both may be paths. */
bool asidename_is_volume(const char *name, const char *typed);

/* Whether two texts differ at most in the TIME of such names. */
bool asidename_same_but_for_time(const char *a, const char *b);

/* Writes a label, whose VM counts at most `room` in asidename_length. */
void asidename_label(char out[ASIDENAME_LABEL], const char *vm, size_t room,
    enum aside_cause cause, unsigned number);
/* The length of a name for the device mapper, which doubles each dash. */
size_t asidename_length(const char *name);

/* The length of LABEL in any "KIND.LABEL..NAME", without a TIME; else 0. */
size_t asidename_label_length(const char *name);

#endif
