#ifndef CORE_REMOVAL_H
#define CORE_REMOVAL_H

#include "core/model/notice.h"

/* A removal is any way in which xendeck lets go of backups, other than the
 * routine pruning. An intruder would do the same, so each raises an alarm.
 *
 * Steps report the repository's last one, whichever machine has made it, as
 * "SECONDS REPOSITORY in STORE". That is also the name of its notices. */

/* Steps report it for as long as a server has a dated copy from before. */
#define REMOVAL_REPORTED_MS (INT64_C(15) * 86400000)
/* Its acknowledgement outlasts that, also between clocks that differ. */
#define REMOVAL_ACK_MS (3 * REMOVAL_REPORTED_MS)

/* Notes a step's report, unless it is malformed or known. */
void removal_put(const struct model *m, uint32_t cluster, const char *report,
    const struct notice_sink *to);
/* Whether somebody has acknowledged that NOTICE_REMOVAL. */
bool removal_is_acked(const struct model *m, const struct notice *n);
/* Returns "REPOSITORY in STORE" of a report, and its time; or NULL. */
const char *removal_read(int64_t *at_s, const char *report);

#endif
