/* Keeps borg from using a counter of its encryption twice. borg goes on from
 * the highest of its own record and the repository's: see crypto/nonces.py
 * in 1.2 and 1.4. After a store's snapshot is restored, both may be lower than
 * what another machine has used. So each writer first raises one to a value
 * that follows the clock, as xendeck-store does. No repository counts that
 * fast. */
#include "backends/repository/nonce.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/step/files.h"

enum { DIGITS = 16, SHIFT = 31 };

/* The new text of that file; NULL if it is high enough. A clock beyond the year
 * 2106 would use up the counters. */
static const char *
raised(struct taskrun *t, const char *path)
{
	const uint64_t now = (uint64_t)clock_wall_s();
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	bool is_low;

	if (files_read(&text, path, NULL) == 0)
		is_low = text.len == DIGITS &&
		    strtoull(text.p, NULL, 16) < now << SHIFT;
	else
		is_low = access(path, F_OK) != 0 && errno == ENOENT;
	buf_free(&text);
	return is_low && now <= UINT32_MAX ?
	    taskrun_text(t, "%016" PRIx64, now << SHIFT) :
	    NULL;
}

/* If this cannot write the record, nor can borg, which then encrypts nothing.
 */
void
nonce_raise_own(const struct repository *r)
{
	const char *folder = borg_security_directory(r->t, r->archives.id);
	const char *path, *text;

	if (!r->archives.encrypted || folder == NULL)
		return;
	path = taskrun_text(r->t, "%s/nonce", folder);
	if ((text = raised(r->t, path)) != NULL)
		files_write(path, text, DIGITS, NULL);
}

int
nonce_raise_stored(const struct repository *r, struct err *err)
{
	const char *path = taskrun_text(r->t, "%s/nonce", r->location);
	const char *text = r->archives.encrypted ? raised(r->t, path) : NULL;

	return text != NULL ? files_write(path, text, DIGITS, err) : 0;
}
