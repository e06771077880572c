/* ha enable writes its revision last, when the new guard runs. */
#include "tui/session/harevision.h"

#include <stdlib.h>

#include "backends/ha/hastate.h"
#include "backends/hosts/servercall.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/hosts/hastack.h"

static const char *
advice_on(const char *revision)
{
	if (revision == NULL || strtol(revision, NULL, 10) >= HASTACK_REVISION)
		return NULL;
	return "An older xendeck set up HA. To upgrade it, run: xendeck ha "
	       "enable";
}

const char *
harevision_advice(const struct conf *conf)
{
	const char *advice;
	char path[PATH_MAX];
	struct hastate s;
	struct buf text;

	if (conf_ha_cluster(conf) == CONF_NO_CLUSTER ||
	    conf_self(conf) == CONF_NO_HOST || hastate_init(&s, NULL) != 0)
		return NULL;
	snprintf(path, sizeof path, "%s/.revision", s.path);
	buf_init(&text, 32);
	files_read(&text, path, NULL);
	advice = advice_on(text.len > 0 ? text.p : "");
	buf_free(&text);
	return advice;
}

const char *
harevision_advice_for(const struct conf *conf, uint32_t host)
{
	struct taskrun t = { .conf = conf };
	struct err err = { 0 };
	const char *advice = advice_on(servercall(&t, conf->hosts[host].name,
	    TOOL_ARGV("ha_program_revision"), &err));

	arena_free(&t.mem);
	return advice;
}
