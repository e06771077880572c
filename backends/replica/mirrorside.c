/* A plan rests on reports that are some seconds old, so steps ask again. */
#include "backends/replica/mirrorside.h"

#include <stdio.h>
#include <stdlib.h>

#include "core/base/str.h"

enum { POLL_MS = 1000, CONNECT_POLLS = 60 };

int
mirrorside_look(struct mirrorside *s, struct err *err)
{
	const char *answer =
	    hostcall(s->t, s->host, TOOL_ARGV("mirror_state", s->path), err);

	s->events = answer != NULL ? answer : "";
	return answer != NULL ? 0 : -1;
}

/* What follows a word's beginning; or NULL. */
static const char *
after(const struct mirrorside *s, const char *beginning)
{
	for (const char *at = s->events; (at = strchr(at, ' ')) != NULL;)
		if (str_begins(++at, beginning))
			return at + strlen(beginning);
	return NULL;
}

/* A connection's line has the peer's role, so only the first key counts. */
bool
mirrorside_is(const struct mirrorside *s, const char *word)
{
	char key[32];
	int length = (int)strcspn(word, ":") + 1;
	const char *rest;

	snprintf(key, sizeof key, "%.*s", length, word);
	if ((rest = after(s, key)) != NULL)
		rest = str_after(rest, word + length);
	return rest != NULL && strcspn(rest, " \n") == 0;
}

int64_t
mirrorside_number(const struct mirrorside *s, const char *key)
{
	const char *value = after(s, key);

	return value != NULL ? strtoll(value, NULL, 10) : -1;
}

/* The connection is there before the sides have compared their UUIDs. */
bool
mirrorside_is_connected(const struct mirrorside *s)
{
	return mirrorside_is(s, "connection:Connected") &&
	    !mirrorside_is(s, "replication:Off");
}

bool
mirrorside_is_standalone(const struct mirrorside *s)
{
	return after(s, "connection:") == NULL ||
	    mirrorside_is(s, "connection:StandAlone");
}

int
mirrorside_run(struct mirrorside *s, const char *operation,
    const char *argument, struct err *err)
{
	if (hostcall_with(s->t, s->host,
		TOOL_ARGV(operation, s->path, argument), HOSTCALL_INSIST,
		err) == NULL)
		return -1;
	return mirrorside_look(s, err);
}

int
mirrorside_admin(struct mirrorside *s, const char *command, struct err *err)
{
	return mirrorside_run(s, "mirror_admin", command, err);
}

int
mirrorside_poll(struct mirrorside *s, int pause_ms, struct err *err)
{
	return tool_sleep(pause_ms, err) == 0 ? mirrorside_look(s, err) : -1;
}

int
mirrorside_await_peer(struct mirrorside *s, struct err *err)
{
	if (mirrorside_look(s, err) != 0)
		return -1;
	for (int i = 0; !mirrorside_is_connected(s); i++) {
		if (i == CONNECT_POLLS || mirrorside_is_standalone(s))
			return err_set(err, ERR_FAILED,
			    "DRBD %s on %s does not connect; check the link, "
			    "the firewall and the kernel's log",
			    str_base_name(s->path), s->host);
		if (mirrorside_poll(s, POLL_MS, err) != 0)
			return -1;
	}
	return 0;
}
