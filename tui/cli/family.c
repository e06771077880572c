/* Sorts the command table into families. A command that is in none appears only
 * in help --all and the manual. */
#include "tui/cli/family.h"

#include <stdio.h>
#include <string.h>

#include "tui/cli/verb.h"
#include "tui/term/words.h"

const struct family families[] = {
	{ "status", "show whether everything is all right",
	    .members = "health,ha status,protection,outlook,report,wall",
	    .heading = "Monitor" },
	{ "list", "list hosts or VMs with their current metrics",
	    .members = "top" },
	{ "info", "show the details of a host or VM", .members = "def" },
	{ "stats", "show graphs of the past, up to a year",
	    .members = "busiest,availability,metrics" },
	{ "history", "show who did what, and the results",
	    .members = "alarms history" },
	{ "alarms", "list the current and past alarms",
	    .members = "acknowledge,notify add" },
	{ "checks", "show and add checks of the services in VMs",
	    .members = "availability" },
	{ "notify", "send alarms by mail or to a webhook",
	    .members = "report" },
	{ "wall", "open the read-only wall screen; watch locks it",
	    .members = "watch" },

	{ "start", "start VMs", .members = "", .heading = "Run VMs" },
	{ "stop", "shut down VMs cleanly; reboot restarts them",
	    .members = "kill,reboot,cluster stop" },
	{ "console", "open a VM's text console; vnc opens its screen",
	    .members = "vnc" },
	{ "create", "create a VM from a template or an ISO, and start it",
	    .members = "template add,template list,iso add,iso list" },
	{ "clone", "copy a VM under a new identity", .members = "" },
	{ "import", "create a VM from an image, an export or ssh://HOST",
	    .members = "convert" },
	{ "delete", "delete a stopped VM and its disks, recoverably",
	    .members = "undelete,purge" },
	{ "set",
	    "change a VM's memory, vCPUs, disks, NICs, autostart or placement",
	    .members = "rules,config vm,rename,edit" },
	{ "migrate", "move VMs to another host or pool",
	    .members = "move,move --pool,preflight" },

	{ "rewind", "take a VM back to an earlier time, or undo that",
	    .members = "rewind --to,rewind --undo", .heading = "Keep data" },
	{ "snapshot", "take, list, roll back and delete snapshots",
	    .members = "" },
	{ "protect", "schedule backups and replicas, and find unprotected VMs",
	    .members = "protect --all,protection,unprotect,replicate,replica" },
	{ "backup",
	    "create, list and test backups; restore VMs or single files",
	    .members = "backup create,backup list,backup restore,backup ls,"
		       "backup get,backup test,backup restore "
		       "--all,backup,config store" },
	{ "storage", "manage pools, volumes, templates and ISOs",
	    .members = "volume,template,iso" },

	{ "host", "add, update, power on or off, and remove hosts",
	    .members =
		"host,init,trust,config host,update,fence,cluster,dmesg,pci",
	    .heading = "Run hosts" },
	{ "maintenance", "empty a host and keep it empty, or end that",
	    .members = "evacuate,failback,update" },
	{ "failover", "fence failed hosts and start their VMs elsewhere",
	    .members = "failback,fence,replica choose" },
	{ "failback", "bring back the VMs that left a host, or belong there",
	    .members = "" },
	{ "ha", "enable, check or suspend automatic failover",
	    .members = "ha,fence add,rehearse" },
	{ "plan",
	    "preview moves and failures, check capacity, and balance hosts",
	    .members = "outlook,fit,balance,rules,apply" },
	{ "config", "show and change settings, networks and backup stores",
	    .members = "config,settings,check-config,completion" },
	{ "doctor", "check the set-up of every host, and print the fixes",
	    .members = "bug-report,repair,volume repair" },
	{ .name = NULL },
};

const struct family *
family_find(const char *name)
{
	for (const struct family *f = families; f->name != NULL; f++)
		if (strcmp(f->name, name) == 0)
			return f;
	return NULL;
}

const char *
family_spelling(char out[FAMILY_NAME], const struct verb *v)
{
	if (v->replaces != NULL) {
		snprintf(out, FAMILY_NAME, "%s %s", v->replaces,
		    v->with_option);
		for (const struct family *f = families; f->name != NULL; f++)
			if (strstr(f->members, out) != NULL)
				return out;
	}
	snprintf(out, FAMILY_NAME, "%s", v->name);
	return out;
}

static void
add_once(struct words *out, const char *name)
{
	for (size_t i = 0; i < out->n; i++)
		if (strcmp(out->v[i], name) == 0)
			return;
	words_append(out, name);
}

static void
add_subcommands(struct words *out, const char *parent)
{
	char name[FAMILY_NAME];

	for (const struct verb *const *v = verbs; *v != NULL; v++)
		if (verb_is_public(*v) && verb_subcommand(*v, parent) != NULL)
			add_once(out, family_spelling(name, *v));
}

void
family_members(struct words *out, const char *name)
{
	const struct family *f = family_find(name);
	const char *rest = f != NULL ? f->members : "";
	char member[FAMILY_NAME];

	while (*rest != '\0') {
		int n = (int)strcspn(rest, ",");

		snprintf(member, sizeof member, "%.*s", n, rest);
		if (verb_match(verbs, member, NULL) != NULL)
			add_once(out, member);
		add_subcommands(out, member);
		rest += n + (rest[n] == ',');
	}
	add_subcommands(out, name);
}
