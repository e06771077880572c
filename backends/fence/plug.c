/* HTTP requests to a smart plug, and what its firmwares have in common. curl
 * reads each request from its standard input, as it may hold the password. */
#include "backends/fence/plug.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "backends/step/tool.h"
#include "core/base/str.h"

enum { ANSWER_MAX = 64 * 1024, CURL_MS = 10000, PAUSE_MS = 2000 };
enum { CURL_OTHER_KEY = 90 }; /* its exit code */
enum { UNAUTHORIZED = 401, TOO_MANY_REQUESTS = 429 };

int
plug_run_curl(struct buf *out, const char *request, struct err *err)
{
	struct tool curl;
	int rc = tool_start(&curl, "curl",
	    TOOL_ARGV("curl", "--disable", "--silent", "--globoff", "--noproxy",
		"*", "--max-time", "4", "--config", "-"),
	    SPAWN_PIPES, err);

	curl.stall_ms = CURL_MS;
	if (rc == 0 && tool_talk(&curl, request, out, err) != 0)
		rc = curl.status > 0 ? curl.status : -1;
	tool_free(&curl);
	return rc;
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

/* curl's output ends with a line that has the status. `more` precedes that. */
static void
put_output(struct buf *out, const char *more)
{
	buf_printf(out,
	    "write-out = \"%s\\n%%{http_code}%%{stderr}%%{errormsg}\"\n", more);
}

static void
put_login(struct buf *out, struct plug *p, const char *path)
{
	struct buf value = BUF_INIT(BUF_UNLIMITED);

	plug_digest_put(&value, &p->digest, p->user, p->password, path);
	buf_puts(out, "header = \"Authorization: ");
	put_in_quotes(out, value.p);
	buf_puts(out, "\"\n");
	buf_free(&value);
}

/* With SetOption128 0, Tasmota serves only requests from its own pages. No host
 * trusts Shelly's authority; curl checks the pin even if it is "insecure". */
static void
put_request(struct buf *out, struct plug *p, const char *path,
    enum plug_login login)
{
	const char *scheme = p->key != NULL ? "https" : "http";

	put_output(out, "");
	if (p->key != NULL)
		buf_printf(out, "insecure\npinnedpubkey = \"sha256//%s\"\n",
		    p->key);
	if (login == PLUG_DIGEST && p->digest.nonce[0] != '\0')
		put_login(out, p, path);
	buf_printf(out, "include\nreferer = \"%s://%s/\"\nurl = \"%s://%s%s",
	    scheme, p->address, scheme, p->address, path);
	if (login == PLUG_LOGIN_IN_QUERY && p->password[0] != '\0') {
		buf_puts(out, "&user=");
		put_in_url(out, p->user);
		buf_puts(out, "&password=");
		put_in_url(out, p->password);
	}
	buf_puts(out, "\"\n");
}

/* Headers, the body, and a line with the status. Returns whether it has taken a
 * new challenge. */
static bool
read_answer(struct plug_answer *a, struct plug *p, char *text)
{
	char *last = strrchr(text, '\n'), *body;
	json_object *json;

	if (last == NULL)
		return false;
	*last = '\0';
	a->status = (int)strtol(last + 1, NULL, 10);
	body = str_begins(text, "HTTP/") ? strstr(text, "\r\n\r\n") : NULL;
	json = json_tokener_parse(body != NULL ? body : text);
	if (p->answers == NULL)
		p->answers = json_object_new_array();
	json_object_array_add(p->answers, json);
	if (json_object_is_type(json, json_type_object))
		a->json = json;
	if (body == NULL || a->status != UNAUTHORIZED || p->password[0] == '\0')
		return false;
	*body = '\0';
	return plug_digest_take(&p->digest, text);
}

/* 1 if the answer is a new challenge. */
static int
exchange(struct plug_answer *a, struct plug *p, const char *path,
    enum plug_login login, struct err *err)
{
	struct buf request = BUF_INIT(BUF_UNLIMITED),
		   out = BUF_INIT(ANSWER_MAX);
	int rc;

	*a = (struct plug_answer){ 0 };
	put_request(&request, p, path, login);
	rc = p->send(&out, request.p, err);
	p->has_other_key = rc == CURL_OTHER_KEY;
	if (rc != 0)
		rc = -1;
	else if (out.len > 0)
		rc = read_answer(a, p, out.p) && login == PLUG_DIGEST;
	p->last_status = a->status;
	buf_free(&request);
	buf_free(&out);
	return rc;
}

bool
plug_is_redirect(int status)
{
	return status / 100 == 3;
}

/* The first challenge may be for a nonce that has expired. A second one means
 * that the password is wrong. */
static int
ask_once(struct plug_answer *a, struct plug *p, const char *path,
    enum plug_login login, struct err *err)
{
	int rc = exchange(a, p, path, login, err);

	if (rc > 0)
		rc = exchange(a, p, path, login, err);
	if (p->has_other_key)
		return err_set(err, ERR_REFUSED,
		    "the device at this address has another TLS key");
	if (rc < 0)
		return err_prefix(err,
		    "the plug does not answer; check its address, power and "
		    "Wi-Fi");
	if (plug_is_redirect(a->status))
		return err_set(err, ERR_REFUSED,
		    "the device redirects, with HTTP status %d; give the "
		    "plug's own address, and no port or that of HTTPS",
		    a->status);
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
	int rc;

	while ((rc = ask_once(a, p, path, login, err)) != 0 &&
	    err->kind != ERR_REFUSED && tool_now_ms() + PAUSE_MS < end)
		tool_sleep(PAUSE_MS, NULL);
	return rc;
}

/* %{certs} needs curl 7.88. The request has no password. */
bool
plug_read_key(struct plug *p)
{
	struct buf request = BUF_INIT(BUF_UNLIMITED),
		   out = BUF_INIT(ANSWER_MAX);
	struct err ignored;
	bool found;

	put_output(&request, "%{certs}");
	buf_printf(&request,
	    "insecure\noutput = \"/dev/null\"\nurl = \"https://%s/shelly\"\n",
	    p->address);
	found = p->send(&out, request.p, &ignored) == 0 && out.len > 0 &&
	    digest_pin(p->seen_key, out.p);
	buf_free(&request);
	buf_free(&out);
	return found;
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
