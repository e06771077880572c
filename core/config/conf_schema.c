/* The table of all settings, and the few functions that use it to move values
 * in and out of the structs of core/config/conf.h. A new setting is one line here and
 * one field there. */
#include "core/config/conf_schema.h"

#include <assert.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/config/poolkind.h"
#include "core/xen/obs.h"

enum {
	SECOND = 1000,
	MINUTE = 60 * SECOND,
	HOUR = 3600 * SECOND,
	DAY = 24 * HOUR,
	MIB = 1024,
	GIB = 1024 * MIB,
};

#define TIB ((int64_t)1024 * GIB)

#define AT(type, field) .offset = offsetof(struct type, field), \
	.size = sizeof(((struct type *)0)->field)
#define TEXT(longest) .min = 1, .max = (longest)
#define INHERIT(type) { "inherit", CONF_BOOL, AT(type, heir.inherit), \
	.title = "Inherit other settings", \
	.doc = "Take each missing setting from the next entry that covers the " \
	"same VMs. An empty value then stands for the default." }

static const struct conf_word transports[] = {
	{ "auto", TRANSPORT_AUTO },
	{ "libssh2", TRANSPORT_LIBSSH2 },
	{ "openssh", TRANSPORT_OPENSSH },
	{ "local", TRANSPORT_LOCAL },
	{ "sim", TRANSPORT_SIM },
	{ NULL, 0 },
};

static const struct conf_word observers[] = {
	{ "auto", OBSERVER_AUTO },
	{ "agent", OBSERVER_AGENT },
	{ "shell", OBSERVER_SHELL },
	{ NULL, 0 },
};

static const struct conf_word stats_sources[] = {
	{ "xenstat", STATS_XENSTAT },
	{ "xenctrl", STATS_XENCTRL },
	{ NULL, 0 },
};

static const struct conf_word handovers[] = {
	{ "explicit", HANDOVER_EXPLICIT },
	{ "xl", HANDOVER_XL },
	{ NULL, 0 },
};

static const struct conf_word reactions[] = {
	{ "suggest", ON_SUGGEST },
	{ "nothing", ON_NOTHING },
	{ "auto", ON_AUTO },
	{ NULL, 0 },
};

static const struct conf_word migrations[] = {
	{ "ssh", MIGRATION_BY_SSH },
	{ "console", MIGRATION_BY_CONSOLE },
	{ NULL, 0 },
};

static const struct conf_word tristates[] = {
	{ "auto", TRI_AUTO },
	{ "yes", TRI_YES },
	{ "no", TRI_NO },
	{ NULL, 0 },
};

static const struct conf_word moves[] = {
	{ "auto", MOVES_AUTO },
	{ "live", MOVES_LIVE },
	{ "cold", MOVES_COLD },
	{ "never", MOVES_NEVER },
	{ NULL, 0 },
};

static const struct conf_word ready_elses[] = {
	{ "continue", READY_ELSE_CONTINUE },
	{ "stop", READY_ELSE_STOP },
	{ NULL, 0 },
};

static const struct conf_word managers[] = {
	{ "xendeck", HA_BY_XENDECK },
	{ "pacemaker", HA_BY_PACEMAKER },
	{ "hosts", HA_ON_HOSTS },
	{ NULL, 0 },
};

static const struct conf_word roles[] = {
	{ "xen", ROLE_XEN },
	{ "storage", ROLE_STORAGE },
	{ NULL, 0 },
};

static const struct conf_word keeps[] = {
	{ "apart", KEEP_APART },
	{ "together", KEEP_TOGETHER },
	{ NULL, 0 },
};

static const struct conf_word vm_types[] = {
	{ "pv", VM_TYPE_PV },
	{ "pvh", VM_TYPE_PVH },
	{ "hvm", VM_TYPE_HVM },
	{ NULL, 0 },
};

static const struct conf_word whats[] = {
	{ "die", SIM_DIE },
	{ "boot", SIM_BOOT },
	{ "break", SIM_BREAK },
	{ "slow", SIM_SLOW },
	{ "heal", SIM_HEAL },
	{ "start", SIM_START },
	{ "stop", SIM_STOP },
	{ "reboot", SIM_REBOOT },
	{ "crash", SIM_CRASH },
	{ "pause", SIM_PAUSE },
	{ "unpause", SIM_UNPAUSE },
	{ "rename", SIM_RENAME },
	{ "migrate", SIM_MIGRATE },
	{ "migrate-fail", SIM_MIGFAIL },
	{ "duplicate", SIM_DUPLICATE },
	{ "command-hangs", SIM_RUN_HANG },
	{ "command-lost", SIM_RUN_LOST },
	{ "answer-lost", SIM_RUN_MUTE },
	{ "copy-breaks", SIM_MIG_BREAK },
	{ "copy-stays", SIM_MIG_BOTH },
	{ "handshake-breaks", SIM_MIG_HAND },
	{ "handshake-mute", SIM_MIG_MUTE },
	{ "disk-full", SIM_DISK_FULL },
	{ "disk-free", SIM_DISK_FREE },
	{ "ssh-refused", SIM_SSH_REFUSED },
	{ "ssh-allowed", SIM_SSH_ALLOWED },
	{ "deaf", SIM_DEAF },
	{ "stubborn", SIM_STUBBORN },
	{ "willing", SIM_WILLING },
	{ NULL, 0 },
};

const struct conf_word conf_style_words[] = {
	{ "normal", 0 },
	{ "header", 1 },
	{ "header-warn", 2 },
	{ "columns", 3 },
	{ "sorted", 4 },
	{ "cluster", 5 },
	{ "host", 6 },
	{ "faint", 7 },
	{ "stale", 8 },
	{ "good", 9 },
	{ "busy", 10 },
	{ "warn", 11 },
	{ "alarm", 12 },
	{ "low", 13 },
	{ "mid", 14 },
	{ "high", 15 },
	{ "label", 16 },
	{ "title", 17 },
	{ "match", 18 },
	{ "input", 19 },
	{ "status", 20 },
	{ "key", 21 },
	{ "key-label", 22 },
	{ "box", 23 },
	{ "cpu", 24 },
	{ "memory", 25 },
	{ "network", 26 },
	{ "disk", 27 },
	{ "rule", 28 },
	{ "header-good", 29 },
	{ "header-busy", 30 },
	{ "tab", 31 },
	{ "selected", CONF_STYLE_SELECTED },
	{ NULL, 0 },
};

