/* Recognises Windows guests and their installers. */
#include "core/xen/windows.h"

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/xen/xlcfg.h"

bool
windows_is_installer(const char *iso)
{
	return globs_match("[Ww][Ii][Nn]* *[_.-][Ww][Ii][Nn]* [Ww]2[Kk]* "
			   "[Ww][Ss]20* [Ss]erver20* *EVAL* *x64FRE*",
	    str_base_name(iso));
}

bool
windows_is_other_installer(const char *iso)
{
	static const char *const words[] = { "linux", "bsd", "debian", "ubuntu",
		"devuan", "alpine", "fedora", "centos", "rocky", "rhel", "suse",
		"nixos", "gentoo", "opnsense", "pfsense", "truenas", "vyos" };

	for (const char *at = str_base_name(iso); *at != '\0'; at++)
		for (size_t i = 0; i < sizeof words / sizeof *words; i++)
			if (str_begins_in_any_case(at, words[i]))
				return true;
	return false;
}

/* Whether the setting has a value other than 0 or the empty list. */
static bool
is_set(const struct xlcfg *c, const char *key)
{
	const struct xlcfg_setting *s = xlcfg_find(c, key);

	return s != NULL && s->n > 0 && xlcfg_number(c, key) != 0;
}

static bool
sets(const char *definition, const char *key)
{
	struct arena a = { NULL };
	struct xlcfg c;
	bool is;

	if (definition == NULL || strstr(definition, key) == NULL)
		return false;
	xlcfg_read(&c, &a, definition, strlen(definition));
	is = is_set(&c, key);
	arena_free(&a);
	return is;
}

bool
windows_is_guest(const char *definition)
{
	return sets(definition, "viridian") || sets(definition, "ms_vm_genid");
}

bool
windows_is_possible(const char *definition)
{
	return windows_is_guest(definition) || sets(definition, WINDOWS_UNSURE);
}
