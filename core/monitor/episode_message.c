/* The words of a notification, and whether one that has waited is still true.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/mem.h"
#include "core/monitor/digest.h"
#include "core/monitor/notify_text.h"
#include "core/protect/remedy_fence.h"
#include "core/protect/verdict.h"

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

static const char *
last_text(const struct episode *p)
{
	return p->sent != NULL ? p->sent : p->text;
}

struct openlist_row
episode_row(const struct episode *p, struct arena *mem)
{
	return (struct openlist_row){ notify_text_without_advice(mem, p->text),
		p->subject, p->shape, p->since_ms,
		.acked_by = p->ack_ms != 0 ? p->acked_by : NULL };
}

/* Only guard's host records an acknowledgement. */
void
episode_put_outlook(struct buf *body, const struct escalation *e,
    const struct episode *p, const bool kinds[ALARM_NKINDS])
{
	const struct alarm *x = p->x;
	struct remedy stop = { REMEDY_ACKNOWLEDGE,
		.item = x->kind == ALARM_INCIDENT ? x->name :
						    alarm_kind_name(x->kind) };
	char command[REMEDY_TEXT];

	if (p->urgency == URGENCY_STAND_BY) {
		buf_puts(body,
		    "\nGuard is working on it. Another message follows if it "
		    "needs you.\n");
		return;
	}
	if (!episode_repeats(e, p) || remedy_lacks_guard(e->model, x->cluster))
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

/* Whether a watched VM should run, and does not. */
static bool
has_down_vm(const struct model *m, uint32_t cluster)
{
	FOR_EACH_VM (vm, m)
		if (vm->cluster == cluster &&
		    (vm->conf == NULL || vm->conf->watch != TRI_NO) &&
		    (!vm_runs(vm) || model_vm_stale(m, vm)) &&
		    verdict_should_run(m, vm))
			return true;
	return false;
}

/* Sets its urgency, title, body and next step. x is NULL for an end. */
static void
add_words(struct notification *n, struct arena *mem, const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p,
    const struct alarm *x, bool starts_all)
{
	const struct model *m = e->model;
	const struct incident *i = episode_incident(e, p);
	const struct host *lost = x != NULL ? alarm_lost_host(x, m) : NULL;
	struct buf title = BUF_INIT(BUF_UNLIMITED),
		   body = BUF_INIT(BUF_UNLIMITED);
	struct remedy remedy = { .id = REMEDY_NONE };
	char text[REMEDY_TEXT];

	n->urgency = x != NULL ? urgency_of(e->alarms, x, m) : URGENCY_NONE;
	/* Its reader would take that for the state of the cluster. */
	if (n->urgency == URGENCY_NO_HURRY && has_down_vm(m, p->cluster))
		n->urgency = URGENCY_NONE;
	if (i != NULL) {
		buf_puts(&title, incident_title(text, i, m));
		incident_report(&body, i, e->alarms, m);
		remedy = remedy_fence_first(m, incident_remedy(i, m));
	} else if (x != NULL) {
		buf_printf(&body, "%s\n", p->text);
		remedy = alarm_remedy(e->alarms, x, m);
	} else if (strcmp(n->event, "recovery") == 0) {
		buf_printf(&body,
		    "This alarm is over, and needs no action:\n%s\n",
		    notify_text_without_advice(mem, last_text(p)));
	}
	if (lost != NULL) {
		episode_host_title(&title, lost, &remedy, m);
		episode_host_body(&body, lost, &remedy, e);
	}
	if (x != NULL &&
	    (title.len > 0 ? n->urgency == URGENCY_TODAY :
			     episode_is_bundled(r, p))) {
		const char *cause = arena_strdup(mem, title.p);

		buf_clear(&title);
		episode_loss_title(&title, e, p, cause);
	}
	if (remedy.id == REMEDY_START && starts_all)
		remedy.id = REMEDY_START_ALL;
	if (n->urgency == URGENCY_STAND_BY && episode_gets_reminders(r))
		remedy.id = REMEDY_NONE;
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

void
episode_compose(struct notification *n, struct arena *mem,
    const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p, bool starts_all)
{
	bool raises = strcmp(n->event, "alarm") == 0;
	const struct alarm *x = raises ? p->x : NULL;
	const struct incident *i = episode_incident(e, p);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	add_words(n, mem, e, r, p, x, starts_all);
	if (x != NULL && episode_audience(r) == AUDIENCE_INCIDENTS &&
	    !episode_is_for_people(r))
		add_siblings(n, mem, e, p);
	buf_printf(&text, "[%s] ", raises ? n->level : n->event);
	if (i != NULL) {
		buf_puts(&text, n->title);
		put_names(&text, i);
	} else if (raises) {
		buf_puts(&text, p->text);
	} else {
		buf_printf(&text, "was: %s",
		    r->type == REACT_MAIL ?
			notify_text_without_advice(mem, last_text(p)) :
			last_text(p));
	}
	n->text = arena_strdup(mem, text.p);
	buf_free(&text);
}

/* The message about one alarm. A person's may stand for others too. */
static void
compose(struct notification *n, struct arena *mem, const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p, bool is_reminder)
{
	struct openlist others = { "Also open", .is_long = true };
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	bool kinds[ALARM_NKINDS] = { false };
	size_t count = 1;

	episode_compose(n, mem, e, r, p, is_reminder);
	if (p->x == NULL || strcmp(n->event, "alarm") != 0)
		return;
	for (size_t k = 0;
	     (is_reminder || episode_is_bundled(r, p)) && k < e->n; k++) {
		const struct episode *q = e->v[k];

		if (q == p || q->cluster != p->cluster ||
		    !episode_concerns(e, r, q) || !episode_repeats(e, q))
			continue;
		openlist_add(&others, episode_row(q, mem));
		kinds[q->kind] = q->kind != ALARM_INCIDENT;
		count++;
	}
	if (count > 1 && !episode_is_bundled(r, p)) {
		char *title =
		    x_asprintf("%zu alarms still need you, such as: %s", count,
			n->title != NULL ?
			    n->title :
			    notify_text_without_advice(mem, p->text));

		n->title = arena_strdup(mem, title);
		x_free(title);
	}
	buf_printf(&body, "%s\n", n->body);
	openlist_finish(&body, &others, e->model);
	if (episode_gets_reminders(r))
		episode_put_outlook(&body, e, p, kinds);
	n->body = arena_strndup(mem, body.p, body.len - 1);
	buf_free(&body);
}

void
episode_note_sent(const struct escalation *e, const struct conf_reaction *r,
    struct episode *p)
{
	x_replace(&p->sent, p->text);
	if (episode_audience(r) == AUDIENCE_INCIDENTS)
		p->told_boot_wait =
		    episode_host_is_awaited(alarm_lost_host(p->x, e->model),
			e->model);
	if (episode_gets_reminders(r) ||
	    (p->told_ms == 0 && episode_is_mail_or_webhook(r)))
		episode_note_told(e, p);
	if (r->type == REACT_SCRIPT)
		p->ended_for_scripts = false;
}

/* A script knows a VM's gaps of one kind as one alarm, which has no item. */
void
episode_react(const struct escalation *e, const struct conf_reaction *r,
    struct episode *p, const char *event, bool is_reminder)
{
	const struct alarm *x = strcmp(event, "alarm") == 0 ? p->x : NULL;
	struct notification n = episode_facts(e, p, event);
	struct arena mem = { NULL };

	p->unshared = true;
	if (x != NULL)
		episode_note_sent(e, r, p);
	if (digest_is_for(r))
		return;
	compose(&n, &mem, e, r, p, is_reminder);
	if (r->type == REACT_SCRIPT && p->is_gap)
		n.item = "";
	e->react(e->history.arg, r, &n, x);
	arena_free(&mem);
}

/* --- A message that has waited --- */

static void
put_in_past(struct notification *n, struct arena *mem,
    const struct conf_reaction *r)
{
	const char *text = notify_text_without_advice(mem, n->text);
	const char *tag_end = strstr(text, "] ");
	char *title = x_asprintf("Late, and no longer active: %s",
	    tag_end != NULL ? tag_end + 2 : text);

	if (r->type == REACT_MAIL)
		n->text = text;
	n->title = n->body = arena_strdup(mem, title);
	n->next = "";
	n->urgency = URGENCY_NONE;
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
	if (digest_is_for(r) && strcmp(n->event, NOTIFY_REPORT) != 0)
		return digest_review(e, r, n, mem);
	if (kind == ALARM_NKINDS)
		return OUTBOX_TRUE;
	p = episode_obtain(e, kind,
	    conf_find_cluster(model_conf(e->model), n->cluster), n->subject,
	    kind == ALARM_SERVICE ? n->check : n->item);
	i = episode_incident(e, p);
	x = p->x;
	if (is_superseded(n, r, i, x))
		return OUTBOX_OUTDATED;
	if (raises && p->open && (x == NULL || !x->on) &&
	    episode_audience(r) == AUDIENCE_INCIDENTS)
		return OUTBOX_UNSURE;
	if (raises && x != NULL && !x->on && r->type == REACT_MAIL)
		return OUTBOX_UNSURE;
	if (i != NULL || (raises && x != NULL))
		compose(n, mem, e, r, p, false);
	else if (raises && !p->open)
		put_in_past(n, mem, r);
	if (r->type != REACT_MAIL)
		n->text = event_text;
	return OUTBOX_TRUE;
}
