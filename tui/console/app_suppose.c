/* What if: things are otherwise than they are, for plans and for what hosts' deaths
 * would do. It is said in the top line as long as it is so, and no plan for it is
 * carried out. */
#include <stdio.h>
#include <string.h>

#include "core/planner/fleet_model.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_forecast.h"

static bool
has_sense(const struct app *a, uint32_t cluster, const char *what,
    struct err *err)
{
	struct fleet f;
	bool has;

	fleet_of_model(&f, a->model, cluster);
	has = supposed_apply(&a->ui.supposed, &f, cluster, NULL) == 0 &&
	    suppose(&f, what, err) == 0;
	fleet_free(&f);
	return has;
}

/* The cluster in view counts first, then any that has such a host or VM. */
static bool
find_cluster(uint32_t *cluster, const struct app *a, const char *what,
    struct err *err)
{
	uint32_t n = (uint32_t)model_conf(a->model)->nclusters;

	if (has_sense(a, *cluster, what, err))
		return true;
	for (uint32_t i = 0; i < n; i++)
		if (i != *cluster && has_sense(a, i, what, NULL)) {
			*cluster = i;
			return true;
		}
	return false;
}

static void
changed(struct app *a)
{
	a->fx.supposed = true;
	if (app_layer(a)->view == VIEW_FORECAST)
		app_forecast_renew(a);
	if (app_layer(a)->view != VIEW_PLAN)
		return;
	a->ui.planning.r.supposed = a->ui.supposed;
	cmd_plan_anew(a);
}

/* ":if down adler"; ":if" ends it. */
void
app_suppose(struct app *a, const char *what)
{
	struct supposed *s = &a->ui.supposed;
	struct err err = { 0 };
	uint32_t cluster = app_layer(a)->view == VIEW_PLAN ?
	    a->ui.planning.r.cluster : app_cluster(a);

	if (what[0] == '\0' && s->n == 0) {
		cmd_suppose(a); /* the line says what may follow */
	} else if (what[0] == '\0') {
		s->n = 0;
		app_say(a, STYLE_STATUS, "What-if scenario cleared.");
		changed(a);
	} else if (!find_cluster(&cluster, a, what, &err) ||
	    supposed_add(s, cluster, what, &err) != 0) {
		app_say(a, STYLE_WARN, "%s.", err.msg);
	} else {
		app_say(a, STYLE_STATUS, app_layer(a)->view != VIEW_PLAN &&
		    strncmp(what, "down ", 5) == 0 ?
		    ":plan %s shows the failover; :if alone ends the scenario." :
		    "Plans and forecasts assume \"%s\"; :if alone ends it.", what);
		changed(a);
	}
}

void
cmd_suppose(struct app *a)
{
	app_command_line(a, "if ");
}
