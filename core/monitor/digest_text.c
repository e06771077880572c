/* The words of the message about a cluster's state: the worst that is open,
 * what has changed, what else is open, and the one next step. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/str.h"
#include "core/monitor/digest.h"
#include "core/monitor/notify_text.h"

enum list { NEW, OVER, GONE, OPEN, KNOWN, UNCHECKED, LISTS };

struct draft {
	const struct escalation *e;
	struct arena *mem;
	size_t action;
	struct openlist lists[LISTS];
	struct buf stories, details;    /* of the incidents that are news */
	const struct episode *incident; /* the latest of these; or NULL */
	const struct episode *ended;    /* the worst; or NULL */
	bool kinds[ALARM_NKINDS];       /* that are repeated */
	bool severe, has_unlisted;
	size_t down[ALARM_NKINDS]; /* VMs */
};

/* An incident's report ends with a line for each VM. If they are many, they
 * come last, as a long message loses its end. */
static void
put_story(struct buf *out, struct draft *d, const char *story)
{
	enum { SHORT = 500 };
	const char *vms = strstr(story, "\n\n");

	if (vms == NULL || strlen(vms) < SHORT) {
		buf_printf(out, "%s\n", story);
		return;
	}
	buf_printf(out, "%.*s\n", (int)(vms - story), story);
	buf_printf(&d->details, "%s\n", vms + 1);
}

static void
add_incident(struct draft *d, const struct episode *p, const struct incident *i)
{
	struct buf story = BUF_INIT(BUF_UNLIMITED);

	incident_report(&story, i, d->e->alarms, d->e->model);
	buf_puts(&d->stories, "\n");
	put_story(&d->stories, d,
	    arena_strndup(d->mem, story.p, story.len - 1));
	if (d->incident == NULL || p->since_ms > d->incident->since_ms)
		d->incident = p;
	buf_free(&story);
}

/* Whether it goes on as another alarm, as a warning does that turns critical.
 */
static bool
has_successor(const struct escalation *e, const struct episode *p)
{
	for (size_t k = 0; k < e->n; k++)
		if (e->v[k]->now.is_open && e->v[k]->cluster == p->cluster &&
		    str_same(e->v[k]->subject, p->subject) &&
		    str_same(e->v[k]->detail, p->detail))
			return true;
	return false;
}

static void
add_ended(struct draft *d, const struct episode *p)
{
	struct openlist_row row = episode_row(p, d->mem);

	if (!p->has_recovered && has_successor(d->e, p))
		return;
	row.since_ms = 0;
	row.acked_by = NULL;
	openlist_add(&d->lists[p->has_recovered ? OVER : GONE], row);
	if (d->ended == NULL || (d->ended->has_recovered && !p->has_recovered))
		d->ended = p;
}

static void
add(struct draft *d, const struct episode *p, bool is_lead)
{
	const struct incident *i = episode_incident(d->e, p);
	bool is_news = p->actions[d->action].news != NEWS_NONE;
	enum list list = is_news ? NEW : OPEN;

	if (p->standing == STANDING_LOUD) {
		d->severe |= p->now.severe;
		d->down[p->kind] += alarm_down_vm(p->x) != NULL &&
		    p->now.urgency == URGENCY_ACT_NOW;
		d->kinds[p->kind] |= i == NULL && episode_repeats(d->e, p);
	}
	/* An incident's first message is an alarm, even if it is over. */
	d->severe |= i != NULL && p->actions[d->action].news == NEWS_NEW;
	d->has_unlisted |= p->open && p->standing <= STANDING_COMING;
	if (p->standing == STANDING_KNOWN)
		list = KNOWN;
	else if (p->standing == STANDING_UNCHECKED)
		list = UNCHECKED;
	if (is_lead)
		return;
	if (i != NULL && is_news)
		add_incident(d, p, i);
	else if (p->now.is_open)
		openlist_add(&d->lists[list], episode_row(p, d->mem));
	else if (is_news && p->standing == STANDING_ENDED)
		add_ended(d, p);
}

static void
put_lists(struct buf *out, struct draft *d, enum list first, enum list last)
{
	for (enum list k = first; k <= last; k++)
		openlist_finish(out, &d->lists[k], d->e->model);
}

/* The message about the leading alarm alone. An incident must not hide behind
 * an older problem. */
