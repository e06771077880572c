/* Chooses the rows that a list shows, their order, and the selected one.
 *
 * A group is a row and the inner rows that follow it. Sorting keeps a group
 * together, and a search opens every group that has a match. */
#include "tui/views/listview.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/natural.h"
#include "tui/term/words.h"

bool
listview_is(enum view_id view)
{
	return view == VIEW_LIST || views[view]->rows != NULL;
}

/* --- Order --- */

struct entry {
	const struct listing_row *row, *leader;
	const struct listview *list;
};

bool
listview_descends(const struct listview *v)
{
	size_t sort = v->state->sort;

	return (sort > 0 && v->table->units[sort - 1] != NULL) !=
	    v->state->invert;
}

static bool
is_blank(const struct listing_row *row, size_t column)
{
	return column >= row->n || row->cells[column][0] == '\0';
}

/* A number counts for more than a word in its place, such as "never". */
static int
compare_cells(const struct listing_row *a, const struct listing_row *b,
    size_t i)
{
	if (a->suffixes[i] != NULL && b->suffixes[i] != NULL)
		return (a->numbers[i] > b->numbers[i]) -
		    (a->numbers[i] < b->numbers[i]);
	if (a->suffixes[i] != NULL || b->suffixes[i] != NULL)
		return a->suffixes[i] != NULL ? 1 : -1;
	return natural_compare(a->cells[i], b->cells[i]);
}

/* Blank cells come last in both directions. */
static int
compare_rows(const struct listview *v, const struct listing_row *a,
    const struct listing_row *b)
{
	int listed = (a > b) - (a < b), order;
	size_t i = v->state->sort - 1;

	if (v->state->sort == 0)
		return v->state->invert ? -listed : listed;
	if (is_blank(a, i) || is_blank(b, i))
		order = is_blank(a, i) - is_blank(b, i);
	else if (listview_descends(v))
		order = compare_cells(b, a, i);
	else
		order = compare_cells(a, b, i);
	return order != 0 ? order : listed;
}

static int
compare_entries(const void *p, const void *q)
{
	const struct entry *a = p, *b = q;

	if (a->leader != b->leader)
		return compare_rows(a->list, a->leader, b->leader);
	if (a->row == a->leader || b->row == b->leader)
		return (b->row == b->leader) - (a->row == a->leader);
	return compare_rows(a->list, a->row, b->row);
}

/* One for each row of the table; to be freed. */
static struct entry *
sorted_entries(const struct listview *v)
{
	const struct listing *t = v->table;
	struct entry *all = x_calloc(t->n + 1, sizeof *all);
	const struct listing_row *leader = t->rows;

	for (size_t i = 0; i < t->n; i++) {
		if (!t->rows[i].inner)
			leader = &t->rows[i];
		all[i] = (struct entry){ &t->rows[i], leader, v };
	}
	if (v->state->sort > 0 || v->state->invert)
		qsort(all, t->n, sizeof *all, compare_entries);
	return all;
}

/* --- Search and folds --- */

static bool
matches(const struct listing_row *row, const char *words)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool found;

	if (words[0] == '\0')
		return true;
	buf_printf(&text, "%s ", row->heading != NULL ? row->heading : "");
	for (size_t i = 0; i < row->n; i++)
		buf_printf(&text, "%s ", row->cells[i]);
	found = words_occur(words, text.p);
	buf_free(&text);
	return found;
}

/* By what the leader stands for, since its cells change while it is shown. */
static uint64_t
group_key(const struct listing_row *leader)
{
	const struct subject *s = &leader->about;
	const char *names[] = { s->cluster, s->host, s->pool, s->vm,
		s->kind == 0 ? leader->heading : NULL };
	uint64_t key = hash_more(HASH_START, &leader->id, sizeof leader->id);

	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (names[i] != NULL)
			key = hash_more(key, names[i], strlen(names[i]) + 1);
	return key;
}

