#ifndef BACKENDS_HASYNC_PEER_LINK_H
#define BACKENDS_HASYNC_PEER_LINK_H

#include "backends/journal/local_state.h"
#include "backends/monitor/historycopy.h"
#include "backends/step/hostexec.h"

/* A connection to `xendeck ha-node serve` on a host. All calls block, and their
 * errors name the host. */

#define PEER_LINK_PROTOCOL  "1"
#define PEER_LINK_ARGV(...) TOOL_ARGV("xendeck", "ha-node", __VA_ARGS__)

struct peer_link {
	struct tool tool;
	struct buf request, answer;
};

/* Close it in any case. */
int peer_link_open(struct peer_link *p, struct hostexec to, struct err *err);
void peer_link_close(struct peer_link *p);

int peer_link_rank(struct peer_link *p, int64_t *rank, struct err *err);
/* That of its settings, to be freed; or NULL and why. */
char *peer_link_history(struct peer_link *p, struct err *err);
int peer_link_get_files(struct peer_link *p, struct config_files *f,
    struct err *err);
/* As config_files_store. */
int peer_link_put_files(struct peer_link *p, const struct config_files *f,
    const char *expected, struct err *err);
int peer_link_get_journal(struct peer_link *p, struct journal_copy *to,
    journal_copy_take *take, struct err *err);
int peer_link_get_old_jobs(struct peer_link *p, struct journal_copy *to,
    struct err *err);
/* Sends what has changed, with a rank in that term. */
int peer_link_put_journal(struct peer_link *p, struct journal_copy *from,
    int64_t term, struct err *err);

/* One batch of the history each: backends/monitor/historycopy.h. `source` is
 * the sender's name. They return 1 if there may be more, 0, or -1. */
int peer_link_get_past(struct peer_link *p, struct historydb *to,
    const char *source, struct err *err);
int peer_link_put_past(struct peer_link *p, struct historydb *from,
    const char *source, struct err *err);

/* The other end, on standard input and output. */
int peer_link_serve(const struct local_state *s, struct err *err);

#endif
