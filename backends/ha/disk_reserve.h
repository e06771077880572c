#ifndef BACKENDS_HARESERVE_H
#define BACKENDS_HARESERVE_H

/* Keeps a reserve on each disk that a failover writes to, and reports their
 * state to health.sh. Tests set UPDATE_ROOT. */
_Noreturn void hareserve_keep(void);

#endif
