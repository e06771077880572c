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
windows_is_guest(const char *definition)
{
	const struct xlcfg_setting *viridian;
	struct arena a = { NULL };
	struct xlcfg c;
	bool is;

	if (definition == NULL || strstr(definition, "viridian") == NULL)
		return false;
	xlcfg_read(&c, &a, definition, strlen(definition));
	viridian = xlcfg_find(&c, "viridian");
	is = viridian != NULL && viridian->n > 0 &&
	    xlcfg_number(&c, "viridian") != 0;
	arena_free(&a);
	return is;
}

bool
windows_defines(const struct def *d)
{
	return d != NULL && windows_is_guest(d->text);
}
