/* Doctor's fixes from the table of remedies, and the check of their commands.
 */
#include "core/doctor/doctor_fix.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/dryrun.h"

#define RUN "Run `xendeck "

static char *
fix_of(const struct remedy *r, const struct model *m)
{
	char command[REMEDY_TEXT], text[REMEDY_TEXT];

	if (remedy_infos[r->id].kind != REMEDY_IS_MANUAL &&
	    remedy_caution(text, r, m)[0] == '\0') {
		bool has_note = remedy_note(text, r, m)[0] != '\0';

		return x_asprintf(RUN "%s`%s%s.", remedy_command(command, r, m),
		    has_note ? ". " : "", text);
	}
	return x_asprintf("%s.", remedy_text(text, r, "xendeck ", m));
}

void
doctor_fix_add(struct doctor *d, enum topic topic, enum grade grade,
    struct remedy r, const char *subject, const char *text)
{
	size_t at = d->found.n;

	if (r.id == REMEDY_NONE || r.id == REMEDY_DOCTOR)
		r.id = REMEDY_SHOW_ALARMS;
	findings_check(&d->found, true, &(struct fault){ topic, grade, "" },
	    subject, "%s", text);
	if (at < d->found.n) {
		x_free(d->found.v[at].fix);
		d->found.v[at].fix = fix_of(&r, d->m);
	}
}

/* Whether it has a word such as ADDRESS, for the operator to replace. */
static bool
has_placeholder(const char *line)
{
	for (const char *s = line; *s != '\0'; s++)
		if (strspn(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") > 1)
			return true;
	return false;
}

static void
check(struct finding *f, const char *command, const struct model *m)
{
	char *line = x_strndup(command, strcspn(command, "`"));
	char obstacle[REMEDY_TEXT];

	if (!has_placeholder(line) &&
	    remedy_obstacle_of(obstacle, line, m)[0] != '\0')
		x_replace(&f->fix, obstacle);
	x_free(line);
}

void
doctor_fix_check(struct doctor *d)
{
	for (size_t i = 0; i < d->found.n && i < DRYRUN_ROWS; i++) {
		const char *command = str_after(d->found.v[i].fix, RUN);

		if (command != NULL)
			check(&d->found.v[i], command, d->m);
	}
}
