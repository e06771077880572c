/* The wall screen as a whole: totals and clock above, a headline, the hosts as
 * tiles, and the alarms and last events. It must never lie by standing still:
 * a glyph and the seconds move, figures say how old they are, and when nobody
 * has said anything for a while the screen says that and nothing else. */
#include "tui/wall/wall.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/model/hoststate.h"
#include "core/model/pacemaker.h"
#include "core/protect/protection.h"
#include "tui/table/fates.h"
#include "tui/widgets/big.h"
#include "tui/term/text.h"
#include "tui/wall/wall_int.h"

void
wall_init(struct wall *w, const struct model *m, const struct alarms *a,
    struct mono now)
{
	*w = (struct wall){ .model = m, .alarms = a, .w = 80, .h = 24,
		.now = now, .started = now, .page_ms = WALL_PAGE_MS };
	w->turn = mono_add_ms(now, w->page_ms);
}

void
wall_resize(struct wall *w, int width, int height)
{
	w->w = width;
	w->h = height;
}

/* How long nobody may have said anything. */
static int64_t
silence_ms(const struct model *m)
{
	const struct conf *c = model_conf(m);
	int64_t ms = 3 * (int64_t)c->refresh_ms;

	return ms > c->stale_ms ? ms : c->stale_ms;
}

static size_t
count_bad(const struct wall_view *v)
{
	size_t n = 0;

	while (n < v->nhosts && v->hosts[n].rank >= 2)
		n++;
	return n;
}

void
wall_tick(struct wall *w, struct mono now, int64_t wall_ms)
{
	struct wall_layout l;
	struct wall_view v;
	size_t pages;

	w->now = now;
	w->wall_ms = wall_ms;
	wall_lay_out(&l, w);
	wall_look(&v, w);
	pages = wall_grid(l.tiles, v.nhosts, count_bad(&v)).pages;
	wall_view_free(&v);
	if (mono_reached(w->turn, now)) {
		w->page++;
		w->turn = mono_add_ms(now, w->page_ms);
	}
	if (w->page >= pages)
		w->page = 0;
}

/* --- Bands -------------------------------------------------------------------------- */

/* Whether hosts may die: in a sentence where there is room, else in a word. */
static void
draw_prospect(struct canvas *c, struct rect r, const struct wall *w,
    uint32_t cluster)
{
	const struct prospect_cluster *p;
	enum style style;
	char text[400];

	if (w->prospects == NULL || r.w <= 0)
		return;
	p = &w->prospects->clusters[cluster];
	style = p->can.verdict == SURVIVE_YES || p->passing ?
	    STYLE_FAINT : STYLE_WARN;
	prospect_cluster_text(text, sizeof text, p, w->model);
	if (utf8_columns(text) > r.w)
		prospect_cluster_word(text, sizeof text, p);
	canvas_right(c, r.x, r.y, r.w, style, text);
}

static void
draw_clusters(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v)
{
	for (size_t i = 0; i < v->nclusters && (int)i < r.h; i++) {
		const struct wall_sum *s = &v->clusters[i];
		int y = r.y + (int)i, name = r.w / 5, used;
		char text[160];

		if ((int)i + 1 == r.h && i + 1 < v->nclusters) {
			canvas_printf(c, r.x + 1, y, r.w - 2, STYLE_FAINT,
			    "and %zu more clusters", v->nclusters - i);
			return;
		}
		wall_totals(text, sizeof text, s);
		canvas_text(c, r.x + 1, y, name - 1, STYLE_CLUSTER,
		    model_conf(w->model)->clusters[i].name);
		used = 1 + name + canvas_text(c, r.x + 1 + name, y,
		    r.w - name - 2, wall_is_whole(s) ? STYLE_NORMAL :
		    STYLE_WARN, text);
		if (s->crashed > 0)
			used += 1 + canvas_printf(c, r.x + 1 + used, y,
			    r.w - used - 2, STYLE_ALARM, " %u CRASHED",
			    s->crashed);
		draw_prospect(c, (struct rect){ r.x + used + 2, y,
		    r.w - used - 3, 1 }, w, (uint32_t)i);
	}
}

void
wall_known(char out[WALL_KNOWN], const struct alarm *x)
{
	if (x->acked)
		snprintf(out, WALL_KNOWN, "seen by %s", x->acked_by);
	else
		snprintf(out, WALL_KNOWN, "silenced");
}

