/* The words of a notification, and whether one that has waited is still true.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/mem.h"
#include "core/monitor/episode.h"

/* A filter may let an alarm pass, but not the one that it follows from. */
enum audience
episode_audience(const struct conf_reaction *r)
{
	if (r->type <= REACT_BALANCE || r->messages == MESSAGES_ALARM ||
	    r->alarms != NULL || r->match != NULL || r->checks != NULL)
		return AUDIENCE_ALARMS;
	return r->type == REACT_SCRIPT && r->messages == MESSAGES_AUTO ?
	    AUDIENCE_ALARMS :
	    AUDIENCE_INCIDENTS;
}

const struct incident *
episode_incident(const struct escalation *e, const struct episode *p)
{
	if (p->kind != ALARM_INCIDENT)
		return NULL;
	return incidents_find(alarms_incidents(e->alarms), p->cluster,
	    p->detail);
}

struct notification
episode_facts(const struct escalation *e, const struct episode *p,
    const char *event)
{
	return (struct notification){ event, p->severe ? "alarm" : "warning",
		alarm_kind_name(p->kind),
		model_conf(e->model)->clusters[p->cluster].name, p->subject,
		p->host, p->kind == ALARM_SERVICE ? p->detail : "",
		p->kind == ALARM_SERVICE ? "" : p->detail, "",
		.wall_ms = model_wall_ms(e->model) };
}

/* Returns the text's first clause, if a later one names a command. */
static const char *
without_advice(struct arena *mem, const char *text)
{
	const char *command = strstr(text, "xendeck ");

	for (const char *s = text; command != NULL && s < command; s++)
		if ((*s == ';' || *s == '.') && s[1] == ' ')
			return arena_strndup(mem, text, (size_t)(s - text));
	return text;
}

/* Only guard's host records an acknowledgement. kinds: of the other alarms that
 * the message stands for. */
static void
put_outlook(struct buf *body, enum urgency urgency, const struct escalation *e,
    const struct episode *p, const struct alarm *x,
    const bool kinds[ALARM_NKINDS])
{
	struct remedy stop = { REMEDY_ACKNOWLEDGE,
		.item = x->kind == ALARM_INCIDENT ? x->name :
						    alarm_kind_name(x->kind) };
	char command[REMEDY_TEXT];

	if (urgency == URGENCY_STAND_BY) {
		buf_puts(body,
		    "\nGuard is working on it. Another message follows if it "
		    "needs you.\n");
		return;
	}
	if (!episode_repeats(e, p, x) ||
	    remedy_lacks_guard(e->model, x->cluster))
		return;
	buf_printf(body, "\nTo stop reminders%s: xendeck %s\n",
	    x->kind == ALARM_INCIDENT ?
		"" :
		", and all actions for alarms of this kind",
	    remedy_command(command, &stop, e->model));
	for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++) {
		stop.item = alarm_kind_name(k);
		if (kinds[k] && k != x->kind)
			buf_printf(body, "And for the others: xendeck %s\n",
			    remedy_command(command, &stop, e->model));
	}
}

/* Appends the other alarms of a reminder, and returns their number. */
static size_t
put_bundle(struct buf *body, struct arena *mem, const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p)
{
	enum { NAMED = 30 };
	size_t n = 0;

	for (size_t k = 0; p->bundle != 0 && k < e->n; k++) {
		const struct episode *q = e->v[k];

		if (q == p || q->bundle != p->bundle ||
		    episode_reminds(e, r, q) == NULL)
			continue;
		if (n++ == 0)
			buf_puts(body,
			    "\nAlso still active, as xendeck alarms shows:\n");
		if (n <= NAMED)
			buf_printf(body, "- %s\n",
			    without_advice(mem, q->text));
	}
	if (n > NAMED)
		buf_printf(body, "- and %zu more\n", n - NAMED);
	return n;
}

/* Puts the consequence of a host's long absence before its title. */
static void
lead_with_loss(struct buf *title, struct arena *mem, const struct escalation *e,
    const struct episode *p)
{
	const char *rest = arena_strdup(mem, title->p);

	buf_clear(title);
	episode_loss_lead(title, e, p);
	buf_printf(title, ". %s", rest);
}

