/* The command entries of the actions on VMs. verb_act.c runs them. */
#include "tui/cli/verb.h"

/* clang-format off */
#define PAUSED { "--paused", NULL, NULL, "leave it paused" }
#define TO { "--to", NULL, "HOST", "the destination; by default the best host" }
#define DOWN { "--confirm-down", NULL, "VM", "confirm that this VM runs nowhere " \
	"else, if that cannot be verified. If it does, its disks will be corrupted" }
#define RELAY { "--via-console", NULL, NULL, "relay through this machine, for " \
	"hosts that cannot log in to each other" }
#define BANDWIDTH { "--bandwidth", NULL, "SIZE", "copy at most so much of the " \
	"disks per second" }
/* clang-format on */
#define ALIAS(word) .aliases = ((const char *const[]){ word, NULL })

#define ROW(kind, verb, task, words, ...)                                      \
	[kind] = { .name = (verb),                                             \
		.group = (task),                                               \
		.args = (words),                                               \
		.subjects = FOR_VM,                                            \
		.action = &action_infos[kind],                                 \
		__VA_ARGS__ }

const struct verb verb_acts[ACTION_COUNT] = {
	ROW(ACTION_START, "start", GROUP_VM, "VM...",
	    .options = OPTIONS(PAUSED,
		{ "--other-disk", NULL, NULL,
		    "start it even if its disk there is another volume than "
		    "the one it last used" },
		{ "--stale", NULL, NULL,
		    "use an outdated replica or DRBD side" },
		{ "--lose-unwritten", NULL, NULL,
		    "start a saved VM without its saved memory" },
		{ "--keep-identity", NULL, NULL,
		    "start a copy although its original runs" },
		OPTION_WITH_DISKS, DOWN, OPTION_CONTROLLER, OPTION_SECOND_COPY),
	    .key = "start", .help = "start VMs",
	    .details =
		"A VM starts on its home host, or on the host given with --on. "
		"If that host has a replica, a last round comes first, so "
		"nothing is lost.",
	    .examples = "start web4 erp-archive\n"
			"start web4 --on falke"),
	ROW(ACTION_SHUTDOWN, "stop", GROUP_VM, "VM...", ALIAS("shutdown"),
	    .options = OPTIONS({ "--hard", NULL, NULL,
		"destroy VMs still running after --timeout (60s)" }),
	    .key = "shutdown", .help = "shut down VMs cleanly",
	    .examples = "stop 'web*' --hard --timeout 2m"),
	ROW(ACTION_REBOOT, "reboot", GROUP_VM, "VM...", .key = "reboot",
	    .options = OPTIONS({ "--cold", NULL, NULL,
		"stop and start it, which applies pending changes" }),
	    .help = "reboot VMs", .examples = "reboot web1"),
	ROW(ACTION_KILL, "kill", GROUP_VM, "VM...", ALIAS("destroy"),
	    .key = "kill", .help = "stop VMs immediately, like a power cut",
	    .examples = "kill web1"),
	ROW(ACTION_PAUSE, "pause", GROUP_VM, "VM...", .key = "pause-vm",
	    .help = "freeze VMs until they are unpaused",
	    .examples = "pause web1"),
	ROW(ACTION_UNPAUSE, "unpause", GROUP_VM, "VM...",
	    .options = OPTIONS(DOWN), .key = "pause-vm",
	    .help = "resume paused VMs", .examples = "unpause web1"),
	ROW(ACTION_SAVE, "save", GROUP_VM, "VM [PATH]", .rare = true,
	    .options = OPTIONS(OPTION_NO_ENCRYPT),
	    .help = "save a VM's memory to a file on its host, and stop it",
	    .examples = "save web1"),
	ROW(ACTION_RESTORE, "restore", GROUP_VM, "VM [PATH]",
	    .options = OPTIONS(PAUSED, DOWN, OPTION_SECOND_COPY,
		{ "--stale", NULL, NULL,
		    "resume it although its disks may be newer than the file" },
		{ "--keep-identity", NULL, NULL,
		    "start a copy although its original runs" }),
	    .rare = true, .help = "resume a VM from the file that save wrote",
	    .details = "Without PATH, it uses the VM's latest save file. For a "
		       "backup, use `xendeck backup restore`.",
	    .examples = "restore web1"),
	ROW(ACTION_RENAME, "rename", GROUP_VM, "VM NEW-NAME", .rare = true,
	    .help = "rename a VM",
	    .details = "It keeps its backups, its history and its protection. "
		       "It lists the other rules that stop or start to match, "
		       "and then asks on a terminal.",
	    .examples = "rename web1 www1"),
	ROW(ACTION_MEMORY, "mem-set", GROUP_DEVICES, "VM SIZE", .rare = true,
	    .help = "set a VM's memory, until it stops",
	    .details = "A size without a unit is in MiB.",
	    .examples = "mem-set web1 2GiB\n"
			"mem-set web1 2048"),
	ROW(ACTION_VCPUS, "vcpu-set", GROUP_DEVICES, "VM NUMBER", .rare = true,
	    .help = "set the number of active vCPUs, until it stops",
	    .examples = "vcpu-set web1 2"),
	ROW(ACTION_PIN, "vcpu-pin", GROUP_DEVICES, "VM [VCPU] CPUS",
	    .rare = true, .help = "pin vCPUs to physical CPUs",
	    .examples = "vcpu-pin web1 0-3\n"
			"vcpu-pin web1 1 0-3\n"
			"vcpu-pin web1 all"),
	ROW(ACTION_SCHED, "sched", GROUP_DEVICES,
	    "VM [weight=N] [cap=PERCENT] [period=US budget=US]", .rare = true,
	    .help = "set a VM's share of CPU time",
	    .details = "Weight and cap are for the credit schedulers. Period "
		       "and budget are for rtds, in microseconds per vCPU; add "
		       "extratime=0 to make the budget a hard limit.",
	    .examples = "sched web1 weight=512 cap=150\n"
			"sched web1 period=10000 budget=4000"),
	ROW(ACTION_DISK_ATTACH, "disk-attach", GROUP_DEVICES, "VM SPEC",
	    ALIAS("block-attach"), .rare = true,
	    .help = "attach a disk, until the VM stops",
	    .details = "See xl-disk-configuration(5) for SPEC.",
	    .examples = "disk attach web1 phy:/dev/vgs/scratch,xvdc,w\n"
			"block-attach web1 phy:/dev/vgs/scratch xvdc w"),
	ROW(ACTION_DISK_DETACH, "disk-detach", GROUP_DEVICES, "VM DEVICE",
	    ALIAS("block-detach"), .rare = true,
	    .options = OPTIONS({ "--lose-unwritten", NULL, NULL,
		"detach a writable disk, which the guest may have mounted" }),
	    .help = "detach a disk, until the VM stops",
	    .examples = "disk detach web2 xvdb"),
	ROW(ACTION_NIC_ATTACH, "nic-attach", GROUP_DEVICES, "VM SPEC",
	    ALIAS("network-attach"), .rare = true,
	    .help = "attach a network interface, until the VM stops",
	    .details = "See xl-network-configuration(5) for SPEC.",
	    .examples = "nic attach web1 bridge=xenbr0"),
	ROW(ACTION_NIC_DETACH, "nic-detach", GROUP_DEVICES, "VM MAC|NUMBER",
	    ALIAS("network-detach"), .rare = true,
	    .help = "detach a network interface, until the VM stops",
	    .examples = "nic detach web1 0"),
	ROW(ACTION_CD_INSERT, "cd-insert", GROUP_DEVICES, "VM DEVICE PATH",
	    .rare = true, .help = "insert an image into a CD drive",
	    .examples = "cd insert win-ad1 hdc /srv/debian.iso"),
	ROW(ACTION_CD_EJECT, "cd-eject", GROUP_DEVICES, "VM DEVICE",
	    .rare = true, .help = "eject a CD",
	    .examples = "cd eject win-ad1 hdc"),
	ROW(ACTION_TRIGGER, "trigger", GROUP_VM, "VM nmi|power|sleep|s3resume",
	    .rare = true, .help = "send an NMI or a power button event to a VM",
	    .examples = "trigger win-ad1 power"),
	ROW(ACTION_SYSRQ, "sysrq", GROUP_VM, "VM LETTER", .rare = true,
	    .help = "send a SysRq key to a Linux VM",
	    .examples = "sysrq web1 s"),
	ROW(ACTION_DUMP_CORE, "dump-core", GROUP_VM, "VM [PATH]", .rare = true,
	    .options = OPTIONS(OPTION_NO_ENCRYPT),
	    .help = "dump a VM's memory to a file on its host",
	    .examples = "dump-core web1 /var/tmp/web1.core"),
	ROW(ACTION_MIGRATE, "migrate", GROUP_CLUSTER, "VM...",
	    .options = OPTIONS(TO,
		{ "--live", "-l", NULL, "ignored: that is the default" },
		PAUSED, RELAY, OPTION_WITH_DISKS, OPTION_NO_ENCRYPT,
		{ "--pool", NULL, "NAME", "the pool for those disks there" },
		BANDWIDTH,
		{ "--max-downtime", NULL, "TIME",
		    "how long the guest may wait for their last changes" }),
	    .key = "migrate", .help = "migrate running VMs to another host",
	    .details = "As with xl, the host can follow the VMs without --to, "
		       "unless a VM has the same name.",
	    .examples = "migrate web1 falke\n"
			"migrate 'web*' --to falke --dry-run\n"
			"migrate sandbox2 --to spatz --with-disks"),
	ROW(ACTION_MOVE, "move", GROUP_CLUSTER, "VM...",
	    .options = OPTIONS(TO, DOWN, OPTION_WITH_DISKS, BANDWIDTH, RELAY,
		OPTION_NO_ENCRYPT,
		{ "--cold", NULL, NULL,
		    "ignored: migrate --cold is this command" }),
	    .replaces = "migrate", .with_option = "--cold",
	    .help = "shut down VMs and start them on another host",
	    .details =
		"A VM that is down moves too, and starts there. It stays "
		"stopped if it was stopped on purpose, or with "
		"--with-disks.",
	    .examples = "move web1 --to falke"),
	ROW(ACTION_REPAIR, "repair", GROUP_CLUSTER, "VM...",
	    .help = "clean up after a broken migration or storage job",
	    .examples = "repair web1 --dry-run"),
};
