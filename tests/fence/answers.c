/* What the world answers to each program and operation. The stories judge the
 * scripts that some of these stand for. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "tests/fence/trial.h"

static int
machine_named(const char *name)
{
	for (int i = 0; i < MACHINES; i++)
		if (str_begins(name, world_names[i]))
			return i;
	return STRANGER;
}

static const char *
last_word(const struct call *c)
{
	const char *const *w = c->words;

	while (w[1] != NULL)
		w++;
	return *w;
}

static int
say(const struct call *c, const char *line)
{
	if (line != NULL)
		buf_printf(c->out, "%s\n", line);
	return line == NULL;
}

/* --- fence.sh --- */

enum { LEVEL, OPTIONS = 3, DEVICE_WORDS = 6 };
enum { OFF = 0, UNKNOWN = 1, ON = 10, SWAPPED = 11 };

static bool
is_outlet(const char *const *words)
{
	return strstr(words[OPTIONS], "plug=") != NULL;
}

static struct device *
device_of(const char *const *words)
{
	const char *key = is_outlet(words) ? "plug=" : "ip=bmc-";
	int host = machine_named(strstr(words[OPTIONS], key) + strlen(key));

	return is_outlet(words) ? &world->outlets[host] : &world->bmcs[host];
}

static int
status_of(const char *const *words)
{
	const struct device *d = device_of(words);
	const struct machine *m = &world->machines[d->wired_to];

	if (d->is_dead ||
	    (!is_outlet(words) && !m->has_mains && !m->has_second_supply))
		return UNKNOWN;
	if (d->says_off)
		return OFF;
	return (is_outlet(words) ? m->has_mains : m->is_on) ? ON : OFF;
}

/* Of the target's devices, or of this host's own. Any "on" outweighs. */
static int
status_of_all(const char *const *words, bool own)
{
	int all = UNKNOWN;

	for (; *words != NULL && all != ON; words += DEVICE_WORDS)
		if (str_same(words[LEVEL], "0") == own &&
		    status_of(words) != UNKNOWN)
			all = status_of(words);
	return all;
}

static bool
obeys(const char *const *words, bool on)
{
	const struct device *d = device_of(words);
	struct machine *m = &world->machines[d->wired_to];
	bool had_mains = m->has_mains;

	if (status_of(words) == UNKNOWN ||
	    (on ? d->ignores_on : d->ignores_off))
		return false;
	if (is_outlet(words))
		m->has_mains = on;
	if (!is_outlet(words) ||
	    (on != had_mains && !m->has_second_supply && !(on && m->stays_off)))
		world_power(d->wired_to, on);
	return true;
}

static void
cut(const char *const *words, int64_t by_ms)
{
	int64_t takes_ms = device_of(words)->order_ms;

	if (world->on_order != NULL)
		world->on_order(by_ms);
	world->orders++;
	world->order_ms = world->ms;
	if (world->ms + takes_ms > by_ms) {
		world_pass(by_ms > world->ms ? by_ms - world->ms : 0);
		return;
	}
	world_pass(takes_ms);
	for (; *words != NULL; words += DEVICE_WORDS)
		if (!str_same(words[LEVEL], "0"))
			obeys(words, false);
}

/* Outlets come first, as a BMC needs their power. */
static int
switch_on(const struct call *c)
{
	bool all = true;

	for (int outlets = 1; outlets >= 0; outlets--)
		for (const char *const *w = c->words + 2; *w != NULL;
		     w += DEVICE_WORDS)
			if (is_outlet(w) == outlets)
				all &= obeys(w, true);
	say(c,
	    all ? "power is on" : "fence_apc: Timed out waiting to power ON");
	return !all;
}

static int
ask_own_devices(const struct call *c)
{
	return status_of_all(c->words + 2, true) == OFF ? SWAPPED : 0;
}

static int
ask_devices(const struct call *c)
{
	int status = status_of_all(c->words + 2, false);

	world_pass(500);
	if (status == UNKNOWN)
		say(c, "fence_ipmilan: Connection timed out");
	else
		say(c, status == ON ? "the power is still on" : "power is off");
	return status;
}

