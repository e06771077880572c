/* The words and remedies for slow VMs. A share proves no cause, so a sentence
 * only says how much the largest user "makes" or "uses". */
#include "core/protect/slowtext.h"

#include <stdio.h>
#include <string.h>

#include "core/base/buf.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/utf8.h"

static int
percent(int64_t pm)
{
	return pm < 1000 ? (int)(pm + 5) / 10 : 100;
}

/* A sampled figure, to the nearest 5 %. */
static int
about(int64_t pm)
{
	return (percent(pm) + 2) / 5 * 5;
}

static const char *
latency(char out[UNITS_TEXT], int64_t us, const char *blank)
{
	long long ms = (us + 500) / 1000;

	if (ms < 1000)
		snprintf(out, UNITS_TEXT, "%lld%sms", ms, blank);
	else if (ms < 9950)
		snprintf(out, UNITS_TEXT, "%.1f%ss", (double)ms / 1000, blank);
	else
		snprintf(out, UNITS_TEXT, "%lld%ss", (ms + 500) / 1000, blank);
	return out;
}

const char *
slowtext_brief(char out[SLOWTEXT_BRIEF], const struct slow *s)
{
	static const char *const words[SLOW_KINDS] = {
		[SLOW_UNKNOWN] = "",
		[SLOW_NO_CAUSE] = "",
		[SLOW_STALLED] = "disk hung",
		[SLOW_DOM0] = "dom0 CPU",
		[SLOW_CPUS_FULL] = "CPUs full",
		[SLOW_VCPU] = "vCPU full",
		[SLOW_UPLINK] = "uplink",
		[SLOW_DROPS] = "net drops",
		[SLOW_MEMORY] = "memory",
	};
	enum { SIZE = SLOWTEXT_COLUMNS + 1 };
	char text[UNITS_TEXT];

	if (s->kind == SLOW_CAP)
		snprintf(out, SIZE, "cap %u%%", (uint16_t)s->figure);
	else if (s->kind == SLOW_DISK)
		snprintf(out, SIZE, "disk %.5s", latency(text, s->figure, ""));
	else if (s->kind == SLOW_CPU)
		snprintf(out, SIZE, "CPU ~%u%%", (uint8_t)about(s->figure));
	else
		snprintf(out, SIZE, "%s", words[s->kind]);
	return out;
}

const char *
slowtext_user(char out[SLOWTEXT_USER], const struct load_user *u,
    const struct model *m)
{
	static const struct {
		const char *before_vm, *alone;
	} words[] = {
		[OBS_USER_VM] = { "", "a VM that has left" },
		[OBS_USER_BACKUP] = { "the backup of ", "a backup" },
		[OBS_USER_ROUND] = { "the replication of ", "replication" },
		[OBS_USER_COPY] = { "a backup or copy of ",
		    "a job of xendeck" },
		[OBS_USER_DOM0] = { "", "dom0" },
	};
	const struct vm *vm = u->vm != MODEL_NONE ? model_vm(m, u->vm) : NULL;

	snprintf(out, SLOWTEXT_USER, "%s%.120s",
	    vm != NULL ? words[u->kind].before_vm : "",
	    vm != NULL ? vm->name : words[u->kind].alone);
	return out;
}

/* --- Sentences ------------------------------------------------------------ */

struct wording {
	struct buf *out;
	const struct model *m;
	const struct slow *s;
	const struct vm *vm; /* NULL: it is gone */
	const char *name, *host;
};

static bool
blames_itself(const struct slow *s)
{
	return s->has_culprit && s->culprit.kind == OBS_USER_VM &&
	    s->culprit.vm == s->vm;
}

/* Appends "; build3 makes 81 % of ". False if there is no culprit. */
static bool
put_culprit(const struct wording *w, const char *verb)
{
	const struct load_user *u = &w->s->culprit;
	char name[SLOWTEXT_USER];

	if (!w->s->has_culprit)
		return false;
	buf_printf(w->out, "; %s",
	    blames_itself(w->s) ? "it" : slowtext_user(name, u, w->m));
	if (u->host != w->s->host)
		buf_printf(w->out, " on %s", model_host(w->m, u->host)->name);
	buf_printf(w->out, " %s %d %% of ", verb, percent(u->share_pm));
	return true;
}

static void
put_its_disk(const struct wording *w)
{
	buf_printf(w->out, "disk");
	if (w->vm != NULL && w->vm->detail.ndisks > 1)
		buf_printf(w->out, " %s", w->s->what);
}

static void
put_stall(const struct wording *w)
{
	buf_printf(w->out, "%s's ", w->name);
	put_its_disk(w);
	buf_printf(w->out, " does not answer");
	if (w->s->where[0] != '\0')
		buf_printf(w->out, ": its device is suspended on %s", w->host);
}

