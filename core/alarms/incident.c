/* Incidents as the journal's notices. A "-" stands for an empty word.
 *
 *   NOTICE_INCIDENT     KIND SERIAL COUNT CONFIRMED FAILED FOUND BACK OVER NAME
 *   NOTICE_INCIDENT_VM  FATE LOSS SINCE REPLICA FROM TO KEPT
 */
#include "core/alarms/incident.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "core/alarms/incident_priv.h"
#include "core/base/bisect.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/base/str.h"

static const char *const kinds[INCIDENT_KINDS] = {
	[INCIDENT_FAILURE] = "failure",
	[INCIDENT_REBOOT] = "reboot",
	[INCIDENT_POWER_CUT] = "power-cut",
	[INCIDENT_CRASH] = "crash",
	[INCIDENT_POOL] = "pool",
	[INCIDENT_UPLINK] = "uplink",
	[INCIDENT_DISK] = "disk",
};

/* Each reader tells the first three apart by its own model. */
static const char *const fates[FATES] = {
	[FATE_DOWN] = "down",
	[FATE_WAITING] = "down",
	[FATE_STARTING] = "down",
	[FATE_RUNNING] = "running",
	[FATE_STOPPED] = "stopped",
};

static const char *const losses[LOSSES] = {
	[LOSS_UNKNOWN] = "unknown",
	[LOSS_NONE] = "none",
	[LOSS_WRITES] = "writes",
};

void
incidents_free(struct incidents *all)
{
	for (size_t k = 0; k < all->n; k++)
		x_free(all->v[k].vms);
	x_free(all->v);
	arena_free(&all->mem);
	*all = (struct incidents){ .n = 0 };
}

/* --- Finding and adding --- */

const struct incident *
incidents_find(const struct incidents *all, uint32_t cluster, const char *id)
{
	for (size_t k = 0; k < all->n; k++)
		if (all->v[k].cluster == cluster && str_same(all->v[k].id, id))
			return &all->v[k];
	return NULL;
}

const struct incident *
incidents_of_host(const struct incidents *all, uint32_t host)
{
	for (size_t k = 0; k < all->n; k++) {
		const struct incident *i = &all->v[k];

		if (i->kind == INCIDENT_FAILURE && i->host == host &&
		    i->back_ms == 0 && !i->repaired)
			return i;
	}
	return NULL;
}

struct incident *
incidents_last(const struct incidents *all, enum incident_kind kind,
    uint32_t cluster, const char *subject)
{
	struct incident *last = NULL;

	for (size_t k = 0; k < all->n; k++) {
		struct incident *i = &all->v[k];

		if (i->kind == kind && i->cluster == cluster &&
		    strcmp(i->subject, subject) == 0 &&
		    (last == NULL || last->serial < i->serial))
			last = i;
	}
	return last;
}

static uint32_t
host_of(const struct incident *i, const struct model *m)
{
	uint32_t host = conf_find_host(model_conf(m), i->subject);

	if (i->kind != INCIDENT_FAILURE && i->kind != INCIDENT_REBOOT)
		return MODEL_NONE;
	return host != CONF_NO_HOST ? host : MODEL_NONE;
}

/* Two consoles that see one event arrive at the same ID. */
struct incident *
incidents_add(struct incidents *all, const struct model *m,
    enum incident_kind kind, uint32_t cluster, const char *subject)
{
	const struct incident *last =
	    incidents_last(all, kind, cluster, subject);
	unsigned serial = last != NULL ? last->serial + 1 : 1;
	struct incident *i = X_APPEND(all->v, all->n, all->cap);
	char id[48];

	snprintf(id, sizeof id, "%s-%08" PRIx32 "-%u", kinds[kind],
	    cksum(subject, strlen(subject)), serial);
	*i = (struct incident){ arena_strdup(&all->mem, id), kind, cluster,
		arena_strdup(&all->mem, subject), .serial = serial,
		.failed_ms = model_wall_ms(m), .found_ms = model_wall_ms(m) };
	i->host = host_of(i, m);
	return i;
}

