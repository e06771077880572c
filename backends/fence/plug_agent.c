/* fence_plug: a fence agent for smart plugs, by the protocol of ClusterLabs'
 * FenceAgentAPI.md. It reports "off" only if it has read that from the plug,
 * its meter shows no load, and no setting there could switch the host on again.
 * An address can pass to another plug, so each read also compares the plug's
 * MAC address. */
#include "backends/fence/plug_agent.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/fence/plug.h"
#include "backends/step/tool.h"
#include "core/base/globs.h"
#include "core/base/str.h"

enum { EXIT_OFF = 2, INPUT_MAX = 16384, ADDRESS_MAX = 255, SCRIPT_MS = 10000 };
enum { READ_BACKS = 3, READ_BACK_MS = 500 };
/* A meter that counts pulses keeps its last reading for up to 10 s. */
enum { METER_LAG_MS = 12000, METER_POLL_MS = 1500 };
/* An open relay passes nothing, so more than a meter's noise rules out "off".
 * Up to STANDBY_WATTS, that may be a small host, or the BMC of one that is off.
 * The state is then unknown, so that the BMC's own "off" still counts. */
enum { NOISE_WATTS = 1, STANDBY_WATTS = 30 };

/* core/commands/fence.sh knows these words. */
#define STUCK "is switched off, but measures %.1f W, so its relay may be stuck"

/* Pacemaker would pass the node's name in an advertised "plug". */
static const char metadata[] =
    "<?xml version=\"1.0\"?>\n"
    "<resource-agent name=\"fence_plug\" shortdesc=\"Smart plugs\">\n"
    "<longdesc>Switches a Shelly of generation 2 or later, or a plug with "
    "Tasmota. On a device with several outlets, plug=NUMBER chooses one."
    "</longdesc>\n"
    "<parameters>\n"
    "<parameter name=\"ip\" required=\"1\"><content type=\"string\"/>"
    "</parameter>\n"
    "<parameter name=\"mac\" required=\"1\"><content type=\"string\"/>"
    "</parameter>\n"
    "<parameter name=\"tls_key\"><content type=\"string\"/></parameter>\n"
    "<parameter name=\"ipport\"><content type=\"integer\"/></parameter>\n"
    "<parameter name=\"username\"><content type=\"string\" "
    "default=\"admin\"/></parameter>\n"
    "<parameter name=\"password\"><content type=\"string\"/></parameter>\n"
    "<parameter name=\"password_script\"><content type=\"string\"/>"
    "</parameter>\n"
    "<parameter name=\"login_timeout\"><content type=\"second\" "
    "default=\"8\"/></parameter>\n"
    "</parameters>\n"
    "<actions><action name=\"on\"/><action name=\"off\"/>"
    "<action name=\"status\"/><action name=\"monitor\"/>"
    "<action name=\"metadata\"/></actions>\n"
    "</resource-agent>\n";

/* --- Actions --- */

/* A new plug that does not serve plain HTTP is pinned by the key that it shows.
 */
static void
choose_protocol(struct plug *p)
{
	enum { BAD_REQUEST = 400 }; /* plain HTTP to a port of HTTPS */
	const int64_t patience_ms = p->patience_ms;
	struct plug_answer a;
	struct err ignored;

	p->patience_ms = 0;
	if ((plug_get(&a, p, "/shelly", PLUG_NO_LOGIN, &ignored) != 0 ||
		a.status == BAD_REQUEST) &&
	    plug_read_key(p))
		p->key = p->seen_key;
	p->patience_ms = patience_ms;
}

/* If the plug needs another key than the pinned one, the error then names it.
 */
static void
offer_key(struct plug *p, struct err *err)
{
	if (p->has_other_key && plug_read_key(p))
		err_set(err, ERR_REFUSED,
		    "the device at this address has another TLS key. If you "
		    "have replaced the plug or its certificate, repeat xendeck "
		    "fence add with --option tls_key=%s",
		    p->seen_key);
	else if (p->key == NULL && plug_is_redirect(p->last_status) &&
	    plug_read_key(p))
		err_set(err, ERR_REFUSED,
		    "the plug now demands HTTPS (HTTP status %d); repeat "
		    "xendeck fence add with --option tls_key=%s",
		    p->last_status, p->seen_key);
}

static const struct plug_kind *
detect(struct plug *p, struct err *err)
{
	static const struct plug_kind *const kinds[] = { &plug_shelly,
		&plug_tasmota, NULL };

	for (size_t i = 0; kinds[i] != NULL; i++) {
		int found = kinds[i]->detect(p, err);

		if (found < 0)
			offer_key(p, err);
		if (found != 0)
			return found > 0 ? kinds[i] : NULL;
	}
	err_set(err, ERR_FAILED,
	    "the device is neither a Shelly nor a Tasmota with WebServer 2; "
	    "it answers with HTTP status %d. Check its address",
	    p->last_status);
	return NULL;
}