static const struct conf_setting top[] = {
	{ "refresh", CONF_MS, AT(conf, refresh_ms), .min = 100, .max = HOUR,
	    .def = SECOND,
	    .title = "Poll hosts every",
	    .doc = "How often each host is polled." },
	{ "stale", CONF_MS, AT(conf, stale_ms), .min = SECOND, .max = DAY,
	    .def = 10 * SECOND,
	    .title = "Metrics are stale after",
	    .doc = "Time without a report after which a host's metrics are "
	    "stale." },
	{ "connects", CONF_INT, AT(conf, connects), .min = 1, .max = 256,
	    .def = 16,
	    .title = "Parallel SSH logins",
	    .doc = "SSH handshakes that may run at once." },
	{ "tape", CONF_KB, AT(conf, tape_kb), .max = 64 * (int64_t)GIB,
	    .def = 64 * MIB,
	    .title = "Session history size", .zero = "none",
	    .doc = "Space for the session history, to go back "
	    "in time; 0: none." },
	{ "tape_interval", CONF_MS, AT(conf, tape_interval_ms), .min = 100,
	    .max = HOUR, .def = 5 * SECOND,
	    .title = "Session history interval",
	    .doc = "Interval between a host's metrics in the session "
	    "history, at most half of stale; changes are always recorded." },
	{ "read_only", CONF_BOOL, AT(conf, read_only),
	    .title = "Read-only mode",
	    .doc = "Refuse every action, on all clusters." },
	{ "history", CONF_TEXT, AT(conf, history), TEXT(1023), .secret = true,
	    .file_options = "sslcert sslkey sslrootcert sslcrl passfile",
	    .title = "Shared history database",
	    .doc = "A "
	    "postgresql:// URL, to share alarms and history between machines." },
	{ "history_keep", CONF_MS, AT(conf, history_keep_ms), .min = SECOND,
	    .max = INT64_C(36600) * DAY, .def = INT64_C(400) * DAY,
	    .title = "Keep alarm history for",
	    .doc = "How long alarms and check results are kept." },
	{ "metrics_file", CONF_PATH, AT(conf, metrics_file), TEXT(1023),
	    .file = CONF_FILE_LOCAL,
	    .title = "Prometheus metrics file",
	    .doc = "A node_exporter textfile that guard keeps current." },
	{ "heartbeat", CONF_TEXT, AT(conf, heartbeat), TEXT(1023),
	    .secret = true,
	    .title = "Heartbeat URL",
	    .doc = "A URL that guard calls while all is well, "
	    "so that an outside service notices a dead site." },
	{ "heartbeat_every", CONF_MS, AT(conf, heartbeat_ms), .min = SECOND,
	    .max = HOUR, .def = MINUTE,
	    .title = "Call the heartbeat every",
	    .doc = "Time between calls of the heartbeat URL." },
	{ "weekly_report", CONF_TEXT, AT(conf, weekly_report), TEXT(64),
	    .title = "Time of the weekly report",
	    .doc = "The day and local time at which guard sends its report, "
	    "also when all is well; or never. By default, Mon 08:00." },
	{ "journal", CONF_PATH, AT(conf, journal), TEXT(1023),
	    .file = CONF_FILE_LOCAL,
	    .title = "Journal file",
	    .doc = "The journal file. All operators of the same hosts on this "
	    "machine should share it, and wall screens read it; default: "
	    "journal.db below the state directory, or in "
	    "/var/lib/xendeck for users who can write there." },
	{ "columns", CONF_LIST, AT(conf, columns), TEXT(1023),
	    .title = "Columns of the VM list",
	    .doc = "Columns of the home screen in order, each with an optional "
	    "width (\"name:24\"); default: as many as fit." },
	{ "mouse", CONF_BOOL, AT(conf, mouse), .def = 1,
	    .title = "Use the mouse",
	    .doc = "Whether the console uses the mouse; if not, the terminal's "
	    "own selection needs no Shift." },
	{ "vnc_viewer", CONF_TEXT, AT(conf, vnc_viewer), TEXT(1000),
	    .secret = true,
	    .file = CONF_FILE_LOCAL,
	    .title = "VNC viewer",
	    .doc = "The program that shows a VM's screen, and its arguments, "
	    "as in commands; {port} is the screen's port on 127.0.0.1. "
	    "Default: the first installed of vncviewer, remote-viewer, krdc "
	    "and remmina." },
	{ "theme", CONF_NAME, AT(conf, theme), TEXT(64),
	    .title = "Colour theme",
	    .doc = "dark, light, colour-blind, mono, or one of themes; "
	    "default: auto, which asks the terminal whether it is light." },
	{ "ascii", CONF_BOOL, AT(conf, ascii),
	    .title = "ASCII characters only",
	    .doc = "Draw with ASCII characters only." },
	{ "reader", CONF_BOOL, AT(conf, reader),
	    .title = "Screen reader mode",
	    .doc = "Sentences for a screen reader in place of a table." },
	{ "reader_refresh", CONF_MS, AT(conf, reader_refresh_ms), .max = DAY,
	    .title = "Screen reader updates", .zero = "on selection",
	    .doc = "How often a screen reader gets new metrics; 0 s: only when "
	    "the selection moves." },
	{ .name = NULL },
};

static const struct conf_setting cluster[] = {
	{ "name", CONF_TEXT, true, AT(conf_cluster, name), TEXT(64),
	    .title = "Name",
	    .doc = "Unique name of the cluster." },
	{ "production", CONF_BOOL, AT(conf_cluster, production),
	    .title = "Production cluster",
	    .doc = "Interruptions are confirmed by typing a name; see "
	    "CONFIRMATIONS in xendeck(1)." },
	{ "read_only", CONF_BOOL, AT(conf_cluster, read_only),
	    .title = "Read-only mode",
	    .doc = "Refuse every action on this cluster." },
	{ "definitions", CONF_LIST, AT(conf_cluster, definitions), TEXT(1023),
	    .title = "VM definition directories",
	    .doc = "Directories of VM definitions on its hosts, unless a host "
	    "sets its own; default: /etc/xen." },
	{ "shared_disks", CONF_LIST, AT(conf_cluster, shared_disks), TEXT(4000),
	    .title = "Multi-writer disks",
	    .doc = "Disks that several VMs may write to at once, as with OCFS2: "
	    "paths or patterns." },
	{ "shared_paths", CONF_LIST, AT(conf_cluster, shared_paths), TEXT(4000),
	    .title = "Disks on shared storage",
	    .doc = "Disks that are the same storage on all its hosts, where "
	    "xendeck cannot verify that: paths or patterns. A VM fails over only "
	    "to a host that is known to have its disks." },
	{ "storage_group", CONF_NAME, AT(conf_cluster, storage_group), TEXT(64),
	    .title = "Storage group",
	    .doc = "In clusters with the same storage_group, equal disk paths "
	    "mean the same disk. LVM, SAN and NFS disks are recognised without "
	    "it." },
	{ "ha", CONF_WORD, AT(conf_cluster, ha), .words = managers,
	    .title = "HA manager",
	    .doc = "What recovers its VMs. With pacemaker, xendeck starts, "
	    "stops and migrates them through Pacemaker. With hosts, which "
	    "xendeck ha enable sets, guard runs on one of the hosts." },
	{ "role", CONF_WORD, AT(conf_cluster, role), .words = roles,
	    .title = "Role",
	    .doc = "storage: its hosts are storage servers without Xen." },
	{ "handover", CONF_WORD, AT(conf_cluster, handover),
	    .words = handovers, .def = HANDOVER_EXPLICIT,
	    .title = "Migration handover",
	    .doc = "What unpauses a migrated VM. explicit: the console, after "
	    "verifying that the source has no copy; xl: xl, immediately." },
	{ "tolerate_failures", CONF_INT, AT(conf_cluster, tolerate_failures),
	    .max = 4, .def = -1,
	    .title = "Host failures to tolerate",
	    .doc = "How many hosts may fail at once with "
	    "capacity left for all running VMs; default: 1, and 0 where there "
	    "is one host." },
	{ "cpu_overcommit", CONF_INT, AT(conf_cluster, cpu_overcommit),
	    .max = 1000,
	    .title = "Virtual CPUs per CPU", .zero = "no limit",
	    .doc = "vCPUs that a host may run for each of its "
	    "CPUs; 0: as many as there is memory for." },
	{ "max_migrations", CONF_INT, AT(conf_cluster, max_migrations),
	    .max = 1000,
	    .title = "Parallel migrations", .zero = "no limit",
	    .doc = "Concurrent migrations; 0: no limit." },
	{ "max_migrations_per_host", CONF_INT, AT(conf_cluster,
	    max_migrations_per_host), .max = 100, .def = 1,
	    .title = "Parallel migrations per host", .zero = "no limit",
	    .doc = "Concurrent migrations from or to one host; 0: no limit." },
	{ "max_starts", CONF_INT, AT(conf_cluster, max_starts), .max = 1000,
	    .title = "Parallel starts", .zero = "no limit",
	    .doc = "Concurrent VM starts; 0: no limit." },
	{ "max_starts_per_host", CONF_INT, AT(conf_cluster,
	    max_starts_per_host), .max = 100, .def = 2,
	    .title = "Parallel starts per host", .zero = "no limit",
	    .doc = "Concurrent VM starts on one host; 0: no limit." },
	{ "on_host_down", CONF_WORD, AT(conf_cluster, on_host_down),
	    .words = reactions,
	    .title = "When a host is down",
	    .doc = "When a host is down: suggest a plan that starts its VMs "
	    "elsewhere, or nothing. With auto, guard applies the plan." },
	{ "on_host_back", CONF_WORD, AT(conf_cluster, on_host_back),
	    .words = reactions,
	    .title = "When a host is back",
	    .doc = "When a host has booted: suggest failing back its VMs. "
	    "With auto, guard applies the plan." },
	{ "on_host_joined", CONF_WORD, AT(conf_cluster, on_host_joined),
	    .words = reactions,
	    .title = "When a host joins",
	    .doc = "When a host is new and empty: suggest balancing the "
	    "cluster. With auto, guard applies the plan." },
	{ "on_overload", CONF_WORD, AT(conf_cluster, on_overload),
	    .words = reactions,
	    .title = "When a host is overloaded",
	    .doc = "When a host's memory or processors are over their "
	    "limits: suggest balancing the cluster. With auto, guard applies "
	    "the plan." },
	{ "fence_delay", CONF_MS, AT(conf_cluster, fence_delay_ms),
	    .min = SECOND, .max = DAY, .def = 12 * SECOND,
	    .title = "Fence a host after",
	    .doc = "How long a "
	    "host must be unreachable before guard fences it." },
	{ "boot_grace", CONF_MS, AT(conf_cluster, boot_grace_ms), .max = DAY,
	    .def = 20 * MINUTE,
	    .title = "Time for a host to boot", .zero = "none",
	    .doc = "How long a host may take to boot. Guard waits that long "
	    "before it fences a host that may be booting. Jobs wait as long, "
	    "and at least 20 min." },
	{ "fence_check", CONF_MS, AT(conf_cluster, fence_check_ms),
	    .min = 10 * SECOND, .max = DAY, .def = 10 * MINUTE,
	    .title = "Test fence devices every",
	    .doc = "How often guard tests each host's fence devices." },
	{ "max_fences", CONF_INT, AT(conf_cluster, max_fences), .min = 1,
	    .max = 1000, .def = 2,
	    .title = "Fence limit",
	    .doc = "How many hosts guard may power off "
	    "within fence_interval, each once." },
	{ "fence_interval", CONF_MS, AT(conf_cluster, fence_interval_ms),
	    .max = DAY, .def = 10 * MINUTE,
	    .title = "Period of the fence limit", .zero = "none",
	    .doc = "The period of max_fences." },
	{ "power_on_after_fence", CONF_BOOL, AT(conf_cluster,
	    power_on_after_fence),
	    .title = "Power on after a fence",
	    .doc = "Guard powers a fenced host on again "
	    "after the failover." },
	{ "fence_verified_only", CONF_BOOL, AT(conf_cluster,
	    fence_verified_only),
	    .title = "Verified fence devices only",
	    .doc = "A fence device cuts no power until it is verified. "
	    "ha enable switches this on for a new cluster. If it is missing "
	    "and failover is manual, each cut is a risk." },
	{ "restart_limit", CONF_INT, AT(conf_cluster, restart_limit), .min = 1,
	    .max = 100, .def = 3,
	    .title = "Restarts per VM and hour",
	    .doc = "How often guard starts one VM within an hour." },
	{ "migration", CONF_WORD, AT(conf_cluster, migration),
	    .words = migrations, .def = MIGRATION_BY_SSH,
	    .title = "Migration transport",
	    .doc = "Transport for live migration: ssh between the hosts, which "
	    "needs root login on the target; or through the console, which is "
	    "slower and needs no trust between them." },
	{ "migration_ssh", CONF_TEXT, AT(conf_cluster, migration_ssh),
	    TEXT(255), .secret = true,
	    .file_options = "-i -F *IdentityFile *CertificateFile "
	    "*KnownHostsFile",
	    .title = "SSH options for migration",
	    .doc = "More options for ssh between the hosts: \"-p 2222 -i "
	    "/root/.ssh/migrate -c aes128-gcm@openssh.com\"." },
	{ "move_disks", CONF_BOOL, AT(conf_cluster, move_disks),
	    .title = "Plans copy local disks",
	    .doc = "Evacuation, maintenance, failback and balancing copy local "
	    "disks, as with --with-disks." },
	{ "migration_bandwidth", CONF_KB, AT(conf_cluster, migration_kb_s),
	    .per_second = true,
	    .max = TIB,
	    .title = "Disk copy speed limit", .zero = "no limit",
	    .doc = "Limit per second for copying the local disks of "
	    "each VM; 0: none." },
	{ "max_downtime", CONF_MS, AT(conf_cluster, max_downtime_ms),
	    .min = SECOND, .max = 2 * MINUTE, .def = 10 * SECOND,
	    .title = "Longest migration downtime",
	    .doc = "How long a migrating guest may wait for the last changes of "
	    "its local disks. After that it resumes where it was." },
	{ "move_window", CONF_TEXT, AT(conf_cluster, move_window), TEXT(255),
	    .title = "Times for moving VMs",
	    .doc = "When plans may move its VMs for non-urgent balancing or "
	    "failback: \"Mon-Fri 22:00-06:00; Sat,Sun\", in this machine's "
	    "local time; default: any time." },
	{ .name = NULL },
};

