/* Prints a command's table as text, JSON Lines or CSV (RFC 4180). */
#include <stdio.h>
#include <string.h>

#include "tui/call/listing.h"
#include "tui/term/jsonout.h"

static void
print_json(const struct listing *l, const struct listing_row *r)
{
	printf("{ \"%s\": ", l->columns[0]);
	jsonout_string(r->cells[0]);
	for (size_t i = 1; i < r->n; i++)
		if (r->suffixes[i] != NULL)
			printf(", \"%s%s\": %.16g", l->columns[i],
			    r->suffixes[i], r->numbers[i]);
		else if (r->cells[i][0] != '\0')
			jsonout_member(l->columns[i], r->cells[i]);
	printf("%s }\n", r->typed != NULL ? r->typed : "");
}

/* Guests and hosts choose these texts. A spreadsheet would run one that begins
 * like a formula, so that one gets an apostrophe. */
static void
print_cell(const char *text)
{
	char first = text[strspn(text, " \t\r\n")];
	bool quoted = strpbrk(text, ",;\"\t\r\n") != NULL;

	if (quoted)
		putchar('"');
	if (first != '\0' && strchr("=+-@", first) != NULL)
		putchar('\'');
	for (; *text != '\0'; text++) {
		if (*text == '"')
			putchar('"');
		putchar(*text);
	}
	if (quoted)
		putchar('"');
}

static void
print_csv(const struct listing *l, const struct listing_row *r)
{
	for (size_t i = 0; l->columns[i] != NULL; i++) {
		if (i > 0)
			putchar(',');
		if (r == NULL)
			printf("%s%s", l->columns[i],
			    l->units[i] != NULL ? l->units[i] : "");
		else if (i < r->n && r->suffixes[i] != NULL)
			printf("%.16g", r->numbers[i]);
		else if (i < r->n)
			print_cell(r->cells[i]);
	}
	putchar('\n');
}

static void
print_text(const struct listing *l, const struct listing_row *r)
{
	struct buf line = BUF_INIT(1 << 16);

	listing_line(&line, l, r);
	puts(line.p);
	buf_free(&line);
}

void
listing_print(const struct listing *l, enum listing_format format, bool titles)
{
	/* These take NULL for the row of titles; JSON has none. */
	void (*const printers[])(const struct listing *,
	    const struct listing_row *) = {
		[FORMAT_TEXT] = print_text,
		[FORMAT_JSON] = print_json,
		[FORMAT_CSV] = print_csv,
	};

	if (titles && format != FORMAT_JSON)
		printers[format](l, NULL);
	for (size_t i = 0; i < l->n; i++)
		printers[format](l, &l->rows[i]);
}
