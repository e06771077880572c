#ifndef TUI_KEYMAP_H
#define TUI_KEYMAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct conf;
struct conf_errors;

/* Which key does what, as one table: keys are looked up in it, and the help
 * and the key bar are made from it, so that none of them can lie. */

enum command {
	CMD_NONE,
	CMD_UP, CMD_DOWN, CMD_LEFT, CMD_RIGHT,
	CMD_SIDE_LEFT, CMD_SIDE_RIGHT,
	CMD_PAGE_UP, CMD_PAGE_DOWN, CMD_FIRST, CMD_LAST,
	CMD_OPEN, CMD_BACK, CMD_CLOSE, CMD_QUIT,
	CMD_FOLD, CMD_UNFOLD, CMD_FOLD_ALL, CMD_UNFOLD_ALL,
	CMD_FILTER, CMD_COMMAND, CMD_ACCEPT,
	CMD_EDIT_LEFT, CMD_EDIT_RIGHT, CMD_EDIT_HOME, CMD_EDIT_END,
	CMD_EDIT_ERASE, CMD_EDIT_DELETE, CMD_EDIT_ERASE_WORD,
	CMD_EDIT_ERASE_BEFORE, CMD_EDIT_ERASE_AFTER,
	CMD_EDIT_OLDER, CMD_EDIT_NEWER,
	CMD_EDIT_COMPLETE, CMD_EDIT_COMPLETE_BACK,
	CMD_COLUMNS, CMD_MORE_COLUMNS, CMD_COLUMNS_RESET,
	CMD_COLUMN_TOGGLE, CMD_COLUMN_LEFT, CMD_COLUMN_RIGHT,
	CMD_COLUMN_WIDER, CMD_COLUMN_NARROWER,
	CMD_DORMANT, CMD_DETAILS_PANE, CMD_EVENTS_PANE,
	CMD_ALARMS, CMD_ALARM_OPEN, CMD_ALARM_ACK, CMD_ALARM_ACK_ALL, CMD_ALARM_SILENCE,
	CMD_ALARM_GO,
	CMD_FILTERS, CMD_HIT_NEXT, CMD_HIT_PREV,
	CMD_MARK, CMD_MARK_INVERT, CMD_UNMARK_ALL,
	CMD_TREE, CMD_SORT_MENU, CMD_SORT_PREV, CMD_SORT_NEXT, CMD_INVERT,
	CMD_TROUBLE_NEXT, CMD_TROUBLE_PREV,
	CMD_HELP, CMD_XENLOG, CMD_RECONNECT, CMD_FAULTS,
	CMD_COPY, CMD_COPY_MENU,
	CMD_PAUSE, CMD_NOW, CMD_STEP_BACK, CMD_STEP_ON, CMD_EVENT_BACK,
	CMD_EVENT_ON, CMD_SLOWER, CMD_FASTER, CMD_GOTO,
	CMD_VMCONSOLE, CMD_VMCONSOLE_LEAVE, CMD_VMCONSOLE_BACK,
	CMD_VMCONSOLE_ON, CMD_VMCONSOLE_SIZE, CMD_VMCONSOLE_RETRY,
	CMD_VMCONSOLE_LOG, CMD_VNC,
	CMD_VM_START, CMD_VM_SHUTDOWN, CMD_VM_KILL, CMD_VM_REBOOT,
	CMD_VM_PAUSE, CMD_VM_MIGRATE, CMD_VM_ACTIONS,
	CMD_DEF, CMD_EDIT_DEF,
	CMD_ACT_YES, CMD_ACT_CHOOSE, CMD_ACT_DRY, CMD_ACT_CARRY, CMD_ACT_COLD,
	CMD_ACT_SWEAR,
	CMD_PLAN, CMD_PLAN_LEAVE_OUT, CMD_PLAN_WITHOUT, CMD_PLAN_ELSEWHERE,
	CMD_PLAN_ANEW, CMD_PLAN_DISKS, CMD_SUPPOSE,
	CMD_PLAN_EARLIER, CMD_PLAN_LATER,
	CMD_PLAN_RUN, CMD_FAILOVER, CMD_STORAGE, CMD_BACKUPS, CMD_SERVICES,
	CMD_PROTECTION, CMD_SETTINGS, CMD_BACK_UP,
	CMD_FORECAST_NEXT, CMD_FORECAST_PREV, CMD_FORECAST_TROUBLE,
	CMD_FORECAST_REMEDY,
	CMD_CREATE, CMD_HELP_SEARCH, CMD_MORE,
	CMD_SEARCH, CMD_FOUND_NEXT, CMD_FOUND_PREV,
	CMD_ROWS_SORT_NEXT, CMD_ROWS_SORT_PREV, CMD_ROWS_INVERT,
	CMD_ROWS_FOLD, CMD_ROWS_UNFOLD, CMD_ROWS_FOLD_ALL, CMD_ROWS_UNFOLD_ALL,
	CMD_TAB, CMD_TAB_LAST = CMD_TAB + 8, /* in the order of tabs.c */
	CMD_STATS, CMD_STATS_LONGER, CMD_STATS_SHORTER, CMD_STATS_LEFT,
	CMD_STATS_RIGHT, CMD_STATS_PEAK, CMD_STATS_MARK,
	CMD_HISTORY, CMD_JOBS, CMD_JOB_OPEN, CMD_JOB_CANCEL,
	CMD_JOB_GO_ON,
	CMD_JOB_PAUSE,
	CMD_REDRAW, CMD_SUSPEND,
	CMD_COUNT
};

