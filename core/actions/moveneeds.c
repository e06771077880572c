/* The hotplug scripts and networks that a moved VM needs. A NIC that names no
 * script or bridge gets those of the xl.conf of the host that starts it. */
#include "core/actions/moveneeds.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/confnet.h"
#include "core/model/bridge.h"
#include "core/xen/defs.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlcfg.h"

bool
moveneeds_script(char out[DISK_PATH_MAX], const char *script)
{
	if (script == NULL || script[0] == '\0')
		return false;
	snprintf(out, DISK_PATH_MAX, "%s%s",
	    script[0] == '/' ? "" : "/etc/xen/scripts/", script);
	return true;
}

bool
moveneeds_vif_script(char out[DISK_PATH_MAX], const struct model *m,
    uint32_t host, const struct obs_nic *nic)
{
	const char *script = bridge_script(m, host, nic);

	return !vifspec_is_known_script(script) &&
	    moveneeds_script(out, script);
}

/* xl.cfg(5) has "ADDRESS[:DISPLAY]". Only an IPv4 address can be compared as
 * text. */
static bool
find_vnc_address(char out[OBS_TEXT_MAX + 1], const struct xlcfg *cfg,
    const struct def *d)
{
	const struct xlcfg_setting *vfb = xlcfg_find(cfg, "vfb");
	const char *listen = xlcfg_string(cfg, "vnclisten");
	long long vnc = xlcfg_number(cfg, "vnc");

	out[0] = '\0';
	if (d->type != VM_TYPE_HVM && vfb != NULL && vfb->n > 0) {
		if (vifspec_get(out, vfb->v[0], "vnc") && str_same(out, "0"))
			return false;
		vifspec_get(out, vfb->v[0], "vnclisten");
	} else if (listen != NULL &&
	    (vnc > 0 || (vnc < 0 && d->type == VM_TYPE_HVM))) {
		snprintf(out, OBS_TEXT_MAX + 1, "%s", listen);
	}
	out[strcspn(out, ":")] = '\0';
	return globs_match("*.*.*.*", out) &&
	    out[strspn(out, "0123456789.")] == '\0' &&
	    !globs_match("0.0.0.0 127.*", out);
}

/* Xen makes Pool-0 itself, and xl lists pools only by name. */
static bool
find_cpu_pool(char out[OBS_TEXT_MAX + 1], const struct xlcfg *cfg)
{
	const char *pool = xlcfg_string(cfg, "pool");

	snprintf(out, OBS_TEXT_MAX + 1, "%s", pool != NULL ? pool : "");
	return out[strspn(out, "0123456789")] != '\0' &&
	    !str_same(out, "Pool-0");
}

size_t
moveneeds_settings(struct moveneeds_setting v[MOVENEEDS_SETTINGS],
    const struct def *d)
{
	struct moveneeds_setting vnc = { "vnclisten", "address", PROBE_ADDRESS,
		"" };
	struct moveneeds_setting pool = { "pool", "CPU pool", PROBE_CPUPOOL,
		"" };
	struct arena a = { NULL };
	struct xlcfg cfg;
	size_t n = 0;

	xlcfg_read(&cfg, &a, d->text, d->len);
	if (find_vnc_address(vnc.value, &cfg, d))
		v[n++] = vnc;
	if (find_cpu_pool(pool.value, &cfg))
		v[n++] = pool;
	arena_free(&a);
	return n;
}

/* vif-bridge and vif-openvswitch each work with their own kind only. */
static int
check_bridge_kind(const struct model *m, const struct def *d, size_t i,
    uint32_t to, struct err *err)
{
	char name[DISK_PATH_MAX];
	const char *kind;

	if (vifspec_is_tagged(&d->nics[i]) ||
	    !bridge_is_missing(name, m, to, &d->nics[i]) ||
	    (kind = hostsetup_get(model_setup(m, to), "link", name)) == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "NIC %zu uses %s, but %s on %s is %s Linux bridge. Change that "
	    "bridge, or the vif with: xendeck edit %s",
	    i + 1, bridge_script(m, to, &d->nics[i]), name,
	    model_host(m, to)->name, str_same(kind, "bridge") ? "a" : "no",
	    d->name);
}

/* Linux's bridge and Open vSwitch can stand in for each other. */
int
moveneeds_check_defaults(const struct model *m, const struct def *d,
    uint32_t from, uint32_t to, struct err *err)
{
	for (size_t i = 0; i < d->nnics; i++) {
		const struct obs_nic *nic = &d->nics[i];
		const char *was = bridge_script(m, from, nic);
		const char *now = bridge_script(m, to, nic);

		if (check_bridge_kind(m, d, i, to, err) != 0)
			return -1;
		if (str_same(str_base_name(was), str_base_name(now)) ||
		    (vifspec_is_known_script(was) &&
			bridge_type(m, from, nic) == bridge_type(m, to, nic)))
			continue;
		return err_set(err, ERR_REFUSED,
		    "NIC %zu uses the default script of xl.conf, which is %s "
		    "on %s and %s on %s. Add script=%s to its vif with: "
		    "xendeck edit %s",
		    i + 1, was, model_host(m, from)->name, now,
		    model_host(m, to)->name, was, d->name);
	}
	return 0;
}

int
moveneeds_ask_network(struct buf *lines, const struct model *m,
    const struct def *d, uint32_t to, struct err *err)
{
	struct moveneeds_setting settings[MOVENEEDS_SETTINGS];
	size_t n = moveneeds_settings(settings, d);
	char name[DISK_PATH_MAX];
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = probe_line(lines, settings[i].ask, settings[i].value, err);
	for (size_t i = 0; rc == 0 && i < d->nnics; i++) {
		const struct obs_nic *nic = &d->nics[i];

		if (moveneeds_vif_script(name, m, to, nic))
			rc = probe_line(lines, PROBE_FILE, name, err);
		else if (bridge_name(name, m, to, nic))
			rc = probe_line(lines, PROBE_BRIDGE, name, err);
		else if (bridge_type(m, to, nic) != NETWORK_BRIDGE)
			rc = probe_line(lines, PROBE_FORWARDS,
			    confnet_script(bridge_type(m, to, nic)), err);
	}
	return rc;
}
