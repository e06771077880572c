/* The notifications that wait, with one entry for each recipient and server. An
 * entry is in the history from before its first try, so it is delivered at
 * least once. A recipient gets the messages about one alarm in order. */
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
	struct notification n;
	const char *name; /* in the history: "ACTION/WALL_MS[/ADDRESS]" */
	const struct conf_reaction *receiver; /* NULL: its action has changed */
	int64_t run;                          /* the try under way, or 0 */
	bool behind;                          /* it follows an older one */
	bool unsure;   /* it has waited, and may no longer be true */
	bool replaced; /* it gets no further try */
	bool refused;  /* it is a warning, until the next one has its answer */
	unsigned failures;
	const char *error;
	struct mono due;
	int64_t seen_ms;
};

static void
message_free(struct message *p)
{
	arena_free(&p->mem);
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
		&p->n.item, &p->n.text, &p->n.title, &p->n.body, &p->n.next,
		&p->n.address, &p->name, &p->error };
	struct arena mem = { NULL };

	for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
		*texts[i] = arena_strdup(&mem, *texts[i]);
	arena_free(&p->mem);
	p->mem = mem;
}

/* Whether the older one still waits, and is about the same thing. */
static bool
continues(const struct notification *n, const struct message *older)
{
	const struct notification *old = &older->n;

	if (older->refused || !str_same(n->cluster, old->cluster))
		return false;
	if (n->is_state || old->is_state)
		return n->is_state && !str_same(old->event, NOTIFY_REPORT);
	return str_same(n->subject, old->subject) &&
	    str_same(n->kind, old->kind) && str_same(n->check, old->check) &&
	    str_same(n->item, old->item);
}

static bool
has_same_recipient(const struct message *a, const struct message *b)
{
	return a->receiver == b->receiver &&
	    str_same(a->n.address, b->n.address);
}

bool
outbox_has(const struct outbox *o, const struct notification *n)
{
	for (size_t i = 0; i < o->n; i++)
		if (continues(n, o->v[i]))
			return true;
	return false;
}

bool
outbox_has_state(const struct outbox *o, const struct conf_reaction *r,
    const char *cluster)
{
	for (size_t i = 0; i < o->n; i++)
		if (o->v[i]->receiver == r && o->v[i]->n.is_state &&
		    !o->v[i]->refused && str_same(o->v[i]->n.cluster, cluster))
			return true;
	return false;
}

/* The newest of the first n that p follows, or NULL. */
static struct message *
before(const struct outbox *o, size_t n, const struct message *p)
{
	while (n-- > 0)
		if (has_same_recipient(p, o->v[n]) && continues(&p->n, o->v[n]))
			return o->v[n];
	return NULL;
}

/* The history ignores a span that seems older than the one it has. */
static void
record(const struct outbox *o, struct message *p, const char *state)
{
	const struct notification *n = &p->n;
	char data[SPAN_TEXT_MAX];

	if (p->seen_ms < model_wall_ms(o->model))
		p->seen_ms = model_wall_ms(o->model);
	snprintf(data, sizeof data, "%s %s %s %s %s %s", n->event, n->level,
	    n->kind, n->host, n->check, n->item);
	o->history.put(o->history.arg,
	    &(struct span){ "notification", n->cluster, n->subject, p->name,
		state, n->text, data, n->wall_ms, p->seen_ms });
}

static void
finish(struct outbox *o, size_t at, const char *state)
{
	struct message *p = o->v[at];

	record(o, p, state);
	memmove(&o->v[at], &o->v[at + 1],
	    (--o->n - at) * sizeof(struct message *));
	for (size_t i = at; i < o->n; i++)
		o->v[i]->behind &= !continues(&o->v[i]->n, p);
	message_free(p);
}

static void
drop(struct outbox *o, size_t at, const char *why)
{
	o->dropped(o->history.arg, &o->v[at]->n, why);
	finish(o, at, "dropped");
}

/* Adds a copy. The history returns messages in the order of their last try. */
static struct message *
insert(struct outbox *o, const struct message *draft)
{
	struct message *p = x_calloc(1, sizeof *p);
	char text[SPAN_TEXT_MAX];
	size_t at = o->n;

	*p = *draft;
	p->mem = (struct arena){ NULL };
	if (p->refused) {
		snprintf(text, sizeof text,
		    "the last mail to %s was refused for good", p->n.address);
		p->error = text;
	}
	keep_texts(p);
	o->v = x_grow(o->v, o->n++, &o->cap, sizeof(struct message *));
	for (; at > 0 && o->v[at - 1]->n.wall_ms > p->n.wall_ms; at--)
		o->v[at] = o->v[at - 1];
	o->v[at] = p;
	if (o->last_ms < p->n.wall_ms)
		o->last_ms = p->n.wall_ms;
	return p;
}

