/* Both databases are read, so the guard's own machine keeps its results while
 * PostgreSQL is down. The wall links this file; it writes nothing. */
#include "tui/session/historyin.h"

#include "backends/monitor/historydb.h"
#include "backends/monitor/historypipe.h"
#include "backends/sim/simchecks.h"
#include "core/base/mem.h"
#include "core/model/notice.h"

char *
historyin_file(const struct conf *conf)
{
	char *journal = wiring_journal_path(conf, NULL);
	char *file = journal != NULL ? x_asprintf("%s-history", journal) : NULL;

	x_free(journal);
	return file;
}

char *
historyin_place(const struct conf *conf)
{
	if (conf->simulated)
		return NULL;
	return conf->history != NULL ? x_strdup(conf->history) :
				       historyin_file(conf);
}

static void
take_local(void *arg, const struct span *span)
{
	const struct historyin *s = arg;

	if (!s->acks_only)
		services_apply(s->model, span);
}

static void
take_remote(void *arg, const struct span *span)
{
	const struct historyin *s = arg;
	struct alarm_record r;
	struct notice n;

	if (span_is(span, "ack") && s->alarms != NULL) {
		alarm_record_read(&r, span->subject, span_number(span->data),
		    span->text);
		alarms_heard(s->alarms, &r, loop_now(), loop_wall_ms());
	}
	if (notice_from_span(&n, model_conf(s->model), span) &&
	    (!s->acks_only || n.kind == NOTICE_INCIDENT_ACK ||
		n.kind == NOTICE_SURGE_ACK || n.kind == NOTICE_DIFFERENCE_ACK ||
		n.kind == NOTICE_REMOVAL_ACK))
		notice_apply(s->model, &n);
	take_local(arg, span);
}

static struct backend *
follow(struct historyin *s, const char *place,
    void (*take)(void *arg, const struct span *span))
{
	struct backend *b;

	if (place == NULL)
		return NULL;
	b = historypipe_new(&(struct historypipe_job){ historypipe_follow,
				model_conf(s->model), place, 0 },
	    &(struct span_sink){ take, s });
	wiring_add(s->wiring, b);
	return b;
}

void
historyin_open(struct historyin *s)
{
	const struct conf *conf = model_conf(s->model);

	if (conf->simulated) {
		s->local = simchecks_new(s->model);
		wiring_add(s->wiring, s->local);
		return;
	}
	if (conf->nchecks + conf->nreactions > 0 && !s->acks_only)
		s->file = historyin_file(conf);
	s->local = follow(s, s->file, take_local);
	s->remote = follow(s, conf->history, take_remote);
}

void
historyin_close(struct historyin *s)
{
	wiring_end(s->wiring, s->local);
	wiring_end(s->wiring, s->remote);
	x_free(s->file);
}

static int
finish(struct historydb *d, struct err *err)
{
	historydb_close(d);
	*err = d->err;
	return err->kind == ERR_NONE ? 0 : -1;
}

int
historyin_read_from(const char *place, const struct span_sink *to,
    struct err *err)
{
	struct historydb d = { .lite = NULL };

	if (place != NULL && historydb_open(&d, place, false) == 0 &&
	    historydb_is_set_up(&d))
		historydb_read_news(&d, &(int64_t){ 0 }, to);
	return finish(&d, err);
}

static void
take_row(void *arg, const char *const *fields)
{
	const struct span_sink *to = arg;
	const struct span s = span_of(fields);

	to->put(to->arg, &s);
}

int
historyin_read_alarms(const struct conf *conf, const struct span_sink *to,
    struct err *err)
{
	char *file = conf->simulated ? NULL : historyin_file(conf);
	struct historydb d = { .lite = NULL };
	struct span_sink sink = *to;

	if (file != NULL && historydb_open(&d, file, false) == 0 &&
	    historydb_is_set_up(&d))
		historydb_query(&d,
		    "SELECT " HISTORYDB_COLUMNS " FROM xendeck_history"
		    " WHERE kind IN ('alarm', 'slow')"
		    " ORDER BY kind, cluster, subject, name, since_ms",
		    NULL, take_row, &sink);
	x_free(file);
	return finish(&d, err);
}

void
historyin_read(struct model *m)
{
	const struct conf *conf = model_conf(m);
	struct historyin s = { m,
		.file = conf->nchecks + conf->nreactions > 0 ?
		    historyin_file(conf) :
		    NULL };
	struct err err;

	services_discover(m);
	if (conf->simulated)
		simchecks_fill(m);
	else if (historyin_read_from(s.file,
		     &(struct span_sink){ take_local, &s }, &err) != 0 ||
	    historyin_read_from(conf->history,
		&(struct span_sink){ take_remote, &s }, &err) != 0)
		services_apply(m, &(struct span){ "trouble", .text = err.msg });
	x_free(s.file);
}
