/* The wait for a host that may be booting. A self-test looks like a hang, but a
 * cut would lose the writes of VMs that have shut down cleanly. */
#include "core/model/slowboot.h"

#include "core/base/window.h"
#include "core/model/lost.h"
#include "core/model/wanted.h"

enum { DEFAULT_MS = 20 * 60000 }; /* of boot_grace */

/* A short boot_grace makes guard fence sooner, and must fail no update. */
int64_t
slowboot_limit_ms(const struct conf *conf, uint32_t host)
{
	int ms = host != CONF_NO_HOST ?
	    conf->clusters[conf->hosts[host].cluster].boot_grace_ms :
	    0;

	return ms > DEFAULT_MS ? ms : DEFAULT_MS;
}

static const struct notice *
find_wait(const struct model *m, const struct host *h)
{
	if (h->health == HOST_LIVE || notice_host_is_down(m, h) ||
	    notice_find(m, NOTICE_GUARD, h->cluster, "") == NULL)
		return NULL;
	return notice_find(m, NOTICE_AWAITED, h->cluster, h->name);
}

bool
slowboot_is_awaited(const struct model *m, const struct host *h)
{
	return find_wait(m, h) != NULL;
}

int64_t
slowboot_left_ms(const struct model *m, const struct host *h)
{
	const struct notice *n = find_wait(m, h);
	int64_t ms = n != NULL ? notice_at_ms(n) - model_wall_ms(m) : 0;

	return ms > 0 ? ms : 0;
}

/* The host's last report may be from before or after its guests' shutdown. */
bool
slowboot_had_vm(const struct model *m, const struct host *h,
    const struct vm *vm)
{
	struct wanted w;

	return vm_copy_on(vm, h->id) != NULL ||
	    (wanted_is_missing(m, vm) && wanted_find(&w, m, vm) &&
		w.host == h->id);
}

bool
slowboot_delays_vms(const struct model *m, const struct host *h)
{
	if (!slowboot_is_awaited(m, h))
		return false;
	FOR_EACH_VM (vm, m)
		if (slowboot_had_vm(m, h, vm))
			return true;
	return false;
}

static const struct hostcopy *
replica_of(const struct model *m, const struct host *h, const struct vm *vm)
{
	return slowboot_had_vm(m, h, vm) ? lost_replica(m, vm) : NULL;
}

void
slowboot_put_cost(struct buf *out, const struct model *m, const struct host *h)
{
	const struct vm *worst = NULL;
	char moment[WINDOW_TEXT];
	int64_t oldest_ms = 0;
	size_t n = 0;

	FOR_EACH_VM (vm, m) {
		const struct hostcopy *c = replica_of(m, h, vm);

		if (c != NULL && (n++ == 0 || c->r.ms < oldest_ms)) {
			worst = vm;
			oldest_ms = c->r.ms;
		}
	}
	buf_puts(out, "cuts its power");
	if (worst == NULL)
		return;
	windows_moment(moment, oldest_ms, model_wall_ms(m),
	    model_conf(m)->reader_ahead_s);
	if (n == 1)
		buf_printf(out, ", and %s loses its writes after %s",
		    worst->name, moment);
	else
		buf_printf(out,
		    ", and %zu VMs lose their last writes, %s those after %s",
		    n, worst->name, moment);
}

const struct vm *
slowboot_outdated_vm(const struct model *m, const struct host *h)
{
	int64_t end_ms = model_wall_ms(m) + slowboot_left_ms(m, h);

	FOR_EACH_VM (vm, m) {
		const struct hostcopy *c = replica_of(m, h, vm);
		const struct conf_replica *rule = c == NULL ?
		    NULL :
		    conf_find_replica(model_conf(m), vm->cluster, vm->name);

		if (rule != NULL && end_ms - c->r.ms > rule->max_loss_ms)
			return vm;
	}
	return NULL;
}