/* *at: where it is, or belongs. */
static bool
search_vm(const struct incident *i, const char *name, size_t *at)
{
	BISECT(*at, i->nvms, strcmp(i->vms[*at].name, name) < 0);
	return *at < i->nvms && strcmp(i->vms[*at].name, name) == 0;
}

const struct incident_vm *
incident_vm(const struct incident *i, const char *name)
{
	size_t at;

	return search_vm(i, name, &at) ? &i->vms[at] : NULL;
}

struct incident_vm *
incident_add_vm(struct incident *i, struct arena *mem, const char *name,
    const char *from)
{
	size_t at;

	if (search_vm(i, name, &at))
		return &i->vms[at];
	i->vms = x_grow(i->vms, i->nvms, &i->vms_cap, sizeof *i->vms);
	memmove(&i->vms[at + 1], &i->vms[at],
	    (i->nvms++ - at) * sizeof *i->vms);
	i->vms[at] =
	    (struct incident_vm){ arena_strdup(mem, name), FATE_WAITING,
		    arena_strdup(mem, from), .to = "", .why = "", .kept = "" };
	return &i->vms[at];
}

bool
incident_is_under_way(const struct incident *i)
{
	return i->fates[FATE_WAITING] + i->fates[FATE_STARTING] > 0;
}

enum hostfault
incident_fault(enum incident_kind kind)
{
	if (kind == INCIDENT_UPLINK)
		return HOSTFAULT_UPLINK;
	return kind == INCIDENT_DISK ? HOSTFAULT_DISK : HOSTFAULT_NONE;
}

bool
incident_spares_vms(const struct incident *i)
{
	return incident_fault(i->kind) != HOSTFAULT_NONE;
}

/* --- Reading --- */

static const char *
undashed(const char *word)
{
	return strcmp(word, "-") != 0 ? word : "";
}

/* Returns n for an unknown word. */
static unsigned
index_of(const char *word, const char *const *words, unsigned n)
{
	unsigned at = 0;

	while (at < n && strcmp(words[at], word) != 0)
		at++;
	return at;
}

/* A damaged row still names a VM that was hit. */
static void
read_vm(struct incident_vm *v, char *text)
{
	v->fate = index_of(str_cut_word(&text), fates, FATES) % FATES;
	v->loss = index_of(str_cut_word(&text), losses, LOSSES) % LOSSES;
	v->since_ms = span_number(str_cut_word(&text));
	v->replica_ms = span_number(str_cut_word(&text));
	v->from = undashed(str_cut_word(&text));
	v->to = undashed(str_cut_word(&text));
	v->kept = undashed(text);
}

static void
read_vms(struct incident *i, struct arena *mem, const struct model *m)
{
	char prefix[NOTICE_KEY];
	struct notice n = { NOTICE_INCIDENT_VM, i->cluster, .name = prefix };
	const char *name;

	snprintf(prefix, sizeof prefix, "%s/", i->id);
	while (notice_step(m, &n) && (name = str_after(n.name, prefix)) != NULL)
		read_vm(incident_add_vm(i, mem, name, ""),
		    arena_strdup(mem, n.text));
}

