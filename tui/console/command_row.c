/* See command_row.h. */
#include "tui/console/command_row.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/model/lost.h"
#include "core/pools/dependants.h"
#include "tui/call/commas.h"
#include "tui/console/app_alarms.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_forecast.h"
#include "tui/console/command_words.h"
#include "tui/session/target.h"
#include "tui/views/axis.h"

static bool
means_only(const char *word, const struct vm *vm, const struct model *m)
{
	struct targets t = { 0 };
	bool many, only;

	if (lost_is_stand_in(vm))
		return model_conf(m)->nclusters == 1 ||
		    strchr(word, '/') != NULL;
	only = targets_add(&t, m, word, &many, NULL) == 0 && t.n == 1 &&
	    t.v[0] == vm->id;
	targets_free(&t);
	return only;
}

/* The shortest word that no namesake answers to. */
static void
name_vm(char *out, size_t size, const struct vm *vm, const struct model *m)
{
	const char *cluster = model_conf(m)->clusters[vm->cluster].name;
	char uuid[UUID_STR];

	snprintf(out, size, "%s", vm->name);
	if (means_only(out, vm, m))
		return;
	snprintf(out, size, "%s/%s", cluster, vm->name);
	if (means_only(out, vm, m))
		return;
	uuid_format(uuid, &vm->uuid);
	snprintf(out, size, "%s/%s", cluster, uuid);
}

static void
tree_row(const struct model *m, struct row_id id, uint32_t host,
    struct command_row *out)
{
	const struct conf *conf = model_conf(m);
	size_t cluster = conf->nclusters;

	if (id.kind == ROW_CLUSTER)
		cluster = id.id;
	else if (id.kind == ROW_DORMANT && id.id >= conf->nhosts)
		cluster = id.id - conf->nhosts;
	if (cluster < conf->nclusters) {
		out->about.kind = FOR_CLUSTER;
	} else if (host < conf->nhosts) {
		out->about.kind = FOR_HOST;
		out->about.host = conf->hosts[host].name;
		cluster = conf->hosts[host].cluster;
	}
	out->vm = id.kind == ROW_VM ? model_vm(m, id.id) : NULL;
	if (out->vm != NULL) {
		name_vm(out->word, sizeof out->word, out->vm, m);
		out->about.kind = FOR_VM;
		out->about.vm = out->word;
		cluster = out->vm->cluster;
	}
	if (cluster < conf->nclusters)
		out->about.cluster = conf->clusters[cluster].name;
}

bool
command_row_has_marks(struct app *a)
{
	const struct sheet_list *list = &a->ui.list;

	if (a->ui.marks.n == 0)
		return false;
	return app_home_top(a) ||
	    (app_layer(a)->view == VIEW_LIST &&
		listview_markable(&list->table, list->row) != MODEL_NONE);
}

static size_t
count_listed_marks(struct app *a)
{
	const struct frame f = app_frame(a);
	struct marks seen = { 0 }; /* a VM may have several rows */
	struct listview v;
	size_t n;

	listview_open(&v, &f);
	for (size_t i = 0; i < v.n; i++) {
		uint32_t vm = listview_markable(v.table,
		    (size_t)(v.v[i].row - v.table->rows));

		if (vm != MODEL_NONE && marks_has(&a->ui.marks, vm))
			marks_set(&seen, vm, true);
	}
	n = seen.n;
	marks_free(&seen);
	listview_close(&v);
	return n;
}

static size_t
count_hidden_marks(struct app *a)
{
	if (!command_row_has_marks(a))
		return 0;
	if (app_home_top(a))
		return a->ui.filter.n == 0 ?
		    0 :
		    a->ui.marks.n - rows_marked(&a->rows, &a->ui.marks);
	return app_layer(a)->list.search[0] == '\0' ?
	    0 :
	    a->ui.marks.n - count_listed_marks(a);
}

bool
command_row_refuses_marks(struct app *a)
{
	size_t hidden = count_hidden_marks(a);

	if (hidden > 0)
		app_say(a, STYLE_WARN,
		    "Nothing was done: the filter hides %zu marked VM%s. Esc "
		    "clears the filter.",
		    hidden, words_plural(hidden));
	return hidden > 0;
}

