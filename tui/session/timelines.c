/* The wall links this file; it writes nothing. */
#include "tui/session/timelines.h"

#include <string.h>

#include "backends/monitor/statsread.h"
#include "backends/os/spawn.h"
#include "backends/sim/simstats.h"
#include "core/base/mem.h"
#include "tui/session/historyin.h"

void
timelines_read(const struct conf *conf, const struct timeline_want *v, size_t n,
    const struct timeline_sink *to)
{
	char *place = historyin_place(conf);
	int64_t now = loop_wall_ms() / 1000;
	struct historydb d = { .lite = NULL };

	if (place != NULL)
		historydb_open(&d, place, false);
	for (size_t i = 0; i < n; i++) {
		struct timeline *t = timeline_new(&v[i], now);

		if (conf->sim.demo)
			simstats_fill(t, conf, now);
		else if (place != NULL)
			statsread(t, &d, conf);
		to->put(to->arg, t);
		x_free(t);
	}
	historydb_close(&d);
	x_free(place);
}

/* --- Beside the loop --- */

#define HEAD offsetof(struct timeline, slots)

struct question {
	const struct conf *conf;
	const struct timeline_want *v;
	size_t n;
};

static size_t
size_of(const struct timeline *t)
{
	return HEAD + t->n * sizeof *t->slots;
}

static void
send_one(void *fd, const struct timeline *t)
{
	spawn_tell(*(int *)fd, t, size_of(t));
}

static void
answer(void *arg, int fd)
{
	const struct question *q = arg;

	timelines_read(q->conf, q->v, q->n,
	    &(struct timeline_sink){ send_one, &fd });
}

static void
take(void *arg, const void *data, size_t n, bool ok)
{
	struct timeline *t = x_calloc(1, sizeof *t);
	const struct timelines *r = arg;

	for (size_t at = 0; ok && n - at >= HEAD; at += size_of(t)) {
		memcpy(t, (const char *)data + at, HEAD);
		if (size_of(t) > n - at)
			break;
		memcpy(t, (const char *)data + at, size_of(t));
		r->sink.put(r->sink.arg, t);
	}
	x_free(t);
}

void
timelines_start(struct timelines *r, struct wiring *w,
    const struct timeline_want *v, size_t n, const struct timeline_sink *to)
{
	if (r->child == NULL)
		r->child = wiring_beside(w);
	r->sink = *to;
	wiring_beside_start(r->child, answer,
	    &(struct question){ w->conf, v, n }, take, r, NULL);
}

void
timelines_stop(struct timelines *r)
{
	if (r->child != NULL)
		wiring_beside_stop(r->child);
}
