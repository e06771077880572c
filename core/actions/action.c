/* The table of what operators ask for, and plans of one step out of it: the
 * domain that is meant, guarded by its UUID and its host's boot, checked by the
 * rules and by who knows the commands, before anybody sees it. Starting is in
 * action_start.c; what moves a VM is migrate.c's. */
#include "core/actions/action.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/actions/action_priv.h"
#include "core/actions/autostart.h"
#include "core/actions/comeback.h"
#include "core/actions/crm.h"
#include "core/actions/cutmove.h"
#include "core/actions/downtime.h"
#include "core/actions/nicfilter.h"
#include "core/actions/repair.h"
#include "core/actions/repay.h"
#include "core/actions/sizing.h"
#include "core/base/nextcommand.h"
#include "core/base/units.h"
#include "core/commands/command.h"
#include "core/commands/probe.h"
#include "core/base/mem.h"
#include "core/actions/migrate.h"
#include "core/model/hostoff.h"
#include "core/safety/safety.h"
#include "core/model/bootentry.h"
#include "core/model/crash.h"
#include "core/model/wanted.h"
#include "core/pools/drbdlink.h"
#include "core/pools/privacy.h"
#include "core/xen/defread.h"
#include "core/xen/vdev.h"
#include "core/xen/vifspec.h"

const struct action_info action_infos[ACTION_COUNT] = {
	[ACTION_START] = { "start", "start", "", "start it on its usual host, "
	    "or on the given host", DANGER_NONE, ARG_NONE, NULL },
	[ACTION_SHUTDOWN] = { "shutdown", "shut down", "", "ask it to shut "
	    "down", DANGER_ASK, ARG_NONE, NULL },
	[ACTION_REBOOT] = { "reboot", "reboot", "", "ask it to reboot",
	    DANGER_ASK, ARG_NONE, NULL },
	[ACTION_KILL] = { "kill", "kill", "", "destroy its domain at once, as "
	    "if its power was cut", DANGER_LOSS, ARG_NONE, NULL },
	[ACTION_PAUSE] = { "pause", "pause", "", "suspend all its vCPUs",
	    DANGER_ASK, ARG_NONE, NULL },
	[ACTION_UNPAUSE] = { "unpause", "unpause", "", "resume its vCPUs",
	    DANGER_NONE, ARG_NONE, NULL },
	[ACTION_SAVE] = { "save", "save", "[PATH]", "save its memory to a file "
	    "on its host and stop it", DANGER_ASK, ARG_PATH,
	    "File on the host" },
	[ACTION_RESTORE] = { "restore", "restore", "PATH", "resume it from a "
	    "saved file", DANGER_ASK, ARG_PATH, "File on the host" },
	[ACTION_RENAME] = { "rename", "rename", "NEW-NAME", "give it another "
	    "name", DANGER_NONE, ARG_TEXT, "New name" },
	[ACTION_MEMORY] = { "mem-set", "set the memory of", "SIZE", "set its "
	    "memory, such as 2GiB", DANGER_NONE, ARG_MEMORY, "Memory" },
	[ACTION_VCPUS] = { "vcpu-set", "set the vCPUs of", "NUMBER", "set its "
	    "number of vCPUs", DANGER_NONE, ARG_NUMBER, "vCPUs" },
	[ACTION_PIN] = { "vcpu-pin", "pin the vCPUs of", "[VCPU] CPUS",
	    "processors its vCPUs may run on: 0-3, or 1 0-3, or all",
	    DANGER_NONE, ARG_TEXT, "[vCPU] processors" },
	[ACTION_SCHED] = { "sched", "set weight and cap of",
	    "[weight=N] [cap=PERCENT]", "its CPU share: weight and cap, or "
	    "period and budget",
	    DANGER_NONE, ARG_TEXT, "weight=N cap=PERCENT" },
	[ACTION_DISK_ATTACH] = { "disk-attach", "attach a disk to", "SPEC",
	    "attach a disk, such as phy:/dev/vg/lv,xvdb,w", DANGER_NONE, ARG_TEXT,
	    "Disk (PATH,raw,xvdb,rw)" },
	[ACTION_DISK_DETACH] = { "disk-detach", "detach a disk from", "DEVICE",
	    "detach a disk, such as xvdb", DANGER_ASK, ARG_TEXT, "Device" },
	[ACTION_NIC_ATTACH] = { "nic-attach", "attach a network interface to",
	    "SPEC", "attach a network interface, such as bridge=xenbr0", DANGER_NONE,
	    ARG_TEXT, "NIC (bridge=NAME)" },
	[ACTION_NIC_DETACH] = { "nic-detach",
	    "detach a network interface from", "MAC|NUMBER",
	    "detach a network interface", DANGER_ASK, ARG_TEXT,
	    "MAC or number" },
	[ACTION_CD_INSERT] = { "cd-insert", "insert a CD into", "DEVICE PATH",
	    "insert an image into a CD drive, such as hdc /srv/a.iso",
	    DANGER_NONE, ARG_TEXT, "Device and image" },
	[ACTION_CD_EJECT] = { "cd-eject", "eject the CD from", "DEVICE",
	    "empty a CD drive", DANGER_NONE, ARG_TEXT, "Device" },
	[ACTION_TRIGGER] = { "trigger", "send a trigger to",
	    "nmi|power|sleep|s3resume", "send it an NMI or the power button",
	    DANGER_LOSS, ARG_TEXT, "nmi, power, sleep, ..." },
	[ACTION_SYSRQ] = { "sysrq", "send SysRq to", "LETTER", "send a SysRq "
	    "key to its Linux", DANGER_LOSS, ARG_TEXT, "Letter" },
	[ACTION_DUMP_CORE] = { "dump-core", "dump the memory of", "[PATH]",
	    "dump its memory to a file, pausing it meanwhile",
	    DANGER_ASK, ARG_PATH, "File on the host" },
	[ACTION_MIGRATE] = { "migrate", "migrate", "[HOST]", "migrate it live "
	    "to another host", DANGER_ASK, ARG_HOST, "To" },
	[ACTION_MOVE] = { "move", "move", "[HOST]", "shut it down and start "
	    "it on another host", DANGER_ASK, ARG_HOST, "To" },
	[ACTION_REPAIR] = { "repair", "repair", "", "clean up after a failed "
	    "migration", DANGER_ASK, ARG_NONE, NULL },
};

