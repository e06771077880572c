/* The lines around a view: totals above, what is wrong or happened and the
 * keys below. The header gives up its parts as it gets narrow, from the right,
 * then the title and the clock, but never the trouble. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/jobs/jobs.h"
#include "core/model/notice.h"
#include "core/planner/prospect.h"
#include "tui/session/vncview.h"
#include "tui/table/fates.h"
#include "tui/table/rows.h"
#include "tui/term/input.h"
#include "tui/term/text.h"
#include "tui/views/timebar.h"
#include "tui/views/detail_slow.h"
#include "tui/views/view.h"
#include "tui/widgets/doc.h"

/* Draws one part when there is room, and moves on. */
static bool
part(struct canvas *c, struct rect *r, unsigned style, const char *text)
{
	int w = utf8_columns(text);

	if (w == 0)
		return true;
	if (w + 1 > r->w)
		return false;
	canvas_printf(c, r->x - 1, r->y, w + 2, style, " %s ", text);
	r->x += w + 2;
	r->w -= w + 2;
	return true;
}

static void
modes(char *out, size_t size, const struct frame *f)
{
	snprintf(out, size, "%s%s", f->read_only ? "read-only " : "",
	    f->ui->flat ? "list " : "");
	if (out[0] != '\0')
		out[strlen(out) - 1] = '\0';
}

/* Those kinds of trouble that have a word of their own here. */
static const struct {
	enum alarm_kind alarm;
	const char *mark, *what;
	enum style style;
} named[] = {
	{ ALARM_VM_TWICE, "!! ", "TWICE", STYLE_ALARM },
	{ ALARM_VM_CRASHED, "!! ", "CRASHED", STYLE_ALARM },
	{ ALARM_VM_MAYBE, "! ", "TWICE?", STYLE_HEADER_WARN },
	{ ALARM_VM_NAME, "! ", "SAME NAME", STYLE_HEADER_WARN },
};

enum { NAMED = sizeof named / sizeof named[0], NAMED_BAD = 2 };

/* What somebody took care of is told, but does not shout. */
static size_t
named_trouble(struct header_trouble *t, const struct frame *f, size_t i)
{
	const size_t n[NAMED] = {
		model_nconflicts(f->model, CONFLICT_UUID),
		f->rows->all.crashed,
		model_nconflicts(f->model, CONFLICT_MAYBE),
		model_nconflicts(f->model, CONFLICT_NAME),
	};
	bool known = f->alarms != NULL &&
	    alarms_count_kind(f->alarms, named[i].alarm).known >= n[i];

	if (n[i] == 0)
		return 0;
	snprintf(t->text, sizeof t->text, "%s%zu %s",
	    known ? "" : named[i].mark, n[i], named[i].what);
	t->style = known ? STYLE_HEADER : named[i].style;
	return 1;
}

/* All other alarms together. */
static struct alarm_kind_counts
count_others(const struct frame *f, enum note_level level)
{
	struct alarm_kind_counts all = { 0 };

	for (unsigned k = 0; f->alarms != NULL && k < ALARM_NKINDS; k++) {
		struct alarm_kind_counts n = alarms_count_kind(f->alarms, k);
		size_t i = 0;

		while (i < NAMED && named[i].alarm != k)
			i++;
		if (i < NAMED)
			continue;
		all.known += n.known;
		all.loud[level] += n.loud[level];
	}
	return all;
}

static size_t
other_trouble(struct header_trouble *t, const struct frame *f,
    enum note_level level)
{
	struct alarm_kind_counts n = count_others(f, level);
	size_t loud = n.loud[level];

	if (loud == 0 && (level == NOTE_ALARM || n.known == 0))
		return 0;
	if (loud == 0)
		snprintf(t->text, sizeof t->text, "%zu muted", n.known);
	else
		snprintf(t->text, sizeof t->text, "%s %zu %s%s",
		    level == NOTE_ALARM ? "!!" : "!", loud,
		    level == NOTE_ALARM ? "ALARM" : "WARNING",
		    loud == 1 ? "" : "S");
	t->style = loud == 0 ? STYLE_HEADER : level == NOTE_ALARM ?
	    STYLE_ALARM : STYLE_HEADER_WARN;
	return 1;
}

