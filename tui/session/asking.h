#ifndef TUI_ASKING_H
#define TUI_ASKING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/mono.h"
#include "core/commands/probe.h"
#include "core/commands/runner.h"
#include "core/config/conf.h"
#include "core/pools/pool.h"

/* Questions that are on their way to hosts, and all that was answered. They are
 * runs that only look: no job's, and in no journal. */

struct asked;

struct asking {
	int64_t extra_ms; /* of patience, for slow hosts */
	const struct runners *runners; /* borrowed */
	const char *key;               /* of their ids; borrowed */
	struct probes probes;
	struct asked *v;
	size_t n, cap;
	uint64_t last;
	uint64_t listing; /* the run of the last asking_inventory */
	uint64_t aside;   /* that of asking_list_aside, until it ends; or 0 */
	struct buf held;  /* its output */
};

void asking_init(struct asking *q, const struct runners *runners,
    const char *key);
void asking_free(struct asking *q);

/* Lines of core/commands/probe.h, any number; one that no host can be asked ends it. A
 * host that is not connected is not asked. */
void asking_ask(struct asking *q, uint32_t host, const char *lines,
    struct mono now);

/* Asks the host's fence devices for PROBE_POWER, unless that is under way. */
void asking_power(struct asking *q, const struct model *m, uint32_t host,
    struct mono now);

/* Has the model's inventory renewed. Only the last such call counts. */
void asking_inventory(struct asking *q, struct model *m,
    const struct inventory_want *want, struct mono now);
/* A listing that asking_count ignores, and that no other replaces. */
void asking_list_aside(struct asking *q, struct model *m,
    const struct inventory_want *want, struct mono now);
/* Makes that the model's inventory; false while it is under way. */
bool asking_take_aside(struct asking *q, struct model *m);
/* Cancels an inventory that examines a source, which may take hours. */
void asking_drop_source(struct asking *q, struct mono now);

struct asking_reply {
	struct buf *text; /* gets the cleaned output */
	bool succeeded;
};

/* Runs a request that changes nothing. The reply must outlive q. */
void asking_request(struct asking *q, const struct conf *conf,
    const struct request *r, struct asking_reply *reply, struct mono now);

/* Whether that was about one of these. */
bool asking_news(struct asking *q, const struct run_news *n, struct mono now);

/* Gives up what takes too long; lowers *deadline to when it is next to be
 * called. */
void asking_turn(struct asking *q, struct mono now, struct mono *deadline);

/* What an unanswered run asks, and where: REQUEST_NO_HOST for all hosts.
 * NULL if there is none. */
const char *asking_awaited(const struct asking *q, uint32_t *host);

/* How many runs have not been answered yet, apart from asking_power. */
size_t asking_count(const struct asking *q);

#endif
