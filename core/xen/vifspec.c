/* Reads and filters the settings of a vif. */
#include "core/xen/vifspec.h"

#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/str.h"

bool
vifspec_get(char out[OBS_TEXT_MAX + 1], const char *spec, const char *key)
{
	out[0] = '\0';
	for (const char *s = spec, *at; s != NULL; s = strchr(s, ',')) {
		s += *s == ',';
		if ((at = str_value_of(s, key, '=')) != NULL)
			snprintf(out, OBS_TEXT_MAX + 1, "%.*s",
			    (int)strcspn(at, ", "), at);
	}
	return out[0] != '\0';
}

void
vifspec_put_others(struct buf *out, const char *spec, const char *const *keys)
{
	for (; *spec != '\0'; spec += strspn(spec, ", ")) {
		int n = (int)strcspn(spec, ",");
		const char *const *key = keys;

		while (*key != NULL && str_value_of(spec, *key, '=') == NULL)
			key++;
		if (*key == NULL && n > 0)
			buf_printf(out, "%s%.*s", out->len > 0 ? "," : "", n,
			    spec);
		spec += n;
	}
}

bool
vifspec_is_tagged(const struct obs_nic *nic)
{
	return nic->script != NULL && nic->bridge != NULL &&
	    str_same(str_base_name(nic->script), VIFSPEC_VLAN_SCRIPT);
}

bool
vifspec_is_known_script(const char *script)
{
	static const char known[] =
	    "vif-bridge vif-openvswitch vif-route vif-nat " VIFSPEC_VLAN_SCRIPT;

	return globs_match(known, str_base_name(script));
}

bool
vifspec_has_long_name(const char *spec)
{
	enum { IFNAME_MAX = 15 };
	char value[OBS_TEXT_MAX + 1];

	if (vifspec_get(value, spec, "script") &&
	    !vifspec_is_known_script(value))
		return false;
	return vifspec_get(value, spec, "vifname") &&
	    strlen(value) > IFNAME_MAX;
}
