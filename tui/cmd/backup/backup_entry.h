/* What the entries of the backup commands share. */
#ifndef TUI_CMD_BACKUP_BACKUP_ENTRY_H
#define TUI_CMD_BACKUP_BACKUP_ENTRY_H

#include "tui/call/entry.h"

#define OPTION_BACKUP_CLUSTER                                                  \
	{                                                                      \
		"--cluster", "NAME", IS_CLUSTER,                               \
		    .help = "the cluster that the backup is from"              \
	}

#endif
