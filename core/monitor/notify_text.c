/* The words of a notification, for every kind of receiver. */
#include "core/monitor/notify_text.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/base/buf.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/protect/remedy.h"

enum { SUBJECT_MAX = 200 };

#define ZERO_WIDTH_SPACE "\xe2\x80\x8b"

static const char ellipsis[] = " ...";
static const char cut_note[] =
    "\nThis message is cut short. See: xendeck status";

void
notify_text_facts(struct notify_fact out[NOTIFY_FACTS], struct arena *mem,
    const struct notification *n)
{
	enum { TIME_MAX = 32 };
	char *when = arena_alloc(mem, TIME_MAX);
	const struct notify_fact facts[NOTIFY_FACTS] = { { "text", n->text },
		{ "event", n->event }, { "level", n->level },
		{ "kind", n->kind }, { "cluster", n->cluster },
		{ "subject", n->subject }, { "host", n->host },
		{ "check", n->check }, { "item", n->item }, { "time", when } };
	const time_t seconds = (time_t)(n->wall_ms / 1000);
	struct tm tm;

	if (gmtime_r(&seconds, &tm) != NULL)
		strftime(when, TIME_MAX, "%Y-%m-%dT%H:%M:%SZ", &tm);
	memcpy(out, facts, sizeof facts);
}

static bool
is_given(const char *s)
{
	return s != NULL && s[0] != '\0';
}

/* The text without its "[tag] " stands in for a missing part. */
static const char *
part_or_text(const char *part, const struct notification *n)
{
	const char *tag_end = strstr(n->text, "] ");

	if (is_given(part))
		return part;
	return n->text[0] == '[' && tag_end != NULL ? tag_end + 2 : n->text;
}

/* Whether the words begin with a command that some remedy has. */
static bool
is_command(const char *words)
{
	size_t n = strcspn(words, " .,;)");

	for (enum remedy_id id = 0; n > 0 && id < REMEDY_IDS; id++)
		if (strncmp(remedy_infos[id].words, words, n) == 0 &&
		    strcspn(remedy_infos[id].words, " ") == n)
			return true;
	return false;
}

/* Returns where the first clause ends, at the latest at `end`. */
static const char *
end_of_clause(const char *text, const char *end)
{
	while (text < end && !str_begins(text, ". ") && !str_begins(text, "; "))
		text++;
	return text;
}

const char *
notify_text_without_advice(struct arena *mem, const char *text)
{
	static const char program[] = "xendeck ";
	const char *at = text;

	for (; (at = strstr(at, program)) != NULL; at++) {
		const char *end = end_of_clause(text, at);

		if (end == at && !is_command(at + strlen(program)))
			continue;
		/* The command is in the first clause. */
		for (const char *s = at; end == at && s > text; s--)
			if (str_begins(s - 1, " (") ||
			    str_begins(s - 1, ": ") || str_begins(s - 1, ", "))
				end = s - 1;
		return arena_strndup(mem, text, (size_t)(end - text));
	}
	return text;
}

const char *
notify_text_subject(struct arena *mem, const struct notification *n)
{
	char whole[2 * SUBJECT_MAX];
	char *out = arena_alloc(mem, SUBJECT_MAX + sizeof ellipsis);
	size_t length;

	snprintf(whole, sizeof whole, "[%s] xendeck %s: %s%s",
	    str_same(n->event, "alarm") ? n->level : n->event, n->cluster,
	    urgency_lead(n->urgency),
	    notify_text_without_advice(mem, part_or_text(n->title, n)));
	length = utf8_clean(out, SUBJECT_MAX, whole, strlen(whole));
	if (length < strlen(whole))
		memcpy(out + length, ellipsis, sizeof ellipsis);
	return out;
}

/* --- The message --- */

/* Appends the character of n bytes at s. */
static void
put_character(struct buf *out, const char *s, size_t n, unsigned markup)
{
	bool in_word =
	    out->len > 0 && isalnum((unsigned char)out->p[out->len - 1]);

	if ((markup & MARKUP_ENTITIES) != 0 && *s == '&')
		buf_puts(out, "&amp;");
	else if ((markup & MARKUP_ENTITIES) != 0 && (*s == '<' || *s == '>'))
		buf_puts(out, *s == '<' ? "&lt;" : "&gt;");
	else if ((markup & MARKUP_MARKDOWN) != 0 &&
	    strchr("\\*_~`|[]<>#", *s) != NULL)
		buf_printf(out, "\\%c", *s);
	else if ((markup & MARKUP_MENTIONS) != 0 && *s == '@' && !in_word)
		buf_puts(out, "@" ZERO_WIDTH_SPACE);
	else if ((unsigned char)*s < ' ' && *s != '\n')
		buf_puts(out, " ");
	else
		buf_add(out, s, n);
}

/* Appends at most max bytes: whole lines if one fits, else whole characters.
 * False: that was not all. */
static bool
put_part(struct buf *out, const char *s, size_t max, unsigned markup)
{
	struct buf part = BUF_INIT(max - strlen(ellipsis));
	size_t left = strlen(s);
	const char *line_end;
	bool is_whole;
	uint32_t ignored;

	while (left > 0 && s[left - 1] == '\n')
		left--;
	buf_puts(&part, "");
	while (left > 0 && !part.overflowed) {
		size_t n = utf8_decode(&ignored, s, left);

		put_character(&part, s, n, markup);
		s += n;
		left -= n;
	}
	is_whole = !part.overflowed;
	if (!is_whole && (line_end = strrchr(part.p, '\n')) != NULL)
		buf_add(out, part.p, (size_t)(line_end - part.p));
	else
		buf_printf(out, "%s%s", part.p, is_whole ? "" : ellipsis);
	buf_free(&part);
	return is_whole;
}

const char *
notify_text_message(struct arena *mem, const struct notification *n,
    struct notify_style style)
{
	const char *subject =
	    style.with_subject ? notify_text_subject(mem, n) : "";
	const char *body = part_or_text(n->body, n), *kept;
	struct buf out = BUF_INIT(BUF_UNLIMITED),
		   next = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&next, is_given(n->next) ? "\n\nNext: " : "");
	if (is_given(n->next))
		put_part(&next, n->next, style.max / 3, style.markup);
	put_part(&out, subject, style.max / 3, style.markup);
	if (strstr(subject, body) == NULL) {
		size_t room = style.max - out.len - next.len - sizeof cut_note;

		buf_puts(&out, out.len > 0 ? "\n" : "");
		if (!put_part(&out, body, room, style.markup))
			buf_puts(&out, cut_note);
	}
	buf_puts(&out, next.p);
	kept = arena_strdup(mem, out.p);
	buf_free(&out);
	buf_free(&next);
	return kept;
}
