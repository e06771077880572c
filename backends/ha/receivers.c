/* Checks that this host could send the alarms, if it took guard over. */
#include "backends/ha/receivers.h"

#include <string.h>

#include "backends/step/hostexec.h"

enum { ROUTE_MS = 60000 };

extern const char mail_route_sh[];

/* Returns whether it has added a row. */
static bool
report_sendmail(struct buf *rows, const char *to)
{
	struct err ignored = { 0 };
	struct tool sh;
	bool is_refused;
	int rc = tool_start(&sh, "sendmail",
	    TOOL_ARGV("sh", "-c", mail_route_sh, "mail", to), SPAWN_PIPES,
	    &ignored);

	sh.stall_ms = ROUTE_MS;
	is_refused = rc == 0 && tool_finish(&sh, NULL, &ignored) != 0 &&
	    sh.status == 1 && sh.errors.len > 0;
	if (is_refused)
		buf_printf(rows,
		    "health\talarm mail\twarning this host cannot send it: "
		    "%.*s, in: xendeck notify add --mail %s\n",
		    (int)strcspn(sh.errors.p, "\t\n"), sh.errors.p, to);
	tool_free(&sh);
	return is_refused;
}

void
receivers_check(struct buf *rows, const struct conf *conf)
{
	bool needs_curl = conf->heartbeat != NULL, is_reported = false;

	for (const struct conf_reaction *r = conf->reactions;
	     r < conf->reactions + conf->nreactions; r++)
		if (r->type == REACT_WEBHOOK || r->smtp != NULL)
			needs_curl = true;
		else if (r->type == REACT_MAIL && !is_reported)
			is_reported = report_sendmail(rows, r->to);
	if (needs_curl && !tool_exists("curl"))
		buf_puts(rows,
		    "health\tcurl\twarning it is missing, so this host cannot "
		    "send alarms. Run there: apt install curl\n");
}
