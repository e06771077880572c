/* Keeps a name's vacancy among the parked notices of its deleted VM. */
#include "core/model/vacancy.h"

#include <stdio.h>
#include <string.h>

static const char *
key_of(char out[NOTICE_KEY], const char *name)
{
	snprintf(out, NOTICE_KEY, "exemptions\t%.350s", name);
	return out;
}

bool
vacancy_is(const struct model *m, uint32_t cluster, const char *name)
{
	char key[NOTICE_KEY];

	return notice_find(m, NOTICE_PARKED, cluster, key_of(key, name)) !=
	    NULL;
}

void
vacancy_put_exemptions(struct buf *changes, const struct model *m,
    uint32_t cluster, const char *name)
{
	char key[NOTICE_KEY];
	const struct notice *n =
	    notice_find(m, NOTICE_PARKED, cluster, key_of(key, name));

	for (const char *c = n != NULL ? n->text : ""; *c != '\0'; c++)
		if (c[0] == '\\' && c[1] != '\0') {
			c++;
			buf_puts(changes,
			    *c == 't'     ? "\t" :
				*c == 'n' ? "\n" :
					    "\\");
		} else {
			buf_printf(changes, "%c", *c);
		}
}

/* A notice's text has no control characters. */
static void
escape(struct buf *text, const char *changes)
{
	for (const char *c = changes; *c != '\0'; c++)
		if (strchr("\t\n\\", *c) != NULL)
			buf_puts(text,
			    *c == '\t'     ? "\\t" :
				*c == '\n' ? "\\n" :
					     "\\\\");
		else
			buf_printf(text, "%c", *c);
}

/* Changes that are too long are dropped, since a part may mean something else.
 */
void
vacancy_note(const struct model *m, uint32_t cluster, const char *name,
    const char *exemptions, const struct notice_sink *to)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char key[NOTICE_KEY];
	struct notice n = { NOTICE_PARKED, cluster, key_of(key, name), NULL,
		0 };

	if (exemptions != NULL) {
		escape(&text, exemptions);
		n.text = text.len > 0 && text.len < NOTICE_TEXT ? text.p : "";
	}
	notice_keep(m, n, to);
	buf_free(&text);
}
