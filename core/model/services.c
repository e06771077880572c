/* The model's services. */
#include "core/model/services.h"

#include <string.h>

#include "core/base/bisect.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/model/model_priv.h"

const char *const service_state_names[SERVICE_STATES] = { "ok", "warning",
	"critical", "unknown", "pending", "skipped", "unreachable" };

static const char *const kinds[TARGET_COUNT] = { "vm-check", "host-check",
	"machine-check" };

struct key {
	enum service_target target;
	uint32_t cluster;
	const char *subject;
	const char *name; /* NULL: any */
};

static int
compare(const struct service *s, const struct key *k)
{
	int order;

	if (s->cluster != k->cluster)
		return s->cluster < k->cluster ? -1 : 1;
	if (s->target != k->target)
		return s->target < k->target ? -1 : 1;
	order = strcmp(s->subject, k->subject);
	return order != 0 || k->name == NULL ? order :
					       strcmp(s->check->name, k->name);
}

static size_t
position(const struct services *all, const struct key *k)
{
	size_t at;

	BISECT(at, all->n, compare(all->sorted[at], k) < 0);
	return at;
}

static bool
covers(const struct conf *conf, const struct conf_check *c, const struct key *k)
{
	const char *const lists[TARGET_COUNT] = { c->vms, c->hosts,
		c->machines };

	return strcmp(c->name, k->name) == 0 &&
	    conf_about(conf, c->cluster, k->cluster) &&
	    globs_match(lists[k->target], k->subject);
}

/* Adds it if need be. NULL: no check covers it. */
static struct service *
obtain(struct model *m, const struct key *k)
{
	const size_t size = sizeof(struct service *);
	struct services *all = &m->services;
	size_t at = position(all, k), i = 0, cap = all->cap;
	struct service *s;

	if (at < all->n && compare(all->sorted[at], k) == 0)
		return all->sorted[at];
	while (i < m->conf->nchecks && !covers(m->conf, &m->conf->checks[i], k))
		i++;
	if (i == m->conf->nchecks)
		return NULL;
	s = x_malloc(sizeof *s);
	*s = (struct service){ (uint32_t)all->n, k->target, k->cluster,
		x_strdup(k->subject), &m->conf->checks[i], SERVICE_PENDING,
		x_strdup(""), x_strdup(""), 0, 0 };
	all->by_id = x_grow(all->by_id, all->n, &cap, size);
	all->sorted = x_grow(all->sorted, all->n, &all->cap, size);
	memmove(&all->sorted[at + 1], &all->sorted[at], (all->n - at) * size);
	all->by_id[all->n++] = all->sorted[at] = s;
	m->shape++;
	m->generation++;
	return s;
}

static void
offer(struct model *m, const struct conf_check *c, enum service_target target,
    uint32_t cluster, const char *subject)
{
	const struct key k = { target, cluster, subject, c->name };

	if (subject != NULL &&
	    (target == TARGET_MACHINE || covers(m->conf, c, &k)))
		obtain(m, &k);
}

void
services_discover(struct model *m)
{
	const struct conf *conf = m->conf;
	char word[GLOBS_WORD];

	for (size_t k = 0; k < conf->nchecks; k++) {
		const struct conf_check *c = &conf->checks[k];

		for (size_t i = 0; c->vms != NULL && i < model_nvms(m); i++)
			offer(m, c, TARGET_VM, model_vm_at(m, i)->cluster,
			    model_vm_at(m, i)->name);
		for (size_t i = 0; c->hosts != NULL && i < conf->nhosts; i++)
			offer(m, c, TARGET_HOST, conf->hosts[i].cluster,
			    conf->hosts[i].name);
		for (const char *list = c->machines; globs_word(&list, word);)
			offer(m, c, TARGET_MACHINE,
			    c->cluster != NULL ?
				conf_find_cluster(conf, c->cluster) :
				0,
			    word);
	}
}

static void
take_result(struct model *m, enum service_target target, const struct span *r)
{
	const struct key k = { target, conf_find_cluster(m->conf, r->cluster),
		r->subject, r->name };
	struct service *s = k.cluster != CONF_NO_CLUSTER ? obtain(m, &k) : NULL;

	/* An older result wins only after the clock was set back. */
	if (s == NULL || (r->seen_ms < s->seen_ms && s->seen_ms <= m->wall_ms))
		return;
	s->state = SERVICE_UNKNOWN;
	for (enum service_state i = 0; i < SERVICE_STATES; i++)
		if (strcmp(r->state, service_state_names[i]) == 0)
			s->state = i;
	x_replace(&s->output, r->text);
	x_replace(&s->perfdata, r->data);
	s->since_ms = r->since_ms;
	s->seen_ms = r->seen_ms;
}

