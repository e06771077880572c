/* load: what each running VM uses and waits for. It is the tab Load. */
#include <stdio.h>
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/base/natural.h"
#include "core/base/words.h"
#include "core/protect/slowfacts.h"
#include "core/protect/slowtext.h"
#include "tui/call/call.h"
#include "tui/cmd/vm/load_boxes.h"
#include "tui/session/measuring.h"

struct line {
	const struct vm *vm;
	enum slow_kind kind;
	bool is_culprit; /* of its own waiting */
};

/* Those that wait come first, and of them those that others slow down. */
static int
rank_of(const struct line *l)
{
	return l->kind > SLOW_NO_CAUSE ? 2 * (int)l->kind + l->is_culprit :
					 2 * SLOW_KINDS;
}

static int
compare(const void *x, const void *y)
{
	const struct line *a = x, *b = y;
	int order = rank_of(a) - rank_of(b);

	if (order == 0)
		order =
		    (a->vm->host > b->vm->host) - (a->vm->host < b->vm->host);
	if (order == 0)
		order = natural_compare(a->vm->name, b->vm->name);
	return order != 0 ? order : (int)a->vm->id - (int)b->vm->id;
}

static void
add_percent(struct listing *out, int64_t pm)
{
	char text[SLOWFACTS_FIGURE];

	listing_number(out, slowfacts_percent(text, pm), "_permille",
	    (double)pm);
}

static void
add_figures(struct listing *out, const struct load_vm *l, int vcpus)
{
	static const struct load_vm unknown = { .cpu_pm = -1,
		.wait_pm = -1,
		.packets_s = -1,
		.drops_s = -1,
		.io = { -1, -1, -1, -1 } };
	char text[SLOWFACTS_FIGURE];

	if (l == NULL)
		l = &unknown;
	listing_number(out,
	    slowfacts_percent(text,
		l->cpu_pm > 0 && vcpus > 0 ? l->cpu_pm / vcpus : l->cpu_pm),
	    "_permille", l->cpu_pm);
	add_percent(out, l->wait_pm);
	listing_integer(out, l->io.iops);
	listing_number(out, slowfacts_latency(text, l->io.latency_us), "_us",
	    (double)l->io.latency_us);
	snprintf(text, sizeof text, "%.1f", (double)l->io.queue_pm / 1e3);
	listing_number(out, l->io.queue_pm >= 0 ? text : "", "_permille",
	    (double)l->io.queue_pm);
	listing_integer(out, l->packets_s);
	listing_integer(out, l->drops_s);
}

static void
add_row(struct listing *out, const struct model *m, const struct vm *vm)
{
	const struct slow s = slow_of(m, vm);
	const char *host = model_host(m, vm->host)->name;
	const char *cluster = model_conf(m)->clusters[vm->cluster].name;
	char brief[SLOWTEXT_BRIEF], sentence[SLOWTEXT_SENTENCE];

	slowtext_sentence(sentence, &s, m);
	listing_row(out);
	listing_about(out,
	    &(struct subject){ FOR_VM, cluster, host, .vm = vm->name });
	out->rows[out->n - 1].graphed_vm = vm->id + 1;
	listing_detail(out, "%s.", sentence);
	listing_text(out, vm->name);
	listing_text(out, host);
	listing_text(out, slowtext_brief(brief, &s));
	listing_style(out, s.kind == SLOW_STALLED ? STYLE_HIGH : STYLE_WARN);
	add_figures(out, load_of_vm(m, vm), vm_main(vm)->vcpus);
	listing_text(out, cluster);
	listing_text(out, slow_kind_name(s.kind));
	listing_text(out, sentence);
}

/* The running VMs in their order; to be freed. */
static struct line *
collect(size_t *n, const struct model *m)
{
	struct line *v = x_calloc(model_nvms(m) + 1, sizeof *v);

	*n = 0;
	FOR_EACH_VM (vm, m) {
		struct slow s;

		if (vm->name == NULL || vm_main(vm) == NULL || !vm_runs(vm))
			continue;
		s = slow_of(m, vm);
		v[(*n)++] = (struct line){ vm, s.kind,
			s.has_culprit && s.culprit.kind == OBS_USER_VM &&
			    s.culprit.vm == vm->id };
	}
	qsort(v, *n, sizeof *v, compare);
	return v;
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "name", "host", "waits", "cpu",
		"steal", "iops", "latency", "queue", "packets", "drops",
		"cluster", "cause", "text", NULL };
	static const char *const on_screen[] = { "name", "host", "waits", "cpu",
		"steal", "iops", "latency", NULL };
	static const char *const on_wide[] = { "name", "host", "waits", "cpu",
		"steal", "iops", "latency", "queue", "packets", "drops", NULL };
	size_t n, waiting = 0;
	struct line *v = collect(&n, m);

	out->columns = columns;
	out->shown = sizeof on_wide / sizeof *on_wide - 1;
	out->on_screen = on_screen;
	out->on_wide = on_wide;
	out->opens = "why";
	for (size_t i = 0; i < n; i++) {
		add_row(out, m, v[i].vm);
		waiting += v[i].kind > SLOW_NO_CAUSE;
	}
	x_free(v);
	if (waiting > 0)
		snprintf(out->summary, sizeof out->summary, "%zu VM%s waiting",
		    waiting, words_plural(waiting));
	if (call->on_screen)
		load_boxes_add(out, m);
}

static void
prepare(struct session *s, const struct verb_call *call)
{
	(void)call;
	measuring_await(s, MODEL_NONE);
}

const struct verb verb_load = {
	.name = "load",
	.title = "Show who uses and who waits",
	.help = "show what each VM uses, and what it waits for",
	.details = "The figures are means of up to 30 s. STEAL is the share of "
		   "the time that a VM waits for a CPU.",
	.callings = "load, iops, waits, contention",
	.examples = "load",
	.list = list,
	.prepare = prepare,
	.live = true,
	.tab = 6,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_POOL,
};
