/* The keymap. F-keys have letters as twins, since terminals and screens eat
 * some of them. */
#include "tui/views/keymap.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "tui/term/input.h"
#include "tui/views/keymap_conf.h"

#define CTRL(c) KEYC_CTRL_OF(c)

const struct keymap_context keymap_contexts[] = {
	{ CTX_HOME, "The home screen" },
	{ CTX_DETAIL, "Details" },
	{ CTX_STATS, "Graphs of the past" },
	{ CTX_ALARMS, "Alarms" },
	{ CTX_XENLOG, "Xen's log" },
	{ CTX_HELP, "This help" },
	{ CTX_OUTPUT, "Command output" },
	{ CTX_VMCONSOLE, "The console of a VM" },
	{ CTX_VMCONSOLE_IDLE, "A disconnected VM console" },
	{ CTX_MENU, "Menus" },
	{ CTX_COLUMNS, "Choosing columns" },
	{ CTX_ACT, "Confirming an action" },
	{ CTX_ACT_LINE, "Typing in a dialog" },
	{ CTX_PLAN, "A plan" },
	{ CTX_FORECAST, "The forecast" },
	{ CTX_WALL, "The wall screen" },
	{ CTX_JOBS, "Jobs and events" },
	{ CTX_JOB, "A job" },
	{ CTX_INPUT, "Typing a filter" },
	{ CTX_COMMAND, "Typing a command" },
};

const size_t keymap_ncontexts =
    sizeof keymap_contexts / sizeof keymap_contexts[0];

