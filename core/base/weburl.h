#ifndef CORE_WEBURL_H
#define CORE_WEBURL_H

#include <stdbool.h>

/* What may be shown of a URL whose login, path or query is a password. */

enum { WEBURL_SITE = 272 };

/* Its host and port. Returns out. */
const char *weburl_site(char out[WEBURL_SITE], const char *url);
/* The text with each secret URL cut to "SCHEME://SITE/..."; to be freed. Every
 * http or https URL is secret, and any other that has a password. NULL gives
 * NULL. */
char *weburl_mask(const char *text);
/* False for NULL. */
bool weburl_is_masked(const char *url);
/* Replaces an allocated text with that. Returns whether it had a secret. */
bool weburl_hide(char **text);

#endif
