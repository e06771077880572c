/* The agentless observer: `xl list -v` and sysfs' counters at every refresh,
 * and at once when xenstore-watch tells that a domain came or went. An
 * observation is made of a complete list only: one that failed, stopped short
 * or lacks dom0 says nothing about any VM, and the old figures go stale.
 *
 * It begins with one shell, which is all that a shell command usually needs: a
 * list, the slow facts, and then the first observation, of that same list.
 *
 * Whatever else is missing (a third channel, xentop, sudo for it) costs some
 * figures and is said in the note beside the host. Only a list that cannot be
 * had ends the observer. */
#include "backends/observe/shellobs.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "backends/os/clock.h"
#include "backends/os/scan.h"
#include "backends/observe/shellpace.h"
#include "backends/observe/xlparse.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

enum { LIST_FAILURES = 3 }; /* in a row, before it is given up */

static struct shellobs *
shellobs_of(struct observer *o)
{
	return (struct shellobs *)(void *)o;
}

/* --- What is wrong -------------------------------------------------------- */

void
shellobs_fail(struct shellobs *o, enum observer_fault fault, const char *fmt,
    ...)
{
	char why[512];
	va_list ap;

	if (o->failed)
		return;
	o->failed = true;
	va_start(ap, fmt);
	vsnprintf(why, sizeof why, fmt, ap);
	va_end(ap);
	o->cb.failed(o->arg, fault, why);
}

void
shellobs_trouble(struct shellobs *o, enum shell_trouble which,
    const char *text)
{
	struct buf b;

	if (!x_replace(&o->trouble[which], text))
		return;
	buf_init(&b, 2048);
	for (size_t i = 0; i < TROUBLES; i++)
		if (o->trouble[i] != NULL)
			buf_printf(&b, "%s%s", b.len != 0 ? "; " : "",
			    o->trouble[i]);
	if (x_replace(&o->note, b.len != 0 ? b.p : NULL))
		o->cb.note(o->arg, o->note);
	buf_free(&b);
}

/* Whether more tries are of no use before somebody does something. */
static bool
is_refusal(const struct shell_answer *a)
{
	static const char *const words[] = { "sudo: ", "Permission denied",
		"must be root", "Operation not permitted" };

	if (a->status == 126 || a->status == 127)
		return true;
	for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
		if (strstr(a->said, words[i]) != NULL)
			return true;
	return false;
}

/* Whether sysfs and xl agree that there is no hypervisor. Either may fail for
 * another reason. The first words are libxencall's, the others those of Debian's
 * wrapper. */
static bool
lacks_xen(const struct shellobs *o, const struct shell_answer *a)
{
	static const char *const words[] = {
		"privileged command interface: No such file",
		"hypervisor information in sysfs", "Hypervisor is not xen" };

	for (size_t i = 0; !o->on_xen && i < sizeof words / sizeof words[0]; i++)
		if (strstr(a->said, words[i]) != NULL)
			return true;
	return false;
}

static void
fail_silent(struct shellobs *o, const char *command, int seconds)
{
	shellobs_fail(o, OBSERVER_SILENT, "\"%s\" on %s gave no answer within %d "
	    "s: the host is too slow, or xenstored hangs", command, o->host->name,
	    seconds);
}

static void
list_failed(struct shellobs *o, const struct shell_answer *a, const char *why)
{
	const char *host = o->host->name;
	char *text;

	o->list_good = false;
	if (a->status == 124 || a->status == 137) {
		fail_silent(o, "xl list -v", o->list_limit_s);
	} else if (lacks_xen(o, a)) {
		shellobs_fail(o, OBSERVER_NO_XEN, "%s has booted without Xen, "
		    "and runs no VM", host);
	} else if (is_refusal(a)) {
		/* dash's words for it, if PATH has a closed folder. */
		if (a->status == 127 &&
		    strstr(why, "xl: Permission denied") != NULL)
			why = "xl: not found, or not executable";
		shellobs_fail(o, OBSERVER_DENIED, "xl cannot be used on %s "
		    "(%s): is it a dom0, and is the login root or allowed "
		    "\"sudo -n xl\"?", host, why);
	} else if (++o->list_failures >= LIST_FAILURES) {
		shellobs_fail(o, OBSERVER_BROKEN, "\"xl list -v\" fails on %s: "
		    "%s", host, why);
	} else {
		text = x_asprintf("\"xl list -v\" failed (%s), trying again",
		    why);
		shellobs_trouble(o, TROUBLE_LIST, text);
		x_free(text);
	}
}

