#ifndef CORE_PAUSESTATE_H
#define CORE_PAUSESTATE_H

#include "core/model/notice.h"

/* For how long a VM has been paused. Xen does not record that, so guard keeps a
 * NOTICE_VM_PAUSED that names the domain, and is dated at the pause. */

/* No job needs a pause that long. */
enum { PAUSESTATE_LIMIT_MS = 3600000 };

/* Writes or withdraws the VM's notice, by its host's last report. */
void pausestate_follow(const struct model *m, const struct vm *vm,
    const struct notice_sink *to);
/* Whether the VM should run, and has been paused for the limit or longer. */
bool pausestate_is_overdue(const struct model *m, const struct vm *vm);
/* Whether a job has made its domain, and has ended or died before the unpause.
 */
bool pausestate_is_abandoned(const struct model *m, const struct vm *vm);

#endif
