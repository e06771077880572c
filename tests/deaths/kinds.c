/* See kinds.h. */
#include "tests/deaths/kinds.h"

#include <stdio.h>
#include <string.h>

#define ON(storage) (1U << (storage))
#define LOCAL       (ON(REPLICATED) | ON(MIRRORED))
#define ALL         (LOCAL | ON(SHARED))

const struct kind kinds[] = {
	{ "migrate", "migrate VM falke", .storages = ALL },
	{ "move", "move VM --to falke", .storages = ALL },
	{ "move-stopped", "move VM --to falke", ON(REPLICATED),
	    .before = "shutdown VM" },
	{ "evacuate", "evacuate adler", .storages = ALL },
	{ "round", "replicate VM", .storages = ON(REPLICATED) },
	{ "backup", "backup create VM", .storages = ALL },
	{ "backup-stop", "backup create VM --mode stop", .storages = ALL },
	{ "restore", "backup restore VM --stop", ALL, "backup create VM",
	    .rewinds = true },
	{ "rewind", "rewind VM --to", ALL, "backup create VM", .rewinds = true,
	    .flees = true },
	/* A thick snapshot ties its VM to the host, as the command warns. */
	{ "snapshot", "snapshot VM now", .storages = LOCAL },
	{ "rollback", "rollback VM old --stop", LOCAL, "snapshot VM old",
	    .rewinds = true },
	{ "undo", "rewind VM --undo", ALL, "backup create VM", true,
	    .undoes = "backup restore VM --stop" },
	{ "rename", "rename VM new", .storages = ALL },
	{ "set", "set VM --memory 512M --vcpus 1", .storages = ALL },
	{ "resize", "set VM --grow-disk-by xvda=1G", .storages = ALL },
	{ "add-disk", "set VM --add-disk 1G", .storages = ALL },
	{ "reboot", "reboot VM", .storages = ALL },
	{ "reboot-cold", "reboot VM --cold", .storages = ALL },
	{ "start", "start VM", ALL, .before = "shutdown VM" },
	{ "shutdown", "shutdown VM", .storages = ALL },
	{ "kill", "kill VM", .storages = ALL },
	{ "save", "save VM", .storages = ALL, .has_save = true },
	{ "resume", "restore VM", LOCAL, .before = "save VM",
	    .has_save = true },
	{ "mirror", "protect VM --mirror --shared-link",
	    .storages = ON(REPLICATED) },
	{ "unmirror", "unprotect VM --mirror", .storages = ON(MIRRORED) },
	{ .name = NULL },
};

const struct command_run *
kind_command(const char *command)
{
	const char *vm = strstr(command, "VM");

	if (vm == NULL)
		return lockstep_command("%s --yes", command);
	return lockstep_command("%.*s%s%s --yes", (int)(vm - command), command,
	    pair_vm(), vm + strlen("VM"));
}

const struct command_run *
kind_start(const struct kind *k)
{
	char line[128];

	snprintf(line, sizeof line, "%s%s%s", k->command, k->flees ? " " : "",
	    k->flees ? pair_first_backup() : "");
	if (k->undoes != NULL)
		pair_allow_undo();
	else if (k->rewinds)
		pair_allow_rewind();
	return kind_command(line);
}
