/* Without ha enable, guard may live on one of its own hosts. Once that one is
 * off, nothing is left that could raise an alarm. */
#include "tui/session/guard_host.h"

#include "backends/observe/link.h"
#include "core/base/str.h"
#include "core/model/notice.h"

/* Its entry may have a user or an address, and then goes by SSH. */
static bool
is_this_machine(const struct host *h, const struct conf *conf)
{
	return link_is_local(&conf->hosts[h->id]) ||
	    str_same(h->facts.hostname, conf->machine);
}

int
guard_host_check_leaving(const struct host *h, const struct model *m,
    struct err *err)
{
	const struct conf *conf = model_conf(m);

	if (!is_this_machine(h, conf) ||
	    (conf->nbackups + conf->nreplicas == 0 &&
		notice_find(m, NOTICE_GUARD, h->cluster, "") == NULL))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "guard, these settings and any store in a folder would leave with "
	    "%s. Set them up on a machine that stays, and run this there. If "
	    "%s stays on for them, run instead: xendeck config unset host.%s",
	    h->name, h->name, h->name);
}
