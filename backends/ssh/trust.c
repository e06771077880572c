/* Fetching is an ordinary connection that stops where it finds the key unknown,
 * so names, jump hosts and files are those of later connections. Where that is
 * left to ssh, ssh first tries the login, since it may trust the host on other
 * grounds, such as a certificate. If it does not know the host, a second run
 * writes the key into a file in a private directory. */
#define _DEFAULT_SOURCE
#include "backends/ssh/trust.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/ssh/opensshfault.h"
#include "backends/ssh/ssh.h"
#include "backends/ssh/sshargs.h"
#include "backends/ssh/sshhost.h"
#include "backends/ssh/sshkey.h"
#include "core/base/buf.h"
#include "core/base/mem.h"

enum { SSH_MS = 25000, TEXT_MAX = 16 * 1024, REAP_MS = 50 };

struct trust {
	const struct conf_host *host;
	struct transport *link;
	enum trust_state state;
	struct err err;
	bool wants_ssh;      /* libssh2 cannot */
	const struct resolved *r; /* lives with link */
	uint8_t *blob;
	size_t nblob;
	char type[80], fingerprint[SSHKEY_FINGERPRINT];
	/* The way by ssh. */
	struct spawn ssh;
	struct buf text;
	char *dir, *file, *log;
	bool is_fetching;    /* the second run */
	struct mono deadline;
	size_t slot;
};

static void
on_up(void *arg)
{
	((struct trust *)arg)->state = TRUST_KNOWN;
}

static void
on_down(void *arg, enum link_fault fault, const char *reason)
{
	struct trust *t = arg;

	err_set(&t->err, ERR_FAILED, "%s", reason);
	switch (fault) {
	case FAULT_HOSTKEY_UNKNOWN: return; /* the key is there */
	case FAULT_AUTH: t->state = TRUST_KNOWN; return;
	case FAULT_INCAPABLE: t->wants_ssh = true; return;
	case FAULT_HOSTKEY_CHANGED:
	case FAULT_UNREACHABLE:
	case FAULT_LOST:
	case FAULT_SETUP: break;
	}
	t->state = TRUST_FAILED;
}

struct trust *
trust_open(const struct conf_host *host, struct mono now)
{
	static const struct transport_cb cb = { .up = on_up, .down = on_down };
	struct trust *t = x_calloc(1, sizeof *t);

	t->host = host;
	t->ssh = SPAWN_NONE;
	buf_init(&t->text, TEXT_MAX);
	buf_puts(&t->text, "");
	t->link = transport_libssh2.open(host, &cb, t, now);
	return t;
}

static int
describe(struct trust *t, const uint8_t *blob, size_t n)
{
	if (sshkey_type(blob, n, t->type, sizeof t->type) != 0)
		return -1;
	sshkey_fingerprint(t->fingerprint, blob, n);
	return 0;
}

/* The key is known now: is it one to be added? */
static void
judge(struct trust *t, const uint8_t *blob, size_t n)
{
	enum link_fault fault;

	if (describe(t, blob, n) != 0) {
		t->state = TRUST_FAILED;
		err_set(&t->err, ERR_FAILED, "%s shows no host key",
		    t->host->name);
		return;
	}
	if (sshhost_check(t->r->known, t->r->nknown, t->host->name,
		t->r->known_as, blob, n, &fault, &t->err) == 0) {
		t->state = TRUST_KNOWN;
		return;
	}
	/* INCAPABLE: an authority is known, but ssh has had no certificate. */
	if (fault != FAULT_HOSTKEY_UNKNOWN && fault != FAULT_INCAPABLE) {
		t->state = TRUST_FAILED;
		return;
	}
	if (t->r->known_file == NULL) {
		t->state = TRUST_FAILED;
		err_set(&t->err, ERR_FAILED,
		    "there is no known_hosts file to add the key of %s to: "
		    "set `known_hosts`", t->host->name);
		return;
	}
	t->blob = x_malloc(n);
	memcpy(t->blob, blob, n);
	t->nblob = n;
	t->state = TRUST_FOUND;
}

