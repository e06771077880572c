/* The rows of the console's Backups tab: each VM with its points, its schedule
 * and its retention. tui/views/axis_draw.c draws them. */
#include "tui/cmd/backup/list_timeline.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/backupstate.h"
#include "core/model/hourly.h"
#include "core/model/lost.h"
#include "core/protect/protection.h"
#include "core/restore/timeline.h"
#include "core/storage/protect.h"
#include "tui/call/track.h"

enum { TEXT_BYTES = 4096, RECENT_MS = 24 * 3600 * 1000 };

/* --- Points --- */

static const char *
copy_text(struct arena *mem, const char *text)
{
	if (text == NULL)
		return NULL;
	return text[0] != '\0' ? arena_strdup(mem, text) : "";
}

static const char *
find_damaged_store(const struct backup *best, const struct inventory *inv)
{
	const struct backup *b = NULL;

	while ((b = inventory_next_backup(inv, best->vm, b)) != NULL)
		if (str_begins(b->verified, "FAILED") &&
		    b->cluster == best->cluster && str_same(b->vm, best->vm) &&
		    str_same(b->id, best->id))
			return b->store;
	return NULL;
}

static void
copy_backup(struct track_point *out, struct arena *mem, const struct backup *b)
{
	out->store = copy_text(mem, b->store);
	out->taken = str_same(b->consistency, "crash") ?
	    "live" :
	    copy_text(mem, b->consistency);
	out->verified = copy_text(mem, b->verified);
	out->tested =
	    copy_text(mem, b->verdict[0] != '\0' ? b->verdict : b->tested);
	out->note = copy_text(mem, b->note);
	out->kb = b->kb;
	out->has_failed = str_begins(b->verified, "FAILED") ||
	    str_begins(b->tested, "FAILED");
}

static void
copy_point(struct track_point *out, struct arena *mem,
    const struct timeline_point *p, const struct inventory *inv)
{
	static const enum track_kind kinds[] = {
		[TIMELINE_BACKUP] = TRACK_BACKUP,
		[TIMELINE_SNAPSHOT] = TRACK_SNAPSHOT,
		[TIMELINE_ASIDE] = TRACK_ASIDE,
	};

	*out = (struct track_point){ .kind = kinds[p->kind],
		.ms = p->ms,
		.changed_kb = p->changed_kb,
		.name = copy_text(mem, p->name),
		.place = copy_text(mem, p->place),
		.obstacle = copy_text(mem, p->obstacle),
		.is_partial = p->is_partial,
		.is_surge = p->is_surge,
		.is_held = p->is_held };
	if (p->aside != NULL)
		out->cause = aside_cause_name(p->aside->cause);
	if (p->backup == NULL)
		return;
	copy_backup(out, mem, p->backup);
	if (p->is_kept && out->note == NULL)
		out->note = "";
	if (strchr(p->place, ',') != NULL || p->is_damaged)
		out->bad_in =
		    copy_text(mem, find_damaged_store(p->backup, inv));
}

static const struct track_point *
find_before_surge(const struct track *t, int64_t now_ms)
{
	const struct track_point *last = NULL;

	for (const struct track_point *p = t->v; p < t->v + t->n; p++) {
		if (p->is_held)
			return p;
		if (p->is_surge && p->ms > now_ms - RECENT_MS)
			return last;
		if (p->kind == TRACK_BACKUP)
			last = p;
	}
	return NULL;
}

static struct track *
copy_track(struct arena *mem, const struct timeline *t, const struct model *m)
{
	struct track *out = arena_array(mem, 1, sizeof *out);

	*out = (struct track){ .vm = copy_text(mem, t->name),
		.v = arena_array(mem, t->n + 1, sizeof *out->v),
		.n = t->n,
		.exists = t->vm != NULL,
		.lacks_backups = t->store_gap != NULL };
	for (size_t i = 0; i < t->n; i++)
		copy_point(&out->v[i], mem, &t->v[i], inventory_of(m));
	out->can_undo =
	    t->vm != NULL && aside_last(&t->aside, t->vm, NULL) != NULL;
	out->before_surge = find_before_surge(out, inventory_of(m)->read_ms);
	return out;
}

/* --- The VM --- */

