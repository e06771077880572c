/* The program ssh tells people, not programs, what is wrong. Its words here
 * are those of OpenSSH 8.4 to 9.9 (ssh.c, sshconnect.c, sshconnect2.c,
 * packet.c, clientloop.c); what is not known keeps its text and counts as
 * unreachable, which is tried again. */
#include "backends/ssh/opensshfault.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/ssh/sshhost.h"
#include "backends/ssh/sshkey.h"
#include "core/base/str.h"
#include "core/base/utf8.h"

static const struct {
	const char *words;
	enum link_fault fault;
} known[] = {
	/* The first that is found counts. */
	{ "HOST IDENTIFICATION HAS CHANGED", FAULT_HOSTKEY_CHANGED },
	{ "host key is known for", FAULT_HOSTKEY_UNKNOWN },
	{ "Host key verification failed", FAULT_HOSTKEY_UNKNOWN },
	{ "Bad configuration option", FAULT_SETUP },
	{ "Bad owner or permissions", FAULT_SETUP },
	{ "Can't open user config file", FAULT_SETUP },
	{ "bad configuration option", FAULT_SETUP },
	{ "unix_listener", FAULT_SETUP },
	{ "Permission denied", FAULT_AUTH },
	{ "Too many authentication failures", FAULT_AUTH },
};

/* Causes that ssh names before its last line. They outrank those above. */
static const struct cause {
	const char *words;
	const char *beside; /* they count only with these; or NULL */
	enum link_fault fault;
	const char *advice;
} causes[] = {
	{ "is marked as revoked", NULL, FAULT_HOSTKEY_CHANGED,
	    "do not connect before you know why" },
	{ "revoked by file", NULL, FAULT_HOSTKEY_CHANGED,
	    "do not connect before you know why" },
	{ "in revoked keys file", NULL, FAULT_SETUP,
	    "repair the file of RevokedHostKeys" },
	{ "Certificate invalid", "host key is known for", FAULT_HOSTKEY_UNKNOWN,
	    "renew the host's certificate" },
	{ "are too open", "Permission denied", FAULT_AUTH,
	    "run chmod 600 on that key" },
};

/* The last line that says anything. */
static void
last_line(char *out, size_t size, const char *text)
{
	*out = '\0';
	while (*text != '\0') {
		size_t n = strcspn(text, "\r\n");

		if (n > 0)
			utf8_clean(out, size, text, n);
		text += n + strspn(text + n, "\r\n");
	}
}

/* The rest of the line after the words, as clean text. */
static bool
after(char *out, size_t size, const char *text, const char *words)
{
	const char *p = strstr(text, words);

	if (p == NULL)
		return false;
	p += strlen(words);
	p += strspn(p, " \r\n");
	utf8_clean(out, size, p, strcspn(p, "\r\n"));
	return true;
}

bool
openssh_stored_where(char out[OPENSSH_WHERE], const char *text)
{
	const char *offending = strstr(text, "Offending ");

	/* "Offending ED25519 key in /root/.ssh/known_hosts:3" */
	return strstr(text, known[0].words) != NULL && offending != NULL &&
	    after(out, OPENSSH_WHERE, offending, " key in ");
}

void
openssh_stored(char out[SSHKEY_FINGERPRINT], const char *where)
{
	const char *colon = strrchr(where, ':');
	char path[512], line[16384];
	struct sshhost_line l;
	struct stat st;
	long no;
	FILE *f;
	int fd;

	snprintf(out, SSHKEY_FINGERPRINT, "?");
	if (colon == NULL || (size_t)(colon - where) >= sizeof path)
		return;
	memcpy(path, where, (size_t)(colon - where));
	path[colon - where] = '\0';
	no = strtol(colon + 1, NULL, 10);
	/* The name was found in a text: it may be anything's. */
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0)
		return;
	if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode) ||
	    (f = fdopen(fd, "r")) == NULL) {
		close(fd);
		return;
	}
	while (no > 0 && fgets(line, sizeof line, f) != NULL)
		no--;
	fclose(f);
	if (no != 0)
		return;
	line[strcspn(line, "\r\n")] = '\0';
	if (sshhost_line_parse(&l, where, line + strcspn(line, " \t") + 1) == 0) {
		sshkey_fingerprint(out, l.blob, l.nblob);
		sshhost_line_free(&l);
	}
}

