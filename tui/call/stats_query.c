/* Parses the arguments of `stats`, for the shell and the console. They need no
 * host, as the past matters most when one is down. */
#include "tui/call/stats_query.h"

#include <stdio.h>
#include <string.h>

#include "core/protect/poolforecast.h"
#include "tui/call/history_query.h"

int
stats_query_period(struct timeline_want *w, const struct verb_call *call,
    int64_t wall_ms, struct err *err)
{
	int64_t from_ms, to_ms;

	if (history_query_period(&from_ms, &to_ms, STATS_DAY * INT64_C(1000),
		call, wall_ms, err) != 0)
		return -1;
	w->from = from_ms > 0 ? from_ms / 1000 : 0;
	w->to = to_ms / 1000;
	if (w->from >= w->to)
		return err_set(err, ERR_USAGE,
		    "the period must start before it ends");
	return 0;
}

void
stats_query_vm(struct timeline_want *w, const char *word,
    const struct conf *conf)
{
	size_t n = strcspn(word, "/");

	snprintf(w->name, sizeof w->name, "%.*s", (int)n, word);
	w->kind = STATS_OF_VM;
	w->cluster =
	    word[n] == '/' ? conf_find_cluster(conf, w->name) : CONF_NO_CLUSTER;
	if (w->cluster != CONF_NO_CLUSTER)
		word += n + 1;
	else if (conf->nclusters == 1)
		w->cluster = 0;
	snprintf(w->name, sizeof w->name, "%s", word);
}

int
stats_query(struct timeline_want *w, const struct verb_call *call,
    const struct conf *conf, int64_t wall_ms, struct err *err)
{
	const char *word = call->args.v[0],
		   *pool = verb_call_option(call, "--pool");
	uint32_t host = conf_find_host(conf, word);

	*w = (struct timeline_want){ .kind = pool != NULL ? STATS_OF_POOL :
							    STATS_OF_HOST };
	if (strlen(word) + (pool != NULL ? strlen(pool) + 1 : 0) >=
	    sizeof w->name)
		return err_set(err, ERR_USAGE, "the name is too long");
	if (host == CONF_NO_HOST && pool != NULL)
		return err_set(err, ERR_USAGE,
		    "--pool needs a host, and none is called '%.100s'", word);
	if (host == CONF_NO_HOST)
		stats_query_vm(w, word, conf);
	else if (pool != NULL)
		poolforecast_name(w->name, word, pool);
	else
		snprintf(w->name, sizeof w->name, "%s", word);
	if (host != CONF_NO_HOST)
		w->cluster = conf->hosts[host].cluster;
	return stats_query_period(w, call, wall_ms, err);
}