static int
cut_in_turn(const struct call *c)
{
	cut(c->words + 2,
	    strtoll(c->words[1], NULL, 10) * 1000 -
		(world_wall_ms() - world->ms));
	return ask_devices(c);
}

static int
cut_at_once(const struct call *c)
{
	if (ask_own_devices(c) == SWAPPED)
		return ask_devices(c) == OFF ? OFF : SWAPPED;
	cut(c->words + 2, INT64_MAX);
	return ask_devices(c) != OFF;
}

/* --- The cluster and its network --- */

static int
crm_node(const struct call *c)
{
	for (int i = 0; i < MACHINES; i++)
		if (world->machines[i].is_member && world_is_up(i))
			buf_printf(c->out, "%s ", world_names[i]);
	return say(c, "");
}

static int
quorumtool(const struct call *c)
{
	say(c,
	    world->has_quorum ? "Quorate:          Yes" :
				"Quorate:          No");
	return world->has_quorum ? 0 : 2;
}

static int
cmapctl(const struct call *c)
{
	buf_printf(c->out, "runtime.config.totem.token (u32) = %lld\n",
	    (long long)world->token_ms);
	return 0;
}

static int
ping(const struct call *c)
{
	const char *address = last_word(c), *dot = strrchr(address, '.');
	long i = dot != NULL ? strtol(dot + 1, NULL, 10) - 1 : STRANGER;
	unsigned network = str_begins(address, "10.") ? 2 : 1;

	if (i >= MACHINES ? world->has_gateway :
			    world_is_up((int)i) &&
		    (world->machines[i].pings & network) != 0)
		return 0;
	world_pass(1000);
	return 1;
}

static int
neighbours(const struct call *c)
{
	(void)c;
	return !world->has_neighbour;
}

static int
known_name(const struct call *c)
{
	return say(c, last_word(c));
}

static int
ha_node(const struct call *c)
{
	struct machine *m = &world->machines[c->machine];

	if (str_same(c->words[1], "cut-age")) {
		EXPECT(str_same(c->words[2], "alpha"), "it asks about another");
		return say(c, m->cut_age);
	}
	EXPECT(str_same(c->words[1], "thaw") && str_same(c->words[2], "beta"),
	    "it has sent %s %s", c->words[1], c->words[2]);
	m->thaws++;
	return 0;
}

/* --- DRBD --- */

#define EACH_MIRROR(m)                                                         \
	for (struct mirror *m = world->mirrors;                                \
	     m < world->mirrors + WORLD_MIRRORS && m->peer_disk != NULL; m++)

static int
drbd_events(const struct call *c)
{
	EACH_MIRROR(m)
	{
		const struct fencepeer_side *s = &m->side;

		buf_printf(c->out,
		    "exists resource name:%s role:%s suspended:%s\n"
		    "exists connection name:%s conn-name:peer connection:%s\n"
		    "exists device name:%s volume:0 minor:%d disk:%s\n",
		    s->name, s->primary ? "Primary" : "Secondary",
		    s->frozen ? "fencing" : "no", s->name,
		    s->connected ? "Connected" : "Connecting", s->name,
		    s->minor, s->up_to_date ? "UpToDate" : "Consistent");
	}
	return world->has_drbd ? say(c, "exists -") : 20;
}

static int
drbd_resume(const struct call *c)
{
	EACH_MIRROR(m)
	{
		if (m->side.minor != strtol(c->words[0], NULL, 10))
			continue;
		m->resumes++;
		m->side.frozen &= m->ignores_resume;
	}
	return 0;
}

static int
drbd_dump(const struct call *c)
{
	EACH_MIRROR(m)
	{
		if (str_same(m->side.name, c->words[1]))
			buf_printf(c->out,
			    "resource %s {\n    on \"alpha\" {\n    }\n"
			    "    on \"%s\" {\n    }\n}\n",
			    m->side.name, world_names[m->peer]);
	}
	return c->out->len > 0 ? 0 : 10;
}

static int
outdate(const struct call *c)
{
	for (const char *const *name = c->words; *name != NULL; name++)
		EACH_MIRROR(m)
		{
			if (!str_same(m->side.name, *name))
				continue;
			EXPECT(m->peer == c->machine, "%s is not there", *name);
			m->outdates++;
			if (!m->peer_is_primary && !m->ignores_outdate &&
			    str_same(m->peer_disk, "UpToDate"))
				m->peer_disk = "Outdated";
			buf_printf(c->out, "%s %s/Unknown %s/DUnknown\n", *name,
			    m->peer_is_primary ? "Primary" : "Secondary",
			    m->peer_disk);
		}
	return 0;
}