size_t
header_troubles(struct header_trouble t[HEADER_TROUBLES],
    const struct frame *f)
{
	size_t n = 0;

	for (size_t i = 0; i < NAMED_BAD; i++)
		n += named_trouble(&t[n], f, i);
	n += other_trouble(&t[n], f, NOTE_ALARM);
	for (size_t i = NAMED_BAD; i < NAMED; i++)
		n += named_trouble(&t[n], f, i);
	n += other_trouble(&t[n], f, NOTE_WARNING);
	if (f->ui->time.news > 0) {
		snprintf(t[n].text, sizeof t[n].text, "! %u NEW NOW",
		    f->ui->time.news);
		t[n++].style = STYLE_HEADER_WARN;
	}
	return n;
}

static size_t
count_rooms(char *out, size_t size, const struct prospects *p,
    enum survive_verdict verdict)
{
	char word[16] = "";
	size_t n = 0;

	for (size_t i = 0; p != NULL && i < p->nclusters; i++) {
		const struct prospect_cluster *c = &p->clusters[i];

		if (!prospect_cluster_warns(c) || c->can.verdict != verdict)
			continue;
		if (n++ == 0)
			prospect_cluster_word(word, sizeof word, c);
	}
	snprintf(out, size, n < 2 ? "%s" : "%s in %zu clusters", word, n);
	return n;
}

/* "no N+1": in how many clusters fewer hosts may die than the configuration wants; or
 * "N+1?": in how many that could not be found out. */
static void
room_text(char *out, size_t size, const struct prospects *p)
{
	if (count_rooms(out, size, p, SURVIVE_NO) == 0)
		count_rooms(out, size, p, SURVIVE_UNKNOWN);
}

/* What only follows from an absent host is no news. */
static enum style
warning_style(const struct frame *f)
{
	return f->rows->all.live == f->rows->all.hosts ? STYLE_HEADER_WARN :
	    STYLE_HEADER;
}

static enum style
hosts_style(const struct frame *f)
{
	FOR_EACH_HOST (h, f->model)
		if (host_troubled(h))
			return STYLE_HEADER_WARN;
	return STYLE_HEADER;
}

/* Apart from alarms. */
static bool
is_well(const struct frame *f)
{
	const struct sum *s = &f->rows->all;
	char text[NOTICE_TEXT];

	FOR_EACH_HOST (h, f->model)
		if (host_kept_empty(h))
			return false;
	room_text(text, sizeof text, f->prospects);
	return f->alarms != NULL && s->live > 0 && s->live == s->hosts &&
	    text[0] == '\0' &&
	    notice_ha(text, f->model, CONF_NO_CLUSTER) <= HA_ARMED;
}

/* With its reason where the totals still fit beside that. */
static void
ha_part(struct canvas *c, struct rect *r, const struct frame *f)
{
	enum { TOTALS_W = 45 };
	char text[NOTICE_TEXT];
	enum ha_state state = notice_ha(text, f->model, CONF_NO_CLUSTER);

	if (state == HA_UNUSED || utf8_columns(text) + TOTALS_W > r->w)
		text[strcspn(text, ":")] = '\0';
	part(c, r, state <= HA_ARMED ? STYLE_HEADER :
	    hosts_style(f) == STYLE_HEADER ? warning_style(f) : STYLE_HEADER_WARN, text);
}

/* VMs that may still run on a host that does not answer. */
static uint32_t
count_unsure(const struct frame *f)
{
	uint32_t n = 0;

	FOR_EACH_HOST (h, f->model)
		if (f->rows->host[h->id].unsure > 0 && !notice_host_is_down(f->model, h))
			n += f->rows->host[h->id].unsure;
	return n;
}

