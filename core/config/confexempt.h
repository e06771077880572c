#ifndef CORE_CONFIG_CONFEXEMPT_H
#define CORE_CONFIG_CONFEXEMPT_H

#include "core/config/confedit.h"

/* An exemption is a setting by which a rule for just one name switches a
 * protection off: the schedule, the backup of a disk, the replica, or the care
 * for a domain controller. It was decided for one VM's data. */

/* Adds the changes that end those of that name. With is_elsewhere, another
 * cluster has such a VM, and keeps the rules that it shares. */
void confexempt_put_end(struct buf *changes, const struct conf *c,
    uint32_t cluster, const char *name, bool is_elsewhere);
/* Adds the changes that bring them back after that. */
void confexempt_put_return(struct buf *changes, const struct conf *c,
    uint32_t cluster, const char *name);
bool confexempt_any(const struct conf *c, uint32_t cluster, const char *name);

#endif
