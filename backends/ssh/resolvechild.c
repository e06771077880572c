/* The child's part: it may block on DNS, NFS homes and `Match exec` as long as
 * the parent's patience lasts. ssh_config is never read here: `ssh -G` is
 * OpenSSH's own reader. Where there is no ssh program, or no ssh_config to
 * read, the configuration and OpenSSH's defaults say all. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/ssh/resolve.h"
#include "backends/os/spawn.h"
#include "backends/ssh/sshask.h"
#include "backends/ssh/sshmemo.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

enum { OUT_MAX = 960 * 1024, KEY_FILE_MAX = 64 * 1024 };

struct job {
	const struct conf_host *host;
	struct sshoptions opt;
	struct buf out;
	char *known_path; /* being collected */
	size_t nfound;    /* lines of known_hosts */
	bool has_choice;
	struct err incapable; /* the first reason; its kind is 0 without one */
};

static void
put(struct job *j, const char *field, const char *value)
{
	/* Whatever does not fit is left out: thousands of keys. */
	if (j->out.len + strlen(field) + strlen(value) + 2 > OUT_MAX)
		return;
	buf_add(&j->out, field, strlen(field) + 1);
	buf_add(&j->out, value, strlen(value) + 1);
}

/* --- What is left to ssh -------------------------------------------------- */

static void
need_ssh(struct job *j, const char *what, const char *name)
{
	if (j->incapable.kind == ERR_NONE)
		err_set(&j->incapable, ERR_FAILED,
		    "libssh2 cannot honour %s %s for %s%s", what, name,
		    j->host->name, j->host->transport == TRANSPORT_LIBSSH2 ?
		    ": remove its setting `transport`" : "");
}

/* For what libssh2 may ignore if the configuration insists on it. */
static void
prefer_ssh(struct job *j, const char *what, const char *name)
{
	if (j->has_choice)
		need_ssh(j, what, name);
}

/* Debian's ssh_config enables GSSAPI, which does nothing without a ticket. */
static bool
may_have_ticket(void)
{
	char cache[64];

	snprintf(cache, sizeof cache, "/tmp/krb5cc_%u", (unsigned)getuid());
	return getenv("KRB5CCNAME") != NULL || getenv("KRB5_CONFIG") != NULL ||
	    access("/etc/krb5.conf", F_OK) == 0 || access(cache, F_OK) == 0;
}

static void
judge_options(struct job *j)
{
	if (j->opt.incapable != NULL)
		need_ssh(j, "ssh_config's", j->opt.incapable);
	if (j->opt.skipped != NULL)
		prefer_ssh(j, "ssh_config's", j->opt.skipped);
	if (j->opt.gssapi && may_have_ticket())
		prefer_ssh(j, "ssh_config's", "gssapiauthentication");
}

/* Whether it is a private key of a known kind, and the one that ssh would offer
 * from its .pub file, if it has one. */
static bool
is_plain_key(const char *text, const char *pub)
{
	struct sshkey_file f, half = { 0 };
	bool plain = sshkey_parse_file(&f, text) == 0 &&
	    f.kind != SSHKEY_UNKNOWN;

	if (plain && f.blob != NULL && pub != NULL &&
	    sshkey_parse_pub(&half, pub) == 0)
		plain = half.nblob == f.nblob &&
		    memcmp(half.blob, f.blob, f.nblob) == 0;
	sshkey_file_free(&f);
	sshkey_file_free(&half);
	return plain;
}

/* sshauth.c judges the kinds of keys, together with those of ssh-agent. */
static void
judge_key(struct job *j, const char *path, const char *text, const char *pub)
{
	char *cert = x_asprintf("%s-cert.pub", path);
	struct stat st;

	if (access(cert, F_OK) == 0)
		prefer_ssh(j, "the certificate", cert);
	cert[strlen(cert) - strlen(".pub")] = '\0';
	if (access(cert, F_OK) == 0)
		prefer_ssh(j, "the certificate", cert);
	x_free(cert);
	if (text == NULL)
		return;
	if (!is_plain_key(text, pub))
		prefer_ssh(j, "the key file", path);
	/* ssh ignores such a key. */
	if (stat(path, &st) == 0 && st.st_uid == getuid() &&
	    (st.st_mode & (S_IRWXG | S_IRWXO)) != 0)
		prefer_ssh(j, "the open permissions of", path);
}

/* --- Addresses ------------------------------------------------------------ */

static int
look_up(struct job *j)
{
	struct addrinfo hints = { .ai_family = j->opt.family,
		.ai_socktype = SOCK_STREAM };
	struct addrinfo *list, *ai;
	char text[256], port[16];
	int rc;

	snprintf(port, sizeof port, "%d", j->opt.port);
	rc = getaddrinfo(j->opt.hostname, port, &hints, &list);
	if (rc != 0) {
		char *why = x_asprintf("the name %s of %s cannot be resolved: "
				       "%s; check its address (%s:%d)",
		    j->opt.hostname, j->host->name,
		    rc == EAI_SYSTEM ? strerror(errno) : gai_strerror(rc),
		    j->host->file != NULL ? j->host->file : "configuration",
		    j->host->line);

		put(j, "unreachable", why);
		x_free(why);
		return -1;
	}
	for (ai = list; ai != NULL; ai = ai->ai_next)
		if (getnameinfo(ai->ai_addr, ai->ai_addrlen, text,
			sizeof text, NULL, 0, NI_NUMERICHOST) == 0)
			put(j, "addr", text);
	freeaddrinfo(list);
	return 0;
}