bool
command_row_named(const struct app *a, struct row_id *id)
{
	const struct palette_subject named = a->ui.palette.named;
	const struct vm *vm =
	    named.kind == PALETTE_VM ? model_vm(a->model, named.id) : NULL;

	if (named.kind == PALETTE_HOST)
		*id = (struct row_id){ ROW_HOST, named.id, MODEL_NONE };
	else if (named.kind == PALETTE_VM)
		*id = (struct row_id){ ROW_VM, named.id,
			vm != NULL ? vm->host : MODEL_NONE };
	return named.kind != PALETTE_COMMAND;
}

void
command_row(struct app *a, struct command_row *out)
{
	const struct layer *l = app_layer(a);
	const struct sheet_list *list = &a->ui.list;
	const struct marks *marks = &a->ui.marks;
	struct row_id id = l->view == VIEW_DETAIL ? l->about : a->ui.sel;

	*out = (struct command_row){ .vm = NULL };
	if (command_row_named(a, &id)) {
		tree_row(a->model, id, id.kind == ROW_VM ? id.host : id.id,
		    out);
	} else if (l->view == VIEW_LIST && command_row_has_marks(a)) {
		out->about.kind = FOR_VM;
		out->marks = true;
	} else if (l->view == VIEW_LIST) {
		if (list->row < list->table.n)
			out->about = list->table.has_axis ?
			    axis_subject(&list->table.rows[list->row],
				&l->list) :
			    list->table.rows[list->row].about;
		if (out->about.kind == FOR_VM && out->about.vm != NULL)
			out->vm =
			    verb_call_find_vm(out->about.vm, a->model, NULL);
	} else if (l->view == VIEW_FORECAST) {
		id = app_forecast_row(a);
		tree_row(a->model, id, app_host_of(a, id), out);
	} else if (l->view == VIEW_ALARMS && app_alarms_row(a, &id)) {
		tree_row(a->model, id, app_host_of(a, id), out);
	} else if (app_home_top(a) && marks->n > 0 &&
	    !(marks->n == 1 && id.kind == ROW_VM && marks_has(marks, id.id))) {
		out->about.kind = FOR_VM;
		out->marks = true;
	} else if (l->view == VIEW_DETAIL || a->rows.n > 0) {
		tree_row(a->model, id, app_host_of(a, id), out);
	}
}

/* A VM's backups and its points in time are that VM's rows too. */
static struct row_id
listed_id(struct app *a)
{
	const struct sheet_list *list = &a->ui.list;
	const struct subject *s = list->row < list->table.n ?
	    &list->table.rows[list->row].about :
	    NULL;
	const struct vm *vm = NULL;
	char word[OBS_NAME_MAX + 200];

	if (s != NULL && s->vm != NULL &&
	    (s->kind & (FOR_VM | FOR_BACKUP)) != 0) {
		snprintf(word, sizeof word, "%s/%s",
		    s->cluster != NULL ? s->cluster : "", s->vm);
		vm = verb_call_find_vm(s->cluster != NULL &&
			    strchr(s->vm, '/') == NULL ?
			word :
			s->vm,
		    a->model, NULL);
	}
	return vm != NULL ? (struct row_id){ ROW_VM, vm->id, MODEL_NONE } :
			    (struct row_id){ ROW_CLUSTER, 0, MODEL_NONE };
}

struct row_id
command_row_id(struct app *a)
{
	const struct layer *l = app_layer(a);
	const struct row *row = app_selected(a);
	struct row_id id = { ROW_CLUSTER, 0, MODEL_NONE };

	if (l->view == VIEW_LIST)
		return listed_id(a);
	if (l->view == VIEW_FORECAST)
		return app_forecast_row(a);
	if (l->view == VIEW_DETAIL)
		return l->about;
	if (l->view == VIEW_ALARMS && app_alarms_row(a, &id))
		return id;
	return row != NULL ? row->id : id;
}

bool
command_row_shows_vm(struct app *a)
{
	enum view_id view = app_layer(a)->view;
	struct row_id id;

	if (view == VIEW_ALARMS)
		return app_alarms_row(a, &id) && id.kind == ROW_VM;
	return (view == VIEW_LIST || view == VIEW_FORECAST) &&
	    command_row_id(a).kind == ROW_VM;
}