void
action_init(struct action *a, enum action_kind kind, uint32_t vm)
{
	*a = (struct action){
		.kind = kind,
		.vm = vm,
		.host = MODEL_NONE,
		.to = MODEL_NONE,
		.value = -1,
		.cap = -1,
	};
}

/* --- What fits ------------------------------------------------------------ */

#define BIT(kind) (1UL << (kind))

bool
action_fits(enum action_kind kind, const struct vm *vm)
{
	static const unsigned long
	    at_rest = BIT(ACTION_START) | BIT(ACTION_RESTORE),
	    ended = BIT(ACTION_KILL) | BIT(ACTION_RENAME) |
	    BIT(ACTION_DUMP_CORE),
	    talks = BIT(ACTION_SHUTDOWN) | BIT(ACTION_REBOOT) |
	    BIT(ACTION_PAUSE),
	    moving = BIT(ACTION_KILL) | BIT(ACTION_PAUSE) |
	    BIT(ACTION_UNPAUSE) | BIT(ACTION_REPAIR),
	    there = (BIT(ACTION_COUNT) - 1) & ~(at_rest |
	    BIT(ACTION_UNPAUSE) | BIT(ACTION_REPAIR));
	unsigned long fits = 0;

	switch (vm->state) {
	case VM_RUNNING:
		fits = there;
		break;
	case VM_PAUSED:
		fits = (there & ~talks) | BIT(ACTION_UNPAUSE);
		break;
	case VM_SHUTDOWN:
		fits = ended;
		if (vm_main(vm)->reason == REASON_SUSPEND)
			fits |= BIT(ACTION_REPAIR);
		break;
	case VM_CRASHED:
		fits = ended;
		break;
	case VM_DYING:
		fits = BIT(ACTION_KILL);
		if (vm_main(vm)->name == NULL)
			fits |= BIT(ACTION_START);
		break;
	case VM_MIGRATING:
		fits = moving;
		break;
	case VM_GONE:
	case VM_DORMANT:
		fits = at_rest | BIT(ACTION_RENAME);
		break;
	}
	return (fits & BIT(kind)) != 0;
}

/* --- Which domain --------------------------------------------------------- */

