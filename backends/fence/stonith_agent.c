/* Pacemaker's fence agent: it polls and acts, and core/ha/fencewait.c decides.
 */
#include "backends/fence/stonith_agent.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <syslog.h>

#include "backends/fence/bmc_identity.h"
#include "backends/fence/cut_record.h"
#include "backends/fence/drbd_resume.h"
#include "backends/fence/peer_files.h"
#include "backends/fence/peer_probe.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/units.h"

struct agent {
	const struct conf *conf;
	const char *journal;
	const struct stonith_agent_call *call;
	uint32_t host;
	bool is_member;              /* at the last poll */
	bool has_cut;                /* the devices went from on to off */
	bool has_record;             /* of its cut: see cut_record.h */
	struct err report;           /* the last one of its devices */
	char logged[FENCEWAIT_TEXT]; /* the last decision */
};

static struct mono
now(void)
{
	return mono_add_ms(MONO_ZERO, tool_now_ms());
}

/* Its devices are then only asked, as during a hold. */
static bool
awaits_verification(const struct agent *a)
{
	const struct conf_host *h = &a->conf->hosts[a->host];

	return a->conf->clusters[h->cluster].fence_verified_only &&
	    h->nfences > 0 && bmc_identity_recall(h) != DEVICE_VERIFIED;
}

static int
read_notes(struct fence_poll *p, const struct agent *a, struct err *err)
{
	struct peer_probe_notes notes =
	    peer_probe_notes(a->conf, a->journal, a->host);

	p->held = notes.held || awaits_verification(a);
	if (notes.distrusted)
		return err_set(err, ERR_REFUSED,
		    "the fence device of %s may be that of another host",
		    a->call->host);
	return 0;
}

static int
take_poll(struct fence_poll *p, struct agent *a, bool with_device,
    struct err *err)
{
	const char *gateway = a->call->gateway;
	int64_t began_ms = tool_now_ms();
	bool is_pair = a->call->first[0] != '\0';
	int member;

	*p = (struct fence_poll){ .power = POWER_UNASKED };
	if (with_device) {
		p->power = peer_probe_power(a->conf, a->host, &a->report);
		p->power_ms = tool_now_ms() - began_ms;
		if (read_notes(p, a, err) != 0)
			return -1;
	}
	p->answers = peer_probe_answers(a->conf, a->host);
	p->isolated = gateway[0] != '\0' && !peer_probe_ping(gateway);
	/* Of more hosts, quorum proves that the network works. Pacemaker
	 * does not end this agent when that is lost. */
	p->alone = !p->answers && (is_pair || !peer_probe_has_quorum()) &&
	    !peer_probe_network_works(a->conf, a->host);
	member = peer_probe_member(a->conf, a->host, err);
	a->is_member = p->member = member > 0;
	p->lost = mono_add_ms(now(), -peer_probe_membership_age_ms());
	return member < 0 ? -1 : 0;
}

static int
explain_block(const struct agent *a, const struct fence_poll *p,
    struct err *err)
{
	err_set(err, ERR_FAILED, "%s", a->report.msg);
	if (p->power == POWER_OFF)
		return err_prefix(err, "%s still answers pings", a->call->host);
	if (awaits_verification(a))
		return err_prefix(err,
		    "an unverified device may not cut the power "
		    "(fence_verified_only)");
	if (p->held)
		return err_prefix(err, "HA is on hold, or read_only is set");
	if (p->alone && p->power == POWER_ON)
		return err_set(err, ERR_FAILED,
		    "nothing answers on the network towards %s, so the switch "
		    "may be down. "
		    "If the host hangs, run xendeck failover %s",
		    a->call->host, a->call->host);
	return -1;
}

/* One "off" counts until the membership changes. Pacemaker tries for ever, and
 * the lost host may be unplugged or switched on meanwhile. */
static int
check_own_device(const struct agent *a, struct err *err)
{
	char path[PATH_MAX], ring[24];
	struct buf noted = BUF_INIT(sizeof ring);
	bool swapped;

	snprintf(path, sizeof path, "%s-ha-swapped", a->journal);
	snprintf(ring, sizeof ring, "%lld",
	    (long long)peer_probe_membership_changed_ms());
	swapped = files_read(&noted, path, NULL) == 0 && noted.len > 0 &&
	    strcmp(noted.p, ring) == 0;
	buf_free(&noted);
	if (!swapped) {
		if (!peer_probe_seems_off_itself(a->conf, a->host))
			return 0;
		files_write(path, ring, strlen(ring), NULL);
	}
	return err_set(err, ERR_REFUSED,
	    "this host's own fence device has reported off, so the devices may "
	    "be swapped. Make sure that %s is off, then run xendeck failover "
	    "%s "
	    "--confirm-down %s",
	    a->call->host, a->call->host, a->call->host);
}

/* Writes the record of a cut ahead of the turn, which is short; or clears it.
 */
static int
set_record(struct agent *a, bool is_wanted, struct err *err)
{
	static const char id[] = "agent";
	const struct conf_host *h = &a->conf->hosts[a->host];

	if (is_wanted == a->has_record ||
	    (is_wanted && bmc_identity_recall(h) == DEVICE_VERIFIED))
		return 0;
	if (!is_wanted)
		cut_record_end(h, id);
	else if (cut_record_begin(h, id, err) != 0)
		return -1;
	a->has_record = is_wanted;
	return 0;
}

