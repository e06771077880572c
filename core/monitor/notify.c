/* Notifications as commands. The facts are only ever data in them. */
#include "core/monitor/notify.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/base/buf.h"
#include "core/base/hash.h"
#include "core/config/conf_schema.h"

enum { FACTS = 10 };

extern const char smtp_sh[];

struct fact {
	const char *name, *value;
};

/* The same escapes serve JSON and curl's configuration. */
static void
put_quoted(struct buf *out, const char *s)
{
	buf_puts(out, "\"");
	for (; *s != '\0'; s++)
		buf_printf(out, "%s%c", *s == '"' || *s == '\\' ? "\\" : "",
		    (unsigned char)*s < ' ' ? ' ' : *s);
	buf_puts(out, "\"");
}

/* RFC 2047, for all that is not plain ASCII. */
static void
put_subject(struct buf *out, const char *s)
{
	enum { WORD_BYTES = 14 };
	bool plain = strstr(s, "=?") == NULL;

	for (const char *p = s; *p != '\0'; p++)
		plain &= *p >= ' ' && *p <= '~';
	if (plain)
		buf_printf(out, " %s\n", s);
	while (!plain && *s != '\0') {
		buf_puts(out, " =?UTF-8?Q?");
		for (int n = 0;
		     *s != '\0' && (n < WORD_BYTES || (*s & 0xc0) == 0x80); n++)
			buf_printf(out, "=%02X", (unsigned char)*s++);
		buf_puts(out, "?=\n");
	}
}

static const char *
sender_of(struct arena *mem, const struct conf_reaction *r)
{
	const char *first = r->to + strspn(r->to, ", ");

	if (r->from != NULL)
		return r->from;
	if (r->user != NULL && strchr(r->user, '@') != NULL)
		return r->user;
	return arena_strndup(mem, first, strcspn(first, ", "));
}

/* RFC 5322, 3.3, whatever the locale. */
static void
put_date(struct buf *out, const struct tm *tm)
{
	static const char *const months[] = { "Jan", "Feb", "Mar", "Apr", "May",
		"Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec" };

	buf_printf(out, "Date: %d %s %d %02d:%02d:%02d +0000\n", tm->tm_mday,
	    months[tm->tm_mon], tm->tm_year + 1900, tm->tm_hour, tm->tm_min,
	    tm->tm_sec);
}

/* With the headers that sendmail would add. Every try has the same ID. */
static void
use_smtp(struct checkrun *e, struct buf *in, const struct conf_reaction *r,
    const struct fact *facts, const struct tm *tm)
{
	const char *sender = sender_of(&e->mem, r);
	uint64_t id = hash_more(HASH_START, r->to, strlen(r->to));

	checkrun_add(e,
	    (const char *const[]){ "sh", "-c", smtp_sh, "smtp", r->smtp,
		r->user != NULL ? r->user : "", sender, r->to, NULL });
	/* One closed mailbox must not silence the others, but a test reports
	 * it. */
	if (strcmp(e->about.text, "test") != 0)
		checkrun_add(e,
		    (const char *const[]){ "--mail-rcpt-allowfails", NULL });
	e->secret_file = arena_strdup(&e->mem, r->password_file);
	e->receipt = "SMTP status 2";
	for (size_t i = 0; i < FACTS; i++)
		id = hash_more(id, facts[i].value, strlen(facts[i].value) + 1);
	put_date(in, tm);
	buf_printf(in, "From: %s\nMessage-ID: <%016" PRIx64 ".%s>\n", sender,
	    id, sender);
}

static void
use_sendmail(struct checkrun *e, struct buf *in, const struct conf_reaction *r)
{
	checkrun_add(e,
	    (const char *const[]){ "sh", "-c",
		"PATH=$PATH:/usr/sbin; exec sendmail -oi -t", NULL });
	if (r->from != NULL)
		buf_printf(in, "From: %s\n", r->from);
}

static void
make_mail(struct checkrun *e, struct buf *in, const struct conf_reaction *r,
    const struct fact *facts, const struct tm *tm)
{
	if (r->smtp != NULL)
		use_smtp(e, in, r, facts, tm);
	else
		use_sendmail(e, in, r);
	buf_printf(in, "To: %s\nSubject:", r->to);
	put_subject(in, facts[0].value);
	buf_puts(in,
	    "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
	    "Content-Type: text/plain; charset=UTF-8\n"
	    "Content-Transfer-Encoding: 8bit\n\n");
	for (size_t i = 0; i < FACTS; i++)
		if (facts[i].value[0] != '\0')
			buf_printf(in, "%s: %s\n", facts[i].name,
			    facts[i].value);
}