static int
many(const struct vm *vm, const struct model *m, struct err *err)
{
	const char *a = model_host(m, vm->copies[0].host)->name;
	const char *b = model_host(m, vm->copies[vm->ncopies - 1].host)->name;

	return err_set(err, ERR_USAGE, "%.100s has domains on %.100s and "
	    "%.100s: choose a host with --on", vm->name, a, b);
}

/* Only who has heard all hosts can say that it does not run. */
static int
not_seen(const struct action *a, const struct vm *vm, const struct model *m,
    struct err *err)
{
	bool lasts = a->kind == ACTION_MEMORY || a->kind == ACTION_VCPUS ||
	    (a->kind >= ACTION_DISK_ATTACH && a->kind <= ACTION_NIC_DETACH);

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->health != HOST_LIVE)
			return err_set(err, ERR_UNREACHABLE, "cannot verify "
			    "whether %.100s is running: %.100s is not "
			    "reporting (%s)", vm->name, h->name,
			    host_health_name(h->health));
	if (lasts)
		return err_set(err, ERR_FAILED, "%.100s is not running; to change "
		    "its definition, use: xendeck set %.100s", vm->name, vm->name);
	return err_set(err, ERR_FAILED, "%.100s is not running: it is %s",
	    vm->name, vm_state_word(vm->state));
}

/* Only what is first aid may be about a copy that has to be told from others;
 * the rules refuse the rest by themselves. */
static int
find_copy(const struct vm_copy **copy, const struct action *a,
    const struct vm *vm, const struct model *m, struct err *err)
{
	bool aid = a->kind == ACTION_KILL || a->kind == ACTION_PAUSE ||
	    a->kind == ACTION_UNPAUSE;
	const struct vm_copy *left = NULL; /* on a host that is not off */
	size_t count = 0;

	if (vm->ncopies == 0)
		return not_seen(a, vm, m, err);
	*copy = vm_main(vm);
	for (size_t i = 0; i < vm->ncopies; i++)
		if (!hostoff_is(m, model_host(m, vm->copies[i].host)) && count++ == 0)
			left = &vm->copies[i];
	if (a->host == MODEL_NONE && count > 1 && aid)
		return many(vm, m, err);
	if (count == 1)
		*copy = left;
	if (a->host == MODEL_NONE || (*copy)->host == a->host)
		return 0;
	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].host == a->host) {
			*copy = &vm->copies[i];
			return 0;
		}
	return err_set(err, ERR_FAILED, "%.100s has no domain on %.100s",
	    vm->name, model_host(m, a->host)->name);
}

void
action_request(struct request *r, enum request_op op, const struct vm *vm,
    const struct vm_copy *c, const struct model *m)
{
	const char *boot = model_host(m, c->host)->facts.boot_id;

	request_init(r, op);
	r->host = c->host;
	r->cluster = vm->cluster;
	r->uuid = vm->uuid;
	r->name = x_strdup(vm->name);
	r->domid = c->domid;
	r->boot_id = x_strdup(boot);
}

static int
refuse_paused(struct err *err, const char *name, const char *what)
{
	err_set(err, ERR_FAILED, "%.100s is paused and cannot %s unpause it first",
	    name, what);
	return nextcommand_add(err, "unpause", name);
}

/* --- What is in the way, beyond the rules --------------------------------- */

