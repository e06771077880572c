/* Takes the secrets out of a difference. Lines are compared as they are and
 * shown masked, so a new password still shows as a changed line. */
#include "core/doctor/redact_change.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_schema.h"
#include "core/config/confedit.h"
#include "core/doctor/redact.h"
#include "core/model/defdiff.h"

#define NAME_BYTES                                                             \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-*"

/* Frees the lines. URLs lose their logins and paths here. */
static char *
finish(struct buf *lines)
{
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	size_t n = lines->len, left = 0;

	if (n > REDACT_CHANGE_MAX)
		for (n = REDACT_CHANGE_MAX; n > 0 && lines->p[n - 1] != '\n';)
			n--;
	for (size_t i = n; i < lines->len; i++)
		left += lines->p[i] == '\n';
	redact_known(&out, &(struct redact){ .n = 0 }, lines->p, n);
	if (left > 0)
		buf_printf(&out, "... and %zu more lines\n", left);
	buf_free(lines);
	return out.p;
}

/* --- Settings --- */

/* Whether any section has a secret setting of that name. */
static bool
is_secret_name(const char *name, size_t n)
{
	for (size_t i = 0; i < CONF_NSECTIONS; i++)
		for (const struct conf_setting *s = conf_sections[i].settings;
		     s->name != NULL; s++)
			if (s->secret && strlen(s->name) == n &&
			    memcmp(s->name, name, n) == 0)
				return true;
	return false;
}

/* The length of the comment that begins at p, or 0. */
static size_t
comment_length(const char *p)
{
	const char *end;

	if (*p == '#' || str_begins(p, "//"))
		return strcspn(p, "\n");
	if (!str_begins(p, "/*"))
		return 0;
	end = strstr(p + 2, "*/");
	return end != NULL ? (size_t)(end - p) + 2 : strlen(p);
}

/* With its quotes. */
static size_t
string_length(const char *p)
{
	size_t n = 1;

	while (p[n] != '\0' && p[n] != '"')
		n += p[n] == '\\' && p[n + 1] != '\0' ? 2 : 1;
	return n + (p[n] == '"');
}

/* Appends `instead` for n bytes, and keeps their line ends. */
static void
put_instead(struct buf *out, const char *instead, const char *p, size_t n)
{
	buf_puts(out, instead);
	for (size_t i = 0; i < n; i++)
		if (p[i] == '\n')
			buf_printf(out, "\n%s", instead);
}

static void
put_string(struct buf *out, const char *p, size_t n, bool is_secret)
{
	char *text = x_strndup(p, n);

	if (is_secret || redact_has_secret(text))
		put_instead(out, "\"***\"", p, n);
	else
		buf_puts(out, text);
	x_free(text);
}

/* The text with the same lines, but without secret values, and without the
 * comments, where an old password may stand. To be freed. */
static char *
mask_settings(const char *p)
{
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	bool is_secret = false;

	buf_puts(&out, "");
	for (size_t n; *p != '\0'; p += n) {
		if ((n = comment_length(p)) > 0) {
			put_instead(&out, "# ...", p, n);
		} else if (*p == '"') {
			n = string_length(p);
			put_string(&out, p, n, is_secret);
		} else if ((n = strspn(p, NAME_BYTES)) > 0) {
			is_secret = is_secret_name(p, n);
			buf_add(&out, p, n);
		} else {
			n = 1;
			buf_add(&out, p, n);
		}
	}
	return out.p;
}

char *
redact_change_of_settings(const struct confdoc *d)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < d->nfiles; i++) {
		const struct confdoc_file *f = &d->files[i];
		struct confdoc_file shown = { f->path, mask_settings(f->before),
			mask_settings(f->text) };

		confedit_put_file_difference(&lines, f, &shown);
		x_free(shown.before);
		x_free(shown.text);
	}
	return finish(&lines);
}

/* --- Definitions --- */

/* def_diff() masks only the passwords that xl knows. */
static void
put_setting(struct buf *lines, char sign, const char *key, const char *value)
{
	char *line;

	if (value == NULL)
		return;
	line = x_asprintf("%s = %s", key, value);
	if (redact_has_secret(line))
		buf_printf(lines, "%c %s = ***\n", sign, key);
	else
		buf_printf(lines, "%c %s\n", sign, line);
	x_free(line);
}

char *
redact_change_of_def(const struct def *was, const struct def *is)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	struct def_changes c;

	def_diff(&c, was, is);
	for (size_t i = 0; i < c.n; i++) {
		put_setting(&lines, '-', c.v[i].key, c.v[i].a);
		put_setting(&lines, '+', c.v[i].key, c.v[i].b);
	}
	def_changes_free(&c);
	return finish(&lines);
}
