/* The console takes over a changed configuration, follows guard, and runs the
 * demo's guard. */
#include <stdlib.h>
#include <string.h>

#include "core/model/notice.h"
#include "tui/console/app_cmd.h"
#include "tui/console/console_int.h"
#include "tui/session/hanode.h"
#include "tui/session/settings.h"
#include "tui/views/view.h"

/* Whether a new console would take nothing from the operator. */
static bool
may_restart(struct console *c)
{
	struct app *a = &c->app;

	return (a->jobs == NULL || jobs_running(a->jobs) == 0) &&
	    a->ui.time.mode == TIME_NOW &&
	    (ui_context(&a->ui) & (CTX_HOME | CTX_OUTPUT)) != 0 &&
	    a->vmcon.state == VMCON_CLOSED && a->vncs.n == 0 &&
	    !c->editing.open;
}

static void
follow(struct console *c)
{
	struct err why;
	enum settings_news news = settings_follow(c->o->session, true, &why);
	bool can_restart = !c->o->demo || c->o->session->conf.sim.sandbox;

	switch (news) {
	case SETTINGS_SAME: return;
	case SETTINGS_TAKEN:
		app_say(&c->app, STYLE_STATUS,
		    "The changed settings are in effect.");
		guarding_renewed(&c->guarding);
		break;
	case SETTINGS_RESTART:
		app_say(&c->app, STYLE_WARN,
		    !can_restart ? "This change has no effect in the demo, "
				   "which cannot reconnect to its hosts." :
				   "The settings have changed. The console "
				   "reconnects once no job or dialog is open.");
		break;
	case SETTINGS_INVALID:
		app_say(&c->app, STYLE_WARN, "Keeping the old settings: %s",
		    why.msg);
		session_note(c->o->session, EVENT_NO_HOST, NOTE_WARNING,
		    why.msg);
		break;
	}
	c->outdated = news == SETTINGS_RESTART && can_restart;
	c->dirty = true;
}

static bool
is_on_ha_host(const struct conf *conf)
{
	return !conf->simulated && conf_ha_cluster(conf) != CONF_NO_CLUSTER &&
	    conf_self(conf) != CONF_NO_HOST;
}

/* Without guard, this host has only a copy of its last promise. A new copy
 * shows that guard is alive elsewhere. */
static void
follow_guard(struct console *c)
{
	const struct conf *conf = &c->o->session->conf;
	uint32_t cluster = conf_ha_cluster(conf);
	bool was_left_behind = c->is_left_behind;

	if (!is_on_ha_host(conf) || hanode_runs_guard())
		return;
	if (notice_find(c->o->model, NOTICE_GUARD, cluster, "") != NULL)
		notice_apply(c->o->model,
		    &(struct notice){ NOTICE_GUARD, cluster, "", "", 0 });
	c->is_left_behind = hanode_rank() != c->first_rank &&
	    wiring_is_with_guard(conf, NULL) != 0;
	if (c->is_left_behind && may_restart(c))
		c->end = CONSOLE_MOVED + 1;
	else if (c->is_left_behind &&
	    (!was_left_behind || c->app.ui.msg[0] == '\0'))
		app_say(&c->app, STYLE_WARN,
		    "Guard has moved. The console follows from the main "
		    "screen, once no job runs.");
}

/* Forms, questions and lists of storage keep the one inventory for themselves.
 */
static bool
uses_inventory(struct app *a)
{
	enum view_id view = app_layer(a)->view;

	return a->ui.act.stage != ACT_NONE || view == VIEW_FORM ||
	    (view == VIEW_LIST && a->ui.list.waits);
}

void
console_settings_open(struct console *c)
{
	struct session *s = c->o->session;
	const char *mode = getenv("XENDECK_DEMO_GUARD");

	if (s != NULL && is_on_ha_host(&s->conf))
		c->first_rank = hanode_rank();
	if (s == NULL || !s->conf.sim.demo || s->conf.rehearsal ||
	    c->o->work == NULL)
		return;
	if (s->conf.sim.pair && !s->conf.sim.sandbox)
		c->guide = (struct guide){ GUIDE_PLUG, .since = loop_now() };
	c->guarding = (struct guarding){ s, c->o->work, .alarms = c->alarms };
	c->guarding.quiet = mode != NULL && strcmp(mode, "quiet") == 0;
	for (uint32_t i = 0; i < s->conf.nclusters; i++)
		guarding_add(&c->guarding, i);
}

void
console_settings_turn(struct console *c, struct mono now)
{
	if (c->o->session == NULL || c->o->model == NULL || c->o->vm_alone)
		return;
	follow(c);
	follow_guard(c);
	if (c->outdated && may_restart(c))
		c->end = CONSOLE_RESTART + 1;
	if (mono_reached(c->guard_due, now)) {
		c->guard_due = mono_add_ms(now, GUARD_TURN_MS);
		guarding_turn(&c->guarding, !uses_inventory(&c->app));
	}
}
