#ifndef CORE_CONF_RULES_H
#define CORE_CONF_RULES_H

#include "core/config/conf.h"
#include "core/config/conf_errors.h"
#include "core/validate/conf_names.h"
#include "core/config/reach.h"

/* Whether the rules for VMs and groups can be kept at all: what they name is
 * there, and none says the opposite of another. Each complaint names the places
 * of both. */

struct conf_rules {
	const struct conf *conf;
	struct conf_errors *errs;
	const struct conf_names *clusters, *hosts, *sim_vms;
	struct reach *all; /* of all clusters' hosts */
};

void conf_check_vms(const struct conf_rules *k);
void conf_check_groups(const struct conf_rules *k);

/* Whether an earlier fault of the simulator gives that name to a VM. */
bool conf_sim_renames_to(const struct conf_sim *sim, const char *name);

/* Complains of a VM's name that none of the simulated ones has, where there are
 * no others. */
void conf_check_vm_name(const struct conf_rules *k, const char *name,
    const char *cluster, const char *file, int line, const char *who);

#endif
