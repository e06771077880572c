/* checks: the services view. */
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/services.h"
#include "tui/call/call.h"
#include "tui/session/historyin.h"
#include "tui/session/session.h"

static const char *
group_of(const struct service *s)
{
	return s->check->group != NULL ? s->check->group : "-";
}

static int
by_group(const void *x, const void *y)
{
	const struct service *a = *(const struct service *const *)x,
			     *b = *(const struct service *const *)y;
	int order = strcmp(group_of(a), group_of(b));

	if (order == 0)
		order = strcmp(a->subject, b->subject);
	return order != 0 ? order : (int)a->id - (int)b->id;
}

static bool
is_meant(const struct service *s, const struct words *names)
{
	for (size_t i = 0; i < names->n; i++)
		if (fnmatch(names->v[i], group_of(s), 0) == 0 ||
		    fnmatch(names->v[i], s->subject, 0) == 0 ||
		    fnmatch(names->v[i], s->check->name, 0) == 0)
			return true;
	return names->n == 0;
}

static void
add_row(struct listing *out, const struct model *m, const struct service *s)
{
	bool stale = service_is_stale(m, s);

	listing_row(out);
	listing_alert(out, stale || service_fails(s->state));
	listing_text(out, group_of(s));
	listing_text(out, s->subject);
	listing_text(out, s->check->name);
	listing_text(out, service_word(m, s));
	listing_duration(out,
	    s->seen_ms == 0 ?
		-1 :
		model_wall_ms(m) - (stale ? s->seen_ms : s->since_ms));
	listing_text(out,
	    s->seen_ms == 0 ? "no result yet; is xendeck guard running?" :
			      s->output);
	listing_text(out, model_conf(m)->clusters[s->cluster].name);
	listing_text(out, s->perfdata);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "group", "subject", "check",
		"state", "for", "output", "cluster", "perfdata", NULL };
	static const struct listing_key keys[] = { { 'n', "New check",
						       "check add" },
		{ 'm', "Mail", "notify add" }, { .key = 0 } };
	const struct services *all = services_of(m);
	const struct service **v =
	    x_copyarray(all->by_id, all->n, sizeof(struct service *));

	out->columns = columns;
	out->keys = keys;
	out->shown = 6;
	if (all->trouble != NULL)
		snprintf(out->note, sizeof out->note, "%s", all->trouble);
	if (all->n > 0)
		qsort(v, all->n, sizeof(struct service *), by_group);
	for (size_t i = 0; i < all->n; i++)
		if (is_meant(v[i], &call->args) &&
		    (!service_is_orphan(m, v[i]) || !service_is_stale(m, v[i])))
			add_row(out, m, v[i]);
	x_free(v);
}

static void
prepare(struct session *s, const struct verb_call *call)
{
	(void)call;
	historyin_read(s->model);
}

const struct verb verb_checks = {
	.name = "checks",
	.verb = "list",
	.title = "List the service checks",
	.operands = { { "VM|HOST|GROUP|CHECK",
	    .type = IS_VM | IS_HOST | IS_GROUP | IS_SEVERAL | IS_REPEATED |
		IS_OPTIONAL } },
	.help = "show service checks, by group, VM, host or check",
	.callings = "services, health checks",
	.examples = "checks\n"
		    "checks web1",
	.list = list,
	.prepare = prepare,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
};
