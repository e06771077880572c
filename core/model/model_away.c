/* Which hosts are kept empty, and which VMs left them for it: as the journal says,
 * from one record to the next. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/model_priv.h"
#include "core/base/utf8.h"

/* What was so before anybody looked has not happened now. */
enum { NEWS_MS = 10000 };

/* Several people write into one journal, and recordings come by mail. */
static char *
clean(const char *s)
{
	char text[200];

	if (s == NULL)
		return NULL;
	utf8_clean(text, sizeof text, s, strlen(s));
	return x_strdup(text);
}

void
model_keep_empty(struct model *m, struct host *h,
    const struct event_maintenance *r)
{
	bool news = r->since_ms > m->wall_ms - NEWS_MS && m->wall_ms != 0;

	if (h->kept_ms == r->since_ms)
		return;
	x_free(h->kept_by);
	x_free(h->kept_why);
	h->kept_by = h->kept_why = NULL;
	h->kept_ms = r->since_ms;
	m->generation++;
	if (r->since_ms == 0) {
		model_logf(m, NOTE_INFO, h->id, MODEL_NONE, "%s: maintenance "
		    "ended, accepts VMs again", h->name);
		return;
	}
	h->kept_by = clean(r->who != NULL ? r->who : "somebody");
	h->kept_why = clean(r->why);
	if (news)
		model_logf(m, NOTE_INFO, h->id, MODEL_NONE, "%s is in "
		    "maintenance, by %s%s%s", h->name, h->kept_by,
		    h->kept_why != NULL ? ": " : "",
		    h->kept_why != NULL ? h->kept_why : "");
}

static void
drop_away(struct model *m, size_t i)
{
	x_free(m->away[i].name);
	m->naway--;
	memmove(&m->away[i], &m->away[i + 1],
	    (m->naway - i) * sizeof *m->away);
}

static uint32_t
find_host(const struct model *m, const char *name)
{
	uint32_t host = name != NULL ? conf_find_host(m->conf, name) :
	    CONF_NO_HOST;

	return host != CONF_NO_HOST ? host : MODEL_NONE;
}

static void
maintain_vm(struct model *m, uint32_t host, const struct maintenance_record *r)
{
	struct away a = { .cluster = m->hosts[host].pub.cluster, .host = host,
		.was = find_host(m, r->was), .now = find_host(m, r->now),
		.since_ms = r->since_ms };
	size_t i = 0;

	if (r->uuid != NULL)
		uuid_parse(&a.uuid, r->uuid);
	while (i < m->naway && (m->away[i].cluster != a.cluster ||
	    uuid_cmp(&m->away[i].uuid, &a.uuid) != 0 ||
	    (uuid_is_nil(&a.uuid) && strcmp(m->away[i].name, r->vm) != 0)))
		i++;
	m->generation++;
	if (r->since_ms == 0) {
		if (i < m->naway)
			drop_away(m, i);
		return;
	}
	if (i == m->naway)
		*X_APPEND(m->away, m->naway, m->away_cap) =
		    (struct away){ .name = NULL };
	x_free(m->away[i].name);
	a.name = x_strdup(r->vm);
	m->away[i] = a;
}

void
model_maintain(struct model *m, const struct maintenance_record *r)
{
	uint32_t host = find_host(m, r->host);

	if (host == MODEL_NONE || strcmp(m->conf->clusters[
	    m->hosts[host].pub.cluster].name, r->cluster) != 0)
		return;
	if (r->vm == NULL)
		model_keep_empty(m, &m->hosts[host].pub,
		    &(struct event_maintenance){ r->since_ms, r->who, r->why });
	else
		maintain_vm(m, host, r);
}

size_t
model_naway(const struct model *m)
{
	return m->naway;
}

const struct away *
model_away(const struct model *m, size_t i)
{
	return &m->away[i];
}

/* A reboot takes the domain away for some seconds. */
bool
vm_runs(const struct vm *vm)
{
	return vm->ncopies > 0 ? vm->state != VM_SHUTDOWN :
	    vm->state == VM_GONE && !vm->cut_off;
}

/* Seen to end where it was to leave: its move shut it down, and went no further. */
static bool
stopped_on_the_way(const struct away *a, const struct vm *vm)
{
	return vm->end.host != MODEL_NONE && vm->end.host == a->was;
}

enum away_state
away_state(const struct away *a, const struct model *m)
{
	const struct vm *vm = model_vm_alike(m, a->cluster, &a->uuid, a->name);

	if (vm == NULL)
		return AWAY_LOST;
	if (!vm_runs(vm) && (vm->cut_off || a->now == MODEL_NONE ||
	    stopped_on_the_way(a, vm)))
		return AWAY_STOPPED;
	if (!vm_runs(vm))
		return vm->end.host == MODEL_NONE && model_host(m,
		    a->now)->health != HOST_LIVE ? AWAY_LOST : AWAY_OFF;
	if (vm->host == a->host || a->now == MODEL_NONE)
		return AWAY_BACK;
	return vm->host == a->was || vm->host == a->now ? AWAY_WAITS :
	    AWAY_MOVED;
}

void
model_free_away(struct model *m)
{
	while (m->naway > 0)
		drop_away(m, m->naway - 1);
	x_free(m->away);
}

bool
vm_is_up(const struct vm *vm)
{
	return vm->state == VM_RUNNING || vm->state == VM_MIGRATING;
}
