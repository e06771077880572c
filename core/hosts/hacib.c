/* Pacemaker's configuration. hastack_check() has checked the names and
 * addresses, so nothing needs escaping. */
#include "core/hosts/hacib.h"

#include <stdarg.h>
#include <stdio.h>

#include "core/ha/fencewait.h"
#include "core/hosts/hamembers.h"
#include "core/hosts/nodelist.h"
#include "core/model/pacemaker.h"

enum { DEVICES_S = 900 }; /* for a host's fence devices to cut its power */

#define OURS         "(@id='" PACEMAKER_GUARD "' or @id='" PACEMAKER_POWER "')"
#define NAMED(names) "contains(' " names " ', concat(' ', @name, ' '))"
#define PROPERTIES                                                             \
	"maintenance-mode stop-all-resources is-managed-default "              \
	"symmetric-cluster no-quorum-policy enable-startup-probes "            \
	"node-health-strategy startup-fencing stonith-enabled "                \
	"fencing-enabled stonith-action fencing-action stonith-max-attempts "  \
	"fencing-max-attempts"

/* Our own pairs have the IDs of pair(). Other resources, and properties that
 * only tune Pacemaker, stay. */
/* clang-format off */
const char hacib_drift[] =
    "//crm_config//nvpair[" NAMED(PROPERTIES) " and @id!=concat('xd-.', @name)]"
    "|//nodes//nvpair[" NAMED("standby maintenance") "]"
    "|//rsc_defaults//nvpair[" NAMED("target-role is-managed maintenance") "]"
    "|//primitive[" OURS "]/*/nvpair[@id!=concat(../../@id, '.', @name)]"
    "|//primitive[" OURS "]//op[@enabled]"
    "|//constraints/*[descendant-or-self::*/@*"
	"[.='" PACEMAKER_GUARD "' or .='" PACEMAKER_POWER "']]";
/* clang-format on */

static void __attribute__((format(printf, 4, 5)))
pair(struct buf *out, const char *id, const char *name, const char *fmt, ...)
{
	char value[HASTACK_NODES_MAX * (HASTACK_NAME_MAX + 1)];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(value, sizeof value, fmt, ap);
	va_end(ap);
	buf_printf(out, "<nvpair id='%s.%s' name='%s' value='%s'/>", id, name,
	    name, value);
}

/* A fenced host stays off, as that is guard's proof. A pause in the attempts
 * to fence would delay a failover. */
static void
put_options(struct buf *out, bool active)
{
	buf_puts(out, "<crm_config><cluster_property_set id='xd-.options'>");
	pair(out, "xd-", "stop-all-resources", "%s", active ? "false" : "true");
	pair(out, "xd-", "stonith-enabled", "%s", active ? "true" : "false");
	pair(out, "xd-", "stonith-action", "off");
	pair(out, "xd-", "stonith-max-attempts", "1000000");
	pair(out, "xd-", "cluster-recheck-interval", "2min");
	buf_puts(out, "</cluster_property_set></crm_config>");
}

/* Ends a primitive. A stop that fails must not cost the host its power. */
static void
put_care(struct buf *out, const char *id, int monitor_s)
{
	buf_printf(out, "<meta_attributes id='%s.-meta'>", id);
	pair(out, id, "resource-stickiness", "1000");
	pair(out, id, "migration-threshold", "3");
	pair(out, id, "failure-timeout", "2min");
	buf_printf(out,
	    "</meta_attributes><operations>"
	    "<op id='%s.op.start' name='start' interval='0' timeout='300s'/>"
	    "<op id='%s.op.stop' name='stop' interval='0' timeout='180s' "
	    "on-fail='block'/>"
	    "<op id='%s.op.monitor' name='monitor' interval='%ds' "
	    "timeout='120s'/>"
	    "</operations></primitive>",
	    id, id, id, monitor_s);
}

