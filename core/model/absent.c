/* Turns "not found" into "cannot reach HOST" while a host is absent. */
#include "core/model/absent.h"

#include <stdarg.h>
#include <stdio.h>

enum { SOUGHT_MAX = 300 };

/* A host that is off for its maintenance has been emptied. */
static bool
is_absent(const struct host *h, uint32_t cluster)
{
	return (cluster == MODEL_NONE || h->cluster == cluster) &&
	    h->health != HOST_LIVE && !host_rests(h);
}

int
absent_explain(struct err *err, const struct model *m, uint32_t cluster,
    const char *sought, ...)
{
	const struct host *first = NULL;
	char what[SOUGHT_MAX], others[64] = "";
	enum err_reason reason;
	size_t n = 0;
	va_list args;

	FOR_EACH_HOST (h, m)
		if (is_absent(h, cluster) && n++ == 0)
			first = h;
	if (first == NULL || err == NULL)
		return -1;
	va_start(args, sought);
	vsnprintf(what, sizeof what, sought, args);
	va_end(args);
	if (n > 1)
		snprintf(others, sizeof others, " and %zu other host%s", n - 1,
		    n > 2 ? "s" : "");
	reason = err->reason;
	err_set(err, ERR_UNREACHABLE, "cannot reach %.64s%s, which may have %s",
	    first->name, others, what);
	return err_because(err, reason);
}

int
absent_refuse_undefined(struct err *err, const struct model *m,
    const struct vm *vm)
{
	err_set(err, ERR_FAILED,
	    "no reachable host has a definition of %s; if it was started from "
	    "another folder, copy its file into /etc/xen",
	    vm->name);
	return absent_explain(err, m, vm->cluster, "the definition of %s",
	    vm->name);
}
