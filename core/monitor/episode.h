#ifndef XENDECK_EPISODE_H
#define XENDECK_EPISODE_H

#include "core/alarms/urgency.h"
#include "core/model/openlist.h"
#include "core/monitor/escalation.h"
#include "core/protect/remedy.h"

/* What guard has done about one alarm; private to the escalation. */

/* Which alarms an action gets. */
enum audience { AUDIENCE_ALARMS, AUDIENCE_INCIDENTS, AUDIENCES };

/* Of an incident. Each later one is worth a message. The numbers are stored. */
enum stage {
	STAGE_NONE,
	STAGE_UNDER_WAY,
	STAGE_SOME_DOWN,
	STAGE_ALL_RUN,
	STAGE_OVER,
	STAGES
};

/* In the message about its cluster. The highest one leads it. */
enum standing {
	STANDING_UNLISTED, /* it only follows from something else */
	STANDING_COMING,   /* its cause may yet show */
	STANDING_ENDED,
	STANDING_PAST,      /* an incident that is over */
	STANDING_UNCHECKED, /* an earlier guard has told it */
	STANDING_FADING,    /* it ends, unless it recurs soon */
	STANDING_FOLLOWS,   /* it was told before it had such a cause */
	STANDING_KNOWN,     /* acknowledged or silenced */
	STANDING_LOUD,
};

/* What that message says of an alarm; zero for nothing. */
struct episode_mark {
	bool is_open, severe;
	enum urgency urgency;
	uint64_t facts; /* a hash */
};

enum { EPISODE_REASONS = 8, EPISODE_TOGETHER_MS = 15000 };

/* What one action has had of an episode. */
struct episode_action {
	/* By its limit, or as another alarm's run stands for it. No recovery is
	 * due then. */
	bool is_withheld;
	enum { NEWS_NONE, NEWS_CHANGED, NEWS_NEW } news; /* not yet accepted */
	/* Of lost protection; see episode_bundle.c. */
	bool is_owed;
	int64_t listed_ms, led_ms; /* its last messages; or 0 */
	enum vmgap_loss listed_loss;
};

struct episode {
	enum alarm_kind kind;
	uint32_t cluster;
	char *subject, *text;
	const char *host; /* the configuration's name, or "" */
	char *sent;       /* the text of its last message; or NULL */
	char *detail;     /* its check or its item, or "" */
	const struct service *service;
	uint64_t alarm;        /* its ID; 0: this guard has only recalled it */
	const struct alarm *x; /* in this turn; or NULL */
	bool open, severe;
	bool has_recovered;     /* once it has ended */
	bool in_incident;       /* when it was last seen */
	bool inherited;         /* from the guard of another host */
	bool ended_for_scripts; /* their last run was its all-clear */
	bool unshared;          /* the journal lacks its last message */
	bool told_boot_wait;    /* its last message has explained that wait */
	int64_t since_ms, seen_ms, written_ms;
	int64_t done_ms[AUDIENCES]; /* runs at a lower age are done */
	int64_t grace_ms;           /* a recalled alarm may return until then */
	enum stage stage, sent_stage;
	size_t down, sent_down;  /* VMs */
	struct mono stage_since; /* both have been so */
	bool has_reasons;        /* those of its incident that were sent */
	uint64_t
	    reasons[EPISODE_REASONS]; /* hashes of the texts that were sent */
	size_t nreasons;
	struct mono next_reason;
	unsigned sent_count; /* of its host's failures */
	/* Of the messages to those who get reminders; each may be 0. */
	int64_t told_ms;   /* the last one */
	int64_t urgent_ms; /* since then, all have said "Act now" */
	bool advised[REMEDY_IDS];
	struct mono unchanged; /* when their urgency and step last held */
	int64_t
	    calm_ack_ms; /* of an acknowledgement that covers no "Act now" */
	int64_t ack_ms;  /* of its alarm's own acknowledgement; or 0 */
	char acked_by[ALARM_BY];
	/* When its alarm was last true. */
	bool is_gap;
	enum urgency urgency;
	enum vmgap_loss loss;
	uint64_t shape; /* of its text; see openlist.h */
	/* For the digest. */
	enum standing standing;
	struct episode_mark now, told;
	bool has_changed, is_recalled;
	uint64_t step, told_step; /* hashes; 0: any that it has */
	struct mono step_due;
	struct episode_action actions[];
};

/* episode.c */
/* A new one is not open, and goes with the next turn unless it is by then. */
struct episode *episode_obtain(struct escalation *e, enum alarm_kind kind,
    uint32_t cluster, const char *subject, const char *detail);
void episode_free(struct episode *p);
void episode_name(char out[SPAN_TEXT_MAX], const struct episode *p);
/* Writes it to the history. */
void episode_record(const struct escalation *e, struct episode *p);
/* Whether guard's host lacks its uplink. A local mail queue accepts a message
 * even then. */
bool episode_is_cut_off(const struct model *m);
/* Writes it to the journal, or withdraws it there if it is not open. */
void episode_share(const struct escalation *e, struct episode *p);
/* Gives the alarm of a recalled episode time to be raised again. */
void episode_await(const struct escalation *e, struct episode *p);
/* Gives the alarm of a recalled episode its age and its acknowledgement back.
 * Of any other, it records the acknowledgement for the next guard. */
