/* Reads SHA256SUMS and its relatives. */
#include "core/base/sumsfile.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { LONGEST_LINE = 1024 };

/* Returns the line's file, within copy; or NULL if it has no checksum. */
static const char *
read_line(struct checksum *out, char copy[LONGEST_LINE], const char *line)
{
	char sum[2 * CHECKSUM_HEX], *rest, *end;
	size_t n;
	int first;

	line += strspn(line, " \t");
	n = strcspn(line, "\r\n");
	while (n > 0 && isspace((unsigned char)line[n - 1]))
		n--;
	if (n >= LONGEST_LINE)
		return NULL;
	memcpy(copy, line, n);
	copy[n] = '\0';
	first = (int)strcspn(copy, " \t(");
	rest = copy + first + strspn(copy + first, " \t*");
	snprintf(sum, sizeof sum, "%.*s", first, copy);
	if (checksum_read(out, sum, NULL) == 0)
		return rest;
	if (*rest != '(' || (end = strrchr(rest, ')')) == NULL)
		return NULL;
	*end++ = '\0';
	snprintf(sum, sizeof sum, "%.*s:%s", first, copy,
	    end + strspn(end, " \t="));
	return checksum_read(out, sum, NULL) == 0 ? rest + 1 : NULL;
}

bool
sumsfile_line(struct checksum *out, const char *line)
{
	char copy[LONGEST_LINE];

	return read_line(out, copy, line) != NULL;
}

/* A file with only the digits names none. */
static bool
is_about(const char *file, const char *name)
{
	const char *slash = strrchr(file, '/');

	return file[0] == '\0' ||
	    strcmp(slash != NULL ? slash + 1 : file, name) == 0;
}

int
sumsfile_find(struct checksum *out, const char *text, const char *name,
    struct err *err)
{
	static const char bom[] = "\xef\xbb\xbf";
	char copy[LONGEST_LINE];
	struct checksum sum;

	*out = (struct checksum){ .algorithm = NULL };
	if (strncmp(text, bom, strlen(bom)) == 0)
		text += strlen(bom);
	for (; *text != '\0'; text += strspn(text, "\r\n")) {
		const char *file = read_line(&sum, copy, text);

		text += strcspn(text, "\r\n");
		if (file == NULL || !is_about(file, name) ||
		    strlen(sum.hex) < strlen(out->hex))
			continue;
		if (sum.algorithm == out->algorithm &&
		    strcmp(sum.hex, out->hex) != 0)
			return err_set(err, ERR_USAGE,
			    "it has several checksums for %.200s; paste the "
			    "right line",
			    name);
		*out = sum;
	}
	if (out->algorithm == NULL)
		return err_set(err, ERR_USAGE,
		    "it has no SHA checksum for %.200s", name);
	return 0;
}
