/* The step of `fence verify`. It shuts an empty host down, which its BMC must
 * report, and cuts its outlets. The devices are the host's own if it boots when
 * they switch on. */
#include "backends/fence/verification.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/fence/peer_probe.h"
#include "backends/hosts/servercall.h"
#include "backends/pool/hostcall.h"
#include "core/ha/mains.h"

enum {
	POLL_MS = 3000,
	SHUTDOWN_MS = 10 * 60 * 1000,
	LAST_WRITES_MS =
	    60000,            /* from the last ping to the end of a shutdown */
	DISCHARGE_MS = 15000, /* of the power supplies */
	BOOT_MS = 10 * 60 * 1000,
};

struct trial {
	struct taskrun *t;
	uint32_t host;
	const char *name, *boot_id;
	/* The settings with only these devices of the host; or NULL. */
	const struct conf *bmcs, *outlets;
	bool is_wrong;     /* the test has disproved a device */
	struct err report; /* the last one of a device */
};

static const struct conf *
select_devices(const struct trial *x, bool outlets)
{
	const struct conf *all = x->t->conf;
	const struct conf_host *h = &all->hosts[x->host];
	struct conf *conf = arena_alloc(&x->t->mem, sizeof *conf);
	struct conf_host *part;

	*conf = *all;
	conf->hosts = arena_array(&x->t->mem, all->nhosts, sizeof *h);
	memcpy(conf->hosts, all->hosts, all->nhosts * sizeof *h);
	part = &conf->hosts[x->host];
	part->fences = arena_array(&x->t->mem, h->nfences, sizeof *h->fences);
	part->nfences = 0;
	for (size_t i = 0; i < h->nfences; i++)
		if (mains_is_outlet(&h->fences[i]) == outlets) {
			part->fences[part->nfences] = h->fences[i];
			part->fences[part->nfences++].level =
			    1; /* all must work */
		}
	return part->nfences > 0 ? conf : NULL;
}

static bool
reports(struct trial *x, const struct conf *devices, enum fence_power power)
{
	return peer_probe_power(devices, x->host, &x->report) == power;
}

/* Returns 1 once the condition holds, 0 if the time is up, or -1. */
static int
await(struct trial *x, bool (*holds)(struct trial *x), int64_t ms,
    struct err *err)
{
	int64_t end = tool_now_ms() + ms;

	while (!holds(x)) {
		if (tool_now_ms() >= end)
			return 0;
		if (tool_sleep(POLL_MS, err) != 0)
			return -1;
	}
	return 1;
}

static const char *
read_boot_id(struct trial *x, struct err *err)
{
	return servercall(x->t, x->name, TOOL_ARGV("ha_boot_id"), err);
}

/* A firewall may drop all pings. */
static bool
is_unreachable(struct trial *x)
{
	return !peer_probe_answers(x->t->conf, x->host) &&
	    read_boot_id(x, &(struct err){ 0 }) == NULL;
}

static bool
is_reported_off(struct trial *x)
{
	return reports(x, x->bmcs != NULL ? x->bmcs : x->outlets, POWER_OFF);
}

static bool
is_any_off(struct trial *x)
{
	return is_reported_off(x) ||
	    peer_probe_seems_off_itself(x->t->conf, x->host);
}

static bool
has_booted(struct trial *x)
{
	const char *id = read_boot_id(x, &(struct err){ 0 });

	return id != NULL && id[0] != '\0' && strcmp(id, x->boot_id) != 0;
}

/* A wrong outlet may feed any of the other hosts. */
static int
check_no_vm_runs(struct trial *x, struct err *err)
{
	const struct conf *conf = x->t->conf;

	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (i != x->host && !conf_is_server(conf, i) &&
		    hostcall(x->t, conf->hosts[i].name,
			TOOL_ARGV("require_empty"), err) == NULL)
			return err_prefix(err,
			    "no outlet was cut, as a wrong one could hit %s",
			    conf->hosts[i].name);
	return 0;
}

static int
prepare(struct trial *x, struct err *err)
{
	if (x->host == CONF_NO_HOST || conf_self(x->t->conf) == CONF_NO_HOST ||
	    x->host == conf_self(x->t->conf) ||
	    x->t->conf->hosts[x->host].nfences == 0)
		return err_set(err, ERR_REFUSED,
		    "%s is no peer with a fence device", x->name);
	x->bmcs = select_devices(x, false);
	x->outlets = select_devices(x, true);
	if ((x->bmcs != NULL && !reports(x, x->bmcs, POWER_ON)) ||
	    (x->outlets != NULL && !reports(x, x->outlets, POWER_ON)))
		return err_set(err, ERR_FAILED, "it runs, but %s",
		    x->report.msg);
	if (x->outlets != NULL && check_no_vm_runs(x, err) != 0)
		return -1;
	return (x->boot_id = read_boot_id(x, err)) != NULL ? 0 : -1;
}

