/* A period is "..LAST", which no ID can be. */
#include "core/storage/backup_period.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/storage/backup.h"

const char *
backup_period_text(char out[BACKUP_PERIOD_TEXT], int64_t last_ms)
{
	snprintf(out, BACKUP_PERIOD_TEXT, "..%" PRId64, last_ms);
	return out;
}

bool
backup_period_has(const char *wanted, const char *id)
{
	int64_t ms = backup_id_ms(id);

	return ms >= 0 && strncmp(wanted, "..", 2) == 0 &&
	    ms <= strtoll(wanted + 2, NULL, 10);
}
