#ifndef TUI_CALL_OPERAND_H
#define TUI_CALL_OPERAND_H

#include <stddef.h>

/* The operands and options of a command. Their names are for people; what the
 * program does with a word follows from its type. */

enum verb_type {
	/* What the word names. It may have several of these, or none. */
	IS_VM = 1 << 0,
	IS_HOST = 1 << 1,
	IS_CLUSTER = 1 << 2,
	IS_POOL = 1 << 3,
	IS_VOLUME = 1 << 4,
	IS_TEMPLATE = 1 << 5,
	IS_ISO = 1 << 6,
	IS_STORE = 1 << 7,
	IS_NETWORK = 1 << 8,
	IS_GROUP = 1 << 9,
	IS_DEVICE = 1 << 10,     /* a PCI device, with its host */
	IS_SETTING = 1 << 11,    /* its key */
	IS_VALUE = 1 << 12,      /* of that setting; it may be empty */
	IS_POINT = 1 << 13,      /* a backup or another point, or a time */
	IS_SNAPSHOT = 1 << 14,   /* the label of one that exists */
	IS_GUEST_PATH = 1 << 15, /* a file in a backup */
	IS_SOURCE = 1 << 16,     /* an image that the plan must look into */
	IS_COMMAND = 1 << 17,    /* one of the configuration's */
	IS_GOAL = 1 << 18,
	IS_INTERVAL = 1 << 19,
	IS_FIELD = 1 << 20,  /* of a device's specification for xl */
	IS_CHOICE = 1 << 21, /* a lower-case word of its name: "on|off" */

	/* How it is given. */
	IS_OPTIONAL = 1 << 24, /* an operand */
	IS_REQUIRED = 1 << 25, /* an option */
	IS_REPEATED = 1 << 26,
	/* One word can be a list with commas. VMs can also be a pattern, or the
	 * console's marks. */
	IS_SEVERAL = 1 << 27,
	IS_EXCLUSIVE = 1 << 28, /* an option that only one VM can get */
};

/* A file of the caller, which travels with a forwarded command. */
enum verb_file_kind {
	FILE_NONE,
	FILE_TEXT,      /* is read */
	FILE_KEY,       /* is read, and gives access to a VM */
	FILE_BINARY,    /* is read, and is larger than a text */
	FILE_IMAGE,     /* is read with the files that it names; or is a URL */
	FILE_NEW,       /* is written, and must not exist */
	FILE_REPLACED,  /* is written */
	FILE_DIRECTORY, /* gets the guest's file that the last operand names */
	FILE_SETTING,   /* its name is saved, and the hosts read it later */
};

struct verb_operand {
	const char *name; /* "SIZE"; NULL: nobody types it, it has a value */
	unsigned type;    /* enum verb_type */
	enum verb_file_kind file;
	const char *alias; /* options that may stand for it: "--size" */
	/* The code reads it as this option; or NULL. Two operands with the same
	 * option make one KEY=VALUE. */
	const char *option;
	const char *value; /* unless it is typed; or NULL */
};

struct verb_option {
	const char *name;  /* "--on"; NULL ends the table */
	const char *value; /* "HOST"; NULL for a flag */
	unsigned type;     /* enum verb_type */
	enum verb_file_kind file;
	const char *alias; /* "-o", or NULL */
	const char *help;
};

/* clang-format off */
#define OPERAND_VM { "VM", .type = IS_VM }
#define OPERAND_VMS { "VM", .type = IS_VM | IS_SEVERAL | IS_REPEATED }
#define OPERAND_ANY_VMS { "VM", .type = IS_VM | IS_SEVERAL | IS_REPEATED | IS_OPTIONAL }
/* In one word, where further operands could be taken for VMs. */
#define OPERAND_VM_LIST { "VM", .type = IS_VM | IS_SEVERAL }
#define OPERAND_HOST { "HOST", .type = IS_HOST }

/* Options that mean the same wherever they appear. */
#define OPTION_YES { "--yes", .help = "do not ask for confirmation" }
#define OPTION_DRY_RUN { "--dry-run", .help = "only print the steps that would run" }
#define OPTION_JSON { "--json", .help = "print JSON" }
#define OPTION_FORMAT { "--format", "json|csv", IS_CHOICE, .help = "print one JSON object or CSV record per row" }
#define OPTION_CLUSTER { "--cluster", "NAME", IS_CLUSTER, .help = "only this cluster" }
#define OPTION_STORE { "--store", "STORE", IS_STORE, .help = "only this backup store: a name, a directory or a URL" }
#define OPTION_IF { "--if", "WHAT", IS_REPEATED, .help = "assume a change, such as 'down adler'" }
#define OPTION_WITHOUT { "--without", "VM", IS_VM | IS_REPEATED, .help = "skip this VM; can be repeated" }
#define OPTION_STOP { "--stop", .help = "shut a running VM down for this, and start it again" }
#define OPTION_COLD { "--cold", .help = "allow --yes to shut down VMs" }
#define OPTION_WITH_DISKS { "--with-disks", .help = "copy local disks to the other host" }
#define OPTION_TIMEOUT { "--timeout", "TIME", .help = "how long to wait for the hosts" }
#define OPTION_HOST_DOWN { "--confirm-down", "HOST", IS_HOST | IS_REPEATED, .help = "confirm that this host is " \
	"powered off. If it is not, its VMs' disks will be corrupted" }
#define OPTION_OVERWRITE { "--overwrite", .help = "destroy present disks that cannot be kept; there is no undo" }
#define OPTION_CONTROLLER { "--old-controller", .help = "take a domain controller back in time, which can break its domain" }
#define OPTION_NO_ENCRYPT { "--no-encrypt", .help = "let a copy of encrypted data be unencrypted" }
#define OPTION_UNVERIFIED { "--unverified", .help = "let an unverified fence device cut the power" }
#define OPTION_SECOND_COPY { "--second-copy", .help = "accept that a host's boot may start a second copy of a VM" }
/* A table of options, for an entry's initialiser. */
#define OPTIONS(...) ((const struct verb_option[]){ __VA_ARGS__, { .name = NULL } })
/* clang-format on */

#endif
