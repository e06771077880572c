/* Any bytes as the journal's samples of a store. They can be judged, and the
 * samples that follow them give the right growth. */
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/config/confstore.h"
#include "core/model/storegrowth.h"
#include "tests/lib/world.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

enum { DAY_MS = 86400000, DAYS = 12, KB_PER_DAY = 1000 };

struct forgery {
	struct model *m;
	char *text;
};

/* Only the module knows the notice's name. */
static void
put_forged(void *arg, const struct notice *n)
{
	const struct forgery *f = arg;
	struct notice forged = *n;

	forged.text = f->text;
	world_put_in_model(f->m, &forged);
}

static void
pass_a_day(struct world *w, int day, const struct notice_sink *to)
{
	w->wall_ms += DAY_MS;
	world_pass(w, 1);
	storegrowth_put(w->model, 0, CONFSTORE_MAIN,
	    (struct storegrowth_sample){
		w->wall_ms, 50, (int64_t)(DAYS - day) * KB_PER_DAY },
	    to);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct forgery f = { .text = x_strndup((const char *)data, n) };
	struct world w;
	int64_t kb = 0;

	world_init(&w, 1, 1);
	f.m = w.model;
	pass_a_day(&w, 0, &(struct notice_sink){ put_forged, &f });
	for (int day = 1; day <= DAYS; day++) {
		storegrowth_of(&kb, w.model, CONFSTORE_MAIN);
		pass_a_day(&w, day,
		    &(struct notice_sink){ world_put_in_model, w.model });
	}
	if (!storegrowth_of(&kb, w.model, CONFSTORE_MAIN) || kb != KB_PER_DAY)
		abort();
	world_free(&w);
	x_free(f.text);
	return 0;
}
