/* An incident as the console tells it: in the dead host's tile, above the tree,
 * or at the end of its job. */
#include "tui/views/story_incident.h"

#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/planner/goal.h"
#include "tui/table/fates.h"
#include "tui/table/rows.h"
#include "tui/views/story_rows.h"
#include "tui/views/view.h"

enum { ALL_LINES = 100, SENTENCE = REMEDY_TEXT + 20 };

/* --- Which one --- */

static const struct incident *
open_now(const struct frame *f)
{
	const struct incident *i = fates_first(f->alarms);

	/* Old good news must not stand above a new outage. */
	return i != NULL && i->repaired && f->rows->all.unsure > 0 ? NULL : i;
}

static const struct incident *
open_at(const struct incidents *all, int64_t ms)
{
	for (size_t k = 0; k < all->n; k++) {
		const struct incident *i = &all->v[k];

		if (i->kind == INCIDENT_FAILURE && i->host != MODEL_NONE &&
		    i->found_ms <= ms && (i->back_ms == 0 || ms < i->back_ms))
			return i;
	}
	return NULL;
}

/* The journal has only the time from which each VM ran again. */
static void
rewind_to(struct incident *i, int64_t ms)
{
	i->back_ms = 0;
	i->repaired = false;
	memset(i->fates, 0, sizeof i->fates);
	for (size_t k = 0; k < i->nvms; k++) {
		struct incident_vm *v = &i->vms[k];

		if (v->fate != FATE_RUNNING || v->since_ms > ms) {
			v->fate = FATE_DOWN;
			v->loss = LOSS_UNKNOWN;
		}
		v->why = v->kept = "";
		i->fates[v->fate]++;
	}
}

bool
story_incident_find(struct incident *out, const struct frame *f)
{
	const bool is_now = f->ui->time.mode == TIME_NOW;
	const struct incident *i;

	if (f->incidents == NULL)
		return false;
	i = is_now ? open_now(f) : open_at(f->incidents, f->wall_ms);
	if (i == NULL)
		return false;
	*out = *i;
	out->vms = x_calloc(i->nvms + 1, sizeof *out->vms);
	for (size_t k = 0; k < i->nvms; k++)
		out->vms[k] = i->vms[k];
	if (!is_now)
		rewind_to(out, f->wall_ms);
	return true;
}

void
story_incident_free(struct incident *i)
{
	x_free(i->vms);
}

/* --- Its words --- */

/* On one line, cut if need be. */
static void
put_line(struct doc *d, enum style style, const char *text)
{
	doc_blank(d);
	canvas_text(&d->c, 1, d->y - 1, d->c.w - 1, style, text);
}

static int
count_lines(const struct doc *d, const char *text)
{
	struct doc trial;
	int lines;

	doc_init_part(&trial, d->c.w, d->c.ascii, 0, 1);
	doc_lines(&trial, 1, STYLE_NORMAL, text);
	lines = trial.y;
	doc_free(&trial);
	return lines;
}

/* By its key, if it has one; "" while there is nothing to do but watch. */
static void
next_step(char out[SENTENCE], const struct frame *f, const struct incident *i,
    int width)
{
	enum { WORDY_W = 50 };
	const struct host *off = advise_power_on(f->model);
	const struct remedy remedy = incident_remedy(i, f->model);
	char key[KEYMAP_NAME], text[REMEDY_TEXT];
	struct advice a;
	bool has_offer = advise_offer(&a, f->model, f->jobs);
	bool needs_host = i->fates[FATE_DOWN] == 0 && i->host != MODEL_NONE;

	keymap_first(key, f->keys, "fail-over");
	out[0] = '\0';
	if (incident_is_under_way(i) || f->ui->time.mode != TIME_NOW)
		return;
	if (needs_host && !has_offer && off != NULL && off->id == i->host)
		snprintf(out, SENTENCE, "Next: repair %s, then press %s%s.",
		    i->subject, key, width >= WORDY_W ? " to power it on" : "");
	else if (needs_host &&
	    notice_is_booting(f->model, model_host(f->model, i->host)))
		snprintf(out, SENTENCE, "Next: wait for %s to boot.",
		    i->subject);
	else if (remedy.id == REMEDY_FAILOVER && has_offer &&
	    a.goal == REORG_DOWN && a.host == i->host &&
	    !remedy_skips_vms(&remedy, f->model))
		snprintf(out, SENTENCE, "Next: press %s to fail %s over.", key,
		    i->subject);
	else if (!i->repaired)
		snprintf(out, SENTENCE, "Next: %s",
		    remedy_text(text, &remedy, ":", f->model));
	else if (has_offer && a.host == i->host && a.goal == REORG_RETURN)
		snprintf(out, SENTENCE,
		    "Next: press %s to move the VMs back to %s.", key,
		    i->subject);
	else if (i->host != MODEL_NONE &&
	    advice_awaits_replicas(f->model, i->host))
		snprintf(out, SENTENCE,
		    "Next: the VMs can move back once they are replicated to "
		    "%s.",
		    i->subject);
	else if (i->acked_by == NULL)
		snprintf(out, SENTENCE,
		    "Next: press %s for the alarms, then %s to acknowledge.",
		    keymap_first(text, f->keys, "tab-alarms"),
		    keymap_first(key, f->keys, "acknowledge"));
}

