/* A host's shares, from the facts of backends/observe/sharemounts.sh. Only a
 * sick share has a fact of the kind "share". */
#include "core/model/hostshare.h"

#include <string.h>

#include "core/base/str.h"
#include "core/config/confstore.h"
#include "core/model/diskid.h"
#include "core/model/inventory.h"
#include "core/model/unread.h"

static bool
is_within(const char *path, const char *mount)
{
	const char *rest = path != NULL ? str_after(path, mount) : NULL;

	return rest != NULL && (rest[0] == '/' || rest[0] == '\0');
}

/* Mount points are sorted, so the innermost one comes last. */
const struct setup_fact *
hostshare_find(const struct hostsetup *setup, const char *kind,
    const char *path)
{
	const struct setup_fact *f = NULL, *found = NULL;

	while ((f = hostsetup_next(setup, kind, NULL, f)) != NULL)
		if (is_within(path, f->key))
			found = f;
	return found;
}

static const struct setup_fact *
fault_of(const struct model *m, uint32_t host, const struct obs_disk *d)
{
	const struct hostsetup *setup = model_setup(m, host);
	struct diskid id;

	if (d->target == NULL || hostsetup_get(setup, "share", NULL) == NULL)
		return NULL;
	diskid_of(&id, m, host, d);
	return hostshare_find(setup, "share", id.real);
}

int
hostshare_check_disk(const struct model *m, uint32_t host,
    const struct obs_disk *d, struct err *err)
{
	static const struct {
		const char *state, *words;
		bool stops_reads;
	} faults[] = {
		{ "hung", "does not answer", true },
		{ "stale", "is stale", true },
		{ "read-only", "is read-only", false },
		{ "unmounted", "is not mounted", false },
	};
	const struct setup_fact *f = fault_of(m, host, d);

	for (size_t i = 0; f != NULL && i < sizeof faults / sizeof *faults; i++)
		if (str_same(f->value, faults[i].state) &&
		    (faults[i].stops_reads || !d->readonly))
			return err_set(err, ERR_REFUSED,
			    "the share %.200s %s on %.64s", f->key,
			    faults[i].words, model_host(m, host)->name);
	return 0;
}

bool
hostshare_hangs(const struct model *m, uint32_t host, const struct obs_disk *d)
{
	const struct setup_fact *f = fault_of(m, host, d);

	return f != NULL && str_same(f->value, "hung");
}

/* --- Which shares matter --- */

struct share {
	const struct model *m;
	const struct host *host;
	const char *mount;
	bool is_read_only;
};

/* A share with only CDs may be read-only on purpose. */
static bool
holds_any(const struct share *s, const struct obs_disk *v, size_t n)
{
	struct diskid id;

	for (const struct obs_disk *d = v; d < v + n; d++) {
		if (d->target == NULL || str_begins(d->target, "/dev/") ||
		    (d->readonly && s->is_read_only))
			continue;
		diskid_of(&id, s->m, s->host->id, d);
		if (is_within(id.real, s->mount))
			return true;
	}
	return false;
}

static bool
holds_disk(const struct share *s)
{
	FOR_EACH_VM (vm, s->m)
		if (vm->cluster == s->host->cluster &&
		    holds_any(s, vm->detail.disks, vm->detail.ndisks))
			return true;
	FOR_EACH_HOST (h, s->m) {
		const struct defs *defs = model_defs(s->m, h->id);

		if (defs == NULL || h->cluster != s->host->cluster)
			continue;
		for (size_t i = 0; i < defs->n; i++)
			if (holds_any(s, defs->v[i]->disks, defs->v[i]->ndisks))
				return true;
	}
	return false;
}

static bool
holds_pool(const struct share *s)
{
	const struct conf *conf = model_conf(s->m);

	for (size_t i = 0; i < conf->npools; i++)
		if (inventory_lists(conf, &conf->pools[i], s->host->id) &&
		    is_within(conf->pools[i].location, s->mount))
			return true;
	return false;
}

/* A store's folder as that host would see it; or NULL. */
static const char *
folder_of(const char *location, const struct conf_host *h)
{
	const char *rest = str_after(location, "ssh://"), *user, *name;

	if (rest == NULL)
		return location;
	user = memchr(rest, '@', strcspn(rest, "/"));
	name = str_after(user != NULL ? user + 1 : rest,
	    h->address != NULL ? h->address : h->name);
	return name != NULL && strspn(name, ":/") > 0 ? strchr(name, '/') :
							NULL;
}

/* A store on a host's own volume has its own alarm. */
static bool
holds_store(const struct share *s)
{
	const struct conf *conf = model_conf(s->m);
	const struct confstore_list all = confstore_all(conf);

	for (size_t i = 0; i < all.n; i++) {
		const char *location = confstore_location(conf, all.v[i]);

		if (location != NULL &&
		    confstore_host(conf, all.v[i]) == CONF_NO_HOST &&
		    is_within(folder_of(location, &conf->hosts[s->host->id]),
			s->mount))
			return true;
	}
	return false;
}

static bool
hides_guest_files(const struct share *s)
{
	const struct hostsetup *setup = model_setup(s->m, s->host->id);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, UNREAD_FACT, NULL, f)) != NULL)
		if (is_within(f->key, s->mount))
			return true;
	return false;
}

bool
hostshare_is_used(const struct model *m, uint32_t host, const char *mount)
{
	const struct share s = { m, model_host(m, host), mount,
		str_same(hostsetup_get(model_setup(m, host), "share", mount),
		    "read-only") };

	return holds_pool(&s) || holds_store(&s) || hides_guest_files(&s) ||
	    holds_disk(&s);
}
