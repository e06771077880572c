/* The one thing that the wall says first, in letters that are read from across
 * the room. "ALL OK" needs every host to answer, no alarm of any age, room for
 * a failover, and no unprotected VM. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/protect/verdict.h"
#include "tui/table/fates.h"
#include "tui/wall/wall_int.h"
#include "tui/widgets/big.h"

struct headline {
	enum style style; /* GOOD, BUSY, WARN or ALARM */
	char text[OBS_NAME_MAX + 40];
	const char *brief; /* for a name that does not fit; or NULL */
	char detail[700];
	char loss[INCIDENT_TEXT]; /* only in the small line; or "" */
	char service[64];         /* whether the outage is over; or "" */
};

static void
count_fates(struct headline *h, const size_t fates[FATES])
{
	size_t down = fates[FATE_DOWN], up = fates[FATE_RUNNING];
	size_t due = fates[FATE_WAITING] + fates[FATE_STARTING];

	if (down > 0 && up > 0)
		snprintf(h->detail, sizeof h->detail,
		    "%zu VM%s down, %zu restarted", down + due,
		    words_plural(down + due), up);
	else if (down > 0)
		snprintf(h->detail, sizeof h->detail, "%zu VM%s down",
		    down + due, words_plural(down + due));
	else if (due > 0)
		snprintf(h->detail, sizeof h->detail,
		    "%zu of %zu VM%s restarted", up, up + due,
		    words_plural(up + due));
	else
		snprintf(h->detail, sizeof h->detail, "%zu VM%s restarted", up,
		    words_plural(up));
}

static void
tell_alarm(struct headline *h, const struct alarm *x, size_t nloud)
{
	h->style = x->level == NOTE_ALARM ? STYLE_ALARM : STYLE_WARN;
	h->brief = x->level == NOTE_ALARM ? alarm_word(x->kind) : "WARNING";
	if (x->level == NOTE_ALARM)
		snprintf(h->text, sizeof h->text, "%s %s", x->name, h->brief);
	else
		snprintf(h->text, sizeof h->text, "%zu warning%s", nloud,
		    words_plural(nloud));
	alarm_sentence(x, h->detail, sizeof h->detail);
}

/* Of the dead hosts that are calm, or of the others. False if there is none. */
static bool
tell_dead(struct headline *h, const struct wall_view *v, bool calm)
{
	size_t fates[FATES] = { 0 }, dead = 0, unsure = 0, hit = 0;
	char loss[INCIDENT_TEXT];
	const char *name = NULL;

	for (const struct wall_host *x = v->hosts; x < v->hosts + v->nhosts;
	     x++) {
		if (!x->dead)
			continue;
		dead++;
		if (x->incident != NULL &&
		    *fates_loss(loss, x->incident) != '\0')
			snprintf(h->loss, sizeof h->loss, "%s",
			    h->loss[0] == '\0' ? loss :
						 "Check for lost writes");
		if (x->calm == calm)
			name = x->host->name;
		if (x->incident == NULL)
			unsure += x->sum.unsure;
		for (size_t k = 0; x->incident != NULL && k < FATES; k++) {
			fates[k] += x->incident->fates[k];
			hit += x->incident->fates[k];
		}
	}
	if (name == NULL) {
		h->loss[0] = '\0';
		return false;
	}
	h->style = calm && fates[FATE_DOWN] == 0 ? STYLE_WARN : STYLE_ALARM;
	h->brief = dead == 1 ? "HOST DOWN" : "HOSTS DOWN";
	if (dead == 1)
		snprintf(h->text, sizeof h->text, "%s down", name);
	else
		snprintf(h->text, sizeof h->text, "%zu hosts down", dead);
	if (unsure > 0) /* those that are known to be down are too */
		unsure += hit - fates[FATE_RUNNING] - fates[FATE_STOPPED];
	if (unsure > 0)
		snprintf(h->detail, sizeof h->detail, "%zu VM%s unreachable",
		    unsure, words_plural(unsure));
	else if (hit > 0)
		count_fates(h, fates);
	return true;
}

