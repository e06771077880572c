/* See tally.h. */
#define _GNU_SOURCE /* MAP_ANONYMOUS */
#include "tests/baddays/tally.h"

#include <err.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

#include "core/base/format.h"
#include "tests/baddays/site.h"

enum { CONTEXT_BYTES = 4000 };

static const struct {
	unsigned seeds;
	const char *text;
} rows[TALLIES] = {
#define TALLY(id, seeds, text) [TALLY_##id] = { seeds, text },
#include "tests/baddays/tally_table.h"
};

static struct count {
	unsigned reached, failed;
} * counts;
static bool has_failed[TALLIES];
static int report;

void
tally_begin(int fd)
{
	counts = mmap(NULL, TALLIES * sizeof *counts, PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (counts == MAP_FAILED)
		err(1, "mmap");
	report = fd;
}

void
tally(enum tally what)
{
	counts[what].reached++;
}

/* A seed goes on after a failure, but reports each check only once. */
bool
tally_check(enum tally what, bool holds, const char *fmt, ...)
{
	char text[256];

	tally(what);
	if (holds)
		return true;
	FORMAT_ARGS(text, fmt);
	if (!tally_has_failed())
		site_show_log(report, CONTEXT_BYTES);
	printf("UNSAFE: rule %c: %s\n", rows[what].text[0], text);
	if (!has_failed[what])
		dprintf(report, "UNSAFE: rule %c: %s\n", rows[what].text[0],
		    text);
	counts[what].failed++;
	has_failed[what] = true;
	return false;
}

bool
tally_has_failed(void)
{
	return memchr(has_failed, true, sizeof has_failed) != NULL;
}

void
tally_clear(void)
{
	memset(counts, 0, TALLIES * sizeof *counts);
}

bool
tally_report(unsigned seeds)
{
	bool is_whole = true;

	for (enum tally i = 0; i < TALLIES; i++) {
		const bool is_missed =
		    counts[i].reached == 0 && seeds >= rows[i].seeds;

		dprintf(report, "%7u  %s%s", counts[i].reached, rows[i].text,
		    is_missed ? ": NEVER REACHED" : "");
		if (counts[i].failed > 0)
			dprintf(report, ": %u FAILED", counts[i].failed);
		dprintf(report, "\n");
		is_whole &= !is_missed;
	}
	return is_whole;
}
