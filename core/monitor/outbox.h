#ifndef XENDECK_OUTBOX_H
#define XENDECK_OUTBOX_H

#include "core/model/model.h"
#include "core/monitor/notify.h"

enum outbox_truth { OUTBOX_TRUE, OUTBOX_UNSURE, OUTBOX_OUTDATED };

/* Mails, webhooks and scripts that their receiver has not yet accepted. Set the
 * members before v, and zero the rest. */
struct outbox {
	const struct model *model;
	struct span_sink history;
	/* All get history.arg. send owns e, and leads to outbox_result later.
	 */
	void (*send)(void *arg, struct checkrun *e);
	void (*dropped)(void *arg, const struct notification *n,
	    const char *why);
	/* Judges a message that has waited or was recalled, before each try,
	 * and brings its words up to date. NULL: each is sent as it is. */
	enum outbox_truth (*review)(void *arg, const struct conf_reaction *r,
	    struct notification *n, struct arena *mem);

	struct message **v; /* the oldest first */
	size_t n, cap;
	int64_t last_ms, runs;
	int64_t sent_ms;   /* when a message was last accepted */
	int64_t *first_ms; /* by action: its oldest recalled message; or NULL */
};

enum { OUTBOX_MAX = 10000 };

void outbox_free(struct outbox *o);
/* Takes over what an earlier guard left unsent; ignores other spans. */
void outbox_recall(struct outbox *o, const struct span *s);
void outbox_add(struct outbox *o, const struct conf_reaction *r,
    const struct notification *n);
/* Whether a message about the same alarm is waiting. */
bool outbox_has(const struct outbox *o, const struct notification *n);
/* Whether the cluster's state waits for a recipient of that action. */
bool outbox_has_state(const struct outbox *o, const struct conf_reaction *r,
    const char *cluster);
/* Sends what is due. */
void outbox_turn(struct outbox *o);
/* For the run with that message. error NULL: it was accepted. */
void outbox_result(struct outbox *o, int64_t message, const char *error);
/* Why a message has failed for about a minute or was refused, or "". Unless
 * is_strict, a refusal counts only while nobody else has accepted a message. */
const char *outbox_trouble(const struct outbox *o, bool is_strict);

#endif
