/* Reads guard's last hour for the console's graphs, in a child process: that of
 * all hosts once, and that of a VM when the selection rests on it. Without a
 * history, the graphs simply begin empty. */
#include "tui/console/lasthour.h"

#include <stdio.h>

#include "core/base/mem.h"

enum {
	WRITING_S = 5, /* guard takes to record a minute that has ended */
	REST_MS = 200,
};

static struct timeline_want
want_of(const struct lasthour *h, enum stats_kind kind, uint32_t cluster,
    const char *name)
{
	struct timeline_want want = { kind, cluster, .from = h->to - STATS_HOUR,
		.to = h->to, .unmarked = true };

	snprintf(want.name, sizeof want.name, "%s", name);
	return want;
}

/* The time before the first sample is left out. */
static void
fill(struct recorded_loads *out, const struct timeline *t)
{
	static const enum stats_metric metrics[RECORDED_LOADS] = {
		[RECORDED_CPU] = STATS_CPU,
		[RECORDED_NETWORK] = STATS_NETWORK,
		[RECORDED_DISK] = STATS_DISK,
		[RECORDED_MEMORY] = STATS_MEMORY,
	};

	*out = (struct recorded_loads){ 0 };
	for (size_t k = 0; k < RECORDED_LOADS; k++)
		for (size_t i = 0; i < HISTORY_LEN; i++) {
			int64_t v = stats_average(
			    &t->slots[i * t->n / HISTORY_LEN][metrics[k]]);

			if (k == RECORDED_MEMORY && v > 0)
				v /= 1024;
			if (v >= 0 || out->of[k].n > 0)
				history_push(&out->of[k], v);
		}
}

static void
take_host(void *arg, const struct timeline *t)
{
	struct lasthour *h = arg;
	uint32_t host = conf_find_host(h->wiring->conf, t->want.name);

	if (host == CONF_NO_HOST || timeline_is_empty(t))
		return;
	fill(&h->recorded.hosts[host], t);
	recorded_attach(h->model, &h->recorded);
	h->has_news = true;
}

/* A new selection stops the reader, so this is about the selected VM. */
static void
take_vm(void *arg, const struct timeline *t)
{
	struct lasthour *h = arg;

	fill(&h->recorded.of_vm, t);
	h->recorded.vm = h->selected;
	h->has_news = true;
}

static void
read_hosts(struct lasthour *h, struct mono now, int64_t wall_ms)
{
	const struct conf *conf = h->wiring->conf;
	struct timeline_want *v = x_calloc(conf->nhosts + 1, sizeof *v);

	h->stage = LASTHOUR_SHOWN;
	h->to = (wall_ms / 1000 - WRITING_S) / STATS_MINUTE * STATS_MINUTE;
	h->until = mono_add_ms(now, (int64_t)HISTORY_LEN * conf->refresh_ms);
	h->selected = h->recorded.vm = MODEL_NONE;
	h->due = MONO_NEVER;
	h->recorded.hosts =
	    x_calloc(conf->nhosts + 1, sizeof *h->recorded.hosts);
	for (size_t i = 0; i < conf->nhosts; i++)
		v[i] = want_of(h, STATS_OF_HOST, conf->hosts[i].cluster,
		    conf->hosts[i].name);
	timelines_start(&h->hosts, h->wiring, v, conf->nhosts,
	    &(struct timeline_sink){ take_host, h });
	x_free(v);
}

static void
follow_selection(struct lasthour *h, struct mono now)
{
	const struct ui *ui = h->ui;
	const struct vm *vm =
	    ui->sel.kind == ROW_VM ? model_vm(h->model, ui->sel.id) : NULL;
	struct timeline_want want;

	if (vm == NULL || vm->name == NULL) {
		h->due = MONO_NEVER;
		h->selected = MODEL_NONE;
		timelines_stop(&h->vm);
	} else if (vm->id != h->selected) {
		h->due = mono_add_ms(now, REST_MS);
		h->selected = vm->id;
		timelines_stop(&h->vm);
	} else if (mono_reached(h->due, now)) {
		h->due = MONO_NEVER;
		want = want_of(h, STATS_OF_VM, vm->cluster, vm->name);
		timelines_start(&h->vm, h->wiring, &want, 1,
		    &(struct timeline_sink){ take_vm, h });
	}
}

bool
lasthour_turn(struct lasthour *h, struct mono now, int64_t wall_ms,
    struct mono *deadline)
{
	bool had_news = h->has_news;

	h->has_news = false;
	if (h->wiring == NULL || h->model == NULL)
		return false;
	if (h->stage == LASTHOUR_NEW)
		read_hosts(h, now, wall_ms);
	if (h->stage == LASTHOUR_SHOWN && mono_reached(h->until, now))
		lasthour_close(h);
	if (recorded_of(h->model) != NULL && h->ui->time.mode == TIME_NOW) {
		follow_selection(h, now);
		mono_lower(deadline, h->due);
	}
	return had_news;
}

void
lasthour_close(struct lasthour *h)
{
	timelines_stop(&h->hosts);
	timelines_stop(&h->vm);
	x_free(h->recorded.hosts);
	h->recorded.hosts = NULL;
	if (h->model != NULL)
		recorded_attach(h->model, NULL);
	h->stage = LASTHOUR_OVER;
}
