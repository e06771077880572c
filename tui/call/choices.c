/* Lists the hosts, pools and other choices that a form offers, each with the
 * facts that help to choose. */
#include "tui/call/choices.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/natural.h"
#include "core/base/units.h"
#include "core/config/confnet.h"
#include "core/model/defdiff.h"
#include "core/model/room.h"
#include "core/protect/replicaduty.h"
#include "core/storage/snapshot.h"
#include "core/xen/firmware.h"
#include "core/xen/hostsetup.h"
#include "tui/session/target.h"
#include "tui/term/text.h"

uint32_t
offer_place(uint32_t *host, const struct verb_call *call, const struct model *m)
{
	uint32_t cluster = CONF_NO_CLUSTER;
	const struct vm *vm = NULL;
	struct err ignored;

	if (call->args.n > 0 && verb_is_about_vm(call->verb))
		vm = verb_call_find_vm(call->args.v[0], m, &ignored);
	if (vm != NULL)
		cluster = vm->cluster;
	if (verb_call_place(&cluster, host, call, m, &ignored) == 0)
		return cluster;
	*host = MODEL_NONE;
	return CONF_NO_CLUSTER;
}

static bool
is_in(const struct model *m, uint32_t host, uint32_t cluster)
{
	return !conf_is_server(model_conf(m), host) &&
	    (cluster == CONF_NO_CLUSTER ||
		model_host(m, host)->cluster == cluster);
}

void
offer_clusters(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	uint32_t host, cluster = offer_place(&host, call, m);

	for (const struct conf_cluster *c = conf->clusters;
	     c < conf->clusters + conf->nclusters; c++)
		if (c->role == ROLE_XEN && !c->read_only)
			field_choice(out, c->name, "%s",
			    c->production ? "production" : "");
	if (cluster != CONF_NO_CLUSTER)
		field_initial(out, "%s", conf->clusters[cluster].name);
}

void
offer_hosts(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	uint32_t host, cluster = offer_place(&host, call, m);
	char size[UNITS_TEXT];

	FOR_EACH_HOST (h, m) {
		int64_t kb;

		if (!is_in(m, h->id, cluster))
			continue;
		if (h->health != HOST_LIVE || !room_left_kb(&kb, m, h))
			field_choice(out, h->name, "unreachable");
		else if (host_kept_empty(h))
			field_choice(out, h->name, "in maintenance");
		else
			field_choice(out, h->name, "%s of memory free",
			    units_memory(size, kb > 0 ? kb : 0));
	}
}

void
offer_all_hosts(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);

	(void)call;
	for (size_t i = 0; i < conf->nhosts; i++)
		field_choice(out, conf->hosts[i].name, "%s",
		    conf->hosts[i].nfences == 0 ? "no fence device" : "");
}

void
offer_pools(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	uint32_t host, cluster = offer_place(&host, call, m);
	char size[UNITS_TEXT];

	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++) {
		if (!is_in(m, p->host, cluster) ||
		    (host != MODEL_NONE && p->host != host))
			continue;
		field_choice(out, p->name, "%s, %s free, %s%s",
		    poolkind_word(p->kind),
		    p->free_kb >= 0 ? units_text_kb(size, p->free_kb) : "?",
		    pool_count_hosts(m, p) > 1 ? "shared" : "on ",
		    pool_count_hosts(m, p) > 1 ? "" :
						 model_host(m, p->host)->name);
	}
}

static void
add_bridges(struct field_offer *out, const struct obs_nic *nics, size_t n,
    const char *vm)
{
	for (size_t i = 0; i < n; i++)
		if (nics[i].bridge != NULL)
			field_choice(out, nics[i].bridge, "used by %s", vm);
}

