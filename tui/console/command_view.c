/* The commands that change what the console shows. */
#include "tui/console/command_view.h"

#include <stdio.h>

#include "core/base/suggest.h"
#include "core/base/words.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_search.h"
#include "tui/console/command.h"
#include "tui/console/command_complete.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_words.h"
#include "tui/console/setting.h"
#include "tui/table/table.h"
#include "tui/views/report.h"

static void
run_sort(struct app *a, const char *args)
{
	bool other = args[0] == '-';
	size_t column = table_find(args + other);
	struct suggest s;
	char hint[128];

	if (args[0] == '\0') {
		app_act(a, keymap_named(&a->keys, "sort"));
		return;
	}
	if (column == table_ncolumns) {
		suggest_start(&s, args + other);
		for (size_t i = 0; i < table_ncolumns; i++)
			suggest_offer(&s, table_columns[i].id);
		app_say(a, STYLE_WARN, "There is no column \"%.40s\"%s",
		    args + other, suggest_text(&s, hint, sizeof hint));
		return;
	}
	app_home(a);
	if (table_columns[column].key != NULL) {
		a->ui.sort = column;
		a->ui.invert = other;
	}
	app_sort_by(a, column);
}

static void
run_filter(struct app *a, const char *args)
{
	app_home(a);
	app_filter_named(a, args);
}

static void
run_theme(struct app *a, const char *args)
{
	struct words all = { 0 };
	struct theme t;
	char text[200];
	size_t len = 0;

	if (args[0] != '\0' &&
	    style_theme(&t, model_conf(a->model), args, BACKGROUND_UNKNOWN,
		0) == 0) {
		snprintf(a->fx.theme, sizeof a->fx.theme, "%s", args);
		return;
	}
	command_complete_theme(a, "", 0, &all);
	text[0] = '\0';
	for (size_t i = 0; i < all.n && len < sizeof text; i++)
		len += (size_t)snprintf(text + len, sizeof text - len, "%s%s",
		    i > 0 ? ", " : "", all.v[i]);
	words_free(&all);
	app_say(a, STYLE_WARN, "The themes are %s.", text);
}

void
command_info(struct app *a, const char *args)
{
	struct row_id id;
	struct buf out = BUF_INIT(APP_OUTPUT_MAX);
	char title[200];

	if (args[0] == '\0') {
		app_say(a, STYLE_WARN, "Missing host or VM name.");
		return;
	}
	if (report_info(&out, a->model, args) > 0) {
		snprintf(title, sizeof title, "show %s", args);
		app_output(a, title, &out, true);
	} else if (command_named(a, args, &id) && id.kind == ROW_CLUSTER) {
		app_push(a, VIEW_DETAIL, id);
	}
	buf_free(&out);
}

static void
show_list(struct app *a, bool hosts, const char *text)
{
	size_t found;
	struct filter filter = { 0 };
	struct buf out = BUF_INIT(APP_OUTPUT_MAX);
	char title[200];

	filter_set(&filter, text, model_conf(a->model));
	if (filter.note[0] != '\0') {
		app_say(a, STYLE_WARN, "%.300s.", filter.note);
		filter_free(&filter);
		return;
	}
	found = report_list(&out, FORMAT_TEXT,
	    hosts ? REPORT_HOSTS : REPORT_VMS, true, a->model, filter.query);
	filter_free(&filter);
	snprintf(title, sizeof title, "%zu %s%s%s%.160s", found,
	    hosts ? "host" : "VM", words_plural(found),
	    text[0] != '\0' ? ": " : "", text);
	app_output(a, title, &out, false);
	buf_free(&out);
}

/* rows is NULL if the first operand says which. */
static void
list_rows(struct app *a, const enum report_rows *rows, const char *args)
{
	char text[QUERY_TEXT_MAX + 1] = "";
	bool hosts = rows != NULL && *rows == REPORT_HOSTS;
	struct verb_call call;
	struct err err;

	if (!command_read(a, &call, noun_command(a->nouns, "list"), args))
		return;
	if (command_check_output(&call, &err) != 0 ||
	    verb_call_filter(text, &call,
		rows != NULL ? 0 : report_list_kind(&hosts, &call), &err) != 0)
		command_say(a, &err);
	else
		show_list(a, hosts, text);
	verb_call_free(&call);
}

void
command_list(struct app *a, const char *args)
{
	list_rows(a, NULL, args);
}

void
command_list_vms(struct app *a, const char *args)
{
	list_rows(a, &(enum report_rows){ REPORT_VMS }, args);
}

void
command_list_hosts(struct app *a, const char *args)
{
	list_rows(a, &(enum report_rows){ REPORT_HOSTS }, args);
}

void
command_top(struct app *a, const char *args)
{
	run_filter(a, args);
	if (!a->ui.flat)
		cmd_tree(a);
	run_sort(a, "cpu");
}

/* The shell's set changes a VM; a setting's name comes first. */
static void
run_set(struct app *a, const char *args)
{
	const struct verb *shell = noun_command(a->nouns, "set");

	if (shell != NULL && !setting_is_meant(args) &&
	    (args[0] == '-' || command_vm_length(a->model, args) > 0))
		command_call(a, shell, args);
	else
		setting_run(a, args);
}

