/* The names that other tools have for our commands. A synonym finds a command
 * but never runs it, because the other tool may mean something else by it. */
#include "tui/call/synonyms.h"

#include <string.h>
#include <strings.h>

#include "core/base/globs.h"

static const struct synonym {
	const char *word, *meant;
} synonyms[] = {
	{ "backups", "backup list" },
	{ "dominfo", "info" },
	{ "drain", "evacuate" },
	{ "halt", "stop" },
	{ "host list", "list hosts" },
	{ "hosts", "list hosts" },
	{ "log", "history" },
	{ "logs", "history" },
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
	{ "uptime", "list" },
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

const char *
verb_misuse(const struct verb *v, const char *word)
{
	static const struct {
		const char *command, *words, *advice;
	} misuses[] = {
		{ "status", "[!-]*",
		    "; for one host or VM, run: xendeck info NAME" },
		{ "list", "--all -a",
		    "; for all VMs, also stopped ones, run: xendeck list vms" },
	};

	for (size_t i = 0; i < sizeof misuses / sizeof *misuses; i++)
		if (strcmp(misuses[i].command, v->name) == 0 &&
		    globs_match(misuses[i].words, word))
			return misuses[i].advice;
	return "";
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
