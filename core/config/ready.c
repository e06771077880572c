/* See ready.h. The words end up in a shell script on a host, as input that it
 * takes apart: what may be in them is little, and is checked wherever they come
 * from, a rule, a plan's file or the journal. */
#include "core/config/ready.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"

#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* --- Words ---------------------------------------------------------------------- */

static int
bad(struct err *err, const char *word, const char *why)
{
	return err_set(err, ERR_CONF, "invalid readiness condition '%.80s': %s",
	    word, why);
}

static bool
read_number(const char *s, int max, int *v)
{
	size_t n = strlen(s);

	if (n == 0 || n > 5 || s[0] == '0' || s[strspn(s, DIGITS)] != '\0')
		return false;
	*v = (int)strtol(s, NULL, 10);
	return *v >= 1 && *v <= max;
}

/* A name or an address of IPv4. */
static bool
is_address(const char *s, size_t n)
{
	return n > 0 && s[0] != '-' && s[0] != '.' &&
	    strspn(s, LETTERS DIGITS ".-") >= n;
}

static bool
is_ipv6(const char *s, size_t n)
{
	return n >= 2 && memchr(s, ':', n) != NULL &&
	    strspn(s, DIGITS "abcdefABCDEF:.") >= n;
}

static int
parse_tcp(struct ready *r, const char *word, const char *rest,
    struct err *err)
{
	const char *colon = strrchr(rest, ':');
	size_t n = colon != NULL ? (size_t)(colon - rest) : 0;

	if (!read_number(colon != NULL ? colon + 1 : rest, 65535, &r->number))
		return bad(err, word, "expected a port, 1 to 65535, or "
		    "ADDRESS:PORT after tcp:");
	if (colon == NULL || is_address(rest, n) || (n > 2 && rest[0] == '[' &&
	    rest[n - 1] == ']' && is_ipv6(rest + 1, n - 2)))
		return 0;
	return bad(err, word, "invalid address before the port; IPv6 needs "
	    "brackets");
}

static int
parse_xenstore(const char *word, const char *rest, struct err *err)
{
	size_t path = strcspn(rest, "=");

	if (path > 0 && rest[path] == '=' && rest[path + 1] != '\0' &&
	    strspn(rest, LETTERS DIGITS "-_@/") == path && rest[0] != '/' &&
	    rest[0] != '-' && rest[path - 1] != '/')
		return 0;
	return bad(err, word, "expected PATH=VALUE after xenstore:, with a "
	    "path relative to the domain's");
}

static bool
is_printable(const char *s)
{
	while (*s > ' ' && *s <= '~')
		s++;
	return *s == '\0';
}

static bool
find_kind(const char *word, size_t n, enum ready_kind *kind)
{
	static const char *const names[] = {
		[READY_RUNNING] = "running", [READY_DELAY] = "delay",
		[READY_PING] = "ping", [READY_TCP] = "tcp",
		[READY_XENSTORE] = "xenstore",
	};

	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (strlen(names[i]) == n && memcmp(names[i], word, n) == 0) {
			*kind = (enum ready_kind)i;
			return true;
		}
	return false;
}

int
ready_parse(struct ready *r, const char *word, struct err *err)
{
	size_t n = strcspn(word, ":");
	const char *rest = word[n] == ':' ? word + n + 1 : "";

	*r = (struct ready){ .kind = READY_RUNNING };
	if (strlen(word) > READY_WORD_MAX || !is_printable(word) ||
	    !find_kind(word, n, &r->kind))
		return bad(err, word, "expected running, delay:SECONDS, ping, "
		    "tcp:PORT or xenstore:PATH=VALUE");
	switch (r->kind) {
	case READY_RUNNING:
		return word[n] == '\0' ? 0 : bad(err, word,
		    "running takes no argument");
	case READY_DELAY:
		return read_number(rest, READY_S_MAX, &r->number) ? 0 :
		    bad(err, word, "expected seconds, 1 to 3600, after delay:");
	case READY_PING:
		n = strlen(rest);
		return word[4] == '\0' || is_address(rest, n) ||
		    is_ipv6(rest, n) ? 0 : bad(err, word, "expected an address "
		    "after ping:");
	case READY_TCP:
		return parse_tcp(r, word, rest, err);
	case READY_XENSTORE:
		break;
	}
	return parse_xenstore(word, rest, err);
}

