/* The VMs in a tile: what is wrong first, then the busiest, in as many columns
 * as there is room for. One that runs twice is in both hosts' tiles, each with
 * what it does there. */
#include "core/base/utf8.h"
#include "tui/wall/wall_int.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/model/slow.h"
#include "core/protect/verdict.h"
#include "tui/table/fates.h"
#include "tui/term/text.h"
#include "tui/widgets/meter.h"

enum { NAME_W = 14, STATE_W = 9, CPU_W = 6, MEM_W = 6, GAP = 3 };
/* Least columns for each VM with all figures; without its state and memory. */
enum { FULL_W = NAME_W + STATE_W + CPU_W + MEM_W + 2, SHORT_W = 26 };

struct wall_vm {
	const struct vm *vm;
	const struct vm_copy *copy; /* the domain on this host */
	bool bad;
	const struct alarm *alarm; /* its worst, if its state is fine; or NULL */
	bool known; /* somebody takes care of it */
	bool is_slow; /* it has waited for a minute */
	bool mirrored;
	bool down; /* its host is proven off */
	int64_t replica_ms; /* its age; INT64_MAX: it has none */
};

/* Where several are on one host, as in a migration to itself, the main one. */
static const struct vm_copy *
copy_on(const struct vm *vm, uint32_t host)
{
	const struct vm_copy *found = NULL;

	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].host == host &&
		    (found == NULL || i == vm->main))
			found = &vm->copies[i];
	return found;
}

/* Per mille of its own vCPUs, as a host's is of its CPUs; -1: unknown. */
static int32_t
load_pm(const struct vm_copy *c)
{
	return c->cpu_pm > 0 && c->vcpus > 0 ? c->cpu_pm / c->vcpus : c->cpu_pm;
}

static bool
is_slow(const struct model *m, const struct vm *vm)
{
	enum { MINUTE_MS = 60000 };
	const struct slow s = slow_of(m, vm);

	return slow_has_cause(&s) &&
	    mono_diff_ms(model_now(m), s.since) >= MINUTE_MS;
}

static int
compare(const void *p, const void *q)
{
	const struct wall_vm *a = p, *b = q;
	int names;

	if (a->bad != b->bad)
		return a->bad ? -1 : 1;
	if (a->is_slow != b->is_slow)
		return a->is_slow ? -1 : 1;
	if (load_pm(a->copy) != load_pm(b->copy))
		return load_pm(a->copy) > load_pm(b->copy) ? -1 : 1;
	names = strcmp(a->vm->name, b->vm->name);
	return names != 0 ? names :
	    (a->vm->id > b->vm->id) - (a->vm->id < b->vm->id);
}

/* What was so when its host was last heard of may be otherwise now. */
static void
state_word(char *out, size_t size, const struct vm *vm, bool old)
{
	const char *word = vm->state == VM_CRASHED ? "CRASHED" :
	    vm_state_name(vm->state);

	switch (vm->conflict) {
	case CONFLICT_UUID:
		word = "TWICE";
		break;
	case CONFLICT_MAYBE:
		word = "TWICE?";
		break;
	case CONFLICT_NAME:
		word = "2 NAMES";
		break;
	case CONFLICT_NONE:
		break;
	}
	snprintf(out, size, "%s%s", word,
	    old && vm->conflict == CONFLICT_NONE ? "?" : "");
}

static void
draw_titles(struct canvas *c, int x, int y, int w, size_t n)
{
	if (n > 0)
		canvas_printf(c, x, y, w, STYLE_LABEL, "%zu VM%s", n,
		    words_plural(n));
	if (w < FULL_W) {
		canvas_right(c, x, y, w, STYLE_LABEL, "CPU");
		return;
	}
	w -= MEM_W;
	canvas_right(c, x + w, y, MEM_W, STYLE_LABEL, "MEM");
	w -= CPU_W;
	canvas_right(c, x + w, y, CPU_W, STYLE_LABEL, "CPU");
	w -= STATE_W + 1;
	canvas_text(c, x + w, y, STATE_W, STYLE_LABEL, "STATE");
}

/* At the end of the name's room, where the name leaves enough. */
static void
draw_replica(struct canvas *c, int x, int y, int w, const struct wall_vm *v)
{
	char age[TEXT_MAX], text[TEXT_MAX + 16];
	int n;

	if (v->replica_ms == INT64_MAX && !v->mirrored)
		return;
	text_age(age, v->mirrored ? 0 : v->replica_ms);
	n = snprintf(text, sizeof text, v->mirrored ? "mirrored" : "replica %s", age);
	if (n + (int)strlen(v->vm->name) < w)
		canvas_right(c, x + w - n, y, n, STYLE_FAINT, text);
}

