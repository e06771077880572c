/* Any bytes as what a host says of a VNC server, as SSH_CONNECTION, as a line of
 * /proc/net/tcp, and as what a viewer says to a simulated VM: a place that is
 * found can be reached, and a viewer's words mean the same in pieces. */
#include <arpa/inet.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simrfb.h"
#include "backends/os/tcpowner.h"
#include "core/base/mem.h"
#include "core/xen/vncplace.h"
#include "core/xen/vncway.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

enum { TALK_MAX = 1500, OUT_MAX = 1 << 20 };

static void
place(const char *p, size_t n)
{
	static const struct vncplace_about about = { "web", "alpha", NULL };
	unsigned char raw[16];
	struct vncplace at;
	struct err err = { 0 };

	if (vncplace_read(&at, p, n, &about, &err) != VNCPLACE_FOUND) {
		if (err.kind == ERR_NONE || err.msg[0] == '\0')
			abort();
		return;
	}
	if (at.port < 1 || at.port > UINT16_MAX ||
	    (inet_pton(AF_INET, at.address, raw) != 1 &&
	    inet_pton(AF_INET6, at.address, raw) != 1))
		abort();
}

static void
texts(const char *p, size_t n)
{
	char *text = x_strndup(p, n), line[200];
	const struct vncway way = { .vm = "web", .port = 5901, .ssh = text };
	uid_t uid;

	if (vncway_from_afar(line, sizeof line, &way) &&
	    (strncmp(line, "ssh ", 4) != 0 || strpbrk(line, "\n;'\"$`") !=
	    NULL))
		abort();
	tcpowner_find(text, 1, 2, 3, 4, &uid);
	x_free(text);
}

static int
talk(struct simrfb *r, const char *p, size_t n, size_t piece)
{
	struct buf in, out;
	int rc = 0;

	simrfb_init(r, "web");
	buf_init(&in, OUT_MAX);
	buf_init(&out, OUT_MAX);
	for (; n > 0 && rc == 0; p += piece, n -= piece) {
		if (piece > n)
			piece = n;
		buf_add(&in, p, piece);
		rc = simrfb_talk(r, &in, &out);
		buf_clear(&out);
	}
	buf_free(&in);
	buf_free(&out);
	return rc;
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	const char *p = (const char *)data;
	struct simrfb a, b;
	int rc;

	place(p, n);
	texts(p, n);
	if (n > TALK_MAX)
		n = TALK_MAX;
	rc = talk(&a, p, n, n);
	if (talk(&b, p, n, 7) != rc)
		abort();
	if (rc == 0 && (a.step != b.step || a.skip != b.skip || a.x != b.x ||
	    a.y != b.y || a.nkeys != b.nkeys || a.bytes != b.bytes ||
	    memcmp(a.keys, b.keys, a.nkeys * sizeof a.keys[0]) != 0))
		abort();
	return 0;
}
