/* The request that each kind of webhook expects. Every JSON body has all the
 * facts, so a program whose URL only resembles a service's still finds them. */
#include "core/monitor/webhook.h"

#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/monitor/notify_text.h"

struct post {
	const char *subject, *message;
	bool is_urgent;
};

struct receiver {
	const char *name;
	const char *urls; /* patterns */
	struct notify_style style;
	const char *key; /* the JSON member for the message; NULL: no JSON */
	const char *members; /* further ones, which are constant */
	const char *query;   /* is added to the URL; or NULL */
	void (*put_members)(struct buf *json, const struct post *p);
};

/* The same escapes serve JSON and curl's configuration. */
static void
put_quoted(struct buf *out, const char *s, size_t n)
{
	buf_puts(out, "\"");
	for (size_t i = 0; i < n; i++) {
		if (s[i] == '\n')
			buf_puts(out, "\\n");
		else if (s[i] == '"' || s[i] == '\\')
			buf_printf(out, "\\%c", s[i]);
		else
			buf_add(out, (unsigned char)s[i] < ' ' ? " " : &s[i],
			    1);
	}
	buf_puts(out, "\"");
}

static void
put_member(struct buf *json, const char *key, const char *value)
{
	buf_printf(json, "%s\"%s\": ", json->len > 0 ? ", " : "{", key);
	put_quoted(json, value, strlen(value));
}

static void
put_option(struct buf *out, const char *name, const char *value)
{
	buf_printf(out, "%s = ", name);
	put_quoted(out, value, strlen(value));
	buf_puts(out, "\n");
}

/* --- The services --- */

static void
put_title(struct buf *json, const struct post *p)
{
	put_member(json, "title", p->subject);
}

static void
put_gotify(struct buf *json, const struct post *p)
{
	put_title(json, p);
	buf_printf(json, ", \"priority\": %d", p->is_urgent ? 8 : 5);
}

/* An Adaptive Card with a block for each line. Unlike a TextBlock, a TextRun is
 * not Markdown. Teams takes 28 KB, so the last lines may have to share one. */
static void
put_teams(struct buf *json, const struct post *p)
{
	enum { BLOCKS_MAX = 100 };
	const char *s = p->message;

	buf_puts(json,
	    ", \"type\": \"message\", \"attachments\": [{\"contentType\": "
	    "\"application/vnd.microsoft.card.adaptive\", "
	    "\"contentUrl\": null, \"content\": {\"$schema\": "
	    "\"http://adaptivecards.io/schemas/adaptive-card.json\", "
	    "\"type\": \"AdaptiveCard\", \"version\": \"1.2\", \"body\": [");
	for (int block = 1; *s != '\0'; block++) {
		size_t n = block < BLOCKS_MAX ? strcspn(s, "\n") : strlen(s);

		buf_printf(json,
		    "%s{\"type\": \"RichTextBlock\", \"inlines\": "
		    "[{\"type\": \"TextRun\", \"text\": ",
		    block > 1 ? ", " : "");
		put_quoted(json, s, n);
		buf_puts(json,
		    block > 1 ? "}]}" : ", \"weight\": \"Bolder\"}]}");
		s += n + strspn(s + n, "\n");
	}
	buf_puts(json, "]}}]");
}

/* The first is the default; ntfy's templates need it too. Without wait=true,
 * Discord also accepts a message that it does not save. */
