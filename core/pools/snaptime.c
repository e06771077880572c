/* Keeps the times of snapshots in notices. The disks of several VMs may have
 * one name, such as disk.img, so a notice is about "HOST PATH".
 *
 * A second one is about the name alone, for the alarms, which know no path. Up
 * to 0.4.0 it was the only one, and had no text. */
#include "core/pools/snaptime.h"

#include <stdio.h>

#include "core/base/str.h"

/* Returns out. */
static const char *
place_of(char out[NOTICE_KEY], const struct host *h, const char *path)
{
	snprintf(out, NOTICE_KEY, "%s %s", h->name, path);
	return out;
}

void
snaptime_note(const struct notice_sink *to, const struct model *m,
    uint32_t host, const char *path, bool is_taken)
{
	const struct host *h = model_host(m, host);
	char place[NOTICE_KEY];
	struct notice n = { NOTICE_SNAPSHOT, h->cluster,
		place_of(place, h, path), "",
		is_taken ? model_wall_ms(m) + NOTICE_LASTING_MS : 0 };

	to->put(to->arg, &n);
	n.name = str_base_name(path);
	n.text = place;
	to->put(to->arg, &n);
}

/* Any host of a shared pool may have taken it. */
int64_t
snaptime_ms(const struct model *m, const struct volume *snapshot)
{
	const uint32_t cluster = model_host(m, snapshot->host)->cluster;
	const struct pool *p = pool_of_volume(m, snapshot);
	const struct notice *n =
	    notice_find(m, NOTICE_SNAPSHOT, cluster, snapshot->name);
	int64_t ms = n != NULL && n->text[0] == '\0' ? notice_at_ms(n) : -1;
	char place[NOTICE_KEY];

	FOR_EACH_HOST (h, m) {
		n = notice_find(m, NOTICE_SNAPSHOT, cluster,
		    place_of(place, h, snapshot->path));
		if (n != NULL && notice_at_ms(n) > ms &&
		    (h->id == snapshot->host ||
			(p != NULL && pool_on(m, p, h->id) != NULL)))
			ms = notice_at_ms(n);
	}
	return ms;
}
