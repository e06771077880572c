/* Alarms about services, and about the monitoring itself. */
#include <stdio.h>

#include "core/alarms/alarm_priv.h"

/* An alarm lasts through a restart of its VM: only a good result ends it. */
static void
judge(struct alarms *a, const struct model *m, const struct service *s)
{
	char text[400];
	struct finding f = { .kind = ALARM_SERVICE,
		.level =
		    s->state == SERVICE_CRITICAL ? NOTE_ALARM : NOTE_WARNING,
		.host = service_host(m, s),
		.vm = service_vm(m, s),
		.service = s,
		.why = text,
		.truth = TRUTH_UNKNOWN };
	const char *why;

	if (service_is_orphan(m, s) ||
	    (f.vm != NULL && f.vm->state == VM_DORMANT) ||
	    (f.host != NULL &&
		(f.host->health != HOST_LIVE || host_kept_empty(f.host))))
		return;
	if (service_fails(s->state) &&
	    service_excuse(m, s, &why) == SERVICE_OK) {
		f.truth = TRUTH_YES;
		snprintf(text, sizeof text, "%s is %s%s: %s", s->check->name,
		    service_state_names[s->state],
		    service_is_stale(m, s) ? " (stale)" : "", s->output);
	}
	alarms_note(a, &f);
}

void
alarms_judge_services(struct alarms *a, const struct model *m)
{
	const struct services *all = services_of(m);
	const char *why = all->trouble;

	for (size_t i = 0; i < all->n; i++) {
		const struct service *s = all->by_id[i];

		if (s->state != SERVICE_OK)
			judge(a, m, s);
		if (why == NULL && service_is_stale(m, s) &&
		    !service_is_orphan(m, s))
			why = "check results are stale; is xendeck guard "
			      "running?";
	}
	if (why != NULL)
		alarms_note(a,
		    &(struct finding){
			ALARM_MONITORING, model_host(m, 0), .why = why });
}
