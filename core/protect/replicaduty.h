#ifndef CORE_REPLICADUTY_H
#define CORE_REPLICADUTY_H

#include "core/model/hostfilter.h"
#include "core/model/replication.h"
#include "core/protect/gap.h"

/* Which replicas a VM should have, and whether it has them. It uses the hosts'
 * records, and the notices that other machines get as well. */

/* Whether the host has a copy, or a round to it was tried. */
bool
replicaduty_has_had(const struct model *m, const struct vm *vm, uint32_t host);

/* Whether guard keeps a replica on that host. */
bool
replicaduty_wants(const struct model *m, const struct vm *vm, uint32_t host);
/* The time until the next round is due, so that it ends before the replica is
 * `every` old. 0 or less if it is; INT64_MAX if guard keeps no replica there.
 */
int64_t
replicaduty_due_ms(const struct model *m, const struct vm *vm, uint32_t host);
bool
replicaduty_is_due(const struct model *m, const struct vm *vm, uint32_t host);
/* Whether it may as well begin beside another, and share that one's listing. */
bool replicaduty_is_nearly_due(const struct model *m, const struct vm *vm,
    uint32_t host);
/* Whether the last round went well, and the next only has to follow it. */
bool replicaduty_is_routine(const struct model *m, const struct vm *vm,
    uint32_t host);
/* Guard calls this before each attempt, so that retries can slow down. */
void replicaduty_note_attempt(const struct model *m, const struct vm *vm,
    uint32_t host, const struct notice_sink *to);

/* The time of that host's replica, by the wall clock; 0 if it has none. */
int64_t
replicaduty_time_ms(const struct model *m, const struct vm *vm, uint32_t host);
/* The age of that host's replica, or for MODEL_NONE of the newest. INT64_MAX:
 * there is none of the VM's present disks, or its age is unknown. */
int64_t
replicaduty_age_ms(const struct model *m, const struct vm *vm, uint32_t host);

/* The code in a NOTICE_REPLICA_TRIED whose host was away. */
#define REPLICADUTY_MISSED "unreachable"

/* Routine work that explains a missing or old replica: a move, a round that its
 * host has yet to report, and guard's first round after a host's return. */
bool replicaduty_is_moving(const struct model *m, const struct vm *vm);
bool replicaduty_is_unreported(const struct model *m, const struct vm *vm);
bool replicaduty_is_catching_up(const struct model *m, const struct vm *vm,
    uint32_t host);

/* Opens a gap if that host's replica, or for MODEL_NONE any, needs attention.
 */
void replicaduty_judge(struct gap *g, const struct model *m, uint32_t host);
/* Its part for a failed `replica test`; as gap_open. */
bool
replicaduty_judge_test(struct gap *g, const struct model *m, uint32_t host);
/* Its part for a replica from before a restore or rollback; as gap_open. */
bool
replicaduty_judge_rewind(struct gap *g, const struct model *m, uint32_t host);
/* That gap's sentence in out, if it is a problem; else NULL. */
const char *replicaduty_trouble(char out[NOTICE_TEXT], const struct model *m,
    const struct vm *vm, uint32_t host);

/* Whether any VM has a replica, or should have one. */
bool replicaduty_any(const struct model *m);

/* The host that has its disks, or else defines it; or no host's index. */
uint32_t replicaduty_source(const struct model *m, const struct vm *vm);
/* Whether another host has all of its disks. */
bool replicaduty_is_needless(const struct vm *vm, const struct model *m);
/* Whether that is so without a mirror, and any records are of former disks. A
 * move to shared storage leaves such records if it is interrupted. */
bool replicaduty_is_obsolete(const struct model *m, const struct vm *vm);
/* For such a VM: a host that defines it on outdated disks, and so needs the
 * records still; or MODEL_NONE. */
uint32_t replicaduty_host_behind(const struct model *m, const struct vm *vm);

/* Any other host neither has a copy of the VM, nor is to get one. */
struct hostfilter replicaduty_hosts(const struct model *m, const struct vm *vm);

#endif
