/* Names, UUIDs and verdicts of restore tests. */
#include "core/model/restoretest_vm.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"

#define PREFIX "backup-test-"

enum { MARK_BYTES = 13, ID_DIGITS = 6 };

static const struct uuid mark = { { 0x7e, 0x57, 0xc0, 0x4d, 0x91, 0x3a, 0x4b,
    0x6e, 0x8f, 0x25, 0xd7, 0x0c, 0x68 } };

uint32_t
restoretest_draw(uint64_t seed)
{
	return (uint32_t)(seed % RESTORETEST_IDS) + 1;
}

const char *
restoretest_name(char out[RESTORETEST_NAME], uint32_t id)
{
	snprintf(out, RESTORETEST_NAME, PREFIX "%06" PRIx32, id);
	return out;
}

struct uuid
restoretest_uuid(uint32_t id)
{
	struct uuid u = mark;

	for (size_t i = sizeof u.b; i-- > MARK_BYTES; id >>= 8)
		u.b[i] = (uint8_t)id;
	return u;
}

uint32_t
restoretest_id(const struct uuid *u)
{
	uint32_t id = 0;

	if (memcmp(u->b, mark.b, MARK_BYTES) != 0)
		return 0;
	for (size_t i = MARK_BYTES; i < sizeof u->b; i++)
		id = id << 8 | u->b[i];
	return id;
}

uint32_t
restoretest_id_of_disk(const char *name)
{
	const char *id = str_begins(name, PREFIX) ? name + strlen(PREFIX) : "";

	if (strspn(id, "0123456789abcdef") != ID_DIGITS || id[ID_DIGITS] != '-')
		return 0;
	return (uint32_t)strtoul(id, NULL, 16);
}