bool
ready_waits(const char *word)
{
	return word != NULL && strcmp(word, "running") != 0;
}

static void
put_time(char *out, size_t size, int s)
{
	if (s >= 120 && s % 60 == 0)
		snprintf(out, size, "%d min", s / 60);
	else
		snprintf(out, size, "%d s", s);
}

void
ready_text(char *out, size_t size, const char *word, int limit_s)
{
	struct ready r;
	char time[24];

	ready_parse(&r, word, NULL);
	put_time(time, sizeof time, r.kind == READY_DELAY ? r.number :
	    limit_s);
	if (r.kind == READY_DELAY)
		snprintf(out, size, "%s", time);
	else
		snprintf(out, size, "%s within %s", word, time);
}

/* --- Lines ---------------------------------------------------------------------- */

/* "UUID SECONDS WORD NAME": the name comes last, for it may have blanks. */
int
ready_put(struct buf *out, const struct ready_vm *vm)
{
	char uuid[UUID_STR] = "-";

	if (!uuid_is_nil(&vm->uuid))
		uuid_format(uuid, &vm->uuid);
	return buf_printf(out, "%s %d %s %s\n", uuid, vm->limit_s, vm->word,
	    vm->name);
}

/* The next word of a line that ends at `end`; NULL when it is longer than out
 * or there is none. */
static const char *
take_word(char *out, size_t size, const char *s, const char *end)
{
	size_t n = strcspn(s, " \n");

	if (n == 0 || n >= size || s + n >= end)
		return NULL;
	memcpy(out, s, n);
	out[n] = '\0';
	return s + n + 1;
}

static bool
is_clean(const char *name)
{
	char clean[READY_NAME_MAX + 1];
	size_t n = strlen(name);

	return n > 0 &&
	    utf8_clean(clean, sizeof clean, name, n) == n &&
	    strcmp(clean, name) == 0;
}

int
ready_get(struct ready_line *at, const char **text, struct err *err)
{
	const char *s = *text, *end = strchr(s, '\n');
	char uuid[UUID_STR], limit[8];
	struct ready r;

	if (*s == '\0')
		return 0;
	at->vm = (struct ready_vm){ .name = at->name, .word = at->word };
	if (end == NULL ||
	    (s = take_word(uuid, sizeof uuid, s, end)) == NULL ||
	    (s = take_word(limit, sizeof limit, s, end)) == NULL ||
	    (s = take_word(at->word, sizeof at->word, s, end)) == NULL ||
	    (strcmp(uuid, "-") != 0 && uuid_parse(&at->vm.uuid, uuid) != 0) ||
	    !read_number(limit, 2 * READY_S_MAX, &at->vm.limit_s) ||
	    (size_t)(end - s) > READY_NAME_MAX)
		return err_set(err, ERR_USAGE, "invalid readiness condition");
	memcpy(at->name, s, (size_t)(end - s));
	at->name[end - s] = '\0';
	if (!is_clean(at->name))
		return err_set(err, ERR_USAGE, "the VM to wait for has no "
		    "printable name");
	if (ready_parse(&r, at->word, err) != 0)
		return -1;
	*text = end + 1;
	return 1;
}

int
ready_longest(const char *text, struct err *err)
{
	struct ready_line line;
	int longest = 0, n = 0, rc;

	while ((rc = ready_get(&line, &text, err)) > 0 && ++n <= READY_VMS_MAX)
		if (line.vm.limit_s > longest)
			longest = line.vm.limit_s;
	if (rc < 0)
		return -1;
	return n > 0 && n <= READY_VMS_MAX ? longest : err_set(err, ERR_USAGE,
	    "the list of VMs to wait for is %s", n == 0 ? "empty" :
	    "too long for one host");
}
