/* The differences that steps have found, as notices. A copy that was set aside
 * outlives the journal, and raises the alarm again at the next comparison. */
#include "core/jobs/jobs_difference.h"

#include <string.h>

#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/commands/task.h"
#include "core/model/asidename.h"
#include "core/model/difference.h"
#include "core/model/inventory.h"

struct search {
	const struct model *m;
	const char *vm;
	struct asidename newest; /* its time is "" until one is found */
};

static bool
read_differed(struct asidename *n, const char *volume)
{
	return asidename_read(n, volume) && n->cause == ASIDE_DIFFERENCE;
}

/* Looks for copies of the disk that has that path on the host. */
static void
search_beside(struct search *s, const char *host, const char *disk)
{
	const uint32_t id = conf_find_host(model_conf(s->m), host);
	char path[DISK_PATH_MAX];
	struct asidename n;

	if (id == CONF_NO_HOST)
		return;
	FOR_EACH_KIN (v, inventory_of(s->m), id, str_base_name(disk))
		if (read_differed(&n, v->name) &&
		    strcmp(n.time, s->newest.time) > 0 &&
		    (asidename_is_for(&n, s->vm) ||
			str_same(inventory_path_as(path, v, n.disk), disk)))
			s->newest = n;
}

/* After a failover, the copy is on the VM's own host. */
static void
recall(const struct request *r, const struct stepargs *a, const struct model *m,
    const struct notice_sink *to)
{
	struct search s = { .m = m, .vm = a->vm };
	const char *host = model_host(m, r->host)->name;
	struct difference d;

	for (size_t i = 0; i < a->replica.disks.n; i++) {
		search_beside(&s, host, a->replica.disks.v[i].path);
		search_beside(&s, a->target, a->replica.disks.v[i].name);
	}
	for (size_t i = 0; i < a->disks.n; i++) {
		search_beside(&s, host, a->disks.v[i]);
		search_beside(&s, a->peer, a->disks.v[i]);
	}
	if (s.newest.time[0] == '\0')
		return;
	d = difference_new(DIFFERENCE_EARLIER,
	    utc_parse_ms(s.newest.time) / 1000, NULL, NULL, NULL);
	d.point = s.newest.label;
	difference_put(m, r->cluster, a->vm, d, to);
}

void
jobs_difference_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	const enum taskstep_id id = taskstep_of(r)->id;
	const bool compares =
	    id == TASKSTEP_REPLICATE || id == TASKSTEP_MIRROR_VERIFY;
	struct arena mem = { NULL };
	struct difference d;
	struct asidename n;
	struct stepargs a;

	if (e->record != RECORD_OUTCOME ||
	    r->cluster >= model_conf(m)->nclusters ||
	    (s->difference == NULL && !compares && id != TASKSTEP_REMOVE))
		return;
	a = stepcodec_read(&mem, r->body);
	if (s->difference != NULL && difference_parse(&d, s->difference))
		difference_put(m, r->cluster, a.vm, d, to);
	else if (compares)
		recall(r, &a, m, to);
	else if (s->result == STEP_DONE &&
	    read_differed(&n, str_base_name(a.path)))
		difference_forget_point(m, r->cluster, n.label, to);
	arena_free(&mem);
}
