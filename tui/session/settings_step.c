/* A change of settings as one step of a larger job. */
#include "tui/session/settings_step.h"

#include "core/base/mem.h"
#include "tui/session/settings.h"

/* The step that saves settings; or NULL. */
static struct request *
find_saving(struct plan *p)
{
	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_CONFIGURE)
			return &p->steps[i].req;
	return NULL;
}

int
settings_step_add(struct plan *p, const char *changes, uint32_t host,
    const struct model *m, struct err *err)
{
	struct verb_result *saving = x_calloc(1, sizeof *saving);
	struct request *own = find_saving(p), *r;
	char *all = x_asprintf("%s%s", changes, own != NULL ? own->body : "");
	int rc;

	plan_init(&saving->plan);
	rc = settings_plan(saving, all, host, m, err);
	if (rc == 0 && saving->incomplete)
		rc = err_set(err, ERR_REFUSED, "%s", saving->warning);
	r = rc == 0 ? find_saving(&saving->plan) : NULL;
	if (rc == 0 && own != NULL) {
		x_replace(&own->body, r != NULL ? r->body : all);
	} else if (r != NULL) {
		plan_add(p, r, NULL);
		request_init(r, REQ_NONE);
	}
	x_free(all);
	plan_free(&saving->plan);
	x_free(saving);
	return rc;
}

int
settings_step_lead(struct plan *p, const char *changes, uint32_t host,
    const struct model *m, struct err *err)
{
	const size_t n = p->n;
	int rc = settings_step_add(p, changes, host, m, err);

	if (p->n > n)
		plan_lead(p);
	return rc;
}