static int
check_state(const struct action *a, const struct vm *vm,
    const struct vm_copy *c, struct err *err)
{
	bool paused = (c->flags & DOM_PAUSED) != 0;
	const char *n = vm->name;

	if (a->kind == ACTION_KILL || a->kind == ACTION_DUMP_CORE ||
	    a->kind == ACTION_RENAME)
		return 0;
	if ((c->flags & DOM_DYING) != 0)
		return err_set(err, ERR_FAILED, "%.100s is being torn down",
		    n);
	if ((c->flags & DOM_SHUTDOWN) != 0 && c->reason == REASON_SUSPEND) {
		err_set(err, ERR_FAILED, "%.100s is suspended: wait if "
		    "it is being saved or migrated, otherwise repair it",
		    n);
		return nextcommand_add(err, "repair", n);
	}
	if ((c->flags & DOM_SHUTDOWN) != 0) {
		err_set(err, ERR_FAILED, "%.100s %s, but its domain "
		    "still exists; kill it", n, vm->state == VM_CRASHED ?
		    "has crashed" : "has shut down");
		return nextcommand_add(err, "kill", n);
	}
	/* It could not hear it: xl would wait a minute for nothing. */
	if (paused && (a->kind == ACTION_SHUTDOWN || a->kind == ACTION_REBOOT))
		return refuse_paused(err, n, "handle a shutdown request; kill it, or");
	/* Xen itself suspends an HVM guest that has no PV drivers. */
	if (paused && a->kind == ACTION_SAVE &&
	    (c->type != VM_TYPE_HVM || c->pv_reboot))
		return refuse_paused(err, n, "handle a request to suspend;");
	/* xl would fail, and the guest would lose the disk when it is unpaused. */
	if (paused && a->kind == ACTION_DISK_DETACH)
		return refuse_paused(err, n, "release a disk;");
	if (paused && a->kind == ACTION_PAUSE)
		return err_set(err, ERR_FAILED, "%.100s is already paused", n);
	if (!paused && a->kind == ACTION_UNPAUSE)
		return err_set(err, ERR_FAILED, "%.100s is not paused", n);
	return 0;
}

static int
check_memory(const struct action *a, const struct vm *vm,
    const struct vm_copy *c, const struct plan *p, const struct model *m,
    struct err *err)
{
	char most[UNITS_TEXT];

	if (c->mem_kb < 0 || a->value <= c->mem_kb)
		return a->value < 0 ? 0 :
		    sizing_memory(NULL, m, vm->cluster, a->value, err);
	if (action_has_room(p, vm, c->host, a->value - c->mem_kb, m, err) != 0)
		return -1;
	/* Before the details come, the limit is that of the last mem-set. */
	if (vm->detail.type != VM_TYPE_UNKNOWN && c->maxmem_kb > 0 &&
	    a->value > c->maxmem_kb)
		return err_set(err, ERR_FAILED, "%.100s was started with a "
		    "maximum of %s of memory", vm->name, units_memory_exact(most,
		    c->maxmem_kb / 2048 * 2048)); /* without libxl's 1 MiB of slack */
	return 0;
}

static int
check_vcpus(const struct action *a, const struct vm *vm,
    const struct vm_copy *c, struct err *err)
{
	if (c->vcpus_max <= 0 || a->value < 0 ||
	    a->value + (a->kind == ACTION_PIN) <= c->vcpus_max)
		return 0;
	if (a->kind == ACTION_PIN)
		return err_set(err, ERR_USAGE, "%.100s has no vCPU %lld: it "
		    "has 0 to %d", vm->name, (long long)a->value,
		    (int)c->vcpus_max - 1);
	return err_set(err, ERR_FAILED, "%.100s was started with a maximum of "
	    "%d vCPUs", vm->name, (int)c->vcpus_max);
}

/* --- Requests ------------------------------------------------------------- */

/* "/var/lib/xen/NAME-20261121-083400.save": a new one each time, and not where
 * xendomains would restore it by itself. */
static char *
default_path(const char *dir, const char *suffix, const struct vm *vm,
    const struct vm_copy *c, int64_t asked_ms, const struct model *m)
{
	const struct host *h = model_host(m, c->host);
	int64_t ms = h->clock_ms >= 0 ? h->clock_ms : h->last_wall_ms;
	time_t s = (time_t)((asked_ms != 0 ? asked_ms :
	    ms + mono_diff_ms(model_now(m), h->last)) / 1000);
	char stamp[32] = "", *path, *name;
	struct tm tm;

	if (gmtime_r(&s, &tm) != NULL)
		strftime(stamp, sizeof stamp, "-%Y%m%d-%H%M%S", &tm);
	path = x_asprintf("%s/%.100s%s.%s", dir, vm->name, stamp, suffix);
	name = path + strlen(dir) + 1;
	for (char *p = name; *p != '\0'; p++)
		if (strchr("/= ", *p) != NULL || (p == name && *p == '.') ||
		    (unsigned char)*p >= 0x80)
			*p = '_';
	return path;
}