/* Agents of every version derive their waits and turns from this alone, so
 * those of a half-upgraded pair agree. What a short consensus saves depends on
 * the token in corosync.conf, which may be longer than fence_delay. */
int
hacib_token_ms(const struct hastack *h, enum hacib_turns turns)
{
	size_t source = hamembers_source(h);
	int ms = hastack_token_ms(h);
	struct nodelist l;

	if (turns == HACIB_NO_TURNS)
		return ms;
	if (source < h->n &&
	    nodelist_read(&l, h->nodes[source].interfaces) == 0 &&
	    l.token_ms > ms && l.token_ms <= INT32_MAX / 4)
		ms = (int)l.token_ms;
	if (turns == HACIB_WIDE_TURNS)
		return (int)fencewait_skewed_token_ms(ms);
	return (int)fencewait_pair_token_ms(ms);
}

/* Leaves the primitive and its parameters open. */
static void
begin_power(struct buf *out, int token_ms)
{
	int wait_s =
	    (int)(FENCEWAIT_TURNS * fencewait_turn_ms(token_ms) / 1000);
	const char *id = PACEMAKER_POWER;

	buf_printf(out,
	    "<primitive id='%s' class='stonith' "
	    "type='fence_xendeck'><instance_attributes id='%s.-params'>",
	    id, id);
	pair(out, id, "pcmk_off_timeout", "%ds", wait_s + DEVICES_S);
	pair(out, id, "token", "%dms", token_ms);
}

/* The agent does all the waiting. A merge removes no parameter, so each one is
 * written for any number of hosts. */
static void
put_power(struct buf *out, const struct hastack *h, enum hacib_turns turns)
{
	const char *id = PACEMAKER_POWER, *gateway = hastack_gateway(h);
	struct buf names;

	buf_init(&names, out->max);
	for (size_t i = 0; i < h->n; i++)
		buf_printf(&names, "%s%s", i > 0 ? " " : "",
		    hastack_host(h, i)->name);
	begin_power(out, hacib_token_ms(h, turns));
	pair(out, id, "pcmk_host_list", "%s", names.p);
	pair(out, id, "pcmk_host_argument", "plug");
	/* No delay. Pacemaker 2.1.5 logs an error for one without a host. */
	pair(out, id, "pcmk_delay_base", "%s:0s", hastack_host(h, 0)->name);
	pair(out, id, "first", "%s", h->n == 2 ? hastack_host(h, 0)->name : "");
	pair(out, id, "gateway", "%s", gateway != NULL ? gateway : "");
	buf_puts(out, "</instance_attributes>");
	put_care(out, id, 3600);
	buf_free(&names);
}

void
hacib_write_with(struct buf *out, const struct hastack *h,
    enum hacib_turns turns)
{
	buf_puts(out, "<configuration>");
	put_options(out, true);
	buf_puts(out,
	    "<resources><primitive id='" PACEMAKER_GUARD
	    "' class='ocf' provider='xendeck' type='guard'>");
	put_care(out, PACEMAKER_GUARD, 10);
	put_power(out, h, turns);
	buf_puts(out, "</resources></configuration>");
}

enum hacib_turns
hacib_usual_turns(const struct hastack *h)
{
	return h->n == 2 ? HACIB_TURNS : HACIB_NO_TURNS;
}

void
hacib_write(struct buf *out, const struct hastack *h)
{
	hacib_write_with(out, h, hacib_usual_turns(h));
}

void
hacib_write_turns(struct buf *out, const struct hastack *h,
    enum hacib_turns turns)
{
	buf_puts(out, "<configuration><resources>");
	begin_power(out, hacib_token_ms(h, turns));
	buf_puts(out,
	    "</instance_attributes></primitive></resources></configuration>");
}

void
hacib_write_idle(struct buf *out)
{
	buf_puts(out, "<configuration>");
	put_options(out, false);
	buf_puts(out, "</configuration>");
}