static const struct conf_setting host[] = {
	{ "name", CONF_NAME, true, AT(conf_host, name), TEXT(64),
	    .title = "Name",
	    .doc = "Name of the host; unique in the whole file." },
	{ "address", CONF_NAME, AT(conf_host, address), TEXT(255),
	    .title = "Address",
	    .doc = "Name or address to connect to; default: its name." },
	{ "port", CONF_INT, AT(conf_host, port), .min = 1, .max = 65535,
	    .title = "SSH port",
	    .doc = "TCP port of its SSH server; default: ssh_config's." },
	{ "user", CONF_NAME, AT(conf_host, user), TEXT(64),
	    .title = "SSH user",
	    .doc = "User to log in as; default: ssh_config's." },
	{ "key", CONF_PATH, AT(conf_host, key), TEXT(1023),
	    .title = "SSH key",
	    .doc = "Private key; default: ssh_config's and ssh-agent's." },
	{ "known_hosts", CONF_PATH, AT(conf_host, known_hosts), TEXT(1023),
	    .title = "Known hosts file",
	    .doc = "Known host keys; default: the user's and the system's." },
	{ "ssh_config", CONF_PATH, AT(conf_host, ssh_config), TEXT(1023),
	    .title = "SSH configuration file",
	    .doc = "OpenSSH configuration; default: the user's and the "
	    "system's." },
	{ "jump", CONF_NAME, AT(conf_host, jump), TEXT(1023),
	    .title = "Jump hosts",
	    .doc = "Jump hosts, as for ssh -J; else ssh_config's." },
	{ "migration_address", CONF_NAME, AT(conf_host, migration_address),
	    TEXT(255),
	    .title = "Migration address",
	    .doc = "Address that other hosts migrate VMs to; "
	    "default: its address." },
	{ "transport", CONF_WORD, AT(conf_host, transport),
	    .words = transports, .def = TRANSPORT_AUTO,
	    .title = "Connection type",
	    .doc = "How to reach it; auto detects it." },
	{ "observer", CONF_WORD, AT(conf_host, observer), .words = observers,
	    .def = OBSERVER_AUTO,
	    .title = "Source of metrics",
	    .doc = "Source of its metrics: xendeck-agent, or xl in a shell." },
	{ "agent", CONF_TEXT, AT(conf_host, agent), TEXT(1023),
	    .text = "xendeck-agent",
	    .title = "Agent command",
	    .doc = "The agent's command on the host." },
	{ "definitions", CONF_LIST, AT(conf_host, definitions), TEXT(1023),
	    .title = "VM definition directories",
	    .doc = "Directories of VM definitions on the host; default: the "
	    "cluster's." },
	{ "sudo", CONF_WORD, AT(conf_host, sudo), .words = tristates,
	    .def = TRI_AUTO,
	    .title = "Use sudo",
	    .doc = "Whether to use sudo; auto: when the login is not root." },
	{ "reserve", CONF_KB, AT(conf_host, reserve_kb), .max = 1024 * TIB,
	    .title = "Reserved memory", .zero = "none",
	    .doc = "Memory that is never planned for VMs." },
	{ "dom0_min_memory", CONF_KB, AT(conf_host, dom0_min_kb),
	    .min = 128 * MIB, .max = 1024 * TIB, .def = 2 * GIB,
	    .title = "Minimum dom0 memory",
	    .doc = "With autoballooning, dom0's memory above this counts as "
	    "free." },
	{ "stats", CONF_WORD, AT(conf_host, stats), .words = stats_sources,
	    .title = "Agent's metrics library",
	    .doc = "The agent's source of CPU and memory metrics; xenctrl is "
	    "cheaper and has no per-vCPU times." },
	{ "cpu_reserve", CONF_INT, AT(conf_host, cpu_reserve), .max = 4096,
	    .title = "Reserved CPUs", .zero = "none",
	    .doc = "CPUs that are never planned for VMs." },
	{ "site", CONF_NAME, AT(conf_host, site), TEXT(64),
	    .title = "Site",
	    .doc = "Its building or room. In failover and other plans, this "
	    "name stands for all hosts there." },
	{ "cpu_kind", CONF_NAME, AT(conf_host, cpu_kind), TEXT(64),
	    .title = "CPU model label",
	    .doc = "A label of your choice for the host's CPU model. Plans "
	    "migrate VMs live only between hosts with the same label." },
	{ "memory_alarm", CONF_INT, AT(conf_host, memory_alarm), .max = 100,
	    .def = -1,
	    .title = "Memory alarm above", .percent = true, .zero = "never",
	    .doc = "Its own limit in place of alarms.host_memory." },
	{ "cpu_alarm", CONF_INT, AT(conf_host, cpu_alarm), .max = 100,
	    .def = -1,
	    .title = "CPU alarm above", .percent = true, .zero = "never",
	    .doc = "Its own limit in place of alarms.host_cpu." },
	{ .name = NULL },
};

static const struct conf_word fence_places[] = {
	{ "admin", RUN_ON_ADMIN },
	{ "peer", RUN_ON_PEER },
	{ NULL, 0 },
};

