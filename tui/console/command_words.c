/* See command_words.h. Names of VMs are found before blanks and quotes count:
 * guests are called as they like. */
#include "tui/console/command_words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "tui/console/app.h"
#include "tui/console/command.h"
#include "tui/console/command_row.h"

size_t
command_count_words(const char *s)
{
	size_t n = 0;

	for (; *s != '\0'; s += strcspn(s, " "), s += strspn(s, " "))
		n++;
	return n;
}

size_t
command_vm_length(const struct model *m, const char *s)
{
	char name[OBS_NAME_MAX + 1];
	struct row_id id;

	for (size_t n = strlen(s); n > 0; n--) {
		if (n >= sizeof name || (s[n] != '\0' && s[n] != ' '))
			continue;
		snprintf(name, sizeof name, "%.*s", (int)n, s);
		if (name_find(m, name, &id) && id.kind == ROW_VM)
			return n;
	}
	return 0;
}

/* Quotes count around a whole word only: a name may have one in it. */
static size_t
quoted_length(const char *s)
{
	const char *end = *s == '\'' || *s == '"' ? strchr(s + 1, *s) : NULL;

	return end != NULL && (end[1] == ' ' || end[1] == '\0') ?
	    (size_t)(end + 1 - s) : 0;
}

void
command_cut(struct words *out, const struct model *m, const char *s)
{
	char word[LINEEDIT_MAX];

	for (s += strspn(s, " "); *s != '\0'; s += strspn(s, " ")) {
		size_t n = command_vm_length(m, s), quotes = 0;

		if (n == 0) {
			n = quoted_length(s);
			quotes = n > 0;
		}
		if (n == 0)
			n = strcspn(s, " ");
		snprintf(word, sizeof word, "%.*s", (int)(n - 2 * quotes),
		    s + quotes);
		words_add(out, word);
		s += n;
	}
}

bool
command_read(struct app *a, struct verb_call *call, const struct verb *v,
    const char *args)
{
	struct words words = { 0 };
	struct err err = { 0 };
	int rc;

	command_cut(&words, a->model, args);
	command_row_make_room(a, v, &words);
	rc = verb_call_read(call, v, (int)words.n, words.v, &err);
	words_free(&words);
	if (rc == 0)
		return true;
	verb_call_free(call);
	command_say(a, &err);
	return false;
}

int
command_check_output(const struct verb_call *call, struct err *err)
{
	static const char *const options[] = { "--json", "--format", "-o" };

	for (size_t i = 0; i < sizeof options / sizeof *options; i++)
		if (verb_call_flag(call, options[i]))
			return err_set(err, ERR_USAGE, "%s is for the shell",
			    options[i]);
	return 0;
}

void
command_say(struct app *a, const struct err *err)
{
	size_t n = strlen(err->msg);
	char first[OBS_NAME_MAX + 1];
	struct row_id id;

	/* A name keeps its case. */
	snprintf(first, sizeof first, "%.*s", (int)strcspn(err->msg, " :,'"),
	    err->msg);
	app_say(a, err->kind == ERR_NONE ? STYLE_STATUS : STYLE_WARN, "%c%s%s",
	    name_find(a->model, first, &id) ? err->msg[0] :
	    toupper((unsigned char)err->msg[0]),
	    n > 0 ? err->msg + 1 : "", n > 0 && err->msg[n - 1] == '?' ? "" :
	    ".");
}
