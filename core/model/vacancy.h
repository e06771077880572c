#ifndef CORE_MODEL_VACANCY_H
#define CORE_MODEL_VACANCY_H

#include "core/base/buf.h"
#include "core/model/notice.h"

/* The name of a deleted VM with exemptions is vacant until a job brings that VM
 * back, or gives the name to another one. A VM that has a vacant name was thus
 * defined by hand, and is not the deleted one. */

bool vacancy_is(const struct model *m, uint32_t cluster, const char *name);
/* Adds the changes of core/config/confedit.h that bring that VM's exemptions
 * back. */
void vacancy_put_exemptions(struct buf *changes, const struct model *m,
    uint32_t cluster, const char *name);
/* exemptions: those changes; NULL if the name is not vacant. */
void vacancy_note(const struct model *m, uint32_t cluster, const char *name,
    const char *exemptions, const struct notice_sink *to);

#endif
