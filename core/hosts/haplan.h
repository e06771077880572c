#ifndef CORE_HAPLAN_H
#define CORE_HAPLAN_H

#include "core/commands/plan.h"
#include "core/hosts/hastack.h"
#include "core/hosts/programs.h"
#include "core/model/model.h"

/* The plans of ha enable and ha disable. The model has the configuration as it
 * will be afterwards. */

struct haplan {
	struct hastack stack;
	const char *draft; /* the changes that are not saved yet */
	bool was_enabled;  /* by this machine's configuration */
	bool replace;      /* the hosts' settings, even if they have changed */
	bool manual;       /* a host may lack a fence device */
	const struct programs *programs; /* with their ways chosen */
	const struct conf *theirs; /* the hosts' settings; it may be empty */
	struct buf warnings;       /* lines */
};

/* Each node has passed hastack_check. */
int haplan_enable(struct plan *p, struct haplan *h, const struct model *m,
    struct err *err);
/* It leaves out a node without a survey. */
int haplan_disable(struct plan *p, struct haplan *h, struct err *err);

/* For host add: whether a running cluster lacks one of the hosts; whether it
 * can take them; and the steps for that, after all that the plan has. */
bool haplan_has_joiners(const struct hastack *s);
int haplan_check_join(const struct hastack *s, struct err *err);
/* Whether haplan_join sets xendeck up on that node. */
bool haplan_join_installs(const struct hastack *s, size_t node);
void haplan_join(struct plan *p, struct haplan *h);

/* Whether HA was enabled elsewhere, with settings that this machine lacks. They
 * stay, and this machine only learns to forward its commands. */
bool haplan_adopts(const struct haplan *h);

#endif
