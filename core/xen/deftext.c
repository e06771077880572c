/* The texts of definitions: making one from what is known, and taking the
 * passwords out of one that leaves the house. */
#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "core/xen/defs.h"
#include "core/xen/xledit.h"

/* --- Composing ------------------------------------------------------------ */

static int
put_disks(struct buf *out, const struct def *d)
{
	int rc = d->ndisks > 0 ? buf_puts(out, "disk = [\n") : 0;

	for (size_t i = 0; rc == 0 && i < d->ndisks; i++)
		rc = buf_printf(out, "\t'%s,raw,%s,%s',\n",
		    d->disks[i].target != NULL ? d->disks[i].target : "",
		    d->disks[i].vdev, d->disks[i].readonly ? "ro" : "rw");
	return rc != 0 || d->ndisks == 0 ? rc : buf_puts(out, "]\n");
}

static int
put_nics(struct buf *out, const struct def *d)
{
	int rc = d->nnics > 0 ? buf_puts(out, "vif = [") : 0;

	for (size_t i = 0; rc == 0 && i < d->nnics; i++) {
		const struct obs_nic *n = &d->nics[i];
		const char *parts[] = { n->mac, n->bridge, n->ip };
		static const char *const keys[] = { "mac", "bridge", "ip" };
		const char *comma = "";

		rc = buf_puts(out, i > 0 ? ", '" : " '");
		for (size_t k = 0; rc == 0 && k < 3; k++) {
			if (parts[k] == NULL)
				continue;
			rc = buf_printf(out, "%s%s=%s", comma, keys[k],
			    parts[k]);
			comma = ",";
		}
		if (rc == 0)
			rc = buf_puts(out, "'");
	}
	return rc != 0 || d->nnics == 0 ? rc : buf_puts(out, " ]\n");
}

int
def_compose(struct buf *out, const struct def *d)
{
	static const char *const types[] = { [VM_TYPE_PV] = "pv",
		[VM_TYPE_PVH] = "pvh", [VM_TYPE_HVM] = "hvm" };
	char uuid[UUID_STR];
	int rc = buf_puts(out, "name = ");

	rc |= xledit_quote(out, d->name);
	rc |= buf_puts(out, "\n");
	if (!uuid_is_nil(&d->uuid)) {
		uuid_format(uuid, &d->uuid);
		rc |= buf_printf(out, "uuid = \"%s\"\n", uuid);
	}
	if (d->type != VM_TYPE_UNKNOWN)
		rc |= buf_printf(out, "type = \"%s\"\n", types[d->type]);
	if (d->mem_kb > 0)
		rc |= buf_printf(out, "memory = %" PRId64 "\n",
		    d->mem_kb / 1024);
	if (d->maxmem_kb > d->mem_kb)
		rc |= buf_printf(out, "maxmem = %" PRId64 "\n",
		    d->maxmem_kb / 1024);
	if (d->vcpus > 0)
		rc |= buf_printf(out, "vcpus = %" PRId32 "\n", d->vcpus);
	if (d->vcpus_max > d->vcpus)
		rc |= buf_printf(out, "maxvcpus = %" PRId32 "\n",
		    d->vcpus_max);
	if (d->returns)
		rc |= buf_puts(out, "on_poweroff = \"restart\"\n");
	rc |= put_disks(out, d);
	rc |= put_nics(out, d);
	return rc != 0 ? -1 : 0;
}

/* --- Passwords ------------------------------------------------------------ */

/* How many bytes at s are the name of a password. */
static size_t
secret(const char *s, size_t n)
{
	static const char *const keys[] = { "vncpasswd", "spicepasswd",
		"vncpassword" };
	size_t most = 0;

	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		size_t len = strlen(keys[i]);

		if (len > most && len <= n && strncasecmp(s, keys[i], len) == 0)
			most = len;
	}
	return most;
}

/* Where the value begins that is set after s, or n. */
static size_t
value_after(const char *s, size_t at, size_t n)
{
	while (at < n && (s[at] == ' ' || s[at] == '\t' || s[at] == '+'))
		at++;
	if (at == n || s[at] != '=')
		return n;
	at++;
	while (at < n && (s[at] == ' ' || s[at] == '\t'))
		at++;
	return at;
}

