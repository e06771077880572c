/* See session.h. Events take one way: backend, recorder and tape, model. */
#include "tui/session/session.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "core/base/mem.h"
#include "core/model/hoststate.h"
#include "core/model/unread.h"
#include "tui/session/abandoned.h"
#include "tui/session/memory.h"
#include "tui/session/sandbox.h"
#include "tui/session/seen.h"
#include "tui/session/waiting.h"
#include "tui/term/text.h"
#include "tui/term/when.h"
#include "tui/term/zone.h"

static void
emit(void *arg, const struct event *e)
{
	struct session *s = arg;

	if (s->recorder != NULL && s->recorder_err.kind == ERR_NONE)
		recorder_add(s->recorder, e, &s->recorder_err);
	if (s->tape != NULL)
		wiring_tape_add(s->tape, e);
	if (e->type == EVENT_OBS && e->host < s->conf.nhosts) {
		s->nobs[e->host]++;
	}
	if (s->also.emit != NULL)
		s->also.emit(s->also.arg, e);
	if (s->reel == NULL) /* else its reading has done it */
		model_apply(s->model, e);
}

/* For tests. The timeouts that protect a real host must never be shortened. */
static int
simulator_speed(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nhosts; i++)
		if (conf->hosts[i].transport != TRANSPORT_SIM)
			return 1;
	return clock_simulator_speed();
}

void
session_open(struct session *s, struct conf *conf)
{
	struct event_sink sink = { .emit = emit, .arg = s };

	*s = (struct session){ .conf = *conf };
	*conf = (struct conf){ 0 };
	s->conf.ahead_s = zone_own_ahead_s;
	s->conf.reader_ahead_s = text_ahead_s;
	gethostname(s->conf.machine, sizeof s->conf.machine - 1);
	memcpy(s->conf_seen, s->conf.stamp, sizeof s->conf_seen);
	s->model = model_new(&s->conf);
	s->nobs = x_calloc(s->conf.nhosts, sizeof *s->nobs);
	wiring_open(&s->wiring, &s->conf, &sink);
	s->wiring.loop.speed = simulator_speed(&s->conf);
	wiring_demo_replicas(&s->wiring);
	sandbox_keep(&s->wiring);
}

int
session_open_replay(struct session *s, const char *path, struct err *err)
{
	*s = (struct session){ 0 };
	conf_init(&s->conf);
	s->reel = wiring_open_reel(path, &s->conf, err);
	if (s->reel == NULL) {
		conf_free(&s->conf);
		return -1;
	}
	s->nobs = x_calloc(s->conf.nhosts, sizeof *s->nobs);
	return 0;
}

void
session_close(struct session *s)
{
	if (s->reads_journal && s->reel == NULL)
		memory_note_returns(s);
	historyout_close(&s->history_out, &s->wiring);
	wiring_close(&s->wiring);
	wiring_end_logins(&s->sockets);
	x_free(s->nobs);
	oaths_free(&s->oaths);
	wiring_tape_free(s->tape);
	if (s->reel == NULL) {
		seen_save(s->model);
		model_free(s->model);
	} else {
		reading_close(&s->reading);
		s->reel->ops->free(s->reel);
	}
	for (size_t i = 0; i < s->nretired; i++)
		conf_free(&s->retired[i]);
	x_free(s->retired);
	conf_free(&s->conf);
}

void
session_tell_terms(struct session *s)
{
	if (!s->frozen)
		wiring_set_terms(&s->wiring,
		    &(struct wiring_terms){ s->brief, s->patience_ms,
			s->calm ? s->conf.stale_ms / 2 : 0,
			s->stores ? s->sockets : NULL });
}

void
session_expect_storage(struct session *s)
{
	wiring_begin_logins(&s->sockets);
	s->stores = s->calm = true;
}

void
session_set_calm(struct session *s, bool calm)
{
	if (s->calm == calm)
		return;
	s->calm = calm;
	session_tell_terms(s);
}

void
session_keep_tape(struct session *s)
{
	s->tape = wiring_tape_open(&s->conf, &s->tape_err);
}

void
session_note(struct session *s, uint32_t host, enum note_level level,
    const char *text)
{
	const struct event e = {
		.type = EVENT_NOTE,
		.host = host,
		.at = loop_now(),
		.wall_ms = loop_wall_ms(),
		.u.note = { level, text },
	};

	emit(s, &e);
}

