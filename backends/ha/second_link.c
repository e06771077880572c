/* Routes the traffic to a peer over Corosync's second link while the first is
 * down. Logins, migrations and mirrors all use the first link's addresses, so
 * one route serves them all, and open connections survive. Both ends see the
 * same links, so they need not agree on anything. */
#include "backends/ha/second_link.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "backends/fence/peer_routes.h"
#include "backends/step/tool.h"

extern const char detour_sh[];

enum { LOOK_MS = 5000, TOOL_MS = 30000 };

enum way { WAY_UNKNOWN, WAY_DIRECT, WAY_DETOUR };

static bool
link_is(const char *stats, const struct nodelist_node *n, int link, bool up)
{
	char line[80];

	snprintf(line, sizeof line, ".node%ld.link%d.connected (u8) = %d\n",
	    n->id, link, up);
	return strstr(stats, line) != NULL;
}

/* A detour is set again at each look, as a restart of the network drops it. */
static enum way
set_way(const struct nodelist_node *n, enum way was, enum way way)
{
	struct buf news = BUF_INIT(TOOL_CAUSE);
	struct err err;

	if (was == WAY_DIRECT && way == WAY_DIRECT)
		return way;
	if (tool_run(TOOL_ARGV("sh", "-c", detour_sh, "xendeck-detour",
			 way == WAY_DETOUR ? "on" : "off", n->first, n->second),
		NULL, &news, TOOL_MS, &err) != 0) {
		if (was != WAY_UNKNOWN)
			fprintf(stderr, "cannot change the route to %s: %s\n",
			    n->name, err.msg);
		way = WAY_UNKNOWN;
	}
	if (news.len > 0)
		fputs(news.p, stderr);
	buf_free(&news);
	return way;
}

/* A Corosync that has stopped ends the detours; a slow one changes nothing. */
static void
look(enum way *ways, const struct nodelist *nodes)
{
	struct buf stats = BUF_INIT(TOOL_OUTPUT_MAX);
	bool answered;

	buf_puts(&stats, "");
	answered = tool_status(TOOL_ARGV("corosync-cmapctl", "-m", "stats",
				   "stats.knet.node"),
		       &stats, TOOL_MS, NULL) >= 0;
	for (size_t i = 0; answered && i < nodes->n; i++) {
		const struct nodelist_node *n = &nodes->v[i];
		bool needed = link_is(stats.p, n, 0, false) &&
		    link_is(stats.p, n, 1, true);

		ways[i] = set_way(n, ways[i], needed ? WAY_DETOUR : WAY_DIRECT);
	}
	buf_free(&stats);
}

void
second_link_keep(int parent)
{
	struct pollfd end = { parent, POLLIN, 0 };
	enum way ways[HASTACK_NODES_MAX] = { WAY_UNKNOWN };
	struct nodelist nodes;

	while (poll(&end, 1, LOOK_MS) <= 0)
		if (peer_routes_read_nodes(&nodes) == 0 &&
		    nodes.v[0].second[0] != '\0')
			look(ways, &nodes);
}
