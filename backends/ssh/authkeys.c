/* Reads public keys as sshd does, but refuses a line that sshd would skip:
 *
 *   ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ+jv3NY... ann@laptop
 *   from="192.0.2.0/24",no-pty ssh-rsa AAAAB3NzaC1yc2EAAAADAQAB... backup
 */
#include "backends/ssh/authkeys.h"

#include <string.h>

#include "backends/ssh/sshkey.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/usertext.h"
#include "core/base/utf8.h"

#define BLANKS " \t"

enum { TYPE_MAX = 100 };

/* Skips one option of OpenSSH's auth-options.c; NULL if there is none. */
static const char *
skip_option(const char *s)
{
	static const char *const flags[] = { "restrict", "cert-authority",
		"port-forwarding", "agent-forwarding", "x11-forwarding",
		"touch-required", "verify-required", "pty", "user-rc" };
	static const char *const texts[] = { "command=\"", "principals=\"",
		"from=\"", "expiry-time=\"", "environment=\"", "permitopen=\"",
		"permitlisten=\"", "tunnel=\"" };
	const char *flag = s + (str_begins_in_any_case(s, "no-") ? 3 : 0);

	for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
		if (str_begins_in_any_case(flag, flags[i]))
			return flag + strlen(flags[i]);
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		if (!str_begins_in_any_case(s, texts[i]))
			continue;
		for (s += strlen(texts[i]); *s != '\0' && *s != '"'; s++)
			s += str_begins(s, "\\\"");
		return *s == '"' ? s + 1 : NULL;
	}
	return NULL;
}

/* Where the key begins: after the options, if those are valid. */
static const char *
skip_options(const char *line)
{
	const char *s = skip_option(line);

	while (s != NULL && *s == ',')
		s = skip_option(s + 1);
	return s != NULL && strspn(s, BLANKS) > 0 ? s + strspn(s, BLANKS) :
						    line;
}

/* A key that was cut short ends inside one of its fields. */
static bool
is_whole(const char *type, const char *base64, size_t n)
{
	struct sshkey_reader rest = { NULL, 0 }, field;
	uint8_t *blob = sshkey_base64_decode(base64, n, &rest.n);
	bool whole = blob != NULL && n > 0 && n % 4 == 0;
	char inner[TYPE_MAX];

	rest.p = blob;
	if (whole && rest.n >= sizeof(uint32_t))
		whole = sshkey_type(blob, rest.n, inner, sizeof inner) == 0 &&
		    str_same(inner, type);
	while (whole && rest.n >= sizeof(uint32_t))
		whole = sshkey_get_string(&rest, &field) == 0;
	x_free(blob);
	return whole;
}

/* Why sshd would not take the line; or NULL. */
static const char *
objection(struct arena *a, const char *line)
{
	const char *key = skip_options(line);
	const char *type = arena_strndup(a, key, strcspn(key, BLANKS));
	const char *data =
	    key + strlen(type) + strspn(key + strlen(type), BLANKS);
	const size_t n = strcspn(data, BLANKS);

	if (globs_match("*[!a-z0-9@.-]*", type) ||
	    !globs_match("ssh-* ecdsa-* sk-*", type))
		return "has no public SSH key; expected [OPTIONS] TYPE KEY "
		       "[COMMENT] on one line, with plain blanks, or a # "
		       "before a comment";
	if (strstr(type, "-cert-") != NULL)
		return "has a certificate; expected the public key itself";
	if (!is_whole(type, data, n))
		return "has a damaged or incomplete key; each key must be on "
		       "one line";
	if (strstr(data + n, " AAAA") != NULL ||
	    strstr(data + n, "\tAAAA") != NULL)
		return "has two keys; put each on its own line";
	return NULL;
}

/* -1 if the text is a key in another format. */
static int
check_format(const char *path, const char *text, struct err *err)
{
	if (strstr(text, "---- BEGIN SSH2 PUBLIC KEY") != NULL)
		return err_set(err, ERR_FAILED,
		    "%.150s has a key in PuTTYgen's format; convert it with: "
		    "ssh-keygen -i -f '%.150s' >key.pub",
		    path, path);
	if (strstr(text, "PuTTY-User-Key-File") != NULL)
		return err_set(err, ERR_FAILED,
		    "%.150s is a private key of PuTTY; get its public key "
		    "with: puttygen -L '%.150s' >key.pub",
		    path, path);
	if (strstr(text, "PRIVATE KEY-----") != NULL)
		return err_set(err, ERR_FAILED,
		    "%.300s holds a private key, which is no public SSH key; "
		    "give its .pub file",
		    path);
	return 0;
}

const char *
authkeys_parse(struct arena *a, const char *path, const char *text,
    struct err *err)
{
	/* utf8_clean may turn one byte into three. */
	const size_t size = 3 * strlen(text) + 2;
	char *keys = arena_alloc(a, size), *rest = arena_strdup(a, text), *line;
	size_t used = 0;

	if (check_format(path, text, err) != 0)
		return NULL;
	for (size_t n = 1; (line = usertext_next_line(&rest)) != NULL; n++) {
		const char *why;

		if (*line == '\0' || *line == '#')
			continue;
		if ((why = objection(a, line)) != NULL) {
			err_set(err, ERR_FAILED, "%.200s: line %zu %s", path, n,
			    why);
			return NULL;
		}
		for (char *tab = line; (tab = strchr(tab, '\t')) != NULL;)
			*tab = ' ';
		used +=
		    utf8_clean(keys + used, size - used, line, strlen(line));
		keys[used++] = '\n';
	}
	if (used > 0)
		return keys;
	err_set(err, ERR_FAILED, "%.300s holds no public SSH key", path);
	return NULL;
}
