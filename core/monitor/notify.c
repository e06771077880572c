/* Notifications as commands. The facts are only ever data in them. */
#include "core/monitor/notify.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/base/buf.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_schema.h"
#include "core/monitor/notify_text.h"
#include "core/monitor/webhook.h"

extern const char http_sh[], smtp_sh[];

/* A run's whole input must fit into a pipe. */
static const struct notify_style plain_text = { .max = 48000 };

/* --- Mail --- */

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

const char *
notify_next_address(char out[NOTIFY_ADDRESS], const char *list)
{
	const char *first = list + strspn(list, ", ");
	size_t n = strcspn(first, ", ");

	snprintf(out, NOTIFY_ADDRESS, "%.*s", (int)n, first);
	return first + n + strspn(first + n, ", ");
}

bool
notify_is_refusal(const struct conf_reaction *r, const char *output)
{
	return r->smtp != NULL && str_begins(output, "undeliverable: ");
}

/* RFC 5322, 3.3, whatever the locale. */
static void
put_date(struct buf *out, int64_t wall_ms)
{
	static const char *const months[] = { "Jan", "Feb", "Mar", "Apr", "May",
		"Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec" };
	const time_t seconds = (time_t)(wall_ms / 1000);
	struct tm tm = { 0 };

	gmtime_r(&seconds, &tm);
	buf_printf(out, "Date: %d %s %d %02d:%02d:%02d +0000\n", tm.tm_mday,
	    months[tm.tm_mon], tm.tm_year + 1900, tm.tm_hour, tm.tm_min,
	    tm.tm_sec);
}

