/* status: the lines of core/doctor/status.h, as text, as a table or as a
 * screen. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/doctor/status.h"
#include "core/planner/prospect.h"
#include "tui/cli/verb.h"
#include "tui/guard/guardlock.h"
#include "tui/session/harevision.h"
#include "tui/session/known.h"
#include "tui/session/passphrase.h"
#include "tui/session/session.h"

static void
add_row(struct listing *out, const struct status_line *l)
{
	bool has_next = l->next[0] != '\0';
	char *next = x_asprintf("%s%s", has_next ? "xendeck " : "", l->next);
	bool has_caution = l->caution[0] != '\0';
	char *note = x_asprintf("%s%s%s", l->caution,
	    has_caution && l->note[0] != '\0' ? ". " : "", l->note);

	listing_row(out);
	listing_text(out, findings_grades[l->grade]);
	listing_text(out, status_topics[l->topic]);
	listing_text(out, l->text);
	listing_text(out, next);
	listing_integer(out, (int64_t)l->count);
	listing_text(out, l->kind);
	listing_text(out, l->subjects);
	listing_text(out, remedy_kinds[l->remedy]);
	listing_text(out, note);
	listing_alert(out, l->grade >= GRADE_UNKNOWN);
	listing_remedy(out, l->form);
	listing_detail(out, "%s%s%s%s%s%s%s%s", l->caution,
	    has_caution ? ".\n" : "", has_next ? "Next, run :" : "", l->next,
	    has_next ? "\n" : "", l->note, l->note[0] != '\0' ? ".\n" : "",
	    l->text);
	x_free(note);
	x_free(next);
}

static void
fill(struct listing *out, const struct status *s)
{
	static const char *const columns[] = { "result", "topic", "text",
		"next", "count", "kind", "subjects", "remedy", "note", NULL };

	*out = (struct listing){ columns, .shown = 3 };
	for (size_t i = 0; i < s->n; i++)
		add_row(out, &s->v[i]);
}

static void
judge(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	char *passphrase;

	s->has_old_ha = harevision_advice(conf) != NULL;
	s->is_monitored = !conf->simulated && guardlock_all_held(conf);
	s->passphrase = passphrase = passphrase_read(conf, NULL);
	s->exposed = passphrase_exposed_stores(s->m);
	s->open_file = passphrase_open_file(&s->mem, conf);
	status_judge(s);
	s->passphrase = NULL;
	x_free(passphrase);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	struct status s = { m, call->alarms,
		.has_journal = notice_is_followed(m) };

	judge(&s);
	fill(out, &s);
	status_free(&s);
}

enum { INDENT = 21 };

/* A command has a line of its own, so that it can be copied. */
static void
print_remedy(const struct status_line *l)
{
	bool has_task = l->remedy == REMEDY_IS_MANUAL && l->note[0] != '\0';
	const char *first = has_task ? l->note : l->caution;

	if (first[0] != '\0')
		verb_print_wrapped(first, printf("%*sNext:", INDENT, ""),
		    INDENT);
	if (l->next[0] != '\0')
		printf("%*s%s: xendeck %s\n", INDENT, "",
		    first[0] != '\0' ? "Run" : "Next", l->next);
	if (!has_task && l->note[0] != '\0')
		verb_print_wrapped(l->note, printf("%*sNote:", INDENT, ""),
		    INDENT);
}

static bool
repeats_remedy(const struct status *s, const struct status_line *l)
{
	for (const struct status_line *above = s->v; above < l; above++)
		if (strcmp(l->next, above->next) == 0 &&
		    strcmp(l->note, above->note) == 0)
			return true;
	return false;
}

static void
print_text(const struct status *s)
{
	for (size_t i = 0; i < s->n; i++) {
		const struct status_line *l = &s->v[i];

		verb_print_wrapped(l->text,
		    printf("%-8s %-11s", findings_grades[l->grade],
			status_topics[l->topic]),
		    INDENT);
		if (!repeats_remedy(s, l))
			print_remedy(l);
	}
}

static int
report(const struct status *s, const struct verb_call *call)
{
	struct listing table;

	if (call->format == FORMAT_TEXT) {
		print_text(s);
	} else {
		fill(&table, s);
		verb_call_print(call, &table);
		listing_free(&table);
	}
	if (s->count[GRADE_PROBLEM] > 0)
		return ERR_ALARM;
	return s->count[GRADE_UNKNOWN] > 0 ? ERR_UNKNOWN : 0;
}

static int
examine(struct session *s, const struct verb_call *call)
{
	struct status status = { .m = s->model };
	struct alarms *alarms;
	struct err err;
	int rc;

	status.has_journal = !s->reads_journal ||
	    wiring_maintenance(&s->conf, s->model, &err) == 0;
	session_await(s, NEED_DEFS);
	known_recall_hosts(s);
	verb_read_inventory(s, verb_call_wants(call));
	verb_doubt_guard(s);
	status.alarms = alarms = verb_alarms_now(s);
	prospects_note_now(s->model);
	judge(&status);
	rc = report(&status, call);
	status_free(&status);
	alarms_free(alarms);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, examine);
}

const struct verb verb_status = {
	.name = "status",
	.title = "Show whether all is well",
	.help = "show whether everything is all right",
	.details = "Covers incidents, hosts, VMs, HA, protection, pools, "
		   "alarms and who "
		   "gets them. "
		   "Exits with 6 if there is a problem, else with 7 if "
		   "something is unknown. "
		   "Hints, such as about what is not set up, do not count.",
	.search = "overview summary wrong problems",
	.callings = "cluster, summary, overview, health, cluster health, "
		    "state, problems",
	.examples = "status\nstatus --json",
	.list = list,
	.run = run,
	.live = true,
	.wants = WANT_POOLS,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.advises_upgrade = true,
};
