/* See vncway.h. */
#include "core/xen/vncway.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

enum { IP_TEXT = 46, IP_RAW = 16, SSH_PORT = 22 };

/* Without -shared some of them send everybody else away who is looking (RFC 6143,
 * 7.3.1). */
const char *const vncway_viewers[] = {
	"vncviewer -shared 127.0.0.1::{port}",
	"remote-viewer vnc://127.0.0.1:{port}",
	"krdc vnc://127.0.0.1:{port}",
	"remmina -c vnc://127.0.0.1:{port}",
	NULL,
};

/* What a shell would take apart is no part of a command to be copied. */
static bool
is_plain(const char *word)
{
	return word != NULL && word[0] != '-' && word[0] != '\0' &&
	    word[strspn(word, "abcdefghijklmnopqrstuvwxyz"
	    "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-")] == '\0';
}

static bool
format_tunnel(char *out, size_t size, const struct vncway *w,
    const char *server, int port)
{
	bool has_user = is_plain(w->user);
	char option[16] = "";

	if (port != SSH_PORT)
		snprintf(option, sizeof option, "-p %d ", port);
	return snprintf(out, size, "ssh %s-L %d:127.0.0.1:%d %s%s%s", option,
	    w->port, w->port, has_user ? w->user : "", has_user ? "@" : "",
	    server) < (int)size;
}

/* "CLIENT PORT SERVER PORT": by what he reached this machine, he reaches it
 * again. */
bool
vncway_from_afar(char *out, size_t size, const struct vncway *w)
{
	char server[IP_TEXT];
	unsigned char raw[IP_RAW];
	int port, end = 0;

	if (w->ssh == NULL || sscanf(w->ssh, "%*45s %*5d %45s %5d%n", server,
	    &port, &end) != 2 || w->ssh[end] != '\0' || port < 1 ||
	    port > UINT16_MAX || (inet_pton(AF_INET, server, raw) != 1 &&
	    inet_pton(AF_INET6, server, raw) != 1))
		return false;
	return format_tunnel(out, size, w, server, port);
}

/* Why none shows it, and what to do. */
static void
put_why_not(struct buf *out, const struct vncway *w)
{
	char line[300];
	bool afar = !w->display && vncway_from_afar(line, sizeof line, w);

	if (w->display && !w->unwanted)
		buf_puts(out, "No VNC viewer was started: install one, such as "
		    "tigervnc-viewer, or name yours as vnc_viewer in the "
		    "configuration.\n");
	else if (!w->unwanted)
		buf_puts(out, afar ? "There is no display here. " :
		    "There is no display here: point a VNC viewer at it.\n");
	if (afar)
		buf_printf(out, "On your workstation, run\n    %s\nand point a "
		    "VNC viewer at 127.0.0.1:%d there.\n", line, w->port);
	else if (!w->display && is_plain(w->machine) &&
	    format_tunnel(line, sizeof line, w, w->machine, SSH_PORT))
		buf_printf(out, "From another machine, first run there\n    %s\n",
		    line);
}

void
vncway_put(struct buf *out, const struct vncway *w)
{
	if (w->viewer != NULL)
		buf_printf(out, "%s shows the screen of %s, via 127.0.0.1:%d "
		    "on this machine.\n", w->viewer, w->vm, w->port);
	else
		buf_printf(out, "The screen of %s is at 127.0.0.1:%d on this "
		    "machine.\n", w->vm, w->port);
	if (w->viewer == NULL)
		put_why_not(out, w);
	if (w->password)
		buf_printf(out, "It needs a password; on %s this prints it:\n"
		    "    xenstore-read /local/domain/%u/console/vnc-pass\n",
		    w->host, (unsigned)w->domid);
}
