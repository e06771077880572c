/* The planners of core/mirror, by the tables beside this file. */
#include <stdio.h>
#include <string.h>

#include "core/mirror/choose_side.h"
#include "core/mirror/convert.h"
#include "core/mirror/heal.h"
#include "core/pools/drbdlink.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

static struct revive
proofs_of(const struct plancall *c)
{
	uint32_t host = plancall_host(c, "confirm-down");

	return (struct revive){ .confirmed = { host },
		.nconfirmed = host != MODEL_NONE };
}

static int
convert(const struct plancall *c)
{
	const struct replicate r = { plancall_vm(c), plancall_host(c, "to"),
		.pool = plancall_option(c, "pool") };

	if (mirrorplan_check_settled(r.vm, c->m, c->err) != 0)
		return -1;
	return mirrorplan_convert(c->plan, &r, c->m, c->err);
}

static int
tell_exposure(const struct plancall *c)
{
	const char *why = c->plan->risks.why[RISK_EXPOSED];

	if (why == NULL)
		return buf_puts(c->told, "no risk");
	return buf_printf(c->told, "%.*s", (int)strcspn(why, "."), why);
}

static int
judge_nic(const struct plancall *c)
{
	const struct obs_nic nic = { .bridge = plancall_option(c, "bridge"),
		.script = plancall_option(c, "script") };

	drbdlink_declare_nics(&c->plan->risks, &nic, 1, plancall_vm(c)->cluster,
	    c->m);
	return tell_exposure(c);
}

static int
judge_link(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);

	drbdlink_declare_mirror(&c->plan->risks, vm, vm->def_host,
	    plancall_host(c, "to"), c->m);
	return tell_exposure(c);
}

static int
change_address(const struct plancall *c)
{
	struct conf next = *model_conf(c->m);
	struct conf_host hosts[] = { next.hosts[0], next.hosts[1] };
	char address[64];

	snprintf(address, sizeof address, "%s", plancall_option(c, "h1"));
	hosts[1].migration_address = address;
	next.hosts = hosts;
	return drbdlink_check_addresses(&next, c->m, c->err);
}

static int
upgrade(const struct plancall *c)
{
	return mirrorplan_upgrade(c->plan, plancall_vm(c), c->m, c->err);
}

static int
end(const struct plancall *c)
{
	const struct revive how = proofs_of(c);
	uint32_t keeper;

	if (mirrorplan_end(c->plan, &keeper, plancall_vm(c), &how, c->m,
		c->err) != 0)
		return -1;
	return buf_printf(c->told, "%s keeps it",
	    model_host(c->m, keeper)->name);
}

static int
choose(const struct plancall *c)
{
	const struct revive how = proofs_of(c);

	buf_printf(c->told, "a choice is %s\n",
	    mirrorchoice_is_needed(plancall_vm(c), c->m) ? "needed" :
							   "needless");
	return mirrorchoice_plan(c->plan, c->told, &how, plancall_vm(c),
	    plancall_host(c, "on"), c->m, c->err);
}

static int
heal(const struct plancall *c)
{
	if (!mirrorheal_is_needed(plancall_vm(c), c->m))
		return err_set(c->err, ERR_REFUSED, "it is left alone");
	if (mirrorheal_plan(c->plan, plancall_vm(c), c->m, c->err) != 0)
		return -1;
	if (c->plan->risks.why[RISK_PLAINTEXT] != NULL)
		buf_printf(c->told, "risk: %s",
		    c->plan->risks.why[RISK_PLAINTEXT]);
	return 0;
}

static int
resync(const struct plancall *c)
{
	return mirrorheal_plan_resync(c->plan, plancall_vm(c), c->m, c->err);
}

static int
verify(const struct plancall *c)
{
	return mirrorheal_plan_verify(c->plan, plancall_vm(c), c->m, c->err);
}

static const struct plancommand commands[] = {
	{ "convert", convert },
	{ "link", judge_link },
	{ "nic", judge_nic },
	{ "address", change_address },
	{ "upgrade", upgrade },
	{ "end", end },
	{ "choose", choose },
	{ "heal", heal },
	{ "resync", resync },
	{ "verify", verify },
	{ NULL },
};

PLANTABLE(conversions, "tests/unit/core/mirror/convert.txt", commands)
PLANTABLE(links, "tests/unit/core/mirror/link.txt", commands)
PLANTABLE(repairs, "tests/unit/core/mirror/heal.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(conversions),
		cmocka_unit_test(links),
		cmocka_unit_test(repairs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