void episode_match_alarm(const struct escalation *e, struct episode *p,
    const struct alarm *x);
/* False if it has had that one, or too many. */
bool episode_add_reason(struct episode *p, uint64_t hash);

/* episode_news.c: whether the incident is worth a message now. If so, it counts
 * as sent. */
bool episode_take_news(const struct escalation *e, struct episode *p,
    const struct incident *i);

/* Returns a hash of why its VMs are down, and of what else waits for it. */
uint64_t episode_reasons(const struct escalation *e, const struct incident *i);
/* Whether its host has failed again, but had no VM this time. */
bool episode_is_empty_relapse(const struct incident *i);

/* episode_reminder.c. An episode that is passed must have its alarm, x. */
bool episode_is_mail_or_webhook(const struct conf_reaction *r);
bool episode_is_for_people(const struct conf_reaction *r);
bool episode_gets_reminders(const struct conf_reaction *r);
/* Whether it is silenced, or covered by an acknowledgement. */
bool episode_is_known(const struct escalation *e, const struct episode *p);
/* Whether the alarm's message will be repeated. */
bool episode_repeats(const struct escalation *e, const struct episode *p);
/* Returns whether the alarm has become urgent since it was acknowledged. */
bool episode_outgrows_ack(const struct escalation *e, const struct episode *p);
/* Notes an acknowledgement for as long as its alarm is not urgent. */
void episode_note_ack(const struct escalation *e, struct episode *p);
/* Whether it has become urgent, or has a new next step. */
bool episode_needs_update(const struct escalation *e, struct episode *p);
/* Whether a reminder is due. urgent_ms is 0 unless it says "Act now". */
bool episode_is_overdue(const struct model *m, int64_t told_ms,
    int64_t since_ms, int64_t urgent_ms);
/* Notes that the alarm was sent to those who get reminders. */
void episode_note_told(const struct escalation *e, struct episode *p);
/* To those that get no digest: one message for each cluster and urgency. */
void episode_send_reminders(const struct escalation *e);

/* escalation.c: whether that action is to hear of its alarm as it is now. */
bool episode_concerns(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p);
/* Whether it is true now, and not only by a stale or excused check. */
bool episode_is_current(const struct model *m, const struct alarm *x);
/* Whether it has waited long enough for a cause, and has none. */
bool episode_stands_alone(const struct escalation *e, const struct episode *p);
/* Whether a run of that action has been due for it. */
bool episode_was_due(const struct conf *conf, const struct conf_reaction *r,
    const struct episode *p);

/* episode_shared.c: whether the run for another alarm stands for this one's. */
bool episode_is_covered(const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p, bool is_first_run);
/* Whether its message would only repeat what host-down has said of a boot. */
bool
episode_repeats_boot_wait(const struct escalation *e, const struct alarm *x);
/* Leaves the end of this alarm to another one's. False: there is none. */
bool episode_hand_over(const struct escalation *e, size_t action,
    const struct episode *p);

/* episode_loss.c: whether it is an alarm about lost protection. */
bool episode_is_loss(const struct episode *p);
/* Appends "7 VMs have had no failover since 16:15", and then its cause. */
void episode_loss_title(struct buf *out, const struct escalation *e,
    const struct episode *p, const char *cause);

/* episode_bundle.c: whether one message to that action stands for all VMs that
 * have lost protection. */
bool episode_is_bundled(const struct conf_reaction *r, const struct episode *p);
/* Runs the action for an alarm, or leaves that to episode_send_bundles(). */
void episode_deliver(const struct escalation *e, size_t action,
    struct episode *p, bool is_first_run);
void episode_send_bundles(const struct escalation *e, size_t action);

/* episode_host.c: whether VMs still wait for its boot. h may be NULL. */
bool episode_host_is_awaited(const struct host *h, const struct model *m);
/* These append the words for an unreachable host. */
void episode_host_title(struct buf *out, const struct host *h,
    const struct remedy *r, const struct model *m);
void episode_host_body(struct buf *out, const struct host *h,
    const struct remedy *r, const struct escalation *e);

/* episode_message.c */
enum audience episode_audience(const struct conf_reaction *r);
/* Whether they are VMs that lost their protection together, and so share one
 * message to a program. */
bool episode_is_sibling(const struct episode *p, const struct episode *q);
/* NULL unless it is the alarm of a known incident. */
const struct incident *
episode_incident(const struct escalation *e, const struct episode *p);
/* Which alarm it is about, without any text. */
struct notification episode_facts(const struct escalation *e,
    const struct episode *p, const char *event);
/* Sets the texts of n, as things are now. */
void episode_compose(struct notification *n, struct arena *mem,
    const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p, bool starts_all);
struct openlist_row episode_row(const struct episode *p, struct arena *mem);
/* Appends how the reminders end, also for these other kinds. */
void episode_put_outlook(struct buf *body, const struct escalation *e,
    const struct episode *p, const bool kinds[ALARM_NKINDS]);
/* Notes that a message to that action has had its alarm. */
void episode_note_sent(const struct escalation *e,
    const struct conf_reaction *r, struct episode *p);
/* Runs the action. A receiver of digests only counts as told. */
void episode_react(const struct escalation *e, const struct conf_reaction *r,
    struct episode *p, const char *event, bool is_reminder);

#endif
