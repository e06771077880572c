/* Runs without a configuration by generating one. It is a regular file, because
 * tasks, background jobs and the wall screen read it again. Its name is a hash
 * of its text, so consoles on different hosts never replace each other's. */
#include "tui/session/adhoc.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "tui/term/statefile.h"

bool
adhoc_add_dom0(struct starter *s)
{
	struct utsname machine;
	struct buf caps;
	bool dom0;

	buf_init(&caps, STATEFILE_MAX);
	statefile_read("/proc/xen/capabilities", &caps, NULL);
	dom0 = caps.len > 0 && strstr(caps.p, "control_d") != NULL;
	buf_free(&caps);
	if (dom0)
		starter_add_local(s,
		    uname(&machine) == 0 ? machine.nodename : NULL);
	return dom0;
}

char *
adhoc_write(const struct starter *s, struct err *err)
{
	char name[64], *path;
	struct buf text;

	starter_text(&text, s);
	snprintf(name, sizeof name, "hosts/%016" PRIx64 ".conf",
	    hash_more(HASH_START, text.p, text.len));
	path = statefile_path(name);
	if (path == NULL)
		err_set(err, ERR_CONF,
		    "cannot store the host list: set HOME or XDG_STATE_HOME");
	else if (statefile_write(path, &text, err) != 0)
		x_replace(&path, NULL);
	buf_free(&text);
	return path;
}
