/* Takes the secrets out of the text of a bug report. When in doubt, it drops a
 * whole line. */
#include "core/doctor/redact.h"

#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/base/weburl.h"
#include "core/config/confkey.h"

enum {
	/* A shorter one would match ordinary words, and so show itself. */
	SECRET_MIN = 6,
	FILE_MAX = 1 << 20,
	LINE_BYTES = 2048,
};

void
redact_free(struct redact *r)
{
	for (size_t i = 0; i < r->n; i++)
		x_free(r->v[i]);
	x_free(r->v);
	*r = (struct redact){ .v = NULL };
}

/* --- What is secret --- */

static void
add(struct redact *r, const char *p, size_t n)
{
	if (n >= SECRET_MIN)
		*X_APPEND(r->v, r->n, r->cap) = x_strndup(p, n);
}

/* A line is a secret, or KEY=SECRET. */
static void
add_lines(struct redact *r, const char *text)
{
	for (; *text != '\0'; text = str_next_line(text)) {
		size_t n = strcspn(text, "\r\n"), key = strcspn(text, "=");

		add(r, text, n);
		if (key < n)
			add(r, text + key + 1, n - key - 1);
	}
}

static void
learn_entry(struct redact *r, const struct conf_setting *s, const void *entry,
    void (*read)(struct buf *out, const char *path))
{
	for (; s->name != NULL; s++) {
		const char *text =
		    conf_is_text(s) ? conf_get_text(s, entry) : NULL;
		struct buf file = BUF_INIT(FILE_MAX);

		if (text != NULL && s->secret)
			add(r, text, strlen(text));
		if (text != NULL &&
		    globs_match("*pass*_file *secret*_file", s->name))
			read(&file, text);
		if (file.len > 0)
			add_lines(r, file.p);
		buf_free(&file);
	}
}

void
redact_learn(struct redact *r, const struct conf *conf,
    void (*read)(struct buf *out, const char *path))
{
	const void *entry;
	struct confkey key;

	for (const struct confkind *k = confkinds; k->word != NULL; k++)
		for (size_t i = 0;
		     (entry = confkey_entry_at(&key, conf, k, i)) != NULL; i++)
			learn_entry(r, conf_sections[k->section].settings,
			    entry, read);
}

/* --- Lines --- */

/* What follows the first such word in the line, in any case; or NULL. */
static const char *
after_word(const char *line, const char *word)
{
	size_t n = strlen(word);

	for (; *line != '\0'; line++)
		if (strncasecmp(line, word, n) == 0)
			return line + n;
	return NULL;
}

/* A sentence such as "wrong password" stays. So do Corosync's lines about its
 * token. */
static bool
may_assign_secret(const char *line)
{
	static const char *const words[] = { "passw", "passphrase", "secret",
		"community", "authorization", "token=", "_token", "apikey",
		"api_key", "hexadecimal" };

	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		const char *rest = after_word(line, words[i]);

		if (rest != NULL &&
		    (strpbrk(line, "=\"") != NULL ||
			strstr(line, " -") != NULL ||
			strchr(rest, ':') != NULL))
			return true;
	}
	return false;
}

bool
redact_has_secret(const char *value)
{
	bool is_path =
	    value[0] == '"' && value[1] == '/' && strpbrk(value, " =") == NULL;

	return !is_path &&
	    (may_assign_secret(value) || after_word(value, ":key=") != NULL);
}

/* The length of the longest secret that the text begins with, or 0. */
static size_t
secret_at(const struct redact *r, const char *text)
{
	size_t most = 0;

	for (size_t i = 0; i < r->n; i++)
		if (r->v[i][0] == text[0] && str_begins(text, r->v[i]) &&
		    strlen(r->v[i]) > most)
			most = strlen(r->v[i]);
	return most;
}

/* A line is cut only afterwards, which could otherwise leave half a secret. */
static void
put_line(struct buf *out, const struct redact *r, const char *line)
{
	struct buf rest = BUF_INIT(BUF_UNLIMITED);
	char clean[LINE_BYTES], *masked;

	buf_puts(&rest, "");
	while (*line != '\0') {
		size_t n = secret_at(r, line);

		if (n > 0)
			buf_puts(&rest, "REMOVED");
		else
			buf_add(&rest,
			    strchr("\t\r", *line) != NULL ? " " : line, 1);
		line += n > 0 ? n : 1;
	}
	masked = weburl_mask(rest.p);
	utf8_clean(clean, sizeof clean, masked, strlen(masked));
	buf_printf(out, "%s\n", clean);
	x_free(masked);
	buf_free(&rest);
}

static void
put_lines(struct buf *out, const struct redact *r, const char *p, size_t n,
    bool drops)
{
	for (size_t at = 0, length; at < n; at += length + 1) {
		const char *end = memchr(p + at, '\n', n - at);
		char *line;

		length = end != NULL ? (size_t)(end - p) - at : n - at;
		line = x_strndup(p + at, length);
		if (drops && may_assign_secret(line))
			buf_puts(out, "(a line that may hold a secret)\n");
		else
			put_line(out, r, line);
		x_free(line);
	}
}

void
redact_known(struct buf *out, const struct redact *r, const char *p, size_t n)
{
	put_lines(out, r, p, n, false);
}

void
redact_output(struct buf *out, const struct redact *r, const char *p, size_t n)
{
	put_lines(out, r, p, n, true);
}
