/* One host as a tile: its name and how it is, how busy and full it is, how many
 * VMs run on it, and the worst thing about it. A tile that is larger tells the
 * same larger, then adds. Old figures are grey and say how old they are; colour
 * says nothing that a word does not say too. */
#include "core/model/hoststate.h"
#include "tui/wall/wall_int.h"

#include <stdio.h>
#include <string.h>

#include "core/base/words.h"
#include "core/model/poolfill.h"
#include "core/base/utf8.h"
#include "tui/table/fates.h"
#include "tui/table/tile.h"
#include "tui/widgets/big.h"
#include "tui/term/text.h"

/* Where the next line goes. */
struct pen {
	struct canvas *c;
	struct rect r; /* what is left of the tile */
	bool old;
};

static bool
line(struct pen *p, int h)
{
	if (p->r.h < h)
		return false;
	p->r.y += h;
	p->r.h -= h;
	return true;
}

/* --- Words ----------------------------------------------------------------------- */

/* With VMs on it, its silence is as bad as any. */
static bool
in_maintenance(const struct host *h)
{
	return host_kept_empty(h) && (h->health == HOST_LIVE || host_rests(h));
}

static void
state_text(char *out, size_t size, const struct wall *w,
    const struct wall_host *of, enum style *style)
{
	const struct host *h = of->host;
	struct mono fine = h->seen ? h->last : h->trouble_since;
	char age[TEXT_MAX] = "";

	if (h->health != HOST_LIVE && fine.ns != MONO_NEVER.ns)
		text_age(age, mono_diff_ms(w->now, fine));
	if (in_maintenance(h)) {
		*style = STYLE_BUSY;
		snprintf(out, size, "maintenance%s%s", age[0] != '\0' ? " " :
		    "", age);
		return;
	}
	*style = of->calm ? STYLE_STALE : STYLE_ALARM;
	if (hostoff_is(w->model, h)) {
		snprintf(out, size, "OFF %s", age);
		return;
	}
	switch (of->dead ? HOST_DOWN : h->health) {
	case HOST_LIVE:
		*style = STYLE_GOOD;
		snprintf(out, size, "live");
		return;
	case HOST_WAITING:
		*style = STYLE_BUSY;
		snprintf(out, size, "waiting");
		return;
	case HOST_STALE:
		*style = of->calm ? STYLE_STALE : STYLE_WARN;
		snprintf(out, size, "stale %s", age);
		return;
	case HOST_DOWN:
		snprintf(out, size, "DOWN %s", age);
		return;
	case HOST_REFUSED:
		snprintf(out, size, "REFUSED");
		return;
	}
}

static void
vms_text(char *out, size_t size, const struct wall_sum *s)
{
	size_t n = (size_t)snprintf(out, size, "%u VM%s", s->running,
	    words_plural(s->running));

	if (s->unsure > 0 && n < size)
		n += (size_t)snprintf(out + n, size - n, " +%u?", s->unsure);
	if (s->crashed > 0 && n < size)
		snprintf(out + n, size - n, ", %u CRASHED", s->crashed);
}

/* What its death would do, where that is anything, and hosts are to be able to
 * die. Returns whether it stands beside the `used` columns; without room there,
 * it takes a line of its own. */
static bool
draw_prospect(struct pen *p, const struct wall *w, const struct host *h,
    int used)
{
	const struct outlook *o;
	char text[64];
	bool fits;

	if (w->prospects == NULL || p->old || w->prospects->hosts[h->id].passing ||
	    w->prospects->clusters[h->cluster].failures == 0)
		return false;
	o = &w->prospects->hosts[h->id].out;
	if (!w->prospects->hosts[h->id].known || o->lost + o->wait == 0)
		return false;
	snprintf(text, sizeof text, o->lost == 0 ? "%u would wait" :
	    "%u would stay down", o->lost > 0 ? o->lost : o->wait);
	fits = utf8_columns(text) + used + 2 <= p->r.w;
	if (!fits && p->r.h <= 2)
		return false;
	canvas_right(p->c, p->r.x, p->r.y, p->r.w, o->lost > 0 ? STYLE_WARN :
	    STYLE_FAINT, text);
	if (!fits)
		line(p, 1);
	return fits;
}