/* As kind->read, but it fails unless the pinned plug has answered. */
static int
read_pinned(struct plug *p, const struct plug_kind *kind, struct err *err)
{
	char pinned[PLUG_MAC];
	int is_on;

	p->watts = 0;
	if ((is_on = kind->read(p, err)) < 0)
		return -1;
	if (!plug_parse_mac(pinned, p->pinned))
		return err_set(err, ERR_REFUSED,
		    "the plug is not pinned; if it is the right one, repeat "
		    "xendeck fence add with --option mac=%s",
		    p->mac);
	if (!str_same(pinned, p->mac))
		return err_set(err, ERR_REFUSED,
		    "another plug has this address; give it back to %s. If you "
		    "have replaced that, repeat xendeck fence add with "
		    "--option mac=%s, then run xendeck fence verify HOST",
		    pinned, p->mac);
	return is_on;
}

static int
refuse_load(const struct plug *p, struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "the plug " STUCK "; unplug the host, and replace the plug",
	    p->watts);
}

/* Waits for the meter to follow the relay. */
static int
await_no_load(struct plug *p, const struct plug_kind *kind, struct err *err)
{
	const int64_t end = tool_now_ms() + METER_LAG_MS;

	while (p->watts > NOISE_WATTS) {
		int is_on;

		if (p->patience_ms == 0 || tool_now_ms() >= end)
			return refuse_load(p, err);
		tool_sleep(METER_POLL_MS, NULL);
		if ((is_on = read_pinned(p, kind, err)) < 0)
			return -1;
		if (is_on)
			return err_set(err, ERR_FAILED,
			    "the plug was switched on again; see its web "
			    "interface");
	}
	return 0;
}

static int
switch_to(struct plug *p, const struct plug_kind *kind, bool on,
    struct err *err)
{
	/* The check of the settings may have taken a while. */
	if ((!on && read_pinned(p, kind, err) < 0) ||
	    kind->set(p, on, err) != 0)
		return -1;
	for (int i = 0; i < READ_BACKS; i++) {
		int is_on;

		if (i > 0 && p->patience_ms > 0)
			tool_sleep(READ_BACK_MS, NULL);
		if ((is_on = read_pinned(p, kind, err)) < 0)
			return -1;
		if (is_on == on)
			return on ? 0 : await_no_load(p, kind, err);
	}
	return err_set(err, ERR_FAILED,
	    "the plug has taken the order, but is still %s; see its web "
	    "interface",
	    on ? "off" : "on");
}

/* The status of an outlet that is switched off, but has a load. */
static int
report_load(struct buf *out, const struct plug *p, struct err *err)
{
	if (p->watts <= STANDBY_WATTS)
		return refuse_load(p, err);
	buf_printf(out, "Status: ON\nNote: the plug %s " STUCK "\n", p->address,
	    p->watts);
	return 0;
}

int
plug_agent_act(struct buf *out, struct plug *p, const char *action,
    struct err *err)
{
	const bool on = str_same(action, "on");
	const bool is_new = str_same(action, "identify") && p->key == NULL;
	const struct plug_kind *kind;
	int is_on;

	if (is_new)
		choose_protocol(p);
	if ((kind = detect(p, err)) == NULL)
		return -1;
	if (str_same(action, "identify")) {
		if (kind->read(p, err) < 0)
			return -1;
		buf_printf(out, "mac=%s", p->mac);
		if (is_new && p->key != NULL)
			buf_printf(out, " tls_key=%s", p->key);
		buf_puts(out, "\n");
		return 0;
	}
	if ((is_on = read_pinned(p, kind, err)) < 0)
		return -1;
	/* No setting may keep the operator from powering a host on. */
	if (!on && kind->check(p, err) != 0)
		return -1;
	if (on || str_same(action, "off")) {
		if (switch_to(p, kind, on, err) != 0)
			return -1;
		buf_printf(out, "Success: Powered %s\n", on ? "ON" : "OFF");
		return 0;
	}
	if (!is_on && p->watts > NOISE_WATTS)
		return report_load(out, p, err);
	buf_printf(out, "Status: %s\n", is_on ? "ON" : "OFF");
	if (is_on && p->forgets_state)
		buf_printf(out,
		    "Note: the plug %s stays off after a power cut; %s\n",
		    p->address, kind->remember);
	return is_on || str_same(action, "monitor") ? 0 : EXIT_OFF;
}

/* --- Options --- */

enum option {
	ACTION,
	IP,
	PORT,
	MAC,
	KEY,
	USER,
	PASSWORD,
	SCRIPT,
	OUTLET,
	TIMEOUT,
	END
};

