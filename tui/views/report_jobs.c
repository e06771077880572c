/* What was done, by whom and when, as text. What hosts said is foreign: it is
 * made clean line by line, and bounded. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/jobs/job_tell.h"
#include "tui/views/jobsview.h"
#include "tui/views/report.h"

enum { WORD_LINES = 64 };  /* lines of a host's words */
enum { BRIEF_LINES = 6 };  /* of a difference, in a list */

static void
moment(char *out, size_t size, int64_t ms)
{
	time_t t = (time_t)(ms / 1000);
	struct tm tm;

	if (ms == 0 || localtime_r(&t, &tm) == NULL ||
	    strftime(out, size, "%Y-%m-%d %H:%M:%S", &tm) == 0)
		snprintf(out, size, "-");
}

static const char *
clean(char out[512], const char *s)
{
	utf8_clean(out, 512, s != NULL ? s : "", s != NULL ? strlen(s) : 0);
	return out;
}

const char *
report_job_state(const struct ledger_job *l)
{
	if (l->ended_ms == 0)
		return l->live ? "running" : "left";
	return job_state_name(l->state);
}

/* Some VM is not where the plan should have brought it. */
static bool
is_partly_done(const struct ledger_job *l)
{
	return l->ended_ms != 0 && l->state == JOB_DONE && l->partly;
}

/* --- Changes ---------------------------------------------------------------- */

static bool
has_change(const struct ledger_step *s)
{
	return s->op != NULL && s->state == STEP_DONE && s->words != NULL &&
	    jobs_shows_change(request_op_find(s->op));
}

/* A definition is written on each host, with the same difference. */
void
report_job_changes(struct buf *out, const struct ledger_job *l,
    const char *indent, size_t most)
{
	const struct ledger_step *last = NULL;
	char text[2048];
	size_t n = 0;

	for (const struct ledger_step *s = l->steps; s < l->steps + l->nsteps; s++) {
		if (!has_change(s) || (last != NULL &&
		    str_same(s->words, last->words) && str_same(s->vm, last->vm)))
			continue;
		last = s;
		if (request_op_find(s->op) == REQ_DEF_WRITE && n++ < most)
			buf_printf(out, "%s%s:\n", indent, clean(text, s->arg));
		for (const char *p = s->words; *p != '\0'; p = str_next_line(p)) {
			utf8_clean(text, sizeof text, p, strcspn(p, "\n"));
			if (n++ < most)
				buf_printf(out, "%s%s\n", indent, text);
		}
	}
	if (n > most)
		buf_printf(out, "%s... and %zu more lines\n", indent, n - most);
}

/* --- A line each ------------------------------------------------------------ */

static void
put_line(struct buf *out, const struct ledger_job *l)
{
	char when[32], key[512], who[512], what[512], end[512];
	bool well = l->ended_ms == 0 || l->state == JOB_DONE;

	moment(when, sizeof when, l->made_ms);
	buf_printf(out, "%s  %-12s  %-10s  %-9s  %s%s%s\n", when,
	    clean(key, l->key), clean(who, l->operator),
	    is_partly_done(l) ? "partly" : report_job_state(l),
	    clean(what, l->title), well || l->outcome == NULL ? "" : ": ",
	    well ? "" : clean(end, job_why(l->title, l->outcome)));
}

void
report_jobs(struct buf *out, const struct ledger_job *v, size_t n,
    bool with_changes)
{
	for (size_t i = n; i-- > 0;) {
		put_line(out, &v[i]);
		if (with_changes)
			report_job_changes(out, &v[i], "    ", BRIEF_LINES);
	}
}

void
report_jobs_table(struct listing *out, const struct ledger_job *v, size_t n)
{
	static const char *const columns[] = { "when", "who", "result", "what",
		NULL };
	enum { MONTH = 5, SECONDS = 16 }; /* in the text of a moment */

	*out = (struct listing){ .columns = columns, .opens = "history" };
	while (n-- > 0) {
		const struct ledger_job *l = &v[n];
		struct buf detail = BUF_INIT(REPORT_MAX);
		char when[32] = "", key[512], text[512];

		moment(when, sizeof when, l->made_ms);
		when[SECONDS] = '\0';
		listing_row(out);
		listing_text(out, when + MONTH);
		listing_text(out, clean(text, l->operator));
		listing_text(out, is_partly_done(l) ? "partly" : report_job_state(l));
		listing_text(out, clean(text, l->title));
		listing_alert(out, l->ended_ms != 0 && l->state != JOB_DONE);
		listing_about(out, &(struct subject){ .job = clean(key, l->key) });
		report_job_changes(&detail, l, "", BRIEF_LINES);
		buf_printf(&detail, "%s  %s", key, clean(text, l->outcome));
		listing_detail(out, "%s", detail.p);
		buf_free(&detail);
	}
}

/* --- One, with its steps ------------------------------------------------------ */