/* Hosts do not report their bridges, so these are the ones that VMs use. */
void
offer_bridges_in(struct field_offer *out, uint32_t cluster, uint32_t host,
    const struct model *m)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const char *bridge = hostsetup_get(model_setup(m, i), "xl.conf",
		    "vif.default.bridge");

		if (is_in(m, i, cluster) && (host == MODEL_NONE || host == i))
			field_choice(out, bridge != NULL ? bridge : "xenbr0",
			    "the default");
	}
	if (out->n == 1)
		field_initial(out, "%s", out->choices[0].value);
	FOR_EACH_VM (vm, m) {
		const struct def *d = def_of_vm(m, vm, MODEL_NONE);

		if (cluster != CONF_NO_CLUSTER && vm->cluster != cluster)
			continue;
		if (vm->ncopies > 0)
			add_bridges(out, vm->detail.nics, vm->detail.nnics,
			    vm->name);
		else if (d != NULL)
			add_bridges(out, d->nics, d->nnics, vm->name);
	}
}

void
offer_bridges(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	uint32_t host, cluster = offer_place(&host, call, m);

	offer_bridges_in(out, cluster, host, m);
}

void
offer_networks(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	char text[CONFNET_SUMMARY];

	(void)call;
	for (size_t i = 0; i < conf->nnetworks; i++)
		field_choice(out, conf->networks[i].name, "%s",
		    confnet_summary(text, &conf->networks[i]));
}

void
offer_isos(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char size[UNITS_TEXT];

	(void)call;
	for (size_t i = 0; i < inv->nisos; i++)
		if (!firmware_is_name(inv->isos[i].name))
			field_choice(out, inv->isos[i].name, "%s, ISO",
			    units_text_kb(size, inv->isos[i].bytes / 1024));
}

static int
by_value(const void *a, const void *b)
{
	return natural_compare(((const struct field_choice *)a)->value,
	    ((const struct field_choice *)b)->value);
}

static void
add_vms(struct field_offer *out, bool running_too, const struct model *m)
{
	char name[OBS_NAME_MAX + 1];

	for (size_t i = 0; i < model_nvms(m) && out->n < FORM_CHOICES; i++) {
		const struct vm *vm = model_vm_at(m, i);
		const char *cluster = model_conf(m)->clusters[vm->cluster].name;

		if (!vm->defined || (!running_too && vm->ncopies > 0))
			continue;
		if (target_count(m, vm->name, name, sizeof name) > 1)
			snprintf(name, sizeof name, "%s/%s", cluster, vm->name);
		else
			snprintf(name, sizeof name, "%s", vm->name);
		field_choice(out, name, "%s, %s", cluster,
		    vm->ncopies > 0 ? "running" : "stopped");
	}
	qsort(out->choices, out->n, sizeof out->choices[0], by_value);
}

void
offer_vms(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	(void)call;
	add_vms(out, true, m);
}

void
offer_stopped_vms(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	(void)call;
	add_vms(out, false, m);
}

void
offer_copy_name(struct field_offer *out, const char *name,
    const struct model *m)
{
	char places[OBS_NAME_MAX];

	if (strchr(name, '/') != NULL)
		name = strrchr(name, '/') + 1;
	field_initial(out, "%.40s-copy", name);
	for (int i = 2;
	     target_count(m, out->initial, places, sizeof places) > 0; i++)
		field_initial(out, "%.40s-copy%d", name, i);
}

static bool
has_label(const struct volume *const *v, size_t n, const char *label,
    const struct model *m)
{
	for (size_t i = 0; i < n; i++)
		if (snapshot_find(m, v[i], label) != NULL)
			return true;
	return false;
}

void
offer_free_label(struct field_offer *out, const struct volume *const *v,
    size_t n, const struct model *m)
{
	char now[TEXT_MAX];

	text_date(now, model_wall_ms(m));
	field_initial(out, "%.10s", now);
	for (int i = 2; has_label(v, n, out->initial, m); i++)
		field_initial(out, "%.10s-%d", now, i);
}

bool
offer_fits_defined(const struct vm *vm, const struct model *m)
{
	(void)m;
	return vm->defined;
}

bool
offer_fits_replicated(const struct vm *vm, const struct model *m)
{
	return replicaduty_age_ms(m, vm, MODEL_NONE) != INT64_MAX;
}
