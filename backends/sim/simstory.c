/* The migration of web1 and the shutdown of web4 are jobs in simpast.c too. */
#include "backends/sim/simstory.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/config/confstore.h"
#include "core/model/backupstate.h"
#include "core/monitor/stats.h"

#define AT(hour, minute) ((hour)*60 + (minute))
#define SLOW(vm, pool)                                                         \
	SIMSTORY_RUSHED                                                        \
	" waits for its disk: 48 ms a request; the backup of " vm              \
	" makes 81 % of the requests in pool " pool

enum { RUSH_S = 25 * 60, FAILURE_S = 190 * 60, RESTART_S = 140 };

/* Last night's backups are over by 03:00. */
int64_t
simstory_moment(int64_t now, int days, int minute)
{
	int64_t day = (now - INT64_C(3) * STATS_HOUR) / STATS_DAY;

	return (day - days) * STATS_DAY + (int64_t)minute * STATS_MINUTE;
}

int64_t
simstory_hourly_ms(int64_t now_ms)
{
	const int64_t hour_ms = INT64_C(1000) * STATS_HOUR;

	return now_ms - (now_ms - hour_ms / 2) % hour_ms;
}

struct simstory
simstory(const struct conf *conf, int64_t now)
{
	int64_t rush = simstory_moment(now, 0, AT(2, 35));
	int64_t failure = simstory_moment(now, 12, AT(4, 20));

	return (struct simstory){ conf, simstory_moment(now, 330, AT(10, 0)),
		now, { rush, rush + RUSH_S },
		{ failure, failure + FAILURE_S } };
}

struct simstory_time
simstory_downtime(const struct simstory *s, const struct conf_sim_vm *vm)
{
	if (strcmp(vm->name, "web4") == 0)
		return (struct simstory_time){
			simstory_moment(s->now, 6, AT(17, 50)), s->now
		};
	if (vm->dormant)
		return (struct simstory_time){ s->began, s->now };
	if (strcmp(vm->host, SIMSTORY_FAILED) == 0)
		return (struct simstory_time){ s->failure.from,
			s->failure.from + RESTART_S };
	return (struct simstory_time){ s->now, s->now };
}

static void
put(const struct span_sink *to, struct span span, int64_t from, int64_t until)
{
	span.since_ms = from * 1000;
	span.seen_ms = until * 1000;
	if (from < until)
		to->put(to->arg, &span);
}

/* `span` has the good state, which `bad` interrupts. */
static void
put_states(const struct simstory *s, const struct span_sink *to,
    struct span span, const char *bad, struct simstory_time when)
{
	put(to, span, s->began, when.from);
	put(to, span, when.to, s->now);
	span.state = bad;
	put(to, span, when.from, when.to);
}

static void
put_move(const struct span_sink *to, const char *vm, const char *from,
    const char *host, int64_t at)
{
	bool lost = strcmp(from, SIMSTORY_FAILED) == 0;
	char text[SPAN_TEXT_MAX];

	snprintf(text, sizeof text, "%s %s from %s to %s", vm,
	    lost ? "failed over" : "moved", from, host);
	put(to,
	    (struct span){ "mark", "berlin", vm, lost ? "failover" : "move",
		from, text, .data = host },
	    at, at + 1);
}

static void
put_vm(const struct simstory *s, const struct conf_sim_vm *vm,
    const struct span_sink *to)
{
	const struct conf *conf = s->conf;
	const struct conf_host *h =
	    &conf->hosts[conf_find_host(conf, vm->host)];
	const struct simstory_time down = simstory_downtime(s, vm);
	struct span span = { "vm", conf->clusters[h->cluster].name, vm->name,
		"", "up", "", .data = "" };

	put_states(s, to, span, vm->dormant ? "stopped" : "unreachable", down);
	if (down.from == s->failure.from) {
		put_move(to, vm->name, vm->host, "falke", down.to);
		put_move(to, vm->name, "falke", vm->host,
		    s->failure.to + STATS_MINUTE);
	}
	span.kind = "vm-check";
	span.state = "ok";
	for (size_t i = 0; i < conf->nchecks; i++) {
		span.name = conf->checks[i].name;
		if (globs_match(conf->checks[i].vms, vm->name))
			put_states(s, to, span, "critical",
			    strcmp(vm->name, SIMSTORY_RUSHED) == 0 ? s->rush :
								     down);
	}
}

void
simstory_spans(const struct simstory *s, const struct span_sink *to)
{
	for (size_t i = 0; i < s->conf->sim.nvms; i++)
		put_vm(s, &s->conf->sim.vms[i], to);
	put_move(to, "web1", "falke", "adler",
	    simstory_moment(s->now, 1, AT(9, 42)));
	put(to,
	    (struct span){ "slow", "berlin", SIMSTORY_RUSHED, "", "disk",
		s->conf->sim.pair ? SLOW("web1", "local") : SLOW("mail", "vgs"),
		.data = s->conf->sim.pair ? "the backup of web1" :
					    "the backup of mail" },
	    s->rush.from, s->rush.to);
	if (s->conf->sim.pair)
		return; /* it has neither that host nor that check */
	put(to,
	    (struct span){ "alarm", "berlin", SIMSTORY_FAILED, "host-down",
		"alarm", SIMSTORY_FAILED " is unreachable: No route to host",
		.data = "ended" },
	    s->failure.from, s->failure.to);
	put(to,
	    (struct span){ "alarm", "berlin", SIMSTORY_RUSHED,
		"service/postgresql", "alarm",
		SIMSTORY_RUSHED ": postgresql is critical: timed out",
		.data = "ended" },
	    s->rush.from, s->rush.to);
}

void
simstory_note_backup(struct model *m, uint32_t cluster, const char *vm,
    int64_t ms)
{
	const struct conf *conf = model_conf(m);
	const struct confstore_list l =
	    confstore_of(conf, conf_find_backup(conf, cluster, vm));
	char name[NOTICE_KEY];

	for (size_t i = 0; i < l.n; i++)
		notice_apply(m,
		    &(struct notice){ NOTICE_BACKUP, cluster,
			backupstate_name(name, l.v[i], vm), "",
			ms + NOTICE_LASTING_MS });
}