/* The "repeat" of an alarm adds nothing to its message that is still failing.
 * Nor does its news, for a mail that is reworded before its next try. */
static bool
is_redundant(const struct message *p, const struct message *last)
{
	if ((last->failures == 0 && !last->behind) ||
	    strcmp(last->n.event, p->n.event) != 0 ||
	    strcmp(last->n.level, p->n.level) != 0)
		return last->n.wall_ms == p->n.wall_ms;
	return (last->unsure && p->receiver->type == REACT_MAIL) ||
	    (str_same(last->n.title, p->n.title) &&
		last->n.urgency == p->n.urgency);
}

/* A state or a report replaces those that wait. It inherits their failures, or
 * each new message would end the warning about them. */
static void
add_entry(struct outbox *o, struct message p)
{
	bool replaces = p.n.is_state || str_same(p.n.event, NOTIFY_REPORT);
	const struct message *last = before(o, o->n, &p);

	if (!replaces && last != NULL && is_redundant(&p, last))
		return;
	for (size_t i = 0; replaces && i < o->n; i++)
		if (has_same_recipient(&p, o->v[i]) &&
		    continues(&p.n, o->v[i])) {
			o->v[i]->replaced = true;
			p.failures = o->v[i]->failures;
			p.error = o->v[i]->error;
		}
	record(o, insert(o, &p), "pending");
}

/* Adds an entry for each address. A local sendmail has such a queue itself. */
static void
add_entries(struct outbox *o, const struct conf_reaction *r,
    const struct notification *n, bool unsure)
{
	const char *list = r->smtp != NULL ? r->to : "";
	char id[REACTION_ID], name[SPAN_TEXT_MAX], address[NOTIFY_ADDRESS];
	struct message p = { .n = *n, name, r, .unsure = unsure };

	reaction_id(id, r);
	p.n.address = address;
	do {
		list = notify_next_address(address, list);
		snprintf(name, sizeof name, "%s/%" PRId64 "%s%s", id,
		    n->wall_ms, r->smtp != NULL ? "/" : "", address);
		add_entry(o, p);
	} while (*list != '\0');
}

void
outbox_recall(struct outbox *o, const struct span *s)
{
	const struct conf *conf = model_conf(o->model);
	struct message p = { .n = { .cluster = s->cluster,
				 .subject = s->subject,
				 .text = s->text,
				 .wall_ms = s->since_ms },
		s->name,
		.unsure = o->review != NULL,
		.refused = str_same(s->state, "refused"),
		.seen_ms = s->seen_ms };
	char data[SPAN_TEXT_MAX], *rest = data;
	const char *slash = strchr(s->name, '/');

	if (!span_is(s, "notification") || slash == NULL || s->since_ms == 0)
		return;
	if (o->first_ms == NULL)
		o->first_ms =
		    x_calloc(conf->nreactions + 1, sizeof *o->first_ms);
	for (size_t i = 0; i < conf->nreactions; i++) {
		unsigned like = reaction_likeness(&conf->reactions[i], s->name);

		if (like == LIKE_ALL && p.receiver == NULL)
			p.receiver = &conf->reactions[i];
		if (like >= LIKE_TARGET &&
		    (o->first_ms[i] == 0 || s->since_ms < o->first_ms[i]))
			o->first_ms[i] = s->since_ms;
	}
	if (str_same(s->state, "sent") && o->sent_ms < s->seen_ms)
		o->sent_ms = s->seen_ms;
	if (!str_same(s->state, "pending") && !p.refused)
		return;
	snprintf(data, sizeof data, "%s", s->data);
	p.n.event = str_cut_word(&rest);
	p.n.level = str_cut_word(&rest);
	p.n.kind = str_cut_word(&rest);
	p.n.host = str_cut_word(&rest);
	p.n.check = str_cut_word(&rest);
	p.n.item = rest;
	slash = strchr(slash + 1, '/');
	p.n.address = slash != NULL ? slash + 1 : "";
	insert(o, &p);
}

/* Returns the action that most resembles the message's own, or NULL. A
 * corrected address inherits, but one that was there all along has had its own
 * copy. */
static const struct conf_reaction *
heir_of(const struct outbox *o, const struct message *p)
{
	enum { SAME_EVENT_MS = 1000 };
	const struct conf *conf = model_conf(o->model);
	const struct conf_reaction *heir = NULL;
	unsigned best = 0;

	for (size_t i = 0; i < conf->nreactions; i++) {
		unsigned like = reaction_likeness(&conf->reactions[i], p->name);

		if (like > best &&
		    (like >= LIKE_TARGET || o->first_ms[i] == 0 ||
			o->first_ms[i] > p->n.wall_ms + SAME_EVENT_MS)) {
			best = like;
			heir = &conf->reactions[i];
		}
	}
	return heir;
}