/* --- The list ------------------------------------------------------------- */

static int64_t
sum_mem(const struct shell_list *l)
{
	int64_t sum = 0;

	for (size_t i = 0; i < l->n; i++)
		if (l->doms[i].mem_kb <= INT64_MAX - sum)
			sum += l->doms[i].mem_kb;
	return sum;
}

/* Whether a state shows that xenstore-watch does not tell of: a name that is
 * not there yet, a domain that is not quite gone. */
static bool
in_transition(const struct shell_list *l)
{
	for (size_t i = 0; i < l->n; i++)
		if (l->doms[i].name == NULL ||
		    (l->doms[i].flags & DOM_DYING) != 0)
			return true;
	return false;
}

/* Whether a domain of the list before is not in the new one. */
static bool
one_went(const struct shell_list *was, const struct shell_list *is)
{
	size_t k = 0;

	for (size_t i = 0; i < was->n; i++) {
		while (k < is->n && is->doms[k].domid < was->doms[i].domid)
			k++;
		if (k == is->n || is->doms[k].domid != was->doms[i].domid)
			return true;
	}
	return false;
}

static void
take_list(struct shellobs *o, const struct shell_answer *a)
{
	struct shell_list new = { .valid = true, .at = o->list_asked };
	struct err e = { .msg = "" };
	char status[32];
	bool changed;

	o->list_took = mono_diff_ms(o->now, o->list_asked);
	if (a->status != 0) {
		snprintf(status, sizeof status, "status %d", a->status);
		list_failed(o, a, a->said[0] != '\0' ? a->said : status);
		return;
	}
	if (a->cut) {
		list_failed(o, a, "too much output");
		return;
	}
	if (xl_parse_list(&new.mem, a->out, a->n, &new.doms, &new.n,
	    &e) != 0) {
		arena_free(&new.mem);
		list_failed(o, a, e.msg);
		return;
	}
	if (!o->list.valid)
		o->first_by = mono_add_ms(o->now, clock_limit(SHELL_FIRST_MS));
	new.mem_kb = sum_mem(&new);
	o->missing |= one_went(&o->list, &new);
	arena_free(&o->list.mem);
	o->list = new;
	o->list_good = true;
	o->list_failures = 0;
	shellobs_trouble(o, TROUBLE_LIST, NULL);
	changed = facts_sync(o->facts, new.doms, new.n, o->now);
	if (changed || in_transition(&o->list))
		o->settle = mono_add_ms(o->now, SHELL_SETTLE_MS);
	shellslow_listed(o, changed);
}

void
shellobs_clock(struct shellobs *o, const char *line, size_t n)
{
	int64_t wall, up;
	const char *word;
	size_t len;

	if (n < 6 || memcmp(line, "clock ", 6) != 0 ||
	    !scan_last_number(line, &n, INT64_MAX / 1000, &wall))
		return;
	len = scan_last_word(line, &n, &word);
	if (scan_decimal(word, len, &up))
		o->boot_ms = wall * 1000 - up / 1000000;
}

/* "UPTIME LOAD1" */
static void
take_uptime(struct shell_stats *s, const char *line, size_t n)
{
	const char *word;
	int64_t load, up;
	size_t len = scan_last_word(line, &n, &word);

	*s = (struct shell_stats){ OBS_UNKNOWN, OBS_UNKNOWN, false };
	if (scan_decimal(word, len, &load) && load / 1000000 <= INT32_MAX)
		s->load_pm = (int32_t)(load / 1000000);
	len = scan_last_word(line, &n, &word);
	if (scan_decimal(word, len, &up))
		s->uptime_ns = up;
}

