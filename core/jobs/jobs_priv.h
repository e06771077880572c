#ifndef CORE_JOBS_PRIV_H
#define CORE_JOBS_PRIV_H

/* What the files of core/jobs*.c share; nobody else includes this. */

#include "core/commands/command.h"
#include "core/base/err.h"
#include "core/jobs/jobs.h"
#include "core/jobs/jobs_gate.h"
#include "core/model/crash.h"
#include "core/xen/progress.h"

enum {
	JOBS_KEPT = 200,          /* jobs that are over; older ones go */
	JOBS_PER_HOST = 2,        /* at once, of what has no setting */
	JOBS_RUN_AGAIN = 3,       /* tries of what never began */
	JOBS_WRITE_AGAIN = 3,     /* of a record */
	JOBS_CONNECT_MS = 60 * 1000,   /* a host that is not connected */
	JOBS_REFUSED_MS = 30 * 1000,   /* what a step before it should bring */
	JOBS_RELEASE_MS = 60 * 1000,   /* for another host to give way */
	JOBS_UNHEARD_MS = 15 * 60 * 1000,
	JOBS_HELD_MS = 14 * 60 * 1000, /* for a host without which a VM is off;
	                                * before what is needed is given up */
	JOBS_SHOWN_MS = 10 * 1000,     /* until it is shown why it waits */
	JOBS_ASK_MS = 30 * 1000,       /* for the answer to an attach */
	JOBS_CANCEL_MS = 30 * 1000,    /* for the end of what was cancelled */
	JOBS_REPLAY_MS = 10 * 1000,    /* until what it has printed is here again */
	JOBS_WAIT_MS = 100,            /* between two looks at what it waits for */
	JOBS_PAUSE_MS = 1000,          /* the first; then twice as long, up to */
	JOBS_PAUSE_MAX_MS = 60 * 1000,
	JOBS_SECOND_MS = 10 * 1000,    /* until what failed is tried once more */
	JOBS_OLD_MS = 60 * 60 * 1000,  /* what nobody expects any more */
	/* When a command that nobody can say a limit for should have ended. */
	JOBS_LIMIT_MS = 60 * 60 * 1000,
};

/* What the hosts show of a migration. */
struct jobs_copying {
	struct mono at;   /* of the last sample */
	int64_t kb, top_kb_s;
	bool rated;       /* there were two samples */
	bool early;       /* a cancel would arrive within the first round */
	bool suspended;
};

/* How the VM of a job's first outage has fared since its start. */
struct jobs_trial {
	uint32_t domid;          /* 0: not seen yet */
	struct mono end;         /* it must keep that domain until then */
	struct mono waits_since; /* MONO_ZERO: no step waits for it */
	bool passed, failed;
};

/* What is known of a step beside what everybody may see. */
struct jobs_run {
	struct jobs_copying copying;
	struct jobs_trial trial; /* of that VM's start */
	struct command cmd;      /* when has_cmd */
	bool has_cmd;
	bool acked;              /* NOTING: its intent is safe */
	bool started;            /* heard of: the host has its record */
	bool ended;              /* so is its end */
	bool gone;               /* its host was rebooted: it ended with it */
	bool open;               /* over without its end having been heard */
	bool never;              /* it has turned out not to have begun */
	bool looking;            /* UNKNOWN: the truth may still be found */
	bool asked;              /* it was overdue and has been asked about */
	bool cancelled;          /* it was asked to end */
	bool cancel_lost;        /* which it may not have heard */
	bool replay;             /* its output will come from the beginning */
	bool second;             /* it failed once and is tried once more */
	bool held;               /* it waited because of jobs_is_held_up */
	bool kept;               /* its record goes with that of its release */
	bool ahead;              /* others were asked before it was its turn */
	unsigned absent;         /* how often it had never begun */
	struct mono vain;        /* WAITING in vain since; MONO_NEVER: not */
	struct mono held_at;     /* held for the first time; MONO_NEVER: not yet */
	struct mono again;       /* not before */
	int64_t large_gib;       /* of its domain's memory, beyond the usual */
	int64_t pause_ms;        /* until it is tried once more */
	struct mono began_at;    /* its start was asked for, or it was taken over */
	struct mono new_since;   /* what came since then may be its doing */
	struct mono ended_at;    /* its end was heard of */
	struct mono stopped_at;  /* shown to have; MONO_NEVER: not yet */
	struct mono over_at;     /* its outcome was settled */
	char *input;             /* of cmd, if that is more than its body */
	char *why;               /* the last word of why it does not begin */
	struct progress said;
	struct mono rated_at;    /* kb_s counts from then, */
	int64_t rated_kb;        /* when so much was copied */
	unsigned writes;         /* of its intent or outcome that failed */
	struct mono write_at;    /* when it is written again; MONO_NEVER */
};

