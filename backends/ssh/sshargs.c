/* What the different runs of ssh have in common. Whoever asks for settings, a
 * key or a connection must mean the same host by the same account, or what one
 * finds out is not true of the other. */
#include "backends/ssh/sshargs.h"

#include <assert.h>
#include <string.h>

#include "core/base/mem.h"

void
sshargs_init(struct sshargs *a)
{
	memset(a, 0, sizeof *a);
	a->v[a->n++] = "ssh";
}

void
sshargs_free(struct sshargs *a)
{
	for (size_t i = 0; i < a->nowned; i++)
		x_free(a->owned[i]);
	memset(a, 0, sizeof *a);
}

void
sshargs_add(struct sshargs *a, const char *flag, const char *value)
{
	assert(a->n + 2 <= SSHARGS_MAX);
	a->v[a->n++] = flag;
	if (value != NULL)
		a->v[a->n++] = value;
}

void
sshargs_add_owned(struct sshargs *a, const char *flag, char *value)
{
	assert(a->nowned < SSHARGS_OWNED);
	a->owned[a->nowned++] = value;
	sshargs_add(a, flag, value);
}

void
sshargs_add_words(struct sshargs *a, const char *words)
{
	char *rest = x_strdup(words), *word;

	assert(a->nowned < SSHARGS_OWNED);
	a->owned[a->nowned++] = rest;
	while ((word = strtok_r(rest, " ", &rest)) != NULL)
		sshargs_add(a, word, NULL);
}

void
sshargs_route(struct sshargs *a, const struct conf_host *host)
{
	if (host->ssh_config != NULL)
		sshargs_add(a, "-F", host->ssh_config);
	if (host->port > 0)
		sshargs_add_owned(a, "-p", x_asprintf("%d", host->port));
	if (host->user != NULL)
		sshargs_add(a, "-l", host->user);
	if (host->jump != NULL)
		sshargs_add(a, "-J", host->jump);
}

void
sshargs_address(struct sshargs *a, const struct conf_host *host)
{
	sshargs_add(a, "--", host->address);
}

char *
sshargs_socket(const char *directory, const struct conf_host *host)
{
	enum { NAMES_MAX = 70 }; /* of the 108 bytes of a socket's path */

	if (directory == NULL ||
	    strlen(directory) + strlen(host->name) > NAMES_MAX ||
	    strpbrk(directory, "%$") != NULL ||
	    strpbrk(host->name, "%$/") != NULL)
		return NULL;
	return x_asprintf("%s/ssh.%s", directory, host->name);
}

char *
sshargs_path(const char *option, const char *path)
{
	return x_asprintf("%s=\"%s\"", option, path);
}

void
sshargs_host(struct sshargs *a, const struct conf_host *host)
{
	sshargs_route(a, host);
	if (host->key != NULL) {
		sshargs_add(a, "-i", host->key);
		sshargs_add(a, "-o", "IdentitiesOnly=yes");
	}
	if (host->known_hosts != NULL) {
		sshargs_add_owned(a, "-o",
		    sshargs_path("UserKnownHostsFile", host->known_hosts));
		sshargs_add(a, "-o", "GlobalKnownHostsFile=/dev/null");
	}
	sshargs_address(a, host);
}