/* The URL often holds a token, so it stays out of the process list. curl -f
 * takes a redirect for success, so the status is checked too. */
static void
make_request(struct checkrun *e, struct buf *in, const char *url)
{
	checkrun_add(e,
	    (const char *const[]){ "curl", "-q", "-fsSg", "-o", "/dev/null",
		"--max-time", "20", "-w", "%{stderr}HTTP status %{http_code}",
		"-K", "-", NULL });
	e->receipt = "HTTP status 2";
	buf_puts(in, "url = ");
	put_quoted(in, url);
	buf_puts(in, "\n");
}

static void
make_webhook(struct checkrun *e, struct buf *in, const char *url,
    const struct fact *facts)
{
	struct buf json;

	make_request(e, in, url);
	checkrun_add(e,
	    (const char *const[]){
		"-H", "Content-Type: application/json", NULL });
	buf_init(&json, BUF_UNLIMITED);
	for (size_t i = 0; i < FACTS; i++) {
		buf_printf(&json, "%s\"%s\": ", i > 0 ? ", " : "{",
		    facts[i].name);
		put_quoted(&json, facts[i].value);
	}
	buf_puts(&json, "}");
	buf_puts(in, "data-raw = ");
	put_quoted(in, json.p);
	buf_puts(in, "\n");
	buf_free(&json);
}

static void
make_script(struct checkrun *e, const char *command, const struct fact *facts)
{
	char variable[1200];

	checkrun_add(e, (const char *const[]){ "env", NULL });
	for (size_t i = 0; i < FACTS; i++) {
		snprintf(variable, sizeof variable, "XENDECK_%s=%s",
		    facts[i].name, facts[i].value);
		for (char *p = variable; *p != '='; p++)
			*p = (char)toupper((unsigned char)*p);
		checkrun_add(e, (const char *const[]){ variable, NULL });
	}
	checkrun_add(e, (const char *const[]){ "sh", "-c", command, NULL });
}

struct checkrun *
notify_new_run(const struct conf_reaction *r, const struct notification *n)
{
	char when[32] = "";
	const struct fact facts[FACTS] = { { "text", n->text },
		{ "event", n->event }, { "level", n->level },
		{ "kind", n->kind }, { "cluster", n->cluster },
		{ "subject", n->subject }, { "host", n->host },
		{ "check", n->check }, { "item", n->item }, { "time", when } };
	const time_t seconds = (time_t)(n->wall_ms / 1000);
	struct checkrun *e = checkrun_new(NOTIFY_MS);
	struct buf in = BUF_INIT(BUF_UNLIMITED);
	struct tm tm = { 0 };

	if (gmtime_r(&seconds, &tm) != NULL)
		strftime(when, sizeof when, "%Y-%m-%dT%H:%M:%SZ", &tm);
	e->about = (struct span){ "action", arena_strdup(&e->mem, n->cluster),
		arena_strdup(&e->mem, n->subject),
		conf_word_of(conf_reaction_types, r->type),
		.text = arena_strdup(&e->mem, n->event) };
	if (r->type == REACT_MAIL)
		make_mail(e, &in, r, facts, &tm);
	else if (r->type == REACT_WEBHOOK)
		make_webhook(e, &in, r->url, facts);
	else
		make_script(e, r->command, facts);
	e->input = arena_strdup(&e->mem, in.p);
	buf_free(&in);
	return e;
}

struct notification
notify_test(const struct conf *conf, const char *host, int64_t wall_ms)
{
	return (struct notification){ "test", "warning", "test",
		conf->clusters[0].name, "xendeck", host, "", "",
		"[test] a test notification from xendeck", .wall_ms = wall_ms };
}

struct checkrun *
notify_new_heartbeat(const char *url)
{
	struct checkrun *e = checkrun_new(NOTIFY_MS);
	struct buf in = BUF_INIT(BUF_UNLIMITED);

	make_request(e, &in, url);
	e->input = arena_strdup(&e->mem, in.p);
	buf_free(&in);
	return e;
}
