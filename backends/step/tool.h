#ifndef BACKENDS_TOOL_H
#define BACKENDS_TOOL_H

#include <stdint.h>

#include "backends/os/spawn.h"
#include "core/base/buf.h"

/* An outside program, run by a step. Every wait ends when the program has been
 * silent for too long, or when the step is cancelled. */

enum {
	TOOL_STALL_MS = 5 * 60 * 1000,
	TOOL_OUTPUT_MAX = 32 << 20,
	TOOL_CAUSE = 400,
	TOOL_SSH_FAILED = 255,
};

/* A login may print text of its own, so a command there begins with this line.
 * Its first letter must not recur in it. */
#define TOOL_MARK    "xendeck-opens"
#define TOOL_OPENING "echo " TOOL_MARK "; "

struct tool {
	struct spawn child;
	const char *name; /* begins its error messages */
	int64_t stall_ms; /* the longest silence */
	bool insist;      /* a cancel does not interrupt it */
	bool is_ssh;
	const char *awaited; /* the rest of the mark; NULL once it has come */
	int status;          /* as a shell reports it; -1 until it has ended */
	struct buf errors;   /* the end of its standard error */
	/* It sees each line of that, and returns true to drop it. Or NULL. */
	bool (*notice)(void *arg, const char *line);
	void *arg;
	size_t noticed; /* bytes of errors that it has seen */
};

#define TOOL_NONE ((struct tool){ .child = SPAWN_NONE, .status = -1 })

/* From now on SIGTERM, SIGINT and SIGHUP cancel the step. */
void tool_catch_signals(void);
/* While is_due(arg) holds, the step counts as cancelled too. NULL ends that. */
void tool_interrupt_when(bool (*is_due)(void *arg), void *arg);
/* The same for a second cause, which tool_interrupt_when leaves in force. */
void tool_interrupt_also(bool (*is_due)(void *arg), void *arg);
/* -1 once the step is cancelled. */
int tool_check_cancel(struct err *err);
/* Waits that long; -1 if the step is cancelled meanwhile. */
int tool_sleep(int64_t ms, struct err *err);
int64_t tool_now_ms(void); /* monotonic */
/* A program in PATH or /usr/sbin; or a pattern of absolute paths. */
bool tool_exists(const char *name);
/* -1 unless the program is in PATH. The error names its package. */
int tool_need(const char *program, const char *package, struct err *err);

/* The name is borrowed. Call tool_free in any case. */
int tool_start(struct tool *t, const char *name, const char *const *argv,
    enum spawn_mode mode, struct err *err);
/* Its command begins with TOOL_OPENING. The functions here then drop what comes
 * before the mark. */
void tool_expect_mark(struct tool *t);
/* For those who poll its output themselves: call it when that can be read.
 * True: the login's text was read, so poll again. */
bool tool_skip_login(struct tool *t);
/* Instead of that: waits for the mark, or the end of the output. */
int tool_await_mark(struct tool *t, struct err *err);
/* Fewer than n bytes only at the end of its output. */
ssize_t tool_read(struct tool *t, void *data, size_t n, struct err *err);
/* As many as there are, but at least one; 0 at the end of its output. */
ssize_t tool_read_some(struct tool *t, void *data, size_t n, struct err *err);
int tool_write(struct tool *t, const void *data, size_t n, struct err *err);
/* Adds what is waiting on its standard error to t->errors; never blocks. */
void tool_hear(struct tool *t);
void tool_forget_errors(struct tool *t);
/* -1 if the step is cancelled, or it has been silent for too long since then.
 */
int tool_check_stall(const struct tool *t, int64_t since, struct err *err);
/* Closes its input, adds the rest of its output to out (NULL: drops it) and
 * waits for its end. -1 unless it exits with 0; the error is then "NAME: " and
 * the last line of t->errors. */
int tool_finish(struct tool *t, struct buf *out, struct err *err);
/* Always -1: that error, whatever its exit code. */
int tool_report(const struct tool *t, struct err *err);
/* The same for a part of its work, which ended with that status. */
int tool_report_status(const struct tool *t, int status, struct err *err);
/* Feeds it the input (or NULL), then as tool_finish. */
int
tool_talk(struct tool *t, const char *input, struct buf *out, struct err *err);
/* Asks it to end if it still runs. */
void tool_free(struct tool *t);

/* All of the above, for a program whose status and errors need no closer look.
 * stall_ms 0: TOOL_STALL_MS. */
int tool_run(const char *const *argv, const char *input, struct buf *out,
    int64_t stall_ms, struct err *err);
/* As tool_run, but returns its exit status; -1 if it did not end. Unless that
 * is 0, err has the cause. */
int tool_status(const char *const *argv, struct buf *out, int64_t stall_ms,
    struct err *err);

#define TOOL_ARGV(...) ((const char *const[]){ __VA_ARGS__, NULL })

#endif
