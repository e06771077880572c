/* See vncplace.h. An address is one only if it reads as one: it goes on to
 * programs as an argument. */
#include "core/xen/vncplace.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

enum { PORT_MAX = 65535, LINE_SIZE = 200 };

/* The last line that is ours, without its mark. */
static bool
find_line(char out[LINE_SIZE], const char *text, size_t n)
{
	const size_t mark = sizeof VNCPLACE_MARK - 1;
	bool found = false;

	while (n > 0) {
		const char *end = memchr(text, '\n', n);
		size_t len = end != NULL ? (size_t)(end - text) : n;

		if (end != NULL && len > mark && len - mark < LINE_SIZE &&
		    memcmp(text, VNCPLACE_MARK, mark) == 0) {
			memcpy(out, text + mark, len - mark);
			out[len - mark] = '\0';
			found = strlen(out) == len - mark;
		}
		len += end != NULL;
		text += len;
		n -= len;
	}
	return found;
}

/* One that listens everywhere is reached by the loopback, which nothing between
 * two machines sees. */
static int
set_address(struct vncplace *p, const char *word)
{
	unsigned char raw[sizeof(struct in6_addr)];

	if (strcmp(word, "0.0.0.0") == 0)
		word = "127.0.0.1";
	else if (strcmp(word, "::") == 0)
		word = "::1";
	if (inet_pton(AF_INET, word, raw) != 1 &&
	    inet_pton(AF_INET6, word, raw) != 1)
		return -1;
	snprintf(p->address, sizeof p->address, "%s", word);
	return 0;
}

static int
read_place(struct vncplace *p, const char *line)
{
	char address[VNCPLACE_ADDRESS], word[16];
	int end = 0;

	*p = (struct vncplace){ 0 };
	if (sscanf(line, "at %5d %45s %15s%n", &p->port, address, word,
	    &end) != 3 || line[end] != '\0' || p->port < 1 ||
	    p->port > PORT_MAX)
		return -1;
	p->password = strcmp(word, "password") == 0;
	if (!p->password && strcmp(word, "open") != 0)
		return -1;
	return set_address(p, address);
}

enum vncplace_answer
vncplace_read(struct vncplace *p, const char *text, size_t n,
    const struct vncplace_about *a, struct err *err)
{
	char line[LINE_SIZE];

	if (!find_line(line, text, n))
		err_set(err, ERR_FAILED, "%s did not report where the VNC "
		    "server of %s is: may this key run commands there?",
		    a->host,
		    a->vm);
	else if (read_place(p, line) == 0)
		return VNCPLACE_FOUND;
	else if (strcmp(line, "gone") == 0 || strcmp(line, "other") == 0) {
		err_set(err, ERR_REFUSED, "%s no longer runs on %s",
		    a->vm, a->host);
		return VNCPLACE_MOVED;
	} else if (strcmp(line, "none") == 0)
		err_set(err, ERR_FAILED, "%s has no VNC server: with `edit %s`, "
		    "set vnc = 1, or for a PV or PVH guest vfb = [ \"vnc=1\" ]; "
		    "then stop and start it", a->vm, a->vm);
	else if (strcmp(line, "deaf") == 0)
		err_set(err, ERR_FAILED, "nothing listens on %s for the VNC "
		    "server of %s: has its device model crashed?",
		    a->host, a->vm);
	else if (strcmp(line, "denied") == 0)
		err_set(err, ERR_FAILED, "%s: sudo requires a password for %s "
		    "to read xenstore", a->host, a->user != NULL ?
		    a->user : "this user");
	else
		err_set(err, ERR_FAILED, "%s reported no reachable address for "
		    "the VNC server of %s", a->host, a->vm);
	return VNCPLACE_NONE;
}