static const enum request_op ops[ACTION_COUNT] = {
	[ACTION_SHUTDOWN] = REQ_SHUTDOWN,
	[ACTION_REBOOT] = REQ_REBOOT,
	[ACTION_KILL] = REQ_DESTROY,
	[ACTION_PAUSE] = REQ_PAUSE,
	[ACTION_UNPAUSE] = REQ_UNPAUSE,
	[ACTION_SAVE] = REQ_SAVE,
	[ACTION_RENAME] = REQ_RENAME,
	[ACTION_MEMORY] = REQ_MEM_SET,
	[ACTION_VCPUS] = REQ_VCPU_SET,
	[ACTION_PIN] = REQ_VCPU_PIN,
	[ACTION_SCHED] = REQ_SCHED,
	[ACTION_DISK_ATTACH] = REQ_DISK_ATTACH,
	[ACTION_DISK_DETACH] = REQ_DISK_DETACH,
	[ACTION_NIC_ATTACH] = REQ_NIC_ATTACH,
	[ACTION_NIC_DETACH] = REQ_NIC_DETACH,
	[ACTION_CD_INSERT] = REQ_CD_INSERT,
	[ACTION_CD_EJECT] = REQ_CD_EJECT,
	[ACTION_TRIGGER] = REQ_TRIGGER,
	[ACTION_SYSRQ] = REQ_SYSRQ,
	[ACTION_DUMP_CORE] = REQ_DUMP_CORE,
};

enum { HARD_AFTER_S = 60 };

unsigned
action_oath(const struct action *a)
{
	return !a->sworn ? 0 : a->dead ? REQUEST_SWORN | REQUEST_DEAD :
	    REQUEST_SWORN;
}

static const char *
scheduler_of(const struct vm *vm, const struct host *h, const struct model *m)
{
	const struct def *d = defs_find(model_defs(m, h->id), &vm->uuid, vm->name);

	return h->facts.npools > 1 || (d != NULL && d->pooled) ? "pool" :
	    h->facts.scheduler;
}

/* The space for a file with its memory, with a margin for dom0's own files. It is
 * rounded, as the console compares two plans, and a domain's size varies a little. */
static int64_t
memory_file_kb(const struct vm_copy *c)
{
	enum { UNIT_KB = 256 * 1024 };

	return (c->mem_kb / (UNIT_KB / 2) + 1) / 2 * UNIT_KB + UNIT_KB;
}

static void
fill(struct request *r, const struct action *a, const struct vm *vm,
    const struct vm_copy *c, const struct model *m)
{
	action_request(r, ops[a->kind], vm, c, m);
	r->value = a->value;
	r->cap = a->cap;
	r->arg = x_strdup(a->arg);
	r->arg2 = x_strdup(a->arg2);
	r->flags |= action_oath(a);
	if (r->op == REQ_SHUTDOWN &&
	    c->type != VM_TYPE_PV && c->type != VM_TYPE_PVH)
		r->flags |= REQUEST_FALLBACK;
	if (r->op == REQ_SHUTDOWN && a->hard) {
		r->flags |= REQUEST_HARD;
		if (a->value <= 0)
			r->value = HARD_AFTER_S;
	}
	if (r->op == REQ_SCHED)
		x_replace(&r->arg, scheduler_of(vm, model_host(m, c->host), m));
	if (r->op == REQ_SAVE || r->op == REQ_DUMP_CORE)
		r->value = memory_file_kb(c);
	if (r->op == REQ_SAVE && r->arg == NULL)
		r->arg = default_path("/var/lib/xen", "save", vm, c,
		    a->asked_ms, m);
	if (r->op == REQ_DUMP_CORE && r->arg == NULL)
		r->arg = default_path("/var/lib/xen", "core", vm, c,
		    a->asked_ms, m);
	if (r->op == REQ_CD_INSERT && r->arg != NULL)
		r->arg[strcspn(r->arg, " ")] = '\0'; /* the device alone */
}

bool
action_writes_memory(const struct action *a)
{
	return a->kind == ACTION_SAVE || a->kind == ACTION_DUMP_CORE;
}

int
action_add(struct plan *p, struct request *r, const char *why,
    const struct model *m, struct err *err)
{
	struct command c;

	if (safety_check_planned(m, p, r, err) != 0 ||
	    command_build(&c, model_conf(m), r, err) != 0) {
		request_free(r);
		return -1;
	}
	command_free(&c);
	plan_add(p, r, why);
	return 0;
}

/* xl keeps a NIC that it could not connect, and the next reboot fails on it.
 * An Open vSwitch bridge has its VLAN after a dot, and is no interface. */