/* Returns its state in a word, and sets the track's warning. */
static const char *
judge_absent_vm(struct track *track, const struct timeline *t,
    const struct model *m)
{
	if (lost_find(m, t->cluster, t->name) != NULL) {
		track->warning =
		    "The VM was lost with its host. Press r to restore it.";
		return "lost";
	}
	if (t->aside.n > 0 || lost_was_deleted(m, t->cluster, t->name, 0)) {
		track->warning = "The VM was deleted. Press r to bring it back "
				 "from the chosen point.";
		return "deleted";
	}
	FOR_EACH_HOST (h, m)
		if (h->cluster == t->cluster && h->health != HOST_LIVE) {
			track->warning = "A host has not answered, so it is "
					 "unknown whether the VM exists.";
			return "unknown";
		}
	track->warning =
	    "No host has a VM of this name. Press r to restore it.";
	return "no VM";
}

/* The same for one that exists; "" if all is well. */
static const char *
judge_vm(struct track *track, struct arena *mem, const struct timeline *t,
    const struct model *m)
{
	struct buf text = BUF_INIT(TEXT_BYTES);
	struct protection p = { .gap = "" };
	const char *state = "";

	if (notice_is_followed(m) && backupstate_rule(m, t->vm).every_ms > 0)
		protection_backup(&p, m, t->vm);
	if (p.gap[0] != '\0') {
		buf_printf(&text, "Gap: %s.\n", p.gap);
		state = "gap";
	}
	if (t->host_gap != NULL)
		buf_printf(&text, "Snapshots may be missing; %s.\n",
		    t->host_gap);
	if (text.len > 0)
		track->warning = arena_strdup(mem, text.p);
	buf_free(&text);
	for (size_t i = 0; i < track->n; i++) {
		if (track->v[i].bad_in != NULL)
			state = "damaged";
		else if (track->v[i].has_failed && !str_same(state, "damaged"))
			state = "failed";
	}
	return track->before_surge != NULL ? "surge" : state;
}

static const char *
schedule_of(char out[PROTECTION_SCHEDULE], const struct conf_backup *rule,
    const struct model *m)
{
	return rule->every_ms > 0 ? protection_backup_schedule(out, rule, m) :
				    "none";
}

/* The cell has the schedule of its first store, and the detail has all. */
static void
add_schedule(struct listing *out, const struct vm *vm, const struct model *m)
{
	const struct confstore_list stores = backupstate_stores(m, vm);
	char when[PROTECTION_SCHEDULE], kept[CONFSTORE_RETENTION];
	struct buf text = BUF_INIT(TEXT_BYTES);

	for (size_t i = 0; i < stores.n; i++) {
		const struct conf_backup rule =
		    hourly_rule(m, vm->cluster, vm->name, stores.v[i]);

		if (i == 0) {
			listing_text(out, schedule_of(when, &rule, m));
			listing_style(out, STYLE_FAINT);
		}
		if (rule.every_ms > 0)
			buf_printf(&text, "Backed up %s to %s. ",
			    schedule_of(when, &rule, m), stores.v[i]);
		else
			buf_printf(&text, "No backup to %s is scheduled. ",
			    stores.v[i]);
		buf_printf(&text, "Keeps %s.\n",
		    confstore_retention(kept, &rule));
	}
	listing_detail(out, "%s", text.p);
	buf_free(&text);
}

static void
add_newest(struct listing *out, const struct track *t, const struct model *m)
{
	char age[UNITS_TEXT], text[UNITS_TEXT + 8] = "";
	int64_t ms = -1;

	for (size_t i = 0; i < t->n; i++)
		if (t->v[i].kind == TRACK_BACKUP && t->v[i].ms >= 0)
			ms = inventory_of(m)->read_ms > t->v[i].ms ?
			    inventory_of(m)->read_ms - t->v[i].ms :
			    0;
	if (ms >= 0)
		snprintf(text, sizeof text, "%s ago", units_text_age(age, ms));
	listing_number(out, text, "_ms", (double)ms);
}

static void
add_word(struct buf *words, const char *word)
{
	if (word != NULL && strstr(words->p, word) == NULL)
		buf_printf(words, "%s ", word);
}

