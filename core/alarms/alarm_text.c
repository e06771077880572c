/* Alarms in words. */
#include "core/alarms/alarm.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const struct {
	const char *name, *word;
} kinds[ALARM_NKINDS] = {
	[ALARM_VM_TWICE] = { "vm-twice", "RUNS TWICE" },
	[ALARM_INCIDENT] = { "incident", "INCIDENT" },
	[ALARM_PROTECTION] = { "protection", "UNPROTECTED" },
	[ALARM_MAINTENANCE] = { "maintenance", "MAINTENANCE" },
	[ALARM_VM_CRASHED] = { "vm-crashed", "CRASHED" },
	[ALARM_VM_MISSING] = { "vm-missing", "MISSING" },
	[ALARM_VM_LOST] = { "vm-lost", "LOST" },
	[ALARM_VM_DOWN] = { "vm-down", "DOWN" },
	[ALARM_HOST_DOWN] = { "host-down", "NO ANSWER" },
	[ALARM_HOST_REFUSED] = { "host-refused", "REFUSED" },
	[ALARM_VM_MAYBE] = { "vm-maybe-twice", "TWICE?" },
	[ALARM_HOST_MEMORY] = { "host-memory", "MEMORY" },
	[ALARM_HOST_CPU] = { "host-cpu", "CPU" },
	[ALARM_VM_CPU] = { "vm-cpu", "VM CPU" },
	[ALARM_VM_NAME] = { "vm-same-name", "SAME NAME" },
	[ALARM_VM_AUTOSTART] = { "vm-autostart", "AUTOSTART" },
	[ALARM_HA_UNARMED] = { "ha-not-armed", "NO HA" },
	[ALARM_HA_TROUBLE] = { "ha-blocked", "HA BLOCKED" },
	[ALARM_HA_HOLD] = { "ha-on-hold", "HA ON HOLD" },
	[ALARM_UNFINISHED] = { "job-unfinished", "UNFINISHED JOB" },
	[ALARM_HEALTH] = { "health-critical", "HEALTH" },
	[ALARM_DEGRADED] = { "health-warning", "DEGRADED" },
	[ALARM_BACKUP] = { "backup", "BACKUP" },
	[ALARM_STORE] = { "backup-space", "BACKUP SPACE" },
	[ALARM_REPLICA] = { "replica", "REPLICA" },
	[ALARM_SNAPSHOT] = { "snapshot", "SNAPSHOT" },
	[ALARM_SURGE] = { "surge", "SURGE" },
	[ALARM_MONITORING] = { "monitoring", "MONITORING" },
	[ALARM_SERVICE] = { "service", "SERVICE" },
};

const char *
alarm_kind_name(enum alarm_kind k)
{
	return kinds[k].name;
}

enum alarm_kind
alarm_kind_named(const char *name, size_t n)
{
	enum alarm_kind k = 0;

	while (k < ALARM_NKINDS && (strlen(kinds[k].name) != n ||
	    strncmp(kinds[k].name, name, n) != 0))
		k++;
	return k;
}

const char *
alarm_word(enum alarm_kind k)
{
	return kinds[k].word;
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
	return k == ALARM_HOST_MEMORY || k == ALARM_HOST_CPU ||
	    k == ALARM_VM_CPU;
}

static void
figure_sentence(const struct alarm *x, char *out, size_t size)
{
	const char *what = x->kind == ALARM_HOST_MEMORY ?
	    "of its memory in use" : x->kind == ALARM_HOST_CPU ?
	    "of its CPUs busy" : "of its vCPUs busy";

	snprintf(out, size, "%s: %" PRId64 " %% %s, limit %" PRId64 " %%",
	    x->name, x->last / 10, what, x->limit / 10);
}

void
alarm_sentence(const struct alarm *x, char *out, size_t size)
{
	const char *place = x->place != NULL ? x->place : "?";
	const char *why = x->why != NULL ? x->why : "?";

	switch (x->kind) {
	case ALARM_HOST_DOWN:
		if (x->is_off) {
			snprintf(out, size, "%s is off: %s", x->name, why);
			return;
		}
		/* Without Xen, the reason says the same. */
		why = x->trouble != LINK_NO_XEN ? x->why : NULL;
		snprintf(out, size, "%s %s%s%s", x->name,
		    link_trouble_words(x->trouble), why != NULL ? ": " : "",
		    why != NULL ? why : "");
		return;
	case ALARM_HOST_REFUSED:
		snprintf(out, size, "%s needs attention%s%s", x->name,
		    x->why != NULL ? ": " : "", x->why != NULL ? x->why : "");
		return;
	case ALARM_VM_TWICE:
		snprintf(out, size, "%s RUNS TWICE: on %s", x->name, why);
		return;
	case ALARM_VM_MAYBE:
		snprintf(out, size, "%s MAY RUN TWICE: on %s, one of which is "
		    "unreachable", x->name, why);
		return;
	case ALARM_VM_NAME:
		snprintf(out, size, "%s: another running VM in the cluster has "
		    "this name", x->name);
		return;
	case ALARM_VM_AUTOSTART:
		if (x->item != NULL)
			snprintf(out, size, "%s: %s", x->name, why);
		else
			snprintf(out, size, "%s runs on %s, and %s starts a "
			    "second copy at boot", x->name, place, why);
		return;
	case ALARM_MAINTENANCE:
		snprintf(out, size, "%s has been in maintenance for more than a "
		    "day, and takes no VM", x->name);
		return;
	case ALARM_INCIDENT:
	case ALARM_HA_UNARMED:
	case ALARM_HA_TROUBLE:
	case ALARM_HA_HOLD:
	case ALARM_UNFINISHED:
	case ALARM_STORE:
	case ALARM_MONITORING:
		snprintf(out, size, "%s", why);
		return;
	case ALARM_SERVICE:
	case ALARM_HEALTH:
	case ALARM_DEGRADED:
	case ALARM_BACKUP:
	case ALARM_REPLICA:
	case ALARM_VM_DOWN:
	case ALARM_SNAPSHOT:
	case ALARM_SURGE:
	case ALARM_PROTECTION:
		snprintf(out, size, "%s: %s", x->name, why);
		return;
	case ALARM_VM_LOST:
		snprintf(out, size, "%s is lost. %s", x->name, why);
		return;
	case ALARM_VM_CRASHED:
		snprintf(out, size, "%s crashed on %s", x->name, place);
		return;
	case ALARM_VM_MISSING:
		snprintf(out, size, "%s is gone from %s%s", x->name, place,
		    x->level == NOTE_ALARM ? ", and runs nowhere" :
		    "; it may run on an unreachable host");
		return;
	case ALARM_HOST_MEMORY:
	case ALARM_HOST_CPU:
	case ALARM_VM_CPU:
		figure_sentence(x, out, size);
		return;
	case ALARM_NKINDS:
		break;
	}
	snprintf(out, size, "%s", x->name);
}
