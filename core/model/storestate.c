/* The state of each backup store, from the journal's notices. */
#include "core/model/storestate.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/model/diskid.h"
#include "core/model/hostshare.h"
#include "core/model/inventory.h"
#include "core/model/storegrowth.h"

const char *
storestate_format(char out[STORESTATE_TEXT], const struct storestate *s)
{
	size_t n = (size_t)snprintf(out, STORESTATE_TEXT, "%.190s", s->origin);

	if (s->is_short || s->is_ample)
		snprintf(out + n, STORESTATE_TEXT - n,
		    " %" PRId64 " %" PRId64 "%s", s->percent, s->free_kb,
		    s->is_short ? "" : " ample");
	return out;
}

void
storestate_parse(struct storestate *s, const char *report)
{
	size_t n = strcspn(report, " ");
	char *end;

	snprintf(s->origin, sizeof s->origin, "%.*s", (int)n, report);
	s->percent = strtoll(report + n, &end, 10);
	s->free_kb = strtoll(end, &end, 10);
	s->is_ample = str_same(end, " ample");
	s->is_short = report[n] != '\0' && !s->is_ample;
}

bool
storestate_is_full(struct storestate s)
{
	return s.is_short && s.free_kb < STORESTATE_FULL_KB;
}

/* A location is too long for the name of a notice. */
static const char *
name_of(char out[NOTICE_KEY], const struct conf *conf, const char *store)
{
	const char *place = backupstate_place(conf, store);

	snprintf(out, NOTICE_KEY, "%016" PRIx64,
	    hash_more(HASH_START, place, strlen(place)));
	return out;
}

void
storestate_put(const struct model *m, uint32_t cluster, const char *store,
    const char *report, const struct notice_sink *to)
{
	char name[NOTICE_KEY];
	struct storestate s;

	storestate_parse(&s, report);
	if (s.is_short || s.is_ample) {
		const struct notice n = notice_now(m, NOTICE_STORE_ROOM,
		    cluster, name_of(name, model_conf(m), store), report);

		to->put(to->arg, &n);
		storegrowth_put(m, cluster, store,
		    (struct storegrowth_sample){
			model_wall_ms(m), s.percent, s.free_kb },
		    to);
	}
	/* Earlier releases take any figures there for a shortage. */
	if (s.is_ample)
		report = s.origin;
	notice_keep(m,
	    (struct notice){ NOTICE_STORE, cluster,
		name_of(name, model_conf(m), store),
		.text = str_same(report, "-") ? NULL : report },
	    to);
}

struct storestate
storestate_of(const struct model *m, uint32_t cluster, const char *store)
{
	char name[NOTICE_KEY];
	const struct notice *n = notice_find(m, NOTICE_STORE, cluster,
	    name_of(name, model_conf(m), store));
	struct storestate s;

	storestate_parse(&s, n != NULL ? n->text : "-");
	return s;
}

int64_t
storestate_room(struct storestate *s, const struct model *m, const char *store)
{
	int64_t least = INT64_MAX;
	char name[NOTICE_KEY];

	name_of(name, model_conf(m), store);
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++) {
		const struct notice *n =
		    notice_find(m, NOTICE_STORE_ROOM, i, name);

		if (n == NULL || notice_since_ms(m, notice_at_ms(n)) >= least)
			continue;
		least = notice_since_ms(m, notice_at_ms(n));
		storestate_parse(s, n->text);
	}
	return least;
}

const char *
storestate_warning(char out[NOTICE_TEXT], const struct model *m,
    uint32_t cluster, const char *store)
{
	const struct storestate s = storestate_of(m, cluster, store);
	char size[UNITS_TEXT];

	if (!s.is_short)
		return NULL;
	if (s.free_kb <= 0)
		snprintf(out, NOTICE_TEXT, "the backup store %s is full",
		    store);
	else
		snprintf(out, NOTICE_TEXT,
		    "the backup store %s has only %s free (%" PRId64
		    " %% used)",
		    store, units_text_kb(size, s.free_kb), s.percent);
	return out;
}

/* --- Failed checks --- */

static const char *
fault_name(char out[NOTICE_KEY], const struct conf *conf, const char *store)
{
	char name[NOTICE_KEY];

	snprintf(out, NOTICE_KEY, "%.16s/fault", name_of(name, conf, store));
	return out;
}

const struct notice *
storestate_fault(const struct model *m, uint32_t cluster, const char *store)
{
	char name[NOTICE_KEY];

	return notice_find(m, NOTICE_STORE, cluster,
	    fault_name(name, model_conf(m), store));
}

