/* Starts and feeds the processes of backends/monitor/historywrite.h. */
#include "tui/session/historyout.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/monitor/historywrite.h"
#include "backends/sim/simstory.h"
#include "core/base/mem.h"
#include "tui/session/historyin.h"

static void
ignore(void *arg, const struct span *s)
{
	(void)arg;
	(void)s;
}

static struct backend *
start(const struct historyout *a, struct wiring *w,
    void (*run)(const struct historypipe_job *job, int fd), int linger_ms)
{
	struct backend *b = historypipe_new(&(struct historypipe_job){ run,
						w->conf, a->file, linger_ms },
	    &(struct span_sink){ ignore, NULL });

	wiring_add(w, b);
	return b;
}

void
historyout_put(struct historyout *a, struct wiring *w, const struct span *s)
{
	enum { STORE_MS = 10000, FORWARD_MS = 2000 };

	if (a->store == NULL) {
		if (w->conf->simulated ||
		    (a->file = historyin_file(w->conf)) == NULL)
			return;
		a->store = start(a, w, historywrite_store, STORE_MS);
		if (w->conf->history != NULL)
			a->forward =
			    start(a, w, historywrite_forward, FORWARD_MS);
	}
	historypipe_put(a->store, s);
}

void
historyout_share(struct historyout *a, struct wiring *w, struct span s,
    int64_t until_ms)
{
	char until[24];

	snprintf(until, sizeof until, "%" PRId64, until_ms);
	s.data = until;
	s.seen_ms = loop_wall_ms();
	if (w->conf->history != NULL)
		historyout_put(a, w, &s);
}

const char *
historyout_trouble(const struct historyout *a)
{
	const char *text =
	    a->store != NULL ? historypipe_trouble(a->store) : NULL;

	if (text == NULL && a->forward != NULL)
		text = historypipe_trouble(a->forward);
	return text != NULL ? text : "";
}

void
historyout_close(struct historyout *a, struct wiring *w)
{
	wiring_end(w, a->store);
	wiring_end(w, a->forward);
	x_free(a->file);
}

static void
open_demo(struct historydb *d, const struct conf *conf)
{
	const struct simstory story = simstory(conf, loop_wall_ms() / 1000);
	struct buf lines = BUF_INIT(1 << 20);

	simstory_spans(&story, &(struct span_sink){ span_collect, &lines });
	historywrite_open(d, HISTORYDB_MEMORY);
	historywrite_lines(d, lines.p, lines.len, HISTORYWRITE_OWN);
	buf_free(&lines);
}

int
historyout_query(const struct conf *conf, const char *sql,
    const char *const *params,
    void (*row)(void *arg, const char *const *fields), void *arg,
    struct err *err)
{
	char *place = historyin_place(conf);
	struct historydb d = { .lite = NULL };

	if (conf->sim.demo)
		open_demo(&d, conf);
	else
		historydb_open(&d, place != NULL ? place : HISTORYDB_MEMORY,
		    false);
	if (historydb_is_set_up(&d))
		historydb_query(&d, sql, params, row, arg);
	historydb_close(&d);
	x_free(place);
	*err = d.err;
	return err->kind == ERR_NONE ? 0 : -1;
}
