/* Commands that change what a domain has: memory, processors, devices; and the
 * keys and buttons of its machine. */
#include "core/commands/command_priv.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/xen/obs.h"
#include "core/xen/vifspec.h"

int
command_memory(struct argv *w)
{
	if (argv_check_range(w, "memory in KiB", w->r->value, 1024,
	    OBS_MEM_MAX_KB) != 0)
		return -1;
	argv_add_xl(w, "mem-set");
	argv_add_domid(w);
	argv_add_number(w, w->r->value, "k");
	return 0;
}

enum { VCPUS_MAX = 4096 };

/* How many there may be was decided when the domain was made: that the host has
 * fewer processors is no reason any more. */
int
command_vcpus(struct argv *w)
{
	if (argv_check_range(w, "vCPUs", w->r->value, 1, VCPUS_MAX) != 0)
		return -1;
	argv_add_xl(w, "vcpu-set");
	argv_add(w, "--ignore-host");
	argv_add_domid(w);
	argv_add_number(w, w->r->value, "");
	return 0;
}

int
command_pin(struct argv *w)
{
	if (argv_check_range(w, "vCPU", w->r->value, -1, VCPUS_MAX - 1) != 0 ||
	    argv_check_chars(w, "processors", w->r->arg,
	    ARGV_LOWER ARGV_DIGITS ",:^-", 256) != 0)
		return -1;
	argv_add_xl(w, "vcpu-pin");
	argv_add_domid(w);
	if (w->r->value < 0)
		argv_add(w, "all");
	else
		argv_add_number(w, w->r->value, "");
	argv_add(w, w->r->arg);
	return 0;
}

extern const char sched_sh[];

static int
sched_rtds(struct argv *w, const char *scheduler)
{
	enum { MIN_US = 10 }; /* xen/common/sched/rt.c */

	if (strcmp(scheduler, "rtds") != 0 && strcmp(scheduler, "pool") != 0)
		return err_set(w->err, ERR_USAGE, "period and budget need the rtds "
		    "scheduler, but the host uses %.40s", scheduler);
	if (argv_check_range(w, "period", w->r->value, MIN_US, INT32_MAX) != 0 ||
	    argv_check_range(w, "budget", w->r->cap, MIN_US, w->r->value) != 0 ||
	    argv_check_chars(w, "extratime", w->r->arg2, "01", 1) != 0)
		return -1;
	argv_add_xl(w, "sched-rtds");
	argv_add(w, "-d");
	argv_add_domid(w);
	argv_add(w, "-v");
	argv_add(w, "all");
	argv_add(w, "-p");
	argv_add_number(w, w->r->value, "");
	argv_add(w, "-b");
	argv_add_number(w, w->r->cap, "");
	argv_add(w, "-e");
	argv_add(w, w->r->arg2);
	return 0;
}

/* A cap may be more than 100 per cent: it is of one processor. */
int
command_sched(struct argv *w)
{
	const char *scheduler = w->r->arg != NULL ? w->r->arg : "credit2";
	bool old = strcmp(scheduler, "credit") == 0;
	bool pool = strcmp(scheduler, "pool") == 0;

	if (w->r->arg2 != NULL)
		return sched_rtds(w, scheduler);
	if (!old && !pool && strcmp(scheduler, "credit2") != 0)
		return err_set(w->err, ERR_USAGE, "the scheduler %.40s has no "
		    "weight and no cap", scheduler);
	if (w->r->value < 0 && w->r->cap < 0)
		return argv_bad(w, "scheduler", "neither a weight nor a cap "
		    "is given");
	if ((w->r->value >= 0 &&
	    argv_check_range(w, "weight", w->r->value, 1, 65535) != 0) ||
	    (w->r->cap >= 0 &&
	    argv_check_range(w, "cap in per cent", w->r->cap, 0, 65535) != 0))
		return -1;
	if (pool) {
		argv_add_script_as(w, sched_sh, "xendeck-sched");
	} else {
		argv_add_xl(w, old ? "sched-credit" : "sched-credit2");
	}
	argv_add(w, "-d");
	argv_add_domid(w);
	if (w->r->value >= 0) {
		argv_add(w, "-w");
		argv_add_number(w, w->r->value, "");
	}
	if (w->r->cap >= 0) {
		argv_add(w, "-c");
		argv_add_number(w, w->r->cap, "");
	}
	return 0;
}

