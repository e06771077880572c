#ifndef TUI_CALL_ENTRY_H
#define TUI_CALL_ENTRY_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"
#include "tui/call/listing.h"
#include "tui/session/order.h"

/* A command's table entry. The shell, the `:` line, the menu, help, completion
 * and the manual all read it: see share/doc/internals/architecture.md. */

enum verb_group {
	GROUP_VIEW,
	GROUP_VM,
	GROUP_DEVICES,
	GROUP_CLUSTER,
	GROUP_HA,
	GROUP_STORAGE,
	GROUP_BACKUP,
	GROUP_SETUP,
	GROUP_COUNT,
};

extern const char *const verb_group_titles[GROUP_COUNT];

/* What a command can be applied to: the kinds of row that offer it. */
enum verb_subject {
	FOR_CLUSTER = 1 << 0,
	FOR_HOST = 1 << 1,
	FOR_VM = 1 << 2,
	FOR_POOL = 1 << 3,
	FOR_VOLUME = 1 << 4,
	FOR_TEMPLATE = 1 << 5,
	FOR_BACKUP = 1 << 6,
	FOR_FILE = 1 << 7, /* in a backup */
	FOR_SETTING = 1 << 8,
	FOR_ISO = 1 << 9,
	FOR_DEVICE = 1 << 10,
};

struct verb_option {
	const char *name;  /* "--on"; NULL ends the table */
	const char *alias; /* "-o", or NULL */
	const char *value; /* "HOST"; NULL for a flag */
	const char *help;
};

enum verb_file_kind {
	FILE_NONE,      /* ends the table */
	FILE_TEXT,      /* is read */
	FILE_KEY,       /* is read, and gives access to a VM */
	FILE_BINARY,    /* is read, and is larger than a text */
	FILE_IMAGE,     /* is read with the files that it names; or is a URL */
	FILE_NEW,       /* is written, and must not exist */
	FILE_REPLACED,  /* is written */
	FILE_DIRECTORY, /* gets the guest's file that the last operand names */
	FILE_SETTING,   /* its name is saved, and the hosts read it later */
};

struct verb_file {
	enum verb_file_kind kind;
	const char *option; /* NULL: an operand */
	size_t operand;     /* from 0 */
};

/* Options that mean the same wherever they appear. */
/* clang-format off */
#define OPTION_YES { "--yes", NULL, NULL, "do not ask for confirmation" }
#define OPTION_DRY_RUN { "--dry-run", NULL, NULL, "only print the steps that would run" }
#define OPTION_JSON { "--json", NULL, NULL, "print JSON" }
#define OPTION_FORMAT { "--format", NULL, "json|csv", "print one JSON object or CSV record per row" }
#define OPTION_CLUSTER { "--cluster", NULL, "NAME", "only this cluster" }
#define OPTION_STORE { "--store", NULL, "STORE", "only this backup store: a name, a directory or a URL" }
#define OPTION_IF { "--if", NULL, "WHAT", "assume a change, such as 'down adler'" }
#define OPTION_WITHOUT { "--without", NULL, "VM", "skip this VM; can be repeated" }
#define OPTION_STOP { "--stop", NULL, NULL, "shut a running VM down for this, and start it again" }
#define OPTION_COLD { "--cold", NULL, NULL, "allow --yes to shut down VMs" }
#define OPTION_WITH_DISKS { "--with-disks", NULL, NULL, "copy local disks to the other host" }
#define OPTION_TIMEOUT { "--timeout", NULL, "TIME", "how long to wait for the hosts" }
#define OPTION_HOST_DOWN { "--confirm-down", NULL, "HOST", "confirm that this host is " \
	"powered off. If it is not, its VMs' disks will be corrupted" }
#define OPTION_OVERWRITE { "--overwrite", NULL, NULL, "destroy present disks that cannot be kept; there is no undo" }
#define OPTION_CONTROLLER { "--old-controller", NULL, NULL, "take a domain controller back in time, which can break its domain" }
#define OPTION_NO_ENCRYPT { "--no-encrypt", NULL, NULL, "let a copy of encrypted data be unencrypted" }
#define OPTION_UNVERIFIED { "--unverified", NULL, NULL, "let an unverified fence device cut the power" }
#define OPTION_SECOND_COPY { "--second-copy", NULL, NULL, "accept that a host's boot may start a second copy of a VM" }
/* A table of options, for an entry's initialiser. */
#define OPTIONS(...) ((const struct verb_option[]){ __VA_ARGS__, { .name = NULL } })
#define FILES(...) ((const struct verb_file[]){ __VA_ARGS__, { .kind = FILE_NONE } })
/* clang-format on */

/* How the console starts a shell command, as a process of its own. */
enum verb_spawn {
	SPAWN_NEVER,
	SPAWN_OUTPUT,   /* it shows what the command prints */
	SPAWN_TERMINAL, /* it lends the terminal, for the command's questions */
};

struct action_info;
struct app;
struct session;
struct verb_call;
struct verb_ctx;
struct verb_form;
struct words;

