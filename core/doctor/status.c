/* The lines of the status. A topic is ok only if all that it rests on is known.
 * What was set up and does not work is a problem; what was never set up is a
 * hint, and so is routine work. */
#include "core/doctor/status.h"

#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/doctor/status_priv.h"
#include "core/model/notice.h"
#include "core/model/unread.h"
#include "core/protect/remedy_fence.h"

const char *const status_topics[STATUS_TOPICS] = {
	[STATUS_INCIDENTS] = "incidents",
	[STATUS_HOSTS] = "hosts",
	[STATUS_VMS] = "vms",
	[STATUS_HA] = "ha",
	[STATUS_PROTECTION] = "protection",
	[STATUS_POOLS] = "pools",
	[STATUS_ALARMS] = "alarms",
	[STATUS_NOTIFY] = "notify",
};

/* In place of a command that would be refused, the operator gets the obstacle.
 */
static void
advise(struct status *s, struct status_line *l, const struct remedy *chosen)
{
	const struct remedy safest = remedy_fence_first(s->m, *chosen);
	const struct remedy *r = &safest;
	char text[REMEDY_TEXT];

	l->remedy = remedy_infos[r->id].kind;
	l->next = arena_strdup(&s->mem, remedy_command(text, r, s->m));
	l->form = arena_strdup(&s->mem, remedy_form(text, r, s->m));
	l->note = arena_strdup(&s->mem, remedy_note(text, r, s->m));
	l->caution = arena_strdup(&s->mem, remedy_caution(text, r, s->m));
	if (remedy_obstacle(text, r, s->m)[0] == '\0')
		return;
	l->remedy = REMEDY_IS_MANUAL;
	l->note = arena_strdup(&s->mem, text);
	l->next = l->caution = "";
}

struct status_line *
status_add(struct status *s, enum grade grade, const char *kind,
    const char *subject, struct remedy remedy, const char *fmt, ...)
{
	struct status_line *l = X_APPEND(s->v, s->n, s->cap);
	char text[STATUS_TEXT];

	FORMAT_ARGS(text, fmt);
	*l = (struct status_line){ s->topic, grade, kind,
		arena_strdup(&s->mem, subject), 1,
		.text = arena_strdup(&s->mem, text) };
	advise(s, l, &remedy);
	s->count[grade]++;
	return l;
}

void
status_add_ok(struct status *s, size_t count, const char *fmt, ...)
{
	char text[STATUS_TEXT];

	FORMAT_ARGS(text, fmt);
	status_add(s, GRADE_OK, "", "", STATUS_REMEDY(NONE), "%s", text);
	s->v[s->n - 1].count = count;
}

void
status_skip(struct status *s, const char *why)
{
	status_add(s, GRADE_SKIPPED, "", "", STATUS_REMEDY(NONE), "%s", why);
	s->v[s->n - 1].count = 0;
}

bool
status_has_line(const struct status *s)
{
	return s->n > 0 && s->v[s->n - 1].topic == s->topic;
}

void
status_join(struct status_group *g, const char *name, struct remedy remedy)
{
	if (g->n == 0)
		g->remedy = remedy;
	*X_APPEND(g->names, g->n, g->cap) = name;
}

void
status_add_group(struct status *s, enum grade grade, const char *kind,
    const char *state, struct status_group *g)
{
	struct buf text = BUF_INIT(STATUS_TEXT), all = BUF_INIT(BUF_UNLIMITED);
	struct words_list names = { 0 };

	if (g->n == 0)
		return;
	buf_printf(&text, "%s: ", state);
	for (size_t i = 0; i < g->n; i++)
		words_list_add(&names, g->names[i]);
	words_put(&text, &names);
	if (g->detail != NULL && g->n > 1)
		buf_printf(&text, " (%s: %s)", g->names[0], g->detail);
	else if (g->detail != NULL)
		buf_printf(&text, " (%s)", g->detail);
	for (size_t i = 0; i < g->n; i++)
		buf_printf(&all, "%s%s", i > 0 ? " " : "", g->names[i]);
	status_add(s, grade, kind, all.p, g->remedy, "%s", text.p)->count =
	    g->n;
	buf_free(&text);
	buf_free(&all);
	x_free(g->names);
	g->names = NULL;
}

void
status_add_doubts(struct status *s)
{
	struct status_group silent = { .n = 0 }, partial = silent;
	struct err why;

	FOR_EACH_HOST (h, s->m)
		if (!conf_is_server(model_conf(s->m), h->id) &&
		    !model_has_fresh_defs(s->m, h->id) &&
		    !notice_host_is_down(s->m, h))
			status_join(&silent, h->name, STATUS_REMEDY(DOCTOR));
	status_add_group(s, GRADE_UNKNOWN, "no-report",
	    "no current report from", &silent);
	FOR_EACH_HOST (h, s->m)
		if (model_has_fresh_defs(s->m, h->id) &&
		    unread_check(s->m, h->id, partial.n == 0 ? &why : NULL) !=
			0)
			status_join(&partial, h->name, STATUS_REMEDY(DOCTOR));
	partial.detail = why.msg;
	status_add_group(s, GRADE_UNKNOWN, "partial-report",
	    "incomplete report from", &partial);
}

static void
judge_vms_and_nics(struct status *s)
{
	status_judge_vms(s);
	status_judge_nics(s);
}

void
status_judge(struct status *s)
{
	static const struct {
		void (*judge)(struct status *s);
		bool needs_journal;
	} topics[STATUS_TOPICS] = {
		[STATUS_INCIDENTS] = { status_judge_incidents, true },
		[STATUS_HOSTS] = { status_judge_hosts, false },
		[STATUS_VMS] = { judge_vms_and_nics, false },
		[STATUS_HA] = { status_judge_ha, true },
		[STATUS_PROTECTION] = { status_judge_protection, true },
		[STATUS_POOLS] = { status_judge_pools, false },
		[STATUS_ALARMS] = { status_judge_alarms, false },
		[STATUS_NOTIFY] = { status_judge_notify, false },
	};

	for (enum status_topic t = 0; t < STATUS_TOPICS; t++) {
		s->topic = t;
		if (s->has_journal || !topics[t].needs_journal)
			topics[t].judge(s);
		if (!status_has_line(s) && t != STATUS_INCIDENTS)
			status_add(s, GRADE_UNKNOWN, "no-journal", "",
			    STATUS_REMEDY(SHOW_HISTORY),
			    "the journal is not available")
			    ->count = 0;
	}
}

void
status_free(struct status *s)
{
	x_free(s->v);
	arena_free(&s->mem);
}
