/* Pacemaker's configuration. hastack_check() has checked the names and
 * addresses, so nothing needs escaping. */
#include "core/hosts/hacib.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/model/pacemaker.h"

enum { HEAD_START_S = 15 }; /* for a fence agent to cut the power */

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

/* A fenced host stays off, as that is guard's proof. */
static void
put_options(struct buf *out, bool active)
{
	buf_puts(out, "<crm_config><cluster_property_set id='xd-.options'>");
	pair(out, "xd-", "stop-all-resources", "%s", active ? "false" : "true");
	pair(out, "xd-", "stonith-enabled", "%s", active ? "true" : "false");
	pair(out, "xd-", "stonith-action", "off");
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

/* Pacemaker takes the first name that the target begins with. */
static void
put_head_start(struct buf *out, const struct hastack *h, int delay_s)
{
	const char *first = hastack_host(h, 0)->name,
		   *second = hastack_host(h, 1)->name;

	if (strlen(first) >= strlen(second))
		pair(out, PACEMAKER_POWER, "pcmk_delay_base", "%s:%ds;%s:0s",
		    first, delay_s, second);
	else
		pair(out, PACEMAKER_POWER, "pcmk_delay_base", "%s:0s;%s:%ds",
		    second, first, delay_s);
}

/* When a pair is cut apart, each fences the other. The first host has a head
 * start, which it loses without the gateway. */
static void
put_power(struct buf *out, const struct hastack *h)
{
	int delay_s = hastack_token_ms(h) / 1000 > HEAD_START_S ?
	    hastack_token_ms(h) / 1000 :
	    HEAD_START_S;
	const char *id = PACEMAKER_POWER, *gateway = hastack_gateway(h);
	struct buf names;

	buf_init(&names, out->max);
	for (size_t i = 0; i < h->n; i++)
		buf_printf(&names, "%s%s", i > 0 ? " " : "",
		    hastack_host(h, i)->name);
	buf_printf(out,
	    "<primitive id='%s' class='stonith' "
	    "type='fence_xendeck'><instance_attributes id='%s.-params'>",
	    id, id);
	pair(out, id, "pcmk_host_list", "%s", names.p);
	pair(out, id, "pcmk_host_argument", "plug");
	pair(out, id, "pcmk_off_timeout", "900s");
	if (h->n == 2) {
		put_head_start(out, h, delay_s);
		pair(out, id, "gateway", "%s", gateway != NULL ? gateway : "");
		pair(out, id, "penalty", "%d", 3 * delay_s);
	}
	buf_puts(out, "</instance_attributes>");
	put_care(out, id, 3600);
	buf_free(&names);
}

void
hacib_write(struct buf *out, const struct hastack *h)
{
	buf_puts(out, "<configuration>");
	put_options(out, true);
	buf_puts(out,
	    "<resources><primitive id='" PACEMAKER_GUARD
	    "' class='ocf' provider='xendeck' type='guard'>");
	put_care(out, PACEMAKER_GUARD, 10);
	put_power(out, h);
	buf_puts(out, "</resources></configuration>");
}

void
hacib_write_idle(struct buf *out)
{
	buf_puts(out, "<configuration>");
	put_options(out, false);
	buf_puts(out, "</configuration>");
}
