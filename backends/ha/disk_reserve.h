#ifndef BACKENDS_HA_DISK_RESERVE_H
#define BACKENDS_HA_DISK_RESERVE_H

/* Keeps a reserve on each disk that a failover writes to, and reports their
 * state to health.sh. Tests set UPDATE_ROOT. */
_Noreturn void disk_reserve_keep(void);

#endif
