/* Reads and filters the settings of a vif. */
#include "core/xen/vifspec.h"

#include <stdio.h>
#include <string.h>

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

static const char *const known_scripts[] = { "vif-bridge", "vif-openvswitch",
	"vif-route", "vif-nat", VIFSPEC_VLAN_SCRIPT, NULL };

/* What follows the name of a known script; or NULL. */
static const char *
rest_of(const char *script)
{
	const char *name = str_base_name(script);

	for (size_t i = 0; known_scripts[i] != NULL; i++)
		if (str_begins(name, known_scripts[i]))
			return name + strlen(known_scripts[i]);
	return NULL;
}

const char *
vifspec_suffix(const char *script)
{
	const char *rest = script != NULL ? rest_of(script) : NULL;

	if (str_same(rest, VIFSPEC_FILTERED))
		return VIFSPEC_FILTERED;
	return str_same(rest, VIFSPEC_TRUNK) ? VIFSPEC_TRUNK : "";
}

bool
vifspec_is_filtered(const char *script)
{
	return str_same(vifspec_suffix(script), VIFSPEC_FILTERED);
}

bool
vifspec_is_wrapper(const char *script)
{
	return vifspec_suffix(script)[0] != '\0';
}

const char *
vifspec_plain_script(char out[OBS_TEXT_MAX + 1], const char *script)
{
	snprintf(out, OBS_TEXT_MAX + 1, "%s", str_base_name(script));
	out[strlen(out) - strlen(vifspec_suffix(out))] = '\0';
	return out;
}

bool
vifspec_is_tagged(const struct obs_nic *nic)
{
	return nic->script != NULL && nic->bridge != NULL &&
	    str_begins(str_base_name(nic->script), VIFSPEC_VLAN_SCRIPT) &&
	    vifspec_is_known_script(nic->script);
}

bool
vifspec_is_known_script(const char *script)
{
	return str_same(rest_of(script), "") || vifspec_is_wrapper(script);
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