/* What is worst about it, shortly: the tile tells the host's name already. */
static bool
worst_text(char *out, size_t size, const struct wall *w,
    const struct wall_host *h, enum style *style)
{
	const struct alarm *x = h->alarm;
	char known[WALL_KNOWN];

	if (x == NULL && in_maintenance(h->host)) {
		*style = STYLE_FAINT;
		snprintf(out, size, "by %s%s%s", h->host->kept_by,
		    h->host->kept_why != NULL ? ": " : "",
		    h->host->kept_why != NULL ? h->host->kept_why : "");
		return true;
	}
	if (x != NULL && !alarm_is_loud(x)) {
		*style = STYLE_FAINT;
		wall_known(known, x);
		snprintf(out, size, "%s: %s%s%s", known, alarm_word(x->kind),
		    x->vm != MODEL_NONE ? " " : "",
		    x->vm != MODEL_NONE ? x->name : "");
		return true;
	}
	if (x == NULL) {
		const char *why = h->host->health == HOST_LIVE ? NULL :
		    hoststate_reason(w->model, h->host);

		*style = STYLE_WARN;
		if (why != NULL)
			snprintf(out, size, "%s", why);
		return why != NULL;
	}
	*style = x->level == NOTE_ALARM ? STYLE_ALARM : STYLE_WARN;
	if (x->vm != MODEL_NONE)
		snprintf(out, size, "%s %s %s", x->level == NOTE_ALARM ? "!!" :
		    "!", alarm_word(x->kind), x->name);
	else if (alarm_has_percent(x->kind))
		snprintf(out, size, "! %s %d%%, limit %d%%",
		    alarm_word(x->kind), (int)(x->last / 10),
		    (int)(x->limit / 10));
	else
		snprintf(out, size, "%s %s%s%s",
		    x->level == NOTE_ALARM ? "!!" : "!", alarm_word(x->kind),
		    x->why != NULL ? ": " : "", x->why != NULL ? x->why : "");
	return true;
}

/* --- Lines ------------------------------------------------------------------------ */

/* The frame, with the name and the state. */
static void
draw_frame(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_host *h)
{
	enum style style, name = STYLE_HOST;
	char state[64];
	int sw, x = r.x + 1;

	state_text(state, sizeof state, w, h, &style);
	sw = utf8_columns(state) + 2;
	canvas_box(c, r, h->rank >= 4 ? STYLE_HIGH : h->rank == 3 || h->dead ?
	    STYLE_WARN : STYLE_RULE, NULL);
	if (h->dead)
		style = name = h->calm ? STYLE_WARN : STYLE_HIGH;
	x += canvas_printf(c, x, r.y, r.w - sw - 2, name, " %s", h->host->name);
	canvas_printf(c, x, r.y, sw, style, " %s ", state);
}

/* Its name and how busy it is, for those far away. */
static void
draw_big(struct pen *p, const struct wall *w, const struct wall_host *of)
{
	const struct host *h = of->host;
	int scale = p->r.h >= 36 && p->r.w >= 130 ? 2 : 1;
	char word[16] = "";

	if (of->dead && notice_is_down(w->model, h))
		snprintf(word, sizeof word, "OFF");
	else if (!p->old && of->sum.cpus > 0)
		snprintf(word, sizeof word, "%d%%",
		    (int)(of->sum.cpu_pm / of->sum.cpus + 5) / 10);
	if (p->r.h < 17 || big_scale(h->name, p->r.w - big_width(" 100%", scale),
	    p->r.h) < scale)
		return;
	big_text(p->c, p->r.x, p->r.y, scale, p->old ? STYLE_STALE : STYLE_HOST,
	    h->name);
	big_text(p->c, p->r.x + big_width(h->name, scale) + 4 * scale, p->r.y,
	    scale, !of->dead ? STYLE_CPU : of->calm ? STYLE_WARN : STYLE_HIGH, word);
	line(p, big_height(scale) + 1);
}

/* In as many lines as it takes, up to h. */
static void
draw_wrapped(struct pen *p, int h, unsigned style, const char *text)
{
	const char *s = text;

	for (int i = 0; i < h && *s != '\0' && p->r.h > 0; i++) {
		size_t n = strlen(s), fit = 0, at = 0, step, brk = 0;
		uint32_t cp;
		int used = 0;

		while ((step = utf8_decode(&cp, s + at, n - at)) != 0) {
			int k = utf8_width(cp);

			if (used + (k > 0 ? k : 0) > p->r.w)
				break;
			used += k > 0 ? k : 0;
			at += step;
			if (s[at] == ' ' || s[at] == '\0')
				brk = at;
		}
		fit = s[at] == '\0' ? at : brk > 0 ? brk : at;
		if (fit == 0)
			return;
		if (i + 1 == h || p->r.h == 1)
			canvas_text(p->c, p->r.x, p->r.y, p->r.w, style, s);
		else
			canvas_printf(p->c, p->r.x, p->r.y, p->r.w, style,
			    "%.*s", (int)fit, s);
		s += fit;
		s += strspn(s, " ");
		line(p, 1);
	}
}

/* In the lower edge of the frame. */
static void
draw_facts(struct canvas *c, struct rect r, const struct wall *w,
    const struct host *h)
{
	const struct obs_host *o = &h->facts;
	char up[TEXT_MAX], load[32] = "-";

	if (r.w < 42 || h->health != HOST_LIVE)
		return;
	text_uptime(up, o->uptime_s);
	if (o->load_pm >= 0)
		snprintf(load, sizeof load, "%d.%02d", o->load_pm / 1000,
		    o->load_pm % 1000 / 10);
	canvas_printf(c, r.x + 1, r.y + r.h - 1, r.w - 2, STYLE_FAINT,
	    " up %s  dom0 load %s  %s ", up, load,
	    model_conf(w->model)->clusters[h->cluster].name);
}