bool
command_row_takes_marks(const struct verb *v)
{
	return (v->plan != NULL || v->list != NULL) &&
	    verb_begins_with(v, IS_SEVERAL);
}

bool
command_row_names(struct app *a, const struct verb *v)
{
	struct command_row row;

	command_row(a, &row);
	if ((v->subjects & row.about.kind) == 0)
		return false;
	return row.marks ? command_row_takes_marks(v) :
			   subject_operand(&row.about, v) != NULL;
}

static bool
names_vms(const struct words *typed, const struct model *m)
{
	for (size_t i = 0; i < typed->n; i++)
		if (command_vm_length(m, typed->v[i]) > 0 ||
		    (i == 0 &&
			(globs_is_pattern(typed->v[0]) ||
			    commas_has_names(typed->v[0]))))
			return true;
	return false;
}

/* One word that is no host's name may be a mistyped one. */
static bool
leaves_first(struct app *a, const struct verb *v, const struct words *typed)
{
	const size_t n = verb_count_operands(v, typed->v, typed->n);
	struct command_row row;

	if (v->use_of == NULL && !v->each_vm)
		return false;
	if (verb_begins_with(v, IS_HOST))
		return n > 1 &&
		    conf_find_host(model_conf(a->model), typed->v[0]) ==
		    CONF_NO_HOST;
	command_row(a, &row);
	return verb_is_about_vm(v) && n < verb_operands(v).least &&
	    row.about.kind == FOR_VM && !names_vms(typed, a->model);
}

void
command_row_make_room(struct app *a, const struct verb *v, struct words *typed)
{
	struct words all = { 0 };

	if (!leaves_first(a, v, typed))
		return;
	words_append(&all, "");
	for (size_t i = 0; i < typed->n; i++)
		words_append(&all, typed->v[i]);
	words_free(typed);
	*typed = all;
}

bool
command_row_is_needed(const struct verb_call *call)
{
	return call->args.n == 0 || call->args.v[0][0] == '\0';
}

static void
add_marked(const struct app *a, struct verb_call *call)
{
	char word[sizeof((struct command_row *)NULL)->word];

	FOR_EACH_VM (vm, a->model) {
		if (!marks_has(&a->ui.marks, vm->id))
			continue;
		name_vm(word, sizeof word, vm, a->model);
		words_append(&call->args, word);
	}
}

static void
add_snapshot(struct verb_call *call, const char *path)
{
	const struct volume v = { .name = str_base_name(path) };
	char label[DISK_PATH_MAX];

	if (dependants_is_snapshot(&v))
		words_append(&call->args, pool_aside_label(label, &v));
}

/* After marked VMs, a missing operand stays as an empty word, so that the last
 * of them is not taken for it. */
static void
supply_operands(const struct app *a, struct verb_call *call,
    const struct command_row *row)
{
	const struct verb *v = call->verb;
	struct words typed = call->args;

	call->args = (struct words){ 0 };
	if (row->marks)
		add_marked(a, call);
	else
		words_append(&call->args, subject_operand(&row->about, v));
	for (size_t i = 1;
	     i < typed.n || (row->marks && i < verb_operands(v).least); i++)
		words_append(&call->args, i < typed.n ? typed.v[i] : "");
	if (typed.n <= 1 && row->about.file != NULL)
		words_append(&call->args, row->about.file);
	if (typed.n <= 1 && row->about.volume != NULL &&
	    (v->operands[1].type & IS_SNAPSHOT) != 0)
		add_snapshot(call, row->about.volume);
	words_free(&typed);
}

void
command_row_supply(struct app *a, struct verb_call *call, bool chosen)
{
	const struct verb *v = call->verb;
	struct command_row row;

	command_row(a, &row);
	if (chosen && v->subjects == FOR_CLUSTER && row.about.kind == FOR_VM)
		subject_options(call, &row.about);
	if ((v->subjects & row.about.kind) == 0 ||
	    (!chosen && verb_operands(v).least == 0))
		return;
	if (command_row_names(a, v)) {
		if (!command_row_is_needed(call))
			return;
		supply_operands(a, call, &row);
	} else if (!chosen && subject_is_operand(v)) {
		return;
	}
	subject_options(call, &row.about);
}