/* Whether all of them have room. */
static bool
totals(struct canvas *c, struct rect *r, const struct frame *f)
{
	const struct sum *s = &f->rows->all;
	enum { GAPS = 4 };
	char text[96], room[96], a[TEXT_MAX];
	bool all = true;

	if (s->unsure > 0 && count_unsure(f) > 0)
		snprintf(text, sizeof text, "VMs %u+%u?/%u", s->running,
		    count_unsure(f), s->vms);
	else
		snprintf(text, sizeof text, "VMs %u/%u", s->running, s->vms);
	room_text(room, sizeof room, f->prospects);
	/* Where only one of them fits, the warning matters more. */
	if (room[0] != '\0' && utf8_columns(text) + utf8_columns(room) + GAPS > r->w)
		all = false;
	else
		all &= part(c, r, STYLE_HEADER, text);
	all &= part(c, r, warning_style(f), room);
	if (s->cpus > 0) {
		text_percent(a, s->cpu_pm / s->cpus);
		snprintf(text, sizeof text, "CPU %s%%", a);
		all &= part(c, r, STYLE_HEADER, text);
	}
	if (s->mem_kb > 0) {
		text_of(a, s->used_kb, s->mem_kb);
		snprintf(text, sizeof text, "Mem %s", a);
		all &= part(c, r, STYLE_HEADER, text);
	}
	return all;
}

/* What wide screens have room for, named as in the columns. */
static void
more_totals(struct canvas *c, struct rect *r, const struct sum *s)
{
	char text[96], a[TEXT_MAX], b[TEXT_MAX];

	snprintf(text, sizeof text, "vCPUs %u", s->vcpus);
	part(c, r, STYLE_HEADER, text);
	text_rate(a, s->net_rx);
	text_rate(b, s->net_tx);
	snprintf(text, sizeof text, "rx %s tx %s", a + strspn(a, " "),
	    b + strspn(b, " "));
	part(c, r, STYLE_HEADER, text);
	text_rate(a, s->disk_rd);
	text_rate(b, s->disk_wr);
	snprintf(text, sizeof text, "rd %s wr %s", a + strspn(a, " "),
	    b + strspn(b, " "));
	part(c, r, STYLE_HEADER, text);
}

/* The parts that compete for the room of a narrow screen. */
struct head {
	const char *title;
	char marks[48], hosts[48], right[96], jobs[48], ifs[48], vncs[32];
	char room[96], ha[NOTICE_TEXT], maintenance[48];
};

/* How many are marked, and how many of them one does not see. */
static void
marks_text(char *out, size_t size, const struct frame *f, bool brief)
{
	const struct marks *k = &f->ui->marks;
	size_t shown;

	out[0] = '\0';
	if (k->n == 0)
		return;
	shown = rows_marked(f->rows, k);
	if (shown == k->n || brief)
		snprintf(out, size, "%zu marked", k->n);
	else
		snprintf(out, size, "%zu marked, %zu not shown", k->n,
		    k->n - shown);
}

static void
jobs_text(char *out, size_t size, const struct frame *f)
{
	size_t n = f->jobs != NULL ? jobs_running(f->jobs) : 0, paused = 0;

	for (size_t i = 0; f->jobs != NULL && i < jobs_count(f->jobs); i++)
		paused += jobs_at(f->jobs, i)->state == JOB_PAUSED;
	out[0] = '\0';
	if (n > 0)
		snprintf(out, size, "%s%zu job%s", f->ui->leaving ?
		    "quitting after " : "", n, words_plural(n));
	else if (paused > 0) /* not to be forgotten */
		snprintf(out, size, "%zu paused", paused);
}

/* That figures and plans are not for how things are. */
static void
ifs_text(char *out, size_t size, const struct supposed *s, bool brief)
{
	out[0] = '\0';
	if (s->n > 1 || (s->n > 0 && brief))
		snprintf(out, size, "%zu IF%s", s->n, s->n == 1 ? "" : "S");
	else if (s->n > 0)
		snprintf(out, size, "IF %.40s", s->v[0].what);
}

/* Ports of this machine that lead to VMs' screens. */
static void
vncs_text(char *out, size_t size, const struct frame *f)
{
	out[0] = '\0';
	if (f->vncs != NULL && f->vncs->n > 0)
		snprintf(out, size, "%zu VNC", f->vncs->n);
}

/* A host that is kept empty answers, but takes no VM, even in a failover. */
static void
maintenance_text(char *out, size_t size, const struct model *m, bool brief)
{
	size_t n = 0;

	FOR_EACH_HOST (h, m)
		n += host_kept_empty(h);
	out[0] = '\0';
	if (n > 0)
		snprintf(out, size, brief ? "%zu maint" : "%zu in maintenance", n);
}

