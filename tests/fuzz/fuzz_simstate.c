/* A sandbox's world is refused, or is written back as a text that can be read.
 */
#include <stdlib.h>

#include "backends/sim/simpair.h"
#include "backends/sim/simstate.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
ignore_note(void *arg, uint32_t host, const char *text)
{
	(void)arg;
	(void)host;
	(void)text;
}

/* out may be NULL. */
static bool
reads(const struct conf *conf, const char *text, struct buf *out)
{
	struct simworld *w = simworld_new(conf, ignore_note, NULL);
	bool ok = simstate_read(w, text) == 0;

	if (ok && out != NULL)
		simstate_write(out, w);
	simworld_free(w);
	return ok;
}

/* The input overwrites a part of a good text, at the place that it names. So
 * the corpus does not depend on the version. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct buf good = BUF_INIT(SIMSTATE_MAX), again = good;
	struct simworld *w;
	struct conf conf;

	conf_init(&conf);
	simpair_conf(&conf);
	w = simworld_new(&conf, ignore_note, NULL);
	simstate_write(&good, w);
	simworld_free(w);
	for (size_t i = 2; i < n; i++)
		good.p[((size_t)data[0] * 256 + data[1] + i) % good.len] =
		    (char)data[i];
	if (reads(&conf, good.p, &again) && !reads(&conf, again.p, NULL))
		abort();
	buf_free(&good);
	buf_free(&again);
	conf_free(&conf);
	return 0;
}
