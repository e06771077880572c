/* Sets a host up for mirrors, with the operations of backends/hosts/mirror.sh.
 * The handler comes last: it shows that the host has all the rest. */
#include "backends/hasetup/drbd_setup.h"

#include <stdio.h>

#include "backends/hasetup/systemd_units.h"
#include "backends/hosts/hostupdate.h"
#include "backends/hosts/servercall.h"
#include "backends/pool/drbd.h"
#include "core/base/str.h"

static const char *
call(struct taskrun *t, const char *operation, struct err *err)
{
	return servercall(t, t->args.host, TOOL_ARGV(operation), err);
}

int
drbd_setup_step_set_up(struct taskrun *t, struct err *err)
{
	const char *packages = call(t, "mirror_check", err), *remark;

	if (packages == NULL ||
	    (packages[0] != '\0' && hostupdate_install(t, packages, err) != 0))
		return -1;
	if (call(t, "mirror_configure", err) == NULL ||
	    (remark = call(t, "mirror_filter", err)) == NULL ||
	    systemd_units_install_drbd(t, err) != 0 ||
	    call(t, "mirror_enable", err) == NULL)
		return -1;
	if (remark[0] != '\0')
		puts(remark);
	return systemd_units_install_handler(t, err);
}

int
drbd_setup_step_fence(struct taskrun *t, struct err *err)
{
	const char *const hosts[] = { t->args.host, t->args.peer };
	bool ours = true;

	for (size_t i = 0; i < 2; i++) {
		const char *owner = servercall(t, hosts[i],
		    TOOL_ARGV("mirror_owner", t->args.path), err);

		if (owner == NULL)
			return -1;
		ours &= str_same(owner, "ours");
	}
	if (!ours)
		return 0;
	if (drbd_upgrade(t, t->args.path, hosts, err) != 0)
		return -1;
	for (size_t i = 0; i < 2; i++)
		if (servercall(t, hosts[i],
			TOOL_ARGV("mirror_verify", t->args.path), err) == NULL)
			return -1;
	return 0;
}

int
drbd_setup_step_unfence(struct taskrun *t, struct err *err)
{
	return call(t, "mirror_unfence", err) != NULL ? 0 : -1;
}