/* Sets its urgency, title, body and next step. */
static void
add_words(struct notification *n, struct arena *mem, const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p,
    const struct alarm *x)
{
	const struct model *m = e->model;
	const struct incident *i = episode_incident(e, p);
	const struct host *lost = x != NULL ? alarm_lost_host(x, m) : NULL;
	struct buf title = BUF_INIT(BUF_UNLIMITED),
		   body = BUF_INIT(BUF_UNLIMITED);
	struct remedy remedy = { .id = REMEDY_NONE };
	bool is_bundled = x != NULL && episode_is_bundled(r, p);
	bool kinds[ALARM_NKINDS] = { false };
	char text[REMEDY_TEXT];

	n->urgency = x != NULL ? urgency_of(e->alarms, x, m) : URGENCY_NONE;
	if (i != NULL) {
		buf_puts(&title, incident_title(text, i, m));
		incident_report(&body, i, e->alarms, m);
		remedy = incident_remedy(i, m);
	} else if (is_bundled) {
		episode_loss_title(&title, e, p);
		episode_loss_body(&body, kinds, e, p);
		remedy = alarm_remedy(e->alarms, x, m);
	} else if (x != NULL) {
		buf_printf(&body, "%s\n", p->text);
		remedy = alarm_remedy(e->alarms, x, m);
	} else if (p->sent != NULL && strcmp(n->event, "recovery") == 0) {
		buf_printf(&body,
		    "This alarm is over, and needs no action:\n%s\n%s",
		    without_advice(mem, p->sent),
		    p->ends_others ? "So are the others like it.\n" : "");
	}
	if (lost != NULL) {
		episode_host_title(&title, lost, &remedy, m);
		episode_host_body(&body, lost, &remedy, e);
	}
	if (n->urgency == URGENCY_TODAY && title.len > 0 && !is_bundled)
		lead_with_loss(&title, mem, e, p);
	if (x != NULL && episode_gets_reminders(r)) {
		size_t others =
		    is_bundled ? 0 : put_bundle(&body, mem, e, r, p);

		if (others > 0) {
			const char *first = title.len > 0 ?
			    arena_strdup(mem, title.p) :
			    without_advice(mem, p->text);

			if (remedy.id == REMEDY_START)
				remedy.id = REMEDY_START_ALL;
			buf_clear(&title);
			buf_printf(&title,
			    "%zu alarms still need you, such as: %s",
			    others + 1, first);
		}
		put_outlook(&body, n->urgency, e, p, x, kinds);
		if (n->urgency == URGENCY_STAND_BY)
			remedy.id = REMEDY_NONE;
	}
	n->title = arena_strdup(mem, title.p);
	n->body =
	    body.len > 0 ? arena_strndup(mem, body.p, body.len - 1) : NULL;
	n->next = arena_strdup(mem, remedy_text(text, &remedy, "xendeck ", m));
	buf_free(&title);
	buf_free(&body);
}

bool
episode_is_sibling(const struct episode *p, const struct episode *q)
{
	return p != q && p->kind == ALARM_PROTECTION && q->kind == p->kind &&
	    q->cluster == p->cluster && q->open &&
	    llabs(q->since_ms - p->since_ms) < EPISODE_TOGETHER_MS;
}

static void
add_siblings(struct notification *n, struct arena *mem,
    const struct escalation *e, const struct episode *p)
{
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	size_t count = 1;
	char title[64];

	buf_printf(&body, "%s.", p->text);
	for (size_t k = 0; k < e->n; k++)
		if (episode_is_sibling(p, e->v[k])) {
			buf_printf(&body, "\n%s.", e->v[k]->text);
			count++;
		}
	if (count > 1) {
		snprintf(title, sizeof title, "%zu VMs have lost protection",
		    count);
		n->title = arena_strdup(mem, title);
		n->body = arena_strdup(mem, body.p);
	}
	buf_free(&body);
}

/* A script that reads only the text still learns which VMs it is about. */
static void
put_names(struct buf *out, const struct incident *i)
{
	enum { NAMES = 8 };

	for (size_t k = 0; i->nvms > 1 && k < i->nvms && k < NAMES; k++)
		buf_printf(out, "%s%.64s", k == 0 ? ". It hit " : ", ",
		    i->vms[k].name);
	if (i->nvms > NAMES)
		buf_printf(out, " and %zu more", i->nvms - NAMES);
}

/* Sets all its texts, as things are now. */
static void
compose(struct notification *n, struct arena *mem, const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p,
    const struct alarm *x)
{
	const struct incident *i = episode_incident(e, p);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	add_words(n, mem, e, r, p, x);
	if (x != NULL && episode_audience(r) == AUDIENCE_INCIDENTS &&
	    !episode_is_for_people(r))
		add_siblings(n, mem, e, p);
	buf_printf(&text, "[%s] ",
	    strcmp(n->event, "alarm") == 0 ? n->level : n->event);
	if (i != NULL) {
		buf_puts(&text, n->title);
		put_names(&text, i);
	} else if (x != NULL) {
		buf_puts(&text, p->text);
	} else {
		buf_printf(&text, "was: %s",
		    r->type == REACT_MAIL ? without_advice(mem, p->sent) :
					    p->sent);
	}
	n->text = arena_strdup(mem, text.p);
	buf_free(&text);
}

