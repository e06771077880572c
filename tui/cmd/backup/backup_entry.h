/* What the entries of the backup commands share. */
#ifndef TUI_CMD_BACKUP_BACKUP_ENTRY_H
#define TUI_CMD_BACKUP_BACKUP_ENTRY_H

#include "tui/call/entry.h"

#define OPTION_BACKUP_CLUSTER                                                  \
	{                                                                      \
		"--cluster", NULL, "NAME",                                     \
		    "the cluster that the backup is from"                      \
	}

#define BACKUP_VERB(word, usage, table, builder, parts, kinds, form, text,     \
    ...)                                                                       \
	const struct verb verb_backup_##word = { .name = "backup " #word,      \
		.group = GROUP_BACKUP,                                         \
		.args = (usage),                                               \
		.options = (table),                                            \
		.help = (text),                                                \
		.examples = __VA_ARGS__,                                       \
		.plan = (builder),                                             \
		.wants = (parts),                                              \
		.subjects = (kinds),                                           \
		.fields = (form) }

#endif
