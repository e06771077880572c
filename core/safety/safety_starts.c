/* Finds the earlier starts of a plan that may share a disk with a new one. The
 * index only gives candidates: safety_check_pair judges them. */
#include "core/safety/safety_starts.h"

#include "core/model/diskid.h"
#include "core/safety/safety_priv.h"
#include "core/xen/defs.h"

/* The keys of the request's next disk, or of its first for *at == 0. */
static bool
next_keys(struct diskid_keys *keys, const struct model *m,
    const struct request *r, size_t *at)
{
	const struct def *d = safety_definition(m, r);
	struct diskid id;

	while (d != NULL && *at < d->ndisks) {
		const struct obs_disk *disk = &d->disks[(*at)++];

		if (disk->readonly || disk->target == NULL)
			continue;
		diskid_of(&id, m, r->host, disk);
		diskid_keys(keys, &id);
		return true;
	}
	return false;
}

void
safety_starts_extend(struct safety_starts *s, const struct model *m)
{
	struct diskid_keys keys;

	for (; s->n < s->plan->n; s->n++) {
		const struct request *r = &s->plan->steps[s->n].req;

		if (r->op != REQ_START && r->op != REQ_RESTORE)
			continue;
		for (size_t at = 0; next_keys(&keys, m, r, &at);)
			for (size_t i = 0; i < keys.n; i++)
				nameindex_add(&s->steps, keys.v[i], s->n);
	}
}

void
safety_starts_free(struct safety_starts *s)
{
	nameindex_free(&s->steps);
}

/* The first step that has one of the request's keys, or is not indexed. */
static size_t
first_candidate(const struct safety_starts *s, const struct request *r,
    const struct model *m)
{
	struct diskid_keys keys;
	size_t first = s->n;

	for (size_t at = 0; next_keys(&keys, m, r, &at);)
		for (size_t i = 0; i < keys.n; i++) {
			size_t step = nameindex_next(&s->steps, keys.v[i], 0);

			first = step < first ? step : first;
		}
	return first;
}

int
safety_starts_check(const struct safety_starts *s, const struct plan *p,
    const struct request *r, const struct model *m, struct err *err)
{
	size_t first = s != NULL && s->plan == p ? first_candidate(s, r, m) : 0;

	for (size_t i = first; i < p->n; i++)
		if (safety_check_pair(m, r, &p->steps[i].req, err) != 0)
			return -1;
	return 0;
}