static const struct conf_setting fence[] = {
	{ "agent", CONF_NAME, true, AT(conf_fence, agent), TEXT(1023),
	    .file = CONF_FILE_COMMAND,
	    .title = "Fence agent",
	    .doc = "A fence agent, such as fence_ipmilan." },
	{ "run_on", CONF_WORD, AT(conf_fence, run_on), .words = fence_places,
	    .title = "Agent runs on",
	    .doc = "Where the agent runs and its files are read. admin: on this "
	    "machine; peer: as root on another reachable host of the cluster, "
	    "as fence_sbd needs. All devices of a host must agree." },
	{ "options", CONF_LIST, AT(conf_fence, options), TEXT(4000),
	    .file_options = "identity_file *_script",
	    .title = "Agent options",
	    .doc = "The agent's options, each as \"KEY=VALUE\"." },
	{ "password_file", CONF_PATH, AT(conf_fence, password_file), TEXT(1023),
	    .title = "Password file",
	    .doc = "File whose first line is the device's password." },
	{ "secrets_file", CONF_PATH, AT(conf_fence, secrets_file), TEXT(1023),
	    .title = "Secrets file",
	    .doc = "File of further KEY=VALUE lines, which are never shown." },
	{ "level", CONF_INT, AT(conf_fence, level), .min = 1, .max = 9,
	    .title = "Fence level",
	    .doc = "Devices of one level must all be off, as with two power "
	    "supplies. A host's outlets without a level must all be off too. "
	    "Any other device without a level is enough alone. A smart plug "
	    "always shares the level of its host's other outlets." },
	{ "timeout", CONF_MS, AT(conf_fence, timeout_ms), .min = SECOND,
	    .max = 10 * MINUTE, .def = MINUTE,
	    .title = "Timeout",
	    .doc = "Limit for one call of the agent. fence_sbd needs its "
	    "disk's msgwait plus 10 seconds." },
	{ .name = NULL },
};

static const struct conf_setting storage[] = {
	{ "templates", CONF_PATH, AT(conf, templates), TEXT(1023),
	    .file = CONF_FILE_LOCAL,
	    .title = "Template directory",
	    .doc =
	    "Directory of templates on this machine; default: beside the "
	    "journal." },
	{ "isos", CONF_NAME, AT(conf, isos), TEXT(200),
	    .title = "ISO directory",
	    .doc =
	    "Directory of ISOs on each host; default: " CONF_ISOS "." },
	{ "backup_store", CONF_TEXT, AT(conf, backup_store), TEXT(1023),
	    .title = "Main backup store",
	    .doc =
	    "An absolute directory or ssh://USER@HOST/PATH, for one borg "
	    "repository per VM; else beside the journal." },
	{ "backup_passphrase_file", CONF_PATH, AT(conf, backup_passphrase_file),
	    TEXT(1023),
	    .title = "Backup passphrase file",
	    .doc = "Its first line is the passphrase of all stores; default: "
	    "backup.passphrase beside this file, if that exists." },
	{ "backup_encrypt", CONF_WORD, AT(conf, backup_encrypt),
	    .words = tristates, .def = TRI_AUTO,
	    .title = "Encrypt the main store",
	    .doc = "As encrypt of a further store." },
	{ "backup_bandwidth", CONF_KB, AT(conf, backup_kb_s), .per_second = true,
	    .max = TIB,
	    .title = "Backup speed limit", .zero = "no limit",
	    .doc = "Limit per second for each backup or restore, and "
	    "for a verification's read of the newest backup; 0: no limit." },
	{ "backup_on_host", CONF_WORD, AT(conf, backup_on_host),
	    .words = tristates, .def = TRI_AUTO,
	    .title = "Run borg on the hosts",
	    .doc = "Use borg on hosts that have it, which gives them the "
	    "passphrase of an encrypted store; auto: for such a store, only on "
	    "hosts under ha enable, which have the passphrase already." },
	{ "snapshot_percent", CONF_INT, AT(conf, snapshot_percent), .min = 1,
	    .max = 100, .def = 20,
	    .title = "Size of thick snapshots", .percent = true,
	    .doc = "How much of a thick LVM volume may "
	    "change before its snapshot overflows. A named snapshot gets more "
	    "if its group has the space. In a fuller group, it gets what is "
	    "free, as does a backup." },
	{ "max_pause", CONF_MS, AT(conf, max_pause_ms), .min = SECOND,
	    .max = 4 * MINUTE, .def = MINUTE,
	    .title = "Longest pause for snapshots",
	    .doc = "How long a guest with several disks may be paused for their "
	    "snapshots. After that its host unpauses it, and the round, backup "
	    "or clone fails." },
	{ .name = NULL },
};

static const struct conf_setting pool[] = {
	{ "type", CONF_WORD, true, AT(conf_pool, type), .words = poolkind_words,
	    .title = "Type",
	    .doc = "The driver; dir holds raw files." },
	{ "location", CONF_NAME, true, AT(conf_pool, location), TEXT(128),
	    .title = "Location",
	    .doc = "VG (also for drbd), VG/THINPOOL, a directory, a ZFS "
	    "dataset, or for iscsi PORTAL-ADDRESS/VG." },
	{ "initiators", CONF_LIST, AT(conf_pool, initiators), TEXT(800),
	    .title = "Allowed iSCSI initiators",
	    .doc = "For iscsi: the addresses or networks that may log in." },
	{ "name", CONF_NAME, AT(conf_pool, name), TEXT(64),
	    .title = "Name",
	    .doc = "For --pool; default: its location." },
	{ "cluster", CONF_TEXT, AT(conf_pool, cluster), TEXT(64),
	    .title = "Cluster",
	    .doc = "The cluster that has it; default: any." },
	{ "sole_writer", CONF_BOOL, AT(conf_pool, sole_writer),
	    .title = "Only this machine writes",
	    .doc = "Declares "
	    "that only xendeck on this machine changes this shared volume group." },
	{ .name = NULL },
};

#define TITLE_keep_last    "Newest backups to keep"
#define TITLE_keep_hourly  "Hourly backups to keep"
#define TITLE_keep_daily   "Daily backups to keep"
#define TITLE_keep_weekly  "Weekly backups to keep"
#define TITLE_keep_monthly "Monthly backups to keep"

#define KEEP(type, field, least, usual, text) { #field, CONF_INT, \
	AT(type, field), .min = (least), .max = 10000, .def = (usual), \
	.title = TITLE_##field, .doc = (text) }

/* Without a value, confstore_rule() asks the VM's rule. */
#define STORE_KEEP(field, least, what, usual) KEEP(conf_store, field, least, -1, \
	"Pruning keeps " what ". Default: as the VM's rule says, but at least " usual ".")

const struct conf_word conf_intervals[] = {
	{ "hourly", HOUR }, { "daily", DAY }, { "weekly", 7 * DAY }, { NULL, 0 },
};

static const struct conf_setting backup[] = {
	{ "match", CONF_TEXT, true, AT(conf_backup, match), TEXT(255),
	    .title = "VMs",
	    .doc = "Name of the VM, or a pattern; the first match counts." },
	{ "cluster", CONF_TEXT, AT(conf_backup, cluster), TEXT(64),
	    .title = "Cluster",
	    .doc = "Limits it to one cluster; default: all." },
	INHERIT(conf_backup),
	{ "every", CONF_MS, AT(conf_backup, every_ms), .max = INT64_C(3660) * DAY,
	    .words = conf_intervals,
	    .title = "Backup interval", .zero = "never",
	    .doc = "How often guard or backup run backs it up; 0 s: never." },
	{ "at", CONF_TEXT, AT(conf_backup, at), TEXT(64),
	    .title = "Backup time",
	    .doc = "Local time of "
	    "day, such as 02:30. The interval must then be whole days, and is "
	    "daily by default; weekly means on Sundays." },
	{ "hourly", CONF_BOOL, AT(conf_backup, hourly),
	    .title = "Also back up hourly",
	    .doc = "With an interval of a day or more: also back up each hour, "
	    "if the VM runs on thin LVM or ZFS, and the store is a directory or "
	    "on a host, follows this schedule, and is under 80 % full. A rule "
	    "with its own every or at does not inherit this." },
	{ "verify_every", CONF_MS, AT(conf_backup, verify_ms),
	    .max = INT64_C(3660) * DAY, .def = 7 * DAY, .words = conf_intervals,
	    .title = "Verification interval", .zero = "never",
	    .doc = "How often guard or backup run verifies its backups; 0 s: "
	    "never." },
	KEEP(conf_backup, keep_last, 1, 3, "Pruning keeps this many of the newest backups."),
	KEEP(conf_backup, keep_hourly, 0, -1, "Pruning keeps one backup for each of this many hours. "
	    "Default: those of a day, if backups run more often than daily."),
	KEEP(conf_backup, keep_daily, 0, 7, "Pruning keeps one backup for each of this many days."),
	KEEP(conf_backup, keep_weekly, 0, 4, "Pruning keeps one backup for each of this many weeks."),
	KEEP(conf_backup, keep_monthly, 0, 6, "Pruning keeps one backup for each of this many months."),
	{ "freeze", CONF_TEXT, AT(conf_backup, freeze), TEXT(1000), .secret = true,
	    .file = CONF_FILE_COMMAND,
	    .title = "Command before snapshot",
	    .doc = "Shell "
	    "command on this machine before the snapshot; it gets $XENDECK_VM and "
	    "$XENDECK_HOST." },
	{ "thaw", CONF_TEXT, AT(conf_backup, thaw), TEXT(1000),
	    .secret = true,
	    .file = CONF_FILE_COMMAND,
	    .title = "Command after snapshot",
	    .doc = "Shell command on this machine after the snapshot, even "
	    "if that failed; it gets $XENDECK_VM and $XENDECK_HOST." },
	{ "stop", CONF_BOOL, AT(conf_backup, stop),
	    .title = "Shut down for backups",
	    .doc = "Shut the VM down for the backup, as with --mode stop. "
	    "With at, guard shuts a VM down only in the three hours from that "
	    "time. The VMs take turns, the one with the oldest backup first." },
	{ "incremental", CONF_BOOL, AT(conf_backup, incremental), .def = 1,
	    .title = "Incremental backups",
	    .doc = "On thin LVM and ZFS, keep the last backup's snapshot, and "
	    "read only what has changed since." },
	{ "compare_every", CONF_MS, AT(conf_backup, compare_ms),
	    .max = INT64_C(3660) * DAY, .def = 7 * DAY, .words = conf_intervals,
	    .title = "Full comparison interval", .zero = "never",
	    .doc = "How often an incremental backup is compared with the "
	    "whole disk; 0 s: never." },
	{ "stores", CONF_LIST, AT(conf_backup, stores), TEXT(255),
	    .title = "Backup stores",
	    .doc = "Where its backups go: names of stores, or main for "
	    "backup_store, which is the default." },
	{ "exclude", CONF_LIST, AT(conf_backup, exclude), TEXT(1000),
	    .title = "Excluded disks",
	    .doc = "Disks to leave out: devices such as xvdb, or patterns for "
	    "their volumes such as *-swap." },
	{ "test_every", CONF_MS, AT(conf_backup, test_ms),
	    .max = INT64_C(3660) * DAY, .words = conf_intervals,
	    .title = "Restore test interval", .zero = "never",
	    .doc = "How often guard restores and boots the newest backup of its "
	    "first store; 0 s: never." },
	{ "test_wait", CONF_MS, AT(conf_backup, test_wait_ms), .min = 1000,
	    .max = DAY, .def = 300000,
	    .title = "Restore test timeout",
	    .doc = "How long the copy in a restore test may take from its "
	    "start until it answers." },
	{ .name = NULL },
};

