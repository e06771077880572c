/* Doctor's list of the names in the configuration that match nothing. */
#include "core/doctor/doctor.h"
#include "core/model/unmatched.h"

static void
report(void *arg, const char *key, const char *word)
{
	static const struct fault fault = { TOPIC_DEFINITIONS, GRADE_HINT,
		"If it is a mistake, correct it with `xendeck config set`." };
	struct doctor *d = arg;

	findings_check(&d->found, true, &fault, key, "\"%s\" matches nothing",
	    word);
}

void
doctor_rules(struct doctor *d)
{
	/* A host that has not answered may have the VM. */
	FOR_EACH_HOST (h, d->m)
		if (h->health != HOST_LIVE)
			return;
	unmatched_each(model_conf(d->m), d->m, report, d);
}
