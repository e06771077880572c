/* pacemaker status: its rows of core/protect/health.h. */
#include <stdio.h>

#include "core/model/pacemaker.h"
#include "core/protect/health.h"
#include "tui/cmd/host/health.h"

static void
list_pacemaker(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "cluster", "item", "state",
		"detail", NULL };
	struct err err;

	(void)call;
	out->columns = columns;
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++) {
		uint32_t via = pacemaker_host(m, i);

		if (via != MODEL_NONE)
			verb_health_add_rows(out, m, model_host(m, via),
			    model_conf(m)->clusters[i].name,
			    HEALTH_OF_PACEMAKER);
		else if (pacemaker_check_unmanaged(m, i, "", &err) != 0 ||
		    (pacemaker_has_guard(m, i) &&
			pacemaker_unknown(m, i, &err) != 0))
			snprintf(out->note, sizeof out->note, "%.399s",
			    err.msg);
	}
	if (out->n == 0 && out->note[0] == '\0')
		snprintf(out->note, sizeof out->note,
		    "no reachable host runs Pacemaker");
}

const struct verb verb_pacemaker_status = {
	.name = "pacemaker status",
	.also = ALSO("pacemaker list"),
	.title = "Show Pacemaker's state",
	.help = "show Pacemaker's quorum, nodes and resources",
	.examples = "pacemaker status",
	.list = list_pacemaker,
	.subjects = FOR_CLUSTER,
	.rare = true,
};
