/* The names that other tools have for our commands. A synonym finds a command
 * but never runs it, because the other tool may mean something else by it. */
#include "tui/call/synonyms.h"

#include <string.h>
#include <strings.h>

static const struct synonym {
	const char *word, *meant;
} synonyms[] = {
	{ "backups", "backup list" },
	{ "drain", "evacuate" },
	{ "halt", "stop" },
	{ "host list", "list hosts" },
	{ "hosts", "list hosts" },
	{ "ls", "list" },
	{ "new", "create" },
	{ "pools", "volume list" },
	{ "poweroff", "stop" },
	{ "remove", "delete" },
	{ "resize", "set" },
	{ "restart", "reboot" },
	{ "revert", "snapshot rollback" },
	{ "rm", "delete" },
	{ "show", "info" },
	{ "snapshots", "snapshot list" },
	{ "upgrade", "update" },
	{ "version", "xendeck --version" },
	{ "vm list", "list vms" },
	{ "vms", "list vms" },
	{ NULL, NULL },
};

const char *
verb_synonym(const char *line)
{
	for (const struct synonym *s = synonyms; s->word != NULL; s++) {
		size_t n = strlen(s->word);

		if (strncmp(s->word, line, n) == 0 &&
		    (line[n] == '\0' || line[n] == ' '))
			return s->meant;
	}
	return NULL;
}

static bool
begins(const char *typed, const char *name)
{
	return name != NULL && strncasecmp(name, typed, strlen(typed)) == 0;
}

bool
verb_answers_to(const struct verb *v, const char *typed)
{
	for (const char *const *a = v->aliases; a != NULL && *a != NULL; a++)
		if (begins(typed, *a))
			return true;
	for (const struct synonym *s = synonyms; s->word != NULL; s++)
		if (strcmp(s->meant, v->name) == 0 && begins(typed, s->word))
			return true;
	return begins(typed, v->former);
}
