/* What became of an incident's VMs, as rows that are ticked off. */
#include "tui/table/fates.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/notice.h"
#include "core/model/wanted.h"

const struct incident *
fates_first(const struct alarms *a)
{
	const struct incidents *all = alarms_incidents(a);

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].acked_by == NULL)
			return &all->v[i];
	return NULL;
}

enum style
fates_style(const struct incident *i)
{
	return i->repaired ? STYLE_NORMAL : STYLE_HIGH;
}

const char *
fates_places(char out[INCIDENT_TEXT], const struct incident *i,
    const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	size_t down = i->nvms - i->fates[FATE_RUNNING];
	char verb[32];

	snprintf(verb, sizeof verb, "%s ", incident_cure_word(i));
	if (down > 0)
		buf_printf(&text, "%zu %s", down,
		    incident_spares_vms(i) ? incident_hit_word(i) :
					     "not running");
	FOR_EACH_HOST (h, m) {
		size_t n = 0;

		for (size_t k = 0; k < i->nvms; k++)
			n += i->vms[k].fate == FATE_RUNNING &&
			    strcmp(i->vms[k].to, h->name) == 0;
		if (n == 0)
			continue;
		buf_printf(&text, "%s%zu %son %s", text.len > 0 ? ", " : "", n,
		    verb, h->name);
		verb[0] = '\0';
	}
	snprintf(out, INCIDENT_TEXT, "%s", text.len > 0 ? text.p : "");
	buf_free(&text);
	return out;
}

/* A VM may have written until its host was proven off. */
const char *
fates_loss(char out[INCIDENT_TEXT], const struct incident *i)
{
	enum { MINUTE_MS = 60000 };
	size_t n[LOSSES] = { 0 };
	int64_t ms = 0;

	for (size_t k = 0; k < i->nvms; k++) {
		const struct incident_vm *v = &i->vms[k];

		n[v->loss] += v->fate == FATE_RUNNING;
		if (v->loss == LOSS_WRITES && i->found_ms - v->replica_ms > ms)
			ms = i->found_ms - v->replica_ms;
	}
	out[0] = '\0';
	if (n[LOSS_UNKNOWN] > 0)
		snprintf(out, INCIDENT_TEXT, "Writes %s lost",
		    n[LOSS_WRITES] > 0 ? "were" : "may be");
	else if (n[LOSS_WRITES] > 0)
		snprintf(out, INCIDENT_TEXT, "Up to %lld min of writes lost",
		    (long long)ms / MINUTE_MS + 1);
	return out;
}

bool
fates_is_stopped(const struct model *m, const struct vm *vm)
{
	return vm->state == VM_DORMANT ||
	    (vm->state == VM_GONE &&
		(vm->end.shut_down ||
		    wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR)));
}

bool
fates_is_cut_off(const struct model *m, const struct vm *vm)
{
	return vm->ncopies > 0 && vm->host < model_nhosts(m) &&
	    notice_host_is_down(m, model_host(m, vm->host));
}

/* The row has said that the VM is down; a reason that begins so says it again.
 */
static const char *
news_of(const struct incident_vm *v)
{
	const char *rest = str_after(v->why, v->name);

	rest = rest != NULL ? str_after(rest, " is down") : NULL;
	if (rest == NULL)
		return v->why;
	return rest + strspn(rest, ",.: ");
}

void
fates_list(struct checklist *l, const struct incident *i, const struct model *m)
{
	static const struct {
		enum tick_state state;
		const char *words;
		bool has_host;
	} looks[FATES] = {
		[FATE_DOWN] = { TICK_FAILED, "is DOWN", false },
		[FATE_WAITING] = { TICK_WAITING, "will start", true },
		[FATE_STARTING] = { TICK_RUNNING, "starts", true },
		[FATE_RUNNING] = { TICK_DONE, NULL, true },
		[FATE_STOPPED] = { TICK_SKIPPED, "was stopped", false },
	};

	for (size_t k = 0; k < i->nvms; k++) {
		const struct incident_vm *v = &i->vms[k];
		bool has_host = looks[v->fate].has_host && v->to[0] != '\0';
		bool is_down = v->fate == FATE_DOWN;
		const char *words = looks[v->fate].words;
		char text[INCIDENT_TEXT], loss[INCIDENT_TEXT],
		    note[2 * INCIDENT_TEXT];

		if (v->fate == FATE_RUNNING)
			words = incident_cure_word(i);
		else if (incident_spares_vms(i) && v->fate <= FATE_WAITING)
			words = incident_hit_word(i);
		snprintf(text, sizeof text, "%s%s%s", words,
		    has_host ? " on " : "", has_host ? v->to : "");
		snprintf(note, sizeof note, "%s%s%s",
		    incident_vm_loss(loss, v, m),
		    v->kept[0] != '\0' ? ", kept as " : "", v->kept);
		checklist_add(l,
		    (struct tick){ looks[v->fate].state, v->name, text,
			is_down ? news_of(v) : note,
			.warns = is_down || v->loss != LOSS_NONE });
	}
}