/* With the headers that sendmail would add. Every try has the same ID. */
static void
use_smtp(struct checkrun *e, struct buf *in, const struct conf_reaction *r,
    const struct notify_fact *facts, const struct notification *n)
{
	char first[NOTIFY_ADDRESS];
	const char *user = r->user != NULL ? r->user : "";
	const char *sender = strchr(user, '@') != NULL ? user : first;
	uint64_t id = hash_more(HASH_START, r->to, strlen(r->to));

	notify_next_address(first, r->to);
	if (r->from != NULL)
		sender = r->from;
	checkrun_add(e,
	    (const char *const[]){ "sh", "-c", smtp_sh, "smtp", r->smtp, user,
		sender, n->address != NULL ? n->address : r->to, NULL });
	e->secret_file = arena_strdup(&e->mem, r->password_file);
	e->receipt = "SMTP status 2";
	for (size_t i = 0; i < NOTIFY_FACTS; i++)
		id = hash_more(id, facts[i].value, strlen(facts[i].value) + 1);
	put_date(in, n->wall_ms);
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

/* The reader's program wraps lines, but RFC 5322 allows only 998 bytes. */
static void
put_lines(struct buf *out, const char *s)
{
	enum { AT_BLANK = 800, ANYWHERE = 950 };
	size_t column = 0;

	for (; *s != '\0'; s++) {
		if ((column > AT_BLANK && s[-1] == ' ') ||
		    (column > ANYWHERE && (*s & 0xc0) != 0x80)) {
			buf_puts(out, "\n");
			column = 0;
		}
		buf_add(out, s, 1);
		column = *s == '\n' ? 0 : column + 1;
	}
	buf_puts(out, "\n");
}

/* The facts follow as a signature, for filters. */
static void
make_mail(struct checkrun *e, struct buf *in, const struct conf_reaction *r,
    const struct notification *n)
{
	struct notify_fact facts[NOTIFY_FACTS];

	notify_text_facts(facts, &e->mem, n);
	if (r->smtp != NULL)
		use_smtp(e, in, r, facts, n);
	else
		use_sendmail(e, in, r);
	buf_printf(in, "To: %s\nSubject:", r->to);
	put_subject(in, notify_text_subject(&e->mem, n));
	buf_puts(in,
	    "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
	    "Content-Type: text/plain; charset=UTF-8\n"
	    "Content-Transfer-Encoding: 8bit\n\n");
	put_lines(in, notify_text_message(&e->mem, n, plain_text));
	buf_puts(in, "\n-- \n");
	for (size_t i = 0; i < NOTIFY_FACTS; i++) {
		if (facts[i].value[0] == '\0')
			continue;
		buf_printf(in, "%s: ", facts[i].name);
		put_lines(in, facts[i].value);
	}
}

/* --- Webhooks and scripts --- */

static void
use_http(struct checkrun *e)
{
	checkrun_add(e, (const char *const[]){ "sh", "-c", http_sh, NULL });
	e->receipt = "HTTP status 2";
}

static void
add_variable(struct checkrun *e, const char *name, const char *value)
{
	char *variable = x_asprintf("XENDECK_%s=%s", name, value);

	for (char *p = variable; *p != '='; p++)
		*p = (char)toupper((unsigned char)*p);
	checkrun_add(e, (const char *const[]){ variable, NULL });
	x_free(variable);
}

static void
make_script(struct checkrun *e, const char *command,
    const struct notification *n)
{
	struct notify_fact facts[NOTIFY_FACTS];

	notify_text_facts(facts, &e->mem, n);
	checkrun_add(e, (const char *const[]){ "env", NULL });
	for (size_t i = 0; i < NOTIFY_FACTS; i++)
		add_variable(e, facts[i].name, facts[i].value);
	add_variable(e, "title", notify_text_subject(&e->mem, n));
	add_variable(e, "message", notify_text_message(&e->mem, n, plain_text));
	checkrun_add(e, (const char *const[]){ "sh", "-c", command, NULL });
}

/* --- Runs --- */

const char *
notify_target(char site[WEBURL_SITE], const struct conf_reaction *r)
{
	if (r->type == REACT_MAIL)
		return r->to;
	if (r->type == REACT_WEBHOOK)
		return weburl_site(site, r->url);
	return r->type == REACT_POPUP ? "the consoles" : "a command";
}

/* The record of a test names the receiver, since all get the same test. */
static struct span
record_of(struct arena *mem, const struct conf_reaction *r,
    const struct notification *n)
{
	bool names_receiver =
	    str_same(n->event, "test") && r->type != REACT_SCRIPT;
	char site[WEBURL_SITE];

	return (struct span){ "action", arena_strdup(mem, n->cluster),
		arena_strdup(mem,
		    names_receiver ? notify_target(site, r) : n->subject),
		conf_word_of(conf_reaction_types, r->type),
		.text = names_receiver ? "test accepted" :
					 arena_strdup(mem, n->event) };
}

struct checkrun *
notify_new_run(const struct conf_reaction *r, const struct notification *n)
{
	struct checkrun *e = checkrun_new(NOTIFY_MS);
	struct buf in = BUF_INIT(BUF_UNLIMITED);

	e->about = record_of(&e->mem, r, n);
	if (r->type == REACT_MAIL) {
		make_mail(e, &in, r, n);
	} else if (r->type == REACT_WEBHOOK) {
		use_http(e);
		webhook_put_post(&in, r->url, n);
	} else {
		make_script(e, r->command, n);
	}
	e->input = arena_strdup(&e->mem, in.p);
	buf_free(&in);
	return e;
}

struct notification
notify_test(const struct conf *conf, const char *host, int64_t wall_ms)
{
	return (struct notification){ "test", "warning", "test",
		conf->clusters[0].name, "xendeck", host, "", "",
		"[test] a test notification from xendeck", wall_ms,
		.title = "a test notification",
		.body = "This is a test. xendeck can send its alarms to you "
			"this way. There is nothing to do." };
}

struct checkrun *
notify_new_heartbeat(const char *url)
{
	struct checkrun *e = checkrun_new(NOTIFY_MS);
	struct buf in = BUF_INIT(BUF_UNLIMITED);

	use_http(e);
	webhook_put_get(&in, url);
	e->input = arena_strdup(&e->mem, in.p);
	buf_free(&in);
	return e;
}