static void
put_disk(const struct wording *w)
{
	bool of_bytes = w->s->culprit.measure == LOAD_BYTES;
	char text[UNITS_TEXT];

	buf_printf(w->out, "%s waits for its ", w->name);
	put_its_disk(w);
	buf_printf(w->out, ": %s a request", latency(text, w->s->figure, " "));
	if (put_culprit(w, of_bytes ? "moves" : "makes"))
		buf_printf(w->out, "the %s in pool %s",
		    of_bytes ? "data" : "requests", w->s->where);
}

static void
put_cpu(const struct wording *w)
{
	const struct slow *s = w->s;
	const char *plural = strpbrk(s->what, ",-") != NULL ? "s" : "";
	bool is_pinned = s->what[0] != '\0';

	if (s->kind == SLOW_CPU)
		buf_printf(w->out, "%s waits for a CPU about %d %% of the time",
		    w->name, about(s->figure));
	else if (is_pinned)
		buf_printf(w->out, "%s may wait for a CPU, as its own are full",
		    w->name);
	else
		buf_printf(w->out, "%s may wait for a CPU, as %s's are full",
		    w->name, w->host);
	if (!put_culprit(w, "uses")) {
		if (is_pinned)
			buf_printf(w->out, "; it is pinned to CPU%s %s", plural,
			    s->what);
	} else if (is_pinned) {
		buf_printf(w->out, "CPU%s %s, to which both are pinned", plural,
		    s->what);
	} else {
		buf_printf(w->out, "%s's CPUs", w->host);
	}
}

static int32_t
vcpus_of(const struct vm *vm)
{
	return vm != NULL && vm->ncopies > 0 ? vm_main(vm)->vcpus : OBS_UNKNOWN;
}

static void
put_vcpu(const struct wording *w)
{
	int32_t n = vcpus_of(w->vm);

	if (n == 1)
		buf_printf(w->out, "%s uses its only vCPU fully", w->name);
	else if (n == w->s->figure)
		buf_printf(w->out, "%s uses all its %d vCPUs fully", w->name,
		    n);
	else if (n > 1)
		buf_printf(w->out, "%s uses %sone of its %d vCPUs fully",
		    w->name, w->s->figure > 1 ? "at least " : "", n);
	else
		buf_printf(w->out, "%s uses a vCPU fully", w->name);
}

static bool
has_agent(const struct wording *w)
{
	return str_same(model_host(w->m, w->s->host)->observer, "agent");
}

static void
put_no_cause(const struct wording *w)
{
	const struct load_vm *v =
	    w->vm != NULL ? load_of_vm(w->m, w->vm) : NULL;

	buf_printf(w->out, "%s sees no cause", w->host);
	if (v != NULL && v->wait_pm < 0)
		buf_printf(w->out, ", but %s CPU waits",
		    has_agent(w) ? "its dom0 was too busy to measure" :
				   "only the agent measures");
	buf_printf(w->out, "; look inside %s", w->name);
}

static void
put_unknown(const struct wording *w)
{
	buf_printf(w->out, "Unknown: ");
	switch (w->s->unknown) {
	case SLOW_NOT_RUNNING:
		buf_printf(w->out, "%s is not running", w->name);
		break;
	case SLOW_HOST_SILENT:
		buf_printf(w->out, "%s is unreachable", w->host);
		break;
	case SLOW_KNOWN:
	case SLOW_MEASURING:
		buf_printf(w->out, "%s has not been measured for 10 s yet",
		    w->name);
		break;
	case SLOW_NO_SAMPLES:
		buf_printf(w->out, "%s reports no waits", w->host);
		if (has_agent(w))
			buf_printf(w->out,
			    "; its agent may be older than 0.6.0");
		break;
	case SLOW_YOUNG:
		buf_printf(w->out,
		    "%s has started or migrated in the last minute", w->name);
		break;
	case SLOW_UNSEEN_DISK:
		buf_printf(w->out,
		    "%s cannot measure %s's disk %s, which QEMU or another "
		    "domain serves, and sees no other cause",
		    w->host, w->name, w->s->what);
		break;
	}
}

