/* The commands of the nouns vm and rewind. */
#include "tui/cmd/vm/commands.h"

#include "tui/call/noun.h"
#include "tui/cmd/cluster/verb_list.h"
#include "tui/cmd/vm/verb_console.h"
#include "tui/console/command_view.h"

extern const struct verb verb_create, verb_delete, verb_vm_start, verb_vm_stop,
    verb_vm_reboot, verb_vm_kill, verb_vnc, verb_vm_migrate, verb_clone,
    verb_import, verb_rewind, verb_stats, verb_vm_rename, verb_top,
    verb_busiest, verb_vm_pause, verb_vm_unpause, verb_vm_save, verb_vm_restore,
    verb_vm_move, verb_preflight, verb_rewind_to, verb_rewind_undo,
    verb_undelete, verb_purge, verb_vm_repair, verb_run, verb_vm_mem_set,
    verb_vm_vcpu_set, verb_vm_vcpu_pin, verb_vm_sched, verb_vm_trigger,
    verb_vm_sysrq, verb_vm_dump_core, verb_why, verb_load;

static const struct verb verb_vm_list = {
	.name = "vm list",
	.also = ALSO("vm uptime", "nic list", "host vms"),
	.title = "List the VMs",
	.operands = { { "FILTER", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = verb_list_options,
	.help = "list the VMs",
	.misuse = { "--host --node --on --state --status",
	    "give a filter, such as host:adler or state:running" },
	.callings = "ps, inventory",
	.examples = "vm list 'state:running cpu>50'",
	.run = verb_list_run_vms,
	.replay = verb_list_vms,
	.open = command_list_vms,
};

static const struct verb verb_rewind_point = {
	.name = "rewind to",
	.also = ALSO("rewind NAME"),
	.operands = { OPERAND_VM,
	    { "POINT", .type = IS_POINT, .option = "--to" } },
	.use_of = &verb_rewind_to,
};

static const struct verb verb_rewind_back = {
	.name = "rewind undo",
	.operands = { OPERAND_VMS, { .option = "--undo", .value = "" } },
	.use_of = &verb_rewind_undo,
};

const struct noun noun_vm = {
	.name = "vm",
	.others = "guest,domain,instance",
	.within = "cluster",
	.heading = "VMs",
	.is_implied = true,
	.commands = COMMANDS(&verb_vm_list, &verb_show, &verb_create,
	    &verb_delete, &verb_set, &verb_vm_start, &verb_vm_stop,
	    &verb_vm_reboot, &verb_vm_kill, &verb_console, &verb_vnc,
	    &verb_vm_migrate, &verb_clone, &verb_import, &verb_rewind,
	    &verb_stats, &verb_why, &verb_vm_rename, &verb_load, &verb_top,
	    &verb_busiest, &verb_vm_pause, &verb_vm_unpause, &verb_vm_save,
	    &verb_vm_restore, &verb_vm_move, &verb_move_pool, &verb_preflight,
	    &verb_rewind_to, &verb_rewind_undo, &verb_undelete, &verb_purge,
	    &verb_vm_repair, &verb_run, &verb_vm_mem_set, &verb_vm_vcpu_set,
	    &verb_vm_vcpu_pin, &verb_vm_sched, &verb_vm_trigger, &verb_vm_sysrq,
	    &verb_vm_dump_core),
};

const struct noun noun_rewind = {
	.name = "rewind",
	.is_rare = true,
	.commands = COMMANDS(&verb_rewind_point, &verb_rewind_back),
};
