/* A server's survey: lines of facts, an end mark, and the text of one file. */
#include "core/hosts/server.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ALNUM "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

int
server_read(struct server *s, struct arena *a, const char *text,
    struct err *err)
{
	static const char mark[] = "\nsurveyed\n";
	const char *end = strstr(text, mark);

	hostsetup_read(&s->facts, a, text,
	    end != NULL ? (size_t)(end - text) : 0);
	if (end == NULL || !server_has(s, "machine", "boot"))
		return err_set(err, ERR_FAILED,
		    "its report about itself is incomplete");
	s->interfaces = arena_strdup(a, end + strlen(mark));
	return 0;
}

const char *
server_fact(const struct server *s, const char *kind, const char *key)
{
	const char *value = hostsetup_get(&s->facts, kind, key);

	return value != NULL ? value : "";
}

bool
server_has(const struct server *s, const char *kind, const char *key)
{
	return hostsetup_get(&s->facts, kind, key) != NULL;
}

int64_t
server_number(const struct server *s, const char *kind, const char *key)
{
	long long n = strtoll(server_fact(s, kind, key), NULL, 10);

	return n > 0 && n < INT64_C(1) << 50 ? n : 0;
}

size_t
server_count(const struct server *s, const char *kind)
{
	const struct setup_fact *f = NULL;
	size_t n = 0;

	while ((f = hostsetup_next(&s->facts, kind, NULL, f)) != NULL)
		n++;
	return n;
}

const char *
server_list(char out[SERVER_LIST], const struct server *s, const char *kind)
{
	const struct setup_fact *f = NULL;
	size_t n = 0;

	snprintf(out, SERVER_LIST, "none");
	while (n < SERVER_LIST &&
	    (f = hostsetup_next(&s->facts, kind, NULL, f)) != NULL)
		n += (size_t)snprintf(out + n, SERVER_LIST - n, "%s%s",
		    n > 0 ? ", " : "", f->key);
	return out;
}

bool
server_runs_xen(const struct server *s)
{
	return server_has(s, "xen", "xen_version");
}

bool
server_is_supported(const struct server *s)
{
	const char *system = server_fact(s, "machine", "system");

	return strcmp(system, "debian 12 x86_64") == 0 ||
	    strcmp(system, "debian 13 x86_64") == 0;
}

bool
server_is_name(const char *text, size_t longest)
{
	size_t n = strspn(text, ALNUM "_.+-");

	return strspn(text, ALNUM) > 0 && n <= longest && text[n] == '\0';
}