/* clang-format off */
static const struct receiver receivers[] = {
	{ "JSON", "*[?&]tpl=* *[?&]template=*",
	    { 8000, 0, false }, "message", .put_members = put_title },
	{ "Slack", "*://hooks.slack.com/services/*",
	    { 4000, MARKUP_ENTITIES, true }, "text", .members = "\"mrkdwn\": false" },
	{ "Mattermost", "*/hooks/??????????????????????????",
	    { 8000, MARKUP_ENTITIES | MARKUP_MARKDOWN | MARKUP_MENTIONS, true },
	    .key = "text" },
	{ "Discord as Slack", "*/api*/webhooks/[0-9]*/*/slack */api*/webhooks/[0-9]*/*/slack[?]*",
	    { 2000, MARKUP_ENTITIES | MARKUP_MENTIONS, true }, .key = "text" },
	{ "Discord", "*/api*/webhooks/[0-9]*/*",
	    { 2000, MARKUP_MARKDOWN, true }, "content",
	    "\"allowed_mentions\": {\"parse\": []}", .query = "wait=true" },
	{ "Teams", "*/workflows/*/triggers/manual/paths/invoke*",
	    { 4000, 0, true }, "message", .put_members = put_teams },
	{ "Gotify", "*/message[?]token=*",
	    { 8000, 0, false }, "message", .put_members = put_gotify },
	{ "Telegram", "*/bot*/sendMessage[?]*",
	    { 4000, 0, true }, .key = "text" },
	{ "ntfy", "*://ntfy.* *://*@ntfy.*",
	    { 4000, 0, false }, .key = NULL },
	{ .name = NULL },
};
/* clang-format on */

static const struct receiver *
receiver_of(const char *url)
{
	const char *mark = strrchr(url, '#');
	const struct receiver *r;

	for (r = receivers; mark != NULL && r->name != NULL; r++)
		if (strcasecmp(mark + 1, r->name) == 0)
			return r;
	for (r = receivers; r->name != NULL; r++)
		if (globs_match(r->urls, url))
			return r;
	return receivers;
}

const char *
webhook_service(const char *url)
{
	const struct receiver *r = receiver_of(url);

	return r != receivers ? r->name : NULL;
}

/* --- Requests --- */

static void
put_url(struct buf *out, const char *url, const char *query)
{
	struct buf whole = BUF_INIT(BUF_UNLIMITED);

	buf_add(&whole, url, strcspn(url, "#"));
	if (query != NULL && strstr(whole.p, query) == NULL)
		buf_printf(&whole, "%c%s",
		    strchr(whole.p, '?') != NULL ? '&' : '?', query);
	put_option(out, "url", whole.p);
	buf_free(&whole);
}

void
webhook_put_get(struct buf *out, const char *url)
{
	put_url(out, url, NULL);
}

/* As ntfy takes it at a topic's URL. */
static void
put_plain(struct buf *out, const struct post *p)
{
	char *title = x_asprintf("Title: %s", p->subject);

	put_option(out, "header", "Content-Type: text/plain; charset=utf-8");
	put_option(out, "header", title);
	if (p->is_urgent)
		put_option(out, "header", "Priority: high");
	put_option(out, "data-raw", p->message);
	x_free(title);
}

static void
put_json(struct buf *out, const struct receiver *r, const struct post *p,
    const struct notify_fact *facts)
{
	struct buf json = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < NOTIFY_FACTS; i++)
		if (strcmp(facts[i].name, r->key) != 0)
			put_member(&json, facts[i].name, facts[i].value);
	put_member(&json, r->key, p->message);
	if (r->members != NULL)
		buf_printf(&json, ", %s", r->members);
	if (r->put_members != NULL)
		r->put_members(&json, p);
	buf_puts(&json, "}");
	put_option(out, "header", "Content-Type: application/json");
	put_option(out, "data-raw", json.p);
	buf_free(&json);
}

void
webhook_put_post(struct buf *out, const char *url, const struct notification *n)
{
	const struct receiver *r = receiver_of(url);
	struct notify_fact facts[NOTIFY_FACTS];
	struct arena mem = { NULL };
	struct post p;

	notify_text_facts(facts, &mem, n);
	p.subject = notify_text_subject(&mem, n);
	p.message = notify_text_message(&mem, n, r->style);
	p.is_urgent = str_same(n->event, "alarm") &&
	    (n->urgency >= URGENCY_STAND_BY ||
		(n->urgency == URGENCY_NONE && str_same(n->level, "alarm")));
	put_url(out, url, r->query);
	if (r->key != NULL)
		put_json(out, r, &p, facts);
	else
		put_plain(out, &p);
	arena_free(&mem);
}