static int
dmesg(const struct call *c)
{
	return buf_puts(c->out, world->dmesg);
}

/* --- Identities --- */

static int
ipmitool(const struct call *c)
{
	const struct device *d = NULL;
	size_t n = 0;

	for (const char *const *w = c->words; *w != NULL; w++) {
		n += (size_t)snprintf(world->ipmitool + n, WORLD_TEXT - n,
		    " %s", *w);
		if (str_begins(*w, "bmc-"))
			d = &world->bmcs[machine_named(str_after(*w, "bmc-"))];
	}
	return say(c,
	    d == NULL || d->is_dead ? NULL : world->machines[d->wired_to].guid);
}

static int
uuid(const struct call *c)
{
	return say(c, world->machines[c->machine].uuid);
}

static int
bmc_address(const struct call *c)
{
	say(c, world->machines[c->machine].bmc_address);
	return 0;
}

static int
resolve(const struct call *c)
{
	const char *name = str_after(c->words[0], "bmc-");

	if (name != NULL)
		buf_printf(c->out, "198.51.100.%d\n",
		    world->bmcs[machine_named(name)].wired_to + 1);
	return 0;
}

/* --- fence verify --- */

static int
boot_id(const struct call *c)
{
	return buf_printf(c->out, "6f1c2a9e-0b7d-4c55-9d3e-%012d\n",
	    world->machines[c->machine].boots);
}

static int
uptime(const struct call *c)
{
	return buf_printf(c->out, "%lld\n",
	    (long long)(world->ms - world->machines[c->machine].kernel_ms) /
		1000);
}

static int
require_empty(const struct call *c)
{
	return world->machines[c->machine].has_vm;
}

static int
shut_down(const struct call *c)
{
	struct machine *m = &world->machines[c->machine];

	EXPECT(c->machine == BETA, "it shuts another host down");
	if (!m->has_vm && !m->ignores_poweroff)
		m->poweroff_ms = world->ms;
	return m->drops_last_answer ? UNREACHABLE : m->has_vm;
}

static int
tested(const struct call *c)
{
	struct machine *m = &world->machines[c->machine];
	size_t n = strlen(m->tested);

	EXPECT(str_same(c->words[0], "beta"), "it reports on another host");
	snprintf(m->tested + n, sizeof m->tested - n, "%s%s", n > 0 ? " " : "",
	    c->words[1]);
	return 0;
}

int
answers_give(const struct call *c)
{
	static const struct {
		const char *name;
		int (*give)(const struct call *c);
	} answers[] = { { "ping", ping }, { "crm_node", crm_node },
		{ "corosync-quorumtool", quorumtool },
		{ "corosync-cmapctl", cmapctl }, { "neighbours", neighbours },
		{ "quick", ask_devices }, { "own", ask_own_devices },
		{ "cut", cut_in_turn }, { "off", cut_at_once },
		{ "on", switch_on }, { "known_name", known_name },
		{ "xendeck", ha_node }, { "events2", drbd_events },
		{ "resume-io", drbd_resume }, { "drbdadm", drbd_dump },
		{ "outdate", outdate }, { "dmesg", dmesg },
		{ "ipmitool", ipmitool }, { "ha_uuid", uuid },
		{ "ha_bmc_address", bmc_address }, { "ha_resolve", resolve },
		{ "ha_boot_id", boot_id }, { "ha_uptime", uptime },
		{ "require_empty", require_empty }, { "shut_down", shut_down },
		{ "ha_tested", tested } };

	if (c->machine != ALPHA &&
	    (!world_is_up(c->machine) ||
		(world->machines[c->machine].logins & 1U << c->network) == 0))
		return UNREACHABLE;
	for (size_t i = 0; i < sizeof answers / sizeof *answers; i++)
		if (str_same(answers[i].name, c->name))
			return answers[i].give(c);
	trial_fail("nothing answers %s", c->name);
	return 127;
}
