/* Each host's window of load samples. A new sample replaces the sums and the
 * verdicts of that host, so that views only look them up. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/load_priv.h"
#include "core/model/model_priv.h"

enum {
	SPAN_MIN_MS = 1000,
	SLACK_MS = 1000, /* six samples may add up to a little less */
};

void
model_free_load(struct host_node *h)
{
	if (h->load == NULL)
		return;
	for (size_t i = 0; i < LOAD_SAMPLES; i++)
		arena_free(&h->load->samples[i].mem);
	arena_free(&h->load->mem);
	x_free(h->load->verdicts);
	x_free(h->load);
	h->load = NULL;
}

/* Whether the sample continues the window. One or two may have been lost. */
static bool
follows(const struct load_window *w, const struct obs *o)
{
	int64_t since_ms = o->t_ns / 1000000 - w->t_ns / 1000000;

	return since_ms > 0 && since_ms <= o->load->span_ms + 3 * OBS_LOAD_MS;
}

static void
push_sample(struct load_window *w, const struct obs_load *load)
{
	struct load_sample spare = w->samples[LOAD_SAMPLES - 1];
	size_t had =
	    w->nsamples < LOAD_SAMPLES ? w->nsamples + 1 : LOAD_SAMPLES;
	int64_t span_ms = 0;

	memmove(w->samples + 1, w->samples, sizeof w->samples - sizeof spare);
	arena_reset(&spare.mem);
	spare.load = obsload_dup(&spare.mem, load);
	w->samples[0] = spare;
	w->nsamples = 0;
	while (w->nsamples < had && span_ms < LOAD_WINDOW_MS - SLACK_MS)
		span_ms += w->samples[w->nsamples++].load->span_ms;
}

void
model_take_load(struct model *m, struct host_node *h, const struct obs *o)
{
	struct load_window *w, old;

	if (h->rebooted)
		model_free_load(h);
	if (o->load == NULL || o->load->span_ms < SPAN_MIN_MS ||
	    o->load->span_ms > OBS_LOAD_SPAN_MAX_MS)
		return;
	if (h->load != NULL && !follows(h->load, o))
		model_free_load(h);
	if (h->load == NULL)
		h->load = x_calloc(1, sizeof *h->load);
	w = h->load;
	old = *w;
	push_sample(w, o->load);
	w->t_ns = o->t_ns;
	w->at = h->pub.last;
	w->mem = (struct arena){ 0 };
	load_sum(w, m, h->pub.id);
	w->verdicts = x_calloc(w->sum.nvms, sizeof *w->verdicts);
	for (size_t i = 0; i < w->sum.nvms; i++) {
		const struct load_vm *v = &w->sum.vms[i];
		const struct load_vm *was = load_find_vm(&old.sum, v->domid);

		w->verdicts[i] = slow_judge(m, &w->sum, v,
		    was != NULL ? &old.verdicts[was - old.sum.vms] : NULL);
		w->sum.has_slow_vm |= slow_has_cause(&w->verdicts[i]);
	}
	arena_free(&old.mem);
	x_free(old.verdicts);
}
