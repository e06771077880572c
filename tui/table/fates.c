/* What became of an incident's VMs, as rows that are ticked off. */
#include "tui/table/fates.h"

#include <stdio.h>

const struct incident *
fates_first(const struct alarms *a)
{
	const struct incidents *all = alarms_incidents(a);

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].acked_by == NULL)
			return &all->v[i];
	return NULL;
}

enum style
fates_style(const struct incident *i)
{
	return i->repaired ? STYLE_NORMAL : STYLE_HIGH;
}

void
fates_list(struct checklist *l, const struct incident *i, const struct model *m)
{
	static const struct {
		enum tick_state state;
		const char *words;
		bool has_host;
	} looks[FATES] = {
		[FATE_DOWN] = { TICK_FAILED, "is DOWN", false },
		[FATE_WAITING] = { TICK_WAITING, "will start", true },
		[FATE_STARTING] = { TICK_RUNNING, "starts", true },
		[FATE_RUNNING] = { TICK_DONE, "restarted", true },
		[FATE_STOPPED] = { TICK_SKIPPED, "was stopped", false },
	};

	for (size_t k = 0; k < i->nvms; k++) {
		const struct incident_vm *v = &i->vms[k];
		bool has_host = looks[v->fate].has_host && v->to[0] != '\0';
		bool is_down = v->fate == FATE_DOWN;
		char text[INCIDENT_TEXT], loss[INCIDENT_TEXT];

		snprintf(text, sizeof text, "%s%s%s", looks[v->fate].words,
		    has_host ? " on " : "", has_host ? v->to : "");
		checklist_add(l,
		    (struct tick){ looks[v->fate].state, v->name, text,
			is_down ? v->why : incident_vm_loss(loss, v, m),
			.warns = is_down || v->loss != LOSS_NONE });
	}
}
