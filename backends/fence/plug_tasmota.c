/* Plugs with Tasmota, by tasmota.github.io/docs/Commands. A command without a
 * value changes nothing. The answers look like these:
 *
 *   Status 11    {"StatusSTS":{"POWER":"ON",...}}, or POWER1, POWER2...
 *   Status       {"Status":{"Power":"1","PowerLock":"0","PowerOnState":3,...}}
 *   Status 5     {"StatusNET":{"Mac":"AA:BB:CC:DD:EE:FF",...}}
 *   Status 10    {"StatusSNS":{"ENERGY":{"Power":85,...}}}, or "Power":[85,0]
 *   PulseTime1   {"PulseTime1":{"Set":0,"Remaining":0}}
 *   Timers       {"Timers":"ON","Timer1":{"Enable":0,"Output":1,"Action":0}...}
 *   Rule1        {"Rule1":{"State":"OFF","Rules":"",...}}
 *   SetOption85  {"SetOption85":"OFF"}
 *   TimedPower   {"TimedPower":"Empty"}
 *   MaxPower1    {"MaxPower":0}, or {"MaxPower1":0}
 *   a command that its build lacks   {"Command":"Unknown"}
 */
#include <stdio.h>
#include <string.h>

#include "backends/fence/plug.h"
#include "core/base/str.h"

enum { OK = 200, UNAUTHORIZED = 401, NAME = 64 };
enum { TIMERS = 16 };
enum { STARTS_OFF = 0, STARTS_AS_SAVED = 3 }; /* of PowerOnState */
enum { ACTION_RULE = 3 };                     /* of a timer, for any output */

/* Older releases refuse a login with the status 200. */
static bool
needs_login(const struct plug_answer *a)
{
	return plug_text(a->json, "WARNING") != NULL &&
	    (a->status == UNAUTHORIZED ||
		strstr(plug_text(a->json, "WARNING"), "password=") != NULL);
}

/* A + in the command is a space. */
static json_object *
run(struct plug *p, const char *command, struct err *err)
{
	char path[2 * NAME];
	struct plug_answer a;

	snprintf(path, sizeof path, "/cm?cmnd=%s", command);
	if (plug_get(&a, p, path, PLUG_LOGIN_IN_QUERY, err) != 0)
		return NULL;
	if (needs_login(&a))
		plug_refuses_login(p, err);
	else if (a.status != OK)
		err_set(err, ERR_FAILED,
		    "the plug fails %s with HTTP status %d; see its web "
		    "interface",
		    command, a.status);
	else if (a.json == NULL)
		plug_is_garbled(command, err);
	else
		return a.json;
	return NULL;
}

/* Sets the answer; or NULL if this build lacks the command. */
static int
query(json_object **answer, struct plug *p, const char *command,
    struct err *err)
{
	if ((*answer = run(p, command, err)) == NULL)
		return -1;
	if (str_same(plug_text(*answer, "Command"), "Unknown"))
		*answer = NULL;
	else if (json_object_object_length(*answer) == 0 ||
	    plug_text(*answer, "Command") != NULL)
		return plug_is_garbled(command, err);
	return 0;
}

/* -1 if it is missing. */
static int
number(json_object *o, const char *key)
{
	json_object *member = plug_member(o, key, json_type_int);

	return member != NULL ? json_object_get_int(member) : -1;
}

/* A bit for each outlet, with the first outlet's last. Older releases give them
 * as a number. Returns the outlet's bit, or -1. */
static int
bit_of(const struct plug *p, const char *key)
{
	const char *digits = plug_text(p->status, key);
	const size_t outlet = (size_t)p->outlet;
	const int bits = number(p->status, key);

	if (bits >= 0 && outlet < 32)
		return (bits >> (outlet - 1)) & 1;
	if (digits == NULL || strlen(digits) < outlet ||
	    digits[strspn(digits, "01")] != '\0')
		return -1;
	return digits[strlen(digits) - outlet] == '1';
}

/* The user can change the words for off and on, and StateText shows them only
 * while MQTT is enabled. So the outlet's own word serves as the sample. */
static bool
is_off(const struct plug *p, json_object *o, const char *key)
{
	const char *word = plug_text(o, key);

	return word != NULL &&
	    str_same(word, p->power_word) == (bit_of(p, "Power") == 0);
}