/* Where keys go. */
enum context {
	CTX_HOME = 1 << 0,
	CTX_DETAIL = 1 << 1,
	CTX_JOBS = 1 << 2,
	CTX_HELP = 1 << 3,
	CTX_MENU = 1 << 4,
	CTX_INPUT = 1 << 5, /* a filter is being typed */
	CTX_COMMAND = 1 << 6, /* a command is */
	CTX_OUTPUT = 1 << 7, /* what a command told */
	CTX_ALARMS = 1 << 8,
	CTX_XENLOG = 1 << 9,
	CTX_COLUMNS = 1 << 10, /* they are being chosen */
	CTX_VMCONSOLE = 1 << 11, /* keys are a VM's */
	CTX_VMCONSOLE_IDLE = 1 << 12, /* its console is not open now */
	CTX_ACT = 1 << 13,  /* an action's plan is looked at */
	CTX_ACT_LINE = 1 << 14, /* a word of an action's is typed */
	CTX_WALL = 1 << 15,
	CTX_JOB = 1 << 16,
	CTX_PLAN = 1 << 17, /* a reorganisation is looked at */
	CTX_STATS = 1 << 18, /* graphs of the past */
	CTX_FORECAST = 1 << 19,
	CTX_END = 1 << 20,

	CTX_TEXT = CTX_DETAIL | CTX_HELP | CTX_OUTPUT | CTX_XENLOG |
	    CTX_JOB,
	CTX_LIST = CTX_ALARMS | CTX_JOBS | CTX_PLAN | CTX_STATS | CTX_FORECAST,
	/* See listview.h. */
	CTX_ROWS = CTX_ALARMS | CTX_JOBS | CTX_FORECAST,
	CTX_PAGES = CTX_DETAIL | CTX_OUTPUT | CTX_XENLOG | CTX_JOB,
	CTX_VIEW = CTX_HOME | CTX_TEXT | CTX_LIST,
	CTX_LINE = CTX_INPUT | CTX_COMMAND | CTX_ACT_LINE,
	CTX_BOX = CTX_MENU | CTX_COLUMNS | CTX_ACT,
	CTX_ANY = CTX_VIEW | CTX_BOX | CTX_LINE | CTX_WALL,
};

/* Those that people read of, in the order in which they do. */
struct keymap_context {
	enum context ctx;
	const char *title; /* "Details" */
};

extern const struct keymap_context keymap_contexts[];
extern const size_t keymap_ncontexts;

enum { BINDING_KEYS = 4, KEYMAP_NAME = 48 };

struct binding {
	uint32_t key[BINDING_KEYS]; /* 0: none; from there on */
	enum command cmd;
	unsigned contexts;
	const char *name;   /* unique; for the configuration and commands */
	const char *help;   /* what it does; NULL: not worth a line */
	const char *label;  /* in the key bar; NULL: only if offers.c adds it */
	bool demo;          /* only with the simulator */
};

extern const struct binding keymap_defaults[];
extern const size_t keymap_ndefaults;

/* The bindings as they are now: the defaults, with other keys where the
 * configuration wants them. */
struct keymap {
	struct binding *v;
	size_t n;
};

/* conf may be NULL. What is wrong with its keys is left out. */
void keymap_init(struct keymap *m, const struct conf *conf);
void keymap_free(struct keymap *m);

/* The binding of a key there, or NULL. */
const struct binding *keymap_find(const struct keymap *m, enum context ctx,
    uint32_t key, bool demo);

/* Whether it sorts or folds a list. A command's table has these keys too,
 * unless it uses them itself. */
static inline bool
keymap_is_of_rows(const struct binding *b)
{
	return b != NULL && b->cmd >= CMD_ROWS_SORT_NEXT &&
	    b->cmd <= CMD_ROWS_UNFOLD_ALL;
}

/* Whether it moves through the past. It is shown only while the past is. */
static inline bool
keymap_is_of_past(const struct binding *b)
{
	return b->cmd >= CMD_NOW && b->cmd <= CMD_GOTO;
}

/* Whether it does something with the selected VM, on any screen that has one. */
static inline bool
keymap_is_of_vm(const struct binding *b)
{
	return b != NULL && ((b->cmd >= CMD_VNC && b->cmd <= CMD_EDIT_DEF) ||
	    b->cmd == CMD_VMCONSOLE || b->cmd == CMD_BACK_UP ||
	    b->cmd == CMD_HISTORY);
}

/* The binding of that name, or NULL. */
const struct binding *keymap_named(const struct keymap *m, const char *name);

/* The key to show: of an F-key its twin, which every terminal has. */
uint32_t keymap_shown(const struct binding *b);

/* The name of the first key, for sentences: "Z"; ":name" when it has none. */
const char *keymap_first(char out[KEYMAP_NAME], const struct keymap *m,
    const char *name);

/* Says all that is wrong with the keys of a configuration. */
void keymap_check(const struct conf *conf, struct conf_errors *errs);

/* All keys of a binding: "Up k". */
void keymap_keys(char *out, size_t size, const struct binding *b);

#endif
