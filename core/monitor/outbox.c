/* A message is in the history from before its first try until it is accepted,
 * so it is delivered at least once. One receiver gets the messages about one
 * alarm in order. They do not wait for those about other alarms: a receiver may
 * reject a single message for ever. */
#include "core/monitor/outbox.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_schema.h"
#include "core/monitor/reaction.h"

enum { FIRST_RETRY_MS = 5000, LAST_RETRY_MS = 300000, TROUBLE_AFTER = 5 };

struct message {
	struct arena mem;
	struct notification
	    n; /* its wall_ms is unique, and so the message's id */
	char reaction[REACTION_ID];
	const struct conf_reaction *receiver; /* NULL: no longer configured */
	bool behind;                          /* an older one about its alarm */
	bool unsure;   /* it has waited, and may no longer be true */
	bool orphaned; /* that receiver only resembles its own */
	bool sending;
	unsigned failures;
	char *error;
	struct mono due;
	int64_t seen_ms;
};

static void
message_free(struct message *p)
{
	arena_free(&p->mem);
	x_free(p->error);
	x_free(p);
}

void
outbox_free(struct outbox *o)
{
	for (size_t i = 0; i < o->n; i++)
		message_free(o->v[i]);
	x_free(o->v);
	x_free(o->first_ms);
}

/* Copies its texts into a new arena, and frees the old one. */
static void
keep_texts(struct message *p)
{
	const char **const texts[] = { &p->n.event, &p->n.level, &p->n.kind,
		&p->n.cluster, &p->n.subject, &p->n.host, &p->n.check,
		&p->n.item, &p->n.text, &p->n.title, &p->n.body, &p->n.next };
	struct arena mem = { NULL };

	for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
		*texts[i] = arena_strdup(&mem, *texts[i]);
	arena_free(&p->mem);
	p->mem = mem;
}

static struct message *
message_new(const struct notification *n, const char *reaction,
    const struct conf_reaction *receiver)
{
	struct message *p = x_calloc(1, sizeof *p);

	p->n = *n;
	keep_texts(p);
	memcpy(p->reaction, reaction, REACTION_ID - 1);
	p->receiver = receiver;
	return p;
}

static bool
has_same_subject(const struct notification *a, const struct notification *b)
{
	return strcmp(a->subject, b->subject) == 0 &&
	    strcmp(a->kind, b->kind) == 0 && strcmp(a->check, b->check) == 0 &&
	    strcmp(a->item, b->item) == 0 &&
	    strcmp(a->cluster, b->cluster) == 0;
}

static bool
is_same_alarm(const struct message *a, const struct message *b)
{
	return a->receiver == b->receiver && has_same_subject(&a->n, &b->n);
}

bool
outbox_has(const struct outbox *o, const struct notification *n)
{
	for (size_t i = 0; i < o->n; i++)
		if (has_same_subject(&o->v[i]->n, n))
			return true;
	return false;
}

/* The newest of the first n that is about p's alarm, or NULL. */
static struct message *
before(const struct outbox *o, size_t n, const struct message *p)
{
	while (n-- > 0)
		if (is_same_alarm(o->v[n], p))
			return o->v[n];
	return NULL;
}

/* The history ignores a span that seems older than the one it has. */
static void
record(const struct outbox *o, struct message *p, const char *state)
{
	const struct notification *n = &p->n;
	char name[REACTION_ID + 24], data[SPAN_TEXT_MAX];

	if (p->seen_ms < model_wall_ms(o->model))
		p->seen_ms = model_wall_ms(o->model);
	snprintf(name, sizeof name, "%s/%" PRId64, p->reaction, n->wall_ms);
	snprintf(data, sizeof data, "%s %s %s %s %s %s", n->event, n->level,
	    n->kind, n->host, n->check, n->item);
	o->history.put(o->history.arg,
	    &(struct span){ "notification", n->cluster, n->subject, name, state,
		n->text, data, n->wall_ms, p->seen_ms });
}

static void
finish(struct outbox *o, size_t at, const char *state)
{
	struct message *p = o->v[at];

	record(o, p, state);
	memmove(&o->v[at], &o->v[at + 1],
	    (--o->n - at) * sizeof(struct message *));
	for (size_t i = at; i < o->n; i++)
		if (is_same_alarm(o->v[i], p)) {
			o->v[i]->behind = p->behind;
			o->v[i]->unsure = o->review != NULL;
			break;
		}
	message_free(p);
}

static void
drop(struct outbox *o, size_t at, const char *why)
{
	o->dropped(o->history.arg, &o->v[at]->n, why);
	finish(o, at, "dropped");
}

/* The history returns messages in the order of their last try. */
static void
insert(struct outbox *o, struct message *p)
{
	size_t at = o->n;

	o->v = x_grow(o->v, o->n++, &o->cap, sizeof(struct message *));
	for (; at > 0 && o->v[at - 1]->n.wall_ms > p->n.wall_ms; at--) {
		o->v[at] = o->v[at - 1];
		o->v[at]->behind |= is_same_alarm(o->v[at], p);
	}
	o->v[at] = p;
	p->behind = before(o, at, p) != NULL;
	if (o->last_ms < p->n.wall_ms)
		o->last_ms = p->n.wall_ms;
}

static void
note_first(struct outbox *o, const struct span *s)
{
	const struct conf *conf = model_conf(o->model);

	if (o->first_ms == NULL)
		o->first_ms =
		    x_calloc(conf->nreactions + 1, sizeof *o->first_ms);
	for (size_t i = 0; i < conf->nreactions; i++)
		if ((o->first_ms[i] == 0 || s->since_ms < o->first_ms[i]) &&
		    reaction_is_target(&conf->reactions[i], s->name))
			o->first_ms[i] = s->since_ms;
}

