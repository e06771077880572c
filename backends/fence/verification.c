/* The step of `fence verify`. It shuts an empty host down, which its BMC must
 * report, and cuts its outlets. The devices are the host's own if it boots when
 * they switch on. A finger on its power button does that too, so outlets with
 * no other witness must boot it twice, after the same delay. */
#include "backends/fence/verification.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/fence/peer_probe.h"
#include "backends/hosts/servercall.h"
#include "backends/pool/hostcall.h"
#include "core/base/units.h"
#include "core/ha/mains.h"
#include "core/model/slowboot.h"

enum {
	POLL_MS = 3000,
	SHUTDOWN_MS = 10 * 60 * 1000,
	LAST_WRITES_MS =
	    60000,            /* from the last ping to the end of a shutdown */
	DISCHARGE_MS = 15000, /* of the power supplies */
	BMC_BOOT_MS = 5 * 60 * 1000,
	UPTIME_ERROR_MS = 2000,
	BOOT_SPREAD_MS = 20000, /* between two self-tests of one machine */
	/* So that a press at the same time after each shutdown does not fit. */
	SECOND_CUT_MS = DISCHARGE_MS + 2 * BOOT_SPREAD_MS,
};

/* The task has this note while an outlet may be off. */
static const char cut_note[] = "outlets";

struct trial {
	struct taskrun *t;
	uint32_t host;
	const char *name, *boot_id;
	/* The settings with only these devices of the host; or NULL. */
	const struct conf *bmcs, *outlets;
	int64_t on_ms;     /* when they were last switched on */
	bool saw_shutdown; /* a device has reported that by itself */
	bool is_wrong;     /* the test has disproved a device */
	bool is_stuck;     /* a device has not switched the host on */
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
	const char *id =
	    servercall(x->t, x->name, TOOL_ARGV("ha_boot_id"), err);

