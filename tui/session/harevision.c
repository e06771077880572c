/* ha enable writes its revision last, when the new guard runs. */
#include "tui/session/harevision.h"

#include <stdlib.h>
#include <string.h>

#include "backends/ha/readiness.h"
#include "backends/journal/local_state.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/hosts/hastack.h"

static bool
is_older(const struct conf *conf)
{
	long revision;
	char path[PATH_MAX];
	struct local_state s;
	struct buf text = BUF_INIT(32);

	if (conf_ha_cluster(conf) == CONF_NO_CLUSTER ||
	    conf_self(conf) == CONF_NO_HOST || local_state_init(&s, NULL) != 0)
		return false;
	snprintf(path, sizeof path, "%s/.revision", s.path);
	files_read(&text, path, NULL);
	revision = text.len > 0 ? strtol(text.p, NULL, 10) : 0;
	buf_free(&text);
	return revision < HASTACK_REVISION;
}

const char *
harevision_advice(const struct conf *conf)
{
	return is_older(conf) ? HAREVISION_ADVICE : NULL;
}

bool
harevision_peer_differs(char version[VERSION_TEXT], const struct conf *conf,
    const struct conf_host *peer)
{
	return peer->cluster == conf_ha_cluster(conf) &&
	    conf_self(conf) != CONF_NO_HOST &&
	    readiness_other_version(version, peer->name);
}

static bool
has_other_version(const struct conf *conf)
{
	char version[VERSION_TEXT];

	for (size_t i = 0; i < conf->nhosts; i++)
		if (harevision_peer_differs(version, conf, &conf->hosts[i]))
			return true;
	return false;
}

/* A host stores the settings that it is sent, even if its own guard could not
 * start with them. */
int
harevision_check(const struct conf *conf, const char *changes, struct err *err)
{
	static const char new_settings[] =
	    "*encrypt *.trunk *.reach_hosts *.domain_controller";
	char *lines = x_strdup(changes), *rest = lines, *key;
	int rc = 0;

	while (rc == 0 && (key = strtok_r(rest, "\n", &rest)) != NULL) {
		char *value = strchr(key, '\t');

		if (value == NULL)
			continue;
		*value = '\0';
		if (globs_match(new_settings, key) && has_other_version(conf))
			rc = err_set(err, ERR_REFUSED,
			    "another host may not know the setting "
			    "%s. " HAREVISION_ADVICE,
			    key);
	}
	x_free(lines);
	return rc;
}
