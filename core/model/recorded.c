/* The model's place for guard's recorded loads. They stay out of its own
 * histories, from which the planner and the alarms read the present. */
#include "core/model/recorded.h"

#include "core/model/model_priv.h"

void
recorded_attach(struct model *m, const struct recorded *r)
{
	m->recorded = r;
}

const struct recorded *
recorded_of(const struct model *m)
{
	return m->recorded;
}
