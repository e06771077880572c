/* Masks the secrets in URLs. */
#include "core/base/weburl.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/str.h"

const char *
weburl_site(char out[WEBURL_SITE], const char *url)
{
	const char *scheme_end = strstr(url, "://");
	const char *start =
	    scheme_end != NULL ? scheme_end + strlen("://") : url;
	const char *end = start + strcspn(start, "/?#");

	for (const char *p = start; p < end; p++)
		if (*p == '@')
			start = p + 1;
	snprintf(out, WEBURL_SITE, "%.*s", (int)(end - start), start);
	return out;
}

/* The URL's length up to one of `ends` that has no backslash before it. */
static size_t
length_of(const char *s, const char *ends)
{
	size_t n = 0;

	while (strchr(ends, s[n]) == NULL)
		n += s[n] == '\\' && (s[n + 1] == '"' || s[n + 1] == '\\') ? 2 :
									     1;
	while (n > 0 && strchr("'\"\\", s[n - 1]) != NULL)
		n--;
	return n;
}

/* Whether the site ends within a password, which then has a slash or the like.
 */
static bool
has_odd_port(const char *url)
{
	char site[WEBURL_SITE];
	const char *port = strrchr(weburl_site(site, url), ':');

	return port != NULL && site[0] != '[' &&
	    port[strspn(port, ":0123456789")] != '\0';
}

/* Returns the URL from its host on, if it has a password; else NULL. It cuts a
 * password off the query. The login ends before any of `ends`. */
static const char *
skip_password(char *url, const char *ends)
{
	char *parameter = strstr(url + strcspn(url, "?"), "password=");
	size_t login;

	if (parameter != NULL)
		*parameter = '\0';
	for (login = strcspn(url, ends); login > 0 && url[login - 1] != '@';)
		login--;
	return parameter != NULL || memchr(url, ':', login) != NULL ?
	    url + login :
	    NULL;
}

/* Appends the text up to the end of the URL with that "://". Returns the rest.
 */
static const char *
put_masked(struct buf *out, const char *text, const char *colon)
{
	bool is_web = str_follows(text, colon, "http") ||
	    str_follows(text, colon, "https");
	bool is_libpq = str_follows(text, colon, "postgres") ||
	    str_follows(text, colon, "postgresql");
	const char *start = colon + strlen("://"), *host;
	bool is_quoted = str_follows(text, colon, "\"postgres") ||
	    str_follows(text, colon, "\"postgresql");
	/* libpq also takes blanks and quotes in a password. */
	size_t n = length_of(start,
	    !is_libpq     ? " \t\r\n\"" :
		is_quoted ? "\n\"" :
			    "\n");
	char site[WEBURL_SITE], *url = x_strndup(start, n);

	host = skip_password(url, is_libpq || has_odd_port(url) ? "" : "/?#");
	buf_add(out, text, (size_t)(start - text));
	if ((host != NULL || is_web) && n > 0) {
		if (host == NULL)
			host = url;
		url[(size_t)(host - url) + strcspn(host, "/")] = '\0';
		buf_printf(out, "%s/...", weburl_site(site, host));
	} else {
		n = strcspn(url, " "); /* another URL may follow */
		buf_add(out, url, n);
	}
	x_free(url);
	return start + n;
}

char *
weburl_mask(const char *text)
{
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	const char *colon;

	if (text == NULL)
		return NULL;
	while ((colon = strstr(text, "://")) != NULL)
		text = put_masked(&out, text, colon);
	buf_puts(&out, text);
	return out.p;
}

bool
weburl_is_masked(const char *url)
{
	return url != NULL && str_same(strrchr(url, '/'), "/...");
}

bool
weburl_hide(char **text)
{
	char *masked = weburl_mask(*text);
	bool differs = !str_same(masked, *text);

	x_free(*text);
	*text = masked;
	return differs;
}
