/* The holds on a VM's backups, by the journal. Each cause has a function that
 * returns up to when it holds them, or 0. */
#include "core/model/hold.h"

#include "core/base/str.h"
#include "core/base/window.h"
#include "core/model/difference.h"
#include "core/model/surgestate.h"

/* An attack on one VM may have reached the others without a surge of theirs. */
static int64_t
by_surges(const struct model *m, uint32_t cluster, const char *vm)
{
	int64_t until_s = 0;
	struct surgestate s;

	(void)vm;
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_SURGE, n)) != NULL;)
		if (n->cluster == cluster &&
		    surgestate_of(&s, m, cluster, n->name) &&
		    surgestate_until_s(&s) > until_s)
			until_s = surgestate_until_s(&s);
	return until_s;
}

/* Deleting the infected VM does not clean the others. Nobody can acknowledge
 * its surge then, so that ends a week after its last backup. */
static int64_t
by_deleted_vms(const struct model *m, uint32_t cluster, const char *vm)
{
	const int64_t week_ms = INT64_C(7) * WINDOW_DAY_MS;
	int64_t until_s = 0;
	struct surgestate s;

	(void)vm;
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_PARKED, n)) != NULL;) {
		const struct notice surge = { NOTICE_SURGE, n->cluster,
			str_after(n->name, "surge\t"), n->text, n->until_ms };

		if (n->cluster == cluster && surge.name != NULL &&
		    surgestate_of_notice(&s, m, &surge) &&
		    model_wall_ms(m) - s.seen_ms < week_ms &&
		    surgestate_until_s(&s) > until_s)
			until_s = surgestate_until_s(&s);
	}
	return until_s;
}

static int64_t
by_differences(const struct model *m, uint32_t cluster, const char *vm)
{
	return difference_news(m, cluster, vm).held_s;
}

int64_t
hold_until_s(const struct model *m, uint32_t cluster, const char *vm)
{
	static int64_t (*const causes[])(const struct model *, uint32_t,
	    const char *) = { by_surges, by_deleted_vms, by_differences };
	int64_t until_s = 0;

	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++) {
		const int64_t s = causes[i](m, cluster, vm);

		until_s = s > until_s ? s : until_s;
	}
	return until_s;
}
