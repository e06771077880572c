/* Copies the history database between the hosts. It has its own process and
 * connections, because a year of statistics must not delay the journal. It
 * copies both ways, as each host's guard may have recorded alone. */
#include "backends/hasync/history_sync.h"

#include <signal.h>

#include "backends/hasync/peer_link.h"
#include "backends/monitor/historywrite.h"
#include "core/base/mem.h"

/* The pause between batches lets guard and the consoles have the file. */
enum { ROUND_MS = 30000, BATCH_MS = 100 };

struct copier {
	struct peer_link peer;
	bool open;
	int64_t retry_ms; /* so that a dead host holds up no other */
};

static void
disconnect(struct copier *m)
{
	if (m->open)
		peer_link_close(&m->peer);
	*m = (struct copier){ .retry_ms = tool_now_ms() + ROUND_MS };
}

/* Returns 1 if there may be more, 0, or -1. */
static int
copy_batch(struct copier *m, struct historydb *d, const struct conf *conf,
    const char *host, struct err *err)
{
	int sent, fetched;

	if (!m->open) {
		m->open = true;
		if (peer_link_open(&m->peer,
			(struct hostexec){ conf, host, NULL }, err) != 0)
			return -1;
	}
	sent = peer_link_put_past(&m->peer, d,
	    conf->hosts[conf_self(conf)].name, err);
	if (sent < 0)
		return -1;
	fetched = peer_link_get_past(&m->peer, d, host, err);
	return fetched != 0 ? fetched : sent;
}

/* An unreachable host has its own alarm. */
static bool
make_round(struct copier *all, struct historydb *d, const struct conf *conf,
    int fd)
{
	struct err err, trouble = { 0 };
	bool more = false;

	for (uint32_t i = 0; i < conf->nhosts; i++) {
		int rc;

		if (conf->hosts[i].is_self || conf_is_server(conf, i) ||
		    tool_now_ms() < all[i].retry_ms)
			continue;
		rc = copy_batch(&all[i], d, conf, conf->hosts[i].name, &err);
		more |= rc > 0;
		if (rc >= 0)
			continue;
		disconnect(&all[i]);
		if (err.kind != ERR_UNREACHABLE)
			trouble = err;
	}
	historypipe_report(fd, trouble.msg);
	return more;
}

static void
run(const struct historypipe_job *job, int fd)
{
	struct historydb d = { .lite = NULL };
	struct copier *all;
	struct local_state s;
	bool more;

	if (local_state_init(&s, NULL) != 0)
		return;
	signal(SIGPIPE, SIG_IGN);
	all = x_calloc(job->conf->nhosts, sizeof *all);
	do {
		historywrite_open(&d, s.history);
		more = make_round(all, &d, job->conf, fd);
	} while (historypipe_rest(fd, more ? BATCH_MS : ROUND_MS));
	for (uint32_t i = 0; i < job->conf->nhosts; i++)
		disconnect(&all[i]);
	historydb_close(&d);
	x_free(all);
}

struct backend *
history_sync_new(const struct conf *conf, const struct span_sink *sink)
{
	enum { LINGER_MS = 1000 };

	return historypipe_new(&(struct historypipe_job){ run, conf, NULL,
				   LINGER_MS },
	    sink);
}
