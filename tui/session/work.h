#ifndef TUI_WORK_H
#define TUI_WORK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/alarms/alarm.h"
#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/commands/probe.h"
#include "core/jobs/jobs.h"
#include "core/jobs/ledger.h"
#include "core/jobs/otherjobs.h"
#include "core/model/notice.h"
#include "core/pools/pool.h"
#include "tui/session/asking.h"
#include "tui/session/session.h"

/* A session that acts: its jobs, the runners that carry their commands to
 * hosts, and the journal that is told before and after. The console has one for
 * its whole life, a verb that does something for as long as that takes.
 *
 * It is wired in work.c, so that what only looks is linked without it. */

struct work;

/* What comes back; each may be NULL. tell: what jobs have to say to the
 * operator, besides that it goes into the log: level, and the job and step that it is
 * about, NULL and 0 where it is about none. */
struct work_sink {
	void (*tell)(void *arg, enum note_level level, const struct job *job,
	    size_t step, const char *text);
	/* What work_query asked for, as journal_sink.rows. */
	void (*rows)(void *arg, uint32_t query, const struct ledger_job *v,
	    size_t n, const char *error);
	/* What was done about an alarm, before or by another console. */
	void (*alarm)(void *arg, const struct alarm_record *r);
	void *arg;
};

/* Opens the journal and takes over what consoles that are gone have left, as
 * soon as the session turns. The session must outlive it. keep: the journal is
 * the configuration's; else it is in memory, for hosts that are nobody's. NULL
 * and why: then nothing can be done, only looked at. */
struct work *work_open(struct session *s, bool keep,
    const struct work_sink *sink, struct err *err);
/* The same under another name than the user's, such as WORK_GUARD. */
#define WORK_GUARD "guard"
struct work *work_open_as(struct session *s, bool keep, const char *operator,
    const struct work_sink *sink, struct err *err);
/* From now on, the history gets the changes that no job has made. Call it once. */
void work_watch_outside(struct work *w);

/* Other ears than those of work_open; NULL: none. */
void work_listen(struct work *w, const struct work_sink *sink);

/* What runs on hosts goes on. Jobs that are under way, one's own and those that were
 * taken over, are the journal's then, and a process in the background goes on with
 * them; the simulator's end. */
void work_close(struct work *w);

/* After each turn of the session's loop: lets jobs, runners and journal go on.
 * Lowers *deadline to when it is to be called again. */
void work_turn(struct work *w, struct mono *deadline);

/* Carries a plan out; returns the job's id. */
uint64_t work_add(struct work *w, const struct plan *p);
uint64_t work_add_as(struct work *w, const struct plan *p, const char *operator);
/* Cancels a job of this process, also for a process that takes it over. */
void work_cancel(struct work *w, uint64_t id);
/* An operator's request to cancel the job of any process: core/jobs/cancel.h. */
int work_request_cancel(struct work *w, const struct job *job, struct err *err);
/* As jobs_pause and jobs_go_on. */
void work_pause(struct work *w, uint64_t job, bool paused);
size_t work_go_on(struct work *w, uint64_t job);

const struct jobs *work_jobs(const struct work *w);

/* The jobs of other processes. They are kept up to date while they are shown,
 * and during a failover. */
const struct otherjobs *work_others(const struct work *w);
void work_follow_others(struct work *w, bool shown);

/* Why nothing can be written into the journal any more; NULL: it can. */
const char *work_failure(const struct work *w);

/* Asks a host what observations do not tell: lines of core/commands/probe.h. Answers
 * are added to work_probes as they come; nothing is changed by it. */
void work_probe(struct work *w, uint32_t host, const char *lines);
void work_probe_power(struct work *w, uint32_t host);
/* Renews the model's inventory; it counts in work_probing until then. */
void work_inventory(struct work *w, const struct inventory_want *want);
/* Cancels that, if it examines a source. */
void work_drop_source(struct work *w);
/* As asking_list_aside and asking_take_aside. */
void work_list_aside(struct work *w, const struct inventory_want *want);
bool work_take_aside(struct work *w);
const struct probes *work_probes(const struct work *w);
/* How many have not been answered yet. */
size_t work_probing(const struct work *w);
/* As asking_awaited. */
const char *work_awaited(const struct work *w, uint32_t *host);

/* Asks the journal; the answer is rows() by this number. */
uint32_t work_query(struct work *w, const struct ledger_filter *f);

/* Into the model and the journal. */
void work_notice(struct work *w, const struct notice *n);
/* The job that retries this one's failed starts: for its goal on other hosts, or
 * without a goal where the VMs were before a move. 0: there is none. */
uint64_t work_retry_of(const struct work *w, uint64_t job);

/* Keeps what was done about an alarm, by this operator. */
void work_keep_alarm(struct work *w, const struct alarm_record *r);

/* From now on the host is kept empty for maintenance, or not any more. The model shows
 * it as soon as the journal has it, which is when work_noted says so; if it does not
 * then, it could not be written. */
void work_maintain(struct work *w, uint32_t host, bool empty, const char *why);
bool work_noted(const struct work *w);
/* Turns the session until then. */
int work_await_noted(struct work *w, struct err *err);

/* For who leaves when a job is over: turns the session until the hosts have been
 * told to forget what they kept of it, for two seconds at most. */
void work_tidy(struct work *w);

/* Who sits at this terminal: "alice", after su or sudo "alice (root)". */
const char *work_operator(const struct work *w);

/* As asking_request; work_probing counts it. */
void work_ask(struct work *w, const struct request *r, struct asking_reply *reply);

#endif
