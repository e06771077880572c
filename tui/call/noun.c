/* Looks single words up in the nouns' tables. */
#include "tui/call/noun.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/items.h"
#include "core/base/str.h"
#include "core/base/suggest.h"

/* A noun's own verb comes first, and then the order within a line. */
/* clang-format off */
const char *const noun_same_verbs[] = {
	"list ls ps",
	"show info get status inspect describe view dominfo",
	"create add new",
	"add upload download pull",
	"delete remove rm del destroy",
	"set change modify edit update config configure",
	"start poweron",
	"stop shutdown halt poweroff",
	"reboot restart",
	"pause suspend",
	"unpause resume",
	"clone copy cp",
	"resize grow extend expand",
	"rollback restore revert",
	"test verify check validate",
	"history log logs events",
	"stats graph",
	"evacuate drain",
	"update upgrade",
	"acknowledge ack clear dismiss",
	"forecast outlook",
	"balance rebalance",
	"console terminal",
	"insert mount",
	"eject unmount umount",
	NULL,
};
/* clang-format on */

static bool
is_form_of(const char *singular, size_t n, const char *word)
{
	return strncmp(singular, word, n) == 0 &&
	    (word[n] == '\0' || strcmp(word + n, "s") == 0);
}

const struct noun *
noun_called(const struct noun *const *nouns, const char *word)
{
	FOR_EACH_NOUN (n, nouns) {
		if (n->name != NULL &&
		    is_form_of(n->name, strlen(n->name), word))
			return n;
		for (const char *s = n->others; s != NULL && *s != '\0';
		     s = items_next(s, ","))
			if (is_form_of(s, strcspn(s, ","), word))
				return n;
	}
	return NULL;
}

/* Its own name, and then its further ones; NULL after the last. */
static const char *
name_at(const struct verb *v, size_t i)
{
	if (i == 0)
		return v->name;
	return v->also != NULL ? v->also[i - 1] : NULL;
}

const struct verb *
noun_command(const struct noun *const *nouns, const char *name)
{
	const char *its;

	FOR_EACH_VERB (v, nouns)
		for (size_t i = 0; (its = name_at(v, i)) != NULL; i++)
			if (strcmp(its, name) == 0 && verb_in_shell(v))
				return v;
	return NULL;
}

const struct noun *
noun_of(const struct noun *const *nouns, const struct verb *v)
{
	FOR_EACH_NOUN (n, nouns)
		FOR_EACH_VERB_OF (own, n)
			if (own == v)
				return n;
	return NULL;
}

/* What follows those words in a name; NULL if it begins otherwise. */
static const char *
after(const char *name, const char *words)
{
	const char *rest = words != NULL ? str_after(name, words) : NULL;

	return rest != NULL && rest[0] == ' ' ? rest + 1 : NULL;
}

const char *
noun_verb_word(const struct noun *n, const struct verb *v)
{
	const char *word = v->verb != NULL ? v->verb : after(v->name, n->name);

	return word != NULL ? word : v->name;
}

/* n is NULL for a command that needs no noun. */
static const struct verb *
exact_verb(const struct noun *const *nouns, const struct noun *n,
    const char *word)
{
	char name[NOUN_TEXT + GLOBS_WORD];

	if (n == NULL)
		return noun_command(nouns, word);
	FOR_EACH_VERB_OF (v, n)
		if (strcmp(noun_verb_word(n, v), word) == 0)
			return v;
	snprintf(name, sizeof name, "%s %s", n->name, word);
	return noun_command(nouns, name);
}

const struct verb *
noun_verb(const struct noun *const *nouns, const struct noun *n,
    const char *word)
{
	const struct verb *v = exact_verb(nouns, n, word);
	char other[GLOBS_WORD];

	for (const char *const *same = noun_same_verbs; *same != NULL; same++) {
		const char *rest = globs_match(*same, word) ? *same : NULL;

		while (v == NULL && globs_word(&rest, other))
			v = exact_verb(nouns, n, other);
	}
	return v;
}

const struct verb *
noun_lone_verb(const struct noun *const *nouns, const char *word)
{
	const struct verb *v = noun_command(nouns, word);

	FOR_EACH_NOUN (n, nouns)
		if (v == NULL && n->is_implied)
			v = noun_verb(nouns, n, word);
	return v != NULL ? v : noun_verb(nouns, NULL, word);
}

/* Unless it is no plain word, or a listed verb means the same command. */
static void
add_verb(struct words *out, const struct noun *const *nouns,
    const struct noun *n, const char *word)
{
	const struct verb *v = word != NULL ? exact_verb(nouns, n, word) : NULL;

	if (v == NULL ||
	    word[strspn(word, "abcdefghijklmnopqrstuvwxyz-")] != '\0' ||
	    word[0] == '-')
		return;
	for (size_t i = 0; i < out->n; i++)
		if (exact_verb(nouns, n, out->v[i]) == v)
			return;
	words_append(out, word);
}

/* The verbs that any noun may have come first, and those that it shares with
 * another noun last. */
void
noun_verbs(struct words *out, const struct noun *const *nouns,
    const struct noun *n)
{
	const char *common = "list show create add delete remove set", *name;
	struct words verbs = { 0 };
	char word[GLOBS_WORD];

	while (globs_word(&common, word))
		add_verb(&verbs, nouns, n, word);
	FOR_EACH_VERB_OF (v, n)
		add_verb(&verbs, nouns, n, noun_verb_word(n, v));
	FOR_EACH_VERB (v, nouns)
		for (size_t i = 0; (name = name_at(v, i)) != NULL; i++)
			add_verb(&verbs, nouns, n, after(name, n->name));
	for (size_t i = 0; i < verbs.n; i++)
		words_append(out, verbs.v[i]);
	words_free(&verbs);
}

const char *
noun_variant_option(const struct verb *base, const struct verb *v)
{
	const char *name, *option;

	for (size_t i = 0; (name = name_at(v, i)) != NULL; i++)
		if ((option = after(name, base->name)) != NULL &&
		    option[0] == '-')
			return option;
	return NULL;
}

const char *
noun_nearest(const struct noun *const *nouns, const char *word)
{
	struct suggest s;

	suggest_start(&s, word);
	FOR_EACH_NOUN (n, nouns) {
		FOR_EACH_VERB_OF (v, n) {
			if (!verb_is_public(v))
				continue;
			if (strcmp(noun_verb_word(n, v), word) == 0)
				return v->name; /* it needs its noun */
			if (strchr(v->name, ' ') == NULL)
				suggest_offer(&s, v->name);
		}
		if (n->name != NULL)
			suggest_offer(&s, n->name);
	}
	return s.best;
}
