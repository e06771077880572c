/* The commands of the noun pool. */
#include "tui/call/noun.h"
#include "tui/cmd/volume/volume_list.h"

static const struct verb verb_pool_show = {
	.name = "pool show",
	.title = "Show a pool and its volumes",
	.operands = { { "POOL", .type = IS_POOL } },
	.help = "show a pool, and what each VM takes in it",
	.examples = "pool show vgs",
	.list = verb_pool_table,
	.wants = WANT_POOLS,
};

const struct noun noun_pool = {
	.name = "pool",
	.others = "storage",
	.within = "pool host cluster",
	.commands = COMMANDS(&verb_pool_show),
};
