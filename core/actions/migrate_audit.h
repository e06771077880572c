#ifndef CORE_MIGRATE_AUDIT_H
#define CORE_MIGRATE_AUDIT_H

#include "core/actions/migrate.h"

/* Parts of the migration preflight, for checks without a migration. A dormant
 * VM is checked by its definition. */

/* Adds the probes of a VM's disks, bridges and boot files to lines, by host. */
void migrate_audit_ask(struct buf *lines, const struct model *m,
    const struct vm *vm, uint32_t to);
/* Puts the findings into t->here. Free t with migrate_targets_free. */
void migrate_audit(struct migrate_targets *t, const struct model *m,
    const struct probes *probes, const struct vm *vm, uint32_t to);

struct migrate_login {
	const char *address;
	char probe[PROBE_ARG_MAX]; /* the argument of PROBE_SSH */
};

/* How other hosts log in to this one. */
struct migrate_login
migrate_audit_login(const struct model *m, const struct host *to);

#endif
