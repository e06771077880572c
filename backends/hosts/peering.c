/* Root's logins between hosts. All keys travel through the connections that
 * this machine has verified. Each line that it writes ends with the peer's
 * name. */
#include "backends/hosts/peering.h"

#include <string.h>

#include "backends/hosts/servercall.h"
#include "backends/os/argvcopy.h"
#include "core/base/mem.h"
#include "core/base/sshopts.h"

#define ALNUM "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

/* An operation that takes the arguments of xl migrate's ssh. */
static const char *
ask_about(struct arena *mem, struct hostexec from, const char *operation,
    const char *to, struct err *err)
{
	uint32_t host = conf_find_host(from.conf, to);
	const struct conf_host *h;
	const char *options, *answer;
	char *all;

	if (host == CONF_NO_HOST) {
		err_set(err, ERR_FAILED, "there is no host %s", to);
		return NULL;
	}
	h = &from.conf->hosts[host];
	options = from.conf->clusters[h->cluster].migration_ssh;
	all =
	    x_asprintf(SSHOPTS_PEER_TEST " %s", options != NULL ? options : "");
	answer = servercall_with(mem, from,
	    TOOL_ARGV(operation, all, conf_migration_address(h)), NULL, 0, err);
	x_free(all);
	return answer;
}

int
peering_try(enum peer_login *out, struct arena *mem, struct hostexec from,
    const char *to, struct err *err)
{
	const char *answer = ask_about(mem, from, "login", to, err);

	*out = PEER_LOGIN_FAILS;
	if (answer == NULL)
		return -1;
	if (strcmp(answer, "works") == 0) {
		*out = PEER_LOGIN_WORKS;
		return 0;
	}
	if (strstr(answer, "Could not resolve hostname") != NULL)
		*out = PEER_LOGIN_NO_ADDRESS;
	err_set(err, ERR_FAILED,
	    "root cannot log in to %s (%.200s). Check its PermitRootLogin, and "
	    "the settings migration_address and migration_ssh. To do without "
	    "such "
	    "logins, set migration = \"console\" for the cluster",
	    to, answer);
	return 0;
}

/* "TYPE BASE64", with no room for options. */
static bool
is_key(const char *line)
{
	const char *data = line + strspn(line, ALNUM "-");

	return (strncmp(line, "ssh-", strlen("ssh-")) == 0 ||
		   strncmp(line, "ecdsa-", strlen("ecdsa-")) == 0) &&
	    data[0] == ' ' && data[1 + strspn(data + 1, ALNUM "+/=")] == '\0';
}

struct key_lines {
	const char *host, *file; /* that gets them */
	const char *peer;
	const char *lead; /* of each line */
	const char *keys; /* one per line; "" only removes the peer's lines */
};

static int
store(struct taskrun *t, struct key_lines l, struct err *err)
{
	char **words = argvcopy_new(TOOL_ARGV("mark_lines", l.file,
	    taskrun_text(t, "xendeck-peer=%s", l.peer)));
	char *rest = arena_strdup(&t->mem, l.keys);
	const char *key, *count = NULL;
	size_t n = 0;

	for (; (key = strtok_r(rest, "\n", &rest)) != NULL && is_key(key); n++)
		words =
		    argvcopy_add(words, taskrun_text(t, "%s %s", l.lead, key));
	if (key == NULL)
		count = servercall(t, l.host, (const char *const *)words, err);
	else
		err_set(err, ERR_FAILED, "%s reports an invalid key", l.peer);
	argvcopy_free(words);
	if (count != NULL && strcmp(count, taskrun_text(t, "%zu", n)) != 0)
		return err_set(err, ERR_FAILED,
		    "root's %s on %s did not change", l.file, l.host);
	return count != NULL ? 0 : -1;
}

static int
introduce(struct taskrun *t, const char *from, const char *to, struct err *err)
{
	struct key_lines l = { from, "known_hosts", .peer = to };

	if ((l.lead = ask_about(&t->mem, HOSTEXEC_OF(t, from), "known_name", to,
		 err)) == NULL ||
	    (l.keys = servercall(t, to, TOOL_ARGV("host_keys"), err)) == NULL)
		return -1;
	return store(t, l, err);
}

static int
authorise(struct taskrun *t, const char *from, const char *to, struct err *err)
{
	struct key_lines l = { to, "authorized_keys", .peer = from };
	char *addresses = arena_strdup(&t->mem,
	    servercall(t, from, TOOL_ARGV("addresses"), err));

	if (addresses == NULL ||
	    (l.keys = servercall(t, from, TOOL_ARGV("user_key"), err)) == NULL)
		return -1;
	if (addresses[0] == '\0' ||
	    addresses[strspn(addresses, "0123456789abcdef.:\n")] != '\0')
		return err_set(err, ERR_FAILED, "%s reports no valid address",
		    from);
	for (char *c = addresses; (c = strchr(c, '\n')) != NULL;)
		*c = ',';
	l.lead = taskrun_text(t, "from=\"%s\"", addresses);
	return store(t, l, err);
}

/* Lets the step's host log in to its "peer". */
int
peering_step_trust(struct taskrun *t, struct err *err)
{
	const char *from = t->args.host, *to = t->args.peer;
	enum peer_login login;

	if (peering_try(&login, &t->mem, HOSTEXEC_OF(t, from), to, err) != 0)
		return -1;
	if (login == PEER_LOGIN_WORKS)
		return 0;
	if (introduce(t, from, to, err) != 0 ||
	    authorise(t, from, to, err) != 0 ||
	    peering_try(&login, &t->mem, HOSTEXEC_OF(t, from), to, err) != 0)
		return -1;
	return login == PEER_LOGIN_WORKS ? 0 : -1;
}

/* only: the one file to change, or "". */
static int
revoke_peer(struct taskrun *t, const char *host, const char *peer,
    const char *only, struct err *err)
{
	static const char *const files[] = { "authorized_keys", "known_hosts" };
	struct key_lines l = { host, .peer = peer, .lead = "", .keys = "" };

	for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
		l.file = files[i];
		if ((only[0] == '\0' || strcmp(l.file, only) == 0) &&
		    store(t, l, err) != 0)
			return -1;
	}
	return 0;
}

/* Removes from the step's host what that has written about each "peer". */
int
peering_step_revoke(struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < t->args.peers.n; i++)
		if (revoke_peer(t, t->args.host, t->args.peers.v[i],
			t->args.server.only, err) != 0)
			return -1;
	return 0;
}

char *
peering_list_former(struct arena *mem, struct hostexec on, struct err *err)
{
	char **words = argvcopy_new(TOOL_ARGV("ha_former_peers"));
	const char *names;

	for (size_t i = 0; i < on.conf->nhosts; i++)
		words = argvcopy_add(words, on.conf->hosts[i].name);
	names =
	    servercall_with(mem, on, (const char *const *)words, NULL, 0, err);
	argvcopy_free(words);
	return arena_strdup(mem, names);
}

int
peering_step_revoke_former(struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < t->args.peers.n; i++) {
		const char *host = t->args.peers.v[i], *name;
		char *rest =
		    peering_list_former(&t->mem, HOSTEXEC_OF(t, host), err);

		if (rest == NULL)
			return -1;
		while ((name = strtok_r(rest, "\n", &rest)) != NULL)
			if (revoke_peer(t, host, name, "", err) != 0)
				return -1;
	}
	return 0;
}
