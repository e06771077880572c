/* The names that other tools have for our commands. A synonym runs a command
 * only if that just reads, because the other tool may mean something else. */
#include "tui/call/synonyms.h"

#include <string.h>
#include <strings.h>

#include "core/base/globs.h"

static const struct synonym {
	const char *word, *meant;
	bool reads;
} synonyms[] = {
	{ "backup schedule", "protect --backup", false },
	{ "backups", "backup list", true },
	{ "dominfo", "info", true },
	{ "drain", "evacuate", false },
	{ "halt", "stop", false },
	{ "host list", "list hosts", true },
	{ "hosts", "list hosts", true },
	{ "log", "history", true },
	{ "logs", "history", true },
	{ "ls", "list", true },
	{ "new", "create", false },
	{ "pools", "volume list", true },
	{ "poweroff", "stop", false },
	{ "remove", "delete", false },
	{ "resize", "set", false },
	{ "restart", "reboot", false },
	{ "revert", "snapshot rollback", false },
	{ "rm", "delete", false },
	{ "rule add", "config vm --help", false },
	{ "show", "info", true },
	{ "snapshots", "snapshot list", true },
	{ "upgrade", "update", false },
	{ "uptime", "list", true },
	{ "version", "xendeck --version", true },
	{ "vm list", "list vms", true },
	{ "vms", "list vms", true },
	{ .word = NULL },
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

/* Replaces n words of the line with those of the text. */
static void
splice(struct words *line, size_t at, size_t n, const char *text)
{
	struct words all = { 0 };
	char word[GLOBS_WORD];

	for (size_t i = 0; i < at; i++)
		words_append(&all, line->v[i]);
	while (globs_word(&text, word))
		if (strcmp(word, "xendeck") != 0)
			words_append(&all, word);
	for (size_t i = at + n; i < line->n; i++)
		words_append(&all, line->v[i]);
	words_free(line);
	*line = all;
}

/* How many words of the line spell those of the text; 0 if they do not. */
static size_t
spells(const struct words *line, size_t at, const char *text)
{
	char word[GLOBS_WORD];
	size_t n = 0;

	for (; globs_word(&text, word); n++)
		if (at + n >= line->n || strcmp(line->v[at + n], word) != 0)
			return 0;
	return n;
}

void
verb_guess(struct words *line, size_t at)
{
	const char *next = at + 1 < line->n ? line->v[at + 1] : "-";

	if (spells(line, at, "status") > 0 && next[0] != '-')
		splice(line, at, 1, "info");
	else if (spells(line, at, "list") > 0 && globs_match("--all -a", next))
		splice(line, at, 2, "list vms");
	for (const struct synonym *s = synonyms; s->word != NULL; s++)
		if (s->reads && spells(line, at, s->word) > 0)
			splice(line, at, spells(line, at, s->word), s->meant);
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
		{ "protect", "--interval",
		    "; use --backup for backups, or --every for the replica" },
		{ "rewind", "--as --isolated --full --start --yes --dry-run",
		    "; to go back, add --to POINT or --undo" },
		{ "snapshot", "create add new take",
		    "; to take one, run: xendeck snapshot VM LABEL" },
		{ "update", "--all -a", "; without a HOST, it updates all" },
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
