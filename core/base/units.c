/* Durations and amounts of memory with their units. A bare number is refused,
 * so that nobody has to remember whether a setting counts seconds or
 * milliseconds. GB means GiB, as it does for xl and LVM. */
#include "core/base/units.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

struct unit {
	const char *name;
	int64_t factor;
};

/* The largest first; among equals, the one that is written first. */
static const struct unit durations[] = {
	{ "d", 24 * 60 * 60 * 1000 },
	{ "h", 60 * 60 * 1000 },
	{ "min", 60 * 1000 },
	{ "s", 1000 },
	{ "ms", 1 },
	{ "sec", 1000 },
	{ "second", 1000 },
	{ "seconds", 1000 },
	{ "m", 60 * 1000 },
	{ "minute", 60 * 1000 },
	{ "minutes", 60 * 1000 },
	{ "hour", 60 * 60 * 1000 },
	{ "hours", 60 * 60 * 1000 },
	{ "day", 24 * 60 * 60 * 1000 },
	{ "days", 24 * 60 * 60 * 1000 },
	{ "w", 7 * 24 * 60 * 60 * 1000 },
	{ "week", 7 * 24 * 60 * 60 * 1000 },
	{ "weeks", 7 * 24 * 60 * 60 * 1000 },
	{ "secs", 1000 },
	{ "mins", 60 * 1000 },
	{ "hr", 60 * 60 * 1000 },
	{ "hrs", 60 * 60 * 1000 },
	{ NULL, 0 },
};

static const struct unit memory[] = {
	{ "TiB", INT64_C(1) << 30 },
	{ "T", INT64_C(1) << 30 },
	{ "GiB", 1 << 20 },
	{ "G", 1 << 20 },
	{ "MiB", 1 << 10 },
	{ "M", 1 << 10 },
	{ "KiB", 1 },
	{ "K", 1 },
	{ "KB", 1 },
	{ "MB", 1 << 10 },
	{ "GB", 1 << 20 },
	{ "TB", INT64_C(1) << 30 },
	{ "Ki", 1 },
	{ "Mi", 1 << 10 },
	{ "Gi", 1 << 20 },
	{ "Ti", INT64_C(1) << 30 },
	{ NULL, 0 },
};

/* Reads one number and its unit, which it returns; or NULL. */
static const struct unit *
take(int64_t *value, const char **text, const struct unit *u)
{
	int64_t n = 0, fraction = 0, scale = 1;
	const char *s = *text;
	size_t length;

	if (*s < '0' || *s > '9')
		return NULL;
	for (; *s >= '0' && *s <= '9'; s++) {
		if (n > (INT64_MAX - 9) / 10)
			return NULL;
		n = n * 10 + (*s - '0');
	}
	if (s[0] == '.' && s[1] >= '0' && s[1] <= '9')
		for (s++; *s >= '0' && *s <= '9' && scale < 1000000; s++) {
			fraction = fraction * 10 + (*s - '0');
			scale *= 10;
		}
	s += strspn(s, " ");
	length = strcspn(s, " 0123456789");
	while (u->name != NULL && (strlen(u->name) != length ||
	    strncasecmp(u->name, s, length) != 0))
		u++;
	if (u->name == NULL || n >= INT64_MAX / u->factor)
		return NULL;
	*value = n * u->factor + fraction * u->factor / scale;
	*text = s + length;
	return u;
}

static int
put(struct buf *out, int64_t value, const struct unit *u)
{
	while (u->factor > 1 && (value == 0 || value % u->factor != 0))
		u++;
	return buf_printf(out, "%" PRId64 " %s", value / u->factor, u->name);
}

int
units_parse_ms(int64_t *ms, const char *s)
{
	int64_t sum = 0, part, above = INT64_MAX;

	do {
		const struct unit *u = take(&part, &s, durations);

		/* An M would be megabytes or months. */
		if (u == NULL || (s[-1] == 'M' && u->name[1] == '\0') ||
		    u->factor >= above || part > INT64_MAX - sum)
			return -1;
		above = u->factor;
		sum += part;
		s += s[0] == ' ' && s[1] != '\0';
	} while (*s != '\0');
	*ms = sum;
	return 0;
}

int
units_parse_kb(int64_t *kb, const char *s)
{
	int64_t value;

	if (take(&value, &s, memory) == NULL || *s != '\0')
		return -1;
	*kb = value;
	return 0;
}

/* Whether the text ends so, in any case of letters; it is cut there then. */
static bool
cut_suffix(char *text, const char *suffix)
{
	size_t n = strlen(text), length = strlen(suffix);

	if (n <= length || strcasecmp(text + n - length, suffix) != 0)
		return false;
	text[n - length] = '\0';
	return true;
}