bool
shellobs_overdue(const struct shellobs *o)
{
	return mono_reached(mono_add_ms(o->first_by, 2 * SHELL_FIRST_MS), o->now);
}

/* The first observation waits for the slow facts, longest for the host's, but
 * not for ever. */
static bool
first_is_due(const struct shellobs *o)
{
	bool top = o->top.c == NULL || xentop_blocks(o->xentop) > 0;
	bool topology = o->base.terms.brief ||
	    (o->topology.asked.ns != 0 && !o->slow.busy);
	bool info = o->info.known || o->trouble[TROUBLE_INFO] != NULL ||
	    o->trouble[TROUBLE_SLOW] != NULL;

	return o->emitted || (top && topology && shellslow_settled(o)) ||
	    (info && mono_reached(o->first_by, o->now)) || shellobs_overdue(o);
}

static void
take_stats(struct shellobs *o, const struct shell_answer *a)
{
	const char *p = a->out, *line;
	size_t n = a->n, len;

	o->listing = false;
	if (scan_line(&p, &n, &line, &len))
		take_uptime(&o->stats, line, len);
	if (scan_line(&p, &n, &line, &len))
		o->stats.sysfs = len == 5 && memcmp(line, "sysfs", 5) == 0;
	if (!o->list_good)
		return;
	shellobs_trouble(o, TROUBLE_SYSFS, o->stats.sysfs || o->list.n <= 1 ?
	    NULL : "no device counters in /sys: network and disk metrics are "
	    "xentop's");
	x_free(o->counters);
	o->counters = x_strndup(p, n);
	if (first_is_due(o))
		shellbuild_emit(o);
}

/* The list that the slow facts began with will do, unless it has grown old. */
static void
emit_first(struct shellobs *o)
{
	if (o->emitted || !o->list_good || o->listing || !first_is_due(o) ||
	    mono_diff_ms(o->now, o->list.at) >= SHELL_FIRST_MS)
		return;
	/* Only this observation has waited for another list. */
	if (o->base.terms.calm_ms > 0 && o->watch.c == NULL && !o->list_wanted)
		o->list_again = false;
	shellbuild_emit(o);
}

/* "lrwx------ ... /proc/7/fd/1 -> /var/log/xen/xl-web1.log" */
static void
take_monitor(struct shellobs *o, const char *line, size_t n)
{
	static const char arrow[] = " -> ";

	if (n > 6 && memcmp(line, "clock ", 6) == 0) {
		shellobs_clock(o, line, n);
		return;
	}
	if (n == 8 && memcmp(line, "monitors", 8) == 0) {
		o->monitors.all = true;
		return;
	}
	if (n == 10 && memcmp(line, "xendomains", 10) == 0) {
		o->monitors.starting = true;
		return;
	}
	if (n == 6 && memcmp(line, "saving", 6) == 0) {
		o->monitors.saving = true;
		return;
	}
	if (n > 6 && memcmp(line, "saved ", 6) == 0) {
		monitors_add_saved(&o->monitors, line + 6, n - 6);
		return;
	}
	for (size_t i = 0; i + sizeof arrow - 1 < n; i++)
		if (memcmp(line + i, arrow, sizeof arrow - 1) == 0) {
			i += sizeof arrow - 1;
			monitors_add(&o->monitors, line + i, n - i);
			return;
		}
	o->monitors.other |= n != 0;
}

/* After the list. Later this observer's own commands are among them, so that the
 * first time alone tells whether there is another xl. */
static void
take_monitors(struct shellobs *o, const struct shell_answer *a)
{
	bool other = o->monitors.other;
	const char *p = a->out, *line;
	size_t n = a->n, len;

	monitors_clear(&o->monitors);
	while (scan_line(&p, &n, &line, &len))
		take_monitor(o, line, len);
	if (o->others_known)
		o->monitors.other = other;
	o->monitored = o->others_known = true;
	o->monitors_due = monitors_due(&o->monitors,
	    o->stats.uptime_ns / 1000000000, o->now);
}