static void
put_sentence(const struct wording *w)
{
	const struct slow *s = w->s;

	switch (s->kind) {
	case SLOW_UNKNOWN:
	case SLOW_KINDS: put_unknown(w); break;
	case SLOW_NO_CAUSE: put_no_cause(w); break;
	case SLOW_STALLED: put_stall(w); break;
	case SLOW_CAP:
		buf_printf(w->out, "%s is at its CPU cap of %d %%", w->name,
		    (int)s->figure);
		break;
	case SLOW_DOM0:
		buf_printf(w->out,
		    "dom0 on %s is short of CPU, which delays %s's disks and "
		    "network",
		    w->host, w->name);
		break;
	case SLOW_DISK: put_disk(w); break;
	case SLOW_CPU:
	case SLOW_CPUS_FULL: put_cpu(w); break;
	case SLOW_VCPU: put_vcpu(w); break;
	case SLOW_UPLINK:
		buf_printf(w->out, "%s's uplink %s is %d %% full", w->name,
		    s->what, percent(s->figure));
		if (put_culprit(w, "makes"))
			buf_printf(w->out, "its traffic");
		break;
	case SLOW_DROPS:
		buf_printf(w->out,
		    "%s loses %d %% of its packets, as it takes them too "
		    "slowly",
		    w->name, percent(s->figure));
		break;
	case SLOW_MEMORY:
		buf_printf(w->out,
		    "%s reports only %d %% of its memory available", w->name,
		    (int)s->figure / 10);
		break;
	}
}

const char *
slowtext_sentence(char out[SLOWTEXT_SENTENCE], const struct slow *s,
    const struct model *m)
{
	struct buf b = BUF_INIT(8 * SLOWTEXT_SENTENCE);
	const struct vm *vm = model_vm(m, s->vm);

	put_sentence(&(struct wording){ &b, m, s, vm,
	    vm != NULL ? vm->name : "the VM",
	    s->host != MODEL_NONE ? model_host(m, s->host)->name :
				    "its host" });
	utf8_clean(out, SLOWTEXT_SENTENCE, b.p, b.len);
	buf_free(&b);
	return out;
}

/* --- Remedies ------------------------------------------------------------- */

/* For a pool or an uplink. `relieve` is about the VM that uses most of it. */
static struct remedy
for_culprit(struct remedy r, enum remedy_id relieve, const struct slow *s,
    const struct model *m)
{
	const struct load_user *u = &s->culprit;
	const struct vm *vm = u->vm != MODEL_NONE ? model_vm(m, u->vm) : NULL;

	if (!s->has_culprit)
		return r;
	r.host = model_host(m, u->host);
	if (u->kind != OBS_USER_VM) {
		r.id = u->kind == OBS_USER_DOM0 ? REMEDY_FIND_IN_DOM0 :
						  REMEDY_AWAIT_JOB;
	} else if (vm != NULL) {
		r.id = relieve;
		r.vm = vm;
	}
	return r;
}

static enum remedy_id
for_cpu(const struct slow *s, const struct vm *vm, const struct model *m)
{
	const struct load_vm *v = load_of_vm(m, vm);

	if (s->what[0] != '\0')
		return REMEDY_UNPIN;
	return v != NULL && v->cap > 0 && !s->has_culprit ? REMEDY_LIFT_CAP :
							    REMEDY_RAISE_WEIGHT;
}

struct remedy
slowtext_remedy(const struct slow *s, const struct model *m)
{
	static const enum remedy_id usual[SLOW_KINDS] = {
		[SLOW_STALLED] = REMEDY_FIND_STALL,
		[SLOW_CAP] = REMEDY_LIFT_CAP,
		[SLOW_DOM0] = REMEDY_RELIEVE_DOM0,
		[SLOW_DISK] = REMEDY_CHECK_POOL,
		[SLOW_VCPU] = REMEDY_FIND_PROCESS,
		[SLOW_UPLINK] = REMEDY_RELIEVE_UPLINK,
		[SLOW_DROPS] = REMEDY_FIND_DROPS,
		[SLOW_MEMORY] = REMEDY_ADD_MEMORY,
	};
	const struct vm *vm = model_vm(m, s->vm);
	struct remedy r;

	if (vm == NULL || !slow_has_cause(s))
		return (struct remedy){ .id = REMEDY_NONE };
	r = (struct remedy){ usual[s->kind], vm, model_host(m, s->host),
		s->where };
	if (s->kind == SLOW_DISK)
		return for_culprit(r, REMEDY_RELIEVE_POOL, s, m);
	if (s->kind == SLOW_UPLINK)
		return for_culprit(r, REMEDY_RELIEVE_UPLINK, s, m);
	if (s->kind == SLOW_CPU || s->kind == SLOW_CPUS_FULL)
		r.id = for_cpu(s, vm, m);
	if (s->kind == SLOW_STALLED && s->where[0] != '\0')
		r.id = REMEDY_RESUME_DEVICE;
	if (s->kind == SLOW_VCPU && s->figure == vcpus_of(vm))
		r.id = REMEDY_ADD_VCPUS;
	return r;
}