int
command_disk(struct argv *w)
{
	bool attach = w->r->op == REQ_DISK_ATTACH;

	if (attach ?
	    argv_check_text(w, "disk", w->r->arg, ARGV_SPEC_MAX) != 0 :
	    argv_check_vdev(w) != 0)
		return -1;
	argv_add_xl(w, attach ? "block-attach" : "block-detach");
	argv_add_domid(w);
	argv_add(w, w->r->arg);
	return 0;
}

/* xl wants each setting of a vif as a word of its own. */
int
command_nic_attach(struct argv *w)
{
	char value[OBS_TEXT_MAX + 1];
	const char *s = w->r->arg;

	if (argv_check_text(w, "network interface", s, ARGV_SPEC_MAX) != 0)
		return -1;
	if (vifspec_get(value, s, "vlan") &&
	    (!vifspec_get(value, s, "script") || vifspec_is_known_script(value)))
		return err_set(w->err, ERR_USAGE, "network interface: Xen "
		    "ignores vlan=; use xendeck set VM --add-nic");
	/* xl would keep the failed NIC, and the next reboot would fail on it. */
	if (vifspec_has_long_name(s))
		return argv_bad(w, "network interface", VIFSPEC_LONG_NAME);
	argv_add_xl(w, "network-attach");
	argv_add_domid(w);
	while (*s != '\0') {
		size_t n = strcspn(s, ",");
		char *word = x_strndup(s, n);
		bool ok = strchr(word, '=') > word;

		if (ok)
			argv_add(w, word);
		x_free(word);
		if (!ok)
			return err_set(w->err, ERR_USAGE, "network interface: "
			    "'%.*s' is not of the form bridge=xenbr0",
			    (int)(n < 100 ?
			    n : 100), s);
		s += n + (s[n] == ',');
	}
	return 0;
}

int
command_nic_detach(struct argv *w)
{
	if (argv_check_chars(w, "network interface", w->r->arg,
	    ARGV_DIGITS "abcdefABCDEF:", 32) != 0)
		return -1;
	argv_add_xl(w, "network-detach");
	argv_add_domid(w);
	argv_add(w, w->r->arg);
	return 0;
}

int
command_cd(struct argv *w)
{
	bool insert = w->r->op == REQ_CD_INSERT;

	if (argv_check_vdev(w) != 0 ||
	    (insert && argv_check_path(w, "image", w->r->arg2) != 0))
		return -1;
	argv_add_xl(w, insert ? "cd-insert" : "cd-eject");
	argv_add_domid(w);
	argv_add(w, w->r->arg);
	if (insert)
		argv_add(w, w->r->arg2);
	return 0;
}

int
command_trigger(struct argv *w)
{
	static const char *const known[] = { "nmi", "reset", "init", "power",
		"sleep", "s3resume" };

	if (argv_check_text(w, "trigger", w->r->arg, 32) != 0)
		return -1;
	for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
		if (strcmp(known[i], w->r->arg) == 0) {
			argv_add_xl(w, "trigger");
			argv_add_domid(w);
			argv_add(w, w->r->arg);
			return 0;
		}
	return err_set(w->err, ERR_USAGE, "trigger: '%.40s' is none of nmi, "
	    "reset, init, power, sleep and s3resume", w->r->arg);
}

int
command_sysrq(struct argv *w)
{
	if (argv_check_chars(w, "sysrq", w->r->arg, ARGV_LOWER ARGV_DIGITS,
	    32) != 0)
		return -1;
	if (w->r->arg[1] != '\0')
		return argv_bad(w, "sysrq", "expected one letter or digit");
	argv_add_xl(w, "sysrq");
	argv_add_domid(w);
	argv_add(w, w->r->arg);
	return 0;
}
