/* Finds the files that settings name: as their whole value, as the program of a
 * command, or as the value of an option. Only absolute paths count. */
#include "core/config/conffiles.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/confinherit.h"

struct search {
	struct conffile file;
	int (*visit)(void *arg, const struct conffile *f);
	void *arg;
};

/* Takes the next word off the text, without its quotes. False: there is none.
 */
static bool
take_word(char word[CONFFILES_PATH], const char **text, const char *separators)
{
	const char *s = *text + strspn(*text, separators);
	char quote = '\0';
	size_t n = 0;

	if (*s == '\0')
		return false;
	for (; *s != '\0' && (quote != '\0' || strchr(separators, *s) == NULL);
	     s++) {
		if (*s == quote)
			quote = '\0';
		else if (quote == '\0' && (*s == '\'' || *s == '"'))
			quote = *s;
		else if (n + 1 < CONFFILES_PATH)
			word[n++] = *s;
	}
	word[n] = '\0';
	*text = s;
	return true;
}

/* A path with a variable or a pattern is known only when the command runs. */
static int
offer_word(struct search *s, const char *word)
{
	if (word[0] != '/' || strpbrk(word, "$`{*?[\\") != NULL)
		return 0;
	snprintf(s->file.path, sizeof s->file.path, "%s", word);
	return s->visit(s->arg, &s->file);
}

/* The program, and the script if that program is an interpreter. Any other
 * argument may mean an output, or a file in a guest. */
static int
search_command(struct search *s, const char *text)
{
	char word[CONFFILES_PATH];
	int rc = 0;

	while (rc == 0 && take_word(word, &text, " ;|&<>")) {
		if (word[0] != '/' && strchr(word, '=') != NULL)
			continue;
		/* A package's program differs between releases. */
		s->file.may_differ =
		    globs_match("/bin/* /sbin/* /usr/bin/* /usr/sbin/* "
				"/usr/lib* /usr/share/*",
			word);
		rc = offer_word(s, word);
		if (!globs_match("exec env sh bash dash perl python*",
			str_base_name(word)))
			break;
	}
	return rc;
}

static int
search_options(struct search *s, const char *text, const char *options)
{
	char word[CONFFILES_PATH];
	bool is_value = false;
	int rc = 0;

	s->file.may_differ = true;
	while (rc == 0 && take_word(word, &text, " =?&")) {
		if (is_value)
			rc = offer_word(s, word);
		is_value = globs_match(options, word);
	}
	return rc;
}

/* A check that runs on its target has its plugin there. */
static bool
runs_elsewhere(const struct conffile *f)
{
	const struct conf_check *check = f->entry;

	return f->key.kind->section == CONF_CHECK &&
	    check->run_on != RUN_ON_GUARD;
}

static int
search_setting(struct search *s, const struct conf_setting *setting)
{
	struct conffile *f = &s->file;
	const char *text =
	    conf_is_text(setting) ? conf_get_text(setting, f->entry) : NULL;

	if (text == NULL || setting->file == CONF_FILE_LOCAL ||
	    confinherit_takes(f->key.kind->section, f->entry, setting))
		return 0;
	f->key.setting = setting;
	f->is_whole = setting->type == CONF_PATH;
	if (setting->file == CONF_FILE_COMMAND)
		return runs_elsewhere(f) ? 0 : search_command(s, text);
	if (setting->file_options != NULL)
		return search_options(s, text, setting->file_options);
	if (!f->is_whole || text[0] != '/')
		return 0;
	f->may_differ = f->key.kind->section == CONF_HOST;
	snprintf(f->path, sizeof f->path, "%s", text);
	return s->visit(s->arg, f);
}

static int
search_entry(struct search *s)
{
	enum conf_section_id section = s->file.key.kind->section;
	const struct conf_fence *fence = s->file.entry;
	int rc = 0;

	s->file.on_peers =
	    section == CONF_FENCE && fence->run_on == RUN_ON_PEER;
	for (const struct conf_setting *setting =
		 conf_sections[section].settings;
	     rc == 0 && setting->name != NULL; setting++)
		rc = search_setting(s, setting);
	return rc;
}

int
conffiles_each(const struct conf *c,
    int (*visit)(void *arg, const struct conffile *f), void *arg)
{
	struct search s = { .visit = visit, .arg = arg };
	int rc = 0;

	for (const struct confkind *kind = confkinds; kind->word != NULL;
	     kind++)
		for (size_t i = 0; rc == 0 &&
		     (s.file.entry =
			     confkey_entry_at(&s.file.key, c, kind, i)) != NULL;
		     i++)
			rc = search_entry(&s);
	return rc;
}