static int
detect(struct plug *p, struct err *err)
{
	struct plug_answer a;

	if (plug_get(&a, p, "/cm?cmnd=Status", PLUG_NO_LOGIN, err) != 0)
		return -1;
	return needs_login(&a) ||
	    plug_member(a.json, "Status", json_type_object) != NULL;
}

static const char *
power_text(json_object *state, int outlet)
{
	char key[NAME];

	snprintf(key, sizeof key, "POWER%d", outlet);
	if (outlet == 1 && plug_text(state, key) == NULL)
		return plug_text(state, "POWER");
	return plug_text(state, key);
}

static int
find_outlet(struct plug *p, struct err *err)
{
	json_object *answer = run(p, "Status+11", err);
	json_object *state = plug_member(answer, "StatusSTS", json_type_object);
	int n = 0;

	if (answer == NULL)
		return -1;
	while (power_text(state, n + 1) != NULL)
		n++;
	if (plug_choose_outlet(p, 1, n, err) != 0)
		return -1;
	p->outlets = n;
	p->power_word = power_text(state, p->outlet);
	return 0;
}

static int
read_mac(struct plug *p, struct err *err)
{
	json_object *answer = run(p, "Status+5", err);
	json_object *net = plug_member(answer, "StatusNET", json_type_object);

	if (answer == NULL)
		return -1;
	if (!plug_parse_mac(p->mac, plug_text(net, "Mac")))
		return plug_is_garbled("Status 5", err);
	return 0;
}

static bool
are_all_off(const struct plug *p)
{
	const char *bits =
	    json_object_get_string(json_object_object_get(p->status, "Power"));

	return strspn(bits, "0") == strlen(bits);
}

/* A meter that several outlets share counts only while all of them are off. */
static bool
add_load(struct plug *p, json_object *power)
{
	bool valid = true;
	size_t n;

	if (!json_object_is_type(power, json_type_array))
		return !are_all_off(p) || plug_add_load(p, power);
	n = json_object_array_length(power);
	for (size_t i = 0; i < n; i++)
		if (n == (size_t)p->outlets ? i + 1 == (size_t)p->outlet :
					      are_all_off(p))
			valid &= plug_add_load(p,
			    json_object_array_get_idx(power, i));
	return valid;
}

static int
read_meter(struct plug *p, struct err *err)
{
	json_object *answer = run(p, "Status+10", err), *power = NULL;
	json_object *sensors =
	    plug_member(answer, "StatusSNS", json_type_object);

	if (answer == NULL)
		return -1;
	json_object_object_get_ex(plug_member(sensors, "ENERGY",
				      json_type_object),
	    "Power", &power);
	if (sensors == NULL || !add_load(p, power))
		return plug_is_garbled("Status 10", err);
	return 0;
}

static int
read_power(struct plug *p, struct err *err)
{
	json_object *answer;
	int is_on;

	if (find_outlet(p, err) != 0 ||
	    (answer = run(p, "Status", err)) == NULL)
		return -1;
	p->status = plug_member(answer, "Status", json_type_object);
	if ((is_on = bit_of(p, "Power")) < 0)
		return plug_is_garbled("Status", err);
	if ((!is_on && read_meter(p, err) != 0) || read_mac(p, err) != 0)
		return -1;
	return is_on;
}

/* A restart restores the saved state, whatever PowerOnState says. Older
 * releases have no PowerLock. */
static int
check_start(struct plug *p, struct err *err)
{
	const int start = number(p->status, "PowerOnState");
	const bool restores = number(p->status, "SaveState") != 0;

	if (start < 0)
		return plug_is_garbled("Status", err);
	if (start != STARTS_OFF && start != STARTS_AS_SAVED)
		return plug_is_unsafe("PowerOnState",
		    "in its console, enter PowerOnState 3", err);
	if (restores && number(p->status, "SaveData") != 1)
		return plug_is_unsafe("SaveData",
		    "in its console, enter SaveData 1", err);
	if (bit_of(p, "PowerLock") > 0)
		return err_set(err, ERR_REFUSED,
		    "PowerLock keeps the plug from switching; in its console, "
		    "enter PowerLock%d 0",
		    p->outlet);
	p->forgets_state = start == STARTS_OFF || !restores;
	return 0;
}

static int
refuse(const char *command, struct err *err)
{
	char cure[2 * NAME];

	snprintf(cure, sizeof cure, "in its console, enter %s 0", command);
	return plug_is_unsafe(command, cure, err);
}

