/* A configuration without its secrets. */
#include <string.h>

#include "core/base/globs.h"
#include "core/config/conf_print.h"

/* Whether the text ends with "SETTING = " of a secret in any section. */
static bool
ends_with_secret(const char *text, size_t n)
{
	static const char sign[] = " = ";
	char name[GLOBS_WORD] = "";
	size_t end = n > strlen(sign) ? n - strlen(sign) : 0, start = end;

	while (start > 0 && strchr(" \t\n", text[start - 1]) == NULL)
		start--;
	if (end - start < sizeof name)
		memcpy(name, text + start, end - start);
	for (enum conf_section_id id = 0; id < CONF_NSECTIONS; id++) {
		const struct conf_setting *s = conf_find_setting(id, name);

		if (s != NULL && s->secret)
			return true;
	}
	return false;
}

/* With its quotes; 0 at the end of the text. */
static size_t
string_length(const char *s)
{
	size_t n = 1;

	if (*s == '\0')
		return 0;
	while (s[n] != '"')
		n += s[n] == '\\' ? 2 : 1;
	return n + 1;
}

int
conf_print_public(const struct conf *c, struct buf *out)
{
	struct buf all;
	int rc;

	buf_init(&all, out->max);
	rc = conf_print(c, &all);
	for (const char *s = all.p; rc == 0 && *s != '\0';) {
		size_t lead = strcspn(s, "\""), n = string_length(s + lead);

		if (n > 0 && ends_with_secret(s, lead))
			rc = buf_printf(out, "%.*s\"REMOVED\"", (int)lead, s);
		else
			rc = buf_add(out, s, lead + n);
		s += lead + n;
	}
	buf_free(&all);
	return rc;
}
