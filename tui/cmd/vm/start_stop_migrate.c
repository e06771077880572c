/* The command entries of the actions on VMs. verb_act.c runs them. */
#include "core/actions/action.h"
#include "tui/call/entry.h"

/* clang-format off */
#define PAUSED { "--paused", .help = "leave it paused" }
#define TO { "--to", "HOST", IS_HOST, .help = "the destination; by default the best host" }
#define DOWN { "--confirm-down", "VM", IS_VM, .help = "confirm that this VM runs nowhere " \
	"else, if that cannot be verified. If it does, its disks will be corrupted" }
#define RELAY { "--via-console", .help = "relay through this machine, for " \
	"hosts that cannot log in to each other" }
#define BANDWIDTH { "--bandwidth", "SIZE", .help = "copy at most so much of the " \
	"disks per second" }
/* clang-format on */
const struct verb verb_vm_start = {
	.name = "start",
	.title = "Start a VM",
	.operands = { OPERAND_VMS },
	.options = OPTIONS(PAUSED,
	    { "--other-disk",
		.help =
		    "start it even if its disk there is another volume than "
		    "the one it last used" },
	    { "--stale", .help = "use an outdated replica or DRBD side" },
	    { "--lose-unwritten",
		.help = "start a saved VM without its saved memory" },
	    { "--keep-identity",
		.help = "start a copy although its original may run" },
	    OPTION_WITH_DISKS, OPTION_NO_ENCRYPT, DOWN, OPTION_CONTROLLER,
	    OPTION_SECOND_COPY),
	.help = "start VMs",
	.details =
	    "A VM starts on its home host, or on the host given with --on. "
	    "If that host has a replica, a last round comes first, so "
	    "nothing is lost.",
	.callings = "boot, up, power",
	.examples = "start web4 erp-archive\n"
		    "start web4 --on falke",
	.action = &action_infos[ACTION_START],
	.key = "start",
	.subjects = FOR_VM,
};

const struct verb verb_vm_stop = {
	.name = "stop",
	.title = "Shut a VM down",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--hard",
	    .help = "destroy VMs still running after --timeout (60s)" }),
	.help = "shut down VMs cleanly",
	.callings = "shutdown, shut, down, off, poweroff, graceful shutdown, "
		    "acpi",
	.examples = "stop 'web*' --hard --timeout 2m",
	.action = &action_infos[ACTION_SHUTDOWN],
	.key = "shutdown",
	.subjects = FOR_VM,
};

const struct verb verb_vm_reboot = {
	.name = "reboot",
	.title = "Reboot a VM",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--cold",
	    .help = "stop and start it, which applies pending changes" }),
	.help = "reboot VMs",
	.callings = "restart, reset, power cycle",
	.examples = "reboot web1",
	.action = &action_infos[ACTION_REBOOT],
	.key = "reboot",
	.subjects = FOR_VM,
};

const struct verb verb_vm_kill = {
	.name = "kill",
	.also = ALSO("destroy", "vm destroy"),
	.title = "Power a VM off",
	.operands = { OPERAND_VMS },
	.help = "stop VMs immediately, like a power cut",
	.callings = "destroy, force stop, hard stop, power cut, force off, "
		    "force, terminate, hard reset",
	.examples = "kill web1",
	.action = &action_infos[ACTION_KILL],
	.key = "kill",
	.subjects = FOR_VM,
};

const struct verb verb_vm_pause = {
	.name = "pause",
	.title = "Pause a VM",
	.operands = { OPERAND_VMS },
	.help = "freeze VMs until they are unpaused",
	.callings = "suspend, freeze",
	.examples = "pause web1",
	.action = &action_infos[ACTION_PAUSE],
	.key = "pause-vm",
	.subjects = FOR_VM,
};

const struct verb verb_vm_unpause = {
	.name = "unpause",
	.title = "Unpause a VM",
	.operands = { OPERAND_VMS },
	.options = OPTIONS(DOWN),
	.help = "resume paused VMs",
	.callings = "resume, continue, unfreeze, thaw, wake, wake up",
	.examples = "unpause web1",
	.action = &action_infos[ACTION_UNPAUSE],
	.key = "pause-vm",
	.subjects = FOR_VM,
};