static int
check_pulse(struct plug *p, struct err *err)
{
	char command[NAME];
	json_object *answer;

	snprintf(command, sizeof command, "PulseTime%d", p->outlet);
	if (query(&answer, p, command, err) != 0)
		return -1;
	if (answer != NULL &&
	    number(plug_member(answer, command, json_type_object), "Set") != 0)
		return refuse(command, err);
	if (query(&answer, p, "TimedPower", err) != 0)
		return -1;
	if (plug_member(answer, "TimedPower", json_type_array) != NULL)
		return plug_is_unsafe("TimedPower", "wait until it has ended",
		    err);
	return 0;
}

/* Older releases have the timers in groups of four, and "Arm" for "Enable". */
static int
check_timer(const struct plug *p, json_object *timers, int n, struct err *err)
{
	char name[NAME], group[NAME];
	json_object *timer;
	int output;

	snprintf(name, sizeof name, "Timer%d", n);
	snprintf(group, sizeof group, "Timers%d", (n + 3) / 4);
	if ((timer = plug_member(timers, name, json_type_object)) == NULL)
		timer =
		    plug_member(plug_member(timers, group, json_type_object),
			name, json_type_object);
	if (timer == NULL)
		return plug_is_garbled("Timers", err);
	if (number(timer, "Enable") == 0 || number(timer, "Arm") == 0)
		return 0;
	output = number(timer, "Output");
	if (output > 0 && output != p->outlet &&
	    number(timer, "Action") != ACTION_RULE)
		return 0;
	return refuse(name, err);
}

static int
check_timers(struct plug *p, struct err *err)
{
	json_object *answer;

	if (query(&answer, p, "Timers", err) != 0)
		return -1;
	if (answer == NULL || is_off(p, answer, "Timers"))
		return 0;
	for (int n = 1; n <= TIMERS; n++)
		if (check_timer(p, answer, n, err) != 0)
			return -1;
	return 0;
}

/* A rule or a script may do anything, and with SetOption85 the plug follows the
 * others of its device group. Older releases answer {"Rule1":"OFF"}. */
static int
check_program(struct plug *p, const char *command, struct err *err)
{
	json_object *answer, *set;

	if (query(&answer, p, command, err) != 0)
		return -1;
	set = plug_member(answer, command, json_type_object);
	if (answer == NULL || is_off(p, answer, command) ||
	    is_off(p, set, "State") || str_same(plug_text(set, "Rules"), ""))
		return 0;
	return refuse(command, err);
}

/* The plug switches on again some time after it has reached such a limit. Only
 * an ESP32 has one for each outlet, and repeats the number. */
static int
check_limit(struct plug *p, const char *limit, int outlet, struct err *err)
{
	char command[NAME];
	json_object *answer;

	snprintf(command, sizeof command, "%s%d", limit, outlet);
	if (query(&answer, p, command, err) != 0)
		return -1;
	if (answer == NULL || number(answer, command) == 0 ||
	    number(answer, limit) == 0)
		return 0;
	return refuse(command, err);
}

static int
check(struct plug *p, struct err *err)
{
	static const char *const programs[] = { "Rule1", "Rule2", "Rule3",
		"Script", "SetOption85" };

	if (check_start(p, err) != 0 || check_pulse(p, err) != 0 ||
	    check_timers(p, err) != 0)
		return -1;
	for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
		if (check_program(p, programs[i], err) != 0)
			return -1;
	/* From release 14.2 on, an ESP32's first limit switches all outlets. */
	if ((p->outlet != 1 && check_limit(p, "MaxPower", 1, err) != 0) ||
	    check_limit(p, "MaxPower", p->outlet, err) != 0)
		return -1;
	return check_limit(p, "MaxEnergy", p->outlet, err);
}

/* Without SetOption21, the meter reads 0 whenever the relays are ordered off
 * (Energy200ms in xdrv_03_energy.ino). The option changes nothing else. */
static int
set(struct plug *p, bool on, struct err *err)
{
	char command[NAME];

	if (!on && run(p, "SetOption21+1", err) == NULL)
		return -1;
	snprintf(command, sizeof command, "Power%d+%d", p->outlet, on);
	return run(p, command, err) != NULL ? 0 : -1;
}

const struct plug_kind plug_tasmota = { .detect = detect,
	.read = read_power,
	.check = check,
	.set = set,
	.remember = "in its console, enter PowerOnState 3 and SetOption0 1" };