static void
prepare_network(struct plan *p, struct request *attach, const struct model *m)
{
	struct buf spec = BUF_INIT(BUF_UNLIMITED);
	struct buf line = BUF_INIT(PROBE_ARG_MAX);
	struct obs_nic nic = { .mac = NULL };
	struct arena mem = { NULL };
	struct request r;

	if (buf_puts(&spec, attach->arg) == 0 && spec.len > 0 &&
	    nicfilter_add(&spec, m, attach->host))
		x_replace(&attach->arg, spec.p);
	buf_free(&spec);
	def_read_nic(&nic, &mem, attach->arg);
	nicfilter_prepare_cluster(p, &nic, 1, m, attach->host);
	drbdlink_declare_nics(&p->risks, &nic, 1,
	    model_host(m, attach->host)->cluster, m);
	if (vifspec_is_tagged(&nic))
		probe_line(&line, PROBE_VLAN, nic.bridge, NULL);
	else if (nic.bridge != NULL && strchr(nic.bridge, '.') == NULL)
		probe_line(&line, PROBE_BRIDGE, nic.bridge, NULL);
	if (line.len > 0) {
		request_init(&r, REQ_PROBE);
		r.host = attach->host;
		r.arg = x_strdup(line.p);
		plan_add(p, &r, "the bridge must exist");
	}
	buf_free(&line);
	arena_free(&mem);
}

/* Nothing shows whether the guest has the disk mounted. */
static void
declare_unwritten(struct risks *out, const struct vm *vm, const char *vdev)
{
	for (size_t i = 0; i < vm->detail.ndisks; i++)
		if (vdev_same(vm->detail.disks[i].vdev, vdev) &&
		    vm->detail.disks[i].readonly)
			return;
	risks_add(out, RISK_UNWRITTEN, "%.64s is running, and loses its "
	    "unwritten data on %.32s unless it has unmounted that disk. A "
	    "stopped VM loses nothing", vm->name, vdev);
}

static int
plan_domain(struct plan *p, const struct action *a, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct vm_copy *c = NULL;
	size_t first = p->n;
	struct request r;

	if (find_copy(&c, a, vm, m, err) != 0)
		return -1;
	fill(&r, a, vm, c, m);
	crm_route(&r, m);
	/* What the rules say comes first. */
	if (safety_check(m, &r, MONO_ZERO, err) != 0 ||
	    check_state(a, vm, c, err) != 0 ||
	    (a->kind == ACTION_MEMORY &&
	    check_memory(a, vm, c, p, m, err) != 0) ||
	    ((a->kind == ACTION_VCPUS || a->kind == ACTION_PIN) &&
	    check_vcpus(a, vm, c, err) != 0) ||
	    (a->kind == ACTION_REBOOT &&
	    comeback_plan(p, m, vm, c->host, COMEBACK_REBOOTED, err) != 0)) {
		request_free(&r);
		return -1;
	}
	if (r.op == REQ_NIC_ATTACH && r.arg != NULL && !a->probed)
		prepare_network(p, &r, m);
	if (a->kind == ACTION_SAVE)
		autostart_suspend(p, m, vm);
	if (action_writes_memory(a))
		privacy_check_memory(&p->risks, vm, c->host, r.arg, m);
	if (action_add(p, &r, NULL, m, err) != 0) {
		plan_cut(p, first);
		return -1;
	}
	if (a->kind == ACTION_DISK_DETACH)
		declare_unwritten(&p->risks, vm, a->arg);
	plan_chain(p, first);
	return 0;
}

/* "shut web1 down on alpha", of the first step; of several VMs the caller knows
 * better. */
static void
give_title(struct plan *p, const struct model *m)
{
	/* What went before was for that. */
	const struct request *r = &p->steps[p->n - 1].req;
	char text[400];

	if (p->title != NULL)
		return;
	if (r->op == REQ_RELEASE)
		r = &p->steps[p->n - 2].req;
	request_text(text, sizeof text, r);
	p->title = x_asprintf("%s on %s", text, model_host(m, r->host)->name);
}

/* The xl that has received a guest gives it the name of its arrival at each
 * reboot (common_domname in tools/xl/xl_vmcontrol.c). */
static int
check_arrival(const struct vm *vm, const char *name, const struct model *m,
    struct err *err)
{
	const char *kept = crash_arrival_name(m, vm);
	char reboot[DOWNTIME_ADVICE];

