/* Doctor's fixes from the table of remedies, and the check of their commands.
 */
#include "core/doctor/doctor_fix.h"

#include "core/base/format.h"
#include "core/base/mem.h"

static char *
fix_of(const struct remedy *r, struct remedy_checks *checks,
    const struct model *m)
{
	char command[REMEDY_TEXT], text[REMEDY_TEXT];

	if (remedy_row_obstacle(text, r, checks, m)[0] != '\0')
		return x_strdup(text);
	if (remedy_infos[r->id].kind != REMEDY_IS_MANUAL &&
	    remedy_caution(text, r, m)[0] == '\0') {
		bool has_note = remedy_note(text, r, m)[0] != '\0';

		return x_asprintf("Run `xendeck %s`%s%s.",
		    remedy_command(command, r, m), has_note ? ". " : "", text);
	}
	return x_asprintf("%s.", remedy_sentence(text, r, "xendeck ", m));
}

void
doctor_fix_add(struct doctor *d, enum topic topic, enum grade grade,
    struct remedy r, const char *subject, const char *fmt, ...)
{
	size_t at = d->found.n;
	char text[2 * REMEDY_TEXT];

	FORMAT_ARGS(text, fmt);
	if (r.id == REMEDY_NONE || r.id == REMEDY_DOCTOR)
		r.id = REMEDY_SHOW_ALARMS;
	findings_check(&d->found, true, &(struct fault){ topic, grade, "" },
	    subject, "%s", text);
	if (at < d->found.n) {
		x_free(d->found.v[at].fix);
		d->found.v[at].fix = fix_of(&r, &d->checks, d->m);
	}
}