/* The printed configuration, which the jobs of one turn share. */
struct jobs_settings {
	char *text;
	char stamp[CKSUM_TEXT];
	size_t refs;
};

struct jobs_node {
	struct job *job;
	struct jobs_run *runs;   /* one per step */
	struct mono made;        /* when somebody wanted it */
	bool broken;             /* the journal takes no more: begin nothing */
	char *journal;           /* its word */
	char *arrivals;          /* what its evacuation found there in the end */
	struct jobs_settings *settings;          /* for its tasks, until it is over; or NULL */
	bool check_age;          /* adopted: is it still wanted? */
	bool old;                /* it is not: nobody has gone on with it for long */
	bool slept;              /* this process has stood still since it began */
	unsigned writes;         /* of its end that failed */
	struct mono write_at;
};

struct jobs_item {
	enum job_effect_type type;
	enum job_record record;
	uint64_t seq, job;
	size_t step;
	uint32_t host; /* JOB_LOOK */
	char run_id[RUN_ID_MAX + 1];
	enum note_level level;
	char *text;
};

/* A record on its way. */
struct jobs_write {
	uint64_t seq, job;
	size_t step;
	enum job_record record;
};

struct jobs {
	const struct conf *conf;
	struct mono *asked;      /* by host: to look, last */
	struct mono turned;      /* last */
	int64_t trial_ms;        /* see jobs_set_trial */
	struct jobs_gate gate;   /* its function may be NULL */
	struct jobs_settings *settings; /* since that turn; or NULL */
	char *key;
	struct jobs_node **v; /* by id */
	size_t n, cap;
	uint64_t next_id, next_seq, generation;
	struct jobs_item *queue; /* from head on */
	size_t head, nqueue, queue_cap;
	struct jobs_item taken;
	struct buf command;      /* of the effect taken last */
	struct jobs_write *writes;
	size_t nwrites, writes_cap;
};

/* A step, and all that belongs to it. */
struct jobs_at {
	struct jobs *j;
	struct jobs_node *n;
	size_t i;
	struct job_step *s;
	struct jobs_run *r;
};

/* Steps that may use one of a host's places. */
struct jobs_holders {
	struct jobs_at *v;
	size_t n, cap;
};

/* What every turn has. */
struct jobs_turn {
	const struct model *m;
	struct mono now;
	int64_t wall_ms;
	struct mono *deadline;
	struct jobs_holders *holders; /* by host; while steps begin, else NULL */
};

/* jobs.c */
void jobs_drop_settings(struct jobs_settings **s); /* *s may be NULL */
struct jobs_node *jobs_node_find(const struct jobs *j, uint64_t id);
struct jobs_at jobs_step_at(struct jobs *j, struct jobs_node *n, size_t i);
void jobs_set_state(struct jobs_at *a, enum step_state s, struct mono now);
bool jobs_step_active(const struct job_step *s);
bool jobs_same_vm(const struct request *a, const struct request *b);
const char *jobs_host_name(const struct jobs *j, uint32_t host);

/* jobs_effects.c */
void jobs_effects_free(struct jobs *j);
void jobs_write(struct jobs *j, const struct jobs_node *n, size_t step,
    enum job_record record);