/* --- By way of ssh -------------------------------------------------------- */

static void
fail_here(struct trust *t)
{
	t->state = TRUST_FAILED;
	err_set(&t->err, ERR_FAILED, "cannot fetch the host key of %s: %s",
	    t->host->name, strerror(errno));
}

static int
make_dir(struct trust *t)
{
	char template[] = "/tmp/xendeck-XXXXXX";

	if (mkdtemp(template) == NULL)
		return -1;
	t->dir = x_strdup(template);
	t->file = x_asprintf("%s/known_hosts", t->dir);
	t->log = x_asprintf("%s/log", t->dir);
	return 0;
}

/* It frees the arguments. */
static void
run_ssh(struct trust *t, struct sshargs *a, struct mono now)
{
	spawn_end(&t->ssh);
	buf_clear(&t->text);
	t->deadline = mono_add_ms(now, clock_limit(SSH_MS));
	if (spawn_exec(&t->ssh, a->v, SPAWN_QUIET, &t->err) != 0)
		t->state = TRUST_FAILED;
	sshargs_free(a);
}

/* Its log has no banner, and nothing from the ssh of a jump host. */
static void
start_login(struct trust *t, struct mono now)
{
	struct sshargs a;

	t->wants_ssh = false;
	if (make_dir(t) != 0) {
		fail_here(t);
		return;
	}
	sshargs_init(&a);
	sshargs_add(&a, "-E", t->log);
	sshargs_add_words(&a, "-N -T -o LogLevel=DEBUG1 -o FingerprintHash=sha256"
	    SSHOPTS_UNSHARED SSHOPTS_MASTER);
	sshargs_host(&a, t->host);
	run_ssh(t, &a, now);
}

static void
start_fetch(struct trust *t, struct mono now)
{
	struct sshargs a;

	t->is_fetching = true;
	sshargs_init(&a);
	sshargs_add_words(&a, "-N -T" SSHOPTS_FETCH_KEY);
	sshargs_add_owned(&a, "-o",
	    sshargs_path("UserKnownHostsFile", t->file));
	sshargs_route(&a, t->host);
	sshargs_address(&a, t->host);
	run_ssh(t, &a, now);
}

/* Takes the host's key from the log, and adds ssh's complaints to the text if
 * it has ended. Returns whether it has logged in. */
static bool
read_log(struct trust *t, bool ended)
{
	FILE *f = fopen(t->log, "re");
	struct openssh_log log = { 0 };
	char *line = NULL;
	size_t cap = 0;

	if (f == NULL)
		return false;
	while (getline(&line, &cap, f) >= 0)
		if (openssh_read_log(&log, line) && ended)
			buf_puts(&t->text, line);
	free(line);
	fclose(f);
	snprintf(t->type, sizeof t->type, "%s", log.type);
	snprintf(t->fingerprint, sizeof t->fingerprint, "%s", log.fingerprint);
	return log.logged_in;
}

static void
judge_refusal(struct trust *t, struct mono now)
{
	char where[OPENSSH_WHERE], stored[SSHKEY_FINGERPRINT] = "?";
	/* Otherwise it is about the way there, such as a jump host. */
	bool has_key = t->fingerprint[0] != '\0';
	enum link_fault fault;

	if (openssh_stored_where(where, t->text.p))
		openssh_stored(stored, where);
	fault = openssh_fault(t->host->name, t->text.p, false, stored, &t->err);
	if (!has_key && fault == FAULT_HOSTKEY_UNKNOWN)
		err_set(&t->err, ERR_FAILED,
		    "the key of %s's jump host is not in known_hosts: first "
		    "log in there with ssh", t->host->name);
	if (has_key && fault == FAULT_HOSTKEY_UNKNOWN)
		start_fetch(t, now);
	else if (has_key && fault == FAULT_AUTH)
		t->state = TRUST_KNOWN;
	else {
		t->state = TRUST_FAILED;
		t->err.kind = ERR_FAILED;
	}
}