/* In "Mb/s" and "Mbps" the small b means bits. "mb/s" could be either. */
int
units_parse_rate(int64_t *kb_s, const char *s)
{
	static const struct unit bits[] = { { "k", 1000 }, { "M", 1000000 },
		{ "G", 1000000000 }, { NULL, 0 } };
	enum { KIB_BITS = 8192 };
	char text[64];
	bool in_bits;
	int64_t value;

	if (strcmp(s, "0") == 0) /* needs no unit */
		s = "0 KiB";
	if (snprintf(text, sizeof text, "%s", s) >= (int)sizeof text ||
	    strstr(text, "mb/") != NULL || strstr(text, "gb/") != NULL)
		return -1;
	in_bits = (cut_suffix(text, "/s") || cut_suffix(text, "/sec") ||
	    cut_suffix(text, "ps")) && text[strlen(text) - 1] == 'b' &&
	    cut_suffix(text, "b");
	if (!in_bits && !cut_suffix(text, "bit") && !cut_suffix(text, "bits"))
		return units_parse_kb(kb_s, text);
	s = text;
	if (take(&value, &s, bits) == NULL || *s != '\0')
		return -1;
	*kb_s = value / KIB_BITS + (value > 0 && value < KIB_BITS);
	return 0;
}

int
units_put_ms(struct buf *out, int64_t ms)
{
	return put(out, ms, durations);
}

int
units_put_kb(struct buf *out, int64_t kb)
{
	return put(out, kb, memory);
}

const char *
units_text_kb(char out[UNITS_TEXT], int64_t kb)
{
	static const char letters[] = "KMGT";
	int64_t unit = 1, tenths;
	size_t i = 0;

	for (; letters[i + 1] != '\0' && kb >= unit * 1024; i++)
		unit *= 1024;
	tenths = (kb % unit * 10 + unit / 2) / unit;
	if (kb % unit == 0)
		snprintf(out, UNITS_TEXT, "%" PRId64 "%c", kb / unit, letters[i]);
	else
		snprintf(out, UNITS_TEXT, "%" PRId64 ".%d%c", kb / unit + tenths / 10,
		    (int)(tenths % 10), letters[i]);
	return out;
}

void
units_scaled(char *out, size_t size, int64_t value, const char *letters)
{
	int64_t tenths, whole = value;

	if (value < 0) {
		snprintf(out, size, "-");
		return;
	}
	if (value > INT64_MAX / 64)
		value = INT64_MAX / 64;
	tenths = value * 10;
	while (whole >= 1000 && letters[1] != '\0') {
		/* A last digit that rounds to 1000 moves on as well. */
		tenths = (tenths + 512) / 1024;
		whole = (tenths + 5) / 10;
		letters++;
	}
	if (*letters == ' ')
		snprintf(out, size, "%" PRId64, whole);
	else if (tenths < 100)
		snprintf(out, size, "%" PRId64 ".%" PRId64 "%c",
		    tenths / 10, tenths % 10, *letters);
	else if (whole < 1000)
		snprintf(out, size, "%" PRId64 "%c", whole, *letters);
	else
		snprintf(out, size, ">1%c", *letters);
}

const char *
units_memory(char out[UNITS_TEXT], int64_t kb)
{
	if (kb == 0) /* "0K" reads as OK */
		snprintf(out, UNITS_TEXT, "0M");
	else if (kb > 0 && kb < 1000)
		snprintf(out, UNITS_TEXT, "%" PRId64 "K", kb);
	else
		units_scaled(out, UNITS_TEXT, kb, "KMGTPE");
	return out;
}

const char *
units_memory_exact(char out[UNITS_TEXT], int64_t kb)
{
	int64_t shown_kb;

	if (units_parse_kb(&shown_kb, units_memory(out, kb)) == 0 &&
	    shown_kb != (kb < 1024 ? kb : kb - kb % 1024))
		snprintf(out, UNITS_TEXT, "%" PRId64 "M", kb / 1024);
	return out;
}

void
units_memory_pair(char a[UNITS_TEXT], int64_t a_kb, char b[UNITS_TEXT],
    int64_t b_kb)
{
	if (strcmp(units_memory(a, a_kb), units_memory(b, b_kb)) != 0 ||
	    a_kb == b_kb)
		return;
	snprintf(a, UNITS_TEXT, "%" PRId64 "M", (a_kb + (a_kb > b_kb ? 1023 : 0)) / 1024);
	snprintf(b, UNITS_TEXT, "%" PRId64 "M", (b_kb + (b_kb > a_kb ? 1023 : 0)) / 1024);
}

const char *
units_text_age(char out[UNITS_TEXT], int64_t ms)
{
	const struct unit *u = durations;

	while (u->factor > 1000 && ms < 2 * u->factor)
		u++;
	snprintf(out, UNITS_TEXT, "%" PRId64 " %s", ms / u->factor, u->name);
	return out;
}
