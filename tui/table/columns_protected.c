/* The column PROTECTED, which presents a VM's verdict. */
#include "core/model/backupstate.h"
#include "core/protect/verdict.h"
#include "tui/table/columns.h"

void
column_protected(const struct item *it, struct cell_text *out)
{
	static const enum style styles[] = {
		[GAP_IS_CLOSED] = STYLE_GOOD,
		[GAP_IS_UNASKED] = STYLE_FAINT,
		[GAP_IS_PASSING] = STYLE_BUSY,
		[GAP_IS_PROBLEM] = STYLE_WARN,
	};
	struct vm_verdict v;
	const struct gap *worst;

	if (it->vm == NULL || it->stale || !notice_is_followed(it->f->model))
		return;
	verdict_of(&v, it->f->model, it->vm);
	worst = verdict_worst(&v);
	/* Such a VM would stay down, even if no rule promises more. */
	column_say(out, gap_infos[worst->kind].word,
	    worst->kind == GAP_NO_MEMORY ? STYLE_WARN : styles[worst->level]);
	if (worst->kind == GAP_NONE)
		out->s = "yes";
	else if (worst->kind == GAP_NO_SCHEDULE &&
	    backupstate_newest_ms(it->f->model, it->vm) != INT64_MAX)
		out->s = "no schedule";
	else if (worst->away != NULL && worst->level == GAP_IS_PROBLEM)
		out->s = "peer down";
}

struct sort_key
column_key_protected(const struct item *it)
{
	struct vm_verdict v;

	verdict_of(&v, it->f->model, it->vm);
	return column_by(verdict_worst(&v)->level);
}
