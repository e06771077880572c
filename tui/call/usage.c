/* Prints a command's usage from its entry. Nothing reads that text back. */
#include "tui/call/usage.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static void add_word(char out[USAGE_MAX], bool is_optional, const char *fmt,
    ...) __attribute__((format(printf, 3, 4)));

static void
add_word(char out[USAGE_MAX], bool is_optional, const char *fmt, ...)
{
	const size_t n = strlen(out);
	char word[USAGE_MAX];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(word, sizeof word, fmt, ap);
	va_end(ap);
	snprintf(out + n, USAGE_MAX - n,
	    is_optional ? "%s[%.100s]" : "%s%.100s", n > 0 ? " " : "", word);
}

static void
add_operands(char out[USAGE_MAX], const struct verb *v)
{
	for (const struct verb_operand *o = v->operands;
	     o < v->operands + verb_operands(v).n; o++)
		add_word(out, (o->type & IS_OPTIONAL) != 0, "%s%s", o->name,
		    (o->type & IS_REPEATED) != 0 ? "..." : "");
}

/* The option that ends a name such as "rewind --to" is followed by its value.
 * Returns that option, or NULL. */
static const struct verb_option *
begin(char out[USAGE_MAX], const struct verb *v)
{
	const char *last = strrchr(v->name, ' ');
	const struct verb_option *o =
	    last != NULL ? verb_find_option(v, last + 1) : NULL;

	snprintf(out, USAGE_MAX, "%s",
	    o != NULL && o->value != NULL ? o->value : "");
	return o;
}

const char *
usage_operands(char out[USAGE_MAX], const struct verb *v)
{
	out[0] = '\0';
	add_operands(out, v);
	return out;
}

const char *
usage_synopsis(char out[USAGE_MAX], const struct verb *v)
{
	const struct verb_option *naming = begin(out, v), *o;

	add_operands(out, v);
	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		if (o != naming && !verb_option_is_rare(o))
			add_word(out, (o->type & IS_REQUIRED) == 0, "%s%s%s",
			    o->name, o->value != NULL ? " " : "",
			    o->value != NULL ? o->value : "");
	return out;
}

const char *
usage_on_line(char out[USAGE_MAX], const struct verb *v)
{
	begin(out, v);
	if (v->line_args != NULL)
		add_word(out, false, "%s", v->line_args);
	else
		add_operands(out, v);
	return out;
}
