/* The everyday words by which the palette finds actions. A word that can stand
 * for another anywhere belongs in palette_same_words. A word for one
 * command belongs in the callings of its entry. */
#include "tui/views/palette_words.h"

#include <stddef.h>

/* clang-format off */
const char *const palette_same_words[] = {
	"vm guest domu machine container instance",
	"host node server hypervisor dom0",
	"cluster datacenter",
	"memory ram mem",
	"vcpu cpu core processor socket",
	"disk drive hdd harddisk ssd vbd",
	"nic interface adapter ethernet vif",
	"network net networking bridge lan",
	"cd cdrom dvd",
	"snapshot snap checkpoint",
	"backup dump vzdump",
	"replica replication replicate",
	"pool storage datastore",
	"store repository repo",
	"alarm alert warning",
	"notify notification",
	"mail email smtp",
	"job task",
	"setting option preference config configuration",
	"definition def",
	"fence fencing stonith",
	"forecast predict prediction",
	"passphrase password",
	"schedule cron timer",
	"list show view display see browse open",
	"create make build provision deploy",
	"delete erase drop wipe",
	"remove detach unplug",
	"add attach plug",
	"change set edit adjust increase decrease reduce raise more",
	"resize grow enlarge increase bigger",
	"clone duplicate",
	"move migrate relocate transfer",
	"restore recover recovery",
	"start launch poweron turnon startup",
	"stop shutdown poweroff turnoff",
	"enable activate turnon arm",
	"disable deactivate turnoff disarm",
	"find search",
	"status state list",
	"show tail follow read",
	"above threshold",
	NULL,
};

const char *const palette_compounds[] = { "shutdown", "backup", "rollback",
	"failover", "failback", "poweron", "poweroff", "turnon", "turnoff",
	"startup", "login", "email", "cdrom", "harddisk", "passthrough",
	"autostart", "datacenter", "setup", "cleanup", "webhook", NULL };

/* xl destroys a domain, and other tools a VM with its disks. One attaches a disk
 * or a console, and gets a setting or a file. */
const char *const palette_homonyms[] = { "destroy", "attach", "get", NULL };

const char *const palette_fillers[] = { "a", "an", "the", "to", "of", "for",
	"from", "my", "this", "its", "and", "or", "by", "with", "in", "is", "i",
	"how", "virtual", NULL };

const struct palette_field palette_fields[] = {
	{ "set", "--memory", "Change the memory", "memory, add memory, resize memory, balloon, memory limit" },
	{ "set", "--vcpus", "Change the vCPUs", "vcpu, add vcpu, cpu cores" },
	{ "set", "--description", "Change the description", "description, notes, comment" },
	{ "set", "--boot", "Change the boot order", "boot order, boot device" },
	{ "set", "--firmware", "Change the firmware", "firmware, bios, uefi, efi, secure boot" },
	{ "rule set", "--autostart", "Start a VM at boot",
	    "autostart, onboot, start on boot, enable autostart, disable autostart, restart policy" },
	{ "rule set", "--start-order", "Change the start order", "start order, order" },
	{ "rule set", "--priority", "Change the priority", "priority" },
	{ "rule set", "--apart-from", "Keep VMs apart", "apart, separate" },
	{ "protect", "--at", "Change the backup time", "backup time, backup window" },
	{ "protect", "--mirror", "Mirror the disks", "mirror, drbd" },
	{ .command = NULL },
};

const struct palette_key palette_keys[] = {
	{ "tab-vms", "Go to the VMs", "vms, home" },
	{ "tab-storage", "Go to Storage", "storage" },
	{ "tab-backups", "Go to Backups", "backup tab" },
	{ "tab-jobs", "Go to Jobs and events", "jobs, list jobs, running jobs, progress, queue, events, event log, cluster log, syslog, system log" },
	{ "tab-alarms", "Go to Alarms", "alarms, incidents, errors" },
	{ "tab-protection", "Go to Protection", "protection tab" },
	{ "tab-settings", "Go to Settings", "settings, options, preferences" },
	{ "tab-rules", "Go to Rules", "rules tab" },
	{ "help", "Show the keys and commands", "help, keys, shortcuts, keyboard shortcuts, keybindings, manual, docs" },
	{ "filter", "Filter the VMs", "filter, search, find, grep" },
	{ "sort", "Sort the VMs", "sort, order by" },
	{ "columns", "Choose the columns", "columns" },
	{ "tree", "Switch between tree and list", "tree, flat" },
	{ "mark", "Mark or unmark the row", "mark, select, bulk" },
	{ "copy-menu", "Copy to the clipboard", "clipboard, yank, copy ip, copy name" },
	{ "faults", "Simulate a fault", "fault, crash, pull the plug" },
	{ "redraw", "Redraw the screen", "refresh, reload" },
	{ "quit", "Quit", "exit, logout, close" },
	{ .binding = NULL },
};
/* clang-format on */
