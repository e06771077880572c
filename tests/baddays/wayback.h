#ifndef TESTS_BADDAYS_WAYBACK_H
#define TESTS_BADDAYS_WAYBACK_H

#include <stdbool.h>

#include "core/base/prng.h"

/* The commands that give a VM other disks. Each checks the bytes on which the
 * VM runs afterwards. */

/* Whether both hosts are up, and neither pool is short. */
bool wayback_is_calm(void);
/* Whether the VM's last rewind has returned an infected state, as it was told.
 */
bool wayback_is_misled(int vm);
/* Starts it, unless it runs. */
void wayback_start(int vm);

/* To any point of its list, by name or by time, or to its newest backup. */
void wayback_wander(int vm, struct prng *r);
/* To that point or time. It must succeed on a calm day, unless a backup has
 * decayed. */
void wayback_follow(int vm, const char *point);
/* To the newest good state, as in "After ransomware" of recovery.md. */
void wayback_recover(int vm);
/* Deletes it, calls `meanwhile`, and brings it back. */
void wayback_delete(int vm, struct prng *r, void (*meanwhile)(void));
/* The host loses power, and its VMs fail over. */
void wayback_fail_over(int host);

#endif
