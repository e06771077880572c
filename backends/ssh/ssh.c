/* The libssh2 transport: one host's way from a name to a session on which
 * commands run, as a state machine that the poll loop drives.
 *
 * The host's key is checked before any of our keys is offered. Each state has a
 * deadline; once up there is none, since a dead peer is the kernel's to find
 * (keep-alive and user timeout, sshlink.c) and silence is the observer's to
 * judge: libssh2's own keepalives can wedge a session. */
#include "backends/ssh/ssh.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/clock.h"
#include "backends/ssh/sshhonour.h"
#include "backends/ssh/sshmemo.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

/* How long a state may take, and what ends it. Looking a name up and listing
 * ssh-agent's keys have limits of their own (resolve.c, sshagent.c). */
static const struct {
	int ms;
	const char *end;
} limits[SSH_DOWN + 1] = {
	[SSH_CONNECTING] = { 10000, "a connection was made" },
	[SSH_HANDSHAKE] = { 15000, "SSH's handshake was done" },
	/* Somebody may have to confirm a key's use. */
	[SSH_AUTH] = { 25000, "the login was done" },
};

enum { SLOW_HANDSHAKE_MS = 30000 }; /* more, once the server has spoken */

static const struct {
	int method;
	const char *names;
} preferences[] = {
	{ LIBSSH2_METHOD_KEX, SSHHONOUR_KEX },
	{ LIBSSH2_METHOD_CRYPT_CS, SSHHONOUR_CIPHERS },
	{ LIBSSH2_METHOD_CRYPT_SC, SSHHONOUR_CIPHERS },
	{ LIBSSH2_METHOD_MAC_CS, SSHHONOUR_MACS },
	{ LIBSSH2_METHOD_MAC_SC, SSHHONOUR_MACS },
};

static struct ssh *
ssh_of(struct transport *t)
{
	return (struct ssh *)(void *)t;
}

static struct transport *
ssh_open(const struct conf_host *host, const struct transport_cb *cb,
    void *arg, struct mono now)
{
	struct ssh *s = x_calloc(1, sizeof *s);

	s->t.ops = &transport_libssh2;
	s->cb = *cb;
	s->arg = arg;
	s->name = x_strdup(host->name);
	sshlink_init(&s->link);
	s->resolve = resolve_start(host, now);
	s->deadline = MONO_NEVER; /* resolve has its own */
	return &s->t;
}

/* --- Steps: each returns whether the state changed ------------------------ */

static bool
go_down(struct ssh *s, enum link_fault fault, const struct err *err)
{
	if (fault == FAULT_INCAPABLE && s->link.connected && s->r->has_choice)
		sshmemo_put(s->r->known_as, err->msg);
	s->state = SSH_DOWN;
	s->deadline = MONO_NEVER;
	sshlink_close(&s->link);
	s->cb.down(s->arg, fault, err->msg);
	return false;
}

static bool
enter(struct ssh *s, enum ssh_state state, struct mono now)
{
	int ms = limits[state].ms;

	s->state = state;
	s->deadline = ms > 0 ? mono_add_ms(now, clock_limit(ms)) : MONO_NEVER;
	return true;
}

static bool
step_resolve(struct ssh *s, const struct pollset *ps, struct mono now)
{
	struct err err;

	s->r = resolve_postpoll(s->resolve, ps, now);
	if (s->r == NULL)
		return false;
	if (s->r->failed)
		return go_down(s, s->r->fault, &s->r->err);
	if (s->r->incapable != NULL) {
		err_set(&err, ERR_FAILED, "%s", s->r->incapable);
		return go_down(s, FAULT_INCAPABLE, &err);
	}
	if (s->r->has_choice &&
	    sshhost_check_plain(s->r->known, s->r->nknown, s->name, &err) != 0)
		return go_down(s, FAULT_INCAPABLE, &err);
	s->auth = sshauth_new(&s->link, s->r, s->name, now);
	return enter(s, SSH_LISTING_KEYS, now);
}

/* Since OpenSSH 9.8, logins that are given up earn their address a ban. */
static bool
step_keys(struct ssh *s, struct mono now)
{
	struct err err;
	int rc = sshauth_check_keys(s->auth, &err);

	/* Connect to an unknown host anyway, to show the user its host key. */
	if (rc < 0 && s->r->nknown > 0)
		return go_down(s, FAULT_INCAPABLE, &err);
	if (rc == 0)
		return false;
	enter(s, SSH_CONNECTING, now);
	sshlink_start(&s->link, s->r, now, s->deadline);
	return true;
}

