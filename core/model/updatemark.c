/* The traces of a rolling update on a host. */
#include "core/model/updatemark.h"

#include "core/base/str.h"
#include "core/model/inventory.h"

const char *
updatemark_hostname(const struct host *h)
{
	return h->facts.hostname != NULL ? h->facts.hostname : h->name;
}

const char *
updatemark_fact(const struct host *h, const char *kind, const char *key,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nupdate_facts; i++) {
		const struct update_fact *f = &inv->update_facts[i];

		if (f->host == h->id && str_same(f->kind, kind) &&
		    str_same(f->key, key))
			return f->value;
	}
	return NULL;
}

bool
updatemark_holds(const struct host *h)
{
	return host_kept_empty(h) && str_same(h->kept_why, UPDATE_REASON);
}

bool
updatemark_is_unfinished(const struct host *h, const struct model *m)
{
	return updatemark_holds(h) ||
	    updatemark_fact(h, "mark", updatemark_hostname(h), m) != NULL;
}
