/* Shelly plugs of generation 2 and later, by shelly-api-docs.shelly.cloud/gen2.
 * Each request is slow, so this asks for all components at once.
 * The answers look like these:
 *
 *   /shelly            {"id":"shellyplusplugs-aabbccddeeff","gen":2,...}
 *   Shelly.GetStatus   {"switch:0":{"id":0,"output":true,"apower":8.9,...},
 *                       "sys":{"mac":"AABBCCDDEEFF",...},
 *                       "script:1":{"id":1,"running":false},...}
 *   Shelly.GetConfig   {"switch:0":{"initial_state":"on","auto_on":false,...},
 *                       "script:1":{"id":1,"enable":false},...}
 *   Schedule.List      {"jobs":[{"id":1,"enable":true,"calls":[{"method":
 *                       "Switch.Set","params":{"id":0,"on":true}}]}]}
 *   Webhook.List       {"hooks":[{"id":1,"enable":true,"urls":["http:..."]}]}
 */
#include <stdio.h>

#include "backends/fence/plug.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum { OK = 200, UNAUTHORIZED = 401, NAME = 64 };

static json_object *
call(struct plug *p, const char *method, struct err *err)
{
	char path[2 * NAME];
	struct plug_answer a;

	snprintf(path, sizeof path, "/rpc/%s", method);
	if (plug_get(&a, p, path, PLUG_DIGEST, err) != 0)
		return NULL;
	if (a.status == UNAUTHORIZED)
		plug_refuses_login(p, err);
	else if (a.status != OK || a.json == NULL)
		err_set(err, ERR_FAILED,
		    "the plug fails %s with HTTP status %d; see its web "
		    "interface",
		    method, a.status);
	return a.status == OK ? a.json : NULL;
}

static json_object *
switch_of(json_object *components, int id)
{
	char key[NAME];

	snprintf(key, sizeof key, "switch:%d", id);
	return plug_member(components, key, json_type_object);
}

/* A missing or odd value is not false. */
static bool
is_false(json_object *o, const char *key)
{
	json_object *flag = plug_member(o, key, json_type_boolean);

	return flag != NULL && !json_object_get_boolean(flag);
}

static bool
has(json_object *o, const char *key)
{
	json_object *member = NULL;

	return json_object_object_get_ex(o, key, &member) && member != NULL;
}

static int
id_of(json_object *o)
{
	json_object *id = plug_member(o, "id", json_type_int);

	return id != NULL ? json_object_get_int(id) : -1;
}

/* The plug ignores the case of methods. The patterns are in lower case. */
static bool
matches(const char *patterns, const char *text)
{
	char *lower = x_strdup(text != NULL ? text : "");
	bool found;

	for (char *c = lower; *c != '\0'; c++)
		if (*c >= 'A' && *c <= 'Z')
			*c = (char)(*c - 'A' + 'a');
	found = globs_match(patterns, lower);
	x_free(lower);
	return found;
}

static int
detect(struct plug *p, struct err *err)
{
	struct plug_answer a;

	if (plug_get(&a, p, "/shelly", PLUG_NO_LOGIN, err) != 0)
		return -1;
	if (json_object_get_int(plug_member(a.json, "gen", json_type_int)) >= 2)
		return 1;
	if (has(a.json, "type") && has(a.json, "fw"))
		return err_set(err, ERR_FAILED,
		    "this Shelly is of generation 1; use a later one");
	return 0;
}

static int
read_output(struct plug *p, struct err *err)
{
	json_object *outlet, *output, *sys;
	int n = 0;

	if ((p->status = call(p, "Shelly.GetStatus", err)) == NULL)
		return -1;
	while (switch_of(p->status, n) != NULL)
		n++;
	if (plug_choose_outlet(p, 0, n, err) != 0)
		return -1;
	outlet = switch_of(p->status, p->outlet);
	output = plug_member(outlet, "output", json_type_boolean);
	sys = plug_member(p->status, "sys", json_type_object);
	if (output == NULL || !plug_parse_mac(p->mac, plug_text(sys, "mac")) ||
	    !plug_add_load(p, json_object_object_get(outlet, "apower")))
		return plug_is_garbled("Shelly.GetStatus", err);
	return json_object_get_boolean(output) ? 1 : 0;
}

static int
refuse_numbered(const char *what, int id, struct err *err)
{
	char setting[NAME];

	snprintf(setting, sizeof setting, "%s %d", what, id);
	return plug_is_unsafe(setting, "delete it in the plug's web interface",
	    err);
}