/* The values point into the input. */
static int
read_options(const char *values[END], char *input, struct err *err)
{
	static const char *const keys[END] = { [ACTION] = "action",
		[IP] = "ip ipaddr",
		[PORT] = "ipport",
		[MAC] = "mac",
		[KEY] = "tls_key",
		[USER] = "username login",
		[PASSWORD] = "password passwd",
		[SCRIPT] = "password_script",
		[OUTLET] = "plug port",
		[TIMEOUT] = "login_timeout" };
	static const char of_pacemaker[] = "nodename nodeid pcmk_* CRM_meta_*";
	char *rest = NULL;

	for (char *line = strtok_r(input, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		char *value = strchr(line, '=');
		enum option o = ACTION;

		if (line[0] == '#')
			continue;
		if (value == NULL)
			return err_set(err, ERR_USAGE,
			    "expected lines of KEY=VALUE");
		*value++ = '\0';
		while (o < END && !globs_match(keys[o], line))
			o++;
		if (o < END)
			values[o] = value;
		else if (!globs_match(of_pacemaker, line))
			return err_set(err, ERR_USAGE,
			    "a plug has no option %.40s", line);
	}
	return 0;
}

static int
read_number(int *out, const char *text, const char *key, struct err *err)
{
	if (text == NULL)
		return 0;
	if (text[0] == '\0' || strlen(text) > strlen("65535") ||
	    text[strspn(text, "0123456789")] != '\0')
		return err_set(err, ERR_USAGE, "%s: expected a number", key);
	*out = (int)strtol(text, NULL, 10);
	return 0;
}

static int
put_address(struct buf *out, const char *const values[END], struct err *err)
{
	const char *ip = values[IP] != NULL ? values[IP] : "";
	int port = 0;

	if (ip[0] == '\0' || strlen(ip) > ADDRESS_MAX ||
	    globs_match("*[!]A-Za-z0-9._:[-]*", ip))
		return err_set(err, ERR_USAGE,
		    "ip: expected the plug's name or IP address, without "
		    "http://");
	if (read_number(&port, values[PORT], "ipport", err) != 0)
		return -1;
	buf_printf(out, globs_match("[![]*:*:* :*:*", ip) ? "[%s]" : "%s", ip);
	if (port != 0)
		buf_printf(out, ":%d", port);
	return 0;
}

static int
check_key(const char *key, struct err *err)
{
	if (key == NULL ||
	    (strlen(key) == DIGEST_PIN - 1 &&
		!globs_match("*[!A-Za-z0-9+/=]*", key)))
		return 0;
	return err_set(err, ERR_USAGE,
	    "tls_key: expected a SHA-256 sum in base64");
}

static int
put_password(struct buf *out, const char *const values[END], struct err *err)
{
	buf_puts(out, "");
	if (values[SCRIPT] == NULL)
		buf_puts(out, values[PASSWORD] != NULL ? values[PASSWORD] : "");
	else if (tool_run(TOOL_ARGV("sh", "-c", values[SCRIPT]), NULL, out,
		     SCRIPT_MS, NULL) != 0)
		return err_set(err, ERR_FAILED, "password_script has failed");
	out->p[strcspn(out->p, "\r\n")] = '\0';
	return 0;
}

static int
act(struct buf *out, const char *const values[END], struct err *err)
{
	struct buf address = BUF_INIT(INPUT_MAX),
		   password = BUF_INIT(INPUT_MAX);
	struct plug p = { .user = values[USER],
		.outlet = PLUG_ONLY_OUTLET,
		.pinned = values[MAC],
		.key = values[KEY],
		.send = plug_run_curl };
	int seconds = 8, rc = -1;

	if (put_address(&address, values, err) == 0 &&
	    check_key(p.key, err) == 0 &&
	    put_password(&password, values, err) == 0 &&
	    read_number(&p.outlet, values[OUTLET], "plug", err) == 0 &&
	    read_number(&seconds, values[TIMEOUT], "login_timeout", err) == 0 &&
	    tool_need("curl", "curl", err) == 0) {
		p.address = address.p;
		p.password = password.p;
		p.patience_ms = (int64_t)seconds * 1000;
		if ((rc = plug_agent_act(out, &p, values[ACTION], err)) < 0)
			err_prefix(err, "%s", address.p);
	}
	plug_free(&p);
	buf_free(&password);
	buf_free(&address);
	return rc;
}

int
plug_agent_identify(struct buf *out, const char *address, const char *password,
    struct err *err)
{
	const char *const values[END] = { [ACTION] = "identify",
		[IP] = address,
		[USER] = "admin",
		[PASSWORD] = password };

	return act(out, values, err);
}

int
plug_agent_run(struct err *err)
{
	const char *values[END] = { [ACTION] = "", [USER] = "admin" };
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	char input[INPUT_MAX + 1];
	size_t n = fread(input, 1, sizeof input, stdin);
	int rc;

	if (n > INPUT_MAX || ferror(stdin))
		return err_set(err, ERR_USAGE,
		    "expected at most %d bytes of options", INPUT_MAX);
	input[n] = '\0';
	if (read_options(values, input, err) != 0)
		return -1;
	if (str_same(values[ACTION], "metadata")) {
		fputs(metadata, stdout);
		return 0;
	}
	if (!globs_match("on off status monitor identify", values[ACTION]))
		return err_set(err, ERR_USAGE,
		    "action: expected on, off, status, monitor, identify or "
		    "metadata");
	rc = act(&out, values, err);
	if (out.len > 0)
		fputs(out.p, stdout);
	buf_free(&out);
	return rc;
}