static void
read_file(struct trust *t)
{
	struct sshhost_line l;
	FILE *f = fopen(t->file, "re");
	char line[16384] = "";

	if (f != NULL) {
		if (fgets(line, sizeof line, f) == NULL)
			*line = '\0';
		fclose(f);
	}
	if (sshhost_line_parse(&l, t->file,
		line + strcspn(line, " \t") +
		    (line[strcspn(line, " \t")] != '\0')) == 0) {
		judge(t, l.blob, l.nblob);
		sshhost_line_free(&l);
		return;
	}
	t->state = TRUST_FAILED;
	openssh_fault(t->host->name, t->text.p, false, "?", &t->err);
}

static void
step_ssh(struct trust *t, struct mono now)
{
	char bytes[4096];
	ssize_t n;
	int status;
	bool ended = spawn_reap(&t->ssh, &status);

	while (t->ssh.out >= 0 &&
	    ((n = read(t->ssh.out, bytes, sizeof bytes)) >= 0)) {
		if (n == 0)
			spawn_close_fd(&t->ssh.out);
		else
			buf_add(&t->text, bytes, (size_t)n);
	}
	if (!t->is_fetching && read_log(t, ended)) {
		t->state = TRUST_KNOWN;
		spawn_end(&t->ssh);
	} else if (ended && t->is_fetching)
		read_file(t);
	else if (ended)
		judge_refusal(t, now);
	else if (mono_reached(t->deadline, now)) {
		errno = ETIMEDOUT;
		fail_here(t);
	}
}

/* --- The loop's side ------------------------------------------------------ */

void
trust_prepoll(struct trust *t, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	if (t->state != TRUST_BUSY || t->wants_ssh) {
		mono_lower(deadline, now);
		return;
	}
	if (t->ssh.pid <= 0) {
		t->link->ops->prepoll(t->link, ps, now, deadline);
		return;
	}
	if (t->ssh.out >= 0)
		t->slot = pollset_add(ps, t->ssh.out, POLLIN);
	mono_lower(deadline, mono_add_ms(now, REAP_MS));
}

enum trust_state
trust_postpoll(struct trust *t, const struct pollset *ps, struct mono now)
{
	const uint8_t *blob;
	size_t n;

	if (t->state != TRUST_BUSY)
		return t->state;
	if (t->ssh.pid > 0) {
		step_ssh(t, now);
		return t->state;
	}
	t->link->ops->postpoll(t->link, ps, now);
	blob = ssh_offered_key(t->link, &n, &t->r);
	if (t->state == TRUST_KNOWN && blob != NULL)
		describe(t, blob, n);
	if (t->wants_ssh)
		start_login(t, now);
	else if (t->state == TRUST_BUSY && t->err.kind != ERR_NONE &&
	    blob != NULL)
		judge(t, blob, n);
	return t->state;
}

struct trust_key
trust_key(const struct trust *t)
{
	return (struct trust_key){
		.fingerprint = t->fingerprint,
		.type = t->type,
		.name = t->r != NULL ? t->r->known_as : NULL,
		.file = t->r != NULL ? t->r->known_file : NULL,
	};
}

const struct err *
trust_err(const struct trust *t)
{
	return &t->err;
}

int
trust_add(const struct trust *t, struct err *err)
{
	return sshhost_add(t->r->known_file, t->r->known_as, t->blob, t->nblob,
	    err);
}

void
trust_free(struct trust *t)
{
	if (t == NULL)
		return;
	spawn_end(&t->ssh);
	if (t->dir != NULL) {
		unlink(t->file);
		unlink(t->log);
		rmdir(t->dir);
	}
	t->link->ops->close(t->link);
	buf_free(&t->text);
	x_free(t->blob);
	x_free(t->dir);
	x_free(t->file);
	x_free(t->log);
	x_free(t);
}
