/* Hosts are added and removed without the admin machine, whose list therefore
 * never decides who is a member. */
#include "tui/session/hahosts.h"

#include "backends/ha/haroster.h"
#include "core/hosts/hostentry.h"
#include "tui/session/settings.h"

int
hahosts_align(struct conf *conf, struct conf *theirs, struct buf *changes,
    const bool *keep, struct err *err)
{
	struct err ignored = { 0 }; /* the survey that follows reports it */

	if (conf_ha_cluster(conf) == CONF_NO_CLUSTER ||
	    conf_self(conf) != CONF_NO_HOST ||
	    haroster_fetch(theirs, conf, &ignored) != 0)
		return 0;
	hostentry_align(changes, conf, theirs, keep);
	if (changes->len == 0 ||
	    settings_draft(conf, conf, changes->p, err) == 0)
		return 0;
	return err_prefix(err,
	    "the cluster has other hosts now, so correct %s, or run this on a "
	    "host",
	    conf->file);
}
