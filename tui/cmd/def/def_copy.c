/* def copy, which is also def --copy. The plan holds for the difference that
 * was shown: if the file has changed by then, the host does not write. */
#include <stdio.h>
#include <string.h>

#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "tui/call/call.h"
#include "tui/session/known.h"

static void
describe(struct verb_result *out, const struct vm *vm, uint32_t from,
    uint32_t to, const struct model *m)
{
	const struct def *a = def_of_vm(m, vm, from), *b = def_of_vm(m, vm, to);
	const char *host = model_host(m, to)->name;
	struct def_changes c;

	if (b == NULL) {
		snprintf(out->warning, sizeof out->warning,
		    "%s has no definition of %s", host, vm->name);
		return;
	}
	def_diff(&c, a, b);
	snprintf(out->warning, sizeof out->warning,
	    "%s has a different one, %s (settings that change: %zu):", host,
	    b->path, c.n);
	for (size_t i = 0; i < c.n; i++) {
		size_t n = strlen(out->warning);

		snprintf(out->warning + n, sizeof out->warning - n,
		    "\n    %s: %s becomes %s", c.v[i].key,
		    c.v[i].b != NULL ? c.v[i].b : "not set",
		    c.v[i].a != NULL ? c.v[i].a : "not set");
	}
	def_changes_free(&c);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *source = verb_call_option(call, "--from");
	const char *target = verb_call_option(call, "--to");
	const struct vm *vm;
	uint32_t from, to;

	if (source == NULL || target == NULL)
		return err_set(err, ERR_USAGE,
		    "a copy needs --from HOST and --to HOST");
	if ((vm = verb_call_vm(call, m, err)) == NULL)
		return -1;
	if (verb_call_host(&from, source, m, err) != 0 ||
	    verb_call_host(&to, target, m, err) != 0) {
		err->kind = ERR_FAILED; /* as def --on does */
		return -1;
	}
	out->plan.title = x_asprintf("copy the definition of %s from %s to %s",
	    vm->name, source, target);
	if (defplan_copy(&out->plan, m, vm, from, to, err) != 0)
		return -1;
	describe(out, vm, from, to, m);
	return 0;
}

/* The definition may be on a host that is down. */
static void
recall(struct session *s, const struct verb_call *call)
{
	if (s->reads_journal)
		known_recall(s, (const char *const *)call->args.v, call->args.n,
		    NULL);
}

const struct verb verb_def_copy = {
	.name = "def copy",
	.also = ALSO("def --copy"),
	.title = "Copy a definition to another host",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--from", "HOST", IS_HOST | IS_REQUIRED,
			       .help = "required: the host that has it" },
	    { "--to", "HOST", IS_HOST | IS_REQUIRED,
		.help = "required: the host that gets it" },
	    { "--copy", .help = "ignored: def --copy is this command" }),
	.help = "copy a VM's definition from one host to another",
	.examples = "def copy web1 --from adler --to falke",
	.plan = plan,
	.prepare = recall,
	.each_vm = true,
	.subjects = FOR_VM,
	.rare = true,
};
