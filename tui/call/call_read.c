/* Reads the words after a command's name by its entry, for shell and console.
 */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/base/utf8.h"
#include "tui/call/call.h"
#include "tui/call/commas.h"
#include "tui/call/if_needed.h"

struct reading {
	struct verb_call *call;
	const struct verb *entry; /* the call's verb may be a wider one */
	struct words typed;       /* the words that are no options */
	/* The operands that an option has given. */
	const char *named[VERB_OPERANDS];
	const char *all; /* the word --all, if that is no option of its own */
};

static bool
is_option(const char *word)
{
	return word[0] == '-' && word[1] != '\0';
}

/* VERB_OPERANDS unless the option stands for an operand. */
static size_t
operand_of(const struct verb *v, const char *option)
{
	size_t i = 0;

	while (i < VERB_OPERANDS && !globs_match(v->operands[i].alias, option))
		i++;
	return i;
}

size_t
verb_count_operands(const struct verb *v, char *const *words, size_t n)
{
	size_t count = 0;

	for (size_t i = 0; i < n; i++) {
		const struct verb_option *o;

		if (strcmp(words[i], "--") == 0)
			return count + n - i - 1;
		if (!is_option(words[i])) {
			count++;
			continue;
		}
		/* The word after an unknown option may be its value. */
		o = verb_find_option(verb_code(v), words[i]);
		i += strchr(words[i], '=') == NULL &&
		    (o == NULL || o->value != NULL);
	}
	return count;
}

/* --- Options --- */

static char **
find_value(const struct verb_call *call, const char *name)
{
	for (size_t i = 0; i < call->options.n; i += 2)
		if (strcmp(call->options.v[i], name) == 0)
			return &call->options.v[i + 1];
	return NULL;
}

static int
extend_list(char **list, const char *name, const char *value, struct err *err)
{
	char *earlier = *list;

	if (strlen(earlier) + strlen(value) >= OBS_TEXT_MAX)
		return err_set(err, ERR_USAGE,
		    "%s: the list is longer than %d bytes", name, OBS_TEXT_MAX);
	*list = x_asprintf("%s,%s", earlier, value);
	x_free(earlier);
	return 0;
}

/* A filter or a pattern may have commas of its own. */
static void
add_each(struct verb_call *call, const struct verb_option *o, const char *value)
{
	struct words names = { 0 };

	if ((o->type & (IS_VM | IS_HOST)) != 0 && commas_has_names(value))
		commas_split(&names, value);
	else
		words_append(&names, value);
	for (size_t i = 0; i < names.n; i++)
		verb_call_add(call, o->name, names.v[i]);
	words_free(&names);
}

/* Whoever gives two values means both, so neither may be dropped. */
static int
add_value(struct verb_call *call, const struct verb_option *o,
    const char *value, struct err *err)
{
	char **earlier = find_value(call, o->name);

	if ((o->type & IS_REPEATED) != 0)
		add_each(call, o, value);
	else if (earlier == NULL)
		verb_call_add(call, o->name, value);
	else if ((o->type & IS_SEVERAL) != 0)
		return extend_list(earlier, o->name, value, err);
	else if (strcmp(*earlier, value) != 0)
		return err_set(err, ERR_USAGE,
		    "%s is given twice; it takes one %s", o->name, o->value);
	return 0;
}

static int
refuse_option(const struct verb *v, const char *name, struct err *err)
{
	const struct suggest near = { .best = verb_nearest_option(v, name) };
	char hint[128];

	if (globs_match(v->misuse.options, name))
		return err_set(err, ERR_USAGE, "unknown option '%s'; %s", name,
		    v->misuse.advice);
	return err_set(err, ERR_USAGE, "unknown option '%s'%s", name,
	    suggest_text(&near, hint, sizeof hint));
}

/* Returns how many more words the option took (0 or 1), or -1. */
static int
read_option(struct reading *r, const char *word, const char *next,
    struct err *err)
{
	const char *equals = strchr(word, '=');
	const char *value = equals != NULL ? equals + 1 : next;
	const struct verb_option *o = verb_find_option(r->call->verb, word);
	char name[100];
	size_t operand;

	snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "="), word);
	/* As a value, it would let the command act. */
	if (equals == NULL && str_same(next, "--dry-run"))
		value = NULL;
	operand = operand_of(r->entry, name);
	if (operand < VERB_OPERANDS && r->named[operand] == NULL) {
		r->named[operand] = value != NULL ? value : "";
		return equals == NULL && value != NULL;
	}
	if (o == NULL && globs_match("--all -a", word)) {
		r->all = word;
		return 0;
	}
	if (o == NULL)
		return refuse_option(r->call->verb, name, err);
	if (o->value == NULL && equals != NULL)
		return err_set(err, ERR_USAGE, "%s takes no value", o->name);
	if (o->value != NULL && value == NULL)
		return err_set(err, ERR_USAGE, "missing %s after %s", o->value,
		    o->name);
	if (add_value(r->call, o, o->value != NULL ? value : "", err) != 0)
		return -1;
	return o->value != NULL && equals == NULL;
}

/* In place of all operands, --all means every VM, or what the command does
 * anyway. It never lets a command for one VM, such as delete, take them all. */
static int
read_all(struct reading *r, struct err *err)
{
	const struct verb *v = r->entry;

	if (r->all == NULL || (r->typed.n == 0 && verb_operands(v).least == 0))
		return 0;
	if (r->typed.n > 0 || v->each_vm || !verb_begins_with(v, IS_VM) ||
	    !verb_begins_with(v, IS_REPEATED))
		return refuse_option(r->call->verb, r->all, err);
	words_append(&r->typed, "*");
	return 0;
}

/* --json and --format json are one, so the call gets both. */
static int
read_format(struct verb_call *call, struct err *err)
{
	const struct verb_option *o = verb_find_option(call->verb, "--format");
	const bool is_json = verb_call_flag(call, "--json");
	const char *name = is_json ? "json" : NULL;

	if (o != NULL &&
	    verb_call_choice(&name, call, o->name, o->value, err) != 0)
		return -1;
	if (name != NULL)
		call->format =
		    strcmp(name, "csv") == 0 ? FORMAT_CSV : FORMAT_JSON;
	if (is_json && call->format != FORMAT_JSON)
		return err_set(err, ERR_USAGE,
		    "--format cannot be used with --json");
	if (!is_json && call->format == FORMAT_JSON)
		verb_call_add(call, "--json", "");
	return 0;
}

/* --- Operands --- */

/* Whether the i-th operand takes its value from the typed words. */
static bool
is_open(const struct reading *r, size_t i)
{
	const struct verb_operand *o = &r->entry->operands[i];

	return o->name != NULL && r->named[i] == NULL &&
	    (o->option == NULL || !verb_call_flag(r->call, o->option));
}

/* A VM's name may have a comma, so lists of VMs wait for the model. */
static void
add_operand(struct verb_call *call, unsigned type, const char *word)
{
	if ((type & IS_HOST) != 0 && (type & IS_REPEATED) != 0 &&
	    (type & IS_VM) == 0 && commas_has_names(word))
		commas_split(&call->args, word);
	else
		words_append(&call->args, word);
}

/* word is NULL if the line lacks it. An empty one, as from a script's unset
 * variable, must not select the default. */
static int
bind_option(struct verb_call *call, const struct verb_operand *o,
    const char *word, struct err *err)
{
	char **key = find_value(call, o->option), *pair;

	if (word == NULL && o->value != NULL && key == NULL)
		verb_call_add(call, o->option, o->value);
	if (word == NULL && (o->name == NULL || (o->type & IS_OPTIONAL) != 0))
		return 0;
	if (word == NULL || word[0] == '\0')
		return err_set(err, ERR_USAGE, "missing %s", o->name);
	if (key == NULL) {
		verb_call_add(call, o->option, word);
		return 0;
	}
	pair = x_asprintf("%s=%s", *key, word);
	x_replace(key, pair);
	x_free(pair);
	return 0;
}

/* Gives each operand its words: the optional ones get what the required ones
 * leave over. One that is missing before a later one stays empty. */