/* On at most r.h lines, the last of which is cut; returns how many. */
static int
draw_wrapped(struct canvas *c, struct rect r, enum style style, const char *text)
{
	int lines = 1;

	for (; lines < r.h && r.w > 0 && utf8_columns(text) > r.w; lines++) {
		int n = r.w;

		while (n > 0 && text[n] != ' ')
			n--;
		if (n == 0)
			break;
		canvas_printf(c, r.x, r.y++, r.w, style, "%.*s", n, text);
		text += n + 1;
	}
	canvas_text(c, r.x, r.y, r.w, style, text);
	return lines;
}

/* Returns the lines it took. */
static int
draw_alarm(struct canvas *c, struct rect r, const struct wall *w,
    const struct alarm *x)
{
	bool loud = alarm_is_loud(x);
	enum style plain = loud ? STYLE_NORMAL : STYLE_FAINT;
	enum style style = !loud ? STYLE_FAINT : x->level == NOTE_ALARM ?
	    STYLE_ALARM : STYLE_WARN;
	char text[700], age[TEXT_MAX], known[WALL_KNOWN];
	int y = r.y, used;

	text_uptime(age, mono_diff_ms(w->now, x->since) / 1000);
	canvas_right(c, r.x, y, 9, plain, age);
	used = canvas_printf(c, r.x + 10, y, r.w - 10, style, "%s %s", !loud ?
	    "  " : x->level == NOTE_ALARM ? "!!" : "! ", alarm_word(x->kind));
	used = used < 14 ? 14 : used;
	r.x += 11 + used;
	r.w -= 12 + used;
	if (!loud) {
		wall_known(known, x);
		used = canvas_printf(c, r.x, y, r.w, plain, "%s: ", known);
		r.x += used;
		r.w -= used;
	}
	alarm_sentence(x, text, sizeof text);
	return draw_wrapped(c, r, plain, text);
}

/* Returns the lines it took. */
static int
draw_alarms(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v)
{
	size_t untold = alarms_count(w->alarms).untold, room, shown;
	int taken = 0;

	room = r.h > 0 ? (size_t)r.h : 0;
	if (room == 1 && v->nloud > 1) {
		int used = canvas_printf(c, r.x, r.y, r.w, STYLE_HEADER_WARN,
		    " +%zu ", v->nloud - 1 + untold);

		r.x += used + 1;
		r.w -= used + 1;
	}
	shown = v->nalarms <= room ? v->nalarms : room > 1 ? room - 1 : 1;
	for (size_t i = 0; i < shown && i < room; i++) {
		int later = (int)(v->nalarms - i - 1);

		taken += draw_alarm(c, (struct rect){ r.x, r.y + taken, r.w,
		    r.h - taken - later }, w, v->alarms[i]);
	}
	if (shown < v->nloud && room > 1)
		canvas_printf(c, r.x + 8, r.y + r.h - 1, r.w - 8,
		    STYLE_HEADER_WARN, " and %zu more alarms ",
		    v->nloud - shown + untold);
	else if (shown < v->nalarms && room > 1)
		canvas_printf(c, r.x + 8, r.y + r.h - 1, r.w - 8, STYLE_FAINT,
		    "   and %zu more acknowledged", v->nalarms - shown);
	return shown < v->nalarms ? r.h : taken;
}

static void
draw_events(struct canvas *c, struct rect r, const struct wall *w)
{
	static const char *const marks[] = { "  ", "! ", "!!" };
	static const enum style styles[] = { STYLE_FAINT, STYLE_WARN,
		STYLE_HIGH };
	const struct log_entry *e;

	for (int i = 0; i < r.h &&
	     (e = model_log(w->model, (size_t)i)) != NULL; i++) {
		char when[TEXT_MAX];

		text_when(when, e->wall_ms, w->wall_ms);
		canvas_printf(c, r.x + 1, r.y + i, r.w - 2, styles[e->level],
		    "%-8s %s %s", when, marks[e->level], e->text);
	}
}

/* The incident and the alarms. Events have the lines that those leave. */
static void
draw_news(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v)
{
	const struct incident *i = fates_first(w->alarms);
	char text[INCIDENT_TEXT];
	int y = 0;

	/* The headline and the first tile tell of that host's failure. */
	if (i != NULL && i != v->hosts[0].incident)
		y += draw_wrapped(c, (struct rect){ r.x + 1, r.y, r.w - 2,
		    r.h / 2 }, fates_style(i), incident_title(text, i, w->model));
	if (v->nloud == 0 && v->nalarms > 0 && y + 1 < r.h)
		canvas_printf(c, r.x + 1, r.y + y++, r.w - 2, STYLE_NORMAL,
		    "No new alarm; %zu %s acknowledged.", v->nalarms,
		    v->nalarms == 1 ? "is" : "are");
	/* The last event comes before the end of a long sentence. */
	y += draw_alarms(c, (struct rect){ r.x, r.y + y, r.w,
	    r.h - y - (r.h - y > (int)v->nalarms + 1) }, w, v);
	if (y < r.h - 1 && i == NULL)
		wall_busiest(c, (struct rect){ r.x, r.y + y++, r.w, 1 }, w);
	draw_events(c, (struct rect){ r.x, r.y + y, r.w, r.h - y }, w);
}

