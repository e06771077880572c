/* ha enable writes its revision last, when the new guard runs. */
#include "tui/session/harevision.h"

#include <stdlib.h>

#include "backends/ha/hastate.h"
#include "backends/step/files.h"
#include "core/hosts/hastack.h"

const char *
harevision_advice(const struct conf *conf)
{
	long revision;
	char path[PATH_MAX];
	struct hastate s;
	struct buf text = BUF_INIT(32);

	if (conf_ha_cluster(conf) == CONF_NO_CLUSTER ||
	    conf_self(conf) == CONF_NO_HOST || hastate_init(&s, NULL) != 0)
		return NULL;
	snprintf(path, sizeof path, "%s/.revision", s.path);
	files_read(&text, path, NULL);
	revision = text.len > 0 ? strtol(text.p, NULL, 10) : 0;
	buf_free(&text);
	return revision < HASTACK_REVISION ? HAREVISION_ADVICE : NULL;
}