static const struct conf_setting store[] = {
	{ "name", CONF_NAME, true, AT(conf_store, name), TEXT(16),
	    .title = "Name",
	    .doc = "For a rule's stores, and for --store." },
	{ "location", CONF_TEXT, true, AT(conf_store, location), TEXT(1023),
	    .title = "Location",
	    .doc = "An absolute directory, or ssh://USER@HOST/PATH." },
	{ "encrypt", CONF_WORD, AT(conf_store, encrypt), .words = tristates,
	    .def = TRI_AUTO,
	    .title = "Encrypt",
	    .doc = "yes: encrypt every new backup. no: encrypt no new "
	    "repository. auto: encrypt new repositories if there is a "
	    "passphrase, or if the store is new and on another machine." },
	{ "every", CONF_MS, AT(conf_store, every_ms), .max = INT64_C(3660) * DAY,
	    .words = conf_intervals,
	    .title = "Backup interval", .zero = "as the VM's rule",
	    .doc = "How often a scheduled VM is backed up there; 0 s: as its rule says." },
	{ "at", CONF_TEXT, AT(conf_store, at), TEXT(64),
	    .title = "Backup time",
	    .doc = "Local time of day for backups to this store, such as "
	    "03:30." },
	STORE_KEEP(keep_last, 1, "this many of the newest backups", "3"),
	STORE_KEEP(keep_hourly, 0, "one backup for each of this many hours",
	    "those of a day, if backups run more often than daily"),
	STORE_KEEP(keep_daily, 0, "one backup for each of this many days", "7"),
	STORE_KEEP(keep_weekly, 0, "one backup for each of this many weeks", "4"),
	STORE_KEEP(keep_monthly, 0, "one backup for each of this many months", "6"),
	{ .name = NULL },
};

static const struct conf_word network_types[] = {
	{ "bridge", NETWORK_BRIDGE },
	{ "routed", NETWORK_ROUTED },
	{ "nat", NETWORK_NAT },
	{ NULL, 0 },
};

static const struct conf_setting network[] = {
	{ "name", CONF_NAME, true, AT(conf_network, name), TEXT(32),
	    .title = "Name",
	    .doc = "For create --network and set --add-nic." },
	{ "type", CONF_WORD, AT(conf_network, type), .words = network_types,
	    .title = "Type",
	    .doc = "With routed and nat, the host forwards its guests' packets." },
	{ "bridge", CONF_NAME, AT(conf_network, bridge), TEXT(15),
	    .title = "Bridge",
	    .doc = "Its bridge; default: that of xl.conf." },
	{ "vlan", CONF_INT, AT(conf_network, vlan), .max = 4094,
	    .title = "VLAN tag", .zero = "none",
	    .doc = "The tag of its guests' frames; 0: none." },
	{ "subnet", CONF_TEXT, AT(conf_network, subnet), TEXT(64),
	    .title = "Subnet",
	    .doc = "IPv4, such as 192.0.2.0/24. Without it, guests use DHCP." },
	{ "range", CONF_TEXT, AT(conf_network, range), TEXT(64),
	    .title = "Addresses for new VMs",
	    .doc = "The addresses for new VMs, such as 192.0.2.100-192.0.2.199. "
		   "On a bridge, xendeck chooses none without it." },
	{ "gateway", CONF_NAME, AT(conf_network, gateway), TEXT(64),
	    .title = "Gateway",
	    .doc = "The guests' default route; for routed, a host's address." },
	{ "dns", CONF_LIST, AT(conf_network, dns), TEXT(400),
	    .title = "DNS servers",
	    .doc = "The guests' name servers." },
	{ "only_on", CONF_LIST, AT(conf_network, hosts), TEXT(4000),
	    .title = "Only on these hosts",
	    .doc = "For routed and nat: the hosts on which its addresses work." },
	{ "trunk", CONF_BOOL, AT(conf_network, trunk),
	    .title = "Trunk",
	    .doc = "Its new NICs may send and receive VLAN tags." },
	{ "reach_hosts", CONF_BOOL, AT(conf_network, reach_hosts),
	    .title = "May reach the hosts",
	    .doc = "For routed and nat: the guests in its range may reach the "
	    "hosts and fence devices, and with nat also NFS and iSCSI servers." },
	{ .name = NULL },
};

static const struct conf_setting replica[] = {
	{ "match", CONF_TEXT, true, AT(conf_replica, match), TEXT(255),
	    .title = "VMs",
	    .doc = "Name of the VM, or a pattern; the first match counts." },
	{ "cluster", CONF_TEXT, AT(conf_replica, cluster), TEXT(64),
	    .title = "Cluster",
	    .doc = "Limits it to one cluster; default: all." },
	INHERIT(conf_replica),
	{ "to", CONF_LIST, true, AT(conf_replica, to), TEXT(4000),
	    .title = "Replica hosts",
	    .doc = "The hosts that keep a replica. While the VM is on one of "
	    "them, the host that it came from takes that one's place. The word "
	    "none exempts the VMs from later rules." },
	{ "pool", CONF_TEXT, AT(conf_replica, pool), TEXT(255),
	    .title = "Pool for replicas",
	    .doc = "The pool for a new replica; default: one of the same name, "
	    "else the thin or ZFS pool with most space." },
	{ "every", CONF_MS, AT(conf_replica, every_ms), .min = 10000,
	    .max = INT64_C(30) * DAY, .def = 15 * 60000, .words = conf_intervals,
	    .title = "Replication interval",
	    .doc = "The greatest age of the replica: guard begins each round "
	    "early enough for that. xendeck protect writes 5 min." },
	{ "max_loss", CONF_MS, AT(conf_replica, max_loss_ms),
	    .max = INT64_C(3660) * DAY,
	    .title = "Data loss limit for failover", .zero = "manual failover",
	    .doc = "Guard fails over to a replica "
	    "that is at most so old; 0 s: only an operator does." },
	{ "bandwidth", CONF_KB, AT(conf_replica, kb_s), .per_second = true,
	    .max = TIB,
	    .title = "Replication speed limit", .zero = "no limit",
	    .doc = "Limit per second for each VM; 0: no limit." },
	{ "verify_every", CONF_MS, AT(conf_replica, verify_ms),
	    .max = INT64_C(3660) * DAY, .def = 7 * DAY, .words = conf_intervals,
	    .title = "Verification interval", .zero = "never",
	    .doc = "Each round compares a part of the disks with the replica, "
	    "and all of them within this time; 0 s: never." },
	{ .name = NULL },
};