static int
make_session(struct ssh *s, struct err *err)
{
	struct buf keys = BUF_INIT(1024);

	if (libssh2_init(0) != 0 ||
	    (s->session = libssh2_session_init_ex(NULL, NULL, NULL,
		 &s->link)) == NULL)
		return err_set(err, ERR_FAILED, "libssh2 cannot start");
	libssh2_session_set_blocking(s->session, 0);
	sshlink_attach(&s->link, s->session);
	for (size_t i = 0; i < sizeof preferences / sizeof *preferences; i++)
		libssh2_session_method_pref(s->session, preferences[i].method,
		    preferences[i].names);
	if (sshhost_prefs(&keys, s->r->known, s->r->nknown, s->name, err) != 0) {
		buf_free(&keys);
		return -1;
	}
	libssh2_session_method_pref(s->session, LIBSSH2_METHOD_HOSTKEY,
	    keys.p);
	buf_free(&keys);
	return 0;
}

static bool
step_connect(struct ssh *s, const struct pollset *ps, struct mono now)
{
	struct err err;
	int rc = sshlink_connect(&s->link, s->r, ps, now, s->name, &err);

	if (rc < 0)
		return go_down(s, FAULT_UNREACHABLE, &err);
	if (rc == 0)
		return false;
	if (make_session(s, &err) != 0)
		return go_down(s,
		    s->session != NULL ? FAULT_INCAPABLE : FAULT_SETUP, &err);
	return enter(s, SSH_HANDSHAKE, now);
}

static bool
handshake_failed(struct ssh *s, int rc)
{
	char *text = NULL, clean[128] = "";
	struct err err;

	libssh2_session_last_error(s->session, &text, NULL, 0);
	if (text != NULL)
		utf8_clean(clean, sizeof clean, text, strlen(text));
	if (rc == LIBSSH2_ERROR_KEX_FAILURE ||
	    (rc != LIBSSH2_ERROR_SOCKET_DISCONNECT && !s->link.closed &&
		s->link.error == 0 && rc != LIBSSH2_ERROR_BANNER_RECV)) {
		err_set(&err, ERR_FAILED,
		    "%s and libssh2 %s have no common ciphers, MACs or host "
		    "keys (%s)",
		    s->name, libssh2_version(0), clean);
		return go_down(s, FAULT_INCAPABLE, &err);
	}
	if (s->r->proxy != NULL)
		err_set(&err, ERR_UNREACHABLE,
		    "cannot reach %s by its jump host or ProxyCommand: %s",
		    s->name, sshlink_why(&s->link));
	else
		err_set(&err, ERR_UNREACHABLE,
		    "%s (port %d) disconnected during the SSH handshake: %s; "
		    "is that sshd, and do its MaxStartups and "
		    "PerSourcePenalties (after failed logins) allow us?",
		    s->name, s->r->port, sshlink_why(&s->link));
	return go_down(s, FAULT_UNREACHABLE, &err);
}

static bool
step_handshake(struct ssh *s, struct mono now)
{
	int rc = libssh2_session_handshake(s->session, s->link.fd), type;
	enum link_fault fault;
	const char *key;
	struct err err;
	size_t n;

	if (rc == LIBSSH2_ERROR_EAGAIN)
		return false;
	if (rc != 0)
		return handshake_failed(s, rc);
	key = libssh2_session_hostkey(s->session, &n, &type);
	if (key == NULL)
		return handshake_failed(s, LIBSSH2_ERROR_HOSTKEY_INIT);
	if (sshhost_check(s->r->known, s->r->nknown, s->name, s->r->known_as,
		(const uint8_t *)key, n, &fault, &err) != 0)
		return go_down(s, fault, &err);
	return enter(s, SSH_AUTH, now);
}

static bool
step_auth(struct ssh *s, struct mono now)
{
	enum link_fault fault;
	struct err err;
	int rc;

	rc = sshauth_step(s->auth, s->session, now, &fault, &err);
	if (rc < 0)
		return go_down(s, fault, &err);
	if (rc == 0)
		return false;
	sshauth_free(s->auth);
	s->auth = NULL;
	resolve_free(s->resolve); /* wipes the keys */
	s->resolve = NULL;
	s->r = NULL;
	enter(s, SSH_UP, now);
	s->cb.up(s->arg);
	return true;
}