/* Ends a job of which nothing has happened, and nothing will. */
void jobs_refuse(struct jobs *j, struct jobs_node *n, const char *error,
    struct mono now);
void jobs_do(struct jobs_at *a, enum job_effect_type type);
/* Whether something about it is still to be done, or on its way into the journal. */
bool jobs_has_effects(const struct jobs *j, const struct jobs_node *n);
void jobs_ask_look(struct jobs_at *a, uint32_t host);
void jobs_tell(struct jobs *j, const struct jobs_node *n, size_t step,
    enum note_level level, const char *text);

/* jobs_look.c */
/* Whether what the host shows was looked at since then. */
bool jobs_looked(const struct model *m, uint32_t host, struct mono since);
/* As that; where it was not, the host is asked to look. */
bool jobs_look(struct jobs_at *a, const struct jobs_turn *t, uint32_t host,
    struct mono since);

/* jobs_release.c: REQ_RELEASE */
/* Its outcome is in the journal; own: its record on the host may go. */
void jobs_forget(struct jobs_at *a, bool own);
bool jobs_releases(const struct jobs_at *a);
bool jobs_undoes(const struct jobs_at *a); /* it takes the domain away */
bool jobs_is_made(const struct jobs_at *a); /* what it is to let run */
/* From when on the work of a step before can be seen. */
struct mono jobs_done_at(const struct jobs_at *a, size_t before);
/* 0: every live host has looked since then whether it has the VM. */
int jobs_hear_hosts(struct jobs_at *a, const struct jobs_turn *t,
    struct mono since, struct err *err);
/* It may not run: whether its domain is to be taken away instead. waited: for as
 * long as it may. */
bool jobs_undo(struct jobs_at *a, const struct jobs_turn *t,
    const struct err *err, bool waited);

/* jobs_ready.c: REQ_READY */
bool jobs_only_waits(const struct job_step *s);
/* There is no place for it: others wait there already. */
void jobs_wait_for_place(struct jobs_at *a, const struct jobs_turn *t);
/* Whether none of what it comes behind was done, and the first of that. */
bool jobs_waits_for_none(const struct jobs_at *a, size_t *culprit);
/* Its outcome into out[JOBS_TEXT]; false: it is like any other's. */
bool jobs_text_ready(char *out, const struct jobs_at *a);

/* jobs_pause.c */
/* The migration whose guest that step unpauses; or NULL. */
const struct job_step *jobs_migration_of(const struct job *job, size_t step);
/* Whether the guest may be unpaused before that migration ends. xl returns only when
 * Xen has freed the source's memory, which takes longer the more there is. */
bool jobs_may_overtake(const struct jobs_at *a, const struct job_step *before,
    const struct model *m);
/* Whether it is over, and so is a migration that it has overtaken: later steps may
 * need that memory. */
bool jobs_is_through(const struct job *job, size_t step);
/* The end of a start, or of a migration, that is not broken off: without it the
 * guest would stand still. */
bool jobs_ends_handover(const struct jobs_at *a);
/* As that, or the start of a VM that the job has shut down. */
bool jobs_is_needed(const struct jobs_at *a);
/* Or would be, if what has begun before it is done. */
bool jobs_may_be_needed(const struct jobs_at *a, const struct jobs_turn *t);
/* Nobody knows of the step before it whether it was done. Whether it is waited for
 * because it would be needed then. */
bool jobs_may_turn_out(const struct jobs_at *a, size_t before,
    const struct jobs_turn *t);
/* Whether a later step is needed once this one is done, and which. */
bool jobs_was_needed_by(const struct jobs_at *a, size_t *later);
/* Whether its VM, which the job has shut down, stays off because nobody can
 * tell for a silent host that it does not run there, or for one that was just booted
 * that it will not. */
bool jobs_is_held_up(const struct jobs_at *a, const struct model *m);
/* Whether it is not begun because its job is paused. */
bool jobs_rests(const struct jobs_at *a);
bool jobs_all_rests(struct jobs_node *n); /* that is not over */