static void
tell_incident(struct headline *h, const struct incident *i)
{
	static const char *const events[INCIDENT_KINDS] = {
		[INCIDENT_FAILURE] = "FAILED",
		[INCIDENT_REBOOT] = "REBOOTED",
		[INCIDENT_POWER_CUT] = "LOST POWER",
		[INCIDENT_CRASH] = "CRASHED",
		[INCIDENT_POOL] = "LOST A POOL",
		[INCIDENT_UPLINK] = "LOST ITS UPLINK",
		[INCIDENT_DISK] = "LOST A DISK",
	};
	const char *end = i->kind == INCIDENT_FAILURE && i->host == MODEL_NONE ?
	    "removed" :
	    "is back";
	char result[INCIDENT_TEXT];

	h->style = i->repaired ? STYLE_BUSY : STYLE_ALARM;
	h->brief = i->repaired ? "RECOVERED" : events[i->kind];
	snprintf(h->text, sizeof h->text, "%s %s", i->subject,
	    i->repaired ? end : h->brief);
	if (incident_spares_vms(i))
		utf8_clean(h->detail, sizeof h->detail, result,
		    strlen(incident_result(result, i)));
	else
		count_fates(h, i->fates);
	fates_loss(h->loss, i);
}

/* The first cluster that the console's top line reports as "no N+1"; or NULL.
 */
static const struct prospect_cluster *
find_tight_cluster(const struct wall *w)
{
	for (size_t i = 0; w->prospects != NULL && i < w->prospects->nclusters;
	     i++)
		if (prospect_cluster_warns(&w->prospects->clusters[i]))
			return &w->prospects->clusters[i];
	return NULL;
}

/* When no alarm is loud, and no host is dead. */
static void
tell_calm(struct headline *h, const struct wall *w, const struct wall_view *v)
{
	unsigned late = v->all.hosts - v->all.live - v->all.resting;
	const struct prospect_cluster *tight = find_tight_cluster(w);
	const char *text = "ALL OK";
	char word[PROSPECT_WORD];

	h->style = STYLE_WARN;
	if (late > 0) {
		text = "WAITING";
		snprintf(h->detail, sizeof h->detail, "no data from %u host%s",
		    late, words_plural(late));
	} else if (v->all.crashed > 0) {
		text = "VM CRASHED";
	} else if (w->journal == ONLOOK_BLIND) {
		text = "NO JOURNAL";
	} else if (v->nalarms > 0) {
		text = "NO NEW ALARM";
		h->style = STYLE_BUSY;
	} else if (tight != NULL) {
		prospect_cluster_word(word, sizeof word, tight);
		text = word;
		prospect_cluster_text(h->detail, sizeof h->detail, tight,
		    w->model);
	} else {
		text = v->unprotected > 0 ? "NO ALARM" : text;
		h->style = STYLE_GOOD;
	}
	snprintf(h->text, sizeof h->text, "%s", text);
	FOR_EACH_HOST (host, w->model)
		if (late == 0 && host_kept_empty(host))
			snprintf(h->detail, sizeof h->detail,
			    "%s in maintenance", host->name);
}

/* After a failover that has brought all of its VMs back. */
static void
tell_service(struct headline *h, const struct model *m,
    const struct wall_sum *all)
{
	unsigned due = all->running;
	char why[NOTICE_TEXT];

	FOR_EACH_VM (vm, m) {
		struct gap gap;

		if (vm_runs(vm))
			continue;
		verdict_run(&gap, m, vm);
		due += gap.level == GAP_IS_PROBLEM;
	}
	snprintf(h->service, sizeof h->service, "%u/%u VMs up%s", all->running,
	    due + all->unsure,
	    notice_ha(why, m, CONF_NO_CLUSTER) == HA_UNARMED ? ", no HA" : "");
}

