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
		snprintf(title, sizeof title, "info %s", args);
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
	    hosts ? REPORT_HOSTS : REPORT_VMS_WIDE, true, a->model,
	    filter.query);
	filter_free(&filter);
	snprintf(title, sizeof title, "%zu %s%s%s%.160s", found,
	    hosts ? "host" : "VM", words_plural(found),
	    text[0] != '\0' ? ": " : "", text);
	app_output(a, title, &out, false);
	buf_free(&out);
}

void
command_list(struct app *a, const char *args)
{
	char text[QUERY_TEXT_MAX + 1] = "";
	struct verb_call call;
	struct err err;
	bool hosts;

	if (!command_read(a, &call, verb_match(a->verbs, "list", NULL), args))
		return;
	if (command_check_output(&call, &err) != 0 ||
	    report_list_read(&hosts, text, &call, &err) != 0)
		command_say(a, &err);
	else
		show_list(a, hosts, text);
	verb_call_free(&call);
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
	size_t used;
	const struct verb *shell =
	    verb_match_words(a->verbs, &screen_set.name, 1, &used);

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

const struct verb screen_set = {
	.name = "set",
	.args = "[SETTING [on|off]]",
	.help = "change a setting for this session",
	.open = run_set,
	.complete = setting_complete,
};

const struct verb screen_open = {
	.name = "open",
	.args = "[VM|HOST|CLUSTER]",
	.help = "show details, graphs and devices",
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.key = "open",
};

const struct verb screen_filter = {
	.name = "filter",
	.args = "[NAME|QUERY]",
	.help = "show only matching rows; no argument shows all",
	.open = run_filter,
	.complete = command_complete_filter,
};

const struct verb screen_find = {
	.name = "find",
	.args = "[WORD...]",
	.help = "search the list or the text for these words",
	.open = app_search,
};

const struct verb screen_save_filter = {
	.name = "save-filter",
	.args = "NAME",
	.help = "save the current filter in the f menu",
	.open = app_filter_save,
};

const struct verb screen_sort = {
	.name = "sort",
	.args = "[[-]COLUMN]",
	.help = "sort by a column; - reverses the order",
	.open = run_sort,
	.complete = command_complete_column,
};

const struct verb screen_reconnect = {
	.name = "reconnect",
	.args = "[HOST]",
	.help = "reconnect to the host now",
	.group = GROUP_SETUP,
	.subjects = FOR_HOST,
	.key = "reconnect",
};

const struct verb screen_shell = {
	.name = "shell",
	.args = "[HOST]",
	.help = "open a shell on the host, through ssh",
	.search = "ssh login terminal console",
	.group = GROUP_SETUP,
	.subjects = FOR_HOST,
	.key = "console",
};

const struct verb screen_help = {
	.name = "help",
	.args = "[WORD...]",
	.help = "search the keys and commands",
	.open = run_help,
};

const struct verb screen_if = {
	.name = "if",
	.args = "[WHAT]",
	.help = "assume a change in plans; no argument clears it",
	.details = "WHAT is down HOST, maintenance HOST, add HOST SIZE CPUS, "
		   "memory NAME SIZE, vcpus VM N, priority VM N or start VM.",
	.open = app_suppose,
	.complete = command_complete_if,
};

const struct verb screen_theme = {
	.name = "theme",
	.args = "NAME",
	.help = "change the theme for this session",
	.open = run_theme,
	.complete = command_complete_theme,
};

const struct verb screen_keep = {
	.name = "keep",
	.args = "",
	.help = "save columns, order, folds and panes now",
	.open = run_keep,
};

const struct verb screen_stop_time = {
	.name = "stop-time",
	.args = "",
	.help = "freeze or resume the display",
	.open = run_stop_time,
};

const struct verb screen_goto = {
	.name = "goto",
	.args = "TIME",
	.help = "to 14:05, -10min, +30s, 50%, start or end",
	.open = app_goto,
};

const struct verb screen_speed = {
	.name = "speed",
	.args = "TIMES",
	.help = "playback speed: 4x, 1/2x",
	.open = app_speed,
};