/* With each step less is left of what is no trouble. */
static void
make_head(struct head *h, const struct frame *f, int step)
{
	const struct sum *s = &f->rows->all;

	/* A rehearsal has the real hosts' names, so its title always stays. */
	h->title = step > 0 && !model_conf(f->model)->rehearsal ? "" : f->title != NULL ? f->title :
	    f->demo ? "xendeck demo" : "xendeck";
	marks_text(h->marks, sizeof h->marks, f, step > 1);
	jobs_text(h->jobs, sizeof h->jobs, f);
	vncs_text(h->vncs, sizeof h->vncs, f);
	maintenance_text(h->maintenance, sizeof h->maintenance, f->model, step > 0);
	ifs_text(h->ifs, sizeof h->ifs, &f->ui->supposed, step > 0);
	snprintf(h->hosts, sizeof h->hosts, step < 2 ? "hosts %u/%u" :
	    "%u/%u", s->live, s->hosts);
	h->room[0] = h->ha[0] = '\0';
	if (step == 0) { /* they matter more than the title */
		room_text(h->room, sizeof h->room, f->prospects);
		notice_ha(h->ha, f->model, CONF_NO_CLUSTER);
		h->ha[strcspn(h->ha, ":")] = '\0';
	}
	timebar_label(h->right, sizeof h->right, f, step);
}

static int
head_width(const struct head *h, const struct header_trouble *t, size_t n)
{
	int title = utf8_columns(h->title);
	int w = 2 + (int)strlen(h->hosts) + (int)strlen(h->right);

	w += title > 0 ? title + 2 : 0;
	w += h->marks[0] != '\0' ? (int)strlen(h->marks) + 2 : 0;
	w += h->jobs[0] != '\0' ? (int)strlen(h->jobs) + 2 : 0;
	w += h->vncs[0] != '\0' ? (int)strlen(h->vncs) + 2 : 0;
	w += h->ifs[0] != '\0' ? utf8_columns(h->ifs) + 2 : 0;
	w += h->maintenance[0] != '\0' ? (int)strlen(h->maintenance) + 2 : 0;
	w += h->room[0] != '\0' ? (int)strlen(h->room) + 2 : 0;
	w += h->ha[0] != '\0' ? (int)strlen(h->ha) + 2 : 0;
	w += h->right[0] != '\0' ? 2 : 0;
	for (size_t i = 0; i < n; i++)
		w += (int)strlen(t[i].text) + 2;
	return w;
}

void
header_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct sum *s = &f->rows->all;
	struct header_trouble t[HEADER_TROUBLES];
	size_t n = header_troubles(t, f);
	struct head h;
	char text[32];
	bool all;

	if (n == 0 && is_well(f))
		t[n++] = (struct header_trouble){ "OK", STYLE_HEADER_GOOD };
	for (int step = 0; step < 4; step++) {
		make_head(&h, f, step);
		if (head_width(&h, t, n) <= r.w)
			break;
	}
	canvas_fill(c, r, STYLE_HEADER, ' ');
	canvas_right(c, r.x, r.y, r.w - 1,
	    f->ui->time.mode != TIME_NOW ? STYLE_HEADER_WARN : STYLE_HEADER,
	    h.right);
	r.w -= (int)strlen(h.right) + (h.right[0] != '\0' ? 3 : 1);
	r.x++;
	part(c, &r, STYLE_HEADER, h.title);
	for (size_t i = 0; i < n; i++)
		part(c, &r, t[i].style, t[i].text);
	part(c, &r, STYLE_HEADER_WARN, h.ifs);
	part(c, &r, STYLE_HEADER_BUSY, h.jobs);
	part(c, &r, STYLE_HEADER_BUSY, h.vncs);
	part(c, &r, STYLE_HEADER, h.marks);
	part(c, &r, n > 0 && t[0].style == STYLE_ALARM ? STYLE_HEADER :
	    hosts_style(f), h.hosts);
	part(c, &r, STYLE_HEADER_BUSY, h.maintenance);
	ha_part(c, &r, f);
	all = totals(c, &r, f);
	modes(text, sizeof text, f);
	if (part(c, &r, STYLE_HEADER, text) && all)
		more_totals(c, &r, s);
}

/* --- Status ---------------------------------------------------------------------- */

