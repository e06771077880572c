/* Where a host's fence agents run, and whether a message on an SBD disk would
 * stop it. That needs a daemon which reads the slot, and a watchdog which
 * resets the host if the daemon cannot. Both are facts of the host's last
 * report, which the journal keeps. */
#include "core/ha/fencing.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/task.h"
#include "core/config/conf_schema.h"
#include "core/ha/deviceowner.h"
#include "core/ha/mains.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/validate/conf_fence.h"

static const char *
sbd_fault(const struct model *m, uint32_t host)
{
	const struct hostsetup *setup = model_setup(m, host);
	const char *watchdog = hostsetup_get(setup, "sbd", "watchdog");

	if (model_conf(m)->hosts[host].transport == TRANSPORT_SIM)
		return NULL;
	if (hostsetup_get(setup, "sbd", "slot") == NULL)
		return "is not known to run the sbd daemon";
	if (watchdog == NULL)
		return "runs sbd without a watchdog";
	if (strcmp(watchdog, "softdog") == 0)
		return "has loaded softdog, which cannot reset a hung dom0";
	if (hostsetup_get(setup, "sbd", "pacemaker") != NULL)
		return "runs sbd with SBD_PACEMAKER=yes, so it could outlive "
		       "its disk";
	return NULL;
}

/* The next reachable host of the cluster. One that watches an SBD disk itself
 * is preferred, as it is known to have the disk. */
static uint32_t
peer_of(const struct model *m, const struct host *h)
{
	uint32_t n = (uint32_t)model_nhosts(m), peer = REQUEST_NO_HOST;

	for (uint32_t i = 1; i < n; i++) {
		const struct host *o = model_host(m, (h->id + i) % n);

		if (o->cluster != h->cluster || o->health != HOST_LIVE)
			continue;
		if (sbd_fault(m, o->id) == NULL)
			return o->id;
		if (peer == REQUEST_NO_HOST)
			peer = o->id;
	}
	return peer;
}

/* The argument SBD of fence.sh; to be freed. */
static char *
sbd_argument(const struct model *m, const struct host *h)
{
	const struct hostsetup *setup = model_setup(m, h->id);
	const struct setup_fact *f = NULL;
	struct buf words = BUF_INIT(BUF_UNLIMITED);
	char *text;

	if (pacemaker_is_declared(m, h->cluster))
		return x_strdup("pacemaker");
	if (sbd_fault(m, h->id) != NULL)
		return NULL;
	buf_puts(&words,
	    notice_is_down_as(m, h, NOTICE_OFF) ? "waited" : "wait");
	while ((f = hostsetup_next(setup, "sbd", "slot", f)) != NULL)
		buf_printf(&words, " %s", f->value);
	text = x_strdup(words.p);
	buf_free(&words);
	return text;
}

/* Where guard moves between the hosts, a peer would fence a host, so a peer
 * tests its device. Only a new device's password is not there yet. Pacemaker
 * cuts the power, but not during a hold. */
static void
prepare(struct request *r, const struct conf_host *c, const struct model *m)
{
	const struct host *h = model_host(m, r->host);

	r->to = REQUEST_NO_HOST;
	/* The simulator has no agents, and a confirmation needs none. */
	if (c->transport == TRANSPORT_SIM || strcmp(r->arg, "confirm") == 0)
		return;
	if (conf_fence_on_peer(c) ||
	    (pacemaker_has_guard(m, h->cluster) && strcmp(r->arg, "test") != 0))
		r->to = peer_of(m, h);
	if (pacemaker_has_guard(m, h->cluster) &&
	    notice_find(m, NOTICE_HOLD, h->cluster, "") == NULL)
		r->arg2 = x_strdup("pacemaker");
	if (conf_fence_count_sbd(c) > 0)
		r->arg2 = sbd_argument(m, h);
}

void
fencing_prepare(struct request *r, const struct model *m)
{
	prepare(r, &model_conf(m)->hosts[r->host], m);
}

