/* The commands of the noun volume. */
#include "tui/call/noun.h"
#include "tui/cmd/volume/volume_list.h"

extern const struct verb verb_volume_list, verb_volume_create,
    verb_volume_delete, verb_volume_resize, verb_volume_rename,
    verb_volume_clone, verb_volume_snapshot, verb_volume_rollback,
    verb_volume_repair;

static const struct verb verb_volume_show = {
	.name = "volume show",
	.title = "Show a volume",
	.operands = { { "VOLUME", .type = IS_VOLUME } },
	.help = "show a volume, its VM and the space that it takes",
	.examples = "volume show web1",
	.list = verb_volume_table,
	.wants = WANT_POOLS,
};

const struct noun noun_volume = {
	.name = "volume",
	.others = "vol",
	.within = "pool",
	.commands = COMMANDS(&verb_volume_list, &verb_volume_create,
	    &verb_volume_delete, &verb_volume_resize, &verb_volume_rename,
	    &verb_volume_clone, &verb_volume_snapshot, &verb_volume_rollback,
	    &verb_volume_repair, &verb_volume_show),
};
