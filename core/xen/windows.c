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

/* Whether the setting has a value other than 0 or the empty list. */
static bool
is_set(const struct xlcfg *c, const char *key)
{
	const struct xlcfg_setting *s = xlcfg_find(c, key);

	return s != NULL && s->n > 0 && xlcfg_number(c, key) != 0;
}

bool
windows_is_guest(const char *definition)
{
	struct arena a = { NULL };
	struct xlcfg c;
	bool is;

	if (definition == NULL ||
	    (strstr(definition, "viridian") == NULL &&
		strstr(definition, "ms_vm_genid") == NULL))
		return false;
	xlcfg_read(&c, &a, definition, strlen(definition));
	is = is_set(&c, "viridian") || is_set(&c, "ms_vm_genid");
	arena_free(&a);
	return is;
}

bool
windows_defines(const struct def *d)
{
	return d != NULL && windows_is_guest(d->text);
}
