/* Builds a REQ_READY step, for reorganisations and for actions on several VMs.
 */
#include "core/actions/readygate.h"

#include "core/base/mem.h"
#include "core/config/ready.h"

enum { SPARE_S = 60, NAMES_BYTES = 200 };

void
readygate_begin(struct readygate *g, struct plan *p, uint32_t host)
{
	struct request r;

	request_init(&r, REQ_READY);
	r.host = host;
	*g = (struct readygate){ p,
		plan_add(p, &r, "before later ones are started"),
		BUF_INIT(1 << 20), BUF_INIT(1 << 10) };
}

static int
limit_of(const char *word, int timeout_s)
{
	struct ready r;

	return ready_parse(&r, word, NULL) == 0 && r.kind == READY_DELAY ?
	    r.number + SPARE_S :
	    timeout_s;
}

/* The host gets a line for each VM, and people the first few names. */
void
readygate_add(struct readygate *g, const struct vm *vm, const char *word,
    int timeout_s)
{
	const struct ready_vm line = { vm->name, vm->uuid, word,
		limit_of(word, timeout_s) };

	ready_put(&g->lines, &line);
	if (g->names.len == 0)
		buf_printf(&g->names, "%s (%s)", vm->name, word);
	else if (g->names.len < NAMES_BYTES)
		buf_printf(&g->names, ", %s (%s)", vm->name, word);
	else if (g->names.p[g->names.len - 1] != '.')
		buf_puts(&g->names, ", ...");
}

uint32_t
readygate_end(struct readygate *g)
{
	struct request *r = &g->p->steps[g->step].req;

	r->body = x_strdup(g->lines.p);
	r->arg = x_strdup(g->names.p);
	r->value = ready_longest(g->lines.p, NULL);
	buf_free(&g->lines);
	buf_free(&g->names);
	return g->step;
}
