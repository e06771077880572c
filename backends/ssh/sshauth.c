/* The candidates are put in order once all of them are known, and each is tried
 * until the host takes one. Keys that libssh2 cannot use (RSA before 1.11:
 * SHA-1 only; certificates, FIDO tokens) leave the login to ssh, or are passed
 * over if there is no choice. Every try counts against the server's
 * MaxAuthTries, so the order is ssh's, and no key is tried twice. */
#include "backends/ssh/sshauth.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/ssh/sshagent.h"
#include "backends/ssh/sshkey.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

struct candidate {
	const struct resolved_key *file; /* or */
	const struct sshagent_key *agent;
};

struct sshauth {
	LIBSSH2_SESSION *session;
	const struct sshlink *link;
	const struct resolved *r;
	const char *host;
	struct sshagent *agent; /* NULL: none */
	struct mono now;
	char methods[128];      /* what the host would accept */
	bool listed;
	bool asked;             /* the agent is signing */
	struct candidate *cands;
	size_t ncands, cap, at;
	const char *unusable;   /* a kind of key passed over */
	const char *encrypted;  /* path of a key passed over */
};

struct sshauth *
sshauth_new(const struct sshlink *link, const struct resolved *r,
    const char *host, struct mono now)
{
	struct sshauth *a = x_calloc(1, sizeof *a);

	a->link = link;
	a->r = r;
	a->host = host;
	if (r->agent != NULL)
		a->agent = sshagent_open(r->agent, now);
	return a;
}

void
sshauth_free(struct sshauth *a)
{
	if (a == NULL)
		return;
	sshagent_free(a->agent);
	x_free(a->cands);
	x_free(a);
}

bool
sshauth_waits(const struct sshauth *a)
{
	return a->asked && sshagent_state(a->agent) == SSHAGENT_WAITING;
}

void
sshauth_prepoll(struct sshauth *a, struct pollset *ps, struct mono *deadline)
{
	if (a->agent != NULL)
		sshagent_prepoll(a->agent, ps, deadline);
}

void
sshauth_postpoll(struct sshauth *a, const struct pollset *ps, struct mono now)
{
	if (a->agent != NULL)
		sshagent_postpoll(a->agent, ps, now);
}

/* --- Candidates ----------------------------------------------------------- */

static bool
usable(struct sshauth *a, enum sshkey_kind kind, bool in_agent)
{
	switch (kind) {
	case SSHKEY_GOOD: return true;
	case SSHKEY_RSA:
		/* The agent would have to be asked for SHA-2 as well. */
		if (!in_agent && libssh2_version(0x010b00) != NULL)
			return true;
		a->unusable = "RSA keys";
		return false;
	case SSHKEY_SK: a->unusable = "keys in FIDO tokens"; return false;
	case SSHKEY_CERT: a->unusable = "certificates"; return false;
	case SSHKEY_DSA: a->unusable = "DSA keys"; return false;
	case SSHKEY_UNKNOWN:
		/* PKCS#8 does not say; a try does. */
		a->unusable = "keys of that kind";
		return !in_agent;
	}
	return false;
}

static bool
same_blob(const uint8_t *p, size_t n, const uint8_t *q, size_t m)
{
	return p != NULL && q != NULL && n == m && memcmp(p, q, n) == 0;
}

static const uint8_t *
blob_of(const struct candidate *c, size_t *n)
{
	*n = c->file != NULL ? c->file->file.nblob : c->agent->nblob;
	return c->file != NULL ? c->file->file.blob : c->agent->blob;
}

static void
add(struct sshauth *a, struct candidate c)
{
	size_t n, m;
	const uint8_t *blob = blob_of(&c, &n);

	for (size_t i = 0; i < a->ncands; i++) {
		const uint8_t *other = blob_of(&a->cands[i], &m);

		if (same_blob(blob, n, other, m))
			return;
	}
	*X_APPEND(a->cands, a->ncands, a->cap) = c;
}

static const struct sshagent_key *
in_agent(const struct sshauth *a, const struct sshkey_file *f)
{
	const struct sshagent_key *keys;
	size_t n;

	if (a->agent == NULL)
		return NULL;
	keys = sshagent_keys(a->agent, &n);
	for (size_t i = 0; i < n; i++)
		if (same_blob(keys[i].blob, keys[i].nblob, f->blob, f->nblob))
			return &keys[i];
	return NULL;
}

