#ifndef BACKENDS_HAPEER_H
#define BACKENDS_HAPEER_H

#include "backends/journal/local_state.h"
#include "backends/monitor/historycopy.h"
#include "backends/step/hostexec.h"

/* A connection to `xendeck ha-node serve` on a host. All calls block, and their
 * errors name the host. */

#define HAPEER_PROTOCOL  "1"
#define HAPEER_ARGV(...) TOOL_ARGV("xendeck", "ha-node", __VA_ARGS__)

struct hapeer {
	struct tool tool;
	struct buf request, answer;
};

/* Close it in any case. */
int hapeer_open(struct hapeer *p, struct hostexec to, struct err *err);
void hapeer_close(struct hapeer *p);

int hapeer_rank(struct hapeer *p, int64_t *rank, struct err *err);
/* That of its settings, to be freed; or NULL and why. */
char *hapeer_history(struct hapeer *p, struct err *err);
int hapeer_get_files(struct hapeer *p, struct hafiles *f, struct err *err);
/* As hafiles_store. */
int hapeer_put_files(struct hapeer *p, const struct hafiles *f,
    const char *expected, struct err *err);
int hapeer_get_journal(struct hapeer *p, struct journal_copy *to,
    journal_copy_take *take, struct err *err);
int
hapeer_get_old_jobs(struct hapeer *p, struct journal_copy *to, struct err *err);
/* Sends what has changed, with a rank in that term. */
int hapeer_put_journal(struct hapeer *p, struct journal_copy *from,
    int64_t term, struct err *err);

/* One batch of the history each: backends/monitor/historycopy.h. `source` is
 * the sender's name. They return 1 if there may be more, 0, or -1. */
int hapeer_get_past(struct hapeer *p, struct historydb *to, const char *source,
    struct err *err);
int hapeer_put_past(struct hapeer *p, struct historydb *from,
    const char *source, struct err *err);

/* The other end, on standard input and output. */
int hapeer_serve(const struct hastate *s, struct err *err);

#endif