enum { ROOM_FOUND = 10 }; /* for how many were found, at the least */

static bool
is_searched(const struct ui *ui)
{
	return ui->layer[ui->nlayers - 1].list.search[0] != '\0';
}

static bool
filter_line(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct ui *ui = f->ui;
	int used;

	if (!ui->filter_typing && (ui->filter.n == 0 || is_searched(ui)))
		return false;
	canvas_fill(c, r, STYLE_INPUT, ' ');
	used = canvas_text(c, r.x, r.y, r.w, STYLE_INPUT,
	    ui->filter_typing ? "/" : "filter: ");
	if (ui->filter_typing)
		used += lineedit_draw(&ui->line, c, (struct rect){ r.x + used,
		    r.y, r.w - used - ROOM_FOUND, 1 },
		    ui->filter_is_old ? STYLE_TAB : STYLE_INPUT);
	else
		used += canvas_text(c, r.x + used, r.y,
		    r.w - used - ROOM_FOUND, STYLE_INPUT, ui->filter_text);
	if (ui->searching) {
		canvas_text(c, r.x + used + 2, r.y, r.w - used - 3,
		    ui->msg_style, ui->msg);
		return true;
	}
	used += canvas_printf(c, r.x + used + 2, r.y, r.w - used - 3,
	    STYLE_INPUT, "%zu VM%s", f->rows->matches,
	    words_plural(f->rows->matches));
	if (ui->msg[0] != '\0')
		canvas_printf(c, r.x + used + 2, r.y, r.w - used - 3,
		    ui->msg_style, "; %s", ui->msg);
	else if (ui->filter_is_old)
		canvas_text(c, r.x + used + 2, r.y, r.w - used - 3,
		    STYLE_INPUT, "; typing replaces it, Space adds to it");
	else if (ui->filter.note[0] != '\0')
		canvas_printf(c, r.x + used + 2, r.y, r.w - used - 3,
		    ui->filter.waits ? STYLE_INPUT : STYLE_WARN, "; %s",
		    ui->filter.note);
	else
		canvas_text(c, r.x + used + 2, r.y, r.w - used - 3,
		    STYLE_INPUT, ", Esc shows all");
	return true;
}

/* How long a warning is in front of what else the line could say, and how long
 * it looks like one. */
enum { FRESH_MS = 30000, LOUD_MS = 180000 };

/* Its connection errors are no news then. */
static bool
is_off(const struct frame *f, uint32_t host)
{
	return host < model_nhosts(f->model) &&
	    notice_host_is_down(f->model, model_host(f->model, host));
}

/* What went wrong just now: the newest alarm, else the newest warning. */
static const struct log_entry *
fresh_trouble(const struct frame *f)
{
	const struct log_entry *e, *found = NULL;

	for (size_t i = 0; (e = model_log(f->model, i)) != NULL; i++) {
		int64_t age = f->wall_ms - e->wall_ms;

		/* A wall clock may have been set back. */
		if (e->level == NOTE_INFO || age >= FRESH_MS ||
		    age <= -FRESH_MS)
			continue;
		if (e->of_link && (is_off(f, e->host) ||
		    model_host(f->model, e->host)->health == HOST_LIVE))
			continue;
		if (found == NULL || e->level > found->level)
			found = e;
	}
	return found;
}

static void
draw_event(struct canvas *c, struct rect r, const struct frame *f,
    const struct log_entry *e)
{
	enum style style = STYLE_STATUS;
	char when[TEXT_MAX];
	int used;

	if (e == NULL)
		return;
	if (f->wall_ms - e->wall_ms < LOUD_MS)
		style = e->level == NOTE_ALARM ? STYLE_ALARM :
		    e->level == NOTE_WARNING ? STYLE_WARN : STYLE_STATUS;
	text_when(when, e->wall_ms, f->wall_ms);
	used = canvas_printf(c, r.x + 1, r.y, r.w - 1, STYLE_STATUS, "%s ",
	    when);
	canvas_text(c, r.x + 1 + used, r.y, r.w - 1 - used, style, e->text);
}