static void
add_file(struct sshauth *a, const struct resolved_key *key)
{
	const struct sshagent_key *held = in_agent(a, &key->file);

	if (!usable(a, key->file.kind, false))
		return;
	if (key->text != NULL && !key->file.encrypted)
		add(a, (struct candidate){ .file = key });
	else if (held != NULL && usable(a, key->file.kind, true))
		add(a, (struct candidate){ .agent = held });
	else if (key->text != NULL)
		a->encrypted = key->path;
}

static void
add_agent_key(struct sshauth *a, const struct sshagent_key *key)
{
	enum sshkey_kind kind = SSHKEY_UNKNOWN;
	char type[80];

	if (sshkey_type(key->blob, key->nblob, type, sizeof type) == 0)
		kind = sshkey_kind_of_type(type);
	/* Beside a configured key, ssh would not offer it either. */
	if (kind != SSHKEY_GOOD && a->r->key_configured)
		return;
	if (usable(a, kind, true))
		add(a, (struct candidate){ .agent = key });
}

/* Those that a file names come first. */
static void
add_agents(struct sshauth *a)
{
	size_t n;
	const struct sshagent_key *keys = sshagent_keys(a->agent, &n);

	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < a->r->nkeys; k++)
			if (in_agent(a, &a->r->keys[k].file) == &keys[i])
				add_file(a, &a->r->keys[k]);
	for (size_t i = 0; i < n && !a->r->identities_only; i++)
		add_agent_key(a, &keys[i]);
}

int
sshauth_check_keys(struct sshauth *a, struct err *err)
{
	if (a->agent != NULL && sshagent_state(a->agent) == SSHAGENT_WAITING)
		return 0;
	if (a->r->key_configured && a->r->nkeys > 0)
		add_file(a, &a->r->keys[0]);
	if (a->agent != NULL)
		add_agents(a);
	for (size_t i = a->r->key_configured; i < a->r->nkeys; i++)
		add_file(a, &a->r->keys[i]);
	if (a->unusable == NULL || (a->ncands > 0 && !a->r->has_choice))
		return 1;
	return err_set(err, ERR_FAILED,
	    "libssh2 %s cannot use %s, which ssh would offer to %s",
	    libssh2_version(0), a->unusable, a->host);
}

/* --- The verdict ---------------------------------------------------------- */

static int
report_method(const struct sshauth *a, enum link_fault *fault, struct err *err)
{
	*fault = FAULT_AUTH;
	return err_set(err, ERR_FAILED,
	    "%s authenticates %s only by %s, but xendeck cannot log in that "
	    "way: allow public keys there",
	    a->host, a->r->user, a->methods);
}

static void
name_tried(const struct sshauth *a, char *text, size_t size)
{
	*text = '\0';
	for (size_t i = 0; i < a->ncands && i < a->at; i++) {
		size_t at = strlen(text);
		const struct candidate *c = &a->cands[i];

		snprintf(text + at, size - at, "%s%s", i > 0 ? ", " : "",
		    c->file != NULL ? c->file->path : c->agent->comment);
	}
}

static int
report_refused(const struct sshauth *a, enum link_fault *fault,
    struct err *err)
{
	char tried[160];

	if (strstr(a->methods, "publickey") == NULL)
		return report_method(a, fault, err);
	if (a->unusable != NULL) {
		*fault = FAULT_INCAPABLE;
		return err_set(err, ERR_FAILED,
		    "%s rejected %s with every key that libssh2 %s can use; it "
		    "cannot use %s",
		    a->host, a->r->user, libssh2_version(0), a->unusable);
	}
	*fault = FAULT_AUTH;
	if (a->encrypted != NULL)
		return err_set(err, ERR_FAILED,
		    "the key %s for %s@%s is encrypted: add it to ssh-agent "
		    "with `ssh-add %s`",
		    a->encrypted, a->r->user, a->host, a->encrypted);
	if (a->agent != NULL && sshagent_state(a->agent) == SSHAGENT_BROKEN)
		return err_set(err, ERR_FAILED,
		    "no key was accepted for %s at %s, and ssh-agent (%s) "
		    "failed: %s",
		    a->r->user, a->host, a->r->agent, sshagent_why(a->agent));
	if (a->ncands == 0)
		return err_set(err, ERR_FAILED,
		    "there is no key to log in to %s as %s: make one with "
		    "ssh-keygen -t ed25519, or set `key`", a->host, a->r->user);
	name_tried(a, tried, sizeof tried);
	return err_set(err, ERR_FAILED,
	    "%s rejected %s with each of the %zu keys tried (%s): add one to "
	    "its authorized_keys, or set `key`",
	    a->host, a->r->user, a->at, tried);
}

