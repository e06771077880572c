/* The planners of core/pools that deal with a VM's copies on several hosts, by
 * the tables beside this file. */
#include <stdlib.h>

#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/planner/advice.h"
#include "core/pools/copies.h"
#include "core/pools/diskmove.h"
#include "core/pools/generation.h"
#include "core/pools/keep.h"
#include "core/pools/replica_def.h"
#include "core/pools/replicate.h"
#include "core/pools/snapaway.h"
#include "core/safety/controller_risk.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

/* --- Replicas --- */

static int
replicate(const struct plancall *c)
{
	const struct replicate r = { plancall_vm(c), plancall_host(c, "to"),
		plancall_option(c, "pool"), plancall_kb(c, "rate"),
		plancall_flag(c, "verify"),
		.scheduled = plancall_flag(c, "scheduled") };

	return replicate_plan(c->plan, &r, c->m, c->err);
}

/* `told` gets the record as the step would leave it. */
static int
promote(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	struct arena a = { NULL };
	char path[TASK_VALUE];
	struct copyrecord record;
	struct stepargs args;
	struct replica r;

	assert_true(replication_find(&r, c->m, vm, plancall_host(c, "on")));
	replicate_plan_promotion(c->plan, path, &r, NULL, vm, c->m);
	controller_risk_of_steps(c->plan, c->m);
	if (c->plan->risks.why[RISK_CONTROLLER] != NULL)
		buf_printf(c->told, "risk: %s",
		    c->plan->risks.why[RISK_CONTROLLER]);
	if (plancall_flag(c, "record")) {
		record = r.record->r;
		args = stepcodec_read(&a, c->plan->steps->req.body);
		generation_raise(&record, &a, args.host, &args, 0);
		copyrecord_write(c->told, &record);
	}
	arena_free(&a);
	return 0;
}

static int
delete_replica(const struct plancall *c)
{
	if (replicate_plan_deletion(c->plan, c->told, plancall_vm(c),
		plancall_host(c, "on"), plancall_flag(c, "ends"), c->m))
		return 0;
	return err_set(c->err, ERR_FAILED, "none is known");
}

/* The VM's present definition, as that host's replica would get it. */
static int
fit(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	struct copyrecord r = copyindex_on(c->m, vm, plancall_host(c, "on"))->r;

	r.def_text = r.def_shown;
	return replica_def_fit(c->told,
	    plancall_flag(c, "empty") ? "" :
					def_of_vm(c->m, vm, MODEL_NONE)->text,
	    &r, c->err);
}

/* --- Moves --- */

static int
add_move(const struct plancall *c, const struct diskmove *h)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const struct def *d = def_of_vm(c->m, h->vm, h->from);
	struct request stop;
	int64_t last;

	request_init(&stop, REQ_NONE);
	if (h->vm->ncopies > 0) {
		request_init(&stop, h->live ? REQ_MIGRATE : REQ_SHUTDOWN);
		stop.host = h->from;
	}
	assert_int_equal(diskmove_definition(&text, h, d, c->err), 0);
	assert_int_equal(snapaway_define(&text, h, c->err), 0);
	last = diskmove_plan(c->plan, h, &stop, text.p, d->path, c->err);
	buf_free(&text);
	return last < 0 ? -1 : 0;
}

static int
move(const struct plancall *c)
{
	uint32_t from = plancall_host(c, "from");
	struct diskmove h = { c->m, plancall_vm(c),
		from != MODEL_NONE ? from : 0, plancall_host(c, "to"),
		plancall_flag(c, "live"), plancall_option(c, "pool"),
		.kb_s = plancall_kb(c, "rate"),
		.pause_ms = strtol(siteline_option(&c->line, "pause-ms", "0"),
		    NULL, 10) };
	char text[TASK_VALUE];

	if (diskmove_find(&h, c->err) != 0)
		return -1;
	for (const struct diskmove_disk *d = h.v; d < h.v + h.n; d++)
		buf_printf(c->told, "%s becomes %s in %s\n", d->volume->path,
		    d->path, d->to->name);
	if (!plancall_flag(c, "plan"))
		return 0;
	diskmove_text(text, sizeof text, &h);
	buf_puts(c->told, text);
	return add_move(c, &h);
}

/* --- Records --- */

static int
keep(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	uint32_t host = plancall_host(c, "on");

	if (keep_plan(c->plan, vm, host, c->m, c->err) != 0)
		return -1;
	copies_plan_outdate(c->plan, c->m, vm, host);
	return 0;
}

static int
change(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	const char *name = siteline_option(&c->line, "name", vm->name);
	char *text;

	if (name != vm->name && copies_check_rename(c->m, vm, c->err) != 0)
		return -1;
	text = x_asprintf("name = '%s'\n%s", name,
	    plancall_flag(c, "uuid") ?
		"uuid = '00000000-0000-0000-0000-0000000000db'\n" :
		"");
	copies_plan_update(c->plan, c->told, c->m, vm, text, UINT32_MAX);
	x_free(text);
	return 0;
}

static int
end(const struct plancall *c)
{
	copies_plan_end(c->plan, c->told, c->m, plancall_vm(c));
	return 0;
}

static int
give_up(const struct plancall *c)
{
	return copies_plan_give_up(c->plan, c->m, plancall_vm(c), c->err);
}

static int
settle(const struct plancall *c)
{
	if (copies_plan_settle(c->plan, c->m, plancall_vm(c)))
		return 0;
	return err_set(c->err, ERR_FAILED, "no move is open");
}

static int
copies(const struct plancall *c)
{
	return buf_puts(c->told,
	    copies_are_several(c->m, plancall_vm(c)) ? "several" : "one");
}

static int
fail_back(const struct plancall *c)
{
	bool waits = advice_awaits_replicas(c->m, plancall_host(c, "to"));

	return buf_puts(c->told, waits ? "it waits" : "it may begin");
}

static int
save(const struct plancall *c)
{
	struct action a;

	action_init(&a, ACTION_SAVE, plancall_vm(c)->id);
	a.arg = plancall_option(c, "to");
	if (action_plan(c->plan, &a, c->m, c->err) != 0)
		return -1;
	if (c->plan->risks.why[RISK_PLAINTEXT] != NULL)
		buf_printf(c->told, "risk: %s",
		    c->plan->risks.why[RISK_PLAINTEXT]);
	return 0;
}

static const struct plancommand commands[] = {
	{ "replicate", replicate },
	{ "promote", promote },
	{ "delete-replica", delete_replica },
	{ "fit", fit },
	{ "move", move },
	{ "keep", keep },
	{ "change", change },
	{ "end", end },
	{ "give-up", give_up },
	{ "settle", settle },
	{ "copies", copies },
	{ "fail-back", fail_back },
	{ "save", save },
	{ NULL },
};

PLANTABLE(rounds, "tests/unit/core/pools/replicate.txt", commands)
PLANTABLE(moves, "tests/unit/core/pools/diskmove.txt", commands)
PLANTABLE(records, "tests/unit/core/pools/copies.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rounds),
		cmocka_unit_test(moves),
		cmocka_unit_test(records),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