/* --- Tiles --------------------------------------------------------------------------- */

/* The host in a slot of the page, or NULL: the pinned ones come first. */
static const struct wall_host *
in_slot(const struct wall_view *v, const struct wall_grid *g, size_t page,
    size_t slot)
{
	size_t slots = (size_t)(g->columns * g->rows);
	size_t i = slot < g->pinned ? slot :
	    g->pinned + page * (slots - g->pinned) + (slot - g->pinned);

	return i < v->nhosts ? &v->hosts[i] : NULL;
}

static void
draw_tiles(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v, const struct wall_grid *g)
{
	for (int i = 0; i < g->columns * g->rows; i++) {
		const struct wall_host *h = in_slot(v, g, w->page, (size_t)i);
		struct rect at = { r.x + i % g->columns * g->w,
			r.y + i / g->columns * g->h, g->w, g->h };
		struct rect old;

		if (h == NULL)
			break;
		old = canvas_clip(c, at);
		wall_tile(c, at, w, h);
		c->clip = old;
	}
}

/* An alarm gives the reason. Returns what is left of the line. */
static struct rect
draw_ha(struct canvas *c, struct rect r, const struct model *m)
{
	char text[NOTICE_TEXT];
	enum ha_state state = notice_ha(text, m, CONF_NO_CLUSTER);
	int used;

	if (text[0] == '\0')
		return r;
	if (state <= HA_ARMED && pacemaker_may_have_lost_guard(m)) {
		state = HA_UNARMED;
		snprintf(text, sizeof text, "HA unknown");
	}
	text[strcspn(text, ":")] = '\0';
	used = 2 + canvas_text(c, r.x + 1, r.y, r.w - 2,
	    state <= HA_ARMED ? STYLE_STATUS : STYLE_WARN, text);
	return (struct rect){ r.x + used, r.y, r.w - used, r.h };
}

/* Returns what is left of the line. */
static struct rect
draw_gaps(struct canvas *c, struct rect r, unsigned gaps)
{
	int used;

	if (gaps == 0)
		return r;
	used = 2 + canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_WARN,
	    "%u unprotected", gaps);
	return (struct rect){ r.x + used, r.y, r.w - used, r.h };
}

static void
draw_footer(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v, size_t pages)
{
	static const char *const journal[] = {
		[ONLOOK_UNKNOWN] = "read-only",
		[ONLOOK_NONE] = "read-only, no journal",
		[ONLOOK_READ] = "read-only",
		[ONLOOK_BLIND] = "journal unreadable",
	};
	char age[TEXT_MAX];
	int used;

	canvas_fill(c, r, STYLE_STATUS, ' ');
	r = draw_ha(c, r, w->model);
	r = draw_gaps(c, r, v->unprotected);
	text_age(age, mono_diff_ms(w->now, v->newest));
	used = canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_STATUS,
	    "%c newest metrics %s old", wall_beat(w), age);
	if (pages > 1)
		canvas_printf(c, r.x + used + 4, r.y, r.w - used - 5,
		    STYLE_STATUS, "page %zu/%zu, the next in %llds",
		    w->page + 1, pages, (long long)(mono_diff_ms(w->turn,
		    w->now) + 999) / 1000);
	if (w->quit_hint != '\0' && (pages <= 1 || r.w >= 68))
		canvas_printf(c, r.x + r.w - 8, r.y, 7, STYLE_STATUS, "%c quits",
		    w->quit_hint);
	else if (r.w >= 76 || (w->w >= 76 && pages <= 1 && r.w >= 48))
		canvas_right(c, r.x, r.y, r.w - 1, STYLE_STATUS,
		    journal[w->journal]);
}

/* --- When there is nothing to show ----------------------------------------------------- */

/* Why each host says nothing, as far as there is room. */
static void
draw_reasons(struct canvas *c, struct rect r, const struct model *m,
    const struct wall_view *v)
{
	for (size_t i = 0; i < v->nhosts && (int)i < r.h; i++) {
		const struct host *h = v->hosts[i].host;
		const char *why = hostoff_is(m, h) ? "off" :
		    h->reason != NULL ? h->reason :
		    h->link == LINK_IDLE ? "not tried yet" :
		    h->link == LINK_CONNECTING ? "is connecting" :
		    "is connected, but sends no data";

		canvas_printf(c, r.x + 2, r.y + (int)i, r.w - 4, STYLE_WARN,
		    "%s: %s", h->name, why);
	}
}