static int
bind_operands(struct reading *r, struct err *err)
{
	const struct verb_operand *operands = r->entry->operands;
	size_t spare = r->typed.n, next = 0, gaps = 0;
	bool open[VERB_OPERANDS];

	for (size_t i = 0; i < VERB_OPERANDS; i++) {
		open[i] = is_open(r, i);
		spare -= open[i] && (operands[i].type & IS_OPTIONAL) == 0 &&
		    spare > 0;
	}
	for (size_t i = 0; i < VERB_OPERANDS; i++) {
		const struct verb_operand *o = &operands[i];
		const bool is_optional = (o->type & IS_OPTIONAL) != 0;
		const char *word = r->named[i];

		if (open[i] && next < r->typed.n &&
		    (!is_optional || spare > 0)) {
			word = r->typed.v[next++];
			spare -= is_optional;
		}
		if (o->option != NULL) {
			if ((open[i] || word != NULL || o->name == NULL) &&
			    bind_option(r->call, o, word, err) != 0)
				return -1;
			continue;
		}
		if (word == NULL && (word = o->value) == NULL) {
			gaps += o->name != NULL && !is_optional;
			continue;
		}
		for (; gaps > 0; gaps--)
			words_append(&r->call->args, "");
		add_operand(r->call, o->type, word);
		for (; open[i] && (o->type & IS_REPEATED) != 0 && spare > 0;
		     spare--)
			add_operand(r->call, o->type, r->typed.v[next++]);
	}
	/* Its wider command may take none for all. */
	for (; gaps > 0 && r->entry->use_of != NULL; gaps--)
		words_append(&r->call->args, "");
	if (next < r->typed.n && r->entry->use_of != NULL)
		return err_set(err, ERR_USAGE, "unexpected argument '%.100s'",
		    r->typed.v[next]);
	while (next < r->typed.n) /* for verb_call_operands, or an action */
		words_append(&r->call->args, r->typed.v[next++]);
	return 0;
}

/* --- The words --- */

/* What a plan builder is given goes into definitions and the journal. */
static int
check_word(const struct verb *v, const char *word, struct err *err)
{
	bool strict = v->plan != NULL || v->list != NULL;
	char clean[OBS_TEXT_MAX + 1];

	utf8_clean(clean, sizeof clean, word, strlen(word));
	if (strict && strcmp(clean, word) != 0)
		return err_set(err, ERR_USAGE,
		    "'%.40s' is longer than %d bytes or has control characters",
		    clean, OBS_TEXT_MAX);
	if (!v->raw && strlen(word) > PATH_MAX)
		return err_set(err, ERR_USAGE,
		    "'%.40s' is longer than %d bytes", clean, PATH_MAX);
	return 0;
}

static int
read_words(struct reading *r, int argc, char *const *argv, struct err *err)
{
	bool has_options = !r->call->verb->raw;

	for (int i = 0; i < argc; i++)
		if (check_word(r->call->verb, argv[i], err) != 0)
			return -1;
	for (int i = 0; i < argc; i++) {
		int took = 0;

		if (!has_options || !is_option(argv[i]))
			words_append(&r->typed, argv[i]);
		else if (strcmp(argv[i], "--") == 0)
			has_options = false;
		else
			took = read_option(r, argv[i],
			    i + 1 < argc ? argv[i + 1] : NULL, err);
		if (took < 0)
			return -1;
		i += took;
	}
	return 0;
}

int
verb_call_read(struct verb_call *call, const struct verb *v, int argc,
    char *const *argv, struct err *err)
{
	struct reading r = { call, .entry = v };
	int rc = -1;

	*call = (struct verb_call){ .verb = verb_code(v) };
	if (getrandom(&call->seed, sizeof call->seed, 0) < 0)
		return err_set(err, ERR_FAILED,
		    "the kernel gives no random numbers");
	if (read_words(&r, argc, argv, err) == 0 && read_all(&r, err) == 0 &&
	    bind_operands(&r, err) == 0 && if_needed_check(call, err) == 0)
		rc = read_format(call, err);
	words_free(&r.typed);
	return rc;
}
