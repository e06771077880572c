/* The journal's notices about removed backups. An acknowledgement withdraws its
 * notice, and keeps later reports from bringing that back. */
#include "core/model/removal.h"

#include "core/base/ranges.h"

const char *
removal_read(int64_t *at_s, const char *report)
{
	const char *subject = ranges_number(at_s, report, ' ');

	return subject != NULL && *at_s <= INT64_MAX / 1000 ? subject : NULL;
}

bool
removal_is_acked(const struct model *m, const struct notice *n)
{
	return notice_find(m, NOTICE_REMOVAL_ACK, n->cluster, n->name) != NULL;
}

void
removal_put(const struct model *m, uint32_t cluster, const char *report,
    const struct notice_sink *to)
{
	const struct notice n =
	    notice_now(m, NOTICE_REMOVAL, cluster, report, "");
	int64_t at_s;

	if (removal_read(&at_s, report) != NULL && !removal_is_acked(m, &n) &&
	    notice_find(m, n.kind, cluster, report) == NULL)
		to->put(to->arg, &n);
}