/* The shutdown may end the connection before the answer is out. */
static int
shut_down(struct trial *x, struct err *err)
{
	int rc;

	if (hostcall(x->t, x->name, TOOL_ARGV("shut_down"), err) == NULL &&
	    err->kind != ERR_UNREACHABLE)
		return -1;
	if ((rc = await(x, is_unreachable, SHUTDOWN_MS, err)) == 0)
		return err_set(err, ERR_FAILED,
		    "it did not shut down within %d minutes",
		    SHUTDOWN_MS / 60000);
	if (rc > 0)
		rc = await(x, is_any_off,
		    x->bmcs != NULL ? SHUTDOWN_MS : LAST_WRITES_MS, err);
	return rc < 0 ? -1 : 0;
}

/* This host's own device is then the one that can switch the peer on. */
static int
report_swap(struct trial *x, struct err *err)
{
	const struct conf *conf = x->t->conf;
	uint32_t self = conf_self(conf);
	bool is_on = peer_probe_switch_on(conf, self, &x->report) == 0;

	x->is_wrong = true;
	return err_set(err, ERR_FAILED,
	    "the fence devices are swapped: that of %s reported the shutdown "
	    "of %s. Correct both. %s %s",
	    conf->hosts[self].name, x->name, x->name,
	    is_on ? "is booting" : "must be switched on by hand");
}

/* With a BMC, the boot would prove nothing about the outlets. */
static int
cut_outlets(struct trial *x, struct err *err)
{
	if (check_no_vm_runs(x, err) != 0)
		return -1;
	setenv(VERIFICATION_RUNS, "yes", 1);
	if (peer_probe_cut(x->outlets, x->host, PEER_PROBE_ANY_TIME, err) !=
		POWER_OFF ||
	    tool_sleep(DISCHARGE_MS, err) != 0)
		return -1;
	x->is_wrong = x->bmcs != NULL && !reports(x, x->bmcs, POWER_UNKNOWN);
	if (x->is_wrong)
		return err_set(err, ERR_FAILED,
		    "its BMC answers while its outlets are off, so an outlet "
		    "is wrong or missing");
	return 0;
}

static int
test_devices(struct trial *x, struct err *err)
{
	const struct conf *conf = x->t->conf;
	struct err cut = { 0 };
	int rc = 0;

	if (!is_reported_off(x)) {
		if (peer_probe_seems_off_itself(conf, x->host))
			return report_swap(x, err);
		x->is_wrong = x->bmcs != NULL && reports(x, x->bmcs, POWER_ON);
		if (x->bmcs != NULL)
			return err_set(err, ERR_FAILED,
			    "it has shut down, but %s. Switch %s on by hand, "
			    "and correct that device",
			    x->report.msg, x->name);
	}
	if (x->outlets != NULL)
		rc = cut_outlets(x, &cut);
	if (rc == 0 && (x->is_wrong = !is_unreachable(x)))
		rc = err_set(&cut, ERR_FAILED,
		    "it runs while its fence device reports off");
	if (peer_probe_switch_on(conf, x->host, err) != 0)
		return err_prefix(err, "%s is off; switch it on by hand",
		    x->name);
	if (rc != 0)
		return err_set(err, ERR_FAILED,
		    "%s. If %s stays off, switch it on by hand", cut.msg,
		    x->name);
	if ((rc = await(x, has_booted, BOOT_MS, err)) == 0)
		return err_set(err, ERR_FAILED,
		    "it did not boot within %d minutes; switch it on by hand. "
		    "The device may be another machine's, or its firmware may "
		    "leave it off when the mains return",
		    BOOT_MS / 60000);
	return rc < 0 ? -1 : 0;
}

/* Tells each peer of the host that its devices are open, right or wrong. */
static int
publish(struct trial *x, const char *result, struct err *err)
{
	const struct conf *conf = x->t->conf;
	int rc = 0;

	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (i != x->host && !conf_is_server(conf, i) &&
		    servercall(x->t, conf->hosts[i].name,
			TOOL_ARGV("ha_tested", x->name, result), err) == NULL)
			rc = err_prefix(err, "%s cannot record the test",
			    conf->hosts[i].name);
	return rc;
}

int
verification_step(struct taskrun *t, struct err *err)
{
	const struct conf *conf = t->conf;
	struct trial x = { t, conf_find_host(conf, t->args.host),
		.name = t->args.host };

	if (prepare(&x, err) != 0 || publish(&x, "open", err) != 0 ||
	    shut_down(&x, err) != 0)
		return -1;
	if (test_devices(&x, err) != 0) {
		if (x.is_wrong)
			publish(&x, "wrong", &x.report);
		return -1;
	}
	if (publish(&x, "right", err) != 0)
		return -1;
	printf("the fence device of %s is verified\n", x.name);
	return 0;
}