static void
take_hello(struct shellobs *o, const struct shell_answer *a)
{
	static const char key[] = "boot_id ", xen[] = "hypervisor xen";
	const char *p = a->out, *line;
	size_t n = a->n, len;

	while (scan_line(&p, &n, &line, &len)) {
		if (len > sizeof key && memcmp(line, key, sizeof key - 1) == 0)
			utf8_clean(o->boot_id, sizeof o->boot_id,
			    line + sizeof key - 1, len - sizeof key + 1);
		o->on_xen |= len == sizeof xen - 1 && memcmp(line, xen, len) == 0;
	}
	o->ready = true;
	o->list_due = o->now;
}

static void
on_answer(void *arg, const struct shell_answer *a)
{
	struct shellobs *o = arg;

	if (o->failed)
		return;
	o->on_trial &= a->id >= ASK_SLOW;
	if (a->id >= ASK_SLOW)
		shellslow_answer(o, a);
	else if (a->id == ASK_HELLO)
		take_hello(o, a);
	else if (a->id == ASK_LIST)
		take_list(o, a);
	else if (a->id == ASK_MONITORS)
		take_monitors(o, a);
	else if (a->id == ASK_COUNTERS)
		shellload_take_counters(o->load, a);
	else
		take_stats(o, a);
}

/* --- Driving -------------------------------------------------------------- */

static struct shell *
open_shell(struct shellobs *o)
{
	static const struct shell_cb cb = { .answer = on_answer };

	return shell_open(o->t, o->host, &cb, o, o->now);
}

static void
split(struct shellobs *o)
{
	o->slow.shell = o->fast;
	o->fast = open_shell(o);
	o->on_trial = true;
}

/* No session was left: MaxSessions. */
static void
rejoin(struct shellobs *o)
{
	shell_close(o->fast);
	o->fast = o->slow.shell;
	o->slow.shell = NULL;
	o->slow.alone = o->list_again = true;
	o->on_trial = o->listing = false;
}

static void
ask_list(struct shellobs *o)
{
	bool news = o->list_again;
	int limit_s = shellpace_list_limit_s(o);

	if (o->listing || shellpace_is_occupied(o) || !mono_reached(shellpace_next_list(o), o->now))
		return;
	o->listing = true;
	o->hurried = mono_reached(o->list_rest, o->now) ? 0 : o->hurried + 1;
	o->list_again = o->list_wanted = false;
	o->list_good = o->monitored = false;
	o->list_asked = o->now;
	o->list_limit_s = limit_s;
	shell_run(o->fast, ASK_LIST, limit_s, "x xl list -v");
	/* News come first; until then nobody tells who reboots. */
	if (!o->emitted || (o->missing && !news) ||
	    mono_reached(o->monitors_due, o->now))
		shell_run(o->fast, ASK_MONITORS, limit_s, "monitors");
	if (!o->base.terms.brief && o->emitted &&
	    shellload_wants_counters(o->load, o->now))
		shell_run(o->fast, ASK_COUNTERS, limit_s, "counters");
	shell_run(o->fast, ASK_STATS, limit_s, "stats");
}

static void
tick_fast(struct shellobs *o)
{
	const char *host = o->host->name;
	bool listing = o->listing;

	switch (shell_tick(o->fast, o->now)) {
	case SHELL_OPEN:
		break;
	case SHELL_SILENT:
		fail_silent(o, shell_pending(o->fast), shell_limit_s(o->fast));
		return;
	case SHELL_ENDED:
		if (o->on_trial && o->slow.shell != NULL) {
			rejoin(o);
			return;
		}
		shellobs_fail(o, shell_status(o->fast) == 127 ?
		    OBSERVER_DENIED : OBSERVER_BROKEN, "the shell on %s "
		    "ended: %s", host, shell_why(o->fast));
		return;
	}
	if (listing && !o->listing)
		shellpace_plan_list(o);
}

