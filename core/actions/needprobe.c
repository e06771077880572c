/* Turns a need into a question of core/commands/probe.h. */
#include "core/actions/needprobe.h"

#include <stdio.h>
#include <string.h>

/* PROBE_ASKS if there is none. */
static enum probe_ask
question(char arg[DISK_PATH_MAX], const struct hostneed *n, uint32_t host)
{
	const struct def *file;

	snprintf(arg, DISK_PATH_MAX, "%s", n->need.path);
	if (needs_is_file(&n->need) && arg[0] != '/')
		return PROBE_ASKS;
	if (n->need.kind != NEED_ACCEPTANCE)
		return probe_named(needs_probe(&n->need));
	file = n->d->path != NULL ?
	    defs_at_path(model_defs(n->m, host), n->d->path) :
	    NULL;
	if (file == NULL || n->d->fault != NULL ||
	    strcmp(file->text, n->d->text) != 0)
		return PROBE_ASKS;
	needs_name_acceptance(arg, file);
	return PROBE_ACCEPTS;
}

bool
needprobe_ask(struct buf *lines, const struct hostneed *n, uint32_t host)
{
	char arg[DISK_PATH_MAX];
	enum probe_ask ask = question(arg, n, host);

	return ask != PROBE_ASKS && probe_line(lines, ask, arg, NULL) == 0;
}

bool
needprobe_find(const struct probe_answer **a, const struct probes *probes,
    const struct hostneed *n, uint32_t host)
{
	char arg[DISK_PATH_MAX];
	enum probe_ask ask = question(arg, n, host);

	*a = ask != PROBE_ASKS ? probes_find(probes, host, ask, arg) : NULL;
	return ask != PROBE_ASKS;
}