static const struct conf_setting vm[] = {
	{ "match", CONF_TEXT, true, AT(conf_vm, match), TEXT(255),
	    .title = "VMs",
	    .doc = "Name of the VM, or a pattern with * ? []; the first match "
	    "counts." },
	{ "cluster", CONF_TEXT, AT(conf_vm, cluster), TEXT(64),
	    .title = "Cluster",
	    .doc = "Limits it to one cluster; default: all." },
	INHERIT(conf_vm),
	{ "priority", CONF_INT, AT(conf_vm, priority), .min = 1, .max = 9,
	    .def = 5,
	    .title = "Priority",
	    .doc = "1 is the most important, 9 the least." },
	{ "home", CONF_NAME, AT(conf_vm, home), TEXT(64),
	    .title = "Home host",
	    .doc = "Host on which it should normally run." },
	{ "preferred_hosts", CONF_LIST, AT(conf_vm, preferred_hosts),
	    TEXT(4000),
	    .title = "Preferred hosts",
	    .doc = "Hosts to use when its home is unavailable, "
	    "best first; names or patterns." },
	{ "allowed_hosts", CONF_LIST, AT(conf_vm, allowed_hosts), TEXT(4000),
	    .title = "Allowed hosts",
	    .doc = "The only hosts that it may run on; default: all of its "
	    "cluster." },
	{ "forbidden_hosts", CONF_LIST, AT(conf_vm, forbidden_hosts),
	    TEXT(4000),
	    .title = "Forbidden hosts",
	    .doc = "Hosts that it may not run on." },
	{ "move", CONF_WORD, AT(conf_vm, move), .words = moves,
	    .def = MOVES_AUTO,
	    .title = "How plans move it",
	    .doc = "How plans may move it to another host "
	    "while it runs: live, cold (shut down here, started there), or "
	    "never; auto: live where that is possible, else cold." },
	{ "move_window", CONF_TEXT, AT(conf_vm, move_window), TEXT(255),
	    .title = "Times for moving it",
	    .doc = "Overrides its cluster's move_window; \"Mon-Sun\": at any "
	    "time." },
	{ "expendable", CONF_WORD, AT(conf_vm, expendable), .words = tristates,
	    .def = TRI_AUTO,
	    .title = "May be stopped for others",
	    .doc = "Whether plans may stop it to free "
	    "capacity for a more important one; auto: when its priority is 7 "
	    "to 9." },
	{ "autostart", CONF_WORD, AT(conf_vm, autostart), .words = tristates,
	    .def = TRI_AUTO,
	    .title = "Start automatically",
	    .doc = "yes: guard starts it at boot and after a "
	    "crash; no: only a failover restarts it; auto: it starts if it "
	    "ran until its host went down." },
	{ "domain_controller", CONF_WORD, AT(conf_vm, domain_controller),
	    .words = tristates, .def = TRI_AUTO,
	    .title = "Domain controller",
	    .doc = "Whether it is one of several domain controllers, which guard "
	    "never fails over to a replica; auto: a Windows guest may be one." },
	{ "start_order", CONF_INT, AT(conf_vm, start_order), .min = 1,
	    .max = 9, .def = 5,
	    .title = "Start order",
	    .doc = "VMs with 1 start first and stop last, also in a command "
	    "for several VMs." },
	{ "ready", CONF_NAME, AT(conf_vm, ready), TEXT(255),
	    .title = "Ready when",
	    .doc = "When VMs with a later start_order may start: running, "
	    "delay:SECONDS, ping, tcp:PORT or xenstore:PATH=VALUE; with an "
	    "address, ping:ADDRESS and tcp:ADDRESS:PORT. Default: running." },
	{ "ready_timeout", CONF_MS, AT(conf_vm, ready_timeout_ms),
	    .min = SECOND, .max = HOUR, .def = 2 * MINUTE,
	    .title = "Wait until ready for",
	    .doc = "How long to wait until it is ready." },
	{ "ready_else", CONF_WORD, AT(conf_vm, ready_else),
	    .words = ready_elses, .def = READY_ELSE_CONTINUE,
	    .title = "If it is not ready",
	    .doc = "What happens to later VMs if it fails to start or is not "
	    "ready in time: continue, or stop." },
	{ "description", CONF_TEXT, AT(conf_vm, description), TEXT(1023),
	    .title = "Description",
	    .doc = "Description of the VM." },
	{ "template", CONF_TEXT, AT(conf_vm, template), TEXT(255),
	    .title = "Created from",
	    .doc = "The source that it was created from." },
	{ "watch", CONF_WORD, AT(conf_vm, watch), .words = tristates,
	    .def = TRI_AUTO,
	    .title = "Alarm if it disappears",
	    .doc = "Whether its disappearance raises an alarm; auto: when it "
	    "has a home or priority 1 to 3; no: not even a crash does." },
	{ "cpu_alarm", CONF_INT, AT(conf_vm, cpu_alarm), .max = 100,
	    .def = -1,
	    .title = "CPU alarm above", .percent = true, .zero = "never",
	    .doc = "Its own limit in place of alarms.vm_cpu." },
	{ .name = NULL },
};

static const struct conf_setting group[] = {
	{ "name", CONF_TEXT, true, AT(conf_group, name), TEXT(64),
	    .title = "Name",
	    .doc = "Unique name of the group." },
	{ "vms", CONF_LIST, true, AT(conf_group, vms), TEXT(4000),
	    .title = "VMs",
	    .doc = "Its VMs, by name or pattern; ? stands for a space." },
	{ "keep", CONF_WORD, true, AT(conf_group, keep), .words = keeps,
	    .title = "Placement",
	    .doc = "Whether to keep them on different hosts or on one." },
	{ "hard", CONF_BOOL, AT(conf_group, hard),
	    .title = "Strict rule",
	    .doc = "Whether a VM stays off if the rule cannot be met; "
	    "otherwise the rule is best effort." },
	{ "cluster", CONF_TEXT, AT(conf_group, cluster), TEXT(64),
	    .title = "Cluster",
	    .doc = "Limits it to one cluster; default: each cluster." },
	{ .name = NULL },
};

static const struct conf_setting alarms[] = {
	{ "host_down", CONF_MS, AT(conf, alarms.host_down_ms), .max = DAY,
	    .def = 30 * SECOND,
	    .title = "Host down alarm after", .zero = "never",
	    .doc = "Time without metrics that raises an alarm; 0 s: never." },
	{ "host_memory", CONF_INT, AT(conf, alarms.host_memory), .max = 100,
	    .def = 95,
	    .title = "Host memory alarm above", .percent = true, .zero = "never",
	    .doc = "Per cent of a host's memory in use; 0: never." },
	{ "host_memory_clear", CONF_INT, AT(conf, alarms.host_memory_clear),
	    .max = 100, .def = 90,
	    .title = "Host memory clears below", .percent = true,
	    .doc = "The alarm for host_memory clears below this value." },
	{ "host_memory_for", CONF_MS, AT(conf, alarms.host_memory_for_ms),
	    .max = DAY, .def = MINUTE,
	    .title = "Host memory alarm after", .zero = "at once",
	    .doc = "How long host_memory must be exceeded to raise an alarm." },
	{ "host_cpu", CONF_INT, AT(conf, alarms.host_cpu), .max = 100,
	    .def = 95,
	    .title = "Host CPU alarm above", .percent = true, .zero = "never",
	    .doc = "Per cent of all a host's CPUs; 0: never." },
	{ "host_cpu_clear", CONF_INT, AT(conf, alarms.host_cpu_clear),
	    .max = 100, .def = 85,
	    .title = "Host CPU clears below", .percent = true,
	    .doc = "The alarm for host_cpu clears below this value." },
	{ "host_cpu_for", CONF_MS, AT(conf, alarms.host_cpu_for_ms),
	    .max = DAY, .def = MINUTE,
	    .title = "Host CPU alarm after", .zero = "at once",
	    .doc = "How long host_cpu must be exceeded to raise an alarm." },
	{ "vm_cpu", CONF_INT, AT(conf, alarms.vm_cpu), .max = 100,
	    .title = "VM CPU alarm above", .percent = true, .zero = "never",
	    .doc = "Per cent of a VM's vCPUs; 0: never." },
	{ "vm_cpu_clear", CONF_INT, AT(conf, alarms.vm_cpu_clear), .max = 100,
	    .def = 80,
	    .title = "VM CPU clears below", .percent = true,
	    .doc = "The alarm for vm_cpu clears below this value." },
	{ "vm_cpu_for", CONF_MS, AT(conf, alarms.vm_cpu_for_ms), .max = DAY,
	    .def = 5 * MINUTE,
	    .title = "VM CPU alarm after", .zero = "at once",
	    .doc = "How long vm_cpu must be exceeded to raise an alarm." },
	{ "vm_missing", CONF_MS, AT(conf, alarms.vm_missing_ms), .max = 10 * DAY,
	    .def = 8 * HOUR,
	    .title = "Missing VM alarm lasts", .zero = "no limit",
	    .doc = "How long the alarm for a missing VM "
	    "lasts, unless acknowledged; 0 s: no limit." },
	{ "min_duration", CONF_MS, AT(conf, alarms.min_duration_ms),
	    .max = HOUR, .def = 6 * SECOND,
	    .title = "Ignore problems shorter than", .zero = "none",
	    .doc = "Shorter problems raise no alarm, except crashes, refused "
	    "links and VMs that are gone or run twice." },
	{ "min_interval", CONF_MS, AT(conf, alarms.min_interval_ms),
	    .max = HOUR, .def = 6 * SECOND,
	    .title = "Merge repeated alarms within", .zero = "never",
	    .doc = "An alarm that recurs within this time counts as the same "
	    "alarm." },
	{ "bell", CONF_BOOL, AT(conf, alarms.bell),
	    .title = "Ring the bell for alarms",
	    .doc = "Ring the terminal's bell for a new alarm." },
	{ .name = NULL },
};

