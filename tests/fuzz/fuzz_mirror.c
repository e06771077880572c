/* Any bytes as a host's report of its DRBD sides and its health. */
#include <stdint.h>
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/model/mirror.h"
#include "core/protect/health.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check_fault(void *arg, const struct health_fault *f)
{
	const struct model *m = arg;
	const struct remedy r =
	    healthitem_remedy(m, model_host(m, 0), &f->about);
	char text[REMEDY_TEXT];

	if (f->text[0] == '\0' || remedy_text(text, &r, "", m)[0] == '\0')
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	const struct def_file file = { HOSTSETUP_PATH,
		n > 0 ? (const char *)data : "", n, -1 };
	const struct defs *defs = defs_read(NULL, &file, 1, NULL);
	struct conf conf;
	struct model *m;
	size_t sides = 0;

	conf_init(&conf);
	x_replace(&conf_add_cluster(&conf)->name, "c");
	x_replace(&conf_add_host(&conf)->name, "h");
	m = model_new(&conf);
	model_apply(m, &(struct event){ .type = EVENT_DEFS, .u.defs = defs });
	for (struct mirror_side s = { 0 }; mirror_next_side(&s, m, 0);)
		if (++sides > n || s.resync_percent > 100 ||
		    s.out_of_sync_kb < 0)
			abort();
	health_faults(m, 0, check_fault, m);
	model_free(m);
	defs_unref(defs);
	conf_free(&conf);
	return 0;
}