static void
draw_vm(struct canvas *c, int x, int y, int w, const struct wall_vm *v,
    bool old)
{
	enum style plain = old ? STYLE_STALE : STYLE_NORMAL;
	enum style style = v->bad && !v->known ? STYLE_ALARM : plain;
	bool is_marked = v->bad || v->is_slow;
	char cpu[TEXT_MAX] = "-", mem[TEXT_MAX], state[16];

	state_word(state, sizeof state, v->vm, old);
	if (v->down)
		snprintf(state, sizeof state, "down");
	else if (v->alarm != NULL)
		snprintf(state, sizeof state, "%s", alarm_word(v->alarm->kind));
	else if (v->is_slow)
		snprintf(state, sizeof state, "SLOW");
	if (v->is_slow ||
	    (v->alarm != NULL && v->alarm->level != NOTE_ALARM && !v->known))
		style = STYLE_WARN;
	if (load_pm(v->copy) >= 0)
		snprintf(cpu, sizeof cpu, "%d%%", (load_pm(v->copy) + 5) / 10);
	text_kib(mem, v->copy->mem_kb);
	if (w >= FULL_W) {
		w -= MEM_W;
		canvas_right(c, x + w, y, MEM_W, plain, mem);
		w -= CPU_W;
		canvas_right(c, x + w, y, CPU_W, plain, cpu);
		w -= STATE_W + 1;
		canvas_text(c, x + w, y, STATE_W, is_marked ? style :
		    old ? STYLE_STALE : STYLE_FAINT, state);
	} else {
		w -= STATE_W - 1;
		canvas_right(c, x + w, y, STATE_W - 1, style, is_marked ?
		    state : cpu);
	}
	canvas_text(c, x, y, w - 1, style, v->vm->name);
	if (w >= 3 * NAME_W && utf8_columns(v->vm->name) < NAME_W)
		meter_bar(c, (struct rect){ x + NAME_W, y, w - 2 * NAME_W, 1 },
		    old ? STYLE_STALE : STYLE_CPU, load_pm(v->copy), 1000);
	draw_replica(c, x, y, w - 2, v);
}

/* Only a copy that it could fail over to is worth a word. */
static void
note_refuge(struct wall_vm *v, const struct model *m)
{
	struct verdict_refuge r;
	struct gap gap;

	verdict_failover(&gap, &r, m, v->vm);
	v->mirrored = r.host != MODEL_NONE && r.lossless;
	v->replica_ms = r.host != MODEL_NONE && r.from_replica ? r.loss_ms : INT64_MAX;
}

int
wall_vms(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_host *h)
{
	bool old = h->host->health != HOST_LIVE, titles = r.h >= 4;
	int columns = r.w / (FULL_W + GAP), rows = r.h - titles, width;
	struct wall_vm *v = x_calloc(h->nvms + 1, sizeof *v);
	size_t n = h->nvms;

	if (columns < 1)
		columns = r.w >= 2 * SHORT_W ? r.w / SHORT_W : 1;
	if (columns > 1 && n <= (size_t)rows)
		columns = 1;
	width = (r.w + GAP) / columns - GAP;
	for (size_t i = 0; i < n; i++) {
		const struct vm *vm = h->vms[i];

		v[i] = (struct wall_vm){ .vm = vm, .copy = copy_on(vm,
		    h->host->id), .bad = vm_troubled(vm) };
		if (!v[i].bad)
			v[i].alarm = alarms_about(w->alarms, vm->host, vm->id);
		if (v[i].alarm != NULL && alarm_is_folded(v[i].alarm))
			v[i].alarm = NULL;
		v[i].down = fates_is_cut_off(w->model, vm);
		v[i].bad |= v[i].alarm != NULL || v[i].down;
		v[i].is_slow = !v[i].bad && is_slow(w->model, vm);
		v[i].known = v[i].bad && wall_is_known(w, vm->host, vm->id);
	}
	if (n > 1)
		qsort(v, n, sizeof *v, compare);
	for (int k = 0; titles && k < columns && (size_t)(k * rows) < n; k++)
		draw_titles(c, r.x + k * (width + GAP), r.y, width,
		    k == 0 ? n : 0);
	for (size_t i = 0; i < n && i < (size_t)(rows * columns); i++) {
		note_refuge(&v[i], w->model);
		draw_vm(c, r.x + (int)i / rows * (width + GAP),
		    r.y + titles + (int)i % rows, width, &v[i], old);
	}
	x_free(v);
	return n == 0 ? 0 : n < (size_t)rows ? (int)n + titles : r.h;
}

void
wall_busiest(struct canvas *c, struct rect r, const struct wall *w)
{
	struct wall_vm *v = x_calloc(model_nvms(w->model) + 1, sizeof *v);
	size_t n = 0;
	int x = 1;

	FOR_EACH_VM (vm, w->model)
		if (vm_is_up(vm) && !model_vm_stale(w->model, vm) &&
		    vm_main(vm)->cpu_pm > 0)
			v[n++] = (struct wall_vm){ .vm = vm, .copy = vm_main(vm),
			    .is_slow = is_slow(w->model, vm) };
	qsort(v, n, sizeof *v, compare);
	if (n > 0)
		x += canvas_text(c, r.x + x, r.y, r.w - x, STYLE_LABEL, "Busiest VMs");
	for (size_t i = 0; i < n; i++) {
		char cpu[TEXT_MAX], text[OBS_NAME_MAX + 2 * TEXT_MAX];

		text_percent(cpu, load_pm(v[i].copy));
		snprintf(text, sizeof text, "   %s %s%%%s", v[i].vm->name, cpu,
		    v[i].is_slow ? " SLOW" : "");
		if (i > 0 && x + utf8_columns(text) >= r.w)
			break;
		x += canvas_text(c, r.x + x, r.y, r.w - x,
		    v[i].is_slow ? STYLE_WARN : STYLE_NORMAL, text);
	}
	x_free(v);
}
