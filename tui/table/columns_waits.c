/* The columns that show what a VM waits for. */
#include <inttypes.h>
#include <stdio.h>

#include "core/base/words.h"
#include "core/protect/slowfacts.h"
#include "core/protect/slowtext.h"
#include "tui/table/columns.h"

/* A VM with two domains has a verdict only on the main one. */
static bool
is_measured(const struct item *it)
{
	return it->copy != NULL && it->copy == vm_main(it->vm);
}

static size_t
count_on(const struct model *m, uint32_t host)
{
	const struct load_host *h = load_of_host(m, host);
	size_t n = 0;

	for (size_t i = 0; h != NULL && h->has_slow_vm && i < h->nvms; i++) {
		const struct vm *vm = model_vm(m, h->vms[i].vm);

		n += vm != NULL && vm->host == host &&
		    slow_of(m, vm).kind > SLOW_NO_CAUSE;
	}
	return n;
}

/* Each frame asks this of every row, and most hosts have no slow VM. */
static bool
is_slow(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	const struct load_host *h = c != NULL ? load_of_host(m, c->host) : NULL;

	return h != NULL && h->has_slow_vm &&
	    slow_of(m, vm).kind > SLOW_NO_CAUSE;
}

size_t
column_count_waiting(const struct item *it)
{
	const struct model *m = it->f->model;
	const struct row *row = it->row;
	size_t n = 0;

	if (is_measured(it))
		return is_slow(m, it->vm);
	if (!row->folds || row->open)
		return 0;
	if (row->id.kind == ROW_HOST)
		return count_on(m, row->id.id);
	FOR_EACH_HOST (h, m)
		if (row->id.kind == ROW_CLUSTER && h->cluster == row->id.id)
			n += count_on(m, h->id);
	return n;
}

void
column_waits(const struct item *it, struct cell_text *out)
{
	size_t n = column_count_waiting(it);
	struct slow s;

	if (n == 0)
		return;
	if (!is_measured(it)) {
		snprintf(out->buf, sizeof out->buf, "%zu VM%s", n,
		    words_plural(n));
		column_say(out, out->buf, STYLE_WARN);
		return;
	}
	s = slow_of(it->f->model, it->vm);
	column_say(out, slowtext_brief(out->buf, &s),
	    s.kind == SLOW_STALLED ? STYLE_HIGH : STYLE_WARN);
}

/* By the cause, in the judge's order, and then by its figure. */
struct sort_key
column_key_waits(const struct item *it)
{
	const int64_t each = INT64_C(1) << 48;
	struct slow s = { .kind = SLOW_UNKNOWN };

	if (is_measured(it))
		s = slow_of(it->f->model, it->vm);
	if (!slow_has_cause(&s))
		return column_by(0);
	return column_by((SLOW_KINDS - s.kind) * each +
	    (s.figure > 0 ? s.figure % each : 0));
}

/* --- The figures --- */

static const struct load_vm *
load_of(const struct item *it)
{
	static const struct load_vm unknown = { .wait_pm = -1,
		.io = { .iops = -1, .latency_us = -1 } };
	const struct load_vm *l =
	    is_measured(it) ? load_of_vm(it->f->model, it->vm) : NULL;

	return l != NULL ? l : &unknown;
}

struct sort_key
column_key_iops(const struct item *it)
{
	return column_by(load_of(it)->io.iops);
}

void
column_iops(const struct item *it, struct cell_text *out)
{
	int64_t iops = load_of(it)->io.iops;

	snprintf(out->buf, sizeof out->buf, "%" PRId64, iops);
	column_say(out, iops >= 0 ? out->buf : "", STYLE_NORMAL);
}

struct sort_key
column_key_latency(const struct item *it)
{
	return column_by(load_of(it)->io.latency_us);
}

void
column_latency(const struct item *it, struct cell_text *out)
{
	column_say(out, slowfacts_latency(out->buf, load_of(it)->io.latency_us),
	    STYLE_NORMAL);
}

struct sort_key
column_key_steal(const struct item *it)
{
	return column_by(load_of(it)->wait_pm);
}

void
column_steal(const struct item *it, struct cell_text *out)
{
	column_say(out, slowfacts_percent(out->buf, load_of(it)->wait_pm),
	    STYLE_NORMAL);
}