	if (kept == NULL || name == NULL || strcmp(kept, name) == 0)
		return 0;
	return err_set(err, ERR_REFUSED, "%.64s has arrived by live migration, so "
	    "xl would name it %.64s again at its next reboot. Rename it while it is "
	    "stopped, or restart it. For that, %s", vm->name, kept,
	    downtime_advise_reboot(reboot, vm, m));
}

static int
plan_rename(struct plan *p, const struct action *a, const struct vm *vm,
    const struct model *m, struct err *err)
{
	bool titled = p->title != NULL;
	size_t before = p->n;

	if (vm->conflict == CONFLICT_NONE &&
	    check_arrival(vm, a->arg, m, err) != 0)
		return -1;
	if ((vm->ncopies > 0 ? plan_domain(p, a, vm, m, err) :
	    action_rename_check(vm, a->arg, m, err)) != 0)
		return -1;
	if (action_rename_defs(p, vm, a->arg, m, err) != 0) {
		plan_cut(p, before);
		return -1;
	}
	if (titled)
		return 0;
	x_free(p->title); /* that of a task among its steps */
	p->title = x_asprintf("rename %s to %s%s%s", vm->name, a->arg,
	    vm->ncopies > 0 ? " on " : "", vm->ncopies > 0 ?
	    model_host(m, p->steps[before].req.host)->name : "");
	return 0;
}

/* The shutdown of a VM that is down already, but should run. */
static int
plan_stop_note(struct plan *p, const struct vm *vm)
{
	struct request r;

	request_init(&r, REQ_STOP_NOTE);
	r.host = vm->host;
	r.cluster = vm->cluster;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	plan_add(p, &r, NULL);
	if (p->title == NULL)
		p->title = x_asprintf("keep %s stopped", vm->name);
	return 0;
}

/* Without proof against the lost host, the storage is still repaired as far as
 * its own steps can tell. */
static bool
settles_cut_move(const struct vm *vm, const struct model *m)
{
	struct cutmove c;

	return cutmove_of(&c, m, vm) && (c.cure != CUTMOVE_KEEP ||
	    c.lost == MODEL_NONE || hostoff_is(m, model_host(m, c.lost)));
}

int
action_plan(struct plan *p, const struct action *a, const struct model *m,
    struct err *err)
{
	const struct vm *vm = model_vm(m, a->vm);
	size_t before = p->n;
	int rc;

	if (vm == NULL)
		return err_set(err, ERR_FAILED, "the VM no longer exists");
	if (safety_writable(model_conf(m), vm->cluster, err) != 0)
		return -1;
	if (a->kind == ACTION_REPAIR && settles_cut_move(vm, m))
		return repair_plan(p, a, m, err);
	if (a->kind == ACTION_REPAIR && repay_plan(p, a, vm, m, err) != 0)
		return -1;
	if (p->n > before)
		return 0;
	if (a->kind == ACTION_MIGRATE || a->kind == ACTION_MOVE ||
	    a->kind == ACTION_REPAIR)
		return migrate_plan(p, a, m, err);
	if (migrate_start_moves_disks(a, m, a->host)) {
		struct action move = *a;

		move.to = a->host;
		move.host = MODEL_NONE;
		return migrate_plan(p, &move, m, err);
	}
	if (a->kind == ACTION_RENAME)
		return plan_rename(p, a, vm, m, err);
	if (action_reboots_cold(a, m, NULL)) {
		const struct vm_copy *c = NULL;

		if (find_copy(&c, a, vm, m, err) != 0)
			return -1;
		return action_plan_cold_reboot(p, a, c, m, err);
	}
	if (a->kind == ACTION_SHUTDOWN && !a->later &&
	    (wanted_is_missing(m, vm) || vm->crashed ||
	    bootentry_has_failed(m, vm)))
		return plan_stop_note(p, vm);
	rc = a->kind == ACTION_START || a->kind == ACTION_RESTORE ?
	    action_plan_start(p, a, vm, m, err) :
	    plan_domain(p, a, vm, m, err);
	if (rc != 0)
		return rc;
	give_title(p, m);
	if (a->kind == ACTION_START || a->kind == ACTION_RESTORE)
		autostart_resume(p, m, vm, p->steps[p->n - 1].req.host);
	return 0;
}
