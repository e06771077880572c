/* Turns the verdicts on a slow VM into spans of the history. An open span is
 * written again every so often, so a guard that dies loses little of it. */
#include "core/monitor/slowlog.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/protect/slowtext.h"

enum {
	REWRITE_MS = 30000,
	/* Culprits that take turns get no more spans than this allows. */
	LEAST_MS = 60000,
};

struct slowlog {
	char cluster[OBS_NAME_MAX + 1], vm[OBS_NAME_MAX + 1];
	enum slow_kind kind;
	int64_t figure;
	char sentence[SLOWTEXT_SENTENCE], culprit[SLOWTEXT_USER];
	int64_t since_ms, seen_ms, written_ms;
};

static void
write_span(struct slowlog *l, const struct span_sink *to)
{
	l->written_ms = l->seen_ms;
	to->put(to->arg,
	    &(struct span){ SLOWLOG_SPAN, l->cluster, l->vm, "",
		slow_kind_name(l->kind), l->sentence, l->culprit, l->since_ms,
		l->seen_ms });
}

void
slowlog_end(struct slowlog **log, const struct span_sink *to)
{
	if (*log != NULL)
		write_span(*log, to);
	x_free(*log);
	*log = NULL;
}

/* A clock that was set back begins a new span too. */
static bool
continues(const struct slowlog *l, const struct slow *s, const char *culprit,
    int64_t now_ms)
{
	return l->kind == s->kind && now_ms >= l->seen_ms &&
	    (strcmp(l->culprit, culprit) == 0 ||
		now_ms - l->since_ms < LEAST_MS);
}

static bool
is_worse(const struct slow *s, const struct slowlog *l)
{
	return s->kind == SLOW_MEMORY ? s->figure < l->figure :
					s->figure > l->figure;
}

static struct slowlog *
begin(const struct slow *s, const struct model *m, const struct vm *vm)
{
	struct slowlog *l = x_calloc(1, sizeof *l);

	snprintf(l->cluster, sizeof l->cluster, "%s",
	    model_conf(m)->clusters[vm->cluster].name);
	snprintf(l->vm, sizeof l->vm, "%s", vm->name);
	l->kind = s->kind;
	l->since_ms = model_wall_ms(m);
	return l;
}

void
slowlog_follow(struct slowlog **log, const struct span_sink *to,
    const struct model *m, const struct vm *vm)
{
	const struct slow s = slow_of(m, vm);
	const int64_t now_ms = model_wall_ms(m);
	char culprit[SLOWTEXT_USER] = "";
	struct slowlog *l;
	bool is_new;

	if (!slow_has_cause(&s)) {
		slowlog_end(log, to);
		return;
	}
	if (s.has_culprit)
		slowtext_user(culprit, &s.culprit, m);
	if (*log != NULL && !continues(*log, &s, culprit, now_ms))
		slowlog_end(log, to);
	is_new = *log == NULL;
	if (is_new)
		*log = begin(&s, m, vm);
	l = *log;
	l->seen_ms = now_ms;
	if (is_new || is_worse(&s, l)) {
		l->figure = s.figure;
		slowtext_sentence(l->sentence, &s, m);
		memcpy(l->culprit, culprit, sizeof culprit);
	}
	if (is_new || now_ms - l->written_ms >= REWRITE_MS)
		write_span(l, to);
}

bool
slowlog_is_wait(const char *state)
{
	return strcmp(state, slow_kind_name(SLOW_VCPU)) != 0 &&
	    strcmp(state, slow_kind_name(SLOW_MEMORY)) != 0;
}
