/* Pacemaker fences with the same script and settings as guard tests, so a new
 * device needs no change to the CIB. */
#include "backends/ha/hafence.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "backends/journal/journal.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "core/commands/command.h"
#include "core/model/notice.h"
#include "core/safety/safety.h"
#include "core/validate/conf_fence.h"

/* It succeeds if the script's answer begins as expected. */
static int
run(const struct conf *conf, uint32_t host, const char *action,
    const char *expected, struct err *err)
{
	struct command c = { .argv = NULL };
	struct request r;
	struct buf out;
	int rc;

	request_init(&r, REQ_FENCE);
	r.host = host;
	r.to = conf_self(conf);
	r.arg = x_strdup(action);
	buf_init(&out, TOOL_OUTPUT_MAX);
	buf_puts(&out, "");
	rc = command_build(&c, conf, &r, err);
	if (rc == 0)
		rc = tool_status((const char *const *)c.argv, &out, c.limit_ms,
		    err);
	if (rc > 0 ||
	    (rc == 0 && strncmp(out.p, expected, strlen(expected)) != 0))
		rc = err_set(err, ERR_FAILED,
		    "the fence device of %s reports: %.*s",
		    conf->hosts[host].name, (int)strcspn(out.p, "\n"), out.p);
	buf_free(&out);
	command_free(&c);
	request_free(&r);
	return rc;
}

struct objections {
	const struct conf *conf;
	const char *host;
	bool held, distrusted;
};

static void
hear(void *arg, const char *key, int64_t until_ms, const char *text)
{
	struct objections *o = arg;
	struct notice n;

	if (!notice_read(&n, o->conf, key, until_ms, text) ||
	    n.cluster != conf_ha_cluster(o->conf) ||
	    until_ms / 1000 <= time(NULL))
		return;
	o->held |= n.kind == NOTICE_HOLD;
	o->distrusted |=
	    n.kind == NOTICE_DISTRUSTED && strcmp(n.name, o->host) == 0;
}

int
hafence_off(const struct conf *conf, const char *journal, const char *name,
    struct err *err)
{
	uint32_t host = conf_find_host(conf, name);
	struct objections o = { conf, .host = name };

	if (host == CONF_NO_HOST || conf->hosts[host].is_self)
		return err_set(err, ERR_REFUSED,
		    "%.100s is no peer of this host", name);
	journal_read_ready(journal, hear, &o, NULL);
	if (o.distrusted || conf_fence_twin(conf, &conf->hosts[host]) != NULL)
		return err_set(err, ERR_REFUSED,
		    "the fence device of %s may be that of another host", name);
	o.held |= safety_writable(conf, conf_ha_cluster(conf), NULL) != 0;
	if (run(conf, host, o.held ? "verify" : "off", "power is off", err) ==
	    0)
		return 0;
	return o.held ? err_prefix(err, "HA is on hold, or read_only is set") :
			-1;
}

int
hafence_test(const struct conf *conf, uint32_t host, struct err *err)
{
	return run(conf, host, "status", "power is on", err);
}