/* A host that is fine but for a note. */
static bool
mere_note(const struct frame *f, struct row_id id)
{
	return (id.kind == ROW_HOST || id.kind == ROW_DOM0) &&
	    id.id < model_nhosts(f->model) &&
	    model_host(f->model, id.id)->health == HOST_LIVE;
}

/* Why stands in its row; what to do does not. */
static bool
is_down(const struct frame *f, struct row_id id)
{
	return id.kind == ROW_HOST && id.id < model_nhosts(f->model) &&
	    model_host(f->model, id.id)->health == HOST_DOWN;
}

/* Home shows that, and the operator has nothing to plan. */
static bool
is_failing_over(const struct frame *f)
{
	const struct incident *i = f->alarms != NULL ? fates_first(f->alarms) : NULL;

	return i != NULL && i->fates[FATE_STARTING] > 0 && i->fates[FATE_DOWN] == 0;
}

/* Below a form or details, old routine would seem to be about them. */
static const struct log_entry *
last_event(const struct frame *f)
{
	const struct log_entry *e = model_log(f->model, 0);
	enum view_id view = f->ui->layer[f->ui->nlayers - 1].view;

	if (e != NULL && e->level == NOTE_INFO && f->wall_ms - e->wall_ms >= FRESH_MS &&
	    (view == VIEW_FORM || view == VIEW_DETAIL))
		return NULL;
	return e;
}

static void
status_line(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct log_entry *fresh = fresh_trouble(f);
	bool home = f->ui->nlayers == 1;
	char text[1600];

	if (fresh != NULL && f->ui->filter.n > 0)
		draw_event(c, r, f, fresh);
	else if (filter_line(c, r, f) || (home && is_failing_over(f)))
		return;
	else if ((home && advise_offer_sentence(f, fresh, text, sizeof text)) ||
	    (home && is_down(f, f->ui->sel) &&
	    advise_sentence(f, f->ui->sel.id, text, sizeof text)) ||
	    (!is_off(f, f->ui->sel.host) &&
	    trouble_sentence(f, f->ui->sel, text, sizeof text) &&
	    (fresh == NULL || !mere_note(f, f->ui->sel))) ||
	    (home && detail_slow_sentence(f, f->ui->sel, text, sizeof text)) ||
	    (home && fresh == NULL && advise_any(f, text, sizeof text)))
		canvas_text(c, r.x + 1, r.y, r.w - 2, STYLE_WARN, text);
	else if (!home || (!f->ui->home.events && f->ui->home.story == 0 &&
	    f->ui->home.incident_h == 0))
		draw_event(c, r, f, fresh != NULL ? fresh : last_event(f));
}

/* An answer ends with what to do, and that must not be what is cut off: a long one
 * takes lines from what is above, for as long as it is there, but never from a
 * question. */
static void
draw_answer(struct canvas *c, struct rect r, const struct ui *ui)
{
	enum { MOST = 4 };
	struct doc d;
	int h;

	doc_init(&d, r.w - 2, c->ascii);
	doc_need(&d, MOST);
	canvas_fill(&d.c, canvas_all(&d.c), STYLE_STATUS, ' ');
	doc_text(&d, 0, ui->msg_style, ui->msg);
	h = d.y < MOST ? d.y : MOST;
	if (h > r.y / 2 || ui->act.stage != ACT_NONE || ui->menu != MENU_NONE)
		h = 1;
	if (h == 1) {
		canvas_text(c, r.x + 1, r.y, r.w - 2, ui->msg_style, ui->msg);
	} else {
		r.y -= h - 1;
		r.h = h;
		canvas_fill(c, r, STYLE_STATUS, ' ');
		canvas_blit(c, (struct rect){ r.x + 1, r.y, r.w - 2, h }, &d.c,
		    0);
	}
	doc_free(&d);
}

void
status_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct ui *ui = f->ui;
	char under_way[64];

	canvas_fill(c, r, STYLE_STATUS, ' ');
	timebar_status(under_way, sizeof under_way, ui);
	if (ui->filter_typing)
		filter_line(c, r, f);
	else if (under_way[0] != '\0')
		canvas_text(c, r.x + 1, r.y, r.w - 2, STYLE_STATUS, under_way);
	else if (ui->msg[0] != '\0') /* app_tick takes it away */
		draw_answer(c, r, ui);
	else
		status_line(c, r, f);
}