static const struct conf_setting keys[] = {
	{ "action", CONF_NAME, true, AT(conf_key, action), TEXT(64),
	    .title = "Action",
	    .doc = "The action to rebind." },
	{ "keys", CONF_TEXT, AT(conf_key, keys), .max = 63, .text = "",
	    .title = "Keys",
	    .doc = "Key names as in the help, separated by spaces; empty: no "
	    "key." },
	{ .name = NULL },
};

static const struct conf_setting theme[] = {
	{ "name", CONF_NAME, true, AT(conf_theme, name), TEXT(64),
	    .title = "Name",
	    .doc = "Unique name of the theme." },
	{ "base", CONF_NAME, AT(conf_theme, base), TEXT(64), .text = "dark",
	    .title = "Base theme",
	    .doc = "The theme that it changes: dark, light, colour-blind or "
	    "mono." },
	{ .name = NULL },
};

#define ATTRIBUTE(field, label, text) { #field, CONF_WORD, \
	AT(conf_style, field), .words = tristates, .def = TRI_AUTO, \
	.title = (label), .doc = text " Auto: as in base." }

static const struct conf_setting style[] = {
	{ "style", CONF_WORD, true, AT(conf_style, style),
	    .words = conf_style_words,
	    .title = "Screen element",
	    .doc = "The screen element to style." },
	{ "fg", CONF_INT, AT(conf_style, fg), .min = -1, .max = 255,
	    .def = -2,
	    .title = "Text colour",
	    .doc = "Foreground colour in xterm's palette of 256; "
	    "-1: the terminal's own; default: as in base." },
	{ "bg", CONF_INT, AT(conf_style, bg), .min = -1, .max = 255,
	    .def = -2,
	    .title = "Background colour",
	    .doc = "Background colour, in the same way as fg." },
	ATTRIBUTE(bold, "Bold", "Whether it is bold."),
	ATTRIBUTE(dim, "Dim", "Whether it is dim."),
	ATTRIBUTE(underline, "Underline", "Whether it is underlined."),
	ATTRIBUTE(reverse, "Reverse", "Whether it is reversed."),
	{ .name = NULL },
};

static const struct conf_setting filter[] = {
	{ "name", CONF_TEXT, true, AT(conf_filter, name), TEXT(64),
	    .title = "Name",
	    .doc = "Unique name of the filter." },
	{ "query", CONF_TEXT, true, AT(conf_filter, query), TEXT(255),
	    .title = "Filter expression",
	    .doc = "The filter expression, as typed after /." },
	{ .name = NULL },
};

static const struct conf_setting command[] = {
	{ "name", CONF_NAME, true, AT(conf_command, name), TEXT(64),
	    .title = "Name",
	    .doc = "Unique name of the command." },
	{ "command", CONF_TEXT, true, AT(conf_command, command), TEXT(1000),
	    .secret = true,
	    .file = CONF_FILE_COMMAND,
	    .title = "Command line",
	    .doc = "A program and its arguments; quotes preserve spaces, and "
	    "no shell is used. {ip}, {name} and {host} stand for the VM's "
	    "address, its name, and the address of the host where it runs." },
	{ .name = NULL },
};

static const struct conf_setting sim[] = {
	{ "seed", CONF_INT, AT(conf, sim.seed), .max = INT64_MAX, .def = 1,
	    .title = "Random seed",
	    .doc = "The same seed gives the same simulation." },
	{ .name = NULL },
};

static const struct conf_setting generate[] = {
	{ "clusters", CONF_INT, AT(conf_generate, clusters), .min = 1,
	    .max = 100, .def = 1,
	    .title = "Clusters",
	    .doc = "Clusters to generate." },
	{ "hosts", CONF_INT, AT(conf_generate, hosts), .min = 1, .max = 1000,
	    .def = 4,
	    .title = "Hosts",
	    .doc = "Hosts to generate, over all clusters." },
	{ "vms", CONF_INT, AT(conf_generate, vms), .max = 20000, .def = 40,
	    .title = "VMs",
	    .doc = "VMs to generate, over all hosts." },
	{ .name = NULL },
};

static const struct conf_setting sim_host[] = {
	{ "name", CONF_NAME, true, AT(conf_sim_host, name), TEXT(64),
	    .title = "Name",
	    .doc = "Name of the host; if clusters are defined, one must list "
	    "it." },
	{ "memory", CONF_KB, AT(conf_sim_host, mem_kb), .min = GIB,
	    .max = 64 * TIB, .def = 32 * GIB,
	    .title = "Memory",
	    .doc = "Memory of the host." },
	{ "cpus", CONF_INT, AT(conf_sim_host, cpus), .min = 1, .max = 4096,
	    .def = 8,
	    .title = "CPUs",
	    .doc = "Physical CPUs of the host." },
	{ "latency", CONF_MS, AT(conf_sim_host, latency_ms),
	    .max = 60 * SECOND, .def = 2,
	    .title = "Latency", .zero = "none",
	    .doc = "Delay of its responses." },
	{ .name = NULL },
};

static const struct conf_setting sim_vm[] = {
	{ "name", CONF_TEXT, true, AT(conf_sim_vm, name), TEXT(255),
	    .title = "Name",
	    .doc = "Name of the VM; unique." },
	{ "host", CONF_NAME, true, AT(conf_sim_vm, host), TEXT(64),
	    .title = "Host",
	    .doc = "The host that runs or defines it." },
	{ "memory", CONF_KB, AT(conf_sim_vm, mem_kb), .min = 4 * MIB,
	    .max = 16 * TIB, .def = GIB,
	    .title = "Memory",
	    .doc = "Memory of the VM." },
	{ "vcpus", CONF_INT, AT(conf_sim_vm, vcpus), .min = 1, .max = 512,
	    .def = 1,
	    .title = "Virtual CPUs",
	    .doc = "Its virtual CPUs." },
	{ "load", CONF_INT, AT(conf_sim_vm, load_pc), .max = 100, .def = 10,
	    .title = "Mean load", .percent = true,
	    .doc = "Mean load of each vCPU in per cent." },
	{ "type", CONF_WORD, AT(conf_sim_vm, type), .words = vm_types,
	    .def = VM_TYPE_PVH,
	    .title = "Type",
	    .doc = "Kind of guest." },
	{ "dormant", CONF_BOOL, AT(conf_sim_vm, dormant),
	    .title = "Stopped at first",
	    .doc = "Defined, but not started." },
	{ "new_uuid", CONF_BOOL, AT(conf_sim_vm, new_uuid),
	    .title = "New UUID at each start",
	    .doc = "Its definition names no UUID, and each start makes a new "
	    "one." },
	{ "boot_time", CONF_MS, AT(conf_sim_vm, boot_ms), .max = DAY,
	    .def = 8 * SECOND,
	    .title = "Boot time", .zero = "none",
	    .doc = "How long after its start its services answer." },
	{ .name = NULL },
};

static const struct conf_setting sim_fault[] = {
	{ "at", CONF_MS, true, AT(conf_sim_fault, at_ms),
	    .max = INT64_C(3660) * DAY,
	    .title = "Happens after", .zero = "at once",
	    .doc = "When, from the simulator's start." },
	{ "every", CONF_MS, AT(conf_sim_fault, every_ms), .min = SECOND,
	    .max = INT64_C(3660) * DAY,
	    .title = "Repeats every",
	    .doc = "How often it happens again; default: once." },
	{ "what", CONF_WORD, true, AT(conf_sim_fault, what), .words = whats,
	    .title = "Fault",
	    .doc = "What happens." },
	{ "host", CONF_NAME, AT(conf_sim_fault, host), TEXT(64),
	    .title = "Host",
	    .doc = "To which host." },
	{ "vm", CONF_TEXT, AT(conf_sim_fault, vm), TEXT(255),
	    .title = "VM",
	    .doc = "To which VM." },
	{ "to", CONF_TEXT, AT(conf_sim_fault, to), TEXT(255),
	    .title = "Target",
	    .doc = "Where a VM goes, or its new name." },
	{ .name = NULL },
};