/* The host's own state shows these faults, and also their end. */
static bool
is_fault_of_host(const struct model *m, const struct store_check *c)
{
	uint32_t host = storestate_host(m, c->cluster, c->store);

	return backupstate_lacking_host(m, c->store) != NULL ||
	    (host != MODEL_NONE && model_host(m, host)->health != HOST_LIVE);
}

void
storestate_review(const struct model *m, const struct notice_sink *to)
{
	const struct inventory *inv = inventory_of(m);
	char name[NOTICE_KEY];

	for (size_t i = 0; i < inv->nchecks; i++) {
		const struct store_check *c = &inv->checks[i];
		struct notice n;

		if (c->cluster == CONF_NO_CLUSTER)
			continue;
		n = notice_now(m, NOTICE_STORE, c->cluster,
		    fault_name(name, model_conf(m), c->store),
		    is_fault_of_host(m, c) ? "" : c->error);
		if (n.text[0] == '\0')
			n.until_ms = 0;
		if (n.until_ms != 0 ||
		    storestate_fault(m, c->cluster, c->store) != NULL)
			to->put(to->arg, &n);
	}
}

/* --- Where it lies --- */

static void
split_origin(struct confstore_url *u, const char *origin)
{
	size_t n = strcspn(origin, "/");

	snprintf(u->server, sizeof u->server, "%.*s", n > 0 ? (int)n - 1 : 0,
	    origin);
	u->path = origin + n;
}

/* Another port of a host may be forwarded to any machine. */
uint32_t
storestate_server(const struct conf *conf, const struct confstore_url *u)
{
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		if ((u->port == 0 ||
			u->port == (h->port != 0 ? h->port : 22)) &&
		    (str_same(u->server, h->name) ||
			str_same(u->server, h->migration_address) ||
			(str_same(u->server, h->address) &&
			    !str_begins(h->address, "127."))))
			return i;
	}
	return MODEL_NONE;
}

/* The server and the path that have the store's data. The path borrows from s.
 */
static struct confstore_url
locate(const struct storestate *s, const struct model *m, const char *store)
{
	struct confstore_url u;
	const struct setup_fact *nfs;
	uint32_t host;

	if (!confstore_read_url(&u, confstore_location(model_conf(m), store)))
		split_origin(&u, s->origin);
	else if ((host = storestate_server(model_conf(m), &u)) != MODEL_NONE &&
	    (nfs = hostshare_find(model_setup(m, host), "nfs", u.path)) != NULL)
		split_origin(&u, nfs->value);
	return u;
}

uint32_t
storestate_host(const struct model *m, uint32_t cluster, const char *store)
{
	const struct storestate s = storestate_of(m, cluster, store);
	const struct confstore_url u = locate(&s, m, store);
	uint32_t host = confstore_host(model_conf(m), store);
	const struct vm *server;
	struct uuid uuid;

	if (host != CONF_NO_HOST)
		return host;
	if (u.server[0] == '\0')
		return MODEL_NONE;
	if ((host = storestate_server(model_conf(m), &u)) != MODEL_NONE)
		return host;
	if (uuid_parse(&uuid, u.server) != 0)
		uuid = (struct uuid){ { 0 } };
	server = model_find_vm(m, cluster, &uuid, u.server);
	return server != NULL && server->ncopies > 0 ? server->host :
						       MODEL_NONE;
}

bool
storestate_is_append_only(const struct model *m, uint32_t cluster,
    const char *store)
{
	const struct storestate s = storestate_of(m, cluster, store);

	return str_same(s.origin, STORESTATE_RESTRICTED) &&
	    storestate_host(m, cluster, store) == MODEL_NONE;
}

static bool
is_within(const char *path, const char *folder)
{
	const char *rest = str_after(path, folder);

	return rest != NULL && rest > path &&
	    (rest[-1] == '/' || *rest == '/' || *rest == '\0');
}

bool
storestate_is_beside(const struct model *m, const struct vm *vm, uint32_t host,
    const char *store)
{
	const struct storestate s = storestate_of(m, vm->cluster, store);
	const struct confstore_url u = locate(&s, m, store);
	const struct def *d;

	if (u.path[0] == '\0' ||
	    hostsetup_get(model_setup(m, host), "nfs", NULL) == NULL ||
	    (d = def_of_vm(m, vm, host)) == NULL)
		return false;
	for (size_t i = 0; i < d->ndisks; i++) {
		struct confstore_url export;
		struct diskid id;

		if (d->disks[i].target == NULL || d->disks[i].readonly)
			continue;
		diskid_of(&id, m, host, &d->disks[i]);
		if (id.nfs == NULL)
			continue;
		split_origin(&export, id.nfs->value);
		if (str_same(export.server, u.server) &&
		    is_within(u.path, export.path))
			return true;
	}
	return false;
}
