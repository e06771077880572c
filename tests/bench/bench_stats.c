/* bench_stats FILE [VMS]: gives 10 hosts and 1,000 VMs, or so many, a year of
 * statistics there. Each slot is written in the order of time, once. The last
 * hour is then recorded as guard does it. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "backends/monitor/historywrite.h"
#include "core/base/prng.h"
#include "core/monitor/stats.h"

enum { HOSTS = 10, SAMPLES_PER_S = 2 };

static struct historydb db;
static struct buf lines;
static long vms = 1000;

static void
write_slot(const char *kind, int64_t step, int64_t at)
{
	static const uint64_t most[STATS_METRICS] = { 4000, 16 << 20, 100 << 20,
		200 << 20 };
	char name[16];

	for (int i = 0; i < HOSTS + vms; i++) {
		bool is_host = i < HOSTS;

		snprintf(name, sizeof name, is_host ? "h%d" : "vm%d",
		    is_host ? i : i - HOSTS);
		for (int k = 0; k < STATS_METRICS; k++) {
			int64_t series =
			    stats_series(is_host ? STATS_OF_HOST : STATS_OF_VM,
				"c", name);
			int64_t peak = (int64_t)(prng_hash((uint64_t)series,
						     (uint64_t)at) %
			    most[k]);

			stats_put(&(struct span_sink){ span_collect, &lines },
			    kind,
			    &(struct stats_row){ step, at, series, k,
				{ step * SAMPLES_PER_S, step * peak, peak } });
		}
	}
	historywrite_lines(&db, lines.p, lines.len, HISTORYWRITE_OWN);
	buf_clear(&lines);
}

int
main(int argc, char **argv)
{
	const int64_t now = time(NULL) / STATS_MINUTE * STATS_MINUTE;
	int64_t at = now - INT64_C(400) * STATS_DAY;
	clock_t began;

	if (argc == 3)
		vms = strtol(argv[2], NULL, 10);
	else if (argc != 2)
		return 2;
	buf_init(&lines, 16 << 20);
	historywrite_open(&db, argv[1]);
	historydb_query(&db, "PRAGMA synchronous = OFF", NULL, NULL, NULL);
	for (; at < now - STATS_HOUR; at += STATS_MINUTE)
		for (const struct stats_tier *t = stats_tiers;
		     t < stats_tiers + STATS_TIERS; t++)
			if (at % t->step == 0 && at > now - t->keep * 21 / 20)
				write_slot(STATS_COPY, t->step, at);
	historydb_query(&db, "PRAGMA synchronous = FULL", NULL, NULL, NULL);
	for (began = clock(); at < now; at += STATS_MINUTE)
		write_slot(STATS_NEW, STATS_MINUTE, at);
	printf("storing: %.2f %% of a core\n",
	    100.0 * (double)(clock() - began) / CLOCKS_PER_SEC / STATS_HOUR);
	fputs(db.err.msg, stderr);
	historydb_close(&db);
	buf_free(&lines);
	return db.err.kind != ERR_NONE;
}
