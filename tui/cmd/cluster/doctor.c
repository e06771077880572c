/* doctor: runs the probes of core/doctor and prints its findings. It changes
 * nothing, but the journal keeps what it finds of the backup stores. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/doctor/doctor.h"
#include "core/doctor/doctor_boot.h"
#include "core/pools/pool.h"
#include "tui/cli/verb.h"
#include "tui/session/preflight.h"

enum { PATIENCE_MS = 120000 };

static void
probe(struct work *w, struct session *s, struct doctor *d,
    enum doctor_round round)
{
	const bool is_first = round == DOCTOR_ASK_KNOWN;
	const struct model *m = s->model;
	struct buf *lines = x_calloc(s->conf.nhosts, sizeof *lines);

	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		buf_init(&lines[i], 1 << 20);
		if (is_first)
			doctor_ask_host(lines, m, model_host(m, i));
	}
	for (size_t i = 0; i < model_nvms(m); i++)
		doctor_ask_vm(lines, d, round, model_vm_at(m, i));
	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		if (model_host(m, i)->health == HOST_LIVE && lines[i].len > 0 &&
		    !probes_timed_out(d->probes, i))
			work_probe(w, i, lines[i].p);
		if (is_first && s->conf.hosts[i].nfences > 0)
			work_probe_power(w, i);
		buf_free(&lines[i]);
	}
	x_free(lines);
	if (is_first)
		work_inventory(w,
		    &(struct inventory_want){ .parts = doctor_wants(m) });
	if (is_first || work_probing(w) > 0)
		preflight_wait(w, s);
}

/* Fence devices do not count in work_probing. */
static void
await_power(struct work *w, struct session *s)
{
	struct mono end = mono_add_ms(loop_now(), session_patience_ms(s));

	for (uint32_t i = 0;
	     i < s->conf.nhosts && mono_before(loop_now(), end);) {
		struct mono next = end;

		work_turn(w, &next);
		if (s->conf.hosts[i].nfences == 0 ||
		    probes_find(work_probes(w), i, PROBE_POWER, "-") != NULL)
			i++;
		else
			session_turn(s, next);
	}
}

static void
examine(struct doctor *d, const struct conf *conf)
{
	for (uint32_t i = 0; i < conf->nhosts; i++)
		doctor_host(d, model_host(d->m, i));
	for (size_t i = 0; i < model_nvms(d->m); i++)
		doctor_vm(d, model_vm_at(d->m, i));
	doctor_boot(d);
	for (uint32_t i = 0; i < conf->nclusters; i++)
		doctor_cluster(d, i);
	for (size_t i = 0; i < conf->npools; i++)
		doctor_pool(d, &conf->pools[i]);
	doctor_leftovers(d);
	doctor_rules(d);
}

static void
print_text(const struct finding *f)
{
	enum { INDENT = 9 };
	int column = printf("%-*s%s", INDENT, findings_grades[f->grade],
	    findings_topics[f->topic]);

	if (f->text == NULL) {
		putchar('\n');
		return;
	}
	verb_print_wrapped(f->text, column + printf(":"), INDENT);
	verb_print_wrapped(f->fix, printf("%*sFix:", INDENT, ""), INDENT);
}

static void
add_row(struct listing *t, const struct finding *f)
{
	listing_row(t);
	listing_text(t, findings_topics[f->topic]);
	listing_text(t, findings_grades[f->grade]);
	listing_text(t, f->subject != NULL ? f->subject : "");
	listing_text(t, f->text != NULL ? f->text : "");
	listing_text(t, f->fix != NULL ? f->fix : "");
}

/* rows: NULL for text. */
static void
put(struct listing *rows, const struct finding *f)
{
	if (rows != NULL)
		add_row(rows, f);
	else
		print_text(f);
}

static int
report(const struct findings *f, const struct verb_call *call)
{
	static const char *const columns[] = { "check", "result", "subject",
		"text", "fix", NULL };
	struct listing table = { .columns = columns };
	struct listing *rows = call->format != FORMAT_TEXT ? &table : NULL;

	for (enum topic t = 0; t < TOPIC_COUNT; t++) {
		if (f->worst[t] <= GRADE_OK)
			put(rows,
			    &(struct finding){
				.topic = t, .grade = f->worst[t] });
		for (size_t i = 0; i < f->n; i++)
			if (f->v[i].topic == t)
				put(rows, &f->v[i]);
	}
	if (rows != NULL)
		verb_call_print(call, rows);
	else
		printf("\nProblems: %zu, unknown: %zu, hints: %zu\n",
		    f->count[GRADE_PROBLEM], f->count[GRADE_UNKNOWN],
		    f->count[GRADE_HINT]);
	listing_free(&table);
	if (f->count[GRADE_PROBLEM] > 0)
		return ERR_ALARM;
	return f->count[GRADE_UNKNOWN] > 0 ? ERR_UNKNOWN : 0;
}

static int
diagnose(struct session *s, const struct verb_call *call, bool keeps)
{
	struct doctor d = { .m = s->model };
	struct err err = { 0 };
	struct alarms *alarms;
	struct work *w;
	int rc;

	session_await(s, NEED_DEFS);
	/* The probes can keep a slow host busy for a while. */
	if (s->timeout_ms == 0)
		s->timeout_ms = PATIENCE_MS;
	w = work_open(s, false, NULL, &err);
	if (w == NULL)
		return verb_fail(&err);
	alarms = verb_alarms_now(s);
	preflight_wait(w, s);
	d.probes = work_probes(w);
	for (enum doctor_round round = 0; round < DOCTOR_ROUNDS; round++)
		probe(w, s, &d, round);
	await_power(w, s);
	examine(&d, &s->conf);
	doctor_alarms(&d, alarms);
	doctor_libguestfs(&d,
	    wiring_check_libguestfs(&err) != 0 ? err.msg : NULL);
	if (!s->conf.sim.demo) /* it runs none of them */
		doctor_tools(&d, wiring_has_tool);
	if (!s->conf.sim.demo && wiring_has_tool("borg"))
		doctor_borg(&d, wiring_check_borg(&err) != 0 ? err.msg : NULL);
	doctor_evidence(&d);
	rc = report(&d.found, call);
	doctor_free(&d);
	alarms_free(alarms);
	work_close(w);
	if (keeps)
		verb_review_backups(s, true);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct session s;
	int rc = verb_session(ctx, &s, false);

	if (rc != 0)
		return rc;
	rc = diagnose(&s, call, verb_keeps(ctx));
	session_close(&s);
	return rc;
}

const struct verb verb_doctor = {
	.name = "doctor",
	.also = ALSO("host doctor", "host check", "cluster check"),
	.title = "Check the hosts' set-up",
	.options = OPTIONS(OPTION_JSON, OPTION_FORMAT),
	.help = "check the set-up of every host, and print the fixes",
	.details = "It changes nothing. Exits with 6 if it finds a problem, or "
		   "with 7 if a check has no result. Hints about optional "
		   "features do not count.",
	.callings = "diagnose, diagnostics, troubleshoot, debug, check hosts",
	.examples = "doctor\n-H root@adler,falke doctor",
	.run = run,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.spawn = SPAWN_OUTPUT,
};