static void
run_help(struct app *a, const char *args)
{
	app_run(a, CMD_HELP);
	snprintf(a->ui.help_search, sizeof a->ui.help_search, "%s", args);
}

static void
run_keep(struct app *a, const char *args)
{
	(void)args;
	a->fx.save = true;
}

static void
run_stop_time(struct app *a, const char *args)
{
	(void)args;
	cmd_pause(a);
}

static const struct verb screen_set = {
	.name = "set",
	.title = "Change this session's settings",
	.operands = { { "SETTING", .type = IS_OPTIONAL },
	    { "on|off", .type = IS_CHOICE | IS_OPTIONAL } },
	.help = "change a setting for this session",
	.open = run_set,
	.complete = setting_complete,
	.takes_text = setting_is_meant,
	.callings = "mouse, ascii, screen reader",
};

static const struct verb screen_open = {
	.name = "open",
	.title = "Open the details",
	.operands = { { "VM|HOST|CLUSTER",
	    .type = IS_VM | IS_HOST | IS_CLUSTER | IS_OPTIONAL } },
	.help = "show details, graphs and devices",
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.key = "open",
	.callings = "details, summary",
};

static const struct verb screen_filter = {
	.name = "filter",
	.operands = { { "NAME|QUERY", .type = IS_OPTIONAL } },
	.help = "show only matching rows; no argument shows all",
	.open = run_filter,
	.complete = command_complete_filter,
};

static const struct verb screen_find = {
	.name = "find",
	.operands = { { "WORD", .type = IS_REPEATED | IS_OPTIONAL } },
	.help = "search the list or the text for these words",
	.open = app_search,
};

static const struct verb screen_save_filter = {
	.name = "save-filter",
	.title = "Save the filter",
	.operands = { { .name = "NAME" } },
	.help = "save the current filter in the f menu",
	.open = app_filter_save,
	.callings = "bookmark",
};

static const struct verb screen_sort = {
	.name = "sort",
	.operands = { { "[-]COLUMN", .type = IS_OPTIONAL } },
	.help = "sort by a column; - reverses the order",
	.open = run_sort,
	.complete = command_complete_column,
};

static const struct verb screen_reconnect = {
	.name = "reconnect",
	.title = "Reconnect to a host",
	.operands = { { "HOST", .type = IS_HOST | IS_OPTIONAL } },
	.help = "reconnect to the host now",
	.subjects = FOR_HOST,
	.key = "reconnect",
	.callings = "retry",
};

static const struct verb screen_shell = {
	.name = "shell",
	.title = "Open a shell on a host",
	.operands = { { "HOST", .type = IS_HOST | IS_OPTIONAL } },
	.help = "open a shell on the host, through ssh",
	.search = "ssh login terminal console",
	.subjects = FOR_HOST,
	.key = "console",
	.callings = "ssh, ssh host, terminal, login, console, exec",
};

static const struct verb screen_help = {
	.name = "help",
	.operands = { { "WORD", .type = IS_REPEATED | IS_OPTIONAL } },
	.help = "search the keys and commands",
	.open = run_help,
};

static const struct verb screen_if = {
	.name = "if",
	.title = "Assume a change in plans",
	.operands = { { "WHAT", .type = IS_OPTIONAL } },
	.help = "assume a change in plans; no argument clears it",
	.details = "WHAT is down HOST, maintenance HOST, add HOST SIZE CPUS, "
		   "memory NAME SIZE, vcpus VM N, priority VM N or start VM.",
	.open = app_suppose,
	.complete = command_complete_if,
	.callings = "assume, suppose",
};

static const struct verb screen_theme = {
	.name = "theme",
	.title = "Change the theme",
	.operands = { { .name = "NAME" } },
	.help = "change the theme for this session",
	.open = run_theme,
	.complete = command_complete_theme,
	.callings = "colours, colors, dark mode, light mode, appearance",
};

static const struct verb screen_keep = {
	.name = "keep",
	.title = "Keep the layout",
	.help = "save columns, order, folds and panes now",
	.open = run_keep,
	.callings = "save layout",
};

static const struct verb screen_stop_time = {
	.name = "stop-time",
	.title = "Freeze or resume the display",
	.help = "freeze or resume the display",
	.open = run_stop_time,
	.callings = "freeze screen",
};

static const struct verb screen_goto = {
	.name = "goto",
	.title = "Show the screen at a past time",
	.operands = { { .name = "TIME" } },
	.help = "to 14:05, -10min, +30s, 50%, start or end",
	.open = app_goto,
	.callings = "past",
};

static const struct verb screen_speed = {
	.name = "speed",
	.title = "Set the playback speed",
	.operands = { { .name = "TIMES" } },
	.help = "playback speed: 4x, 1/2x",
	.open = app_speed,
	.callings = "playback",
};

const struct noun noun_screen = {
	.commands = COMMANDS(&screen_set, &screen_open, &screen_filter,
	    &screen_find, &screen_save_filter, &screen_sort, &screen_reconnect,
	    &screen_help, &screen_if, &screen_theme, &screen_keep,
	    &screen_stop_time, &screen_goto, &screen_speed, &screen_shell),
};
