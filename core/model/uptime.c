/* A guest's uptime across live migrations. The text of a NOTICE_MIGRATED is
 * "DOMID BOOT_ID SECONDS": the domain, and how long the guest ran before it. */
#include "core/model/uptime.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/str.h"
#include "core/model/wanted.h"

/* The notice's text up to its seconds. */
static const char *
domain_of(char out[NOTICE_TEXT], const struct model *m, const struct vm_copy *c)
{
	snprintf(out, NOTICE_TEXT, "%" PRIu32 " %.100s ", c->domid,
	    wanted_boot_id(model_host(m, c->host)));
	return out;
}

static int64_t
before_s(const struct model *m, const struct vm *vm, const struct vm_copy *c)
{
	const struct notice *n =
	    notice_find(m, NOTICE_MIGRATED, vm->cluster, vm->name);
	char domain[NOTICE_TEXT];
	const char *seconds =
	    n != NULL ? str_after(n->text, domain_of(domain, m, c)) : NULL;

	return seconds != NULL ? span_number(seconds) : c->before_s;
}

int64_t
uptime_of_guest_s(const struct model *m, const struct vm *vm,
    const struct vm_copy *c, struct mono now)
{
	int64_t s = model_uptime_s(m, c, now);

	return s >= 0 ? s + before_s(m, vm, c) : OBS_UNKNOWN;
}

void
uptime_follow(const struct model *m, const struct vm *vm, struct vm_copy *c)
{
	for (size_t i = 0; c->role == COPY_INCOMING && i < vm->ncopies; i++) {
		const struct vm_copy *from = &vm->copies[i];

		if (from->role != COPY_INCOMING && from->start_s >= 0)
			c->before_s =
			    uptime_of_guest_s(m, vm, from, model_now(m));
	}
}

void
uptime_note(const struct model *m, const struct vm *vm, const struct vm_copy *c,
    const struct notice_sink *to)
{
	char domain[NOTICE_TEXT], text[NOTICE_TEXT];

	if (c == NULL || c->before_s <= 0 || c->role != COPY_PLAIN)
		return;
	snprintf(text, sizeof text, "%.200s%" PRId64, domain_of(domain, m, c),
	    before_s(m, vm, c));
	notice_keep(m,
	    notice_now(m, NOTICE_MIGRATED, vm->cluster, vm->name, text), to);
}
