/* Reads and writes struct stepargs by stepargs_table.h. Families may
 * share a key, so a line fills every member that has its key. */
#include "core/commands/stepcodec.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/commands/stepfields.h"

/* The layout of every list. */
struct list {
	char *v;
	size_t n;
};

static void
write_text(struct buf *out, const char *key, const char *value)
{
	if (value == NULL)
		return;
	buf_printf(out, "%s=", key);
	for (; *value != '\0'; value++)
		if (*value == '\n' || *value == '\\')
			buf_puts(out, *value == '\n' ? "\\n" : "\\\\");
		else
			buf_add(out, value, 1);
	buf_puts(out, "\n");
}

/* Earlier versions expect an item's numbers and flags even if they are 0. */
static void
write_fields(struct buf *out, const struct stepfield *f, const char *base,
    bool is_item)
{
	for (; f->key != NULL; f++) {
		const void *member = base + f->offset;
		const struct step_optional *optional;
		struct list list;

		switch (f->type) {
		case STEPFIELD_TEXT:
			write_text(out, f->key, *(const char *const *)member);
			break;
		case STEPFIELD_NUMBER:
			if (is_item || *(const int64_t *)member != 0)
				buf_printf(out, "%s=%" PRId64 "\n", f->key,
				    *(const int64_t *)member);
			break;
		case STEPFIELD_OPTIONAL:
			optional = member;
			if (optional->given)
				buf_printf(out, "%s=%" PRId64 "\n", f->key,
				    optional->value);
			break;
		case STEPFIELD_FLAG:
			if (*(const bool *)member)
				write_text(out, f->key, "yes");
			else if (is_item)
				write_text(out, f->key, "");
			break;
		case STEPFIELD_LIST:
			memcpy(&list, member, sizeof list);
			for (size_t i = 0; i < list.n; i++)
				write_fields(out, f->inner,
				    list.v + i * f->item_size, true);
			break;
		case STEPFIELD_FAMILY:
			write_fields(out, f->inner, member, false);
			break;
		}
	}
}

void
stepcodec_write(struct buf *lines, const struct stepargs *a)
{
	write_fields(lines, stepfields, (const char *)a, false);
}

/* Copies up to the end of the line. */
static char *
unescape(char *out, const char *s)
{
	char *end = out;

	for (; *s != '\n' && *s != '\0'; s++)
		if (s[0] == '\\' && (s[1] == 'n' || s[1] == '\\'))
			*end++ = *++s == 'n' ? '\n' : '\\';
		else
			*end++ = *s;
	*end = '\0';
	return out;
}

struct line {
	const char *key, *value; /* value: NULL without a "=" */
	bool taken;
};

static bool
read_number(int64_t *out, const char *text)
{
	char *end;

	errno = 0;
	*out = strtoll(text, &end, 10);
	return end != text && *end == '\0' && errno == 0;
}

static bool
read_value(void *member, enum stepfield_type type, const char *value)
{
	struct step_optional *optional;

	switch (type) {
	case STEPFIELD_TEXT: *(const char **)member = value; return true;
	case STEPFIELD_NUMBER: return read_number(member, value);
	case STEPFIELD_OPTIONAL:
		optional = member;
		optional->given = read_number(&optional->value, value);
		return optional->given;
	case STEPFIELD_FLAG:
		*(bool *)member = strcmp(value, "yes") == 0;
		return *(bool *)member || value[0] == '\0';
	case STEPFIELD_LIST:
	case STEPFIELD_FAMILY: break;
	}
	return false;
}

static bool
has_key(const struct line *l, const char *key)
{
	return l->value != NULL && strcmp(l->key, key) == 0;
}

/* Backwards, so that the first value stays. */
static void
read_member(char *base, const struct stepfield *f, struct line *v, size_t n)
{
	read_value(base + f->offset, f->type, "");
	while (n-- > 0)
		if (has_key(&v[n], f->key))
			v[n].taken |=
			    read_value(base + f->offset, f->type, v[n].value);
}

