/* Masks the URLs of webhooks and heartbeats. */
#include "core/base/weburl.h"

#include <stdio.h>
#include <string.h>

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

/* Returns the URL's length, without the quoting that follows it. */
static size_t
put_masked(struct buf *out, const char *text)
{
	size_t n = strcspn(text, " \t\r\n\"");
	char site[WEBURL_SITE], *url;

	while (text[n - 1] == '\'' || text[n - 1] == '\\')
		n--;
	url = x_strndup(text, n);
	buf_printf(out, "%.*s://%s/...", (int)strcspn(url, ":"), url,
	    weburl_site(site, url));
	x_free(url);
	return n;
}

char *
weburl_mask(const char *text)
{
	struct buf out = BUF_INIT(BUF_UNLIMITED);

	if (text == NULL)
		return NULL;
	buf_puts(&out, "");
	while (*text != '\0') {
		if (str_begins(text, "http://") || str_begins(text, "https://"))
			text += put_masked(&out, text);
		else
			buf_add(&out, text++, 1);
	}
	return out.p;
}