void
report_step(char *out, size_t size, const struct ledger_step *s)
{
	struct request r;
	char text[512];

	/* Borrowed: it is only read. */
	request_init(&r, s->op != NULL ? request_op_find(s->op) : REQ_NONE);
	r.name = s->vm;
	r.arg = s->arg;
	r.arg2 = s->arg2;
	r.value = s->value;
	r.cap = s->cap;
	r.flags = s->flags;
	if (r.op == REQ_NONE)
		snprintf(text, sizeof text, "%s", s->op != NULL ? s->op : "?");
	else
		request_text(text, sizeof text, &r);
	utf8_clean(out, size, text, strlen(text));
}

static void
put_words(struct buf *out, const char *s)
{
	char text[512];

	for (int i = 0; *s != '\0' && i < WORD_LINES; i++) {
		size_t n = strcspn(s, "\n");

		utf8_clean(text, sizeof text, s, n);
		buf_printf(out, "      | %s\n", text);
		s += n + (s[n] == '\n');
	}
}

/* Behind the word in single quotes that begins at s, as core/base/quote.c makes it. */
static const char *
end_of_quotes(const char *s)
{
	do {
		s += 1 + strcspn(s + 1, "'");
		if (strncmp(s, "'\\''", 4) != 0)
			return *s != '\0' ? s + 1 : s;
		s += 3;
	} while (true);
}

/* A script of many lines is not what anybody looks for here: --json has it. */
static void
put_shell(struct buf *out, const char *s)
{
	struct buf line = BUF_INIT(REPORT_MAX);
	char text[512];

	while (*s != '\0') {
		const char *end = *s == '\'' ? end_of_quotes(s) :
		    s + 1 + strcspn(s + 1, "'");
		size_t n = (size_t)(end - s);

		if (*s == '\'' && memchr(s, '\n', n) != NULL)
			buf_puts(&line, "{script}");
		else
			buf_add(&line, s, n);
		s = end;
	}
	buf_printf(out, "      $ %s\n", clean(text, line.p));
	buf_free(&line);
}

static const char *
step_state(const struct ledger_job *l, const struct ledger_step *s)
{
	if (s->ended_ms != 0 || l->ended_ms != 0)
		return step_state_name(s->state);
	if (s->run_id == NULL)
		return "waiting";
	return l->live ? "begun" : "begun, left";
}

static void
put_step(struct buf *out, const struct ledger_job *l, size_t i)
{
	const struct ledger_step *s = &l->steps[i];
	char what[512], when[32], text[512];

	report_step(what, sizeof what, s);
	buf_printf(out, "  %2zu  %s on %s", i + 1, what,
	    clean(text, s->host));
	if (s->to != NULL)
		buf_printf(out, " to %s", clean(text, s->to));
	if (s->why != NULL)
		buf_printf(out, ", %s", clean(text, s->why));
	moment(when, sizeof when, s->began_ms);
	buf_printf(out, ": %s", step_state(l, s));
	if (s->began_ms != 0)
		buf_printf(out, ", %s", when);
	if (s->began_ms != 0 && s->ended_ms >= s->began_ms)
		buf_printf(out, " to +%" PRId64 ".%" PRId64 " s",
		    (s->ended_ms - s->began_ms) / 1000,
		    (s->ended_ms - s->began_ms) / 100 % 10);
	buf_puts(out, "\n");
	if (s->command != NULL && !str_same(s->op, request_op_name(REQ_CONFIGURE)))
		put_shell(out, s->command);
	if (s->status > 0)
		buf_printf(out, "      exit status %" PRId32 "\n", s->status);
	if (s->words != NULL && !has_change(s))
		put_words(out, s->words);
	if (s->outcome != NULL)
		buf_printf(out, "      %s\n", clean(text, s->outcome));
}

void
report_job(struct buf *out, const struct ledger_job *l, int64_t wall_ms)
{
	struct buf changes = BUF_INIT(REPORT_MAX);
	char when[32], text[512];
	int64_t end = l->ended_ms != 0 ? l->ended_ms : wall_ms;

	buf_printf(out, "job       %s\n", clean(text, l->key));
	buf_printf(out, "what      %s\n", clean(text, l->title));
	buf_printf(out, "who       %s\n", clean(text, l->operator));
	moment(when, sizeof when, l->made_ms);
	buf_printf(out, "when      %s, for %" PRId64 " s\n", when,
	    end > l->made_ms ? (end - l->made_ms) / 1000 : 0);
	buf_printf(out, "state     %s%s%s\n", is_partly_done(l) ? "partly " : "",
	    report_job_state(l), l->ended_ms == 0 && !l->live ? ": the xendeck "
	    "that started it has exited; the next console resumes the job" : l->adopted ?
	    ", after its console exited" : "");
	if (l->outcome != NULL)
		buf_printf(out, "outcome   %s\n", clean(text, l->outcome));
	report_job_changes(&changes, l, "  ", SIZE_MAX);
	if (changes.len > 0)
		buf_printf(out, "changes\n%s", changes.p);
	buf_free(&changes);
	buf_puts(out, "steps\n");
	for (size_t i = 0; i < l->nsteps; i++)
		put_step(out, l, i);
}