static void
explain_changed(const char *host, const char *text, const char *stored,
    struct err *err)
{
	char offered[128] = "?", where[OPENSSH_WHERE];

	after(offered, sizeof offered, text,
	    "key sent by the remote host is");
	if (strlen(offered) > 0 && offered[strlen(offered) - 1] == '.')
		offered[strlen(offered) - 1] = '\0';
	if (!openssh_stored_where(where, text))
		snprintf(where, sizeof where, "?");
	err_set(err, ERR_REFUSED,
	    "%s has a changed host key: %s instead of %s (%.200s); this may be "
	    "a man-in-the-middle attack; if the host was reinstalled, remove "
	    "that line and run `xendeck trust %s`",
	    host, offered, stored, where, host);
}

bool
openssh_is_refusal(const char *text, size_t n)
{
	static const char words[] = "mux_client_request_session: session "
	    "request failed: Session open refused by peer";

	return n >= sizeof words - 1 && memcmp(text, words, sizeof words - 1) == 0;
}

/*	debug1: Server host key: ssh-ed25519 SHA256:Wq1...
 *	debug1: Server host certificate: TYPE SHA256:Wq1..., serial 0 ID "a" ...
 *	Authenticated to 10.0.0.1 ([10.0.0.1]:22) using "publickey". */
bool
openssh_read_log(struct openssh_log *log, const char *line)
{
	if (str_begins(line, "debug"))
		sscanf(line, "debug1: Server host %*s %79[a-z0-9@.-] "
		    "%63[A-Za-z0-9+/:]", log->type, log->fingerprint);
	else if (str_begins(line, "Authenticated to "))
		log->logged_in = true;
	else
		return true;
	return false;
}

static const struct cause *
explain_cause(const char *host, const char *text, struct err *err)
{
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++) {
		const struct cause *c = &causes[i];
		const char *p = strstr(text, c->words);
		char line[300];

		if (p == NULL ||
		    (c->beside != NULL && strstr(text, c->beside) == NULL))
			continue;
		while (p > text && p[-1] != '\n')
			p--;
		utf8_clean(line, sizeof line, p, strcspn(p, "\r\n"));
		err_set(err, ERR_FAILED, "ssh does not log in to %s (%s): %s",
		    host, line, c->advice);
		return c;
	}
	return NULL;
}

enum link_fault
openssh_fault(const char *host, const char *text, bool was_up,
    const char *stored, struct err *err)
{
	enum link_fault fault = was_up ? FAULT_LOST : FAULT_UNREACHABLE;
	const struct cause *c = was_up ? NULL : explain_cause(host, text, err);
	char line[256];

	if (c != NULL)
		return c->fault;
	last_line(line, sizeof line, text);
	for (size_t i = 0; !was_up && i < sizeof known / sizeof *known; i++)
		if (strstr(text, known[i].words) != NULL) {
			fault = known[i].fault;
			break;
		}
	if (*line == '\0')
		snprintf(line, sizeof line, "ssh ended without a message");
	if (fault == FAULT_HOSTKEY_CHANGED)
		explain_changed(host, text, stored, err);
	else if (fault == FAULT_HOSTKEY_UNKNOWN)
		err_set(err, ERR_REFUSED,
		    "the host key of %s is not in known_hosts: run `xendeck "
		    "trust %s`, which shows its fingerprint", host, host);
	else if (fault == FAULT_AUTH)
		err_set(err, ERR_FAILED,
		    "%s accepts none of our keys (%s): add one to its "
		    "authorized_keys, set `key`, or load an encrypted key with "
		    "ssh-add", host, line);
	else if (fault == FAULT_SETUP)
		err_set(err, ERR_FAILED, "ssh to %s cannot start here: %s",
		    host, line);
	else if (fault == FAULT_LOST)
		err_set(err, ERR_UNREACHABLE,
		    "the connection to %s is lost: %s", host, line);
	else
		err_set(err, ERR_UNREACHABLE,
		    "cannot reach %s: %s; is it up, and sshd running?", host,
		    line);
	return fault;
}