/* --- Trying --------------------------------------------------------------- */

/* Called by libssh2 until it gives a signature, which libssh2 frees. */
static LIBSSH2_USERAUTH_PUBLICKEY_SIGN_FUNC(sign)
{
	struct sshauth *a = *abstract;
	const uint8_t *bytes;
	size_t n;

	(void)session;
	if (!a->asked) {
		if (sshagent_state(a->agent) == SSHAGENT_BROKEN)
			return -1;
		a->asked = true;
		sshagent_sign(a->agent, a->cands[a->at].agent, data, data_len,
		    a->now);
	}
	if (sshagent_state(a->agent) == SSHAGENT_WAITING)
		return LIBSSH2_ERROR_EAGAIN;
	a->asked = false;
	/* The list of keys does not show what `ssh-add -h` has restricted. */
	if (sshagent_state(a->agent) == SSHAGENT_REFUSED)
		a->unusable = "keys that ssh-agent restricts";
	if (sshagent_state(a->agent) != SSHAGENT_SIGNED)
		return -1;
	bytes = sshagent_signature(a->agent, &n);
	*sig = malloc(n); /* libssh2's allocator is the default one */
	if (*sig == NULL)
		return LIBSSH2_ERROR_ALLOC;
	memcpy(*sig, bytes, n);
	*sig_len = n;
	return 0;
}

static int
try_one(struct sshauth *a, const struct candidate *c)
{
	void *abstract = a;

	assert(c->file != NULL || c->agent != NULL);
	if (c->file != NULL)
		return libssh2_userauth_publickey_frommemory(a->session,
		    a->r->user, strlen(a->r->user), NULL, 0, c->file->text,
		    strlen(c->file->text), NULL);
	return libssh2_userauth_publickey(a->session, a->r->user,
	    c->agent->blob, c->agent->nblob, sign, &abstract);
}

/* 1 by no method at all, 0 not yet, 2 listed. */
static int
list_methods(struct sshauth *a)
{
	const char *list = libssh2_userauth_list(a->session, a->r->user,
	    (unsigned)strlen(a->r->user));

	if (list != NULL) {
		utf8_clean(a->methods, sizeof a->methods, list, strlen(list));
		a->listed = true;
		return 2;
	}
	if (libssh2_userauth_authenticated(a->session))
		return 1;
	return libssh2_session_last_errno(a->session) == LIBSSH2_ERROR_EAGAIN
	    ? 0
	    : -1;
}

static bool
is_broken(const struct sshauth *a)
{
	return a->link->closed || a->link->error != 0;
}

/* It hung up while ssh-agent was asked: that says nothing of keys either. */
static int
report_gone(const struct sshauth *a, enum link_fault *fault, struct err *err)
{
	*fault = FAULT_UNREACHABLE;
	return err_set(err, ERR_FAILED,
	    "the connection to %s was lost while ssh-agent (%s) was asked: %s",
	    a->host, a->r->agent, sshlink_why(a->link));
}

static int
report_broken(const struct sshauth *a, enum link_fault *fault, struct err *err)
{
	/* A host that goes down is no judge of keys. */
	if (a->link->error != 0 || a->at == 0) {
		*fault = FAULT_UNREACHABLE;
		return err_set(err, ERR_FAILED,
		    "the connection to %s was lost during the login of %s: %s",
		    a->host, a->r->user, sshlink_why(a->link));
	}
	*fault = FAULT_AUTH;
	return err_set(err, ERR_FAILED,
	    "%s disconnected during the login of %s, with %zu of %zu keys "
	    "tried: %s; if ssh-agent holds many, set `key` to the right one",
	    a->host, a->r->user, a->at, a->ncands, sshlink_why(a->link));
}

int
sshauth_step(struct sshauth *a, LIBSSH2_SESSION *session, struct mono now,
    enum link_fault *fault, struct err *err)
{
	int rc;

	a->session = session;
	a->now = now;
	if (!a->listed && (rc = list_methods(a)) != 2)
		return rc < 0 ? report_broken(a, fault, err) : rc;
	if (sshauth_waits(a) && is_broken(a))
		return report_gone(a, fault, err);
	for (; a->at < a->ncands; a->at++) {
		a->asked = a->asked && a->cands[a->at].agent != NULL;
		rc = try_one(a, &a->cands[a->at]);
		if (rc == LIBSSH2_ERROR_EAGAIN)
			return 0;
		if (rc == 0)
			return 1;
		if (is_broken(a))
			return report_broken(a, fault, err);
	}
	return report_refused(a, fault, err);
}