/* jobs_task.c: REQ_TASK. Each takes any step of the task. */
bool jobs_task_has_begun(const struct job *job, size_t step);
/* True for one step of each task that is under way. */
bool jobs_task_uses_place(const struct job *job, size_t step);
/* Whether the task has replaced all disks with that step. Until then, a failure
 * takes it back. */
bool jobs_task_completes_switch(const struct job *job, size_t step);

/* jobs_backup.c: at each intent and outcome, and at the result of a task. */
void jobs_backup_progress(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);
void jobs_backup_result(const struct job *job, size_t step,
    const struct model *m, const struct notice_sink *to);
/* Its first step that is not done, apart from the recovery; or SIZE_MAX. */
size_t jobs_task_failure(const struct job *job, size_t step);
/* Of a recovery step: false if it is to begin now. It skips one that is not. */
bool jobs_recovery_waits(struct jobs_at *a, const struct jobs_turn *t);
void jobs_replica_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);
void jobs_incident_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);
void jobs_wanted_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);
void jobs_autostart_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);
void jobs_name_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);
void jobs_task_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to);

/* jobs_room.c: whether it need not wait for what else is under way. */
struct jobs_holders *jobs_holders_new(struct jobs *j);
void jobs_holders_free(struct jobs_holders *v, const struct jobs *j);
bool jobs_has_room(const struct jobs_at *a, const struct jobs_turn *t);
/* Whether it ends what b has only asked to end, so that b's job can go on. */
bool jobs_helps(const struct jobs_at *a, const struct jobs_at *b);

/* jobs_trial.c: whether the step must not begin its outage now. It ends one
 * that never may. */
bool jobs_awaits_trial(struct jobs_at *a, const struct jobs_turn *t);

/* jobs_off.c: a host was proven off after the job was made. */
/* Ends the step if it needs that host. */
void jobs_off_end(struct jobs_at *a, const struct jobs_turn *t);
/* Whether it is a task's step that must be cancelled instead. */
bool jobs_off_cancels(const struct jobs_at *a, const struct model *m);
/* Whether that recovery step is an earlier job's, which a failover runs after its
 * proofs. */
bool jobs_off_awaits_proof(const struct jobs_at *a);
/* Lets a step that brings its guest back rely on the proof. */
void jobs_off_rely(struct jobs_at *a, const struct model *m);
/* Adds the hosts that are off to a recovery's command. Its request must not have
 * them, as the journal keeps that for later repairs. */
void jobs_off_tell_recovery(struct jobs_at *a, const struct model *m);

/* jobs_begin.c: from WAITING to RUNNING. */
void jobs_show_wait(struct jobs_at *a, const char *why);
void jobs_turn_waiting(struct jobs_at *a, const struct jobs_turn *t);
void jobs_turn_noting(struct jobs_at *a, const struct jobs_turn *t);
int64_t jobs_limit_ms(struct jobs_at *a); /* of its command */
void jobs_intent_written(struct jobs_at *a, const char *error,
    struct mono now);

/* jobs_settle.c: whether what a command has not brought about by now is not going to
 * happen, as far as it says itself. */
bool jobs_is_final(const struct jobs_at *a);

/* jobs_run.c: RUNNING and UNHEARD. */
void jobs_turn_running(struct jobs_at *a, const struct jobs_turn *t);
void jobs_turn_unheard(struct jobs_at *a, const struct jobs_turn *t);
/* What became of it: also of an UNKNOWN one whose end was not heard. */
void jobs_keep_asking(struct jobs_at *a, const struct jobs_turn *t);
void jobs_grow_pause(struct jobs_run *r); /* before the next try */
void jobs_unheard(struct jobs_at *a, struct mono now);
void jobs_ended(struct jobs_at *a, struct mono now);

/* jobs_settle.c: SETTLING, and UNKNOWN. */
enum jobs_verdict { VERDICT_NOT_YET, VERDICT_DONE, VERDICT_FAILED,
	VERDICT_NEVER /* nothing will ever tell */ };
