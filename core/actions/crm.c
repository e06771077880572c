/* A routed request keeps its operation, so the job engine checks it and
 * verifies its result as for xl. Only its command differs. */
#include "core/actions/crm.h"

#include "core/base/mem.h"
#include "core/commands/command.h"

bool
crm_route(struct request *r, const struct model *m)
{
	static const char *const ops[REQ_OPS] = { [REQ_START] = "start",
		[REQ_SHUTDOWN] = "stop",
		[REQ_MIGRATE] = "migrate" };
	const char *id, *node;
	uint32_t via;

	if (!pacemaker_is_declared(m, r->cluster) || ops[r->op] == NULL ||
	    (r->flags & (REQUEST_PAUSED | REQUEST_CARRIED)) != 0)
		return false;
	via = pacemaker_host(m, r->cluster);
	id = pacemaker_managed(m, via, r->name);
	node = pacemaker_node(m, via, r->op == REQ_MIGRATE ? r->to : r->host);
	if (id == NULL || node == NULL)
		return false;
	r->flags |= REQUEST_PACEMAKER;
	x_free(r->arg2);
	r->arg2 = x_asprintf("%s %s %s", ops[r->op], id,
	    r->op == REQ_SHUTDOWN ? "" : node);
	return true;
}

int
crm_add(struct plan *p, const struct model *m, uint32_t via, const char *op,
    const char *resource, uint32_t host, struct err *err)
{
	const char *node =
	    host != MODEL_NONE ? pacemaker_node(m, via, host) : "";
	struct command c;
	struct request r;

	if (node == NULL)
		return err_set(err, ERR_FAILED, "%s is not a node of Pacemaker",
		    model_host(m, host)->name);
	request_init(&r, REQ_PACEMAKER);
	r.host = via;
	r.cluster = model_host(m, via)->cluster;
	r.arg2 = x_asprintf("%s%s%s%s%s", op, resource != NULL ? " " : "",
	    resource != NULL ? resource : "", *node != '\0' ? " " : "", node);
	r.arg = x_asprintf("run pacemaker %s", r.arg2);
	if (command_build(&c, model_conf(m), &r, err) != 0) {
		request_free(&r);
		return -1;
	}
	command_free(&c);
	if (p->title == NULL)
		p->title = x_strdup(r.arg);
	plan_add(p, &r, NULL);
	return 0;
}

int
crm_maintain(struct plan *p, const struct model *m, struct err *err)
{
	uint32_t cluster = model_host(m, p->mark.host)->cluster, via,
		 last = (uint32_t)p->n;

	if (!p->mark.set || !pacemaker_is_declared(m, cluster))
		return 0;
	if ((via = pacemaker_usable(m, cluster, err)) == MODEL_NONE ||
	    crm_add(p, m, via, p->mark.empty ? "standby" : "online", NULL,
		p->mark.host, err) != 0)
		return -1;
	if (!p->mark.empty)
		plan_lead(p);
	for (uint32_t i = 0; p->mark.empty && i < last; i++)
		plan_after(p, last, i);
	return 0;
}
