/* Loads libraries by their sonames. Nothing finds these dependencies by itself,
 * so share/debian/rules and core/hosts/hastack.c name them too. */
#include "backends/os/library.h"

#include <dlfcn.h>
#include <libxml/xmlversion.h>
#include <string.h>
#include <unistd.h>

#include "core/config/conf.h"

static const struct {
	const char *name, *soname, *packages;
} libraries[] = {
	[LIBRARY_ARCHIVE] = { "libarchive", "libarchive.so.13",
	    "libarchive13" },
	[LIBRARY_GUESTFS] = { "libguestfs", "libguestfs.so.0",
	    "libguestfs0, libguestfs-xfs and a kernel" },
	[LIBRARY_NBD] = { "libnbd", "libnbd.so.0", "libnbd0" },
	[LIBRARY_PQ] = { "libpq", "libpq.so.5", "libpq5" },
#if LIBXML_VERSION >= 21400
	[LIBRARY_XML] = { "libxml2", "libxml2.so.16", "libxml2-16" },
#else
	[LIBRARY_XML] = { "libxml2", "libxml2.so.2", "libxml2" },
#endif
	[LIBRARY_YAML] = { "libyaml", "libyaml-0.so.2", "libyaml-0-2" },
};

const char *
library_install_place(void)
{
	bool is_host = access(CONF_HA_FOLDER "/" CONF_HA_SELF, F_OK) == 0;

	return is_host ? "the hosts" : "this machine";
}

int
library_load(enum library which, const struct library_symbol *symbols,
    struct err *err)
{
	static void *handles[sizeof libraries / sizeof libraries[0]];

	if (handles[which] == NULL)
		handles[which] = dlopen(libraries[which].soname, RTLD_NOW);
	if (handles[which] == NULL)
		return err_set(err, ERR_FAILED,
		    "this needs %s; install %s on %s (%s)",
		    libraries[which].name, libraries[which].packages,
		    library_install_place(), dlerror());
	for (const struct library_symbol *s = symbols; s->name != NULL; s++) {
		void *address = dlsym(handles[which], s->name);

		if (address == NULL)
			return err_set(err, ERR_FAILED,
			    "%s is too old: it lacks %s", libraries[which].name,
			    s->name);
		memcpy(s->slot, &address, sizeof address);
	}
	return 0;
}