const char *
fencing_obstacle(const struct model *m, const struct host *h)
{
	const struct conf_host *c = &model_conf(m)->hosts[h->id];

	if (conf_fence_on_peer(c) && peer_of(m, h) == REQUEST_NO_HOST)
		return "has no reachable peer to run its fence agent";
	if (deviceowner_of(m, h) == DEVICE_FOREIGN)
		return "has the BMC of another host as its fence device";
	if (deviceowner_of(m, h) == DEVICE_SUSPECT)
		return "has a fence device that seems to have cut the wrong "
		       "host";
	if (c->nfences > 0 && conf_fence_count_sbd(c) == c->nfences &&
	    !pacemaker_is_declared(m, h->cluster))
		return sbd_fault(m, h->id);
	return NULL;
}

/* --- New devices --- */

static bool
has_device(const struct conf *conf, uint32_t host, const struct conf_fence *f)
{
	for (size_t i = 0;
	     host != CONF_NO_HOST && i < conf->hosts[host].nfences; i++)
		if (conf_section_equal(CONF_FENCE, &conf->hosts[host].fences[i],
			f))
			return true;
	return false;
}

static void
add_test(struct plan *p, uint32_t host, const struct conf_host *c,
    const struct conf_fence *f, const struct model *m)
{
	struct request r;
	struct buf device = BUF_INIT(BUF_UNLIMITED);
	char seconds[16];

	snprintf(seconds, sizeof seconds, "%d", f->timeout_ms / 1000);
	STEP_PUT(&device, .fence.agent = f->agent, .fence.seconds = seconds,
	    .fence.options = f->options,
	    .fence.password_file = f->password_file,
	    .fence.secrets_file = f->secrets_file,
	    .new_file = p->password_file);
	request_init(&r, REQ_FENCE);
	r.host = host;
	r.cluster = model_host(m, host)->cluster;
	r.arg = x_strdup("test");
	r.body = x_strdup(device.p);
	r.value = f->timeout_ms;
	prepare(&r, c, m);
	plan_add(p, &r, NULL);
	buf_free(&device);
}

/* A device that reports off proves nothing while its host is unreachable. */
static int
check_testable(uint32_t host, const struct conf_host *c,
    const struct conf *after, const struct model *m, struct err *err)
{
	const struct conf_host *twin = conf_fence_twin(after, c);

	if (twin != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has the same fence device; each host needs its own "
		    "address or outlet",
		    twin->name);
	if (host == CONF_NO_HOST)
		return err_set(err, ERR_REFUSED,
		    "add the host %s first, and then its fence device",
		    c->name);
	if (model_host(m, host)->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE,
		    "%s is unreachable, so its new fence device cannot be "
		    "tested",
		    c->name);
	if (conf_fence_on_peer(c) &&
	    peer_of(m, model_host(m, host)) == REQUEST_NO_HOST)
		return err_set(err, ERR_UNREACHABLE,
		    "%s has no reachable peer to run its fence agent", c->name);
	return 0;
}

/* A saved device may still get a new login. */
static int
check_agent(const struct conf_host *was, const struct conf_fence *f,
    struct err *err)
{
	if (conf_fence_find(was, f->agent, f->options) < was->nfences)
		return 0;
	return mains_check_agent(f->agent, err);
}

int
fencing_plan_tests(struct plan *p, const struct conf *after,
    const struct model *m, struct err *err)
{
	for (size_t i = 0; i < after->nhosts; i++) {
		const struct conf_host *c = &after->hosts[i];
		uint32_t host = conf_find_host(model_conf(m), c->name);

		for (size_t k = 0; k < c->nfences; k++) {
			if (has_device(model_conf(m), host, &c->fences[k]))
				continue;
			if (check_testable(host, c, after, m, err) != 0 ||
			    check_agent(&model_conf(m)->hosts[host],
				&c->fences[k], err) != 0)
				return -1;
			add_test(p, host, c, &c->fences[k], m);
		}
	}
	return 0;
}
