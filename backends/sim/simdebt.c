/* core/commands/debt.sh on a simulated host. A debt lies among the host's
 * records, which simsetup.c reports. */
#include "backends/sim/simdebt.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simstore.h"
#include "backends/sim/simxl.h"
#include "core/base/mem.h"
#include "core/commands/debtsteps.h"

enum { WRITE_MS = 20 };

/* -1 without a file. */
static int64_t
version_of(const struct simstored *s)
{
	const char *text = s != NULL ? s->text : "";
	struct arena mem = { NULL };
	struct debt d;
	int64_t version =
	    debt_read(&d, &mem, &text) == 1 ? debt_version(&d) : -1;

	arena_free(&mem);
	return version;
}

static bool
is_outranked(const char *how, int64_t had, int64_t version)
{
	if (strcmp(how, "take") == 0)
		return had != version;
	return had > version || (had < 0 && strcmp(how, "update") == 0);
}

static void
change(struct simworld *w, struct simproc *p)
{
	char *name = x_asprintf("debt/%s", p->args[5]);
	char *text = x_asprintf("%sdebt\twritten\t%" PRId64 "\n",
	    p->input != NULL ? p->input : "", simworld_wall_ms(w) / 1000);
	struct simstored *s;
	int status = 0;

	simstore_stock(w);
	s = simstore_find(w, STORED_RECORD, p->host, name);
	if (strcmp(p->args[4], "remove") == 0) {
		if (s != NULL)
			s->kind = STORED_GONE;
	} else if (is_outranked(p->args[4], version_of(s),
		       strtoll(p->args[6], NULL, 10))) {
		status = DEBT_EXIT_OUTRANKED;
	} else if (s != NULL) {
		s->text = simworld_text(w, text);
	} else {
		simstore_add(w, STORED_RECORD, p->host, name, text);
	}
	x_free(name);
	x_free(text);
	simproc_end(p, status);
}

void
simdebt_begin(struct simworld *w, struct simproc *p)
{
	p->step = change;
	simproc_wait(w, p, 0, WRITE_MS);
}