static bool
is_open(const struct listview *v, uint64_t group)
{
	const struct liststate *s = v->state;
	bool open = s->fold == FOLD_AS_LISTED ?
	    layout_unfolds(v->table, v->f->ui) :
	    s->fold == FOLD_NONE;

	if (s->search[0] != '\0')
		return true;
	for (size_t i = 0; i < s->ntoggled; i++)
		if (s->toggled[i] == group)
			return !open;
	return open;
}

/* Adds what is shown of the n entries of one group. Returns the line that
 * stands for the wanted row, or SIZE_MAX. */
static size_t
add_group(struct listview *v, const struct entry *e, size_t n,
    const struct listing_row *wanted)
{
	const uint64_t group = n > 1 ? group_key(e->row) : 0;
	const size_t first = v->n++;
	struct listview_line *leader = &v->v[first];
	size_t found = wanted != NULL && e->row == wanted ? first : SIZE_MAX;

	*leader = (struct listview_line){ e->row, group, n - 1,
		.is_open = n > 1 && is_open(v, group),
		.matches = matches(e->row, v->state->search) };
	for (size_t i = 1; i < n; i++) {
		if (!matches(e[i].row, v->state->search))
			continue;
		if (wanted != NULL && e[i].row == wanted)
			found = leader->is_open ? v->n : first;
		if (leader->is_open)
			v->v[v->n++] = (struct listview_line){ e[i].row, group,
				.matches = true };
		else
			leader->hides_alert |= e[i].row->alert;
	}
	v->matches += leader->matches + (v->n - first - 1);
	if (leader->matches || v->n > first + 1)
		return found;
	v->n = first;
	return SIZE_MAX;
}

/* --- The selection --- */

/* A command's table has no ids: the console keeps its row's number true. */
static const struct listing_row *
wanted_row(const struct listview *v)
{
	const struct listing *t = v->table;
	size_t row = v->f->ui->list.row;

	if (v->view->rows == NULL)
		return row < t->n ? &t->rows[row] : NULL;
	for (size_t i = 0; v->state->sel != 0 && i < t->n; i++)
		if (t->rows[i].id == v->state->sel)
			return &t->rows[i];
	return NULL;
}

static void
make_lines(struct listview *v)
{
	const struct listing_row *wanted = wanted_row(v);
	struct entry *all = sorted_entries(v);
	size_t n = v->table->n;

	v->v = x_calloc(n + 1, sizeof *v->v);
	v->at = v->state->at;
	for (size_t first = 0, end = 1; first < n; first = end++) {
		size_t found;

		while (end < n && all[end].leader == all[first].leader)
			end++;
		found = add_group(v, all + first, end - first, wanted);
		if (found != SIZE_MAX) {
			v->at = found;
			v->is_folded_away = v->v[found].row != wanted;
		}
		if (end - first - 1 > v->most_members)
			v->most_members = end - first - 1;
		v->has_marks |= all[first].row->mark != NULL;
	}
	if (v->at >= v->n)
		v->at = v->n > 0 ? v->n - 1 : 0;
	x_free(all);
}

void
listview_open(struct listview *v, const struct frame *f)
{
	const struct layer *l = &f->ui->layer[f->ui->nlayers - 1];

	*v = (struct listview){ f, views[l->view], &l->list,
		.table = &f->ui->list.table };
	if (v->view->rows != NULL) {
		v->view->rows(&v->own, f);
		v->table = &v->own;
	}
	make_lines(v);
}

void
listview_close(struct listview *v)
{
	listing_free(&v->own);
	x_free(v->v);
}

const struct listing_row *
listview_selected(const struct listview *v)
{
	return v->n > 0 ? v->v[v->at].row : NULL;
}

uint32_t
listview_markable(const struct listing *t, size_t row)
{
	if (row >= t->n || t->rows[row].about.kind != FOR_VM ||
	    t->rows[row].id == 0)
		return MODEL_NONE;
	return (uint32_t)(t->rows[row].id - 1);
}

uint64_t
listview_selected_id(const struct frame *f)
{
	struct listview v;
	uint64_t id;

	listview_open(&v, f);
	id = v.n > 0 ? listview_selected(&v)->id : 0;
	listview_close(&v);
	return id;
}