/* A hold may have begun during the wait for the turn. */
static int
cut_power(struct agent *a, struct fence_poll *p, struct mono by,
    struct err *err)
{
	if (read_notes(p, a, err) != 0)
		return -1;
	if (p->held)
		return explain_block(a, p, err);
	p->power = peer_probe_cut(a->conf, a->host,
	    mono_before(by, MONO_NEVER) ? mono_diff_ms(by, now()) :
					  PEER_PROBE_ANY_TIME,
	    err);
	if (p->power != POWER_OFF)
		return -1;
	/* The device has then switched another machine off. */
	if (p->answers && peer_probe_answers(a->conf, a->host))
		return err_prefix(err, "%s still answers pings", a->call->host);
	peer_files_touch(PEER_CUT, &a->conf->hosts[a->host]);
	a->has_cut = true;
	return 0;
}

/* Logs each answer of the devices, and each change of the other facts or of the
 * decision. */
static void
log_step(struct agent *a, const struct fencewait *w, const struct fence_poll *p,
    enum fencewait_step step)
{
	char text[FENCEWAIT_TEXT];

	if (p->power != POWER_UNASKED)
		syslog(LOG_INFO, "after %.1f s, %s", (double)p->power_ms / 1000,
		    a->report.msg);
	if (step == FENCEWAIT_ASK ||
	    strcmp(fencewait_describe(text, w, p, step), a->logged) == 0)
		return;
	syslog(LOG_NOTICE, "%s %s", a->call->host, text);
	memcpy(a->logged, text, sizeof text);
}

static int
fence(struct agent *a, struct fencewait *w, struct err *err)
{
	enum { LATE_CUT_MS = 10000 }; /* a failed device may still act */
	enum fencewait_step step = FENCEWAIT_ASK;
	struct fence_poll p;
	struct mono ended;

	while (take_poll(&p, a, step == FENCEWAIT_ASK, err) == 0) {
		step = fencewait_next(w, &p, now());
		log_step(a, w, &p, step);
		if (set_record(a,
			step == FENCEWAIT_CUT || fencewait_is_near(w, now()),
			err) != 0)
			return -1;
		switch (step) {
		case FENCEWAIT_POLL:
			/* As the wait begins, so that it delays no cut. */
			if (p.power == POWER_ON && w->counting &&
			    !w->confirmed && check_own_device(a, err) != 0)
				return -1;
			tool_sleep(FENCEWAIT_PAUSE_MS, NULL);
			break;
		case FENCEWAIT_ASK: break;
		case FENCEWAIT_CUT:
			if (cut_power(a, &p, w->cut_by, err) == 0)
				return 0;
			ended = now();
			syslog(LOG_WARNING, "the cut has failed: %s", err->msg);
			if (a->has_record)
				tool_sleep(LATE_CUT_MS, NULL);
			if (p.power != POWER_ON || !fencewait_resume(w, ended))
				return -1;
			step = FENCEWAIT_ASK;
			break;
		case FENCEWAIT_IS_OFF: return 0;
		case FENCEWAIT_IS_MEMBER:
			return err_set(err, ERR_REFUSED,
			    "Corosync reaches %s, so it is alive and was not "
			    "powered off",
			    a->call->host);
		case FENCEWAIT_BLOCKED: return explain_block(a, &p, err);
		}
	}
	return -1;
}

static enum fence_order
order_of(const struct stonith_agent_call *call)
{
	if (call->first[0] == '\0')
		return FENCE_MAJORITY;
	return strcmp(call->first, call->host) == 0 ? FENCE_SECOND :
						      FENCE_FIRST;
}

int
stonith_agent_off(const struct conf *conf, const char *journal,
    const struct stonith_agent_call *call, struct err *err)
{
	struct agent a = { conf, journal, call,
		.host = conf_find_host(conf, call->host) };
	struct fencewait w = { .order = order_of(call), .began = now() };
	int64_t running_ms;
	int rc;

	if (a.host == CONF_NO_HOST || conf->hosts[a.host].is_self)
		return err_set(err, ERR_REFUSED,
		    "%.100s is no peer of this host", call->host);
	if (units_parse_ms(&w.token_ms, call->token) != 0 ||
	    w.token_ms > INT32_MAX)
		return err_set(err, ERR_CONF,
		    "the fence agent has an invalid token; run xendeck ha "
		    "enable");
	/* corosync.conf keeps its token when fence_delay is lowered. */
	if (w.token_ms > 0 && (running_ms = peer_probe_token_ms()) > w.token_ms)
		w.token_ms = running_ms;
	openlog("xendeck-fence", LOG_PID, LOG_DAEMON);
	rc = fence(&a, &w, err);
	set_record(&a, false, err);
	if (rc == 0) {
		syslog(LOG_NOTICE, "%s is verified off", call->host);
		peer_files_touch(PEER_OFF, &conf->hosts[a.host]);
		if (drbd_resume_here(conf, a.host, err) != 0)
			fprintf(stderr, "%s\n", err->msg);
		bmc_identity_note_off(&conf->hosts[a.host], a.has_cut);
		return 0;
	}
	syslog(LOG_WARNING, "%s is not fenced: %s", call->host, err->msg);
	if (w.polled && !a.is_member && !w.last.answers && !w.last.alone &&
	    !w.last.isolated)
		peer_files_touch(PEER_UNFENCED, &conf->hosts[a.host]);
	/* Pacemaker retries at once, and for ever. */
	tool_sleep(FENCEWAIT_PAUSE_MS, NULL);
	return -1;
}
