/* Reads and writes the names of disks that are set aside. */
#include "core/model/asidename.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/base/utc.h"

#define DIGITS "0123456789"
#define NAME_CHARS                                                             \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "_.-"

enum { HASH_LENGTH = sizeof "_1a2b3c4d" - 1, TOKEN_LENGTH = 8 };

static const char *const words[ASIDE_CAUSES] = {
	[ASIDE_RESTORE] = "-replaced",
	[ASIDE_ROLLBACK] = "-undone",
	[ASIDE_REWIND] = "-rewound",
	[ASIDE_FAILOVER] = "-lost",
	[ASIDE_DIFFERENCE] = "-differed",
	[ASIDE_DELETE] = "-deleted",
	[ASIDE_REPLICA] = "-replica",
	[ASIDE_MOVE] = "-moved",
};

/* The length of VM in a label of that length; 0 if it has another form. */
static size_t
split_label(enum aside_cause *cause, const char *label, size_t n)
{
	while (n > 0 && strchr(DIGITS, label[n - 1]) != NULL)
		n--;
	for (*cause = 0; *cause < ASIDE_CAUSES; ++*cause) {
		size_t k = strlen(words[*cause]);

		if (n > k && strncmp(label + n - k, words[*cause], k) == 0)
			return n - k;
	}
	return 0;
}

/* A task that fails keeps its new volume as "replaced.TOKEN..NAME". That was
 * never a state of the VM. */
static bool
read_replaced(struct asidename *n, const char *name, size_t length)
{
	if (length == strlen("replaced.") + TOKEN_LENGTH ||
	    length >= sizeof n->label)
		return false;
	n->cause = ASIDE_RESTORE;
	memcpy(n->label, name, length);
	return true;
}

bool
asidename_read(struct asidename *n, const char *name)
{
	const char *label = str_after(name, "deleted."), *end;
	size_t length;

	if (label == NULL && !str_begins(name, "replaced."))
		return false;
	if ((end = strstr(strchr(name, '.') + 1, "..")) == NULL)
		return false;
	*n = (struct asidename){ .disk = end + 2 };
	if (label == NULL)
		return read_replaced(n, name, (size_t)(end - name));
	length = (size_t)(end - label);
	if (length > ASIDENAME_TIME && end[-ASIDENAME_TIME] == '.' &&
	    utc_parse_ms(end - ASIDENAME_TIME + 1) >= 0) {
		memcpy(n->time, end - ASIDENAME_TIME + 1, ASIDENAME_TIME - 1);
		length -= ASIDENAME_TIME;
	}
	if (length >= sizeof n->label ||
	    (n->vm_length = split_label(&n->cause, label, length)) == 0)
		return false;
	memcpy(n->label, label, length);
	/* Else it is a deleted VM whose name ends with one of the new words. */
	return n->time[0] != '\0' || n->cause == ASIDE_ROLLBACK ||
	    n->cause == ASIDE_FAILOVER || n->cause == ASIDE_MOVE;
}

/* Whether a label ends at that place of the text, and its TIME follows. */
static bool
has_time_at(const char *text, size_t at)
{
	enum aside_cause cause;

	return text[at] == '.' && utc_parse_ms(text + at + 1) >= 0 &&
	    split_label(&cause, text, at) > 0;
}

bool
asidename_same_but_for_time(const char *a, const char *b)
{
	size_t i = 0;

	while (a[i] == b[i] && a[i] != '\0')
		i +=
		    has_time_at(a, i) && has_time_at(b, i) ? ASIDENAME_TIME : 1;
	return a[i] == b[i];
}

/* The VM of a label: its name, of which `length` bytes are used. */
static void
put_vm(char out[ASIDENAME_VM + 1], const char *vm, size_t length)
{
	uint64_t hash;
	size_t n;

	snprintf(out, ASIDENAME_VM + 1, "%s", vm);
	for (char *s = out; *s != '\0'; s++)
		if (strchr(NAME_CHARS, *s) == NULL || str_begins(s, "..") ||
		    (s == out && *s == '.'))
			*s = '_';
	n = strlen(out);
	hash = hash_more(HASH_START, out, n);
	if (length < n && length > HASH_LENGTH)
		snprintf(out + length - HASH_LENGTH, HASH_LENGTH + 1,
		    "_%08" PRIx32, (uint32_t)(hash ^ hash >> 32));
}

bool
asidename_is_for(const struct asidename *n, const char *vm)
{
	char own[ASIDENAME_VM + 1];

	put_vm(own, vm, n->vm_length);
	return n->vm_length > 0 && strlen(own) == n->vm_length &&
	    strncmp(own, n->label, n->vm_length) == 0;
}

bool
asidename_is_deleted(const struct asidename *n)
{
	return n->cause == ASIDE_DELETE || n->cause == ASIDE_REPLICA;
}

bool
asidename_is_called(const struct asidename *n, const char *label)
{
	const char *rest = n->label + n->vm_length;
	size_t all = strlen(label), k = strlen(rest);
	char vm[ASIDENAME_VM + 1];

	if (all <= k || strcmp(label + all - k, rest) != 0)
		return strcmp(label, n->label) == 0;
	snprintf(vm, sizeof vm, "%.*s", (int)(all - k), label);
	return asidename_is_for(n, vm);
}

bool
asidename_is_volume(const char *name, const char *typed)
{
	const size_t folder = (size_t)(str_base_name(name) - name);
	struct asidename own;
	const char *label, *end;
	char cut[ASIDENAME_LABEL];

	if (strcmp(name, typed) == 0)
		return true;
	if (!asidename_read(&own, name + folder) || own.time[0] == '\0' ||
	    strncmp(name, typed, folder) != 0 ||
	    (label = str_after(typed + folder, "deleted.")) == NULL ||
	    (end = strstr(label, "..")) == NULL)
		return false;
	snprintf(cut, sizeof cut, "%.*s", (int)(end - label), label);
	return strcmp(end + 2, own.disk) == 0 &&
	    (asidename_is_called(&own, cut) ||
		(own.cause == ASIDE_DELETE && asidename_is_for(&own, cut)));
}

size_t
asidename_length(const char *name)
{
	size_t n = 0;

	for (; *name != '\0'; name++)
		n += *name == '-' ? 2 : 1;
	return n;
}

void
asidename_label(char out[ASIDENAME_LABEL], const char *vm, size_t room,
    enum aside_cause cause, unsigned number)
{
	char own[ASIDENAME_VM + 1];
	size_t length = ASIDENAME_VM;

	do
		put_vm(own, vm, length);
	while (asidename_length(own) > room && --length > HASH_LENGTH);
	snprintf(out, ASIDENAME_LABEL, "%s%s%.0u", own, words[cause],
	    number > 1 ? number : 0);
}

size_t
asidename_label_length(const char *name)
{
	const char *dot = strchr(name, '.');
	const char *end = dot != NULL ? strstr(dot + 1, "..") : NULL;
	struct asidename n;

	if (end == NULL)
		return 0;
	if (asidename_read(&n, name) && n.time[0] != '\0')
		end -= ASIDENAME_TIME;
	return (size_t)(end - dot) - 1;
}
