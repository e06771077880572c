/* What a VM waits for, in the status line and in its details. */
#include "tui/views/detail_slow.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/protect/slowfacts.h"
#include "core/protect/slowtext.h"

bool
detail_slow_sentence(const struct frame *f, struct row_id id, char *out,
    size_t size)
{
	const struct vm *vm =
	    id.kind == ROW_VM ? model_vm(f->model, id.id) : NULL;
	char sentence[SLOWTEXT_SENTENCE];
	struct slow s;

	if (vm == NULL)
		return false;
	s = slow_of(f->model, vm);
	if (slow_has_cause(&s))
		snprintf(out, size, "%s.",
		    slowtext_sentence(sentence, &s, f->model));
	return slow_has_cause(&s);
}

static void
put_fact(void *doc, const char *label, const char *text)
{
	doc_fact(doc, label, STYLE_NORMAL, text);
}

void
detail_slow_put(struct doc *d, const struct frame *f, const struct vm *vm)
{
	const struct slow s = slow_of(f->model, vm);
	char sentence[SLOWTEXT_SENTENCE + 1], next[REMEDY_TEXT];
	struct remedy remedy;

	if (!detail_slow_sentence(f,
		(struct row_id){ ROW_VM, vm->id, vm->host }, sentence,
		sizeof sentence))
		return;
	remedy = slowtext_remedy(&s, f->model);
	doc_text(d, 1, s.kind == SLOW_STALLED ? STYLE_HIGH : STYLE_WARN,
	    sentence);
	slowfacts_put_users(&(struct slowfacts_sink){ put_fact, d }, &s,
	    f->model);
	if (remedy.id != REMEDY_NONE)
		put_fact(d, "Next", remedy_text(next, &remedy, ":", f->model));
	doc_blank(d);
}

void
detail_slow_put_figures(struct doc *d, const struct frame *f,
    const struct vm *vm)
{
	const struct load_vm *l = load_of_vm(f->model, vm);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char latency[SLOWFACTS_FIGURE];

	if (l == NULL)
		return;
	if (l->io.iops >= 0)
		buf_printf(&text, "%" PRId64 " IOPS", l->io.iops);
	if (l->io.latency_us >= 0)
		buf_printf(&text, " at %s",
		    slowfacts_latency(latency, l->io.latency_us));
	if (l->wait_pm >= 0)
		buf_printf(&text, "%s%d %% steal", text.len > 0 ? ", " : "",
		    (l->wait_pm + 5) / 10);
	if (text.len > 0)
		put_fact(d, "Last 30 s", text.p);
	buf_free(&text);
}
