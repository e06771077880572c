/* A simulated service works once its VM has booted. In the demo, the last
 * check also fails for a minute in every five. */
#include "backends/sim/simchecks.h"

#include "backends/sim/simworld.h"
#include "core/base/mem.h"
#include "core/model/services.h"

struct simchecks {
	struct backend base;
	struct model *model;
	struct mono due;
	unsigned seconds;
	const struct conf_check *flaky; /* never one that the user adds */
};

static void
fill(struct model *m, const struct conf_check *failing)
{
	services_discover(m);
	for (size_t i = 0; i < services_of(m)->n; i++) {
		const struct service *s = services_of(m)->by_id[i];
		struct span r = service_span(m, s);
		enum service_state state = service_excuse(m, s, &r.text);

		if (state == SERVICE_OK) {
			if (s->check == failing)
				state = SERVICE_CRITICAL;
			r.text = state == SERVICE_OK ?
			    "answers (simulated)" :
			    "connection refused (simulated)";
		}
		r.state = service_state_names[state];
		r.seen_ms = model_wall_ms(m);
		if (state != s->state)
			r.since_ms = r.seen_ms;
		services_apply(m, &r);
	}
}

void
simchecks_fill(struct model *m)
{
	fill(m, NULL);
}

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	(void)ps;
	(void)now;
	mono_lower(deadline, ((struct simchecks *)b)->due);
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct simchecks *c = (struct simchecks *)b;

	(void)ps;
	(void)wall_ms;
	if (!mono_reached(c->due, now))
		return;
	c->due = mono_add_ms(now, 1000);
	fill(c->model, c->seconds++ / 60 % 5 == 3 ? c->flaky : NULL);
}

static void
free_checks(struct backend *b)
{
	x_free(b);
}

struct backend *
simchecks_new(struct model *m)
{
	static const struct backend_ops ops = { .name = "simchecks",
		.prepoll = prepoll,
		.postpoll = postpoll,
		.free = free_checks };
	const struct conf *conf = model_conf(m);
	struct simchecks *c = x_malloc(sizeof *c);

	*c = (struct simchecks){ { &ops }, .model = m };
	if (conf->nchecks > 0 && !conf->rehearsal && !simworld_is_quiet())
		c->flaky = &conf->checks[conf->nchecks - 1];
	return &c->base;
}
