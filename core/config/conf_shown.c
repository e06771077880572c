/* The values of settings in everyday words and units. conf_print.c has the form
 * that the file and `config set` take. */
#include "core/config/conf_shown.h"

#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/base/words.h"

enum { DAY_MS = 24 * 3600 * 1000 };

/* The word that stands for a number; or NULL. */
static const char *
word_of(const struct conf_setting *s, int64_t value)
{
	if (s->type == CONF_BOOL)
		return value != 0 ? "yes" : "no";
	if (value == 0 && s->zero != NULL)
		return s->zero;
	return s->words != NULL ? conf_word_of(s->words, value) : NULL;
}

static void
show_number(char out[CONF_PRINT_VALUE], const struct conf_setting *s,
    int64_t value)
{
	const char *word = word_of(s, value);
	char size[UNITS_TEXT];
	size_t end = strlen(out);

	if (word != NULL)
		snprintf(out, CONF_PRINT_VALUE, "%s", word);
	else if (s->type == CONF_KB)
		snprintf(out, CONF_PRINT_VALUE, "%s%s",
		    units_memory_exact(size, value), s->per_second ? "/s" : "");
	else if (s->percent)
		snprintf(out + end, CONF_PRINT_VALUE - end, "%%");
	else if (s->type == CONF_MS && value % DAY_MS == 0)
		snprintf(out, CONF_PRINT_VALUE, "%d day%s",
		    (int)(value / DAY_MS),
		    words_plural((size_t)(value / DAY_MS)));
}

const char *
conf_shown(char out[CONF_PRINT_VALUE], const struct conf_setting *s,
    const void *at)
{
	if (conf_print_value(out, s, at)[0] == '\0')
		snprintf(out, CONF_PRINT_VALUE, "%s",
		    conf_is_text(s) ? "not set" : "default");
	else if (s->secret)
		snprintf(out, CONF_PRINT_VALUE, "(hidden)");
	else if (!conf_is_text(s))
		show_number(out, s, conf_get(s, at));
	return out;
}