static void
shellobs_tick(struct observer *base, struct mono now)
{
	struct shellobs *o = shellobs_of(base);

	o->now = now;
	if (o->failed)
		return;
	if (!o->greeting)
		shell_run(o->fast, ASK_HELLO, shellpace_list_limit_s(o), "hello");
	o->greeting = true;
	facts_rest(o->facts, shellpace_rests(o));
	shelltools_tick(o);
	tick_fast(o);
	if (o->failed || !o->ready)
		return;
	shellslow_collect(o);
	emit_first(o);
	if (mono_reached(shellpace_split_due(o), now))
		split(o);
	ask_list(o);
	shellslow_tick(o);
	shell_tick(o->fast, now); /* sends what was asked */
}

static void
shellobs_deadline(struct observer *base, struct mono *deadline)
{
	const struct shellobs *o = shellobs_of(base);

	if (o->failed)
		return;
	shell_deadline(o->fast, deadline);
	if (!o->greeting)
		mono_lower(deadline, o->now);
	if (o->ready && !o->listing)
		mono_lower(deadline, shellpace_is_occupied(o) ? shellpace_split_due(o) : shellpace_next_list(o));
	shelltools_deadline(o, deadline);
	shellslow_deadline(o, deadline);
}

static struct observer *
shellobs_open(struct transport *t, const struct conf_host *host, int refresh,
    const struct observer_cb *cb, void *arg, struct mono now)
{
	struct shellobs *o = x_calloc(1, sizeof *o);

	o->base.ops = &observer_shell;
	o->t = t;
	o->host = host;
	o->cb = *cb;
	o->arg = arg;
	o->refresh_ms = refresh;
	o->boot_ms = OBS_UNKNOWN;
	o->stats = (struct shell_stats){ OBS_UNKNOWN, OBS_UNKNOWN, false };
	o->now = now;
	o->settle = mono_add_ms(now, SHELL_SETTLE_MS);
	o->facts = facts_new();
	o->load = shellload_new();
	monitors_init(&o->monitors);
	o->fast = open_shell(o);
	shelltools_init(o);
	return &o->base;
}

static void
shellobs_ask(struct observer *base, enum backend_ask what)
{
	shellslow_ask(shellobs_of(base), what);
}

static void
shellobs_look(struct observer *base)
{
	struct shellobs *o = shellobs_of(base);

	o->list_again = o->list_wanted = true;
}

static const char *
shellobs_awaited(const struct observer *base, struct mono *since)
{
	const struct shellobs *o = (const struct shellobs *)(const void *)base;
	const char *slow = shellslow_awaited(o, since);

	if (slow != NULL)
		return slow;
	*since = o->listing ? o->list_asked : o->now;
	if (!o->ready)
		return "the login shell";
	if (o->seq < 2 || o->defs.stage == DEFS_HELD)
		return "xl list";
	/* Slow facts that wait for the list to free the shell. */
	return o->listing && o->defs.stage == DEFS_UNREAD &&
	    mono_reached(o->slow.retry, o->now) && !shellslow_settled(o) ?
	    "xl list" : NULL;
}

static void
shellobs_free(struct observer *base)
{
	struct shellobs *o = shellobs_of(base);

	shelltools_free(o);
	shellslow_free(o);
	shell_close(o->fast);
	facts_free(o->facts);
	shellload_free(o->load);
	monitors_free(&o->monitors);
	arena_free(&o->list.mem);
	for (size_t i = 0; i < TROUBLES; i++)
		x_free(o->trouble[i]);
	x_free(o->note);
	x_free(o->counters);
	x_free(o);
}

const struct observer_ops observer_shell = {
	.name = "shell",
	.open = shellobs_open,
	.deadline = shellobs_deadline,
	.tick = shellobs_tick,
	.ask = shellobs_ask,
	.look = shellobs_look,
	.awaited = shellobs_awaited,
	.free = shellobs_free,
};
