/* See hostcpus.h. */
#include "backends/os/hostcpus.h"

void
hostcpus_add(struct hostcpus *c, int64_t cpu, int64_t socket, int64_t node)
{
	cpuset_add(&c->sockets, socket);
	if (node >= 0 && node < OBS_NODES_MAX)
		cpuset_add(&c->nodes[node], cpu);
}

int32_t
hostcpus_sockets(const struct hostcpus *c)
{
	int32_t n = cpuset_count(&c->sockets);

	return n > 0 ? n : OBS_UNKNOWN;
}

const char *
hostcpus_text(struct arena *a, const struct cpuset *set)
{
	char text[OBS_TEXT_MAX + 1];

	return cpuset_format(text, sizeof text, set) != 0 ?
	    arena_strdup(a, text) : NULL;
}