static bool
step_up(struct ssh *s, bool readable)
{
	struct err err;
	int rc = sshchan_pump(s, readable);

	/* A hung-up connection ends the session only once all that came before
	 * has been handed on. */
	if (rc == 0 && !s->link.closed && s->link.error == 0)
		return false;
	err_set(&err, ERR_UNREACHABLE, "the connection to %s is lost: %s",
	    s->name, sshlink_why(&s->link));
	return go_down(s, FAULT_LOST, &err);
}

static bool
step(struct ssh *s, const struct pollset *ps, bool readable, struct mono now)
{
	switch (s->state) {
	case SSH_RESOLVING: return step_resolve(s, ps, now);
	case SSH_LISTING_KEYS: return step_keys(s, now);
	case SSH_CONNECTING: return step_connect(s, ps, now);
	case SSH_HANDSHAKE: return step_handshake(s, now);
	case SSH_AUTH: return step_auth(s, now);
	case SSH_UP: return step_up(s, readable);
	case SSH_DOWN: return false;
	}
	return false;
}

static void
check_deadline(struct ssh *s, struct mono now)
{
	struct err err;

	if (!mono_reached(s->deadline, now))
		return;
	/* Its sshd has spoken, so the host is there. */
	if (s->state == SSH_HANDSHAKE && s->link.got > 0) {
		if (!s->slow) {
			s->slow = true;
			s->deadline = mono_add_ms(now, SLOW_HANDSHAKE_MS);
			return;
		}
		err_set(&err, ERR_UNREACHABLE, "%s is slow: its sshd has answered, "
		    "but has not finished the handshake within %d s", s->name,
		    (limits[s->state].ms + SLOW_HANDSHAKE_MS) / 1000);
		go_down(s, FAULT_UNREACHABLE, &err);
		return;
	}
	err_set(&err, ERR_UNREACHABLE,
	    "%s did not answer in time: %d s passed before %s", s->name,
	    limits[s->state].ms / 1000, limits[s->state].end);
	go_down(s, FAULT_UNREACHABLE, &err);
}

/* --- The loop's side ------------------------------------------------------ */

static void
ssh_prepoll(struct transport *t, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct ssh *s = ssh_of(t);

	if (s->state == SSH_DOWN)
		return;
	mono_lower(deadline, s->deadline);
	if (s->state == SSH_RESOLVING) {
		resolve_prepoll(s->resolve, ps, deadline);
		return;
	}
	if (s->state != SSH_LISTING_KEYS)
		sshlink_prepoll(&s->link, ps, s->auth != NULL &&
		    sshauth_waits(s->auth), deadline);
	if (s->auth != NULL)
		sshauth_prepoll(s->auth, ps, deadline);
	if (s->kick)
		mono_lower(deadline, now);
}

static void
ssh_postpoll(struct transport *t, const struct pollset *ps, struct mono now)
{
	struct ssh *s = ssh_of(t);
	bool any;

	if (s->state == SSH_DOWN)
		return;
	any = sshlink_postpoll(&s->link, ps);
	if (s->auth != NULL)
		sshauth_postpoll(s->auth, ps, now);
	if (s->state != SSH_UP || any || s->kick)
		while (step(s, ps, any, now))
			;
	if (s->state == SSH_DOWN)
		return;
	sshlink_flush(&s->link);
	if (s->crowded && s->link.out.len <= SSHLINK_BUSY)
		s->kick = true;
	check_deadline(s, now);
}

static void
ssh_close(struct transport *t)
{
	struct ssh *s = ssh_of(t);

	if (s->state == SSH_UP && s->link.out.len == 0 &&
	    libssh2_session_disconnect(s->session, "closed by xendeck") == 0)
		sshlink_flush(&s->link);
	/* With the socket gone, nothing below can wait for it. */
	sshlink_close(&s->link);
	sshauth_free(s->auth);
	sshchan_free_all(s);
	if (s->session != NULL)
		libssh2_session_free(s->session);
	resolve_free(s->resolve);
	x_free(s->name);
	x_free(s);
}

const uint8_t *
ssh_offered_key(struct transport *t, size_t *n, const struct resolved **r)
{
	struct ssh *s = ssh_of(t);
	int type;

	*r = s->r;
	return s->session == NULL
	    ? NULL
	    : (const uint8_t *)libssh2_session_hostkey(s->session, n, &type);
}

const struct transport_ops transport_libssh2 = {
	.name = "libssh2",
	.open = ssh_open,
	.exec = sshchan_exec,
	.connect = sshchan_connect,
	.write = sshchan_write,
	.hold = sshchan_hold,
	.channel_close = sshchan_close,
	.prepoll = ssh_prepoll,
	.postpoll = ssh_postpoll,
	.close = ssh_close,
};