static struct notification
lead_with(struct draft *d, const struct conf_reaction *r,
    const struct episode *lead)
{
	struct notification n = episode_facts(d->e, lead, "alarm");
	struct buf title = BUF_INIT(BUF_UNLIMITED);
	size_t down = d->down[lead->kind];
	char text[INCIDENT_TEXT];

	episode_compose(&n, d->mem, d->e, r, lead, down > 1);
	n.level = d->severe || lead->now.severe ? "alarm" : "warning";
	if (down > 1)
		buf_printf(&title, "%zu VMs are down. ", down);
	if (lead->x == NULL) {
		buf_printf(&title, "Not checked again: %s",
		    notify_text_without_advice(d->mem, lead->text));
		n.body = lead->text;
		n.next = "xendeck status";
	} else {
		buf_puts(&title,
		    notify_text_without_advice(d->mem,
			n.title != NULL ? n.title : lead->text));
	}
	if (d->incident != NULL)
		buf_printf(&title, ". Also: %s",
		    incident_title(text, episode_incident(d->e, d->incident),
			d->e->model));
	n.title = arena_strdup(d->mem, title.p);
	buf_free(&title);
	return n;
}

/* The message if nothing is open. It has the facts of what has ended. */
static struct notification
all_clear(const struct draft *d, const struct conf_reaction *r,
    uint32_t cluster)
{
	const struct model *m = d->e->model;
	const struct episode *p = d->incident != NULL ? d->incident : d->ended;
	const char *name = model_conf(m)->clusters[cluster].name;
	struct notification n = { "recovery", "warning", "", name, name, "", "",
		"", "[recovery] nothing is open", model_wall_ms(m),
		.next = "" };

	if (p == NULL)
		return n;
	n = episode_facts(d->e, p, d->severe ? "alarm" : "recovery");
	if (p == d->ended && !p->has_recovered)
		n.event = "ended";
	episode_compose(&n, d->mem, d->e, r, p, false);
	if (p == d->incident &&
	    incident_remedy(episode_incident(d->e, p), m).id ==
		REMEDY_ACKNOWLEDGE) {
		char next[REMEDY_TEXT];

		snprintf(next, sizeof next,
		    "%s (That only takes the incident off the list of alarms)",
		    n.next);
		n.next = arena_strdup(d->mem, next);
	}
	return n;
}

struct notification
digest_compose(struct arena *mem, const struct escalation *e,
    const struct conf_reaction *r, uint32_t cluster, const struct episode *lead)
{
	struct draft d = { e, mem,
		(size_t)(r - model_conf(e->model)->reactions),
		{ { "New", .is_long = true }, { "Over", .is_long = true },
		    { "No longer watched, or changed", .is_long = true },
		    { "Also open", .is_long = true },
		    { "Acknowledged", .is_long = true },
		    { "Not checked again", .is_long = true } },
		BUF_INIT(BUF_UNLIMITED), .details = BUF_INIT(BUF_UNLIMITED) };
	bool is_news =
	    lead != NULL && lead->actions[d.action].news != NEWS_NONE;
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	struct notification n;

	buf_puts(&d.stories, "");
	buf_puts(&d.details, "");
	for (size_t k = 0; k < e->n; k++)
		if (e->v[k]->cluster == cluster)
			add(&d, e->v[k], e->v[k] == lead);
	n = lead != NULL ? lead_with(&d, r, lead) : all_clear(&d, r, cluster);
	if (is_news) {
		buf_puts(&body, "\n");
		put_story(&body, &d, n.body);
	}
	buf_puts(&body, d.stories.p);
	put_lists(&body, &d, NEW, GONE);
	if (lead != NULL && !is_news) {
		buf_puts(&body, "\nStill open: ");
		put_story(&body, &d, n.body);
	}
	put_lists(&body, &d, OPEN, UNCHECKED);
	if (lead == NULL && d.incident == NULL) {
		buf_printf(&body, "\nNothing %s.\n",
		    d.has_unlisted ? "else needs you now" : "is open");
		alarm_put_updates(&body, cluster, e->model);
	}
	buf_puts(&body, d.details.p);
	if (lead != NULL && lead->x != NULL)
		episode_put_outlook(&body, e, lead, d.kinds);
	n.body = arena_strndup(mem, body.p + 1, body.len - 2);
	n.is_state = true;
	buf_free(&body);
	buf_free(&d.stories);
	buf_free(&d.details);
	return n;
}
