/* See waiting.h. A terminal gets one line that is erased at the end. A pipe or
 * a log gets a line now and then, and only when the wait is long. */
#include "tui/session/waiting.h"

#include <stdio.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "backends/os/clock.h"

enum {
	LIMIT_MS = 5 * 60 * 1000,
	TERMINAL_FIRST_MS = 2000,
	TERMINAL_EVERY_MS = 1000,
	LOG_EVERY_MS = 15000,
	/* A list is printed without the details of a step that takes longer. */
	DETAIL_MS = 10000,
	LINE_SIZE = 240,
};

void
waiting_begin(struct waiting *w, struct session *s, int64_t limit_ms)
{
	int64_t patience_ms = session_patience_ms(s);
	struct mono now = loop_now();

	*w = (struct waiting){ .s = s, .began = now };
	w->patience = mono_add_ms(now, patience_ms);
	w->limit = mono_add_ms(now, LIMIT_MS + s->timeout_ms);
	if (limit_ms > 0)
		w->patience = w->limit = mono_add_ms(now, limit_ms);
	w->show = mono_add_ms(now,
	    isatty(STDERR_FILENO) ? TERMINAL_FIRST_MS : LOG_EVERY_MS);
	s->patience_ms = limit_ms > patience_ms ? limit_ms : patience_ms;
	session_tell_terms(s);
}

void
waiting_end(struct waiting *w)
{
	if (w->columns > 0)
		fprintf(stderr, "\r%*s\r", w->columns, "");
	w->columns = 0;
}

static void
show(struct waiting *w, const char *host, const char *what)
{
	struct mono now = loop_now();
	struct winsize size = { 0 };
	char line[LINE_SIZE];

	snprintf(line, sizeof line, "xendeck: waiting for %s: %s (%lld s)",
	    host, what, (long long)mono_diff_ms(now, w->began) / 1000);
	if (!isatty(STDERR_FILENO)) {
		fprintf(stderr, "%s\n", line);
		w->show = mono_add_ms(now, LOG_EVERY_MS);
		return;
	}
	ioctl(STDERR_FILENO, TIOCGWINSZ, &size);
	waiting_end(w);
	w->columns = fprintf(stderr, "%.*s",
	    size.ws_col > 0 ? size.ws_col - 1 : LINE_SIZE, line);
	w->show = mono_add_ms(now, TERMINAL_EVERY_MS);
}

/* host NULL: there is nothing to show. */
static bool
turn(struct waiting *w, const char *host, const char *what, struct mono end,
    struct mono next)
{
	if (w->s->frozen || mono_reached(end, loop_now()))
		return false;
	if (host != NULL && mono_reached(w->show, loop_now()))
		show(w, host, what);
	if (host != NULL)
		mono_lower(&next, w->show);
	mono_lower(&next, end);
	session_turn(w->s, next);
	return true;
}

bool
waiting_for(struct waiting *w, uint32_t host, const char *what,
    struct mono next)
{
	const struct conf *c = &w->s->conf;

	return turn(w, host < c->nhosts ? c->hosts[host].name : "the hosts",
	    what, w->limit, next);
}

/* --- Hosts --------------------------------------------------------------- */

/* Its next poll comes, or its link fails, within that poll's time limit.
 * Neither happens to a simulated host, or after wiring_stay_local. */
static bool
lags(const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);

	return h->health == HOST_STALE && h->link == LINK_LIVE &&
	    wiring_is_connected(&s->wiring, host);
}

/* What the host is at work on, or NULL. One that has failed is only retried. */
static const char *
step_of(const struct session *s, uint32_t host, struct mono *since)
{
	const struct host *h = model_host(s->model, host);
	const char *step;

	*since = loop_now();
	if (s->frozen || h->health == HOST_DOWN || h->health == HOST_REFUSED)
		return NULL;
	step = wiring_awaited(&s->wiring, host, since);
	return step == NULL && lags(s, host) ? "its next poll" : step;
}

static bool
lacks_details(const struct session *s, uint32_t host, struct mono *next)
{
	struct mono since, end;

	if (model_defs(s->model, host) != NULL ||
	    step_of(s, host, &since) == NULL)
		return false;
	end = mono_add_ms(since,
	    clock_limit(s->timeout_ms > DETAIL_MS ? s->timeout_ms : DETAIL_MS));
	if (mono_reached(end, loop_now()))
		return false;
	mono_lower(next, end);
	return true;
}

bool
waiting_for_hosts(struct waiting *w, enum session_need need, struct mono next)
{
	const struct session *s = w->s;
	const char *what = NULL, *first = NULL;
	size_t missing = 0;
	char who[LINE_SIZE / 2];

	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		struct mono since;

		if (session_has_heard(s, i, need) && !lags(s, i) &&
		    (need != NEED_RATES || !lacks_details(s, i, &next)))
			continue;
		missing++;
		if (what == NULL && (what = step_of(s, i, &since)) != NULL)
			first = s->conf.hosts[i].name;
	}
	if (missing == 0)
		return false;
	if (what == NULL)
		return turn(w, NULL, NULL, w->patience, next);
	snprintf(who, sizeof who, "%s and %zu more", first, missing - 1);
	return turn(w, missing > 1 ? who : first, what, w->limit, next);
}

bool
waiting_complain(const struct session *s, uint32_t host)
{
	struct mono since;
	const char *step = step_of(s, host, &since);

	if (step == NULL || !wiring_is_connected(&s->wiring, host))
		return false;
	fprintf(stderr,
	    "xendeck: %s is slow: still waiting for %s; wait longer with "
	    "--timeout\n",
	    s->conf.hosts[host].name, step);
	return true;
}