/* --- known_hosts ---------------------------------------------------------- */

static void
found_known(void *arg, int line, const char *text)
{
	struct job *j = arg;
	char *value = x_asprintf("%s:%d\t%s", j->known_path, line, text);

	put(j, "known", value);
	j->nfound++;
	x_free(value);
}

static void
found_portless(void *arg, int line, const char *text)
{
	struct job *j = arg;

	(void)line;
	(void)text;
	prefer_ssh(j, "the entry without a port in", j->known_path);
}

/* ssh falls back on the host's name alone. */
static void
judge_portless(struct job *j)
{
	char *name = sshhost_name(j->opt.hostname, 22, j->opt.alias);

	for (size_t i = 0; i < j->opt.nknown; i++) {
		j->known_path = j->opt.known[i];
		sshhost_collect(j->known_path, name, found_portless, j);
	}
	x_free(name);
}

static void
collect_known(struct job *j)
{
	char *name = sshhost_name(j->opt.hostname, j->opt.port, j->opt.alias);
	const char *file = NULL;

	put(j, "known_as", name);
	for (size_t i = 0; i < j->opt.nknown; i++) {
		j->known_path = j->opt.known[i];
		/* A new key belongs into the user's own file. */
		if (file == NULL && (strncmp(j->known_path, "/etc/", 5) != 0 ||
		    i + 1 == j->opt.nknown))
			file = j->known_path;
		sshhost_collect(j->known_path, name, found_known, j);
	}
	if (file != NULL)
		put(j, "known_file", file);
	if (j->nfound == 0)
		judge_portless(j);
	if (j->has_choice &&
	    sshmemo_get(name, j->incapable.msg, sizeof j->incapable.msg))
		j->incapable.kind = ERR_FAILED;
	x_free(name);
}

/* --- Keys ----------------------------------------------------------------- */

/* The whole text of a regular file, or NULL and errno. */
static char *
read_text(const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	char *text = NULL;
	struct stat st;
	ssize_t n;

	if (fd < 0)
		return NULL;
	if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode) ||
	    st.st_size > KEY_FILE_MAX) {
		errno = EINVAL;
		goto out;
	}
	text = x_calloc(1, KEY_FILE_MAX + 1);
	n = read(fd, text, KEY_FILE_MAX);
	if (n < 0) {
		x_free(text);
		text = NULL;
	}
out:
	close(fd);
	return text;
}

static void
put_key(struct job *j, const char *path)
{
	char *pub_path = x_asprintf("%s.pub", path);
	char *text = read_text(path), *pub = read_text(pub_path);

	if (text != NULL || pub != NULL)
		put(j, "key", path);
	if (text != NULL)
		put(j, "key.text", text);
	if (pub != NULL)
		put(j, "key.pub", pub);
	judge_key(j, path, text, pub);
	x_free(pub_path);
	x_free(text);
	x_free(pub);
}

static int
put_keys(struct job *j)
{
	const char *key = j->host->key;

	if (key != NULL) {
		struct sshkey_file f;
		char *text = read_text(key), *why = NULL;

		if (text == NULL)
			why = x_asprintf("cannot read the key %s of %s: %s",
			    key, j->host->name, strerror(errno));
		else if (sshkey_parse_file(&f, text) != 0 &&
		    !(j->has_choice && sshkey_parse_pub(&f, text) == 0))
			why = x_asprintf("%s, the key of %s, is not a private "
					 "key file in an ssh-keygen format",
			    key, j->host->name);
		else
			sshkey_file_free(&f);
		x_free(text);
		if (why != NULL) {
			put(j, "setup", why);
			return -1;
		}
		put_key(j, key);
		put(j, "key_configured", "");
	}
	for (size_t i = 0; i < j->opt.nkeys; i++)
		if (key == NULL || strcmp(key, j->opt.keys[i]) != 0)
			put_key(j, j->opt.keys[i]);
	return 0;
}

/* --- The whole ------------------------------------------------------------ */

static void
work(struct job *j)
{
	struct err err;
	char port[16];

	if (sshask_options(&j->opt, j->host, &err) != 0) {
		put(j, "setup", err.msg);
		return;
	}
	put(j, "user", j->opt.user);
	put(j, "hostname", j->opt.hostname);
	snprintf(port, sizeof port, "%d", j->opt.port);
	put(j, "port", port);
	j->has_choice = j->host->transport != TRANSPORT_LIBSSH2 &&
	    spawn_which("ssh");
	if (j->has_choice)
		put(j, "has_choice", "");
	judge_options(j);
	if (j->opt.proxy != NULL)
		put(j, "proxy", j->opt.proxy);
	else if (j->incapable.kind == ERR_NONE && look_up(j) != 0)
		return;
	if (j->opt.agent != NULL)
		put(j, "agent", j->opt.agent);
	if (j->opt.identities_only)
		put(j, "identities_only", "");
	collect_known(j);
	if (put_keys(j) != 0)
		return;
	if (j->incapable.kind != ERR_NONE)
		put(j, "incapable", j->incapable.msg);
	buf_add(&j->out, "end\0", sizeof "end\0");
}

void
resolve_child(void *host, int fd)
{
	struct job j = { .host = host };

	buf_init(&j.out, OUT_MAX + 64);
	work(&j);
	spawn_tell(fd, j.out.p, j.out.len);
	buf_free(&j.out);
	sshoptions_free(&j.opt);
}
