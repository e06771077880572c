/* While the host is listed, its peers can log in to it. So guard does not take
 * it for dead, and an interrupted command can be run again. */
#include "core/hosts/haleave.h"

#include "core/commands/task.h"
#include "core/hosts/hostentry.h"
#include "core/hosts/leaving.h"
#include "core/model/hostoff.h"
#include "core/protect/remedy.h"

static bool
is_live_peer(const struct host *peer, const struct host *h)
{
	return peer != h && peer->cluster == h->cluster &&
	    peer->health == HOST_LIVE;
}

int
haleave_check(const struct host *h, const struct model *m, struct err *err)
{
	size_t nodes = 0, live = 0;

	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		nodes += model_host(m, i)->cluster == h->cluster;
		live += is_live_peer(model_host(m, i), h);
	}
	if (nodes <= 2)
		return err_set(err, ERR_REFUSED,
		    "HA needs two hosts. First run on a host: xendeck ha "
		    "disable");
	if (h->health != HOST_LIVE && !hostoff_is(m, h))
		return remedy_refuse(err, remedy_for_unproven(m, h), m,
		    "%s may only be rebooting; first", h->name);
	/* A running host still counts between its stop and the reload. */
	if (2 * live <= (h->health == HOST_LIVE ? nodes : nodes - 1))
		return err_set(err, ERR_REFUSED,
		    "without %s, too few hosts run for quorum. Power the "
		    "others on first",
		    h->name);
	return 0;
}

const char *
haleave_hand_over(struct plan *p, const struct host *h, const struct model *m)
{
	const char *peer = "";
	struct task t;

	for (uint32_t i = 0; i < model_nhosts(m) && peer[0] == '\0'; i++)
		if (is_live_peer(model_host(m, i), h))
			peer = model_host(m, i)->name;
	task_init(&t, p, model_conf(m), h->id);
	STEP_PUT(&t.args, .part = "hand-over", .peer = peer);
	task_step(&t, TASK_PREPARE, TASKSTEP_HA_SETUP,
	    "let %s take guard over, then remove this host", peer);
	task_add(p, &t, "hand %s over", h->name);
	return peer;
}

static void
add_revocations(struct task *t, const struct host *h, const struct model *m,
    const char *file)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct task_step *s;

		if (!is_live_peer(model_host(m, i), h))
			continue;
		s = task_step(t, TASK_PREPARE, TASKSTEP_HOST_REVOKE,
		    "remove %s from root's %s", h->name, file);
		s->host = i;
		STEP_PUT(&s->args, .peers = ONE_TEXT(h->name),
		    .server.only = file);
	}
}

void
haleave_begin(struct plan *p, const struct host *h, const struct model *m)
{
	struct task_step *s;
	struct task t;

	task_init(&t, p, model_conf(m), h->id);
	s = task_step(&t, TASK_PREPARE, TASKSTEP_HA_SETUP,
	    "take it out of Corosync and Pacemaker");
	STEP_PUT(&s->args, .part = "part");
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->health != HOST_LIVE)
			STEP_PUT(&s->args,
			    .server.down = ONE_TEXT(model_host(m, i)->name));
	add_revocations(&t, h, m, "authorized_keys");
	task_add(p, &t, "remove the host %s", h->name);
}

void
haleave_end(struct plan *p, const struct host *h, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	struct conf_host route = conf->hosts[h->id];
	size_t before = p->n;
	struct buf entry = BUF_INIT(BUF_UNLIMITED);
	struct task t;

	route.nfences = 0;
	hostentry_add(&entry, conf->clusters[h->cluster].name, &route);
	task_init(&t, p, conf, h->id);
	STEP_PUT(&t.args, .new_hosts = entry.p);
	if (h->health == HOST_LIVE) {
		struct task_step *s =
		    task_step(&t, TASK_PREPARE, TASKSTEP_HA_SETUP,
			"delete the cluster's settings, passwords and keys");

		STEP_PUT(&s->args, .part = "purge");
	}
	add_revocations(&t, h, m, "known_hosts");
	task_add(p, &t, "remove the host %s", h->name);
	plan_require(p, before);
	buf_free(&entry);
}
