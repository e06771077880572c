/* A row's value is its level, a space and a text. */
#include "core/model/health.h"

#include <stdio.h>
#include <string.h>

#include "core/model/pacemaker.h"

bool
health_next(struct health_row *row, const struct model *m, uint32_t host,
    const char *kind)
{
	static const char *const words[] = { [NOTE_INFO] = "ok",
		[NOTE_WARNING] = "warning",
		[NOTE_ALARM] = "critical" };
	const struct setup_fact *f =
	    hostsetup_next(model_setup(m, host), kind, NULL, row->fact);

	if (f == NULL)
		return false;
	*row = (struct health_row){ f, NOTE_WARNING, words[NOTE_WARNING],
		f->value };
	for (enum note_level l = NOTE_INFO; l <= NOTE_ALARM; l++) {
		size_t n = strlen(words[l]);

		if (strncmp(f->value, words[l], n) == 0 && f->value[n] == ' ')
			*row = (struct health_row){ f, l, words[l],
				f->value + n + 1 };
	}
	return true;
}

bool
health_trouble(char *out, size_t size, const struct model *m, uint32_t host,
    enum note_level level)
{
	static const char *const kinds[] = { HEALTH_OF_HOST,
		HEALTH_OF_PACEMAKER };
	uint32_t cluster = model_host(m, host)->cluster;
	bool runs = pacemaker_runs(m, host);
	size_t nkinds = runs && pacemaker_host(m, cluster) == host ? 2 : 1,
	       n = 0;

	if (level == NOTE_WARNING && !runs &&
	    pacemaker_is_declared(m, cluster) && model_defs(m, host) != NULL)
		n = (size_t)snprintf(out, size, "Pacemaker is not running");
	for (size_t i = 0; i < nkinds; i++)
		for (struct health_row r = { NULL };
		     n < size && health_next(&r, m, host, kinds[i]);)
			if (r.level == level)
				n += (size_t)snprintf(out + n, size - n,
				    "%s%s%s: %s", n > 0 ? ". " : "",
				    i > 0 ? "Pacemaker " : "", r.fact->key,
				    r.text);
	return n > 0;
}
