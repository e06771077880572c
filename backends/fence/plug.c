/* HTTP requests to a smart plug, and what its firmwares have in common. curl
 * reads each request from its standard input, as it may hold the password. */
#include "backends/fence/plug.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "backends/step/tool.h"

enum { ANSWER_MAX = 64 * 1024, CURL_MS = 10000, PAUSE_MS = 2000 };
enum { TOO_MANY_REQUESTS = 429 };

int
plug_run_curl(struct buf *out, const char *request, struct err *err)
{
	return tool_run(TOOL_ARGV("curl", "--disable", "--silent", "--globoff",
			    "--noproxy", "*", "--max-time", "4", "--write-out",
			    "\\n%{http_code}%{stderr}%{errormsg}", "--config",
			    "-"),
	    request, out, CURL_MS, err);
}

static void
put_in_url(struct buf *out, const char *text)
{
	for (; *text != '\0'; text++)
		buf_printf(out, "%%%02X", (unsigned char)*text);
}

static void
put_in_quotes(struct buf *out, const char *text)
{
	for (; *text != '\0'; text++)
		buf_printf(out, "%s%c",
		    strchr("\"\\", *text) != NULL ? "\\" : "", *text);
}

/* With SetOption128 0, Tasmota serves only requests from its own pages. */
static void
put_request(struct buf *out, const struct plug *p, const char *path,
    enum plug_login login)
{
	buf_printf(out, "referer = \"http://%s/\"\nurl = \"http://%s%s",
	    p->address, p->address, path);
	if (login == PLUG_LOGIN_IN_QUERY && p->password[0] != '\0') {
		buf_puts(out, "&user=");
		put_in_url(out, p->user);
		buf_puts(out, "&password=");
		put_in_url(out, p->password);
	}
	if (login == PLUG_DIGEST && p->password[0] != '\0') {
		buf_puts(out, "\"\ndigest\nuser = \"");
		put_in_quotes(out, p->user);
		buf_puts(out, ":");
		put_in_quotes(out, p->password);
	}
	buf_puts(out, "\"\n");
}

/* The status is on the last line. */
static void
read_answer(struct plug_answer *a, struct plug *p, char *text)
{
	char *last = strrchr(text, '\n');
	json_object *json;

	if (last == NULL)
		return;
	*last = '\0';
	a->status = (int)strtol(last + 1, NULL, 10);
	json = json_tokener_parse(text);
	if (p->answers == NULL)
		p->answers = json_object_new_array();
	json_object_array_add(p->answers, json);
	if (json_object_is_type(json, json_type_object))
		a->json = json;
}

static int
ask_once(struct plug_answer *a, struct plug *p, const char *request,
    struct err *err)
{
	struct buf out = BUF_INIT(ANSWER_MAX);
	int rc = p->send(&out, request, err);

	*a = (struct plug_answer){ 0 };
	if (rc == 0 && out.len > 0)
		read_answer(a, p, out.p);
	buf_free(&out);
	if (rc != 0)
		return err_prefix(err,
		    "the plug does not answer; check its address, power and "
		    "Wi-Fi");
	if (a->status == TOO_MANY_REQUESTS)
		return err_set(err, ERR_FAILED,
		    "the plug reports too many requests; look for a client "
		    "with a wrong password");
	return 0;
}

/* Wi-Fi loses packets, and a Shelly that has run out of nonces is busy for 2 s.
 * Every request can be repeated. */
int
plug_get(struct plug_answer *a, struct plug *p, const char *path,
    enum plug_login login, struct err *err)
{
	const int64_t end = tool_now_ms() + p->patience_ms;
	struct buf request = BUF_INIT(BUF_UNLIMITED);
	int rc;

	put_request(&request, p, path, login);
	while ((rc = ask_once(a, p, request.p, err)) != 0 &&
	    tool_now_ms() + PAUSE_MS < end)
		tool_sleep(PAUSE_MS, NULL);
	buf_free(&request);
	return rc;
}

void
plug_free(struct plug *p)
{
	json_object_put(p->answers);
	p->answers = NULL;
}

json_object *
plug_member(json_object *o, const char *key, json_type type)
{
	json_object *member = NULL;

	json_object_object_get_ex(o, key, &member);
	return json_object_is_type(member, type) ? member : NULL;
}

const char *
plug_text(json_object *o, const char *key)
{
	return json_object_get_string(plug_member(o, key, json_type_string));
}

/* A meter that is wired the other way round reads below zero. */
bool
plug_add_load(struct plug *p, json_object *reading)
{
	const double watts = json_object_get_double(reading);

	p->watts += watts < 0 ? -watts : watts;
	return reading == NULL || json_object_is_type(reading, json_type_int) ||
	    (json_object_is_type(reading, json_type_double) && isfinite(watts));
}

bool
plug_parse_mac(char out[PLUG_MAC], const char *text)
{
	size_t n = 0;

	for (; text != NULL && *text != '\0'; text++) {
		if (*text == ':')
			continue;
		if (n == PLUG_MAC - 1 || !isxdigit((unsigned char)*text))
			return false;
		out[n++] = (char)toupper((unsigned char)*text);
	}
	out[n] = '\0';
	return n == PLUG_MAC - 1;
}

int
plug_choose_outlet(struct plug *p, int first, int n, struct err *err)
{
	if (n == 0)
		return err_set(err, ERR_FAILED, "the device reports no switch");
	if (p->outlet == PLUG_ONLY_OUTLET && n == 1)
		p->outlet = first;
	if (p->outlet >= first && p->outlet < first + n)
		return 0;
	if (n == 1)
		return err_set(err, ERR_FAILED,
		    "the plug has only one outlet; leave out the option plug");
	return err_set(err, ERR_FAILED,
	    "the plug has the outlets %d to %d; choose one with xendeck fence "
	    "add --plug",
	    first, first + n - 1);
}

int
plug_refuses_login(const struct plug *p, struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "the plug %s; store it with xendeck fence add --password",
	    p->password[0] != '\0' ? "has another password" :
				     "needs a password");
}

int
plug_is_garbled(const char *request, struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "the plug's answer to %s is not understood; update its firmware",
	    request);
}

int
plug_is_unsafe(const char *setting, const char *cure, struct err *err)
{
	return err_set(err, ERR_REFUSED,
	    "%s lets the plug switch the host by itself; %s", setting, cure);
}