/* The event, whether the outage is over, and its price: each in its own colour,
 * on the lines before `end`. */
static void
put_outcome(struct doc *d, const struct frame *f, const struct incident *i,
    int end)
{
	enum { EVENT, RESULT, LOSS, PARTS };
	const bool all_run = i->fates[FATE_RUNNING] == i->nvms;
	enum style styles[PARTS] = { fates_style(i), STYLE_GOOD, STYLE_WARN };
	char parts[PARTS][INCIDENT_TEXT] = { "" };
	int x = 1;

	incident_event(parts[EVENT], i, f->model);
	if (all_run) {
		snprintf(parts[RESULT], INCIDENT_TEXT, "%zu %s %s", i->nvms,
		    i->nvms == 1 ? "VM" : "VMs", incident_cure_word(i));
		fates_loss(parts[LOSS], i);
	} else {
		incident_result(parts[RESULT], i);
		styles[RESULT] =
		    i->fates[FATE_DOWN] > 0 ? STYLE_HIGH : STYLE_BUSY;
	}
	doc_blank(d);
	for (int k = 0; k < PARTS && parts[k][0] != '\0'; k++) {
		if (k > 0 && x + utf8_columns(parts[k]) >= d->c.w &&
		    d->y < end) {
			doc_blank(d);
			x = 1;
		}
		x += 1 +
		    canvas_printf(&d->c, x, d->y - 1, d->c.w - x, styles[k],
			"%s.", parts[k]);
	}
}

void
story_incident_put(struct doc *d, const struct frame *f,
    const struct incident *i, int most)
{
	enum { SPARE = 3 }; /* lines, for the fence's row to stay afterwards */
	char next[SENTENCE];
	struct checklist l = { .n = 0 };
	int lines, end;

	next_step(next, f, i, d->c.w);
	/* A command is of use only when it is whole. */
	lines = count_lines(d, next);
	end = d->y + most - (lines < most ? lines : 1);
	put_outcome(d, f, i, end);
	if (i->kind == INCIDENT_FAILURE && i->back_ms == 0 &&
	    (int)i->nvms + (next[0] != '\0' ? SPARE : 0) < end - d->y)
		checklist_add(&l, story_rows_fenced(i->subject, i->confirmed));
	fates_list(&l, i, f->model);
	if (end - d->y > 1 || l.n == 1)
		checklist_put(d, &l, end - d->y);
	checklist_free(&l);
	if (lines < most)
		doc_lines(d, 1, STYLE_HOST, next);
	else
		put_line(d, STYLE_HOST, next);
}

static void
put_next(struct doc *d, const struct frame *f, const struct incident *i)
{
	char next[SENTENCE];

	next_step(next, f, i, d->c.w);
	doc_lines(d, 1, STYLE_HOST, next);
}

void
story_incident_put_summary(struct doc *d, const struct frame *f,
    const struct incident *i)
{
	put_outcome(d, f, i, d->y + ALL_LINES);
	put_next(d, f, i);
}

/* --- In a tile --- */

static void
put_vms(struct doc *d, const struct frame *f, const struct incident *i,
    int most)
{
	struct checklist l = { .n = 0 };

	fates_list(&l, i, f->model);
	checklist_put(d, &l, most);
	checklist_free(&l);
}

static void
put_whole(struct doc *d, const struct frame *f, const struct incident *i)
{
	put_outcome(d, f, i, ALL_LINES);
	put_vms(d, f, i, ALL_LINES);
	put_next(d, f, i);
}

static void
put_marked(struct doc *d, uint32_t mark, enum style style, const char *text)
{
	int y = d->y;

	if (text[0] == '\0')
		return;
	doc_text(d, 3, style, text);
	canvas_put(&d->c, 1, y, style, mark);
}

/* By name if they went to one host and fit on a line, else counted. */
static void
put_restarted(struct doc *d, const struct frame *f, const struct incident *i)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	char text[INCIDENT_TEXT];
	size_t n = 0;

	for (; n < i->nvms && strcmp(i->vms[n].to, i->vms->to) == 0; n++)
		buf_printf(&names, "%s%s", n > 0 ? ", " : "", i->vms[n].name);
	buf_printf(&names, " restarted on %s", i->vms->to);
	put_marked(d, 0x2713, STYLE_GOOD,
	    n == i->nvms && utf8_columns(names.p) + 3 < d->c.w ?
		names.p :
		fates_places(text, i, f->model));
	buf_free(&names);
}

void
story_incident_put_tile(struct doc *d, const struct frame *f,
    const struct incident *i, int lines)
{
	char loss[INCIDENT_TEXT];
	struct doc trial;
	bool fits;

	doc_init(&trial, d->c.w, d->c.ascii);
	put_whole(&trial, f, i);
	fits = trial.y <= lines;
	doc_free(&trial);
	if (fits || i->nvms == 0) {
		put_whole(d, f, i);
	} else if (i->fates[FATE_RUNNING] == i->nvms) {
		put_restarted(d, f, i);
		put_marked(d, '!', STYLE_WARN, fates_loss(loss, i));
		put_next(d, f, i);
	} else if (i->fates[FATE_DOWN] == 0 && incident_is_under_way(i)) {
		put_vms(d, f, i, lines);
	} else {
		put_vms(d, f, i, ALL_LINES);
		put_next(d, f, i);
	}
}
