/* host remove: takes an empty host out of its cluster. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/hosts/leaving.h"
#include "core/model/bootentry.h"
#include "core/model/notice.h"
#include "tui/commands/verb_form.h"
#include "tui/session/settings.h"

static void
warn(struct verb_result *out, const struct host *h, const struct model *m)
{
	char text[NOTICE_TEXT];

	if (bootentry_warning(text, sizeof text, m, h->id, false))
		verb_warn(out, "%s", text);
	verb_warn(out,
	    "%s keeps Xen, its disks and its guest files. Start none of those "
	    "VMs there.",
	    h->name);
	verb_warn(out, "SSH keys that were installed by hand stay valid.");
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct host *down = model_host(m, i);

		if (down->cluster != h->cluster || down->health == HOST_LIVE)
			continue;
		if (down == h)
			verb_warn(out,
			    "%s is down. Reinstall it before it boots on this "
			    "network again.",
			    h->name);
		else
			verb_warn(out, "%s is down, and keeps the key of %s.",
			    down->name, h->name);
	}
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct host *h;
	uint32_t host;
	char *change;
	int rc;

	if (verb_call_count(call, 1, err) != 0 ||
	    verb_call_host(&host, call->args.v[0], m, err) != 0)
		return -1;
	h = model_host(m, host);
	if (leaving_plan(&out->plan, h, m, err) != 0)
		return -1;
	warn(out, h, m);
	snprintf(out->word, sizeof out->word, "%s", h->name);
	change = x_asprintf("host.%s\n", h->name);
	rc = settings_plan(out, change, host, m, err);
	x_free(change);
	if (rc != 0)
		return err_prefix(err,
		    "cannot remove %s from the configuration", h->name);
	if (out->incomplete)
		plan_cut(&out->plan, 0);
	return 0;
}

const struct verb verb_host_remove = {
	.name = "host remove",
	.group = GROUP_SETUP,
	.args = "HOST",
	.help = "take an empty host out, and revoke its SSH keys",
	.details = "No VM may run there, or need its disks, definition or "
		   "replica. A dead host must have been failed over.",
	.search = "retire decommission node",
	.examples = "host remove cs3",
	.plan = plan,
	.subjects = FOR_HOST,
	.rare = true,
};
