#ifndef CORE_SAFETY_H
#define CORE_SAFETY_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/commands/request.h"

/* The rules that outrank every feature, in one place: what must be true, by
 * what the hosts themselves say, before a request may be carried out. It is
 * asked when a plan is made and again right before each step. */

/* 0, or -1 with ERR_REFUSED and the one sentence that says what is missing:
 * read-only, another VM behind that domain, a second copy, a host that does not
 * answer and might run it; ERR_UNREACHABLE when it is the host to act on that
 * does not. `since`: only what was observed after this moment counts as a proof
 * of absence; MONO_ZERO: whatever is not stale. */
int safety_check(const struct model *m, const struct request *r,
    struct mono since, struct err *err);
/* The same for the next step of a plan, which may make half-changed disks whole. */
struct plan;
int safety_check_planned(const struct model *m, const struct plan *p,
    const struct request *r, struct err *err);

/* Of a RELEASE that is refused: whether it is for this one to give way, since
 * another host lets the VM run, or will. Of two that were made as good as at
 * once, by consoles that know nothing of each other, one gives way, and both
 * find the same one. */
bool safety_yields(const struct model *m, const struct request *r);

/* Of one that is sworn to run nowhere: an oath is about what hosts had said by then. -1:
 * a host that does not answer has done so since, and had the VM, or had just been booted
 * and may have started it. */
int safety_check_oath(const struct model *m, const struct request *r,
    struct mono sworn, struct err *err);

/* Of the same: whether a host that answers only since then (where the oath was
 * about other hosts: any) was booted a moment ago, and may yet start it by
 * itself, which nobody could know who swore; or whether nobody has tried yet,
 * here, to reach one. It ends some minutes after the boot; until then err says
 * which host it is. */
bool safety_outlives_oath(const struct model *m, const struct request *r,
    struct mono sworn, struct err *err);

/* Of a migration: whether its host was booted a moment ago, and may yet start the VM by
 * itself: as long as it runs there, that comes to nothing. It ends by itself; until then
 * err says why. */
bool safety_starts_again(const struct model *m, const struct request *r,
    struct err *err);

/* Whether the host was booted a moment ago, or still starts VMs since then. */
bool safety_is_booting(const struct model *m, const struct host *h);

/* The part of it that needs no model: whether anything may be done at all
 * there (read_only, of everything or of that cluster). */
int safety_writable(const struct conf *conf, uint32_t cluster,
    struct err *err);

/* Whether a VM that runs on one host could be started on another one once it is shut
 * down: 0; or -1, and which host would keep everybody from telling that it runs nowhere
 * else. to: MODEL_NONE: on any; then it is about silent hosts, else about those that were
 * just booted. */
int safety_could_restart(const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, struct err *err);

/* For a start that comes after long steps: -1 if an unreachable host will keep
 * it from being proven safe. */
int safety_check_absent(const struct model *m, const struct request *r,
    struct err *err);

/* Of a start and another request of the same plan: -1 if both would start a
 * writer of one disk. */
int safety_check_pair(const struct model *m, const struct request *r,
    const struct request *other, struct err *err);

/* The part of safety_check that refuses any change to a VM that libvirt manages. */
int safety_check_libvirt(const struct model *m, const struct request *r,
    struct err *err);
/* That, and the part that keeps xl away from a VM that Pacemaker manages. */
int safety_check_manager(const struct model *m, const struct request *r,
    struct err *err);

#endif
