#ifndef CORE_WEBURL_H
#define CORE_WEBURL_H

/* What may be shown of a URL whose login, path or query is a password. */

enum { WEBURL_SITE = 272 };

/* Its host and port. Returns out. */
const char *weburl_site(char out[WEBURL_SITE], const char *url);
/* The text with each http or https URL cut to "https://SITE/..."; to be freed.
 * A URL ends at white space or a double quote. NULL gives NULL. */
char *weburl_mask(const char *text);

#endif
