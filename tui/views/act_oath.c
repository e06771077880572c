/* What somebody swears to who says that hosts are dead: what a false oath does,
 * and what is known of each of them. At night that is all there is to go by. */
#include <stdio.h>

#include "core/model/bootentry.h"
#include "core/model/hoststate.h"
#include "core/planner/reorg_plan.h"
#include "tui/session/planning.h"
#include "tui/term/text.h"
#include "tui/views/act.h"
#include "tui/widgets/doc.h"

static void
put_price(struct doc *d, const char *host, size_t dead)
{
	char text[400];

	if (dead > 1)
		snprintf(text, sizeof text, "%zu hosts are unreachable. If "
		    "only the network to them is broken, their VMs run twice "
		    "and destroy their disks: check the power of each first "
		    "(IPMI, PDU).", dead);
	else
		snprintf(text, sizeof text, "If %.100s still runs, these VMs "
		    "run twice and destroy their disks: check its power first "
		    "(IPMI, PDU).", host);
	doc_text(d, 0, STYLE_ALARM, text);
}

static void
put_last_word(struct doc *d, const struct host *h, const struct model *m)
{
	const char *why = hostoff_is(m, h) ? "it is off" :
	    h->reason != NULL ? h->reason : "";
	char when[TEXT_MAX], age[TEXT_MAX], text[400];

	if (!h->seen)
		return;
	if (h->health == HOST_LIVE) {
		snprintf(text, sizeof text, "%.100s is reachable again: it is "
		    "not down.", h->name);
		doc_text(d, 0, STYLE_ALARM, text);
		return;
	}
	text_when(when, h->last_wall_ms, model_wall_ms(m));
	text_age(age, model_wall_ms(m) - h->last_wall_ms);
	snprintf(text, sizeof text, "%.100s last answered at %s, %s "
	    "ago%s%.200s", h->name, when, age, *why != '\0' ? ": " : "", why);
	doc_text(d, 0, STYLE_NORMAL, text);
}

/* One that the goal does not name. */
static void
put_other(struct doc *d, const struct host *h, bool rests)
{
	char text[300];

	snprintf(text, sizeof text, rests ? "%.100s is in maintenance and "
	    "unreachable: confirm only if it is off." :
	    host_kept_empty(h) ? "%.100s is also unreachable. It is in "
	    "maintenance, but this console has not seen it empty: confirm only "
	    "if it is off." :
	    "%.100s is also unreachable: confirm only if it is off too.",
	    h->name);
	doc_text(d, 0, STYLE_ALARM, text);
}

/* An oath is about all that it is relied on for. */
void
act_oath_build(struct doc *d, const struct replan *r, const struct model *m)
{
	const char *name = "";
	size_t dead = 0;

	for (uint32_t i = 0; i < r->fleet.nhosts; i++)
		if (reorg_wants_oath(&r->want, i, &r->fleet, m)) {
			name = r->fleet.hosts[i].name;
			dead++;
		}
	put_price(d, name, dead);
	for (uint32_t i = 0; i < r->fleet.nhosts; i++) {
		const struct host *h = model_host(m, r->fleet.hosts[i].id);
		char text[500];
		bool rests = host_rests_empty(h);
		bool sworn = reorg_wants_oath(&r->want, i, &r->fleet, m);

		if (!reorg_names_host(&r->want, i) && (rests || sworn))
			put_other(d, h, rests);
		if (sworn)
			put_last_word(d, h, m);
		if (sworn && bootentry_warning(text, sizeof text, m, h->id, true))
			doc_text(d, 0, STYLE_ALARM, text);
	}
}