static void
read_incident(struct incidents *all, const struct notice *n,
    const struct model *m)
{
	const struct notice *ack =
	    notice_find(m, NOTICE_INCIDENT_ACK, n->cluster, n->name);
	const struct notice *cause =
	    notice_find(m, NOTICE_INCIDENT_CAUSE, n->cluster, n->name);
	struct incident i = { arena_strdup(&all->mem, n->name),
		.cluster = n->cluster };
	char *text = arena_strdup(&all->mem, n->text);

	i.kind = index_of(str_cut_word(&text), kinds, INCIDENT_KINDS);
	i.serial = (unsigned)span_number(str_cut_word(&text));
	i.count = (unsigned)span_number(str_cut_word(&text));
	i.confirmed = span_number(str_cut_word(&text)) != 0;
	i.failed_ms = span_number(str_cut_word(&text));
	i.found_ms = span_number(str_cut_word(&text));
	i.back_ms = span_number(str_cut_word(&text));
	i.over_ms = span_number(str_cut_word(&text));
	i.subject = text;
	if (i.kind == INCIDENT_KINDS || i.subject[0] == '\0')
		return;
	i.host = host_of(&i, m);
	if (cause != NULL)
		i.cause = arena_strdup(&all->mem, cause->text);
	if (ack != NULL) {
		i.acked_by = arena_strdup(&all->mem, ack->text);
		i.acked_ms = notice_at_ms(ack);
	}
	read_vms(&i, &all->mem, m);
	if (i.nvms == 0)
		return;
	incident_follow(&i, &all->mem, m);
	*X_APPEND(all->v, all->n, all->cap) = i;
}

static int
compare(const void *p, const void *q)
{
	const struct incident *a = p, *b = q;

	if (a->repaired != b->repaired)
		return a->repaired ? 1 : -1;
	if (a->found_ms != b->found_ms)
		return a->found_ms < b->found_ms ? 1 : -1;
	if (a->cluster != b->cluster)
		return a->cluster < b->cluster ? -1 : 1;
	return strcmp(a->id, b->id);
}

void
incidents_read(struct incidents *all, const struct model *m)
{
	const struct notice *n = NULL;

	incidents_free(all);
	while ((n = notice_next(m, NOTICE_INCIDENT, n)) != NULL)
		read_incident(all, n, m);
	if (all->n > 1)
		qsort(all->v, all->n, sizeof *all->v, compare);
}

/* --- Writing --- */

static const char *
dashed(const char *word)
{
	return word[0] != '\0' ? word : "-";
}

static struct notice
vm_notice(char name[NOTICE_KEY], const struct incident *i, size_t at,
    const char *text)
{
	snprintf(name, NOTICE_KEY, "%s/%s", i->id, i->vms[at].name);
	return (struct notice){ NOTICE_INCIDENT_VM, i->cluster, name, text, 0 };
}

/* The VMs go first, so that no reader sees only some of them. */
void
incident_save(const struct incident *i, const struct model *m,
    const struct notice_sink *to)
{
	char name[NOTICE_KEY], text[NOTICE_TEXT];

	for (size_t k = 0; k < i->nvms; k++) {
		const struct incident_vm *v = &i->vms[k];

		snprintf(text, sizeof text,
		    "%s %s %" PRId64 " %" PRId64 " %s %s %s", fates[v->fate],
		    losses[v->loss], v->since_ms, v->replica_ms,
		    dashed(v->from),
		    dashed(v->fate == FATE_RUNNING ? v->to : ""),
		    dashed(v->kept));
		notice_keep(m, vm_notice(name, i, k, text), to);
	}
	notice_keep(m,
	    (struct notice){
		NOTICE_INCIDENT_CAUSE, i->cluster, i->id, i->cause, 0 },
	    to);
	snprintf(text, sizeof text,
	    "%s %u %u %d %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %s",
	    kinds[i->kind], i->serial, i->count, i->confirmed, i->failed_ms,
	    i->found_ms, i->back_ms, i->over_ms, i->subject);
	notice_keep(m,
	    (struct notice){ NOTICE_INCIDENT, i->cluster, i->id, text, 0 }, to);
}

void
incident_forget(const struct incident *i, const struct model *m,
    const struct notice_sink *to)
{
	struct notice n = { NOTICE_INCIDENT, i->cluster, i->id, NULL, 0 };
	char name[NOTICE_KEY];

	notice_keep(m, n, to);
	n.kind = NOTICE_INCIDENT_CAUSE;
	notice_keep(m, n, to);
	n.kind = NOTICE_INCIDENT_ACK;
	notice_keep(m, n, to);
	for (size_t k = 0; k < i->nvms; k++)
		notice_keep(m, vm_notice(name, i, k, NULL), to);
}
