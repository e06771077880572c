/* What a file's name says about it. xl itself accepts any name. */
#include "core/xen/defname.h"

#include <fnmatch.h>
#include <string.h>

#include "core/base/str.h"

bool
defname_is_cfg(const char *path)
{
	return fnmatch("[!.]*.cfg", str_base_name(path), 0) == 0;
}

bool
defname_is_candidate(const char *path)
{
	static const char *const ignored[] = { "", ".*", "#*", "*~", "*,v",
		"*.cfg?*", "*[._-]bak", "*.bak[._0-9-]*", "*.backup", "*.old",
		"*.orig", "*.new", "*.tmp", "*.sav", "*.save", "*.sw?", "*.rej",
		"*.disabled", "*.dpkg-*", "*.ucf-*", "*.rpm*",
		"*.20[0-9][0-9]*", "*.sxp", "*.xml", "x[lm]example*", "xl.conf",
		"oxenstored.conf" };

	for (size_t i = 0; i < sizeof ignored / sizeof ignored[0]; i++)
		if (fnmatch(ignored[i], str_base_name(path), 0) == 0)
			return defname_is_cfg(path);
	return true;
}

bool
defname_is_guest(const char *path, const struct def *d)
{
	return defname_is_cfg(path) ||
	    (defname_is_candidate(path) && (d->mem_kb > 0 || d->ndisks > 0));
}

enum defname_rank
defname_rank(const struct def *d)
{
	const char *file = str_base_name(d->path);
	size_t n = strlen(d->name);

	if (strncmp(file, d->name, n) == 0) {
		if (strcmp(file + n, ".cfg") == 0)
			return RANK_NAME_CFG;
		if (file[n] == '\0' || strrchr(file, '.') == file + n)
			return RANK_NAME;
	}
	return defname_is_cfg(file) ? RANK_OTHER_CFG : RANK_OTHER;
}

const struct def *
defname_rival(const struct defs *all, const struct def *d)
{
	for (size_t i = 0; i < all->n; i++) {
		const struct def *o = all->v[i];

		if (strcmp(o->name, d->name) != 0 ||
		    strcmp(o->text, d->text) == 0 ||
		    defname_rank(o) > defname_rank(d))
			continue;
		/* With different UUIDs they are two VMs. */
		if (uuid_is_nil(&o->uuid) || uuid_is_nil(&d->uuid) ||
		    uuid_cmp(&o->uuid, &d->uuid) == 0)
			return o;
	}
	return NULL;
}
