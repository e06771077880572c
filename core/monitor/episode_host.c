/* The words of a message about a host that is unreachable. */
#include "core/base/window.h"
#include "core/base/words.h"
#include "core/model/slowboot.h"
#include "core/monitor/episode.h"

enum { NAMED_IN_TITLE = 3, NAMED_IN_BODY = 30 };

static bool
had_vm(const struct host *h, const struct vm *vm, const struct model *m)
{
	return slowboot_is_awaited(m, h) ? slowboot_had_vm(m, h, vm) :
					   vm_copy_on(vm, h->id) != NULL;
}

static size_t
count_vms(const struct host *h, const struct model *m)
{
	size_t n = 0;

	FOR_EACH_VM (vm, m)
		n += had_vm(h, vm, m);
	return n;
}

/* Appends "db, web and 2 more". */
static void
put_vms(struct buf *out, const struct host *h, size_t most,
    const struct model *m)
{
	size_t n = count_vms(h, m), named = n > most ? most - 1 : n, k = 0;

	FOR_EACH_VM (vm, m)
		if (k < named && had_vm(h, vm, m))
			buf_printf(out, "%s%s", words_between(k++, n),
			    vm->name);
	if (named < n)
		buf_printf(out, " and %zu more", n - named);
}

bool
episode_host_is_awaited(const struct host *h, const struct model *m)
{
	return h != NULL && slowboot_left_ms(m, h) > 0 && count_vms(h, m) > 0;
}

/* Whether the step is a failover that nothing else will do for the operator. */
static bool
needs_proof(const struct host *h, const struct remedy *r, const struct model *m)
{
	return r->id == REMEDY_FAILOVER_BY_HAND ||
	    (r->id == REMEDY_FAILOVER && remedy_needs_confirmation(m, h));
}

void
episode_host_title(struct buf *out, const struct host *h,
    const struct remedy *r, const struct model *m)
{
	bool has_vms = count_vms(h, m) > 0;

	if (h->trouble != LINK_UNEXPLAINED) {
		buf_printf(out, "%s %s", h->name,
		    link_trouble_words(h->trouble));
		if (h->trouble == LINK_NO_XEN && has_vms) {
			buf_puts(out, ", so ");
			put_vms(out, h, NAMED_IN_TITLE, m);
			buf_puts(out,
			    count_vms(h, m) > 1 ? " are down" : " is down");
		}
	} else if (needs_proof(h, r, m)) {
		put_vms(out, h, NAMED_IN_TITLE, m);
		buf_puts(out, has_vms ? " cannot" : "no VM can");
		if (r->id == REMEDY_FAILOVER)
			buf_printf(out, " restart until you fence %s", h->name);
		else
			buf_printf(out,
			    " restart until you confirm that %s is off",
			    h->name);
	} else if (episode_host_is_awaited(h, m)) {
		put_vms(out, h, NAMED_IN_TITLE, m);
		buf_printf(out, " wait%s for %s, which may be booting",
		    count_vms(h, m) > 1 ? "" : "s", h->name);
	} else {
		buf_printf(out, "%s is unreachable%s", h->name,
		    has_vms ? ", with " : "");
		put_vms(out, h, NAMED_IN_TITLE, m);
	}
}

static void
put_why_unproven(struct buf *out, const struct host *h, const struct remedy *r,
    const struct model *m)
{
	if (r->id == REMEDY_FAILOVER)
		buf_puts(out,
		    "Pacemaker has not fenced it: its fence device may be "
		    "without power, or the network split.\n");
	else if (model_conf(m)->hosts[h->id].nfences == 0)
		buf_puts(out,
		    "It has no fence device, so only you can tell.\n");
	else
		buf_puts(out,
		    "Its fence device fails or cannot be used, so only you can "
		    "tell.\n");
	buf_puts(out,
	    "Switch it off, or bring it back. If you confirm that it is off "
	    "while it runs, its VMs run twice.\n");
}

static void
put_boot_wait(struct buf *out, const struct host *h, const struct model *m)
{
	const struct remedy cut = { REMEDY_FAILOVER, .host = h };
	const struct vm *outdated = slowboot_outdated_vm(m, h);
	char text[REMEDY_TEXT], end[WINDOW_TEXT];

	windows_moment(end, model_wall_ms(m) + slowboot_left_ms(m, h),
	    model_wall_ms(m), model_conf(m)->ahead_s);
	buf_printf(out, "%s had ", h->name);
	put_vms(out, h, NAMED_IN_BODY, m);
	buf_printf(out, ". If %s is back by %s, nothing fails over. ", h->name,
	    end);
	if (outdated == NULL)
		buf_puts(out, "Otherwise guard fails it over.\n");
	else
		buf_printf(out,
		    "Otherwise you must fail it over, as the replica of %s "
		    "then exceeds max_loss.\n",
		    outdated->name);
	if (remedy_obstacle(text, &cut, m)[0] != '\0')
		return;
	buf_printf(out, "To fail %s over now, run: xendeck %s\nThat ", h->name,
	    remedy_command(text, &cut, m));
	slowboot_put_cost(out, m, h);
	buf_puts(out, ".\n");
}

void
episode_host_body(struct buf *out, const struct host *h, const struct remedy *r,
    const struct escalation *e)
{
	const struct model *m = e->model;
	size_t backups =
	    alarms_count_kind(e->alarms, ALARM_BACKUP).folded[NOTE_WARNING];
	char ha[NOTICE_TEXT];

	if (episode_host_is_awaited(h, m)) {
		put_boot_wait(out, h, m);
		return;
	}
	if (h->seen && count_vms(h, m) == 0) {
		buf_printf(out, "%s had no running VM.\n", h->name);
	} else if (h->trouble == LINK_NO_XEN) {
		buf_printf(out,
		    "%s can run no VM until Xen is the default of its GRUB, "
		    "and it has rebooted. A failover first needs it off.\n",
		    h->name);
	} else if (h->ncopies > 0 && !notice_host_is_down(m, h)) {
		buf_printf(out, "%s had ", h->name);
		put_vms(out, h, NAMED_IN_BODY, m);
		buf_printf(out,
		    ", which may still run. No VM starts elsewhere before %s "
		    "is "
		    "proven off.\n",
		    h->name);
	}
	if (needs_proof(h, r, m))
		put_why_unproven(out, h, r, m);
	else if (notice_ha(ha, m, h->cluster) == HA_UNARMED && h->ncopies == 0)
		buf_printf(out, "%s.\n", ha);
	if (backups > 0)
		buf_printf(out,
		    "Backups of %zu VM%s wait for an absent host.\n", backups,
		    words_plural(backups));
}