static bool
is_quote(char c)
{
	return c == '"' || c == '\'';
}

/* Where the string ends whose opening quotes begin at `at`. */
static size_t
string_end(const char *s, size_t at, size_t n)
{
	char quote = s[at];
	size_t quotes = n - at >= 3 && s[at + 1] == quote &&
	    s[at + 2] == quote ? 3 : 1;

	for (at += quotes; at < n; at++) {
		if (quotes == 1 && (s[at] == quote || s[at] == '\n'))
			break;
		if (quotes == 3 && n - at >= 3 && s[at] == quote &&
		    s[at + 1] == quote && s[at + 2] == quote)
			break;
		if (s[at] == '\\' && at + 1 < n && s[at + 1] != '\n')
			at++;
	}
	if (at < n && s[at] == quote)
		at += quotes;
	return at < n ? at : n;
}

/* The first byte after the strings at `at`, several of which are one. */
static size_t
strings_end(const char *s, size_t at, size_t n)
{
	for (;;) {
		size_t next = string_end(s, at, n);

		at = next;
		while (next < n && (s[next] == ' ' || s[next] == '\t'))
			next++;
		if (next == n || !is_quote(s[next]))
			return at;
		at = next;
	}
}

/* A search for the passwords of a text. */
struct search {
	const char *s;
	size_t n;
	char within;     /* a string's quote, '#' in a comment, or '\0' */
	size_t from, to; /* the last one; the search goes on at `to` */
	bool is_quoted;
};

static bool
is_escape(const struct search *x, size_t at)
{
	return is_quote(x->within) && x->s[at] == '\\' && at + 1 < x->n &&
	    (x->s[at + 1] == '\\' || is_quote(x->s[at + 1]));
}

/* In a list's string, xl ends a password only at a comma. */
static bool
ends_bare_value(const struct search *x, char c)
{
	if (x->within == '\0')
		return strchr(",;'\"#]\n", c) != NULL;
	return c == ',' || c == '\n' || (is_quote(c) && c == x->within);
}

static void
take_value(struct search *x)
{
	x->is_quoted = !is_quote(x->within) && is_quote(x->s[x->from]);
	x->to = x->is_quoted ? strings_end(x->s, x->from, x->n) : x->from;
	while (!x->is_quoted && x->to < x->n && !ends_bare_value(x, x->s[x->to]))
		x->to += is_escape(x, x->to) ? 2 : 1;
}

static bool
next_password(struct search *x)
{
	for (size_t i = x->to; i < x->n; i += is_escape(x, i) ? 2 : 1) {
		const size_t key = secret(x->s + i, x->n - i);
		const char c = x->s[i];

		if (key > 0 &&
		    (x->from = value_after(x->s, i + key, x->n)) < x->n) {
			take_value(x);
			return true;
		}
		if (c == '\n' || (is_quote(c) && c == x->within))
			x->within = '\0';
		else if (x->within == '\0' && (is_quote(c) || c == '#'))
			x->within = c;
	}
	return false;
}

static const char *
mask_of(const struct search *x)
{
	return x->is_quoted ? "\"***\"" : "***";
}

int
def_redact(struct buf *out, const char *text, size_t len)
{
	struct search x = { .s = text, .n = len };
	size_t done = 0;

	for (; next_password(&x); done = x.to) {
		buf_add(out, text + done, x.from - done);
		buf_puts(out, mask_of(&x));
	}
	return buf_add(out, text + done, len - done);
}

/* Comments do not count. */
bool
def_is_redacted(const char *text)
{
	struct search x = { .s = text, .n = strlen(text) };

	while (next_password(&x))
		if (x.within != '#' && x.to - x.from == strlen(mask_of(&x)) &&
		    memcmp(text + x.from, mask_of(&x), x.to - x.from) == 0)
			return true;
	return false;
}

int
def_check_unredacted(const char *text, struct err *err)
{
	if (!def_is_redacted(text))
		return 0;
	return err_set(err, ERR_REFUSED, "the definition has a masked "
	    "password. Use a login that can read its file, or that may run "
	    "sudo sh");
}
