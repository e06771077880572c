/* The device mapper calls vg-1/pool "vg--1-pool". */
#include "core/model/thinhealth.h"

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/xen/hostsetup.h"

bool
thinhealth_is_of(const char *item, const char *path)
{
	const char *name = str_after(item, "thin ");
	const char *group = str_after(path, "/dev/");

	if (name == NULL || group == NULL)
		return false;
	for (; *group != '/'; group++) {
		if (*group == '\0' || *name != *group ||
		    (*group == '-' && name[1] != '-'))
			return false;
		name += *group == '-' ? 2 : 1;
	}
	return name[0] == '-' && name[1] != '-';
}

size_t
thinhealth_count(const struct model *m, uint32_t host, const char *path,
    const char *patterns)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = NULL;
	size_t count = 0;

	while ((f = hostsetup_next(setup, "health", NULL, f)) != NULL)
		if (thinhealth_is_of(f->key, path))
			count += globs_match(patterns, f->value);
	return count;
}
