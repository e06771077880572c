/* Lets a new VM start at boot as its neighbours do, and says whether it will.
 */
#include <string.h>

#include "core/actions/autostart.h"
#include "core/create/newvm.h"

/* A link on one host would start a second copy of a VM that can run on another.
 */
static bool
has_one_host(const struct newvm *n, const struct model *m)
{
	for (int i = 0; i < n->ndisks; i++)
		if (!pool_is_local(n->used[i], m))
			return false;
	return pool_is_local(n->pool, m) &&
	    conf_find_replica(model_conf(m), n->cluster, n->name) == NULL;
}

/* A command gets a line of its own, so that the preview fits 80 columns. */
static void
tell_instead(struct newvm *n, const struct model *m)
{
	char text[AUTOSTART_TEXT];
	const char *colon =
	    strchr(autostart_instead(text, m, n->cluster, n->name), ':');

	if (colon == NULL)
		newvm_tell(n, "%s", text);
	else
		newvm_tell(n, "%.*s:\n %s", (int)(colon - text), text,
		    colon + 1);
}

/* One that is left stopped may be the copy of a VM that still runs. */
void
newvm_autostart(struct plan *p, struct newvm *n, const struct model *m)
{
	if (n->start && has_one_host(n, m) &&
	    autostart_link_new(p, m, n->host, n->name))
		newvm_tell(n, "xendomains on %s will start %s at boot.",
		    model_host(m, n->host)->name, n->name);
	else
		tell_instead(n, m);
}