/* A corrected address inherits what the wrong one missed. A receiver that was
 * there all along has had its own messages. */
static void
disinherit(struct outbox *o)
{
	enum { SAME_EVENT_MS = 1000 };

	for (size_t i = 0; o->first_ms != NULL && i < o->n; i++) {
		struct message *p = o->v[i];
		int64_t ms;

		if (p->receiver == NULL ||
		    reaction_is_target(p->receiver, p->reaction))
			continue;
		ms = o->first_ms[p->receiver - model_conf(o->model)->reactions];
		p->orphaned = ms != 0 && ms <= p->n.wall_ms + SAME_EVENT_MS;
	}
	x_free(o->first_ms);
	o->first_ms = NULL;
}

void
outbox_recall(struct outbox *o, const struct span *s)
{
	struct notification n = { .cluster = s->cluster,
		.subject = s->subject,
		.text = s->text,
		.wall_ms = s->since_ms };
	char data[SPAN_TEXT_MAX], *rest = data;
	struct message *p;

	if (!span_is(s, "notification") || strlen(s->name) < REACTION_ID ||
	    s->since_ms == 0)
		return;
	note_first(o, s);
	if (strcmp(s->state, "pending") != 0)
		return;
	snprintf(data, sizeof data, "%s", s->data);
	n.event = str_cut_word(&rest);
	n.level = str_cut_word(&rest);
	n.kind = str_cut_word(&rest);
	n.host = str_cut_word(&rest);
	n.check = str_cut_word(&rest);
	n.item = rest;
	p = message_new(&n, s->name,
	    reaction_receiver(model_conf(o->model), s->name));
	p->seen_ms = s->seen_ms;
	p->unsure = o->review != NULL;
	insert(o, p);
}

/* The "repeat" of an alarm adds nothing to its message that is still failing.
 * Nor does its news, for a mail that is reworded before its next try. Nor does
 * a second weekly report. */
static bool
is_redundant(const struct outbox *o, const struct message *p)
{
	const struct message *last = before(o, o->n, p);

	if (last != NULL && strcmp(p->n.event, NOTIFY_REPORT) == 0)
		return true;
	if (last == NULL || (last->failures == 0 && !last->behind) ||
	    strcmp(last->n.event, p->n.event) != 0 ||
	    strcmp(last->n.level, p->n.level) != 0)
		return false;
	if (last->unsure && p->receiver != NULL &&
	    p->receiver->type == REACT_MAIL)
		return true;
	return str_same(last->n.title, p->n.title) &&
	    last->n.urgency == p->n.urgency;
}

void
outbox_add(struct outbox *o, const struct conf_reaction *r,
    const struct notification *n)
{
	char id[REACTION_ID];
	struct message *p;

	reaction_id(id, r);
	p = message_new(n, id, reaction_receiver(model_conf(o->model), id));
	if (is_redundant(o, p)) {
		message_free(p);
		return;
	}
	if (o->n >= OUTBOX_MAX)
		drop(o, 0, "too many notifications are waiting");
	if (p->n.wall_ms <= o->last_ms)
		p->n.wall_ms = o->last_ms + 1;
	insert(o, p);
	record(o, p, "pending");
}

static void
send_message(const struct outbox *o, struct message *p)
{
	struct checkrun *e = notify_new_run(p->receiver, &p->n);

	e->message = p->n.wall_ms;
	p->sending = true;
	o->send(o->history.arg, e);
}

static void
review(struct outbox *o, size_t at)
{
	struct message *p = o->v[at];
	enum outbox_truth truth =
	    o->review(o->history.arg, p->receiver, &p->n, &p->mem);

	keep_texts(p);
	p->unsure = truth == OUTBOX_UNSURE;
	if (truth == OUTBOX_OUTDATED)
		drop(o, at, "it is out of date");
}

static bool
is_due(const struct outbox *o, const struct message *p)
{
	return !p->behind && !p->sending &&
	    mono_reached(p->due, model_now(o->model));
}

void
outbox_turn(struct outbox *o)
{
	disinherit(o);
	for (size_t i = o->n; i-- > 0;)
		if (o->v[i]->receiver == NULL || o->v[i]->orphaned)
			drop(o, i, "its action is no longer configured");
		else if (o->v[i]->unsure && is_due(o, o->v[i]))
			review(o, i);
	for (size_t i = 0; i < o->n; i++)
		if (!o->v[i]->unsure && is_due(o, o->v[i]))
			send_message(o, o->v[i]);
}

static int64_t
retry_ms(unsigned failures)
{
	int64_t ms = FIRST_RETRY_MS;

	while (--failures > 0 && ms < LAST_RETRY_MS)
		ms *= 2;
	return ms < LAST_RETRY_MS ? ms : LAST_RETRY_MS;
}

void
outbox_result(struct outbox *o, int64_t message, const char *error)
{
	struct message *p;
	size_t at = 0;

	while (at < o->n &&
	    (o->v[at]->n.wall_ms != message || !o->v[at]->sending))
		at++;
	if (at == o->n)
		return;
	if (error == NULL) {
		finish(o, at, "sent");
		return;
	}
	p = o->v[at];
	p->sending = false;
	p->unsure = o->review != NULL;
	p->due = mono_add_ms(model_now(o->model), retry_ms(++p->failures));
	x_free(p->error);
	p->error = x_asprintf("a notification by %s keeps failing: %s",
	    conf_word_of(conf_reaction_types, p->receiver->type), error);
	record(o, p, "pending"); /* renewed, so that history_keep spares it */
}

const char *
outbox_trouble(const struct outbox *o)
{
	for (size_t i = 0; i < o->n; i++)
		if (o->v[i]->failures >= TROUBLE_AFTER)
			return o->v[i]->error;
	return "";
}
