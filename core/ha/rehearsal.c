/* The present state of real clusters as simulator settings. */
#include "core/ha/rehearsal.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/room.h"
#include "core/protect/drbdside.h"

/* The simulator gives dom0 an eighth of the memory, up to this. */
enum { DOM0_KB = 4 << 20, SEEN_MS = 3000 };

/* Lists the VMs for which the real host lacks a disk or a bridge. The simulated
 * host's memory already includes what its dom0 could give up. */
static char *
make_setup(const struct model *m, const struct host *h)
{
	struct buf text = BUF_INIT(HOSTSETUP_MAX);

	buf_puts(&text, "xl.conf\tautoballoon\toff\n");
	FOR_EACH_VM (vm, m) {
		struct err why = { 0 };
		enum devreach reach;

		if (vm->cluster != h->cluster || vm_copy_on(vm, h->id) != NULL)
			continue;
		reach = devreach_of(m, vm, h->id, &why);
		if (reach == DEVREACH_SAME &&
		    drbdside_check(m, h->id, def_of_vm(m, vm, MODEL_NONE), NULL,
			&why) != 0)
			reach = DEVREACH_OTHER;
		if (reach != DEVREACH_SAME)
			devreach_record(&text, vm, reach, why.msg);
	}
	return text.p;
}

static void
add_host(struct conf *c, const struct model *m, const struct host *h)
{
	struct conf_sim_host *s = conf_add_sim_host(c);
	int64_t kb;

	c->hosts[h->id].transport = TRANSPORT_SIM;
	x_replace(&c->hosts[h->id].address, h->name);
	x_replace(&c->hosts[h->id].migration_address, NULL);
	x_replace(&s->name, h->name);
	s->setup = make_setup(m, h);
	if (room_left_kb(&kb, m, h)) {
		kb += h->doms_kb + c->hosts[h->id].reserve_kb;
		s->mem_kb = kb + (kb / 7 < DOM0_KB ? kb / 7 : DOM0_KB);
	}
	if (h->facts.cpus > 0)
		s->cpus = h->facts.cpus;
	if (h->health != HOST_LIVE) {
		struct conf_sim_fault *f = conf_add_sim_fault(c);

		f->what = SIM_DIE;
		f->at_ms = SEEN_MS;
		x_replace(&f->host, h->name);
	}
}

static bool
add_vm(struct conf *c, const struct vm *vm)
{
	const struct vm_copy *d = vm_main(vm);
	int64_t kb = d != NULL ? d->mem_kb : vm->def_mem_kb;
	int vcpus = d != NULL ? d->vcpus : vm->def_vcpus;
	enum vm_type type = d != NULL ? d->type : vm->def_type;
	struct conf_sim_vm *s;

	for (size_t i = 0; i < c->sim.nvms; i++)
		if (strcmp(c->sim.vms[i].name, vm->name) == 0)
			return false;
	s = conf_add_sim_vm(c);
	x_replace(&s->name, vm->name);
	x_replace(&s->host, c->hosts[vm->host].name);
	s->dormant = d == NULL;
	s->vcpus = vcpus > 0 ? vcpus : 1;
	if (kb > 0)
		s->mem_kb = kb;
	if (type != VM_TYPE_UNKNOWN)
		s->type = (int)type;
	if (d != NULL && d->cpu_pm >= 0)
		s->load_pc = d->cpu_pm < 1000 * s->vcpus ?
		    d->cpu_pm / 10 / s->vcpus :
		    100;
	return true;
}

size_t
rehearsal_make(struct conf *copy, const struct model *m)
{
	struct conf dropped;
	size_t omitted = 0;

	/* The operator's own commands would run for real. */
	conf_init(&dropped);
	dropped.sim = copy->sim;
	dropped.commands = copy->commands;
	dropped.ncommands = copy->ncommands;
	conf_free(&dropped);
	copy->sim = dropped.sim;
	copy->commands = NULL;
	copy->ncommands = 0;
	copy->rehearsal = copy->simulated = true;
	copy->sim.sandbox = false;
	copy->read_only = false;
	for (size_t i = 0; i < copy->nclusters; i++) {
		copy->clusters[i].read_only = false;
		copy->clusters[i].on_host_down = ON_SUGGEST;
	}
	for (uint32_t i = 0; i < copy->nhosts; i++)
		add_host(copy, m, model_host(m, i));
	for (size_t i = 0; i < model_nvms(m); i++)
		omitted += !add_vm(copy, model_vm_at(m, i));
	return omitted;
}