const struct binding keymap_defaults[] = {
	{ { KEYC_UP, 'k', CTRL('P') }, CMD_UP, CTX_VIEW | CTX_BOX, "up",
	    "one line up", NULL, false },
	{ { KEYC_UP }, CMD_UP, CTX_INPUT | CTX_ACT_LINE, "filter-up", NULL,
	    NULL, false },
	{ { KEYC_DOWN, 'j', CTRL('N') }, CMD_DOWN, CTX_VIEW | CTX_BOX, "down",
	    "one line down", NULL, false },
	{ { KEYC_DOWN }, CMD_DOWN, CTX_INPUT | CTX_ACT_LINE, "filter-down",
	    NULL, NULL, false },
	{ { KEYC_PGUP, CTRL('B') }, CMD_PAGE_UP, CTX_VIEW | CTX_BOX,
	    "page-up", "one page up", NULL, false },
	{ { KEYC_PGUP }, CMD_PAGE_UP, CTX_INPUT | CTX_ACT_LINE,
	    "filter-page-up", NULL, NULL, false },
	{ { KEYC_TAB }, CMD_UP, CTX_ACT_LINE, "word-older",
	    "restore: choose another saved file, like Up and Down", NULL,
	    false },
	{ { KEYC_PGDN, CTRL('F') }, CMD_PAGE_DOWN, CTX_VIEW | CTX_BOX,
	    "page-down", "one page down", NULL, false },
	{ { KEYC_PGDN }, CMD_PAGE_DOWN, CTX_INPUT | CTX_ACT_LINE,
	    "filter-page-down", NULL, NULL, false },
	{ { ' ' }, CMD_PAGE_DOWN, CTX_TEXT | CTX_JOBS, "page", NULL, NULL, false },
	{ { KEYC_HOME, 'g' }, CMD_FIRST, CTX_VIEW | CTX_BOX, "first",
	    "to the first line", NULL, false },
	{ { KEYC_END, 'G' }, CMD_LAST, CTX_VIEW | CTX_BOX, "last",
	    "to the last line", NULL, false },
	{ { KEYC_LEFT, 'h' }, CMD_SIDE_LEFT, CTX_OUTPUT, "side-left",
	    "scroll a table left", NULL, false },
	{ { KEYC_RIGHT, 'l' }, CMD_SIDE_RIGHT, CTX_OUTPUT, "side-right",
	    "scroll a table right", NULL, false },
	{ { KEYC_TAB }, CMD_TROUBLE_NEXT, CTX_HOME, "next-trouble",
	    "to the next row in trouble (conflict, crash, host not live)",
	    NULL, false },
	{ { KEYC_BACKTAB }, CMD_TROUBLE_PREV, CTX_HOME, "previous-trouble",
	    "to the previous one", NULL, false },

	{ { '1' }, CMD_TAB, CTX_VIEW, "tab-vms",
	    "the tab VMs", NULL, false },
	{ { '2' }, CMD_TAB + 1, CTX_VIEW, "tab-storage",
	    "the tab Storage", NULL, false },
	{ { '3' }, CMD_TAB + 2, CTX_VIEW, "tab-backups",
	    "the tab Backups", NULL, false },
	{ { '4' }, CMD_TAB + 3, CTX_VIEW, "tab-jobs",
	    "the tab Jobs", NULL, false },
	{ { '5' }, CMD_TAB + 4, CTX_VIEW, "tab-alarms",
	    "the tab Alarms", NULL, false },
	{ { '6' }, CMD_TAB + 5, CTX_VIEW, "tab-load",
	    "the tab Load", NULL, false },
	{ { '7' }, CMD_TAB + 6, CTX_VIEW, "tab-protection",
	    "the tab Protection", NULL, false },
	{ { '8' }, CMD_TAB + 7, CTX_VIEW, "tab-settings",
	    "the tab Settings", NULL, false },
	{ { '9' }, CMD_TAB + 8, CTX_VIEW, "tab-rules",
	    "the tab Rules", NULL, false },

	{ { KEYC_F(1), '?' }, CMD_HELP,
	    CTX_HOME | CTX_DETAIL | CTX_OUTPUT | CTX_LIST |
	    CTX_XENLOG | CTX_JOB | CTX_ACT |
	    CTX_MENU, "help",
	    "this help", "Help", false },
	{ { '?', KEYC_ENTER, KEYC_F(1) }, CMD_MORE, CTX_HELP, "all-help",
	    "all keys and commands, or only the main ones", "All help", false },
	{ { '/' }, CMD_HELP_SEARCH, CTX_HELP, "search-help", "search this help",
	    "Search", false },
	{ { KEYC_F(3), KEYC_ENTER }, CMD_OPEN, CTX_HOME, "open",
	    "details of the selected host or VM", "Details", false },
	{ { KEYC_ENTER }, CMD_OPEN, CTX_MENU, "choose", "choose", "Choose",
	    false },
	{ { KEYC_F(4), '/' }, CMD_FILTER, CTX_HOME, "filter",
	    "show only: text, /regex/, state:running, cpu>50, !not", "Filter",
	    false },
	{ { KEYC_ENTER }, CMD_ACCEPT, CTX_INPUT, "accept",
	    "keep the filter", "Keep", false },
	{ { ':' }, CMD_COMMAND, CTX_VIEW, "command",
	    "the palette: type a command, a name or everyday words", NULL,
	    false },
	{ { KEYC_ENTER }, CMD_ACCEPT, CTX_COMMAND, "run", "run the selected hit, or the command",
	    "Run", false },
	{ { KEYC_TAB }, CMD_EDIT_COMPLETE, CTX_INPUT | CTX_COMMAND, "complete",
	    "complete it; again: the next candidate", "Complete", false },
	{ { KEYC_BACKTAB }, CMD_EDIT_COMPLETE_BACK, CTX_INPUT | CTX_COMMAND,
	    "complete-back", "the previous candidate", NULL, false },
	{ { KEYC_UP, CTRL('P') }, CMD_EDIT_OLDER, CTX_COMMAND, "older",
	    "the hit above; after `:`, then earlier commands", "Older", false },
	{ { KEYC_DOWN, CTRL('N') }, CMD_EDIT_NEWER, CTX_COMMAND, "newer",
	    "the next one", NULL, false },
	{ { KEYC_LEFT, CTRL('B') }, CMD_EDIT_LEFT, CTX_LINE, "edit-left",
	    "one character to the left", NULL, false },
	{ { KEYC_RIGHT, CTRL('F') }, CMD_EDIT_RIGHT, CTX_LINE, "edit-right",
	    "one to the right", NULL, false },
	{ { KEYC_HOME, CTRL('A') }, CMD_EDIT_HOME, CTX_LINE, "edit-home",
	    "to the beginning", NULL, false },
	{ { KEYC_END, CTRL('E') }, CMD_EDIT_END, CTX_LINE, "edit-end",
	    "to the end", NULL, false },
	{ { KEYC_BACKSPACE }, CMD_EDIT_ERASE, CTX_LINE, "edit-erase",
	    "erase to the left; cancel if the line is empty", NULL,
	    false },
	{ { KEYC_DELETE, CTRL('D') }, CMD_EDIT_DELETE, CTX_LINE, "edit-delete",
	    "erase under the cursor", NULL, false },
	{ { CTRL('W') }, CMD_EDIT_ERASE_WORD, CTX_LINE, "edit-erase-word",
	    "erase the word to the left", NULL, false },
	{ { CTRL('U') }, CMD_EDIT_ERASE_BEFORE, CTX_LINE, "edit-erase-before",
	    "erase all to the left", NULL, false },
	{ { CTRL('K') }, CMD_EDIT_ERASE_AFTER, CTX_LINE, "edit-erase-after",
	    "erase all to the right", NULL, false },
	{ { 'f' }, CMD_FILTERS, CTX_HOME, "filters",
	    "choose a filter by its name", NULL, false },
	{ { 'n' }, CMD_HIT_NEXT, CTX_HOME, "next-hit",
	    "to the next row that the last filter found, in the whole tree",
	    NULL, false },
	{ { 'N' }, CMD_HIT_PREV, CTX_HOME, "previous-hit",
	    "to the previous one", NULL, false },
	{ { ' ' }, CMD_MARK, CTX_HOME, "mark",
	    "mark the VM, or the VMs shown of a host; again: unmark", NULL,
	    false },
	{ { '*' }, CMD_MARK_INVERT, CTX_HOME, "invert-marks",
	    "invert the marks of the VMs shown", NULL,
	    false },
	{ { 'U' }, CMD_UNMARK_ALL, CTX_HOME, "unmark-all", "unmark all VMs",
	    NULL, false },
	{ { KEYC_F(5), 't' }, CMD_TREE, CTX_HOME, "tree",
	    "the tree, or all VMs as one list", "Tree", false },
	{ { KEYC_F(6), 's' }, CMD_SORT_MENU, CTX_HOME, "sort",
	    "choose what to sort by", "Sort", false },
	{ { '<', ',' }, CMD_SORT_PREV, CTX_HOME, "sort-previous",
	    "sort by the column to the left", NULL, false },
	{ { '>', '.' }, CMD_SORT_NEXT, CTX_HOME, "sort-next",
	    "sort by the column to the right", NULL, false },
	{ { 'I' }, CMD_INVERT, CTX_HOME, "invert", "reverse the sort order",
	    NULL, false },
	{ { KEYC_F(2), 'C' }, CMD_COLUMNS, CTX_HOME, "columns",
	    "choose columns, their order and widths", NULL, false },
	{ { 'o' }, CMD_MORE_COLUMNS, CTX_HOME, "more-columns",
	    "next page of columns", NULL, false },
	{ { ' ', KEYC_ENTER }, CMD_COLUMN_TOGGLE, CTX_COLUMNS,
	    "column-toggle", "show or hide the column", "Show", false },
	{ { KEYC_LEFT, '<', ',', 'h' }, CMD_COLUMN_LEFT, CTX_COLUMNS,
	    "column-left", "one place to the left", NULL, false },
	{ { KEYC_RIGHT, '>', '.', 'l' }, CMD_COLUMN_RIGHT, CTX_COLUMNS,
	    "column-right", "one place to the right", "Move", false },
	{ { '+', '=' }, CMD_COLUMN_WIDER, CTX_COLUMNS, "column-wider",
	    "wider", "Wider", false },
	{ { '-' }, CMD_COLUMN_NARROWER, CTX_COLUMNS, "column-narrower",
	    "narrower", "Narrower", false },
	{ { 'r' }, CMD_COLUMNS_RESET, CTX_COLUMNS, "columns-reset",
	    "reset to the configured columns, or as many as fit", "Default",
	    false },
	{ { KEYC_RIGHT, 'l' }, CMD_RIGHT, CTX_HOME, "right",
	    "unfold, then the first row inside", NULL, false },
	{ { KEYC_LEFT, 'h' }, CMD_LEFT, CTX_HOME, "left",
	    "fold, or go to the parent row", NULL, false },
	{ { '+', '=' }, CMD_UNFOLD, CTX_HOME, "unfold", "unfold", NULL,
	    false },
	{ { '-' }, CMD_FOLD, CTX_HOME, "fold", "fold", NULL, false },
	{ { '[' }, CMD_FOLD_ALL, CTX_HOME, "fold-all", "fold every host",
	    NULL, false },
	{ { ']' }, CMD_UNFOLD_ALL, CTX_HOME, "unfold-all", "unfold every host and cluster",
	    NULL, false },
	{ { 'D' }, CMD_DORMANT, CTX_HOME, "dormant",
	    "unfold or fold all stopped VMs", NULL, false },
	{ { 'i' }, CMD_DETAILS_PANE, CTX_HOME, "details-pane",
	    "show or hide the details beside or below the list", NULL, false },
	{ { CTRL('E') }, CMD_EVENTS_PANE, CTX_HOME, "events-pane",
	    "show or hide the last events below it", NULL, false },
	{ { KEYC_F(7), 'L' }, CMD_JOBS, CTX_HOME | CTX_DETAIL | CTX_HELP |
	    CTX_OUTPUT | CTX_ALARMS, "log", NULL, NULL, false },
	{ { 'a' }, CMD_ALARMS, CTX_HOME | CTX_DETAIL, "alarms",
	    "alarms; acknowledge, silence, history", NULL,
	    false },
	{ { KEYC_ENTER }, CMD_ALARM_OPEN, CTX_ALARMS, "alarm-details",
	    "details and advice", "Details", false },
	{ { 'a' }, CMD_ALARM_ACK, CTX_ALARMS, "acknowledge",
	    "acknowledge the alarm, or undo that",
	    "Ack", false },
	{ { 'A' }, CMD_ALARM_ACK_ALL, CTX_ALARMS, "acknowledge-all",
	    "acknowledge all, after confirmation", "Ack all", false },
	{ { 's' }, CMD_ALARM_SILENCE, CTX_ALARMS, "silence",
	    "silence it for a time", "Silence", false },
	{ { 'T' }, CMD_HISTORY, CTX_ALARMS, "alarm-history",
	    "the alarms that guard recorded in the last week", "History", false },
	{ { 'o' }, CMD_ALARM_GO, CTX_ALARMS, "go-to-row",
	    "to the row of the host or VM", "Go to", false },
	{ { 't' }, CMD_STATS, CTX_DETAIL, "graphs",
	    "graphs of the last day, week, month or year", "Graphs", false },
	{ { 't' }, CMD_STATS_LONGER, CTX_STATS, "graph-longer",
	    "the next period: hour, day, week, month, year", "Period", false },
	{ { 'T' }, CMD_STATS_SHORTER, CTX_STATS, "graph-shorter",
	    "the previous period", NULL, false },
	{ { KEYC_LEFT, 'h' }, CMD_STATS_LEFT, CTX_STATS, "graph-earlier",
	    "move the cursor back in time, and read its values", "Cursor", false },
	{ { KEYC_RIGHT, 'l' }, CMD_STATS_RIGHT, CTX_STATS, "graph-later",
	    "move it forward; past the end, sum up the period", NULL, false },
	{ { 'p' }, CMD_STATS_PEAK, CTX_STATS, "graph-peak",
	    "to the peak of the selected graph", "Peak", false },
	{ { 'e' }, CMD_STATS_MARK, CTX_STATS, "graph-event",
	    "to the previous migration, failover or alarm", "Event", false },
	{ { 'u' }, CMD_VM_START, CTX_HOME | CTX_DETAIL, "start",
	    "start the VM, or all marked ones", NULL, false },
	{ { 'd' }, CMD_VM_SHUTDOWN, CTX_HOME | CTX_DETAIL, "shutdown",
	    "shut it down", NULL, false },
	{ { 'R' }, CMD_VM_REBOOT, CTX_HOME | CTX_DETAIL, "reboot",
	    "reboot it", NULL, false },
	{ { 'K' }, CMD_VM_KILL, CTX_HOME | CTX_DETAIL, "kill",
	    "destroy it: as if its power were cut", NULL, false },
	{ { 'F' }, CMD_VM_PAUSE, CTX_HOME | CTX_DETAIL, "pause-vm",
	    "pause or unpause it", NULL, false },
	{ { 'm' }, CMD_VM_MIGRATE, CTX_HOME | CTX_DETAIL, "migrate",
	    "migrate it to another host", NULL, false },
	{ { 'b' }, CMD_BACK_UP, CTX_HOME | CTX_DETAIL, "back-up",
	    "back it up now", NULL, false },
	{ { 'x' }, CMD_VM_ACTIONS,
	    CTX_HOME | CTX_DETAIL | CTX_OUTPUT | CTX_FORECAST | CTX_ALARMS |
	    CTX_STATS, "actions",
	    "the palette: the row's actions; typing searches all", NULL,
	    false },
	{ { 'A' }, CMD_CREATE, CTX_HOME, "new-vm", "create a VM", "Create",
	    false },
	{ { 'v' }, CMD_DEF, CTX_HOME | CTX_DETAIL, "def",
	    "the VM's definition, and differences between hosts", NULL, false },
	{ { 'e', 'E' }, CMD_EDIT_DEF, CTX_HOME | CTX_DETAIL, "edit",
	    "edit it, and review the changes before writing", NULL,
	    false },
	{ { 'y' }, CMD_ACT_YES, CTX_ACT, "do-it", "confirm the action",
	    "Confirm",
	    false },
	{ { KEYC_ENTER }, CMD_ACT_CHOOSE, CTX_ACT, "there",
	    "choose that host; after a refusal, preview its remedy", "Choose", false },
	{ { 'c' }, CMD_ACT_CARRY, CTX_ACT, "via-console",
	    "migration: switch between ssh and relay through this console",
	    NULL,
	    false },
	{ { 'm', KEYC_F(4) }, CMD_ACT_COLD, CTX_ACT, "cold",
	    "migration, reboot: switch to cold (shut down, then start) or back",
	    NULL, false },
	{ { 'd', KEYC_F(3) }, CMD_ACT_DRY, CTX_ACT, "dry-run",
	    "show what would run where", "Steps", false },
	{ { '!' }, CMD_ACT_SWEAR, CTX_ACT, "confirm-down",
	    "confirm that an unreachable host is down or does not run the VM",
	    "Confirm down", false },
	{ { ' ' }, CMD_PLAN_WITHOUT, CTX_ACT, "plan-without",
	    "skip the VM that blocks the plan, and replan", "Skip", false },
	{ { 'P' }, CMD_PLAN, CTX_HOME | CTX_DETAIL, "plan",
	    "plan for the host or cluster: evacuate, balance, what if it fails",
	    NULL, false },
	{ { 'O' }, CMD_FAILOVER, CTX_HOME | CTX_DETAIL | CTX_ALARMS | CTX_JOBS |
	    CTX_JOB, "fail-over", "fail over the hosts that are down, power on, or fail back",
	    NULL, false },
	{ { 'S' }, CMD_STORAGE, CTX_HOME, "storage",
	    "storage pools and volumes", NULL, false },
	{ { 'B' }, CMD_SERVICES, CTX_HOME, "services", "service checks, by group",
	    NULL, false },
	{ { 'H' }, CMD_BACKUPS, CTX_HOME, "backups", "backups", NULL,
	    false },
	{ { 'p' }, CMD_PROTECTION, CTX_HOME, "protection",
	    "which VMs are protected", NULL, false },
	{ { '$' }, CMD_SETTINGS, CTX_HOME, "settings",
	    "settings of clusters, hosts and fence devices", NULL, false },
	{ { KEYC_ENTER }, CMD_PLAN_RUN, CTX_PLAN, "carry-out",
	    "apply the plan, after confirmation", "Apply", false },
	{ { ' ' }, CMD_PLAN_LEAVE_OUT, CTX_PLAN, "leave-out",
	    "skip this VM, or include it again", "Skip", false },
	{ { 'm' }, CMD_PLAN_ELSEWHERE, CTX_PLAN, "elsewhere",
	    "another host for it", "Elsewhere", false },
	{ { 'r', KEYC_F(8) }, CMD_PLAN_ANEW, CTX_PLAN, "replan",
	    "replan from the current state", "Replan", false },
	{ { 'D' }, CMD_PLAN_DISKS, CTX_PLAN, "with-disks",
	    "copy local disks too, or not", "Disks", false },
	{ { KEYC_ENTER }, CMD_FORECAST_REMEDY, CTX_FORECAST, "remedy",
	    "open the remedy for this VM, or else its details", "Fix", false },
	{ { KEYC_LEFT, 'h' }, CMD_FORECAST_PREV, CTX_FORECAST, "previous-host",
	    "assume that the previous host fails", "", false },
	{ { KEYC_RIGHT, 'l' }, CMD_FORECAST_NEXT, CTX_FORECAST, "next-host",
	    "or the next one", "Host", false },
	{ { KEYC_TAB }, CMD_FORECAST_TROUBLE, CTX_FORECAST, "next-weak-host",
	    "or the next one whose VMs would stay down or wait", "Next problem",
	    false },
	{ { 'i' }, CMD_SUPPOSE, CTX_PLAN | CTX_FORECAST, "what-if",
	    "what if a host fails, a host is added, or a VM grows?",
	    "What if", false },
	{ { '-' }, CMD_PLAN_EARLIER, CTX_PLAN, "step-earlier",
	    "move this step earlier, if possible", "Earlier", false },
	{ { '+', '=' }, CMD_PLAN_LATER, CTX_PLAN, "step-later",
	    "move this step later", NULL, false },
	{ { 'J' }, CMD_JOBS, CTX_HOME | CTX_DETAIL | CTX_ALARMS,
	    "jobs", "jobs and events, the newest first",
	    NULL, false },
	{ { 'T' }, CMD_HISTORY, CTX_HOME | CTX_DETAIL | CTX_JOBS | CTX_JOB,
	    "history", "its history: action, operator and result",
	    NULL, false },
	{ { KEYC_ENTER }, CMD_JOB_OPEN, CTX_JOBS, "job-details",
	    "all of its steps", "Details", false },
	{ { KEYC_ENTER }, CMD_MORE, CTX_JOB, "job-steps",
	    "show or hide its steps", "Steps", false },
	{ { 'x', KEYC_DELETE }, CMD_JOB_CANCEL, CTX_JOBS | CTX_JOB, "cancel-job",
	    "cancel its remaining steps, after confirmation", "Cancel", false },
	{ { 'p' }, CMD_JOB_PAUSE, CTX_JOBS | CTX_JOB, "pause-job",
	    "pause the job before its next step, or resume it", "Pause", false },
	{ { 's' }, CMD_JOB_GO_ON, CTX_JOBS | CTX_JOB, "skip-wait",
	    "stop waiting for its VMs to be ready and start the next ones",
	    "Skip wait", false },
	{ { KEYC_ESC, 'n', 'q', KEYC_F(10) }, CMD_BACK, CTX_ACT, "leave-it",
	    "cancel the action", "Cancel", false },
	{ { KEYC_ENTER }, CMD_ACCEPT, CTX_ACT_LINE, "word-typed",
	    "accept the input", "Continue", false },
	{ { KEYC_F(2) }, CMD_MORE, CTX_ACT_LINE, "word-details",
	    "form: show or hide the details", "Details", false },
	{ { KEYC_F(4) }, CMD_ACT_COLD, CTX_ACT_LINE, "word-cold",
	    "reboot: switch to cold, which applies pending changes", NULL, false },
	{ { KEYC_F(3) }, CMD_ACT_DRY, CTX_ACT_LINE, "word-dry-run",
	    "show what would run where", "Steps", false },
	{ { KEYC_ESC }, CMD_BACK, CTX_ACT_LINE, "word-back",
	    "cancel the action", "Cancel", false },
	{ { '/' }, CMD_SEARCH, CTX_ROWS | CTX_PAGES, "search",
	    "search for words; Esc ends the search", "Find", false },
	{ { 'n' }, CMD_FOUND_NEXT, CTX_PAGES, "search-next",
	    "to the next line that has them", NULL, false },
	{ { 'N' }, CMD_FOUND_PREV, CTX_PAGES, "search-previous",
	    "to the previous one", NULL, false },
	{ { '>', '.' }, CMD_ROWS_SORT_NEXT, CTX_ROWS, "list-sort-next",
	    "sort by the next column", "Sort", false },
	{ { '<', ',' }, CMD_ROWS_SORT_PREV, CTX_ROWS, "list-sort-previous",
	    "sort by the previous column", NULL, false },
	{ { 'I' }, CMD_ROWS_INVERT, CTX_ROWS, "list-invert",
	    "reverse the order", NULL, false },
	{ { KEYC_LEFT, '-' }, CMD_ROWS_FOLD, CTX_ALARMS | CTX_JOBS, "list-fold",
	    "hide the rows inside this one", NULL, false },
	{ { KEYC_RIGHT, '=' }, CMD_ROWS_UNFOLD, CTX_ALARMS | CTX_JOBS, "list-unfold",
	    "show them", NULL, false },
	{ { '[' }, CMD_ROWS_FOLD_ALL, CTX_ALARMS | CTX_JOBS, "list-fold-all",
	    "fold all rows", NULL, false },
	{ { ']' }, CMD_ROWS_UNFOLD_ALL, CTX_ALARMS | CTX_JOBS, "list-unfold-all",
	    "unfold all rows", NULL, false },
	{ { 'M' }, CMD_XENLOG, CTX_HOME | CTX_DETAIL, "xen-log",
	    "Xen's own log on that host, as xl dmesg shows it", NULL, false },
	{ { KEYC_F(8), 'r' }, CMD_XENLOG, CTX_XENLOG, "ask-again",
	    "reload from the host", "Again", false },
	{ { KEYC_F(8), 'r' }, CMD_RECONNECT, CTX_HOME | CTX_DETAIL,
	    "reconnect", "reconnect to the host now", NULL, false },
	{ { 'Z' }, CMD_PAUSE, CTX_VIEW, "pause",
	    "freeze the display to step back in time, or resume", NULL, false },
	{ { '(' }, CMD_STEP_BACK, CTX_VIEW, "step-back",
	    "one step back in time", NULL, false },
	{ { ')' }, CMD_STEP_ON, CTX_VIEW, "step",
	    "one step forward in time", NULL, false },
	{ { '{' }, CMD_EVENT_BACK, CTX_VIEW, "previous-event",
	    "to the previous event", NULL, false },
	{ { '}' }, CMD_EVENT_ON, CTX_VIEW, "next-event",
	    "to the next event", NULL, false },
	{ { '@' }, CMD_GOTO, CTX_VIEW, "go-to-time",
	    "to a time: 14:05, -10min, 50%", NULL, false },
	{ { 'w' }, CMD_SLOWER, CTX_VIEW, "slower", "play slower", NULL,
	    false },
	{ { 'W' }, CMD_FASTER, CTX_VIEW, "faster", "play faster", NULL,
	    false },
	{ { 'z' }, CMD_NOW, CTX_VIEW, "now",
	    "back to now, or to the end of a recording", NULL, false },
	{ { KEYC_F(9), 'X' }, CMD_FAULTS, CTX_HOME, "faults",
	    "demo: simulate a fault on the host", NULL, true },

	{ { 'c' }, CMD_VMCONSOLE, CTX_HOME | CTX_DETAIL, "console",
	    "a host's shell, or a VM's console; ^] leaves that", NULL, false },
	{ { 'V' }, CMD_VNC, CTX_HOME | CTX_DETAIL, "vnc",
	    "the VM's screen, in a VNC viewer; again: close it", NULL, false },
	{ { CTRL(']') }, CMD_VMCONSOLE_LEAVE,
	    CTX_VMCONSOLE | CTX_VMCONSOLE_IDLE, "console-leave",
	    "go back; the output is kept", "Leave", false },
	{ { KEYC_ESC, 'q', KEYC_F(10) }, CMD_VMCONSOLE_LEAVE,
	    CTX_VMCONSOLE_IDLE, "console-close", NULL, NULL, false },
	{ { KEYC_PGUP, KEYC_PGUP | KEYC_SHIFT }, CMD_VMCONSOLE_BACK,
	    CTX_VMCONSOLE | CTX_VMCONSOLE_IDLE, "console-back",
	    "scroll back; in an editor, hold Shift", NULL,
	    false },
	{ { KEYC_PGDN, KEYC_PGDN | KEYC_SHIFT }, CMD_VMCONSOLE_ON,
	    CTX_VMCONSOLE | CTX_VMCONSOLE_IDLE, "console-on",
	    "scroll forward", NULL, false },
	{ { KEYC_F(12) }, CMD_VMCONSOLE_SIZE, CTX_VMCONSOLE, "console-size",
	    "send the command that sets the VM's terminal size",
	    "Size", false },
	{ { 'r', KEYC_F(8), KEYC_ENTER }, CMD_VMCONSOLE_RETRY,
	    CTX_VMCONSOLE_IDLE, "console-retry", "retry now", "Retry",
	    false },
	{ { 'l' }, CMD_VMCONSOLE_LOG, CTX_VMCONSOLE_IDLE, "console-log",
	    "read the host's log of it instead", "Log", false },

	{ { 'y' }, CMD_COPY, CTX_HOME, "copy",
	    "copy the name of the row, or of all marked VMs", NULL, false },
	{ { 'y' }, CMD_COPY, CTX_TEXT | CTX_JOBS, "copy-text",
	    "copy this text", NULL, false },
	{ { 'Y' }, CMD_COPY_MENU, CTX_HOME, "copy-menu",
	    "copy its UUID, IP address, address for ssh or all of the row",
	    NULL, false },

	{ { KEYC_ESC }, CMD_BACK, CTX_VIEW | CTX_WALL, "back",
	    "back by one step: menu, view, filter, marks", NULL, false },
	{ { KEYC_ESC }, CMD_BACK, CTX_MENU, "menu-back", NULL, "Cancel",
	    false },
	{ { KEYC_ESC }, CMD_BACK, CTX_INPUT, "filter-back",
	    "cancel the filter", "Cancel", false },
	{ { KEYC_ESC }, CMD_BACK, CTX_COMMAND, "command-back",
	    "cancel the command", "Cancel", false },
	{ { KEYC_ESC, 'q', KEYC_F(10), KEYC_F(2) }, CMD_BACK, CTX_COLUMNS,
	    "columns-done", "close this dialog", "Done", false },
	{ { 'C' }, CMD_BACK, CTX_COLUMNS, "columns-leave", NULL, NULL, false },
	{ { 'q', KEYC_F(10) }, CMD_CLOSE, CTX_MENU, "menu-close", NULL, NULL,
	    false },
	{ { KEYC_F(10), 'q' }, CMD_CLOSE, CTX_TEXT | CTX_LIST | CTX_WALL,
	    "close", "close this view", "Close", false },
	{ { KEYC_F(10), 'q' }, CMD_CLOSE, CTX_HOME, "leave", "quit", "Quit",
	    false },
	{ { 'Q', CTRL('C') }, CMD_QUIT, CTX_VIEW | CTX_BOX | CTX_WALL, "quit",
	    "quit from anywhere", NULL, false },
	{ { CTRL('C') }, CMD_QUIT, CTX_LINE, "edit-quit", NULL, NULL, false },
	{ { CTRL('L') }, CMD_REDRAW, CTX_ANY, "redraw", "redraw the screen",
	    NULL, false },
	{ { CTRL('Z') }, CMD_SUSPEND, CTX_ANY, "suspend",
	    "suspend to the shell; fg resumes", NULL, false },
};