static void
choose(struct headline *h, const struct wall *w, const struct wall_view *v)
{
	const struct incident *i = fates_first(w->alarms);
	const struct alarm *worst = v->nloud > 0 ? v->alarms[0] : NULL;

	snprintf(h->detail, sizeof h->detail, "%u VM%s up on %u host%s",
	    v->all.running, words_plural(v->all.running), v->all.live,
	    words_plural(v->all.live));
	/* Only two writers on one disk are worse than a dead host. */
	for (size_t k = 0; k < v->nloud; k++)
		if (v->alarms[k]->kind == ALARM_VM_TWICE) {
			tell_alarm(h, v->alarms[k], v->nloud);
			return;
		}
	if (tell_dead(h, v, false)) {
		if (i != NULL && !i->repaired &&
		    i->fates[FATE_RUNNING] == i->nvms)
			tell_service(h, w->model, &v->all);
		return;
	}
	if (i != NULL && !i->repaired) {
		tell_incident(h, i);
		return;
	}
	if ((worst == NULL || worst->level != NOTE_ALARM) &&
	    tell_dead(h, v, true))
		return;
	if (worst != NULL) {
		tell_alarm(h, worst, v->nloud);
		return;
	}
	tell_calm(h, w, v);
	if (i != NULL && h->style != STYLE_WARN)
		tell_incident(h, i);
}

/* As large as it fits, in the middle of r. False if it does not. */
static bool
draw_big(struct canvas *c, struct rect r, enum style style, const char *text)
{
	int scale = big_scale(text, r.w - 2, r.h);

	if (scale > 0)
		big_text(c, r.x + (r.w - big_width(text, scale)) / 2,
		    r.y + (r.h - big_height(scale) + 1) / 2, scale, style,
		    text);
	return scale > 0;
}

/* It adds the service if large letters have not told it, and it fits. */
static void
draw_small(struct canvas *c, struct rect r, enum style style,
    const struct headline *h, bool adds_service)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	int x;

	buf_printf(&line, "%s: %s", h->text, h->detail);
	if (h->loss[0] != '\0')
		buf_printf(&line, ". %s", h->loss);
	if (adds_service &&
	    utf8_columns(line.p) + 2 + utf8_columns(h->service) <= r.w)
		buf_printf(&line, ". %s", h->service);
	x = utf8_columns(line.p) < r.w ? (r.w - utf8_columns(line.p)) / 2 : 0;
	canvas_text(c, r.x + x, r.y, r.w - x, style, line.p);
	buf_free(&line);
}

void
wall_headline(struct canvas *c, struct rect r, const struct wall *w,
    const struct wall_view *v)
{
	enum { MARGIN_FROM = 10, BIG_DETAIL_FROM = 13 }; /* lines */
	struct headline h = { .brief = NULL };
	const struct rect small = { r.x, r.y + r.h - 1, r.w, 1 };
	const char *second;
	enum style below;
	bool has_service, has_second;
	int lines;

	choose(&h, w, v);
	for (char *s = h.text; *s != '\0'; s++)
		*s = (char)toupper((unsigned char)*s);
	if (h.style == STYLE_ALARM)
		canvas_fill(c, r, h.style, ' ');
	r.h -= r.h >= MARGIN_FROM ? 2 : 1;
	has_service = h.service[0] != '\0';
	second = has_service ? h.service : h.detail;
	lines = big_height(r.h / BIG_DETAIL_FROM);
	has_second =
	    r.h >= BIG_DETAIL_FROM && big_scale(second, r.w - 2, lines) > 0;
	below = has_service && has_second ? STYLE_WARN : h.style;
	if (has_second) {
		int y = r.y + r.h - lines;

		if (has_service) /* its VMs run again, so the red ends above */
			canvas_fill(c,
			    (struct rect){ r.x, y, r.w, small.y - y + 1 },
			    STYLE_NORMAL, ' ');
		draw_big(c, (struct rect){ r.x, y + has_service, r.w, lines },
		    h.style == STYLE_ALARM ? below : STYLE_NORMAL, second);
		r.h -= lines + 1;
	}
	draw_small(c, small, below, &h, has_service && !has_second);
	if (!draw_big(c, r, h.style, h.text) && h.brief != NULL)
		draw_big(c, r, h.style, h.brief);
}
