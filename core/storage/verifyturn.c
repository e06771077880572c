/* Gives each VM and store a fixed moment in the interval of verify_every, by
 * their names. VMs that were protected on the same day are then verified on
 * different days, and none waits longer than its interval. */
#include "core/storage/verifyturn.h"

#include <string.h>

#include "core/base/hash.h"

static int64_t
offset_ms(struct verifyturn turn)
{
	uint64_t hash = hash_more(HASH_START, turn.vm, strlen(turn.vm) + 1);

	hash = hash_more(hash, turn.store, strlen(turn.store));
	return (int64_t)(hash % (uint64_t)turn.every_ms);
}

bool
verifyturn_is_due(struct verifyturn turn, int64_t now_ms, int64_t age_ms)
{
	if (turn.every_ms <= 0)
		return false;
	return age_ms > (now_ms + offset_ms(turn)) % turn.every_ms;
}
