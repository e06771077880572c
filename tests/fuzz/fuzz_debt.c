/* Any bytes as a host's debts. What was read must survive being written. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/model/debt.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check_round_trip(const struct debt *d, struct arena *a)
{
	struct buf first = BUF_INIT(DEBT_MAX), second = BUF_INIT(DEBT_MAX);
	struct debt again;
	const char *text;

	debt_write(&first, d);
	text = first.p;
	if (!first.overflowed) {
		if (debt_read(&again, a, &text) != 1 || *text != '\0')
			abort();
		debt_write(&second, &again);
		if (strcmp(first.p, second.p) != 0)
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
	struct debt d;
	int rc;

	while ((rc = debt_read(&d, &a, &text)) != 0) {
		if (rc < 0)
			continue;
		if (strchr(d.id, '/') != NULL || debt_version(&d) < 0)
			abort();
		check_round_trip(&d, &a);
	}
	arena_free(&a);
	return 0;
}
