#ifndef TUI_CALL_ENTRY_H
#define TUI_CALL_ENTRY_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/config/conf_schema.h"
#include "core/model/model.h"
#include "tui/call/listing.h"
#include "tui/call/operand.h"
#include "tui/session/order.h"

/* A command's entry in the table of its noun. The shell, the `:` line, the
 * palette, help, completion and the manual all read it: see
 * share/doc/internals/architecture.md. */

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

/* How the console starts a shell command, as a process of its own. */
enum verb_spawn {
	SPAWN_NEVER,
	SPAWN_OUTPUT,   /* it shows what the command prints */
	SPAWN_TERMINAL, /* it lends the terminal, for the command's questions */
};

/* Where a command finds its hosts if there is no configuration, or with -H. */
enum verb_hosts {
	HOSTS_ANY,        /* those of -H, else the dom0 that it runs on */
	HOSTS_UNTRUSTED,  /* the same, and nobody is asked about their keys */
	HOSTS_CONFIGURED, /* those of -H only */
	HOSTS_OPERANDS,   /* it reads -H by itself */
};

/* A change whose result depends on the state that it finds, so that --if-needed
 * is refused. */
struct verb_relative {
	const char *option;  /* NULL: the operands after the first */
	const char *pattern; /* of its value; NULL ends the table */
	bool is_required;    /* else the pattern is forbidden */
	const char *instead;
};

struct action_info;
struct app;
struct session;
struct verb_call;
struct verb_ctx;
struct verb_form;
struct words;

enum { VERB_OPERANDS = 4 };

struct verb {
	/* --- What people type and read --- */
	/* "disk add", or "start" if it needs no noun. A name such as "rewind
	 * --to" takes the lines of that command that have the option, and one
	 * such as "status NAME" those with an operand too many. */
	const char *name;
	const char *verb; /* after its noun, if the name lacks that word */
	const char *const *also; /* names that people guess; never shown */
	const char *title;       /* "Add a disk"; NULL hides the command */
	struct verb_operand operands[VERB_OPERANDS];
	const struct verb_option *options; /* or NULL */
	const char *help;                  /* at most 59 columns */
	const char *details;  /* sentences for --help and the manual; or NULL */
	const char *examples; /* one per line, without "xendeck " */
	/* Options that it lacks, but a like command of another tool has. */
	struct {
		const char *options, *advice;
	} misuse;

	/* --- With ha = "hosts", it runs on guard's host --- */
	bool is_local; /* it never does: it is about this machine */
	/* It runs where it was typed if no host answers within seconds, or if
	 * the connection is lost. So it must be safe to repeat. */
	bool works_alone;
	bool is_screen;       /* it follows guard to another host */
	bool fences;          /* its hosts, of which guard's may be one */
	bool reads_input;     /* whatever its words are */
	bool wants_key;       /* the user's public one, for a new VM */
	bool advises_upgrade; /* if the host's xendeck is older */
	enum verb_hosts hosts;

	/* --- The palette --- */
	unsigned subjects; /* enum verb_subject */
	/* Whether that VM's menu offers it. NULL: every VM's does. */
	bool (*fits)(const struct vm *vm, const struct model *m);
	bool rare; /* it is listed last */
	/* With commas: words that several commands have, or none. It is the
	 * first hit for these. */
	const char *callings;
	const char *search;             /* more words that find it; or NULL */
	const struct verb_form *fields; /* what its form asks for; or NULL */
	bool spans_stores;              /* the row's store does not narrow it */

	/* --- In shell and console: one of these six --- */
	/* It is one use of that wider command, and has its code, its traits,
	 * its form and, without showing them, its options. */
	const struct verb *use_of;
	/* Builds the steps from the model, without side effects. The command
	 * takes --yes and --dry-run. */
	int (*plan)(struct verb_result *out, const struct verb_call *call,
	    const struct model *m, struct err *err);
	/* Fills an empty table. The command takes --format. */
	void (*list)(struct listing *out, const struct verb_call *call,
	    const struct model *m);
	/* An action of core/actions, on any number of VMs. */
	const struct action_info *action;
	/* Begins a reorganisation, which the caller solves and closes. The
	 * shell shows it through run. */
	int (*goal)(struct planning *out, const struct verb_call *call,
	    const struct model *m, struct err *err);
	/* Prints what the model implies, and returns the exit code. The console
	 * calls it in a child process, on a frozen session. */
	int (*report)(struct session *s, const struct verb_call *call);

