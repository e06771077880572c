#ifndef CORE_CIB_H
#define CORE_CIB_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* xendeck's rules as a <configuration> for Pacemaker to merge. Its ids begin
 * with "xd-". A VM that has another resource already gets only constraints. */
struct cib {
	struct buf xml;
	struct buf
	    notes; /* a line for each rule that Pacemaker cannot express */
	struct buf removals; /* "remove ID" for each VM that no longer exists */
};

/* Works without Pacemaker too. Free it in any case. */
int cib_export(struct cib *out, const struct model *m, uint32_t cluster,
    struct err *err);
void cib_free(struct cib *c);
/* What pacemaker.sh reads for diff and apply; to be freed. */
char *cib_input(const struct cib *c);

/* The resource agent ocf:xendeck:xenvm; to be freed. */
char *cib_agent(void);

#endif