	if (id == NULL || id[0] != '\0')
		return id;
	err_set(err, ERR_FAILED, "it does not report its boot ID");
	return NULL;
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
has_booted(struct trial *x)
{
	const char *id = read_boot_id(x, &(struct err){ 0 });

	return id != NULL && strcmp(id, x->boot_id) != 0;
}

/* An operator may reset a host that hangs in its poweroff. */
static bool
has_shutdown_ended(struct trial *x)
{
	return is_reported_off(x) ||
	    peer_probe_seems_off_itself(x->t->conf, x->host) ||
	    (x->bmcs != NULL && has_booted(x));
}

static bool
switches_on(struct trial *x)
{
	return peer_probe_switch_on(x->t->conf, x->host, &x->report) == 0;
}

static bool
has_rejoined(struct trial *x)
{
	return peer_probe_member(x->t->conf, x->host, &x->report) > 0;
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
	return x->outlets != NULL ? check_no_vm_runs(x, err) : 0;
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
		rc = await(x, has_shutdown_ended,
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

/* An unreachable host may still have its power. */
static int
report_inconclusive(struct trial *x, struct err *err)
{
	if (!reports(x, x->bmcs, POWER_ON))
		return err_set(err, ERR_FAILED,
		    "the test is inconclusive: %s. If %s stays off, switch it "
		    "on by hand",
		    x->report.msg, x->name);
	return err_set(err, ERR_FAILED,
	    "the test is inconclusive: %s left the network, but its BMC "
	    "reports on. If it hangs in its poweroff, reset it and repeat the "
	    "test. If it is off, that BMC is another machine's: switch %s on "
	    "by hand, and correct the device",
	    x->name, x->name);
}

/* With a BMC, the boot would prove nothing about the outlets. */
static int
cut_outlets(struct trial *x, int64_t ms, struct err *err)
{
	if (check_no_vm_runs(x, err) != 0 ||
	    taskrun_note(x->t, cut_note, "off", err) != 0)
		return -1;
	setenv(VERIFICATION_RUNS, "yes", 1);
	if (peer_probe_cut(x->outlets, x->host, PEER_PROBE_ANY_TIME, err) !=
		POWER_OFF ||
	    tool_sleep(ms, err) != 0)
		return -1;
	x->is_wrong = x->bmcs != NULL && !reports(x, x->bmcs, POWER_UNKNOWN);
	if (x->is_wrong)
		return err_set(err, ERR_FAILED,
		    "its BMC answers while its outlets are off, so an outlet "
		    "is wrong or missing");
	return 0;
}

/* A BMC that has lost its mains must boot first. */
static int
switch_on(struct trial *x, struct err *err)
{
	int rc;

	x->on_ms = tool_now_ms();
	rc = await(x, switches_on,
	    x->bmcs != NULL && x->outlets != NULL ? BMC_BOOT_MS : 0, err);
	if (rc > 0)
		return 0;
	if (tool_check_cancel(err) != 0)
		return -1;
	x->is_stuck = true;
	return err_set(err, ERR_FAILED,
	    "%s. If %s stays off, switch it on by hand", x->report.msg,
	    x->name);
}

/* Shuts the host down, cuts any outlets for that long, and boots it. */
static int
power_cycle(struct trial *x, int64_t cut_ms, struct err *err)
{
	const struct conf *conf = x->t->conf;
	int64_t boot_ms = slowboot_limit_ms(conf, x->host);
	struct err cut = { 0 };
	int rc = 0;

	if ((x->boot_id = read_boot_id(x, err)) == NULL ||
	    shut_down(x, err) != 0)
		return -1;
	x->saw_shutdown = is_reported_off(x);
	if (!x->saw_shutdown) {
		if (peer_probe_seems_off_itself(conf, x->host))
			return report_swap(x, err);
		if (x->bmcs != NULL)
			return report_inconclusive(x, err);
	}
	if (x->outlets != NULL)
		rc = cut_outlets(x, cut_ms, &cut);
	if (rc == 0 && (x->is_wrong = !is_unreachable(x)))
		rc = err_set(&cut, ERR_FAILED,
		    "it runs while its fence device reports off");
	if (switch_on(x, err) != 0)
		return -1;
	if (rc != 0)
		return err_set(err, ERR_FAILED,
		    "%s. If %s stays off, switch it on by hand", cut.msg,
		    x->name);
	if ((rc = await(x, has_booted, boot_ms, err)) == 0)
		return err_set(err, ERR_FAILED,
		    "it did not boot within %d minutes (boot_grace); if it is "
		    "off, switch it on by hand. The device may be another "
		    "machine's, a second power supply may lack its outlet, or "
		    "the firmware may leave it off when the mains return",
		    (int)(boot_ms / 60000));
	return rc < 0 ? -1 : 0;
}

/* Sets the time from the switch-on to the start of the host's kernel. */
static int
read_boot_delay(int64_t *ms, struct trial *x, struct err *err)
{
	const char *uptime =
	    servercall(x->t, x->name, TOOL_ARGV("ha_uptime"), err);
	int64_t up_ms;

	if (uptime == NULL)
		return -1;
	if (units_parse_ms(&up_ms, taskrun_text(x->t, "%ss", uptime)) != 0)
		return err_set(err, ERR_FAILED,
		    "it does not report its uptime");
	*ms = tool_now_ms() - x->on_ms - up_ms;
	x->is_wrong = *ms < -UPTIME_ERROR_MS;
	if (x->is_wrong)
		return err_set(err, ERR_FAILED,
		    "it booted while its outlets were off, so an outlet is "
		    "wrong or missing");
	return 0;
}

static int
test_devices(struct trial *x, struct err *err)
{
	int64_t first_ms = 0, second_ms = 0;

	if (power_cycle(x, DISCHARGE_MS, err) != 0)
		return -1;
	if (x->saw_shutdown)
		return 0;
	if (read_boot_delay(&first_ms, x, err) != 0 ||
	    await(x, has_rejoined, slowboot_limit_ms(x->t->conf, x->host),
		err) < 0)
		return -1;
	if (power_cycle(x, SECOND_CUT_MS, err) != 0 ||
	    read_boot_delay(&second_ms, x, err) != 0)
		return err_prefix(err, "in the second round");
	if (llabs(first_ms - second_ms) > BOOT_SPREAD_MS)
		return err_set(err, ERR_FAILED,
		    "it booted %lld s after the first switch-on, but %lld s "
		    "after the second, so its outlets stay unverified. Leave "
		    "its power button alone, and disable any random power-on "
		    "delay",
		    (long long)first_ms / 1000, (long long)second_ms / 1000);
	return 0;
}

/* Tells each peer of the host the result: see hanode_note_test(). */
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

/* A test that has proved nothing leaves the earlier results alone. */
static void
publish_failure(struct trial *x)
{
	if (x->is_wrong)
		publish(x, "wrong", &x->report);
	else if (x->is_stuck)
		publish(x, "stuck", &x->report);
}

/* Outlets count as unverified meanwhile, so that their cut is recorded. */
int
verification_step(struct taskrun *t, struct err *err)
{
	const struct conf *conf = t->conf;
	struct trial x = { t, conf_find_host(conf, t->args.host),
		.name = t->args.host };

	if (prepare(&x, err) != 0 ||
	    (x.outlets != NULL && publish(&x, "open", err) != 0))
		return err_because(err, BECAUSE_UNTOUCHED);
	if (test_devices(&x, err) != 0) {
		publish_failure(&x);
		return -1;
	}
	taskrun_remove_directory(t);
	if (publish(&x, "right", err) != 0)
		return -1;
	printf("the fence device of %s is verified\n", x.name);
	return 0;
}

/* The recovery after a cancel or a crash. A wrong outlet may feed anything. */
int
verification_step_restore(struct taskrun *t, struct err *err)
{
	struct trial x = { t, conf_find_host(t->conf, t->args.peer),
		.name = t->args.peer };
	const char *note;

	if (taskrun_recall(t, cut_note, &note, err) != 0)
		return -1;
	if (note != NULL && x.host != CONF_NO_HOST &&
	    (x.outlets = select_devices(&x, true)) != NULL) {
		if (peer_probe_switch_on(x.outlets, x.host, err) != 0)
			return err_prefix(err, "an outlet may still be off");
		if (!reports(&x, x.outlets, POWER_ON))
			return err_set(err, ERR_FAILED,
			    "an outlet may still be off: %s", x.report.msg);
		printf("the outlets of %s are on again\n", x.name);
	}
	taskrun_remove_directory(t);
	return 0;
}