const struct conf_section conf_sections[CONF_NSECTIONS] = {
	[CONF_TOP] = { NULL, "the configuration", CONF_TOP, FORM_GROUP, top,
	    "Global settings." },
	[CONF_CLUSTER] = { "clusters", "a cluster", CONF_TOP, FORM_LIST, cluster,
	    "Hosts that can run each other's VMs." },
	[CONF_HOST] = { "hosts", "a host", CONF_CLUSTER, FORM_LIST, host,
	    "A Xen machine, reached through its dom0." },
	[CONF_FENCE] = { "fence", "a fence device", CONF_HOST, FORM_LIST, fence,
	    "Devices that cut the host's power, tried in order." },
	[CONF_VM] = { "vms", "an entry of vms", CONF_TOP, FORM_LIST, vm,
	    "Rules for VMs, by name." },
	[CONF_GROUP] = { "groups", "a group", CONF_TOP, FORM_LIST, group,
	    "VMs to keep on one host, or on different ones." },
	[CONF_STORAGE] = { "storage", "storage", CONF_TOP, FORM_GROUP, storage,
	    "Where templates and backups are kept." },
	[CONF_CHECK] = { "checks", "a check", CONF_TOP, FORM_LIST,
	    conf_check_settings, "Service checks, which guard runs." },
	[CONF_REACTION] = { "actions", "an action", CONF_TOP, FORM_LIST,
	    conf_reaction_settings, "What guard does about alarms." },
	[CONF_POOL] = { "pools", "a pool", CONF_TOP, FORM_LIST, pool,
	    "Where disks are created. Volume groups are found without this." },
	[CONF_BACKUP] = { "backups", "an entry of backups", CONF_TOP, FORM_LIST,
	    backup, "Backup schedules and retention, by VM." },
	[CONF_STORE] = { "stores", "a store", CONF_TOP, FORM_LIST, store,
	    "Further backup stores, which may have their own schedule and retention." },
	[CONF_NETWORK] = { "networks", "a network", CONF_TOP, FORM_LIST, network,
	    "Named networks for the NICs of VMs." },
	[CONF_REPLICA] = { "replicas", "an entry of replicas", CONF_TOP,
	    FORM_LIST, replica, "Replication of local disks, by VM." },
	[CONF_FILTER] = { "filters", "a filter", CONF_TOP, FORM_LIST, filter,
	    "Filters to choose from by name." },
	[CONF_COMMAND] = { "commands", "a command", CONF_TOP, FORM_LIST, command,
	    "Commands to be run for a VM, on this machine: xendeck run "
	    "COMMAND VM, or in the console :run COMMAND and x." },
	[CONF_ALARMS] = { "alarms", "alarms", CONF_TOP, FORM_GROUP, alarms,
	    "Alarm thresholds." },
	[CONF_KEYS] = { "keys", "keys", CONF_TOP, FORM_MAP, keys,
	    "Key bindings." },
	[CONF_THEME] = { "themes", "a theme", CONF_TOP, FORM_LIST, theme,
	    "Themes of your own." },
	[CONF_STYLE] = { "styles", "a style", CONF_THEME, FORM_LIST,
	    style,
	    "What it changes." },
	[CONF_SIM] = { "simulator", "the simulator", CONF_TOP, FORM_GROUP, sim,
	    "A simulation that needs no Xen." },
	[CONF_GENERATE] = { "generate", "generate", CONF_SIM, FORM_GROUP, generate,
	    "Generated hosts and VMs." },
	[CONF_SIM_HOST] = { "hosts", "a simulated host", CONF_SIM, FORM_LIST,
	    sim_host, "Hosts that are simulated." },
	[CONF_SIM_VM] = { "vms", "a simulated VM", CONF_SIM, FORM_LIST, sim_vm,
	    "VMs on them." },
	[CONF_SIM_FAULT] = { "faults", "a fault", CONF_SIM, FORM_LIST, sim_fault,
	    "What happens to them, and when." },
};

bool
conf_is_text(const struct conf_setting *s)
{
	return s->type == CONF_TEXT || s->type == CONF_NAME ||
	    s->type == CONF_PATH || s->type == CONF_LIST;
}

int64_t
conf_get(const struct conf_setting *s, const void *at)
{
	const char *p = (const char *)at + s->offset;
	int64_t value;
	int i;

	if (s->type == CONF_BOOL)
		return *(const bool *)p;
	if (s->size == sizeof value) {
		memcpy(&value, p, sizeof value);
		return value;
	}
	assert(s->size == sizeof i);
	memcpy(&i, p, sizeof i);
	return i;
}

void
conf_set(const struct conf_setting *s, void *at, int64_t value)
{
	char *p = (char *)at + s->offset;
	int i = (int)value;

	if (s->type == CONF_BOOL)
		*(bool *)p = value != 0;
	else if (s->size == sizeof value)
		memcpy(p, &value, sizeof value);
	else
		memcpy(p, &i, sizeof i);
}

char **
conf_text(const struct conf_setting *s, void *at)
{
	assert(conf_is_text(s));
	return (char **)(void *)((char *)at + s->offset);
}

const char *
conf_get_text(const struct conf_setting *s, const void *at)
{
	const char *text;

	assert(conf_is_text(s));
	memcpy(&text, (const char *)at + s->offset, sizeof text);
	return text;
}

void
conf_section_defaults(enum conf_section_id id, void *at)
{
	const struct conf_setting *s = conf_sections[id].settings;

	for (; s->name != NULL; s++)
		if (conf_is_text(s))
			*conf_text(s, at) = x_strdup(s->text);
		else
			conf_set(s, at, s->def);
}

void
conf_section_free(enum conf_section_id id, void *at)
{
	const struct conf_setting *s = conf_sections[id].settings;

	for (; s->name != NULL; s++)
		if (conf_is_text(s)) {
			x_free(*conf_text(s, at));
			*conf_text(s, at) = NULL;
		}
}

bool
conf_section_equal(enum conf_section_id id, const void *a, const void *b)
{
	const struct conf_setting *s = conf_sections[id].settings;

	for (; s->name != NULL; s++) {
		const char *x, *y;

		if (!conf_is_text(s)) {
			if (conf_get(s, a) != conf_get(s, b))
				return false;
			continue;
		}
		x = conf_get_text(s, a);
		y = conf_get_text(s, b);
		if (x != y && (x == NULL || y == NULL || strcmp(x, y) != 0))
			return false;
	}
	return true;
}

const char *
conf_word_of(const struct conf_word *words, int64_t value)
{
	while (words->word != NULL && words->value != value)
		words++;
	return words->word;
}

const char *
sim_what_name(enum sim_what what)
{
	return conf_word_of(whats, what);
}

unsigned
sim_what_wants(enum sim_what what)
{
	static const unsigned wants[SIM_NWHATS] = {
		[SIM_DIE] = SIM_WANTS_HOST,
		[SIM_BOOT] = SIM_WANTS_HOST,
		[SIM_BREAK] = SIM_WANTS_HOST,
		[SIM_SLOW] = SIM_WANTS_HOST,
		[SIM_HEAL] = SIM_WANTS_HOST,
		[SIM_START] = SIM_WANTS_VM | SIM_MAY_HOST,
		[SIM_STOP] = SIM_WANTS_VM,
		[SIM_REBOOT] = SIM_WANTS_VM,
		[SIM_CRASH] = SIM_WANTS_VM,
		[SIM_PAUSE] = SIM_WANTS_VM,
		[SIM_UNPAUSE] = SIM_WANTS_VM,
		[SIM_RENAME] = SIM_WANTS_VM | SIM_WANTS_TO_NAME,
		[SIM_MIGRATE] = SIM_WANTS_VM | SIM_WANTS_TO_HOST,
		[SIM_MIGFAIL] = SIM_WANTS_VM | SIM_WANTS_TO_HOST,
		[SIM_DUPLICATE] = SIM_WANTS_VM | SIM_WANTS_TO_HOST,
		[SIM_RUN_HANG] = SIM_WANTS_HOST,
		[SIM_RUN_LOST] = SIM_WANTS_HOST,
		[SIM_RUN_MUTE] = SIM_WANTS_HOST,
		[SIM_MIG_BREAK] = SIM_WANTS_HOST,
		[SIM_MIG_BOTH] = SIM_WANTS_HOST,
		[SIM_MIG_HAND] = SIM_WANTS_HOST,
		[SIM_MIG_MUTE] = SIM_WANTS_HOST,
		[SIM_DISK_FULL] = SIM_WANTS_HOST,
		[SIM_DISK_FREE] = SIM_WANTS_HOST,
		[SIM_SSH_REFUSED] = SIM_WANTS_HOST,
		[SIM_SSH_ALLOWED] = SIM_WANTS_HOST,
		[SIM_DEAF] = SIM_WANTS_VM,
		[SIM_STUBBORN] = SIM_WANTS_VM,
		[SIM_WILLING] = SIM_WANTS_VM,
	};

	return wants[what];
}

bool
conf_parse_duration(int64_t *ms, const struct conf_word *words, const char *text)
{
	for (const struct conf_word *w = words;
	    w != NULL && w->word != NULL; w++)
		if (strcasecmp(w->word, text) == 0) {
			*ms = w->value;
			return true;
		}
	return units_parse_ms(ms, text) == 0;
}

const struct conf_setting *
conf_find_setting(enum conf_section_id id, const char *name)
{
	const struct conf_setting *s = conf_sections[id].settings;

	while (s->name != NULL && strcmp(s->name, name) != 0)
		s++;
	return s->name != NULL ? s : NULL;
}