static int
check_switch(struct plug *p, json_object *config, struct err *err)
{
	static const char recover[] = "autorecover_voltage_errors";
	const char *initial = plug_text(config, "initial_state");

	if (initial == NULL)
		return plug_is_garbled("Shelly.GetConfig", err);
	p->forgets_state = str_same(initial, "off");
	if (!p->forgets_state && !str_same(initial, "restore_last"))
		return plug_is_unsafe("initial_state",
		    "set its action on power on to restore_last", err);
	if (!is_false(config, "auto_on"))
		return plug_is_unsafe("auto_on", "disable that timer", err);
	if (!is_false(config, "auto_off"))
		return plug_is_unsafe("auto_off", "disable that timer", err);
	if (has(config, recover) && !is_false(config, recover))
		return plug_is_unsafe(recover, "disable it", err);
	if (has(switch_of(p->status, p->outlet), "timer_started_at"))
		return plug_is_unsafe("a running timer (toggle_after)",
		    "cancel it", err);
	return 0;
}

/* A script may do anything. Its flag is "running" in the status, and "enable"
 * in the configuration, which starts it at boot. */
static int
check_scripts(json_object *components, const char *flag, struct err *err)
{
	struct json_object_iterator at = json_object_iter_begin(components);
	const struct json_object_iterator end =
	    json_object_iter_end(components);

	for (; !json_object_iter_equal(&at, &end); json_object_iter_next(&at)) {
		json_object *script = json_object_iter_peek_value(&at);

		if (str_begins(json_object_iter_peek_name(&at), "script:") &&
		    !is_false(script, flag))
			return refuse_numbered("script", id_of(script), err);
	}
	return 0;
}

/* The plug's own pages schedule firmware updates and the LEDs. */
static bool
is_harmless_call(const struct plug *p, json_object *rpc)
{
	const char *method = plug_text(rpc, "method");
	int id = id_of(plug_member(rpc, "params", json_type_object));

	if (matches("switch.set switch.toggle", method))
		return id >= 0 && id != p->outlet;
	return matches("shelly.update *_ui.setconfig *.resetcounters", method);
}

/* A plug has many names, so the URL's host does not count. */
static bool
is_harmless_url(const struct plug *p, json_object *url)
{
	(void)p;
	return !matches("*/rpc/switch.* */rpc/script.* */rpc */relay/*",
	    json_object_get_string(url));
}

/* Lists of entries that act when they are enabled. */
static const struct list {
	const char *method, *key, *entry, *actions;
	bool (*is_harmless)(const struct plug *p, json_object *action);
} schedules = { "Schedule.List", "jobs", "schedule", "calls",
	is_harmless_call },
  webhooks = { "Webhook.List", "hooks", "action (webhook)", "urls",
	  is_harmless_url };

static bool
is_harmless_entry(const struct plug *p, const struct list *l,
    json_object *entry)
{
	json_object *actions = plug_member(entry, l->actions, json_type_array);

	if (is_false(entry, "enable"))
		return true;
	if (actions == NULL)
		return false;
	for (size_t i = 0; i < json_object_array_length(actions); i++)
		if (!l->is_harmless(p, json_object_array_get_idx(actions, i)))
			return false;
	return true;
}

static int
check_list(struct plug *p, const struct list *l, struct err *err)
{
	json_object *answer = call(p, l->method, err);
	json_object *entries = plug_member(answer, l->key, json_type_array);

	if (answer == NULL)
		return -1;
	if (entries == NULL)
		return plug_is_garbled(l->method, err);
	for (size_t i = 0; i < json_object_array_length(entries); i++) {
		json_object *entry = json_object_array_get_idx(entries, i);

		if (!is_harmless_entry(p, l, entry))
			return refuse_numbered(l->entry, id_of(entry), err);
	}
	return 0;
}

static int
check(struct plug *p, struct err *err)
{
	json_object *config = call(p, "Shelly.GetConfig", err);

	if (config == NULL ||
	    check_switch(p, switch_of(config, p->outlet), err) != 0 ||
	    check_scripts(config, "enable", err) != 0 ||
	    check_scripts(p->status, "running", err) != 0 ||
	    check_list(p, &schedules, err) != 0)
		return -1;
	return check_list(p, &webhooks, err);
}

static int
set(struct plug *p, bool on, struct err *err)
{
	char method[NAME];

	snprintf(method, sizeof method, "Switch.Set?id=%d&on=%s", p->outlet,
	    on ? "true" : "false");
	return call(p, method, err) != NULL ? 0 : -1;
}

const struct plug_kind plug_shelly = { .detect = detect,
	.read = read_output,
	.check = check,
	.set = set,
	.remember = "set its initial_state to restore_last" };