/* Readdresses the recalled messages whose action has changed. Those of version
 * 0.4.0 named no server, and so count as such. */
static void
readdress(struct outbox *o)
{
	for (size_t i = 0; o->first_ms != NULL && i < o->n;) {
		const struct message *p = o->v[i];
		const struct conf_reaction *heir;

		if (p->receiver != NULL) {
			i++;
		} else if ((heir = heir_of(o, p)) != NULL) {
			add_entries(o, heir, &p->n, p->unsure);
			finish(o, i, "replaced");
		} else {
			drop(o, i, "its action is no longer configured");
		}
	}
	x_free(o->first_ms);
	o->first_ms = NULL;
}

void
outbox_add(struct outbox *o, const struct conf_reaction *r,
    const struct notification *n)
{
	struct notification unique = *n;

	readdress(o);
	if (unique.wall_ms <= o->last_ms)
		unique.wall_ms = o->last_ms + 1;
	add_entries(o, r, &unique, false);
	while (o->n > OUTBOX_MAX)
		drop(o, 0, "too many notifications are waiting");
}

/* Sends that entry if it is due and true. Returns whether it is still there. */
static bool
serve(struct outbox *o, size_t at)
{
	struct message *p = o->v[at];
	enum outbox_truth truth = OUTBOX_TRUE;

	if (p->run == 0 && p->replaced) {
		finish(o, at, "replaced");
		return false;
	}
	if (p->run != 0 || p->refused || p->behind ||
	    !mono_reached(p->due, model_now(o->model)))
		return true;
	if (before(o, at, p) != NULL) {
		p->behind = true;
		p->unsure = o->review != NULL;
		return true;
	}
	if (p->unsure) {
		const char *address = p->n.address;

		truth = o->review(o->history.arg, p->receiver, &p->n, &p->mem);
		p->n.address = address;
		keep_texts(p);
	}
	if (truth == OUTBOX_TRUE) {
		struct checkrun *e = notify_new_run(p->receiver, &p->n);

		e->message = p->run = ++o->runs;
		p->unsure = false;
		o->send(o->history.arg, e);
	} else if (truth == OUTBOX_OUTDATED) {
		drop(o, at, "it is out of date");
	}
	return truth != OUTBOX_OUTDATED;
}

void
outbox_turn(struct outbox *o)
{
	readdress(o);
	for (size_t i = 0; i < o->n;)
		i += serve(o, i);
}

static void
retry_later(struct outbox *o, struct message *p, const char *error)
{
	char text[SPAN_TEXT_MAX];
	int64_t ms = FIRST_RETRY_MS;

	for (unsigned i = 0; i < p->failures && ms < LAST_RETRY_MS; i++)
		ms *= 2;
	p->failures++;
	p->due = mono_add_ms(model_now(o->model),
	    ms < LAST_RETRY_MS ? ms : LAST_RETRY_MS);
	p->unsure = o->review != NULL;
	snprintf(text, sizeof text, "a notification by %s keeps failing: %s",
	    conf_word_of(conf_reaction_types, p->receiver->type), error);
	p->error = text;
	keep_texts(p);
	record(o, p, "pending"); /* renewed, so that history_keep spares it */
}

void
outbox_result(struct outbox *o, int64_t message, const char *error)
{
	struct message *p, warning;
	size_t at = 0;

	while (at < o->n && o->v[at]->run != message)
		at++;
	if (at == o->n)
		return;
	p = o->v[at];
	p->run = 0;
	if (error != NULL && !notify_is_refusal(p->receiver, error)) {
		retry_later(o, p, error);
		return;
	}
	for (size_t i = 0; i < o->n; i++)
		o->v[i]->replaced |=
		    o->v[i]->refused && has_same_recipient(p, o->v[i]);
	if (error == NULL) {
		o->sent_ms = model_wall_ms(o->model);
	} else {
		warning = *p;
		warning.refused = true;
		warning.replaced = false;
		insert(o, &warning);
	}
	finish(o, at, error == NULL ? "sent" : "refused");
}

const char *
outbox_trouble(const struct outbox *o, bool is_strict)
{
	for (size_t i = 0; i < o->n; i++) {
		const struct message *p = o->v[i];

		if (p->refused ? is_strict || p->n.wall_ms > o->sent_ms :
				 p->failures >= TROUBLE_AFTER)
			return p->error;
	}
	return "";
}
