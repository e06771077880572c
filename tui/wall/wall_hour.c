/* The hosts' last hour, for their tiles. */
#include "tui/wall/wall_hour.h"

#include <stdio.h>

#include "core/base/mem.h"

static void
take(void *arg, const struct timeline *t)
{
	const struct wall_hour *h = arg;
	struct history *hour =
	    &h->wall->hours[conf_find_host(h->wiring->conf, t->want.name)];

	*hour = (struct history){ .n = 0 };
	if (timeline_is_empty(t))
		return;
	for (size_t i = 0; i < HISTORY_LEN; i++)
		history_push(hour,
		    stats_average(&t->slots[i * t->n / HISTORY_LEN]
					   [STATS_CPU]));
}

void
wall_hour_turn(struct wall_hour *h, struct mono now, int64_t wall_ms)
{
	enum { EVERY_MS = 60000, WRITING_S = 5 };
	const struct conf *conf = h->wiring->conf;
	int64_t to = (wall_ms / 1000 - WRITING_S) / STATS_MINUTE * STATS_MINUTE;
	struct timeline_want *v;

	if (!mono_reached(h->due, now))
		return;
	h->due = mono_add_ms(now, EVERY_MS);
	if (h->wall->hours == NULL)
		h->wall->hours = x_calloc(conf->nhosts, sizeof *h->wall->hours);
	v = x_calloc(conf->nhosts, sizeof *v);
	for (size_t i = 0; i < conf->nhosts; i++) {
		v[i] = (struct timeline_want){ STATS_OF_HOST,
			conf->hosts[i].cluster, .from = to - STATS_HOUR,
			.to = to, .unmarked = true };
		snprintf(v[i].name, sizeof v[i].name, "%s",
		    conf->hosts[i].name);
	}
	timelines_start(&h->reader, h->wiring, v, conf->nhosts,
	    &(struct timeline_sink){ take, h });
	x_free(v);
}

void
wall_hour_close(struct wall_hour *h)
{
	timelines_stop(&h->reader);
	x_free(h->wall->hours);
}
