#ifndef BACKENDS_FENCE_PLUG_DIGEST_H
#define BACKENDS_FENCE_PLUG_DIGEST_H

#include <stdbool.h>

#include "core/base/buf.h"

/* A Shelly's login: RFC 7616, with SHA-256 and qop=auth. */

enum { PLUG_DIGEST_WORD = 256 };

struct plug_digest {
	char realm[PLUG_DIGEST_WORD],
	    nonce[PLUG_DIGEST_WORD]; /* "": none yet */
	unsigned uses;               /* of that nonce */
};

/* Takes the challenge from an answer's headers. False if they have none. */
bool plug_digest_take(struct plug_digest *d, const char *headers);
/* Appends the value of the header Authorization for a GET of that path. */
void plug_digest_put(struct buf *out, struct plug_digest *d, const char *user,
    const char *password, const char *path);

#endif
