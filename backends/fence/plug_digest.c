/* Answers a Shelly's challenge. curl would ask for a new nonce with each
 * request, and firmware 2.0 has only 32, which last an hour. A challenge is:
 *
 *   WWW-Authenticate: Digest qop="auth", realm="shellypro4pm-f008d1d8b8b8",
 *       nonce="60dc59c6", algorithm=SHA-256
 */
#include "backends/fence/plug_digest.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

#include "backends/step/digest.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "core/base/str.h"

/* False unless the value is printable, and needs no escape. */
static bool
take_value(char out[PLUG_DIGEST_WORD], const char *challenge, const char *key)
{
	const char *at = strstr(challenge, key);
	size_t n = 0;

	if (at == NULL)
		return false;
	for (at += strlen(key); at[n] != '"'; n++)
		if (at[n] < ' ' || at[n] > '~' || at[n] == '\\' ||
		    n + 1 == PLUG_DIGEST_WORD)
			return false;
	snprintf(out, PLUG_DIGEST_WORD, "%.*s", (int)n, at);
	return n > 0;
}

bool
plug_digest_take(struct plug_digest *d, const char *headers)
{
	for (; *headers != '\0'; headers = str_next_line(headers)) {
		struct plug_digest fresh = { .uses = 0 };

		if (str_begins_in_any_case(headers, "WWW-Authenticate:") &&
		    take_value(fresh.realm, headers, "realm=\"") &&
		    take_value(fresh.nonce, headers, "nonce=\"")) {
			*d = fresh;
			return true;
		}
	}
	return false;
}

/* Frees the text. */
static const char *
hash_of(char hex[CHECKSUM_HEX], char *text)
{
	digest_sha256(hex, text, strlen(text));
	x_free(text);
	return hex;
}

void
plug_digest_put(struct buf *out, struct plug_digest *d, const char *user,
    const char *password, const char *path)
{
	char login[CHECKSUM_HEX], request[CHECKSUM_HEX], response[CHECKSUM_HEX];
	uint64_t own;

	/* A fence must not wait for entropy. */
	if (getrandom(&own, sizeof own, GRND_NONBLOCK) != (ssize_t)sizeof own)
		own = (uint64_t)tool_now_ms();
	d->uses++;
	hash_of(login, x_asprintf("%s:%s:%s", user, d->realm, password));
	hash_of(request, x_asprintf("GET:%s", path));
	hash_of(response,
	    x_asprintf("%s:%s:%08x:%016" PRIx64 ":auth:%s", login, d->nonce,
		d->uses, own, request));
	buf_printf(out,
	    "Digest username=\"%s\", realm=\"%s\", nonce=\"%s\", uri=\"%s\", "
	    "cnonce=\"%016" PRIx64 "\", nc=%08x, qop=auth, response=\"%s\", "
	    "algorithm=SHA-256",
	    user, d->realm, d->nonce, path, own, d->uses, response);
}
