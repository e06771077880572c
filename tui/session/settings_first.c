/* A change of settings that the rest of a job depends on. */
#include "tui/session/settings_first.h"

#include "core/base/mem.h"
#include "tui/session/settings.h"

int
settings_first_plan(struct plan *p, const char *changes, uint32_t host,
    const struct model *m, struct err *err)
{
	struct verb_result *saving = x_calloc(1, sizeof *saving);
	int rc;

	plan_init(&saving->plan);
	rc = settings_plan(saving, changes, host, m, err);
	if (rc == 0 && saving->incomplete)
		rc = err_set(err, ERR_REFUSED, "%s", saving->warning);
	if (rc == 0 && saving->plan.n > 0) {
		struct request *r = &saving->plan.steps[saving->plan.n - 1].req;

		plan_add(p, r, NULL);
		request_init(r, REQ_NONE);
		plan_lead(p);
	}
	plan_free(&saving->plan);
	x_free(saving);
	return rc;
}
