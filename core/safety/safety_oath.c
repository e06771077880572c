/* An operator's word that a VM runs nowhere is about what the hosts had said by then:
 * what they say or do later may overtake it. */
#include "core/safety/safety_priv.h"

static bool
relies_on_oath(const struct request *r)
{
	if ((r->flags & REQUEST_UNDO) != 0) /* it only removes a domain */
		return false;
	return (r->flags & REQUEST_SWORN) != 0 && (r->op == REQ_START ||
	    r->op == REQ_RESTORE || r->op == REQ_RELEASE);
}

int
safety_check_oath(const struct model *m, const struct request *r,
    struct mono sworn, struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, r->name, MONO_ZERO,
		NULL, r->host };

	for (uint32_t i = 0; relies_on_oath(r) && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);

		if (h->cluster != r->cluster || h->health == HOST_LIVE ||
		    !h->seen || h->recalled || !mono_before(sworn, h->last))
			continue;
		if (safety_was_on(&q, i))
			return err_set(err, ERR_REFUSED, "%.100s was confirmed "
			    "down, but has since reconnected and reported "
			    "%.100s: if that host is down now, confirm again",
			    h->name, r->name);
		if (safety_may_yet_start(&q, h))
			return err_set(err, ERR_REFUSED, "%.100s was confirmed "
			    "down, but has since reconnected and may have "
			    "started %.100s at boot: if that host is down now, "
			    "confirm again", h->name, r->name);
	}
	return 0;
}

bool
safety_outlives_oath(const struct model *m, const struct request *r,
    struct mono sworn, struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, r->name, MONO_ZERO,
		NULL, r->host };

	if (!relies_on_oath(r))
		return false;
	FOR_EACH_HOST (h, m) {
		if (h->cluster != r->cluster)
			continue;
		if (h->health == HOST_WAITING) {
			err_set(err, ERR_UNREACHABLE, "%.100s has not been "
			    "reached yet: it was confirmed down and may be "
			    "back", h->name);
			return true;
		}
		/* Who swore that others are dead said nothing of this one. */
		if (h->health != HOST_LIVE || !safety_may_yet_start(&q, h) ||
		    ((r->flags & REQUEST_DEAD) == 0 &&
		    !mono_before(sworn, h->since)))
			continue;
		err_set(err, ERR_UNREACHABLE, "%.100s %s", h->name,
		    safety_boot_reason(h));
		return true;
	}
	return false;
}