static void
draw_silence(struct canvas *c, const struct wall *w, const struct wall_view *v)
{
	int64_t ms = mono_diff_ms(w->now, v->any ? v->newest : w->started);
	const char *word = v->any ? "NO DATA" : "WAITING";
	int scale = big_scale(word, c->w - 4, c->h / 3);
	char age[TEXT_MAX], clock[WALL_CLOCK];
	int y = 2;

	wall_clock(clock, w);
	canvas_fill(c, (struct rect){ 0, 0, c->w, 1 }, STYLE_HEADER_WARN, ' ');
	canvas_right(c, 0, 0, c->w - 1, STYLE_HEADER_WARN, clock);
	canvas_text(c, 1, 0, c->w - 14, STYLE_HEADER_WARN, v->any ?
	    "NO DATA: this screen is out of date" : "xendeck watch");
	if (scale > 0) {
		big_text(c, 2, y, scale, v->any ? STYLE_HIGH : STYLE_BUSY,
		    word);
		y += big_height(scale) + 1;
	}
	text_uptime(age, ms / 1000);
	canvas_printf(c, 2, y++, c->w - 4, v->any ? STYLE_ALARM : STYLE_NORMAL,
	    v->any ? "No host has reported for %s." :
	    "No host has answered yet; %s since the start.", age);
	if (v->any)
		canvas_text(c, 2, y++, c->w - 4, STYLE_NORMAL,
		    "The state of the VMs is unknown. Check this machine's "
		    "network.");
	y++;
	draw_reasons(c, (struct rect){ 0, y, c->w, c->h - y }, w->model, v);
	if (w->quit_hint != '\0')
		canvas_printf(c, c->w - 8, c->h - 1, 7, STYLE_STATUS, "%c quits",
		    w->quit_hint);
}

/* --- All of it --------------------------------------------------------------------------- */

enum { LEAST_W = 24, LEAST_H = 4 };

static void
draw_tiny(struct canvas *c, const struct wall *w, const struct wall_view *v)
{
	char clock[WALL_CLOCK];

	wall_clock(clock, w);
	canvas_printf(c, 0, 0, c->w, v->nloud > 0 ? STYLE_ALARM : STYLE_GOOD,
	    "%zu!! %u/%u", v->nloud, v->all.live, v->all.hosts);
	canvas_text(c, 0, 1, c->w, STYLE_NORMAL, clock);
}

void
wall_notify(struct wall *w, struct mono now, const char *first,
    const char *second)
{
	enum { NOTICE_MS = 6000 };

	snprintf(w->notice[0], sizeof w->notice[0], "%s", first);
	snprintf(w->notice[1], sizeof w->notice[1], "%s", second);
	w->notice_until = mono_add_ms(now, NOTICE_MS);
}

static void
draw_notice(struct canvas *c, const struct wall *w)
{
	int lines = w->notice[1][0] != '\0' ? 2 : 1;

	if (w->notice[0][0] == '\0' || mono_reached(w->notice_until, w->now))
		return;
	canvas_fill(c, (struct rect){ 0, c->h - lines, c->w, lines },
	    STYLE_HEADER_BUSY, ' ');
	for (int i = 0; i < lines; i++)
		canvas_text(c, 1, c->h - lines + i, c->w - 2, STYLE_HEADER_BUSY,
		    w->notice[i]);
}

void
wall_draw(const struct wall *w, struct canvas *c)
{
	struct wall_layout l;
	struct wall_view v;
	struct wall_grid g;

	c->ascii = w->ascii;
	canvas_clear(c);
	wall_look(&v, w);
	if (w->journal != ONLOOK_BLIND)
		v.unprotected = protection_count_gaps(w->model);
	wall_lay_out(&l, w);
	g = wall_grid(l.tiles, v.nhosts, count_bad(&v));
	if (c->w < LEAST_W || c->h < LEAST_H) {
		draw_tiny(c, w, &v);
	} else if (!v.any || mono_diff_ms(w->now, v.newest) >
	    silence_ms(w->model)) {
		draw_silence(c, w, &v);
	} else {
		wall_header(c, l.header, w, &v);
		wall_headline(c, l.headline, w, &v);
		draw_clusters(c, l.clusters, w, &v);
		draw_tiles(c, l.tiles, w, &v, &g);
		draw_news(c, l.news, w, &v);
		draw_footer(c, l.footer, w, &v, g.pages);
	}
	draw_notice(c, w);
	wall_view_free(&v);
}
