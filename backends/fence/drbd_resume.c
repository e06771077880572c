/* Resumes the frozen mirrors of a fenced host, by handing the proof to DRBD's
 * handlers. The kernel runs each only once, so a disk whose handler has died is
 * resumed here. That comes last, as DRBD then does not record that the peer is
 * outdated. */
#include "backends/fence/drbd_resume.h"

#include <stdio.h>

#include "backends/fence/drbd_sides.h"
#include "backends/fence/peer_probe.h"
#include "backends/fence/peer_routes.h"
#include "backends/hasync/peer_link.h"

enum {
	NOTICE_MS = 20000, /* above DRBD's ping-int and ping-timeout */
	HANDLER_MS = 8000,
	RESUME_MS = 20000,
	PAUSE_MS = 250,
};

static bool
is_connected(const struct fencepeer_side *s)
{
	return s->connected;
}

static bool
is_frozen(const struct fencepeer_side *s)
{
	return s->frozen && s->primary && s->up_to_date && !s->connected;
}

static bool
has_side(const struct drbd_sides *l, bool (*is)(const struct fencepeer_side *))
{
	for (size_t i = 0; i < l->n; i++)
		if (is(&l->v[i]))
			return true;
	return false;
}

/* Renews the list until it has no such side, or the time is over. */
static int
wait_while(struct drbd_sides *l, const struct conf *conf, uint32_t down,
    bool (*is)(const struct fencepeer_side *), int64_t ms, struct err *err)
{
	int64_t end = tool_now_ms() + ms;

	while (has_side(l, is) && tool_now_ms() < end) {
		tool_sleep(PAUSE_MS, NULL);
		drbd_sides_free(l);
		if (drbd_sides_list(l, conf, down, err) != 0)
			return -1;
	}
	return 0;
}

static int
resume(const struct fencepeer_side *s, struct err *err)
{
	struct fencepeer_side after;
	char minor[16];

	snprintf(minor, sizeof minor, "%d", s->minor);
	if (tool_run(TOOL_ARGV("drbdsetup", "resume-io", minor), NULL, NULL,
		RESUME_MS, err) != 0 ||
	    drbd_sides_read(&after, s->name, err) != 0)
		return -1;
	if (is_frozen(&after))
		return err_set(err, ERR_FAILED, "DRBD %s is still frozen",
		    s->name);
	return 0;
}

static int
resume_listed(struct drbd_sides *l, const struct conf *conf, uint32_t down,
    struct err *err)
{
	int rc = 0;

	if (wait_while(l, conf, down, is_connected, NOTICE_MS, err) != 0)
		return -1;
	if (has_side(l, is_connected))
		return err_set(err, ERR_REFUSED,
		    "DRBD still reaches %s, so it is not down",
		    conf->hosts[down].name);
	drbd_sides_note_off(l);
	if (wait_while(l, conf, down, is_frozen, HANDLER_MS, err) != 0)
		return -1;
	for (size_t i = 0; i < l->n; i++)
		if (is_frozen(&l->v[i]) && resume(&l->v[i], err) != 0)
			rc = -1;
	return rc;
}

int
drbd_resume_here(const struct conf *conf, uint32_t down, struct err *err)
{
	struct drbd_sides l;
	int rc;

	if (!tool_exists("drbdsetup"))
		return 0;
	rc = drbd_sides_list(&l, conf, down, err);
	if (rc == 0)
		rc = resume_listed(&l, conf, down, err);
	drbd_sides_free(&l);
	return rc;
}

/* A host whose membership is unknown is tried too. */
int
drbd_resume_everywhere(const struct conf *conf, uint32_t down, struct err *err)
{
	int rc = drbd_resume_here(conf, down, err);

	for (uint32_t i = 0; i < conf->nhosts; i++) {
		struct peer_routes routes;
		struct err ignored;

		if (i == down || conf->hosts[i].is_self ||
		    conf_is_server(conf, i) ||
		    peer_probe_member(conf, i, &ignored) == 0)
			continue;
		peer_routes_find(&routes, conf, i);
		if (peer_routes_run(&routes,
			PEER_LINK_ARGV("thaw", conf->hosts[down].name), NULL,
			err) != 0)
			rc = -1;
	}
	return rc;
}