/* Where its VMs went: counted, and then each. */
static void
draw_fates(struct pen *p, const struct wall *w, const struct incident *i)
{
	enum { LIST_W = 32 };
	struct checklist l = { .n = 0 };
	char text[INCIDENT_TEXT];
	struct doc d;

	if (p->r.w < LIST_W || (int)i->nvms > p->r.h)
		draw_wrapped(p, 4, STYLE_NORMAL, fates_places(text, i, w->model));
	if (p->r.w < LIST_W || p->r.h < 2)
		return;
	fates_list(&l, i, w->model);
	doc_init(&d, p->r.w + 2, p->c->ascii);
	checklist_put(&d, &l, p->r.h);
	canvas_blit(p->c, (struct rect){ p->r.x - 1, p->r.y, d.c.w, d.y }, &d.c, 0);
	line(p, d.y);
	doc_free(&d);
	checklist_free(&l);
}

static void
draw_moment(struct pen *p, const struct wall *w, int64_t ms, const char *text)
{
	char when[TEXT_MAX];

	text_when(when, ms, w->wall_ms);
	canvas_printf(p->c, p->r.x, p->r.y, p->r.w, STYLE_NORMAL, "%s  %s", when,
	    text);
	line(p, 1);
}

static void
draw_timeline(struct pen *p, const struct wall *w, const struct incident *i)
{
	int64_t last_ms = i->found_ms;

	if (p->r.h < 4 || p->r.w < 32)
		return;
	line(p, 1);
	draw_moment(p, w, i->failed_ms, "last sign of life");
	draw_moment(p, w, i->found_ms, i->confirmed ? "confirmed to be off" :
	    "fenced: verified off");
	for (size_t k = 0; k < i->nvms; k++)
		if (i->vms[k].since_ms > last_ms)
			last_ms = i->vms[k].since_ms;
	if (i->fates[FATE_RUNNING] == i->nvms)
		draw_moment(p, w, last_ms, "last VM began to boot");
}

/* It has no meters, which would look alive, and its last graphs are grey. */
static void
draw_dead(struct pen *p, const struct wall *w, const struct wall_host *h)
{
	enum style style;
	char text[600];

	if (h->incident != NULL) {
		draw_fates(p, w, h->incident);
		draw_timeline(p, w, h->incident);
	} else {
		snprintf(text, sizeof text, "%u VM%s unreachable", h->sum.unsure,
		    words_plural(h->sum.unsure));
		if (h->sum.unsure > 0)
			draw_wrapped(p, 1, STYLE_NORMAL, text);
		if (worst_text(text, sizeof text, w, h, &style))
			draw_wrapped(p, 2, STYLE_FAINT, text);
		if (p->r.h > 0)
			line(p, wall_vms(p->c, p->r, w, h));
	}
	if (p->r.h >= 4 && h->host->cpu.n > 0)
		wall_graphs(p->c, p->r, w, h->host);
}

static void
draw_figures(struct pen *p, const struct wall *w, const struct wall_host *h)
{
	struct rect meters = p->r;
	struct poolfill pool;
	char text[100];
	bool warns;

	meters.h = p->r.h > TILE_METERS &&
	    poolfill_of(&pool, w->model, h->host->id) ? TILE_METERS : TILE_POOL;
	if (line(p, meters.h))
		tile_meters(p->c, meters, w->model, h->host);
	/* Where one line is left, what is wrong says more. */
	if (p->r.h <= (h->alarm != NULL))
		return;
	vms_text(text, sizeof text, &h->sum);
	warns = draw_prospect(p, w, h->host, utf8_columns(text));
	/* The title of a list of VMs counts them too. */
	if (p->r.h < 6 || h->nvms == 0 || h->sum.running != h->nvms ||
	    h->sum.crashed > 0)
		draw_wrapped(p, 1, p->old ? STYLE_STALE : STYLE_NORMAL, text);
	else if (warns || p->r.h > 12)
		line(p, 1);
}

void
wall_tile(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_host *h)
{
	struct pen p = { c, { r.x + 2, r.y + 1, r.w - 4, r.h - 2 },
		h->host->health != HOST_LIVE };
	enum style style;
	char text[600];

	draw_frame(c, r, w, h);
	draw_facts(c, r, w, h->host);
	draw_big(&p, w, h);
	if (h->dead) {
		draw_dead(&p, w, h);
		return;
	}
	if (h->host->seen)
		draw_figures(&p, w, h);
	if (worst_text(text, sizeof text, w, h, &style))
		draw_wrapped(&p, p.r.h > 6 ? 3 : 1, style, text);
	if (!h->host->seen)
		return;
	r = p.r;
	r.h -= r.h / 3;
	if (r.h > 1)
		line(&p, wall_vms(c, r, w, h));
	wall_graphs(c, p.r, w, h->host);
}
