/* Puts NICs into VLANs, and prepares the hosts for them. */
#include "core/network/vlan.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/bridge.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlcfg.h"

enum { TAG_MAX = 4094 };

/* --- Definitions --- */

struct vif {
	char bridge[OBS_TEXT_MAX + 1], script[OBS_TEXT_MAX + 1];
	struct obs_nic nic;
};

static void
read_vif(struct vif *v, const char *spec)
{
	v->nic = (struct obs_nic){ .bridge = NULL };
	if (vifspec_get(v->bridge, spec, "bridge"))
		v->nic.bridge = v->bridge;
	if (vifspec_get(v->script, spec, "script"))
		v->nic.script = v->script;
}

/* An administrator's own script may read it. */
bool
vlan_is_ignored(const char *spec, const struct model *m, uint32_t host)
{
	char tag[OBS_TEXT_MAX + 1];
	struct vif v;

	read_vif(&v, spec);
	return vifspec_get(tag, spec, "vlan") &&
	    vifspec_is_known_script(bridge_script(m, host, &v.nic));
}

/* NULL also if the text has no "vlan", which spares most VMs the parsing. */
static const struct xlcfg_setting *
suspect_vifs(struct arena *a, const struct def *d)
{
	struct xlcfg cfg;

	if (d == NULL || strstr(d->text, "vlan") == NULL)
		return NULL;
	xlcfg_read(&cfg, a, d->text, d->len);
	return xlcfg_find(&cfg, "vif");
}

static bool
has_vif(const struct xlcfg_setting *vifs, const char *spec)
{
	for (size_t i = 0; vifs != NULL && i < vifs->n; i++)
		if (str_same(vifs->v[i], spec))
			return true;
	return false;
}

int
vlan_check_edit(const struct def *d, const struct def *was,
    const struct model *m, uint32_t host, struct err *err)
{
	struct arena a = { NULL };
	const struct xlcfg_setting *vifs = suspect_vifs(&a, d);
	const struct xlcfg_setting *old = suspect_vifs(&a, was);
	int rc = 0;

	for (size_t i = 0; rc == 0 && vifs != NULL && i < vifs->n; i++)
		if (vlan_is_ignored(vifs->v[i], m, host) &&
		    !has_vif(old, vifs->v[i]))
			rc = err_set(err, ERR_USAGE,
			    "Xen ignores vlan= in \"%.100s\". Leave that NIC "
			    "out, and then run: xendeck set VM --add-nic "
			    "BRIDGE,vlan=TAG",
			    vifs->v[i]);
	arena_free(&a);
	return rc;
}

bool
vlan_any_ignored(const struct def *d, const struct model *m, uint32_t host)
{
	return vlan_check_edit(d, NULL, m, host, NULL) != 0;
}

static bool
is_tag(const char *text)
{
	return globs_match("[1-9]*", text) && !globs_match("*[!0-9]*", text) &&
	    strtol(text, NULL, 10) <= TAG_MAX;
}

static bool
is_linux_bridge(const char *name, const struct model *m, uint32_t host)
{
	return str_same(hostsetup_get(model_setup(m, host), "link", name),
	    "bridge");
}

/* Cuts the tag off "xenbr0.10", as another VM shows it, and returns it. NULL if
 * that may be a bridge's own name. */
static const char *
split_tag(char *bridge, const struct model *m, uint32_t host)
{
	char *dot = strrchr(bridge, '.');

	if (dot == NULL || !is_tag(dot + 1) || is_linux_bridge(bridge, m, host))
		return NULL;
	*dot = '\0';
	return is_linux_bridge(bridge, m, host) ? dot + 1 : NULL;
}

int
vlan_rewrite(struct buf *spec, const struct model *m, uint32_t host,
    struct err *err)
{
	char given[OBS_TEXT_MAX + 1], bridge[DISK_PATH_MAX] = "";
	struct buf new = BUF_INIT(BUF_UNLIMITED);
	const char *tag, *script;
	bool ovs, bridged, has_key;
	struct vif v;

	read_vif(&v, spec->p);
	script = bridge_script(m, host, &v.nic);
	ovs = strstr(script, "openvswitch") != NULL;
	bridged = bridge_name(bridge, m, host, &v.nic);
	has_key = vifspec_get(given, spec->p, "vlan");
	/* An administrator's own script may understand either form. But "vlan="
	 * is left only to one that the vif names: the default may ignore it. */
	if (!vifspec_is_known_script(script) &&
	    (!has_key || v.nic.script != NULL))
		return 0;
	tag = has_key ? given : split_tag(bridge, m, host);
	if (tag == NULL)
		return 0;
	if (!is_tag(tag))
		return err_set(err, ERR_USAGE,
		    "a NIC can be in one VLAN from 1 to %d, not '%.40s'",
		    TAG_MAX, tag);
	if (!bridged)
		return err_set(err, ERR_USAGE,
		    "a VLAN needs vif-bridge or vif-openvswitch, not %.100s",
		    script);
	vifspec_put_others(&new, spec->p,
	    (const char *[]){ "bridge", "vlan", ovs ? NULL : "script", NULL });
	buf_printf(&new, "%sbridge=%s.%s", new.len > 0 ? "," : "", bridge, tag);
	if (!ovs)
		buf_printf(&new, ",script=" VIFSPEC_VLAN_SCRIPT "%s",
		    vifspec_suffix(script));
	buf_free(spec);
	*spec = new;
	return 0;
}

/* --- Hosts --- */

static bool
any_tagged(const struct obs_nic *nics, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (vifspec_is_tagged(&nics[i]))
			return true;
	return false;
}

void
vlan_prepare_host(struct task *t, uint32_t host)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_VLAN_SETUP,
	    "install the hotplug script for VLANs");

	s->host = host;
}

bool
vlan_script_is_outdated(const struct model *m, uint32_t host)
{
	return hostsetup_get(model_setup(m, host), "script", "vlan-outdated") !=
	    NULL;
}

static bool
has_current_script(const struct model *m, uint32_t host)
{
	return str_same(hostsetup_get(model_setup(m, host), "script", "vlan"),
		   "yes") &&
	    !vlan_script_is_outdated(m, host);
}

void
vlan_prepare_cluster(struct plan *p, const struct obs_nic *nics, size_t n,
    const struct model *m, uint32_t host)
{
	bool titled = p->title != NULL;
	struct task t;

	if (!any_tagged(nics, n))
		return;
	task_init(&t, p, model_conf(m), host);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == t.cluster &&
		    model_host(m, i)->health == HOST_LIVE &&
		    !conf_is_server(model_conf(m), i) &&
		    !has_current_script(m, i))
			vlan_prepare_host(&t, i);
	if (t.n > 0)
		task_add(p, &t, "prepare the hosts for VLANs");
	else
		task_free(&t);
	if (!titled) /* the main task gives it */
		x_replace(&p->title, NULL);
}
