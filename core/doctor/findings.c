/* Collects what doctor finds. A fault that many VMs share is listed once. */
#include "core/doctor/findings.h"

#include <string.h>

#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/quote.h"

const char *const findings_topics[TOPIC_COUNT] = { "ssh", "sudo", "agent",
	"trust", "clock", "autoballoon", "xendomains", "bridges", "storage",
	"definitions", "fencing", "guard", "capacity", "backups", "leftovers",
	"alarms", "libguestfs", "tools" };
const char *const findings_grades[GRADE_COUNT] = { "skipped", "ok", "hint",
	"unknown", "problem" };

enum { TEXT_BYTES = 2048 };

void
findings_free(struct findings *f)
{
	for (size_t i = 0; i < f->n; i++) {
		x_free(f->v[i].subject);
		x_free(f->v[i].text);
		x_free(f->v[i].fix);
	}
	x_free(f->v);
	nameindex_free(&f->texts);
}

void
findings_pass(struct findings *f, enum topic topic)
{
	if (f->worst[topic] == GRADE_SKIPPED)
		f->worst[topic] = GRADE_OK;
}

/* Operators paste fixes into a shell, so the subject is quoted. */
static char *
fill_in(const char *fix, const char *subject)
{
	struct buf out = BUF_INIT(1 << 16);

	for (const char *mark; (mark = strstr(fix, "%s")) != NULL;
	     fix = mark + 2) {
		buf_add(&out, fix, (size_t)(mark - fix));
		quote_argv(&out, (const char *const[]){ subject, NULL });
	}
	buf_puts(&out, fix);
	return out.p;
}

static void
add(struct findings *f, const struct fault *fault, const char *subject,
    const char *text)
{
	if (nameindex_has(nameindex_find(&f->texts, text), fault->topic))
		return;
	nameindex_add(&f->texts, text, fault->topic);
	f->v = x_grow(f->v, f->n, &f->cap, sizeof *f->v);
	f->v[f->n++] =
	    (struct finding){ fault->topic, fault->grade, x_strdup(subject),
		    x_strdup(text), fill_in(fault->fix, subject) };
	f->count[fault->grade]++;
	if (fault->grade > f->worst[fault->topic])
		f->worst[fault->topic] = fault->grade;
}

bool
findings_check(struct findings *f, bool present, const struct fault *fault,
    const char *subject, const char *fmt, ...)
{
	char text[TEXT_BYTES];

	findings_pass(f, fault->topic);
	if (!present)
		return false;
	FORMAT_ARGS(text, fmt);
	add(f, fault, subject, text);
	return true;
}