enum jobs_verdict jobs_judge(const struct jobs_at *a, const struct model *m);
int64_t jobs_settle_limit_ms(const struct jobs_at *a);
/* What a large domain adds to the limit of its command. */
int64_t jobs_memory_ms(const struct jobs_at *a);
/* Each turn of a step that has begun: its deadline grows with its domain. */
void jobs_watch_memory(struct jobs_at *a, const struct model *m);
void jobs_turn_settling(struct jobs_at *a, const struct jobs_turn *t);
void jobs_turn_unknown(struct jobs_at *a, const struct jobs_turn *t);
/* Whether an earlier step has shut down the VM of this one; begun: or is at it, or may
 * have. */
bool jobs_has_shut_down(const struct job *job, size_t step, bool begun);
/* Whether it has, and this is its start. */
bool jobs_is_owed(const struct jobs_at *a);
/* Whether a command may be asked to end without doing harm. */
bool jobs_may_cancel(const struct jobs_at *a);

/* jobs_sight.c: what the hosts show. */
enum jobs_sight { SIGHT_NOT_YET, SIGHT_YES, SIGHT_NO };
enum jobs_sight jobs_see(const struct model *m, const struct request *r,
    struct mono began);
/* Whether the guest is gone or stuck for good after that reboot, and why. */
bool jobs_reboot_failed(char why[CRASH_CAUSE], const struct model *m,
    const struct request *r);
bool jobs_sees(enum request_op op); /* whether it has a look at all */
/* Whether a live host has it, other than what a RELEASE is about. */
bool jobs_is_there(const struct model *m, const struct request *r);
/* The VM's only plain domain on that host, or NULL. */
const struct vm_copy *jobs_copy_on(const struct model *m,
    const struct request *r, uint32_t host, struct uuid *uuid);
/* "alpha shows it running (domain 12)"; for people. */
void jobs_sight_text(char *out, size_t size, const struct model *m,
    const struct request *r);
/* Whether the target of a migration has the guest, and its source only a spent domain. */
bool jobs_sight_sent(const struct model *m, const struct request *r);
/* The memory of its largest domain on the request's host, or 0. */
int64_t jobs_sight_memory_kb(const struct model *m, const struct request *r);
/* A stopped domain that nobody clears away. */
bool jobs_sight_left(const struct model *m, const struct request *r);

/* jobs_end.c: outcomes. */
void jobs_end_step(struct jobs_at *a, enum step_state result,
    const char *outcome, struct mono now, int64_t wall_ms);
void jobs_skip(struct jobs_at *a, const struct jobs_turn *t, const char *fmt,
    ...) __attribute__((format(printf, 3, 4)));
/* Nothing has happened, and why. */
void jobs_fail(struct jobs_at *a, struct mono now, int64_t wall_ms,
    const char *why);
/* An unknown step's truth is known. */
void jobs_amend(struct jobs_at *a, enum step_state result,
    const char *outcome, const struct jobs_turn *t);
void jobs_turn_ending(struct jobs_at *a, const struct jobs_turn *t);
void jobs_turn_end(struct jobs *j, struct jobs_node *n,
    const struct jobs_turn *t);
/* A record of it could not be written: whether it is tried once more. */
bool jobs_write_later(struct jobs_at *a, struct mono now);
void jobs_outcome_written(struct jobs_at *a, const char *error,
    struct mono now);
void jobs_end_written(struct jobs *j, struct jobs_node *n, const char *error,
    struct mono now);

/* jobs_text.c: outcomes in words. */
enum { JOBS_TEXT = 512 };
void jobs_text_done(char *out, const struct jobs_at *a,
    const struct model *m);
void jobs_text_failed(char *out, const struct jobs_at *a,
    const struct model *m);
void jobs_text_unknown(char *out, const struct jobs_at *a,
    const struct model *m);

/* Each turn while a migration runs. */
void jobs_watch_copying(struct jobs_at *a, const struct jobs_turn *t);

/* Gives a new job's backups its time. A plan has none, as the console compares
 * two plans before it applies one. */
void jobs_date_backups(struct job *job);

#endif
