/* Filters and draws the menu of actions; app_action_menu.c fills it. */
#include "tui/views/action_menu.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "tui/call/grammar.h"
#include "tui/term/words.h"

enum match {
	MATCH_NAME,
	MATCH_KEY,
	MATCH_PREFIX,
	MATCH_SYNONYM,
	MATCH_WORD,
	MATCH_UNFIT, /* "stop" must not select "delete a stopped VM" */
	MATCH_IN_NAME,
	MATCH_IN_HELP,
	MATCH_RARE,
	MATCH_NONE,
};

void
action_menu_add(struct action_menu *m, const char *heading,
    const struct action_line *line)
{
	size_t last = m->n;

	if (m->n + 2 > ACTION_MENU_MAX)
		return;
	while (last > 0 && m->all[last - 1].help != NULL)
		last--;
	if (heading != NULL &&
	    (last == 0 || strcmp(m->all[last - 1].name, heading) != 0))
		m->all[m->n++] = (struct action_line){ .name = heading,
			.level = line->level };
	m->all[m->n++] = *line;
}

static bool
begins_with(const char *text, const char *filter)
{
	return strncasecmp(text, filter, strlen(filter)) == 0;
}

static bool
begins_a_word(const char *text, const char *filter)
{
	for (const char *s = text; *s != '\0'; s++)
		if ((s == text || s[-1] == ' ') && begins_with(s, filter))
			return true;
	return false;
}

static bool
answers_to(const struct verb *v, const char *filter)
{
	const struct phrase *p = grammar_phrase_of(v);
	char word[GLOBS_WORD];

	for (const char *const *same = grammar_same_verbs;
	     p != NULL && *same != NULL; same++)
		for (const char *rest = *same; globs_word(&rest, word);)
			if (begins_with(word, filter) &&
			    grammar_lone_phrase(word) == p)
				return true;
	return false;
}

static enum match
match(const struct action_line *line, const char *filter)
{
	const struct verb *v = line->verb;
	const char *search = v != NULL && v->search != NULL ? v->search : "";
	bool prefix = begins_with(line->name, filter);
	bool synonym = v != NULL && answers_to(v, filter);
	char text[400];

	if (line->help == NULL || line->opens_more)
		return MATCH_NONE;
	if (line->level == LEVEL_UNFIT)
		return prefix || synonym ? MATCH_UNFIT : MATCH_NONE;
	if (strcmp(line->name, filter) == 0)
		return MATCH_NAME;
	if (strcmp(line->key, filter) == 0)
		return MATCH_KEY;
	snprintf(text, sizeof text, "%s %s %s", line->name, line->help, search);
	if (!synonym && !words_occur(filter, text))
		return MATCH_NONE;
	if (v != NULL && v->rare)
		return MATCH_RARE;
	if (prefix)
		return MATCH_PREFIX;
	if (synonym)
		return MATCH_SYNONYM;
	if (begins_a_word(line->name, filter) || begins_a_word(search, filter))
		return MATCH_WORD;
	if (words_occur(filter, line->name) || words_occur(filter, search))
		return MATCH_IN_NAME;
	return MATCH_IN_HELP;
}

static enum match
rank(const struct action_menu *m, const struct action_line *line)
{
	if (m->filter[0] != '\0')
		return match(line, m->filter);
	return line->level == m->level ? MATCH_NAME : MATCH_NONE;
}

void
action_menu_filter(struct action_menu *m)
{
	m->nshown = 0;
	for (unsigned want = MATCH_NAME; want < MATCH_NONE; want++)
		for (size_t i = 0; i < m->n; i++)
			if (rank(m, &m->all[i]) == want)
				m->shown[m->nshown++] = (unsigned char)i;
}

size_t
action_menu_height(const struct action_menu *m)
{
	size_t n = 0;

	for (size_t i = 0; i < m->n; i++)
		n += m->all[i].level == m->level;
	return n;
}

const struct action_line *
action_menu_at(const struct action_menu *m, size_t i)
{
	return i < m->nshown ? &m->all[m->shown[i]] : NULL;
}

void
action_menu_draw(struct canvas *c, struct rect r,
    const struct action_line *line)
{
	enum { KEY_W = 3, NAME_W = 15 };
	int x = r.x + KEY_W, end = r.x + r.w, n;

	if (line->help == NULL) {
		canvas_text(c, r.x, r.y, r.w, STYLE_TITLE, line->name);
		return;
	}
	canvas_right(c, r.x, r.y, KEY_W - 1, STYLE_LABEL, line->key);
	n = canvas_text(c, x, r.y, end - x, STYLE_NORMAL, line->name);
	x += n < NAME_W ? NAME_W : n + 1;
	if (x < end)
		canvas_text(c, x, r.y, end - x, STYLE_FAINT,
		    line->level == LEVEL_UNFIT ?
			"not in its present state; Enter says why" :
			line->help);
}

void
action_menu_draw_filter(struct canvas *c, struct rect box,
    const struct action_menu *m)
{
	int x = box.x + 2, y = box.y + box.h - 1;

	if (m->filter[0] == '\0')
		canvas_text(c, x, y, box.w - 4, STYLE_BOX, " Type to filter ");
	else
		canvas_printf(c, x, y, box.w - 4, STYLE_INPUT, " Filter: %s ",
		    m->filter);
	if (m->nshown == 0)
		canvas_text(c, x, box.y + 1, box.w - 4, STYLE_FAINT,
		    "No action matches; Backspace erases.");
}
