/* Finding a VM's screen: what hosts say, what operators are told, and the VNC
 * server of simulated VMs. */
#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "backends/sim/simrfb.h"
#include "backends/os/tcpowner.h"
#include "core/xen/vncplace.h"
#include "core/xen/vncway.h"

/* --- Where it is ---------------------------------------------------------------- */

static void
place(const char *text, const char *want)
{
	const struct vncplace_about about = { "web", "alpha", "admin" };
	struct vncplace p = { 0 };
	struct err err = { 0 };
	enum vncplace_answer a = vncplace_read(&p, text, strlen(text), &about,
	    &err);
	char out[700];

	if (a == VNCPLACE_FOUND)
		snprintf(out, sizeof out, "%s %d %d", p.address, p.port,
		    p.password);
	else
		snprintf(out, sizeof out, "%s%s", a == VNCPLACE_MOVED ?
		    "moved: " : "", err.msg);
	if (strncmp(out, want, strlen(want)) != 0)
		fail_msg("\"%s\": %s", text, out);
}

static void
test_place(void **state)
{
	(void)state;
	place("\nxendeck-vnc at 5901 127.0.0.1 open\n", "127.0.0.1 5901 0");
	place("motd\nxendeck-vnc at 5901 0.0.0.0 password\n",
	    "127.0.0.1 5901 1");
	place("xendeck-vnc at 1 :: open\n", "::1 1 0");
	place("xendeck-vnc at 65535 192.0.2.1 open\n", "192.0.2.1 65535 0");
	place("xendeck-vnc at 65536 192.0.2.1 open\n", "alpha reported no "
	    "reachable address");
	place("xendeck-vnc at 0 192.0.2.1 open\n", "alpha reported no "
	    "reachable address");
	place("xendeck-vnc at -1 192.0.2.1 open\n", "alpha reported no "
	    "reachable address");
	place("xendeck-vnc at 5901 -oProxyCommand=id open\n",
	    "alpha reported no reachable address");
	place("xendeck-vnc at 5901 127.0.0.1 open more\n",
	    "alpha reported no reachable address");
	place("xendeck-vnc at 5901 127.0.0.1 op\n", "alpha reported no "
	    "reachable address");
	place("xendeck-vnc none\n", "web has no VNC server: with `edit web`");
	place("xendeck-vnc gone\n", "moved: web no longer runs on alpha");
	place("xendeck-vnc other\n", "moved: web no longer runs on alpha");
	place("xendeck-vnc deaf\n", "nothing listens on alpha");
	place("xendeck-vnc denied\n", "alpha: sudo requires a password for "
	    "admin to read");
	/* A line that is cut is none. */
	place("xendeck-vnc at 5901 127.0.0.1 open", "alpha did not report");
	place("", "alpha did not report");
	place("a xendeck-vnc none\n", "alpha did not report");
}

/* --- How one gets there ----------------------------------------------------------- */

static void
afar(const char *ssh, const char *user, const char *want)
{
	const struct vncway w = { .port = 5901, .ssh = ssh, .user = user };
	char line[200] = "no";

	vncway_from_afar(line, sizeof line, &w);
	assert_string_equal(line, want);
}

static void
test_from_afar(void **state)
{
	(void)state;
	afar("192.0.2.1 50022 192.0.2.7 22", "ann",
	    "ssh -L 5901:127.0.0.1:5901 ann@192.0.2.7");
	afar("2001:db8::1 50022 2001:db8::7 2222", NULL,
	    "ssh -p 2222 -L 5901:127.0.0.1:5901 2001:db8::7");
	afar("192.0.2.1 50022 192.0.2.7 22", "ann; id",
	    "ssh -L 5901:127.0.0.1:5901 192.0.2.7");
	afar(NULL, "ann", "no");
	afar("", "ann", "no");
	afar("192.0.2.1 50022 192.0.2.7", "ann", "no");
	afar("192.0.2.1 50022 $(id) 22", "ann", "no");
	afar("192.0.2.1 50022 192.0.2.7 22 x", "ann", "no");
}

static void
says(const struct vncway *w, const char *want)
{
	struct buf out;

	buf_init(&out, 4096);
	vncway_put(&out, w);
	assert_string_equal(out.p, want);
	buf_free(&out);
}

static void
test_words(void **state)
{
	struct vncway w = { .vm = "web", .host = "alpha", .domid = 7,
		.port = 5901 };

	(void)state;
	says(&w, "The screen of web is at 127.0.0.1:5901 on this machine.\n"
	    "There is no display here: point a VNC viewer at it.\n");
	w.ssh = "192.0.2.1 50022 192.0.2.7 22";
	says(&w, "The screen of web is at 127.0.0.1:5901 on this machine.\n"
	    "There is no display here. On your workstation, run\n"
	    "    ssh -L 5901:127.0.0.1:5901 192.0.2.7\n"
	    "and point a VNC viewer at 127.0.0.1:5901 there.\n");
	w.display = true;
	says(&w, "The screen of web is at 127.0.0.1:5901 on this machine.\n"
	    "No VNC viewer was started: install one, such as "
	    "tigervnc-viewer, or name yours as vnc_viewer in the "
	    "configuration.\n");
	w.unwanted = w.password = true;
	says(&w, "The screen of web is at 127.0.0.1:5901 on this machine.\n"
	    "It needs a password; on alpha this prints it:\n"
	    "    xenstore-read /local/domain/7/console/vnc-pass\n");
	w.password = w.unwanted = false;
	w.viewer = "vncviewer";
	says(&w, "vncviewer shows the screen of web, via 127.0.0.1:5901 "
	    "on this machine.\n");
}