/* An item has the lines from its first key to that of the next one. */
static void
read_list(char *base, const struct stepfield *f, struct line *v, size_t n,
    struct arena *mem)
{
	struct list list = { NULL, 0 };
	char *item;

	for (size_t i = 0; i < n; i++)
		list.n += has_key(&v[i], f->inner->key);
	list.v = arena_array(mem, list.n, f->item_size);
	memcpy(base + f->offset, &list, sizeof list);
	item = list.v + list.n * f->item_size;
	for (size_t i = n, end = n; i-- > 0;) {
		if (!has_key(&v[i], f->inner->key))
			continue;
		item -= f->item_size;
		for (const struct stepfield *g = f->inner; g->key != NULL; g++)
			read_member(item, g, v + i, end - i);
		end = i;
	}
}

static void
read_fields(char *base, const struct stepfield *f, struct line *v, size_t n,
    struct arena *mem)
{
	for (; f->key != NULL; f++)
		if (f->type == STEPFIELD_FAMILY)
			read_fields(base + f->offset, f->inner, v, n, mem);
		else if (f->type == STEPFIELD_LIST)
			read_list(base, f, v, n, mem);
		else
			read_member(base, f, v, n);
}

/* Up to 0.5.0, a retention has had the key of the tracked disks. */
static void
rename_released(struct line *l)
{
	if (has_key(l, "keep") && str_begins(l->value, "--keep-"))
		l->key = "retention";
}

static size_t
split(struct line **v, const char *text, struct arena *mem)
{
	char *rest = arena_strdup(mem, text), *key;
	size_t n = 1;

	for (; *text != '\0'; text++)
		n += *text == '\n';
	*v = arena_array(mem, n, sizeof **v);
	for (n = 0; (key = strtok_r(rest, "\n", &rest)) != NULL; n++) {
		char *sign = strchr(key, '=');

		(*v)[n].key = key;
		if (sign != NULL) {
			*sign = '\0';
			(*v)[n].value = unescape(sign + 1, sign + 1);
		}
		rename_released(&(*v)[n]);
	}
	return n;
}

struct stepargs
stepcodec_read(struct arena *mem, const char *lines)
{
	struct stepargs a = { .lines = arena_strdup(mem,
				  lines != NULL ? lines : "") };
	struct line *v;
	size_t n = split(&v, a.lines, mem);

	read_fields((char *)&a, stepfields, v, n, mem);
	while (n-- > 0)
		if (!v[n].taken)
			a.bad_key = v[n].key;
	return a;
}

bool
stepcodec_lists(struct step_texts list, const char *text)
{
	for (size_t i = 0; i < list.n; i++)
		if (strcmp(list.v[i], text) == 0)
			return true;
	return false;
}

/* The first value, still escaped and with the lines after it; or "". */
static const char *
find_value(const char *lines, const char *key)
{
	size_t n = strlen(key);

	while (lines != NULL &&
	    (strncmp(lines, key, n) != 0 || lines[n] != '='))
		if ((lines = strchr(lines, '\n')) != NULL)
			lines++;
	return lines != NULL ? lines + n + 1 : "";
}

/* The key of the member at that offset; for a list, its items' first key. */
static const char *
key_of(const struct stepfield *f, size_t member)
{
	while (f[1].key != NULL && f[1].offset <= member)
		f++;
	if (f->inner != NULL)
		return key_of(f->inner, member - f->offset);
	assert(f->offset == member);
	return f->key;
}

bool
stepcodec_has_key(const char *lines, const char *key)
{
	return strcspn(find_value(lines, key), "\n") > 0;
}

bool
stepcodec_has(const char *lines, size_t member)
{
	return stepcodec_has_key(lines, key_of(stepfields, member));
}

int64_t
stepcodec_number(const char *lines, size_t member)
{
	return strtoll(find_value(lines, key_of(stepfields, member)), NULL, 10);
}

const char *
stepcodec_name(char out[TASK_VALUE], const char *lines, size_t member)
{
	const char *value = find_value(lines, key_of(stepfields, member));

	return unescape(out, strcspn(value, "\n") < TASK_VALUE ? value : "");
}
