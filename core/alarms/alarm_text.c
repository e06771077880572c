/* Alarms in words. */
#include "core/alarms/alarm.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/protect/phrase.h"

const char *
alarm_kind_name(enum alarm_kind k)
{
	return alarm_infos[k].name;
}

enum alarm_kind
alarm_kind_named(const char *name, size_t n)
{
	enum alarm_kind k = 0;

	while (k < ALARM_NKINDS && (strlen(alarm_infos[k].name) != n ||
	    strncmp(alarm_infos[k].name, name, n) != 0))
		k++;
	return k;
}

const char *
alarm_word(enum alarm_kind k)
{
	return alarm_infos[k].word;
}

const char *
alarm_state_name(const struct alarm *x)
{
	if (x->state == ALARM_ENDED)
		return "ended";
	return x->acked ? "acked" : x->silenced ? "silenced" :
	    alarm_is_folded(x) ? "follows" : "active";
}

bool
alarm_has_percent(enum alarm_kind k)
{
	return alarm_infos[k].has_percent;
}

void
alarm_sentence(const struct alarm *x, char *out, size_t size)
{
	const char *pattern = alarm_infos[x->kind].sentence;
	struct phrase p = { .name = x->name, .why = x->why != NULL ? x->why : "?",
	    .place = x->place != NULL ? x->place : "?" };
	char why[2 * NOTICE_TEXT];

	if (alarm_has_percent(x->kind)) {
		snprintf(why, sizeof why, "%" PRId64 " %%", x->last / 10);
		p.why = why;
	} else if (x->is_off) {
		pattern = "%N is off: %W";
	} else if (x->kind == ALARM_HOST_DOWN) {
		/* Without Xen, the reason says the same. */
		bool has_reason = x->trouble != LINK_NO_XEN && x->why != NULL;

		snprintf(why, sizeof why, "%s%s%s", link_trouble_words(x->trouble),
		    has_reason ? ": " : "", has_reason ? x->why : "");
		p.why = why;
	} else if (x->kind == ALARM_VM_MISSING) {
		p.why = x->level == NOTE_ALARM ? ", and runs nowhere" :
		    "; it may run on an unreachable host";
	} else if (x->kind == ALARM_VM_AUTOSTART && x->item != NULL) {
		pattern = "%N: %W";
	}
	phrase_text(out, size, pattern, &p);
	if (alarm_has_percent(x->kind))
		snprintf(out + strlen(out), size - strlen(out),
		    ", limit %" PRId64 " %%", x->limit / 10);
}

struct tm
alarm_local_time(const struct model *m, int64_t wall_ms)
{
	const struct conf *conf = model_conf(m);
	time_t s = wall_ms / 1000 + (conf->reader_ahead_s != NULL ? conf->reader_ahead_s(wall_ms) : 0);
	struct tm tm = { 0 };

	gmtime_r(&s, &tm);
	return tm;
}
