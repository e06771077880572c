/* Any bytes as a host's records. What was read must survive being written. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/model/copyrecord.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check_round_trip(const struct copyrecord *r, struct arena *a)
{
	struct copyrecord again;
	struct buf first, second;
	const char *text;

	buf_init(&first, COPYRECORD_MAX);
	buf_init(&second, COPYRECORD_MAX);
	if (copyrecord_write(&first, r) == 0) {
		text = first.p;
		if (copyrecord_read(&again, a, &text) != 1 || *text != '\0' ||
		    copyrecord_write(&second, &again) != 0 ||
		    strcmp(first.p, second.p) != 0)
			abort();
	}
	buf_free(&first);
	buf_free(&second);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct arena a = { NULL };
	const char *text = arena_strndup(&a, (const char *)data, n);
	struct copyrecord r;
	int rc;

	while ((rc = copyrecord_read(&r, &a, &text)) != 0) {
		struct lineage next = r.lineage;

		if (rc < 0)
			continue;
		check_round_trip(&r, &a);
		lineage_raise(&next, 1);
		if (!lineage_outdates(&next, &r.lineage))
			abort();
	}
	arena_free(&a);
	return 0;
}
