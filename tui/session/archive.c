/* Starts and feeds the processes of backends/monitor/spanwrite.h. */
#include "tui/session/archive.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/monitor/spanwrite.h"
#include "backends/sim/simstory.h"
#include "core/base/mem.h"
#include "tui/session/sharing.h"

static void
ignore(void *arg, const struct span *s)
{
	(void)arg;
	(void)s;
}

static struct backend *
start(const struct archive *a, struct wiring *w,
    void (*run)(const struct spanpipe_job *job, int fd), int linger_ms)
{
	struct backend *b = spanpipe_new(&(struct spanpipe_job){ run, w->conf,
					     a->file, linger_ms },
	    &(struct span_sink){ ignore, NULL });

	wiring_add(w, b);
	return b;
}

void
archive_put(struct archive *a, struct wiring *w, const struct span *s)
{
	enum { STORE_MS = 10000, FORWARD_MS = 2000 };

	if (a->store == NULL) {
		if (w->conf->simulated ||
		    (a->file = sharing_file(w->conf)) == NULL)
			return;
		a->store = start(a, w, spanwrite_store, STORE_MS);
		if (w->conf->history != NULL)
			a->forward = start(a, w, spanwrite_forward, FORWARD_MS);
	}
	spanpipe_put(a->store, s);
}

void
archive_share(struct archive *a, struct wiring *w, struct span s,
    int64_t until_ms)
{
	char until[24];

	snprintf(until, sizeof until, "%" PRId64, until_ms);
	s.data = until;
	s.seen_ms = loop_wall_ms();
	if (w->conf->history != NULL)
		archive_put(a, w, &s);
}

const char *
archive_trouble(const struct archive *a)
{
	const char *text = a->store != NULL ? spanpipe_trouble(a->store) : NULL;

	if (text == NULL && a->forward != NULL)
		text = spanpipe_trouble(a->forward);
	return text != NULL ? text : "";
}

void
archive_close(struct archive *a, struct wiring *w)
{
	wiring_end(w, a->store);
	wiring_end(w, a->forward);
	x_free(a->file);
}

static void
open_demo(struct spandb *d, const struct conf *conf)
{
	const struct simstory story = simstory(conf, loop_wall_ms() / 1000);
	struct buf lines;

	buf_init(&lines, 1 << 20);
	simstory_spans(&story, &(struct span_sink){ span_collect, &lines });
	spanwrite_open(d, SPANDB_MEMORY);
	spanwrite_lines(d, lines.p, lines.len, SPANWRITE_OWN);
	buf_free(&lines);
}

int
archive_query(const struct conf *conf, const char *sql,
    const char *const *params,
    void (*row)(void *arg, const char *const *fields), void *arg,
    struct err *err)
{
	char *place = sharing_place(conf);
	struct spandb d = { .lite = NULL };

	if (conf->sim.demo)
		open_demo(&d, conf);
	else
		spandb_open(&d, place != NULL ? place : SPANDB_MEMORY, false);
	if (spandb_is_set_up(&d))
		spandb_query(&d, sql, params, row, arg);
	spandb_close(&d);
	x_free(place);
	*err = d.err;
	return err->kind == ERR_NONE ? 0 : -1;
}