/* What the filter finds a VM by, beside the cells on the screen. */
static void
add_search_words(struct listing *out, const struct track *t)
{
	struct buf words = BUF_INIT(TEXT_BYTES);

	buf_puts(&words, " ");
	for (const struct track_point *p = t->v; p < t->v + t->n; p++) {
		add_word(&words, p->kind == TRACK_BACKUP ? p->place : p->name);
		add_word(&words, p->kind == TRACK_SNAPSHOT ? "snapshot" : NULL);
		add_word(&words, p->kind == TRACK_ASIDE ? "set-aside" : NULL);
		add_word(&words, p->is_surge ? "surge" : NULL);
		add_word(&words, p->is_partial ? "partial" : NULL);
		add_word(&words, p->has_failed ? "failed" : NULL);
		add_word(&words, p->note != NULL || p->is_held ? "kept" : NULL);
		add_word(&words, p->note);
	}
	listing_text(out, words.p);
	buf_free(&words);
}

static void
add_row(struct listing *out, const struct timeline *t, const struct model *m)
{
	const char *cluster = model_conf(m)->clusters[t->cluster].name;
	struct track *track = copy_track(&out->mem, t, m);
	const char *state = t->vm != NULL ? judge_vm(track, &out->mem, t, m) :
					    judge_absent_vm(track, t, m);
	char *word = t->vm != NULL && protect_has_namesake(t->vm, m) ?
	    x_asprintf("%s/%s", cluster, t->name) :
	    x_strdup(t->name);

	listing_row(out);
	out->rows[out->n - 1].track = track;
	listing_about(out, &(struct subject){ FOR_VM, cluster, .vm = word });
	listing_text(out, word);
	listing_style(out, t->vm != NULL ? STYLE_HOST : STYLE_FAINT);
	listing_text(out, state);
	listing_style(out,
	    track->before_surge != NULL ? STYLE_HIGH : STYLE_WARN);
	if (t->vm != NULL)
		add_schedule(out, t->vm, m);
	else
		listing_text(out, "");
	add_newest(out, track, m);
	listing_text(out, model_conf(m)->nclusters > 1 ? cluster : "");
	listing_style(out, STYLE_FAINT);
	add_search_words(out, track);
	x_free(word);
}

/* Else a few tracks may lie scattered among many empty rows. */
static void
put_empty_rows_last(struct listing *l)
{
	struct listing_row *empty = x_calloc(l->n + 1, sizeof *empty);
	size_t full = 0, n = 0;

	for (size_t i = 0; i < l->n; i++)
		if (l->rows[i].track->n > 0)
			l->rows[full++] = l->rows[i];
		else
			empty[n++] = l->rows[i];
	for (size_t i = 0; i < n; i++)
		l->rows[full + i] = empty[i];
	x_free(empty);
}

void
verb_backup_timeline(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "vm", "state", "schedule",
		"newest", "cluster", "words", NULL };
	static const char *const on_screen[] = { "vm", "state", "schedule",
		"cluster", NULL };
	static const char *const on_wide[] = { "vm", "state", "schedule",
		"newest", "cluster", NULL };
	static const struct listing_key keys[] = {
		{ 's', "Schedule", "protect" },
		{ 'n', "New", "backup create" },
		{ 'f', "Files", "backup ls" },
		{ 'r', "Restore", "backup restore" },
		{ 't', "Test", "backup test" },
		{ 'K', "Keep", "backup keep" },
		{ 'd', "Delete", "backup delete" },
		{ 'T', "Table", "backup list" },
		{ 'v', "Verify", "backup verify" },
		{ 'p', "Prune", "backup prune" },
		{ .key = 0 },
	};
	size_t n;
	struct timeline_owner *owners = timeline_owners(&n, m);

	out->columns = columns;
	out->on_screen = on_screen;
	out->on_wide = on_wide;
	out->keys = keys;
	out->has_axis = true;
	for (size_t i = 0; i < n; i++) {
		struct timeline t;

		if (!conf_about(model_conf(m),
			verb_call_option(call, "--cluster"), owners[i].cluster))
			continue;
		timeline_read(&t, m, owners[i].cluster, owners[i].name);
		add_row(out, &t, m);
		timeline_free(&t);
	}
	put_empty_rows_last(out);
	x_free(owners);
}