const struct verb verb_vm_save = {
	.name = "save",
	.title = "Save a VM's memory to a file",
	.operands = { OPERAND_VM_LIST, { "PATH", .type = IS_OPTIONAL } },
	.options = OPTIONS(OPTION_NO_ENCRYPT),
	.help = "save a VM's memory to a file on its host, and stop it",
	.callings = "hibernate, suspend to disk, save state",
	.examples = "save web1",
	.action = &action_infos[ACTION_SAVE],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_restore = {
	.name = "restore",
	.title = "Resume a saved VM",
	.operands = { OPERAND_VM_LIST, { "PATH", .type = IS_OPTIONAL } },
	.options = OPTIONS(PAUSED, DOWN, OPTION_SECOND_COPY,
	    { "--stale",
		.help =
		    "resume it although its disks may be newer than the file" },
	    { "--keep-identity",
		.help = "start a copy although its original runs" }),
	.help = "resume a VM from the file that save wrote",
	.details = "Without PATH, it uses the VM's latest save file. For a "
		   "backup, use `xendeck backup restore`.",
	.misuse = { "--as --backup --stop --store --disk --file",
	    "for a backup, run: xendeck backup restore" },
	.examples = "restore web1",
	.action = &action_infos[ACTION_RESTORE],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_rename = {
	.name = "rename",
	.title = "Rename a VM",
	.operands = { OPERAND_VM, { .name = "NEW-NAME" } },
	.help = "rename a VM",
	.details = "It keeps its backups, its history and its protection. "
		   "It lists the other rules that stop or start to match, "
		   "and then asks on a terminal.",
	.callings = "name, change name, hostname",
	.examples = "rename web1 www1",
	.action = &action_infos[ACTION_RENAME],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_mem_set = {
	.name = "mem-set",
	.title = "Set the memory until it stops",
	.operands = { OPERAND_VM_LIST, { .name = "SIZE" } },
	.help = "set a VM's memory, until it stops",
	.details = "A size without a unit is in MiB.",
	.examples = "mem-set web1 2GiB\n"
		    "mem-set web1 2048",
	.action = &action_infos[ACTION_MEMORY],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_vcpu_set = {
	.name = "vcpu-set",
	.title = "Set the vCPUs until it stops",
	.operands = { OPERAND_VM_LIST, { .name = "NUMBER" } },
	.help = "set the number of active vCPUs, until it stops",
	.examples = "vcpu-set web1 2",
	.action = &action_infos[ACTION_VCPUS],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_vcpu_pin = {
	.name = "vcpu-pin",
	.title = "Pin vCPUs",
	.operands = { OPERAND_VM_LIST, { "VCPU", .type = IS_OPTIONAL },
	    { .name = "CPUS" } },
	.help = "pin vCPUs to physical CPUs",
	.callings = "pin, cpu affinity, numa",
	.examples = "vcpu-pin web1 0-3\n"
		    "vcpu-pin web1 1 0-3\n"
		    "vcpu-pin web1 all",
	.action = &action_infos[ACTION_PIN],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_sched = {
	.name = "sched",
	.title = "Set the share of CPU time",
	.operands = { OPERAND_VM_LIST, { "weight=N", .type = IS_OPTIONAL },
	    { "cap=PERCENT", .type = IS_OPTIONAL },
	    { "period=US budget=US", .type = IS_OPTIONAL } },
	.help = "set a VM's share of CPU time",
	.details = "Weight and cap are for the credit schedulers. Period "
		   "and budget are for rtds, in microseconds per vCPU; add "
		   "extratime=0 to make the budget a hard limit.",
	.callings = "cpu limit, cpu weight, cpu shares, cpu units, cap, "
		    "throttle",
	.examples = "sched web1 weight=512 cap=150\n"
		    "sched web1 period=10000 budget=4000",
	.action = &action_infos[ACTION_SCHED],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_trigger = {
	.name = "trigger",
	.title = "Send an NMI or a power button",
	.operands = { OPERAND_VM_LIST,
	    { "nmi|power|sleep|s3resume", .type = IS_CHOICE } },
	.help = "send an NMI or a power button event to a VM",
	.examples = "trigger win-ad1 power",
	.action = &action_infos[ACTION_TRIGGER],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_sysrq = {
	.name = "sysrq",
	.title = "Send a SysRq key",
	.operands = { OPERAND_VM_LIST, { .name = "LETTER" } },
	.help = "send a SysRq key to a Linux VM",
	.examples = "sysrq web1 s",
	.action = &action_infos[ACTION_SYSRQ],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_dump_core = {
	.name = "dump-core",
	.title = "Dump a VM's memory",
	.operands = { OPERAND_VM_LIST, { "PATH", .type = IS_OPTIONAL } },
	.options = OPTIONS(OPTION_NO_ENCRYPT),
	.help = "dump a VM's memory to a file on its host",
	.examples = "dump-core web1 /var/tmp/web1.core",
	.action = &action_infos[ACTION_DUMP_CORE],
	.rare = true,
	.subjects = FOR_VM,
};

const struct verb verb_vm_migrate = {
	.name = "migrate",
	.title = "Migrate a VM live",
	.operands = { OPERAND_VMS },
	.options = OPTIONS(TO,
	    { "--live", .alias = "-l", .help = "ignored: that is the default" },
	    PAUSED, RELAY, OPTION_WITH_DISKS, OPTION_NO_ENCRYPT,
	    { "--pool", "NAME", IS_POOL,
		.help = "the pool for those disks there" },
	    BANDWIDTH,
	    { "--max-downtime", "TIME",
		.help = "how long the guest may wait for their last changes" }),
	.help = "migrate running VMs to another host",
	.details = "As with xl, the host can follow the VMs without --to, "
		   "unless a VM has the same name.",
	.callings = "move, live migration, vmotion, move host, migrate host, "
		    "relocate",
	.examples = "migrate web1 falke\n"
		    "migrate 'web*' --to falke --dry-run\n"
		    "migrate sandbox2 --to spatz --with-disks",
	.action = &action_infos[ACTION_MIGRATE],
	.key = "migrate",
	.subjects = FOR_VM,
};

const struct verb verb_vm_move = {
	.name = "move",
	.also = ALSO("migrate --cold"),
	.title = "Move a VM, with a restart",
	.operands = { OPERAND_VMS },
	.options = OPTIONS(TO, DOWN, OPTION_WITH_DISKS, BANDWIDTH, RELAY,
	    OPTION_NO_ENCRYPT,
	    { "--cold", .help = "ignored: migrate --cold is this command" }),
	.help = "shut down VMs and start them on another host",
	.details = "A VM that is down moves too, and starts there. It stays "
		   "stopped if it was stopped on purpose, or with "
		   "--with-disks.",
	.callings = "cold migration, offline migration",
	.examples = "move web1 --to falke",
	.action = &action_infos[ACTION_MOVE],
	.subjects = FOR_VM,
};

const struct verb verb_vm_repair = {
	.name = "repair",
	.title = "Repair a VM after a broken job",
	.operands = { OPERAND_VMS },
	.help = "clean up after a broken migration or storage job",
	.callings = "fix, unlock, stuck",
	.examples = "repair web1 --dry-run",
	.action = &action_infos[ACTION_REPAIR],
	.subjects = FOR_VM,
};
