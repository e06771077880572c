/* The only place where an argv becomes a shell's command line. sshd hands the
 * line to the user's login shell, so every word that is not plainly harmless
 * goes into single quotes, where a POSIX shell leaves each byte but the quote
 * itself alone. Plain words stay bare so that people can read the line. */
#include "core/base/quote.h"

#include <stdbool.h>
#include <string.h>

/* '=' is missing since `a=b` in front would be an assignment, '~' and the
 * globbing characters since they expand. */
static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
			    "0123456789_@%+:,./-";

/* Of POSIX and of bash, as far as they are made of plain characters. Quoted,
 * they are command names like any other. */
static const char *const reserved[] = { "case", "coproc", "do", "done", "elif",
	"else", "esac", "fi", "for", "function", "if", "in", "namespace",
	"select", "then", "time", "until", "while" };

static bool
is_plain(const char *word, bool first)
{
	if (*word == '\0' || word[strspn(word, plain)] != '\0')
		return false;
	for (size_t i = 0; first && i < sizeof reserved / sizeof *reserved; i++)
		if (strcmp(word, reserved[i]) == 0)
			return false;
	return true;
}

static void
quote_word(struct buf *out, const char *word)
{
	buf_puts(out, "'");
	for (size_t n; word[n = strcspn(word, "'")] != '\0'; word += n + 1) {
		buf_add(out, word, n);
		buf_puts(out, "'\\''");
	}
	buf_printf(out, "%s'", word);
}

int
quote_argv(struct buf *out, const char *const argv[])
{
	for (size_t i = 0; argv[i] != NULL; i++) {
		if (i > 0)
			buf_puts(out, " ");
		if (is_plain(argv[i], i == 0))
			buf_puts(out, argv[i]);
		else
			quote_word(out, argv[i]);
	}
	return out->overflowed ? -1 : 0;
}

int
quote_as_line(struct buf *out, const char *text, const char *lead)
{
	int rc = 0;

	while (rc == 0 && *text != '\0') {
		size_t n = strcspn(text, "\n!'\\");

		rc = buf_add(out, text, n);
		text += n;
		if (rc == 0 && *text != '\0')
			rc = buf_printf(out, "%s%03o", lead, (unsigned)*text++);
	}
	return rc;
}

int
quote_for_login(struct buf *out, const char *const argv[])
{
	struct buf line;
	int rc;

	buf_init(&line, out->max);
	rc = quote_argv(&line, argv);
	if (rc != 0 || line.len == 0 || strpbrk(line.p, "\n!") == NULL) {
		buf_free(&line);
		return quote_argv(out, argv);
	}
	buf_puts(out, "exec sh -c 'eval \"exec $(printf %b \"$1\")\"' sh '");
	quote_as_line(out, line.p, "\\0");
	buf_free(&line);
	return buf_puts(out, "'");
}

void
quote_double(struct buf *out, const char *s, size_t n)
{
	buf_puts(out, "\"");
	for (size_t i = 0; i < n; i++) {
		if (s[i] == '"' || s[i] == '\\')
			buf_puts(out, "\\");
		buf_add(out, &s[i], 1);
	}
	buf_puts(out, "\"");
}
