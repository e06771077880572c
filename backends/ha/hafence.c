/* Pacemaker's fence agent: it polls and acts, and core/ha/fencewait.c decides.
 */
#include "backends/ha/hafence.h"

#include <string.h>

#include "backends/ha/haprobe.h"
#include "backends/step/tool.h"
#include "core/base/units.h"

struct agent {
	const struct conf *conf;
	const char *journal;
	const struct hafence_call *call;
	uint32_t host;
	struct err report; /* the last one of its devices */
};

static struct mono
now(void)
{
	return mono_add_ms(MONO_ZERO, tool_now_ms());
}

static int
take_poll(struct fence_poll *p, struct agent *a, bool with_device,
    struct err *err)
{
	const char *gateway = a->call->gateway;
	int64_t began_ms = tool_now_ms();
	struct haprobe_notes notes;
	int member;

	*p = (struct fence_poll){ .power = POWER_UNASKED };
	if (with_device) {
		p->power = haprobe_power(a->conf, a->host, "quick", &a->report);
		p->power_ms = tool_now_ms() - began_ms;
	}
	notes = haprobe_notes(a->conf, a->journal, a->host);
	if (notes.distrusted)
		return err_set(err, ERR_REFUSED,
		    "the fence device of %s may be that of another "
		    "host",
		    a->call->host);
	p->held = notes.held;
	p->answers = haprobe_answers(a->conf, a->host);
	p->isolated = gateway[0] != '\0' && !haprobe_ping(gateway);
	p->unplugged = p->isolated && haprobe_is_unplugged(gateway);
	member = haprobe_member(a->conf, a->host, err);
	p->member = member > 0;
	return member < 0 ? -1 : 0;
}

static int
explain_block(const struct agent *a, const struct fence_poll *p,
    struct err *err)
{
	err_set(err, ERR_FAILED, "%s", a->report.msg);
	if (p->power == POWER_OFF)
		return err_prefix(err, "%s still answers pings", a->call->host);
	if (p->unplugged)
		return err_prefix(err, "this host has no link to its switch");
	if (p->held)
		return err_prefix(err, "HA is on hold, or read_only is set");
	return -1;
}

static int
cut_power(const struct agent *a, struct err *err)
{
	return haprobe_power(a->conf, a->host, "off", err) == POWER_OFF ? 0 :
									  -1;
}

static int
fence(struct agent *a, struct fencewait *w, struct err *err)
{
	enum fencewait_step step = FENCEWAIT_POLL;
	struct fence_poll p;

	while (take_poll(&p, a, step == FENCEWAIT_ASK, err) == 0) {
		step = fencewait_next(w, &p, now());
		switch (step) {
		case FENCEWAIT_POLL:
			tool_sleep(FENCEWAIT_PAUSE_MS, NULL);
			break;
		case FENCEWAIT_ASK: break;
		case FENCEWAIT_CUT: return cut_power(a, err);
		case FENCEWAIT_IS_OFF: return 0;
		case FENCEWAIT_IS_MEMBER:
			return err_set(err, ERR_REFUSED,
			    "Corosync reaches %s, so it keeps its power",
			    a->call->host);
		case FENCEWAIT_BLOCKED: return explain_block(a, &p, err);
		}
	}
	return -1;
}

int
hafence_off(const struct conf *conf, const char *journal,
    const struct hafence_call *call, struct err *err)
{
	struct agent a = { conf, journal, call,
		.host = conf_find_host(conf, call->host) };
	struct fencewait w = { .yields = strcmp(call->first, call->host) == 0,
		.began = now() };
	int64_t running_ms;

	if (a.host == CONF_NO_HOST || conf->hosts[a.host].is_self)
		return err_set(err, ERR_REFUSED,
		    "%.100s is no peer of this host", call->host);
	if (call->token[0] == '\0')
		w.yields = a.host < conf_self(conf);
	else if (units_parse_ms(&w.token_ms, call->token) != 0 ||
	    w.token_ms > INT32_MAX)
		return err_set(err, ERR_CONF,
		    "the fence agent has an invalid token; run xendeck ha "
		    "enable");
	/* corosync.conf keeps its token when fence_delay is lowered. */
	if (w.token_ms > 0 && (running_ms = haprobe_token_ms()) > w.token_ms)
		w.token_ms = running_ms;
	if (fence(&a, &w, err) == 0)
		return 0;
	/* Pacemaker retries at once, and for ever. */
	tool_sleep(FENCEWAIT_PAUSE_MS, NULL);
	return -1;
}

int
hafence_test(const struct conf *conf, uint32_t host, struct err *err)
{
	return haprobe_power(conf, host, "status", err) == POWER_ON ? 0 : -1;
}
