/* Finds the remedy in a refusal. Refusals name one in these ways:
 *
 *	web1 is running on adler; shut it down first: xendeck stop web1
 *	web1 is not running; to start it there, run: xendeck start web1 --on a
 *	db1 has its disks on adler. To copy its disks, add --with-disks
 *	--stop: web1 is running on adler; ...
 */
#include "tui/call/way_out.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/str.h"
#include "tui/call/remedycall.h"
#include "tui/term/words.h"

#define PROGRAM  "xendeck "
#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Up to the end of its clause; -1 if that is inside quotes. */
static int
command_length(const char *s)
{
	bool quoted = false;
	int n = 0;

	for (; s[n] != '\0' && s[n] != '\n'; n++) {
		if (s[n] == '\'')
			quoted = !quoted;
		else if (quoted)
			continue;
		else if (s[n] == '\\' && s[n + 1] == '\'')
			n++;
		else if (s[n] == '`' ||
		    (strchr(",;.", s[n]) != NULL &&
			strchr(" \n", s[n + 1]) != NULL))
			break;
	}
	return quoted ? -1 : n;
}

static bool
has_placeholder(const struct words *w)
{
	for (size_t i = 0; i < w->n; i++)
		if (strlen(w->v[i]) > 1 &&
		    w->v[i][strspn(w->v[i], CAPITALS)] == '\0')
			return true;
	return false;
}

/* What the operator must vouch for is never put into their mouth. */
static bool
answers_a_question(const struct verb_call *call)
{
	return verb_call_flag(call, "--yes") ||
	    verb_call_flag(call, "--confirm-down");
}

static enum way_out_kind
read_command(struct way_out *out, const char *at, bool is_first,
    const struct noun *const *nouns)
{
	enum way_out_kind kind = is_first ? WAY_OUT_FIRST : WAY_OUT_INSTEAD;
	int length = command_length(at);
	struct verb_call call;

	if (length < 0)
		return WAY_OUT_NONE;
	snprintf(out->text, sizeof out->text, "%.*s", length, at);
	if (remedycall_read(&call, nouns, out->text, NULL) != 0 ||
	    !verb_in_console(call.verb) || answers_a_question(&call))
		kind = WAY_OUT_NONE;
	else if (has_placeholder(&call.args) || has_placeholder(&call.options))
		kind = WAY_OUT_DRAFT;
	verb_call_free(&call);
	return kind;
}

static enum way_out_kind
read_flag(struct way_out *out, const char *at, const struct verb *v)
{
	const struct verb_option *o;

	snprintf(out->text, sizeof out->text, "%.*s",
	    (int)strcspn(at, " ,;.:\n"), at);
	for (size_t i = 0; v != NULL && (o = verb_option_at(v, i)) != NULL; i++)
		if (o->value == NULL && strcmp(o->name, out->text) == 0 &&
		    strcmp(o->name, "--yes") != 0)
			return WAY_OUT_OPTION;
	return WAY_OUT_NONE;
}

void
way_out_find(struct way_out *out, const char *text, const struct verb *refused,
    const struct noun *const *nouns)
{
	bool is_first = false;

	out->kind = WAY_OUT_NONE;
	for (const char *s = text;
	     out->kind == WAY_OUT_NONE && *s != '\0' && *s != '\n'; s++) {
		is_first |= str_follows(text, s, " first");
		if (str_begins(s, PROGRAM) &&
		    (str_follows(text, s, ": ") || str_follows(text, s, "`") ||
			str_follows(text, s, "run ")))
			out->kind = read_command(out, s + strlen(PROGRAM),
			    is_first, nouns);
		else if (str_begins(s, "--") &&
		    (s == text || str_follows(text, s, "add ")))
			out->kind = read_flag(out, s, refused);
	}
}