void
session_maintain(struct session *s, const struct maintenance_record *r)
{
	const struct event e = {
		.type = EVENT_MAINTENANCE,
		.host = conf_find_host(&s->conf, r->host),
		.at = loop_now(),
		.wall_ms = loop_wall_ms(),
		.u.maintenance = { r->since_ms, r->who, r->why },
	};

	if (r->vm != NULL)
		model_maintain(s->model, r);
	else if (e.host != CONF_NO_HOST && strcmp(r->cluster, s->conf.clusters[
	    s->conf.hosts[e.host].cluster].name) == 0)
		emit(s, &e);
}

/* What counts for nothing now would count for nothing then. */
bool
session_swear(struct session *s, const struct oath *o)
{
	const struct event e = {
		.type = EVENT_OATH,
		.host = o->host,
		.at = loop_now(),
		.wall_ms = loop_wall_ms(),
		.u.sworn = o->vm,
	};

	if (!model_may_swear(s->model, o->host, o->vm, o->sworn_ms))
		return false;
	emit(s, &e);
	return true;
}

void
session_settle_oaths(struct session *s)
{
	struct oath o;

	while (oaths_take(&s->oaths, s->model, loop_now(), &o))
		session_swear(s, &o);
}

void
session_hear_oath(struct session *s, const struct oath *o)
{
	oaths_add(&s->oaths, o, loop_now());
	session_settle_oaths(s);
}

void
session_turn(struct session *s, struct mono deadline)
{
	struct mono next = deadline;

	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
	loop_turn(&s->wiring.loop, -1, 0, next);
	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
	session_settle_oaths(s);
}

/* --- What hosts have said ------------------------------------------------------ */

bool
session_has_heard(const struct session *s, uint32_t host, enum session_need need)
{
	const struct host *h = model_host(s->model, host);

	if (need == NEED_FRESH || h->link == LINK_REFUSED || h->link == LINK_DOWN)
		return true;
	/* The second observation is the first one with rates. */
	return s->nobs[host] >= (need == NEED_RATES ? 2 : 1) &&
	    (need != NEED_DEFS || model_defs(s->model, host) != NULL);
}

bool
session_knows(const struct session *s, enum session_need need)
{
	for (uint32_t i = 0; i < s->conf.nhosts; i++)
		if (!session_has_heard(s, i, need))
			return false;
	return true;
}

static void
await(struct session *s, enum session_need need, int64_t limit_ms)
{
	struct waiting w;

	waiting_begin(&w, s, limit_ms);
	while (waiting_for_hosts(&w, need, MONO_NEVER))
		;
	waiting_end(&w);
}

int64_t
session_patience_ms(const struct session *s)
{
	enum { AWAIT_MS = 30000 };

	return s->timeout_ms > AWAIT_MS ? s->timeout_ms : AWAIT_MS;
}

/* The host's note names the step that has failed or timed out. */
static void
complain_of_files(const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);

	if (!waiting_complain(s, host))
		fprintf(stderr, "xendeck: %s has not sent its guest files yet%s%s%s; "
		    "if it is slow, wait longer with --timeout 5m\n", h->name,
		    h->note != NULL ? " (" : "", h->note != NULL ? h->note : "",
		    h->note != NULL ? ")" : "");
}

void
session_await(struct session *s, enum session_need need)
{
	await(s, need, 0);
	if (s->reads_journal)
		wiring_hear_guard(&s->conf, s->model);
	abandoned_note_debts(s);
	for (uint32_t i = 0; i < s->conf.nhosts; i++)
		if (s->nobs[i] > 0 && !session_has_heard(s, i, need))
			complain_of_files(s, i);
}

size_t
session_report_unread(const struct session *s)
{
	struct err why;
	size_t n = 0;

	for (uint32_t i = 0; i < s->conf.nhosts; i++)
		if (model_has_fresh_defs(s->model, i) &&
		    unread_check(s->model, i, &why) != 0) {
			fprintf(stderr, "xendeck: %s\n", why.msg);
			n++;
		}
	return n;
}

void
session_report_files(const struct session *s)
{
	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		const struct defs *d = model_defs(s->model, i);

		if (d != NULL && d->note != NULL)
			fprintf(stderr, "xendeck: %s: %s\n", s->conf.hosts[i].name,
			    d->note);
	}
	session_report_unread(s);
}

