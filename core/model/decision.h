#ifndef CORE_DECISION_H
#define CORE_DECISION_H

#include "core/model/notice.h"

/* Each decision of an operator gets a stamp: a NOTICE_DECIDED by the name
 * "KIND\tNAME" of its notice, or "maintenance\tHOST". The stamp outlives a
 * withdrawal. When two journals meet, the higher stamp wins: see
 * backends/journal/journal_absorb.sql. */

/* Whether writing n would be a new decision. Ask before the model has it. */
bool decision_is_new(const struct model *m, const struct notice *n);
void decision_stamp(const struct model *m, const struct notice *n,
    const struct notice_sink *to);
void decision_stamp_maintenance(const struct model *m, uint32_t host,
    const struct notice_sink *to);

#endif
