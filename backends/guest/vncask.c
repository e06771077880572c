/* libxl writes what the device model said of its VNC server into xenstore when
 * the domain begins (libxl_dm.c), and `xl vncviewer` reads it there, too. That
 * somebody listens is looked at besides: then a connection that is refused was
 * refused by sshd. */
#include "backends/guest/vncask.h"

#include <stdio.h>

#include "backends/os/sudo.h"
#include "core/xen/vncplace.h"

/* Whether to use sudo, domid, UUID. The states of sockets are proc(5)'s: 0A is
 * one that listens. */
static const char script[] =
	"LC_ALL=C\n"
	"export LC_ALL\n"
	"sudo=$1 p=/local/domain/$2 uuid=$3\n"
	"end() { printf '\\n" VNCPLACE_MARK "%s\\n' \"$*\"; exit 0; }\n"
	SUDO_SCRIPT
	"get() { $S \"$XS\" \"$p/$1\" 2>/dev/null; }\n"
	"v=$(get vm) || end gone\n"
	"[ \"$v\" = \"/vm/$uuid\" ] || end other\n"
	"port=$(get console/vnc-port) || end none\n"
	"at=$(get console/vnc-listen)\n"
	"pass=open\n"
	"[ -z \"$(get console/vnc-pass)\" ] || pass=password\n"
	"hex=$(printf %04X \"$port\" 2>/dev/null)\n"
	"cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |\n"
	"    grep -q \": [0-9A-F]*:$hex [0-9A-F]*:0000 0A \" || end deaf\n"
	"end at \"$port\" \"${at:-127.0.0.1}\" $pass\n";

struct channel *
vncask(struct transport *t, const struct conf_host *host, uint32_t domid,
    const struct uuid *uuid, const struct channel_cb *cb, void *arg)
{
	char dom[16], id[UUID_STR];

	snprintf(dom, sizeof dom, "%u", (unsigned)domid);
	uuid_format(id, uuid);
	return t->ops->exec(t, (const char *const[]){ "sh", "-c", script,
	    VNCASK_NAME, host->sudo == TRI_NO ? "no" : "yes", dom, id, NULL },
	    cb, arg);
}