/* A host that has just grown silent is waited for only while its link lasts. */
void
session_refresh(struct session *s)
{
	enum { FRESH_MS = 5000 };
	struct mono since = loop_now(), end = mono_add_ms(since, FRESH_MS);
	bool waits = true;

	for (uint32_t i = 0; s->calm && i < s->conf.nhosts; i++)
		wiring_control(&s->wiring, i, CONTROL_LOOK, since);
	session_set_calm(s, false);
	while (waits && mono_before(loop_now(), end)) {
		session_turn(s, end);
		waits = false;
		for (uint32_t i = 0; i < s->conf.nhosts; i++) {
			const struct host *h = model_host(s->model, i);

			waits |= h->health == HOST_LIVE &&
			    mono_before(h->last, since);
		}
	}
	await(s, NEED_FRESH, 0);
}

/* A VM that seems to be on two hosts may be on its way between them, or run
 * twice: which of the two, the model knows a moment later. */
static bool
is_settled(const struct session *s)
{
	for (size_t i = 0; i < model_nvms(s->model); i++) {
		const struct vm *vm = model_vm_at(s->model, i);

		if (vm->ncopies > 1 && vm->conflict == CONFLICT_NONE)
			return false;
	}
	return true;
}

/* --- Recordings ------------------------------------------------------------- */

static void
play(struct session *s, struct mono to)
{
	size_t all = SIZE_MAX;

	reading_roll(&s->reading, to, &all);
}

static void
begin(struct session *s, const struct event_sink *tee)
{
	reading_close(&s->reading);
	reading_open(&s->reading, s->reel, &s->conf, MONO_ZERO);
	s->reading.tee = tee;
	s->model = s->reading.model;
}

/* The end must be known before a moment can be found. */
static int
find_moment(struct session *s, struct mono *to)
{
	struct reel *r = s->reel;
	struct when_span span;
	char why[200];
	int64_t wall;

	begin(s, NULL);
	play(s, MONO_NEVER);
	span = (struct when_span){
		.first = r->wall_ms + r->first.ns / 1000000,
		.last = r->wall_ms + r->last.ns / 1000000,
	};
	span.at = span.last;
	if (when_parse(&span, s->at, &wall, why, sizeof why) != 0) {
		fprintf(stderr, "xendeck: %s\n", why);
		return -1;
	}
	*to = mono_add_ms(MONO_ZERO, wall - r->wall_ms);
	return 0;
}

static int
gather_recorded(struct session *s)
{
	const struct event_sink tee = { .emit = emit, .arg = s };
	struct mono to = MONO_NEVER;

	if (s->at != NULL && find_moment(s, &to) != 0)
		return -1;
	begin(s, &tee);
	play(s, to);
	s->reading.tee = NULL;
	return 0;
}

int
session_gather(struct session *s, int64_t limit_ms)
{
	enum { SETTLE_MS = 3000 };
	struct mono end = limit_ms > 0 ? mono_add_ms(loop_now(), limit_ms) :
	    MONO_NEVER;

	if (s->reel != NULL)
		return gather_recorded(s);
	await(s, NEED_RATES, limit_ms);
	mono_lower(&end, mono_add_ms(loop_now(), SETTLE_MS));
	while (!is_settled(s) && mono_before(loop_now(), end))
		session_turn(s, end);
	return 0;
}

int64_t
session_wall_ms(const struct session *s, struct mono at)
{
	if (s->reel != NULL)
		return s->reel->wall_ms + mono_diff_ms(at, MONO_ZERO);
	return loop_wall_ms() - mono_diff_ms(loop_now(), at);
}

size_t
session_complain_of(const struct session *s, uint32_t cluster)
{
	size_t n = 0;

	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		const struct host *h = model_host(s->model, i);

		if (h->cluster != cluster || h->health == HOST_LIVE ||
		    host_rests(h) ||
		    (h->seen && s->reel != NULL))
			continue;
		n++;
		if (hostoff_is(s->model, h)) {
			fprintf(stderr, "xendeck: %s is off\n", h->name);
			continue;
		}
		if (waiting_complain(s, i))
			continue;
		fprintf(stderr, "xendeck: %s%s%s\n",
		    h->reason != NULL ? "" : h->name,
		    h->reason != NULL ? "" : ": ",
		    h->reason != NULL ? h->reason : "did not answer in time");
	}
	return n;
}

size_t
session_complain(const struct session *s)
{
	size_t n = 0;

	for (uint32_t i = 0; i < s->conf.nclusters; i++)
		n += session_complain_of(s, i);
	return n;
}