/* --- Whose a connection is ----------------------------------------------------------- */

static void
test_owner(void **state)
{
	static const char line[] = "   1: 0100007F:D5A2 0100007F:170D 01 "
	    "00000000:00000000 00:00000000 00000000  1000        0 12345 1 "
	    "0000000000000000 20 4 30 10 -1\n";
	static const char left[] = "  43: 0100007F:C9B2 0100007F:836B 05 "
	    "00000000:00000000 03:0000176F 00000000     0        0 0 3 "
	    "0000000018c128e0\n";
	static const char head[] = "  sl  local_address rem_address   st "
	    "tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
	const uint32_t lo = 0x0100007f;
	uid_t uid = 0;

	(void)state;
	assert_true(tcpowner_find(line, lo, htons(0xd5a2), lo, htons(0x170d),
	    &uid));
	assert_int_equal(uid, 1000);
	assert_false(tcpowner_find(line, lo, htons(0x170d), lo,
	    htons(0xd5a2), &uid));
	assert_false(tcpowner_find(line, lo + 1, htons(0xd5a2), lo,
	    htons(0x170d), &uid));
	assert_false(tcpowner_find(head, lo, 0, lo, 0, &uid));
	assert_false(tcpowner_find(left, lo, htons(0xc9b2), lo, htons(0x836b),
	    &uid));
	assert_false(tcpowner_find("", lo, 0, lo, 0, &uid));
}

/* --- The simulator's server ------------------------------------------------------------ */

struct talk {
	struct simrfb r;
	struct buf in, out;
};

/* What it answers must begin so; how long it is altogether. */
static size_t
answers(struct talk *t, const char *say, size_t n, const char *want,
    size_t nwant)
{
	size_t len;

	buf_clear(&t->out);
	buf_add(&t->in, say, n);
	assert_int_equal(simrfb_talk(&t->r, &t->in, &t->out), 0);
	assert_int_equal(t->in.len, 0);
	assert_true(t->out.len >= nwant);
	if (nwant > 0)
		assert_memory_equal(t->out.p, want, nwant);
	len = t->out.len;
	return len;
}

#define ANSWERS(t, say, want) \
	answers(t, say, sizeof(say) - 1, want, sizeof(want) - 1)

static void
test_server(void **state)
{
	const size_t frame = 16 + (size_t)SIMRFB_W * SIMRFB_H * 4;
	struct talk t;

	(void)state;
	simrfb_init(&t.r, "web");
	buf_init(&t.in, 4096);
	buf_init(&t.out, 1 << 20);
	assert_int_equal(ANSWERS(&t, "", "RFB 003.008\n"), 12);
	assert_int_equal(ANSWERS(&t, "RFB 003.008\n", "\1\1"), 2);
	assert_int_equal(ANSWERS(&t, "\1", "\0\0\0\0"), 4);
	assert_int_equal(ANSWERS(&t, "\1", "\1\100\0\310\40\30"), 24 + 3);
	/* The picture, and again only when something has changed. */
	assert_int_equal(ANSWERS(&t, "\3\0\0\0\0\0\1\100\0\310", "\0\0\0\1"),
	    frame);
	assert_int_equal(ANSWERS(&t, "\3\1\0\0\0\0\1\100\0\310", ""), 0);
	assert_int_equal(ANSWERS(&t, "\5\0\0\20\0\40", "\0\0\0\1"), frame);
	assert_int_equal(ANSWERS(&t, "\3\1\0\0\0\0\1\100\0\310", ""), 0);
	assert_int_equal(ANSWERS(&t, "\4\1\0\0\0\0\0a", "\0\0\0\1"), frame);
	/* In fewer colours it is shorter. */
	ANSWERS(&t, "\0\0\0\0\20\20\0\1\0\37\0\77\0\37\13\5\0\0\0\0", "");
	assert_int_equal(ANSWERS(&t, "\3\0\0\0\0\0\1\100\0\310", "\0\0\0\1"),
	    16 + (size_t)SIMRFB_W * SIMRFB_H * 2);
	buf_add(&t.in, "\11", 1);
	assert_int_equal(simrfb_talk(&t.r, &t.in, &t.out), -1);
	buf_free(&t.in);
	buf_free(&t.out);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_place),
		cmocka_unit_test(test_from_afar),
		cmocka_unit_test(test_words),
		cmocka_unit_test(test_owner),
		cmocka_unit_test(test_server),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
