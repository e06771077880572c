/* Judges whether a host's list of guest files is whole. A host with a sick
 * share or a closed folder reports the rest. */
#include "core/model/unread.h"

#include "core/xen/hostsetup.h"

int
unread_check(const struct model *m, uint32_t host, struct err *err)
{
	const struct setup_fact *f =
	    hostsetup_next(model_setup(m, host), UNREAD_FACT, NULL, NULL);

	if (f == NULL)
		return 0;
	return err_set(err, ERR_FAILED, "%.64s cannot read %.150s: %.150s",
	    model_host(m, host)->name, f->key, f->value);
}

bool
unread_is_none(const struct model *m, uint32_t host)
{
	return model_has_fresh_defs(m, host) &&
	    unread_check(m, host, NULL) == 0;
}
