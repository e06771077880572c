/* A failover of the scene's host beta, as another process sees it. */
#include "tests/lib/scene_failure.h"

#include <stdio.h>

#include "core/alarms/incident_review.h"
#include "tests/lib/world.h"

void
scene_notice(struct scene *s, enum notice_kind kind, const char *name,
    const char *text)
{
	const struct notice n = notice_now(s->model, kind, 0, name, text);

	notice_apply(s->model, &n);
}

static void
review(struct scene *s)
{
	incident_review(&(struct incident_review){
	    s->model, 0, .to = { world_put_in_model, s->model } });
	scene_pass(s, 2, SCENE_SURVIVORS);
}

void
scene_fail(struct scene *s)
{
	s->conf.clusters[0].on_host_down = ON_AUTO;
	notice_follow(s->model);
	scene_define_all(s);
	scene_pass(s, 1, 0xf);
	scene_link(s, BETA, LINK_DOWN, "no route to host", NULL);
	scene_pass(s, 35, SCENE_SURVIVORS);
	scene_notice(s, NOTICE_GUARD, "", "");
	scene_notice(s, NOTICE_FENCED, "beta", "off");
	scene_notice(s, NOTICE_DOWN, "beta", NOTICE_OFF);
	review(s);
}

void
scene_restart(struct scene *s, const char *name)
{
	const struct obs_dom *old = scene_find(s, BETA, name);
	char replica_ms[32];

	snprintf(replica_ms, sizeof replica_ms, "%lld",
	    (long long)s->wall_ms - 600000);
	scene_notice(s, NOTICE_PROMOTED, name, replica_ms);
	model_swear(s->model, BETA, name, s->wall_ms);
	scene_dom(s, GAMMA, 30 + old->domid, 0, name)->uuid = old->uuid;
	scene_pass(s, 1, SCENE_SURVIVORS);
	review(s);
}

void
scene_restart_all(struct scene *s)
{
	for (size_t i = 1; i < s->obs[BETA].ndoms; i++)
		scene_restart(s, s->obs[BETA].doms[i].name);
}

void
scene_acknowledge(struct scene *s)
{
	alarms_ack_all(s->alarms, "anna", s->now, s->wall_ms);
	scene_notice(s, NOTICE_INCIDENT_ACK,
	    alarms_incidents(s->alarms)->v[0].id, "anna");
	scene_pass(s, 2, SCENE_SURVIVORS);
}