void
episode_note_sent(const struct escalation *e, const struct conf_reaction *r,
    struct episode *p, const struct alarm *x)
{
	x_replace(&p->sent, p->text);
	if (x != NULL && episode_audience(r) == AUDIENCE_INCIDENTS)
		p->told_boot_wait =
		    episode_host_is_awaited(alarm_lost_host(x, e->model),
			e->model);
	if (episode_gets_reminders(r) ||
	    (p->told_ms == 0 && episode_is_mail_or_webhook(r)))
		episode_note_told(e, p, x);
	if (r->type == REACT_SCRIPT)
		p->ended_for_scripts = false;
	p->unshared = true;
}

/* A script knows a VM's gaps of one kind as one alarm, which has no item. */
void
episode_react(const struct escalation *e, const struct conf_reaction *r,
    struct episode *p, const char *event, const struct alarm *x)
{
	struct notification n = episode_facts(e, p, event);
	struct arena mem = { NULL };

	if (p->sent == NULL)
		x_replace(&p->sent, p->text);
	compose(&n, &mem, e, r, p, x);
	if (x != NULL)
		episode_note_sent(e, r, p, x);
	if (r->type == REACT_SCRIPT && p->is_gap)
		n.item = "";
	p->unshared = true;
	e->react(e->history.arg, r, &n, x);
	arena_free(&mem);
}

/* --- A message that has waited --- */

static void
put_in_past(struct notification *n, struct arena *mem,
    const struct conf_reaction *r)
{
	const char *text = without_advice(mem, n->text);
	const char *tag_end = strstr(text, "] ");
	char *title = x_asprintf("Late, and no longer active: %s",
	    tag_end != NULL ? tag_end + 2 : text);

	if (r->type == REACT_MAIL)
		n->text = text;
	n->title = n->body = arena_strdup(mem, title);
	n->next = "";
	n->urgency = URGENCY_NO_HURRY;
	x_free(title);
}

/* Whether a newer mail tells the story: that of an incident, or of a relapse. A
 * program gets every event, as it may pair them. */
static bool
is_superseded(const struct notification *n, const struct conf_reaction *r,
    const struct incident *i, const struct alarm *x)
{
	if (r->type != REACT_MAIL || x == NULL)
		return false;
	if (strcmp(n->event, "alarm") != 0)
		return i == NULL || i->over_ms == 0;
	return x->cause == CAUSE_INCIDENT &&
	    episode_audience(r) == AUDIENCE_INCIDENTS;
}

enum outbox_truth
escalation_review(struct escalation *e, const struct conf_reaction *r,
    struct notification *n, struct arena *mem)
{
	enum alarm_kind kind = alarm_kind_named(n->kind, strlen(n->kind));
	bool raises = strcmp(n->event, "alarm") == 0;
	bool is_recalled = n->next == NULL; /* the history has only its facts */
	const char *event_text = n->text;
	const struct episode *p;
	const struct incident *i;
	const struct alarm *x;

	if (is_recalled && n->wall_ms < e->handover_ms)
		return OUTBOX_OUTDATED;
	if (kind == ALARM_NKINDS)
		return OUTBOX_TRUE;
	p = episode_obtain(e, kind,
	    conf_find_cluster(model_conf(e->model), n->cluster), n->subject,
	    kind == ALARM_SERVICE ? n->check : n->item);
	i = episode_incident(e, p);
	x = p->alarm != 0 ? alarms_find(e->alarms, p->alarm) : NULL;
	if (is_superseded(n, r, i, x))
		return OUTBOX_OUTDATED;
	if (raises && p->open && (x == NULL || !x->on) &&
	    episode_audience(r) == AUDIENCE_INCIDENTS)
		return OUTBOX_UNSURE;
	if (raises && x != NULL && !x->on && r->type == REACT_MAIL)
		return OUTBOX_UNSURE;
	if (i != NULL || (raises && x != NULL))
		compose(n, mem, e, r, p, raises ? x : NULL);
	else if (raises && !p->open)
		put_in_past(n, mem, r);
	if (r->type != REACT_MAIL)
		n->text = event_text;
	return OUTBOX_TRUE;
}
