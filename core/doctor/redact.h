#ifndef CORE_REDACT_H
#define CORE_REDACT_H

#include "core/base/buf.h"
#include "core/config/conf.h"

/* The texts that a bug report must not contain. Starts zeroed. */
struct redact {
	char **v;
	size_t n, cap;
};

void redact_free(struct redact *r);

/* Learns the secret settings, and what their files hold. `read` appends a
 * file's text, or nothing if that cannot be read. */
void redact_learn(struct redact *r, const struct conf *conf,
    void (*read)(struct buf *out, const char *path));

/* Appends the text as clean lines, without those secrets and without the paths
 * and logins of URLs. */
void
redact_known(struct buf *out, const struct redact *r, const char *p, size_t n);
/* The same for the output of other programs. It also drops each line that may
 * assign a secret. */
void
redact_output(struct buf *out, const struct redact *r, const char *p, size_t n);
/* Whether a value has a secret in it, such as "user=a password=b". A file's
 * path has none. */
bool redact_has_secret(const char *value);

#endif
