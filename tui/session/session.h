#ifndef TUI_SESSION_H
#define TUI_SESSION_H

#include <stdbool.h>
#include <stdint.h>

#include "core/config/conf.h"
#include "core/base/err.h"
#include "core/model/model.h"
#include "core/jobs/oath.h"
#include "core/replay/player.h"
#include "core/replay/reading.h"
#include "tui/session/historyout.h"
#include "tui/session/wiring.h"

/* A configuration at work: its backends, the model they feed, and what listens
 * in between. The console and every verb that looks at hosts use one. */

struct session {
	struct conf conf;
	/* For settings_follow. Plans and lists may still point into old rules. */
	struct conf *retired;
	size_t nretired;
	char conf_seen[CKSUM_TEXT];
	char conf_polled[CKSUM_TEXT]; /* at the last look */
	struct mono conf_due;
	struct model *model;
	struct wiring wiring;
	char *sockets;              /* of its tasks' logins; or NULL */
	struct historyout history_out;
	struct tape *tape;          /* NULL: nothing is kept, */
	struct err tape_err;        /* because, if it was asked for */
	struct reel *reel;          /* a recording in place of hosts, or NULL */
	struct reading reading;     /* of it, for verbs; its model is ours */
	const char *at;             /* of it: the moment to list, or NULL */
	struct recorder *recorder;  /* borrowed; NULL: nothing is recorded */
	struct err recorder_err;    /* kind is set when it failed */
	/* Is told of every event, before the model is; emit NULL: nobody. */
	struct event_sink also;
	int64_t timeout_ms;         /* the operator's for slow hosts; or 0 */
	bool brief;                 /* as observer_terms; set before waiting */
	bool stores;                /* see session_expect_storage */
	bool calm;                  /* see session_set_calm */
	int64_t patience_ms;        /* of the last wait */
	bool verbose;               /* plans show exact commands and scripts */
	bool reads_journal; /* at its start, and not as it changes */
	unsigned *nobs;             /* observations, per host */
	bool frozen;                /* a child's copy: it must not touch the links */
	struct oaths oaths;         /* of others */
};

/* Takes conf over, whatever it returns. */
void session_open(struct session *s, struct conf *conf);

/* For a command whose task steps will log in to the hosts: the observers use
 * the same logins, and begin calm. Call it before the first turn. */
void session_expect_storage(struct session *s);
/* Whether hosts are polled only on request, and to keep them from going stale. */
void session_set_calm(struct session *s, bool calm);
/* Tells the observers what this session needs now. */
void session_tell_terms(struct session *s);
int session_open_replay(struct session *s, const char *path,
    struct err *err);
void session_close(struct session *s);

/* From now on keeps what is seen, to go back in time. */
void session_keep_tape(struct session *s);

/* Something that happened to a host, into the log; and wherever else its events
 * go. */
void session_note(struct session *s, uint32_t host, enum note_level level,
    const char *text);

/* What the journal says of maintenance: to the model, and of hosts wherever else its
 * events go. */
void session_maintain(struct session *s, const struct maintenance_record *r);

/* As model_swear, and wherever else events go: the past is to be as it was
 * seen. */
bool session_swear(struct session *s, const struct oath *o);
/* The same of another console's word, as soon as the host is silent here too. */
void session_hear_oath(struct session *s, const struct oath *o);
/* Each turn; session_turn and work_turn do it. */
void session_settle_oaths(struct session *s);


/* One turn of the loop, at the longest until the deadline. */
void session_turn(struct session *s, struct mono deadline);

/* What is wanted of every host before anything is made of it. Of one that has failed
 * nothing is. */
enum session_need {
	NEED_FRESH, /* only that it is not late with a poll */
	NEED_WORD,  /* an observation */
	NEED_RATES, /* one with rates; nobody acts on those */
	NEED_DEFS,  /* one, and its definitions */
};
bool session_has_heard(const struct session *s, uint32_t host,
    enum session_need need);
bool session_knows(const struct session *s, enum session_need need);
/* How long hosts are waited for at least: half a minute, or a longer timeout_ms. */
int64_t session_patience_ms(const struct session *s);
/* Turns until then, as long as waiting.h allows. */
void session_await(struct session *s, enum session_need need);

/* While somebody thinks about an answer, figures grow old: waits a moment for
 * what the hosts that are live say after that. */
void session_refresh(struct session *s);

/* Turns until all hosts have said enough to be listed with their rates, and whether a VM
 * runs twice is known, or the time is over; limit_ms is as for waiting_begin. A
 * recording is played to its end, or to s->at; -1 when that cannot be, told on stderr. */
int session_gather(struct session *s, int64_t limit_ms);

/* What the wall clock showed at a moment of the model: a recording's own. */
int64_t session_wall_ms(const struct session *s, struct mono at);

/* How many hosts did not answer that should have; a sentence about each on stderr. */
size_t session_complain(const struct session *s);
/* Guest files and folders that hosts could not read, on stderr. */
void session_report_files(const struct session *s);
/* Only what makes a host's report incomplete. Returns how many hosts that is. */
size_t session_report_unread(const struct session *s);
/* As session_complain, of one cluster. */
size_t session_complain_of(const struct session *s, uint32_t cluster);

#endif