/* Each comes from both databases. */
static void
take_popup(struct services *all, const struct span *s)
{
	size_t at = all->npopups % SERVICES_POPUPS;

	for (size_t i = 0; i < all->npopups && i < SERVICES_POPUPS; i++)
		if (all->popups[i].ms == s->since_ms &&
		    strcmp(all->popups[i].text, s->text) == 0)
			return;
	x_replace(&all->popups[at].text, s->text);
	all->popups[at].ms = s->since_ms;
	all->npopups++;
}

void
services_apply(struct model *m, const struct span *s)
{
	enum { POPUP_MS = 30000 };

	for (enum service_target t = 0; t < TARGET_COUNT; t++)
		if (span_is(s, kinds[t]))
			take_result(m, t, s);
	if (span_is(s, "trouble"))
		x_replace(&m->services.trouble,
		    s->text[0] != '\0' ? s->text : NULL);
	if (span_is(s, "alarm") && strcmp(s->name, "monitoring") == 0)
		x_replace(&m->services.guard_trouble,
		    strcmp(s->data, "ended") != 0 ? s->text : NULL);
	if (span_is(s, "popup") && s->since_ms > m->wall_ms - POPUP_MS)
		take_popup(&m->services, s);
	m->generation++;
}

void
model_free_services(struct model *m)
{
	struct services *all = &m->services;

	for (size_t i = 0; i < all->n; i++) {
		x_free(all->by_id[i]->subject);
		x_free(all->by_id[i]->output);
		x_free(all->by_id[i]->perfdata);
		x_free(all->by_id[i]);
	}
	for (size_t i = 0; i < SERVICES_POPUPS; i++)
		x_free(all->popups[i].text);
	x_free(all->by_id);
	x_free(all->sorted);
	x_free(all->trouble);
	x_free(all->guard_trouble);
}

const struct services *
services_of(const struct model *m)
{
	return &m->services;
}

size_t
services_range(const struct model *m, enum service_target target,
    uint32_t cluster, const char *subject, size_t *first)
{
	const struct key k = { target, cluster, subject != NULL ? subject : "",
		NULL };
	size_t end = *first = position(&m->services, &k);

	while (end < m->services.n && compare(m->services.sorted[end], &k) == 0)
		end++;
	return end - *first;
}

struct span
service_span(const struct model *m, const struct service *s)
{
	return (struct span){ kinds[s->target],
		m->conf->clusters[s->cluster].name, s->subject, s->check->name,
		service_state_names[s->state], s->output, s->perfdata,
		s->since_ms, s->seen_ms };
}

const struct vm *
service_vm(const struct model *m, const struct service *s)
{
	const struct uuid any = { { 0 } };
	const struct vm *vm;

	if (s->target != TARGET_VM)
		return NULL;
	vm = model_vm_alike(m, s->cluster, &any, s->subject);
	return vm != NULL ? vm : model_find_vm(m, s->cluster, &any, s->subject);
}

const struct host *
service_host(const struct model *m, const struct service *s)
{
	const struct vm *vm = service_vm(m, s);
	uint32_t id = vm != NULL ? vm->host : MODEL_NONE;

	if (s->target == TARGET_HOST)
		id = conf_find_host(m->conf, s->subject);
	return id < m->nhosts ? model_host(m, id) : NULL;
}

bool
service_is_orphan(const struct model *m, const struct service *s)
{
	return s->target != TARGET_MACHINE && service_vm(m, s) == NULL &&
	    service_host(m, s) == NULL;
}

enum service_state
service_excuse(const struct model *m, const struct service *s, const char **why)
{
	const struct host *h = service_host(m, s);
	const struct vm *vm = service_vm(m, s);

	*why = "the VM is not running";
	if (s->target == TARGET_VM && (vm == NULL || !vm_is_up(vm)))
		return SERVICE_SKIPPED;
	*why = "the host is in maintenance";
	if (h != NULL && host_kept_empty(h))
		return SERVICE_SKIPPED;
	*why = "the host is unreachable";
	return h != NULL && h->health != HOST_LIVE ? SERVICE_UNREACHABLE :
						     SERVICE_OK;
}

bool
service_is_stale(const struct model *m, const struct service *s)
{
	enum { SLACK_MS = 5000 };

	return s->seen_ms != 0 &&
	    m->wall_ms - s->seen_ms >
	    2 * s->check->interval_ms + s->check->timeout_ms + SLACK_MS;
}

const char *
service_word(const struct model *m, const struct service *s)
{
	return service_is_stale(m, s) ? "stale" : service_state_names[s->state];
}