	/* --- What a plan or a list needs --- */
	unsigned wants; /* enum inventory_part: read before it */
	/* It wants them only with one of these options; NULL: always. */
	const char *const *wants_with;
	bool wants_defs; /* even for the backups of one VM that kept its name */
	bool offline;    /* it needs no host */
	bool live;       /* its list does not wait for what it wants */
	/* Adds to the shell's model what the console's has anyway; or NULL. */
	void (*prepare)(struct session *s, const struct verb_call *call);
	enum conf_section_id section; /* of the settings that it is about */

	/* --- Of a plan --- */
	bool each_vm;      /* it is for one VM, and is repeated for several */
	bool changes_vm;   /* which libvirt must not manage */
	unsigned promises; /* the bits of the risks that its name accepts */
	/* The refusal that --if-needed takes as success; and what the last
	 * operand must name by then, or NULL. */
	enum err_reason done_if;
	bool (*has_result)(const char *name, const struct model *m);
	const struct verb_relative *relatives; /* or NULL */
	/* After the shell's --dry-run: runs the checks that its steps would run
	 * on the hosts, and prints the result. Or NULL. */
	void (*forecast)(const struct plan *p, struct session *s);
	/* After the shell's job: prints how things are now. Or NULL. */
	void (*conclude)(const struct verb_call *call, struct session *s);
	const char *aim; /* of a goal: its word; NULL: the first operand */

	/* --- Or in the shell: it returns the exit code --- */
	int (*run)(const struct verb_ctx *ctx, const struct verb_call *call);
	/* The same on a recording, for replay; or NULL. */
	int (*replay)(struct session *s, const struct verb_call *call);
	bool raw;   /* all its words are operands */
	bool exact; /* it prints UTF-8 in any locale */

	/* --- And in the console --- */
	enum verb_spawn spawn;
	bool wraps;    /* the last column of its table must not be cut off */
	int tab;       /* the number of its list's tab; or 0 */
	bool has_axis; /* its list of all VMs is a timeline */
	/* The key action that does it for the selected row; or NULL. Given a
	 * name, a command without a plan or list selects that row first. */
	const char *key;
	/* Or its own code; args is the rest of the `:` line. */
	void (*open)(struct app *a, const char *args);
	/* Whether the palette leaves such a rest to it. NULL: any, if only the
	 * console has the command. */
	bool (*takes_text)(const char *args);
	const char *line_args; /* its usage there; NULL: the operands */
	/* Offers what the n bytes before the cursor may become from the
	 * returned byte on. NULL: names and options. */
	size_t (*complete)(const struct app *a, const char *args, size_t n,
	    struct words *out);
};

/* clang-format off */
#define ALSO(...) ((const char *const[]){ __VA_ARGS__, NULL })
#define RELATIVES(...) ((const struct verb_relative[]){ __VA_ARGS__, { .pattern = NULL } })
/* clang-format on */

/* The entry that has its code. */
static inline const struct verb *
verb_code(const struct verb *v)
{
	return v->use_of != NULL ? v->use_of : v;
}

bool verb_in_shell(const struct verb *v);
bool verb_in_console(const struct verb *v);
/* Whether the shell's help, completion and manual have it. */
bool verb_is_public(const struct verb *v);

/* How many operands people must type, and how many it has. */
struct verb_operands {
	size_t least, n;
	bool many; /* one of them can be repeated */
};

struct verb_operands verb_operands(const struct verb *v);
/* Whether its first operand has one of those types. */
bool verb_begins_with(const struct verb *v, unsigned types);
/* Whether that is a VM, and required. */
bool verb_is_about_vm(const struct verb *v);

/* Whether an operand or an option of it is a file. */
bool verb_files_are_taken(const struct verb *v);

/* Its own options, then those of its kind; NULL after the last. */
const struct verb_option *verb_option_at(const struct verb *v, size_t i);
/* Whether it is among the last ones, for scripts and other machines. */
bool verb_option_is_rare(const struct verb_option *o);
bool verb_has_option(const struct verb *v, const char *name);
/* Its first option with one of those types; or NULL. */
const struct verb_option *verb_option_of(const struct verb *v, unsigned types);
/* The option that a word names, with or without "=VALUE"; or NULL. */
const struct verb_option *
verb_find_option(const struct verb *v, const char *word);
/* The option that comes closest to an unknown one; or NULL. */
const char *verb_nearest_option(const struct verb *v, const char *word);

#endif