struct verb {
	const char *name; /* "list", or with a subcommand "backup list" */
	const char *const *aliases; /* ends with NULL; or NULL */
	const char *
	    former; /* an earlier name, which works but is not shown; or NULL */
	/* It replaces that other command when given this option; or NULL. */
	const char *replaces, *with_option;
	enum verb_group group;
	const char *args;                  /* its operands: "VM [LABEL]" */
	const struct verb_option *options; /* or NULL */
	const char *help;     /* at most 59 columns; NULL hides the command */
	const char *details;  /* sentences for --help and the manual; or NULL */
	const char *examples; /* one per line, without "xendeck " */

	/* --- With ha = "hosts", it runs on guard's host --- */
	/* But it runs where it was typed if no host answers within seconds, or
	 * if the connection is lost. So it must be safe to repeat. */
	bool works_alone;
	const struct verb_file *files; /* the words that name files; or NULL */

	/* --- The menu --- */
	unsigned subjects; /* enum verb_subject */
	/* Whether that VM's menu offers it. NULL: every VM's does. */
	bool (*fits)(const struct vm *vm, const struct model *m);
	bool changes_vm; /* its first operand, which libvirt must not manage */
	bool rare;       /* it is listed last */
	bool several;    /* its VM can be many: see several_vms.h */
	const char *search;             /* more words that find it; or NULL */
	const struct verb_form *fields; /* what its form asks for; or NULL */

	/* --- In shell and console: one of these five --- */
	/* Builds the steps from the model, without side effects. The command
	 * takes --yes and --dry-run. */
	int (*plan)(struct verb_result *out, const struct verb_call *call,
	    const struct model *m, struct err *err);
	unsigned promises; /* the bits of the risks that its name accepts */
	/* With plan, after the shell's --dry-run: runs the checks that its
	 * steps would run on the hosts, and prints the result. Or NULL. */
	void (*forecast)(const struct plan *p, struct session *s);
	/* Fills an empty table. The command takes --json. */
	void (*list)(struct listing *out, const struct verb_call *call,
	    const struct model *m);
	bool offline;   /* its list needs no host */
	bool live;      /* its list does not wait for what it wants */
	unsigned wants; /* enum inventory_part: read before plan or list */
	/* It wants them only with one of these options; NULL: always. */
	const char *const *wants_with;
	/* An action of core/actions, on any number of VMs. */
	const struct action_info *action;
	/* Begins a reorganisation, which the caller solves and closes. The
	 * shell shows it through run. */
	int (*goal)(struct planning *out, const struct verb_call *call,
	    const struct model *m, struct err *err);
	/* Prints what the model implies, and returns the exit code. The console
	 * calls it in a child process, on a frozen session. */
	int (*report)(struct session *s, const struct verb_call *call);

	/* --- Or in the shell: it returns the exit code --- */
	int (*run)(const struct verb_ctx *ctx, const struct verb_call *call);
	bool raw;   /* all its words are operands */
	bool exact; /* it prints UTF-8 in any locale */

	/* --- And in the console --- */
	enum verb_spawn spawn;
	/* The key action that does it for the selected row; or NULL. Given a
	 * name, the command selects that row first. */
	const char *key;
	/* Or its own code; args is the rest of the `:` line. */
	void (*open)(struct app *a, const char *args);
	const char *line_args; /* its usage there; NULL: args */
	/* Offers what the n bytes before the cursor may become from the
	 * returned byte on. NULL: names and options. */
	size_t (*complete)(const struct app *a, const char *args, size_t n,
	    struct words *out);
};

bool verb_in_shell(const struct verb *v);
bool verb_in_console(const struct verb *v);
/* Whether the shell's help, completion and manual have it. */
bool verb_is_public(const struct verb *v);
/* "name ARGS: help", as the console shows it. */
void verb_describe(char *out, size_t size, const struct verb *v);

enum { VERB_USAGE_MAX = 800 };

/* Tables end with NULL. Returns the command with the longest name or alias
 * that the line starts with, or NULL; *length, if asked for, is in bytes. */
const struct verb *
verb_match(const struct verb *const *table, const char *line, size_t *length);
/* The same for the shell's words and commands; *used is 1, or 2 for a
 * subcommand. */
const struct verb *verb_match_words(const struct verb *const *table,
    const char *const *words, size_t n, size_t *used);
/* "list" if v is "backup list" and parent is "backup"; else NULL. */
const char *verb_subcommand(const struct verb *v, const char *parent);

/* Its own options, then those of its kind; NULL after the last. */
const struct verb_option *verb_option_at(const struct verb *v, size_t i);
bool verb_has_option(const struct verb *v, const char *name);

/* The option that a word names, with or without "=VALUE"; or NULL. */
const struct verb_option *
verb_find_option(const struct verb *v, const char *word);
/* For an option that v does not take, but a like command of another tool does:
 * the end of the error, with what to use instead. Else "". */
const char *verb_misuse(const struct verb *v, const char *option);
/* The option that comes closest to an unknown one; or NULL. */
const char *verb_nearest_option(const struct verb *v, const char *word);

/* How many operands a command's usage requires, and how many it shows. */
struct verb_operands {
	size_t least, n;
	bool many; /* one of them can be repeated */
};

struct verb_operands verb_operands(const struct verb *v);
/* Bytes of a usage's next word; "[--on HOST]" or a `command` is one. */
int verb_word_length(const char *s);
/* Arguments and options, without the name. Returns out. */
const char *verb_synopsis(char out[VERB_USAGE_MAX], const struct verb *v);

#endif
