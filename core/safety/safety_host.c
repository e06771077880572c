/* One machine that the configuration has by two names shows each of its VMs twice:
 * whoever ended the one that is too many would end the only one. */
#include "core/safety/safety_priv.h"

int
safety_refuse_names(const struct model *m, const struct host *h, struct err *err)
{
	FOR_EACH_HOST (o, m)
		if (o != h && o->cluster == h->cluster &&
		    safety_same_name(o->facts.boot_id, h->facts.boot_id) &&
		    safety_same_name(o->facts.hostname, h->facts.hostname))
			return err_set(err, ERR_REFUSED, "%.100s and %.100s "
			    "are one machine, %.100s, so that each VM there "
			    "seems to run twice: remove one from the "
			    "configuration", h->name, o->name,
			    h->facts.hostname);
	return 0;
}
