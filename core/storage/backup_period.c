/* A period is "FIRST..LAST", which no ID can be. */
#include "core/storage/backup_period.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/storage/backup.h"

const char *
backup_period_text(char out[BACKUP_PERIOD_TEXT], int64_t first_ms,
    int64_t last_ms)
{
	snprintf(out, BACKUP_PERIOD_TEXT, "%" PRId64 "..%" PRId64, first_ms,
	    last_ms);
	return out;
}

bool
backup_period_has(const char *wanted, const char *id)
{
	int64_t ms = backup_id_ms(id);
	char *dots;

	return ms >= strtoll(wanted, &dots, 10) &&
	    strncmp(dots, "..", 2) == 0 && ms <= strtoll(dots + 2, NULL, 10);
}