const size_t keymap_ndefaults =
    sizeof keymap_defaults / sizeof keymap_defaults[0];

void
keymap_init(struct keymap *m, const struct conf *conf)
{
	m->n = keymap_ndefaults;
	m->v = x_calloc(m->n, sizeof *m->v);
	memcpy(m->v, keymap_defaults, sizeof keymap_defaults);
	if (conf != NULL)
		keymap_rebind(m, conf, NULL);
}

void
keymap_free(struct keymap *m)
{
	x_free(m->v);
	*m = (struct keymap){ 0 };
}

static bool
has_key(const struct binding *b, uint32_t key)
{
	for (size_t i = 0; i < BINDING_KEYS && b->key[i] != 0; i++)
		if (b->key[i] == key)
			return true;
	return false;
}

const struct binding *
keymap_find(const struct keymap *m, enum context ctx, uint32_t key, bool demo)
{
	for (size_t i = 0; i < m->n; i++) {
		const struct binding *b = &m->v[i];

		if ((b->contexts & (unsigned)ctx) != 0 && (!b->demo || demo) &&
		    has_key(b, key))
			return b;
	}
	return NULL;
}

const struct binding *
keymap_named(const struct keymap *m, const char *name)
{
	/* Former names, which existing configurations may use. */
	if (strcmp(name, "swear") == 0)
		name = "confirm-down";
	else if (strcmp(name, "plan-anew") == 0)
		name = "replan";
	else if (strcmp(name, "tab-log") == 0)
		name = "log";
	for (size_t i = 0; i < m->n; i++)
		if (m->v[i].name[0] == name[0] && strcmp(m->v[i].name, name) == 0)
			return &m->v[i];
	return NULL;
}

uint32_t
keymap_shown(const struct binding *b)
{
	return b->key[b->key[0] >= KEYC_F1 && b->key[0] <= KEYC_F12 &&
	    b->key[1] != 0];
}

const char *
keymap_first(char out[KEYMAP_NAME], const struct keymap *m, const char *name)
{
	const struct binding *b = keymap_named(m, name);

	if (b != NULL && b->key[0] != 0)
		input_key_name(out, b->key[0]);
	else
		snprintf(out, KEYMAP_NAME, ":%s", name);
	return out;
}

void
keymap_keys(char *out, size_t size, const struct binding *b)
{
	size_t len = 0;

	out[0] = '\0';
	for (size_t k = 0; k < BINDING_KEYS && b->key[k] != 0; k++) {
		char name[16];

		input_key_name(name, b->key[k]);
		if (len + strlen(name) + 2 >= size)
			break;
		len += (size_t)snprintf(out + len, size - len, "%s%s",
		    k > 0 ? " " : "", name);
	}
}
