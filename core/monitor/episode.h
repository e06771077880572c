#ifndef XENDECK_EPISODE_H
#define XENDECK_EPISODE_H

#include "core/alarms/urgency.h"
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

enum reminder {
	REMINDER_NONE,
	REMINDER_NEAR, /* it may go early, with one that is due */
	REMINDER_DUE,
	REMINDER_CHANGED, /* it has become urgent, or has a new next step */
};

enum { EPISODE_REASONS = 8, EPISODE_TOGETHER_MS = 15000 };

/* What one action has had of an episode. */
struct episode_action {
	/* By its limit, or as another alarm's run stands for it. No recovery is
	 * due then. */
	bool is_withheld;
	/* Of the messages about lost protection; a time may be 0. */
	bool is_owed;          /* the next one is due for this alarm */
	int64_t listed_ms;     /* when one last named it, */
	uint64_t listed_cause; /* and with which cause */
	int64_t led_ms;        /* when one last began with it */
};

struct episode {
	enum alarm_kind kind;
	uint32_t cluster;
	char *subject, *host, *text;
	char *sent;   /* the text of its last message; or NULL */
	char *detail; /* its check or its item, or "" */
	const struct service *service;
	uint64_t alarm; /* its ID; 0: this guard has only recalled it */
	bool open, met, severe;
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
	enum reminder reminder; /* in this turn */
	uint64_t
	    bundle; /* equal for those whose last messages were one; or 0 */
	/* When its alarm was last true. */
	bool is_gap;
	enum urgency urgency;
	enum vmgap_loss loss;
	uint64_t cause;         /* a hash */
	bool has_lost_failover; /* after a lesser loss */
	bool ends_others;       /* its recovery also stands for theirs */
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
/* Writes it to the journal, or withdraws it there if it is not open. */
void episode_share(const struct escalation *e, struct episode *p);
/* For a new one: takes over what an earlier release has recorded of that alarm
 * without its item. */
void episode_adopt(struct escalation *e, struct episode *p, const char *text);
/* Gives the alarm of a recalled episode its age and its acknowledgement back.
 * Of any other, it records the acknowledgement for the next guard. */
void episode_match_alarm(const struct escalation *e, struct episode *p,
    const struct alarm *x);
/* False if it has had that text, or too many. */
bool episode_add_reason(struct episode *p, const char *text);

/* episode_news.c: whether the incident is worth a message now. If so, it counts
 * as sent. */
bool episode_take_news(const struct escalation *e, struct episode *p,
    const struct incident *i);

/* Whether its host has failed again, but had no VM this time. */
bool episode_is_empty_relapse(const struct incident *i);

/* episode_reminder.c */
bool episode_is_mail_or_webhook(const struct conf_reaction *r);
bool episode_is_for_people(const struct conf_reaction *r);
bool episode_gets_reminders(const struct conf_reaction *r);
/* Whether the alarm's message will be repeated. */
bool episode_repeats(const struct escalation *e, const struct episode *p,
    const struct alarm *x);
/* Returns whether the alarm has become urgent since it was acknowledged. */
bool episode_outgrows_ack(const struct escalation *e, const struct episode *p,
    const struct alarm *x);
/* Notes an acknowledgement for as long as its alarm is not urgent. */
void episode_note_ack(const struct escalation *e, struct episode *p,
    const struct alarm *x);
enum reminder episode_needs_reminder(const struct escalation *e,
    struct episode *p, const struct alarm *x);
/* Notes that the alarm was sent to those who get reminders. */
void episode_note_told(const struct escalation *e, struct episode *p,
    const struct alarm *x);
/* Sends the reminders that are due. A receiver gets one message for each
 * cluster and urgency. */
void episode_send_reminders(struct escalation *e);

/* escalation.c: returns the episode's alarm, if that action gets its reminders;
 * else NULL. */
const struct alarm *episode_reminds(const struct escalation *e,
    const struct conf_reaction *r, const struct episode *p);

/* Likewise: whether a run of that action has been due for it. */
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

/* episode_loss.c */
void episode_note_loss(const struct escalation *e, struct episode *p,
    const struct alarm *x);
/* Whether it is an alarm about lost protection. */
bool episode_is_loss(const struct episode *p);
/* Whether that action gets it in the cluster's message about lost protection.
 */
bool episode_is_bundled(const struct conf_reaction *r, const struct episode *p);
/* Sends that message to the action with this index. */
void episode_send_bundled(const struct escalation *e, size_t action,
    struct episode *p, bool is_reminder);
void episode_send_owed(const struct escalation *e);
/* Returns an open episode whose recovery can stand for this one's; or NULL. */
struct episode *
episode_heir(const struct escalation *e, const struct episode *p);
/* These append the words of that message. The body marks the kinds of alarm
 * that it names. */
void episode_loss_title(struct buf *out, const struct escalation *e,
    const struct episode *p);
void episode_loss_body(struct buf *out, bool kinds[ALARM_NKINDS],
    const struct escalation *e, const struct episode *p);
/* Appends "7 VMs have had no failover since 16:15", for an absent host. */
void episode_loss_lead(struct buf *out, const struct escalation *e,
    const struct episode *p);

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
/* Notes that a message to that action has named it. */
void episode_note_sent(const struct escalation *e,
    const struct conf_reaction *r, struct episode *p, const struct alarm *x);
/* Runs the action. x is NULL for the end. */
void episode_react(const struct escalation *e, const struct conf_reaction *r,
    struct episode *p, const char *event, const struct alarm *x);

#endif
