/* Writes the definition of a new VM as a copy of another one's. Comments, order
 * and every setting that the two can share stay as they are. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/nicfilter.h"
#include "core/base/globs.h"
#include "core/create/newvm.h"
#include "core/model/bridge.h"
#include "core/model/defedit.h"
#include "core/network/vlan.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/xen/defread.h"
#include "core/xen/vifspec.h"
#include "core/xen/xledit.h"
#include "core/xen/xlpatch.h"

/* Of Linux's 15 characters, an HVM guest's second interface takes "-emu". */
enum { VIFNAME_MAX = 11 };

static bool
is_word_char(char c)
{
	return isalnum((unsigned char)c) ||
	    (c != '\0' && strchr("._+-", c) != NULL);
}

/* Replaces a whole word of the text; -1 if it is not there. */
static int
replace_word(struct newvm *n, const char *old, const char *new, struct err *err)
{
	struct buf was = n->text;
	size_t length = strlen(old), found = 0;

	buf_init(&n->text, BUF_UNLIMITED);
	for (size_t i = 0; i < was.len; i++) {
		if (length == 0 || strncmp(was.p + i, old, length) != 0 ||
		    is_word_char(was.p[i + length]) ||
		    (i > 0 && is_word_char(*old) &&
			is_word_char(was.p[i - 1]))) {
			buf_add(&n->text, was.p + i, 1);
			continue;
		}
		buf_puts(&n->text, new);
		i += length - 1;
		found++;
	}
	buf_free(&was);
	return found > 0 ?
	    0 :
	    err_set(err, ERR_FAILED, "cannot find %s in the definition", old);
}

void
newvm_put_volume(struct newvm *n, const char *path, const char *format)
{
	vmdisk_put_target(&n->text, n->pool, path, format);
}

/* Those that are about the guest's device, and so hold on any storage. */
static void
put_guest_flags(struct buf *out, struct arena *a, const char *spec)
{
	char *rest = arena_strdup(a, spec);

	for (const char *word; (word = strtok_r(rest, ", \t", &rest)) != NULL;)
		if (globs_match(
			"discard no-discard discard=* trusted untrusted", word))
			buf_printf(out, ",%s", word);
}

/* Writes the disk's specification again, for another kind of storage. */
static int
respecify(struct newvm *n, const struct obs_disk *d, const char *path,
    const char *format, struct err *err)
{
	struct arena a = { NULL };
	struct buf was = n->text;
	bool found = false;

	buf_init(&n->text, BUF_UNLIMITED);
	for (const char *s = was.p; *s != '\0'; s++) {
		const char *end = *s == '"' || *s == '\'' ?
		    strpbrk(s + 1, (char[]){ *s, '\n', '\0' }) :
		    NULL;
		const char *spec = end != NULL ?
		    arena_strndup(&a, s + 1, (size_t)(end - s) - 1) :
		    "";
		struct obs_disk old;

		buf_add(&n->text, s, 1);
		if (end == NULL || !diskspec_read(&old, &a, spec) ||
		    old.target == NULL || strcmp(old.target, d->target) != 0 ||
		    strcmp(old.vdev, d->vdev) != 0)
			continue;
		newvm_put_volume(n, path, format);
		buf_printf(&n->text, ",%s,%s%s", d->vdev,
		    d->readonly ? "ro" : "rw",
		    d->readonly && strstr(spec, "cdrom") != NULL ? ",cdrom" :
								   "");
		put_guest_flags(&n->text, &a, spec);
		buf_add(&n->text, end, 1);
		found = true;
		s = end;
	}
	buf_free(&was);
	arena_free(&a);
	return found ? 0 :
		       err_set(err, ERR_FAILED,
			   "cannot find disk %s in the definition", d->vdev);
}

int
newvm_retarget(struct newvm *n, const struct obs_disk *d, const char *path,
    const char *format, struct err *err)
{
	bool alike = d->target[0] == '/' && d->script == NULL &&
	    pool_access(n->pool) == POOL_DIRECT &&
	    strcmp(d->format, format) == 0;

	return alike ? replace_word(n, d->target, path, err) :
		       respecify(n, d, path, format, err);
}

void
newvm_put_addresses(struct buf *spec, const struct netspec_nic *nic)
{
	for (int i = 0; i < nic->naddresses; i++)
		buf_printf(spec, "%s%.*s",
		    i > 0 ? " " : ",ip=", (int)strcspn(nic->addresses[i], "/"),
		    nic->addresses[i]);
}

void
newvm_put_routes(struct buf *patch, const struct netspec *net)
{
	char list[NETSPEC_LIST];

	xlpatch_text(patch, NEWVM_GATEWAY,
	    *netspec_gateways(list, net) != '\0' ? list : NULL);
	xlpatch_text(patch, NEWVM_DNS,
	    *netspec_dns(list, net) != '\0' ? list : NULL);
}

/* "web2.0" for "web1.0". Without one, Xen names it after the domain's ID. */
static void
put_vifname(struct buf *out, const char *spec, const char *old_vm,
    const char *new_vm)
{
	char old[OBS_TEXT_MAX + 1] = "";
	const char *at;

	vifspec_get(old, spec, "vifname");
	at = strstr(old, old_vm);
	if (at != NULL &&
	    strlen(old) - strlen(old_vm) + strlen(new_vm) <= VIFNAME_MAX)
		buf_printf(out, ",vifname=%.*s%s%s", (int)(at - old), old,
		    new_vm, at + strlen(old_vm));
}

/* A copy on another bridge stays in its VLAN. */
static void
put_bridge(struct buf *out, const char *bridge, const char *spec)
{
	struct obs_nic was = { .bridge = NULL };
	struct arena a = { NULL };
	const char *tag = NULL;

	def_read_nic(&was, &a, spec);
	if (vifspec_is_tagged(&was) && strchr(bridge, '.') == NULL)
		tag = strrchr(was.bridge, '.');
	buf_printf(out, ",bridge=%s%s", bridge, tag != NULL ? tag : "");
	arena_free(&a);
}

static int
put_vif(struct buf *out, struct newvm *n, size_t i, const char *spec,
    const char *old_vm, const struct model *m, struct err *err)
{
	bool known = i < (size_t)n->net.nnics;
	const char *bridge = known ? n->nics[i].bridge : NULL;
	char mac[NEWVM_MAC];

	newvm_draw_mac(mac, &n->random, m);
	buf_printf(out, "mac=%s", known ? n->net.nics[i].mac : mac);
	if (known && n->nics[i].network != NULL) {
		newvm_put_link(out, n, (int)i, m);
		vifspec_put_others(out, spec,
		    (const char *[]){ "mac", "ip", "vifname", "bridge", "vlan",
			"script", NULL });
	} else {
		if (bridge != NULL)
			put_bridge(out, bridge, spec);
		vifspec_put_others(out, spec,
		    (const char *[]){ "mac", "ip", "vifname",
			bridge != NULL ? "bridge" : NULL, NULL });
	}
	put_vifname(out, spec, old_vm, n->name);
	if (known)
		newvm_put_addresses(out, &n->net.nics[i]);
	if (vlan_rewrite(out, m, n->host, err) != 0)
		return -1;
	/* A restored VM is the one that it was. */
	if (!n->restores)
		nicfilter_add(out, m, n->host);
	return 0;
}

/* Item i of that list of the text. An empty `spec` has no bytes yet. */
static int
replace_item(struct newvm *n, const char *key, size_t i, const struct buf *spec,
    struct err *err)
{
	struct arena a = { NULL };
	struct buf quoted = BUF_INIT(BUF_UNLIMITED);
	struct xlcfg c;
	int rc;

	xledit_quote(&quoted, spec->len > 0 ? spec->p : "");
	xlcfg_locate(&c, &a, n->text.p, n->text.len);
	rc = c.error == NULL ? xledit_item(&n->text, &c, key, i, quoted.p) : -1;
	if (rc != 0)
		err_set(err, ERR_FAILED, "cannot change its %s setting", key);
	buf_free(&quoted);
	arena_free(&a);
	return rc;
}

static int
renew_devices(struct newvm *n, const struct xlcfg *was, const char *old_vm,
    const struct model *m, struct err *err)
{
	const struct xlcfg_setting *vif = xlcfg_find(was, "vif");
	const struct xlcfg_setting *vfb = xlcfg_find(was, "vfb");
	const struct xlcfg_setting *serial = xlcfg_find(was, "serial");
	struct buf spec = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	for (size_t i = 0; rc == 0 && vif != NULL && i < vif->n; i++) {
		buf_clear(&spec);
		rc = put_vif(&spec, n, i, vif->v[i], old_vm, m, err);
		if (rc == 0)
			rc = replace_item(n, "vif", i, &spec, err);
	}
	for (size_t i = 0; rc == 0 && vfb != NULL && i < vfb->n; i++) {
		buf_clear(&spec);
		vifspec_put_others(&spec, vfb->v[i],
		    (const char *[]){ "vncdisplay", "vncunused", NULL });
		rc = replace_item(n, "vfb", i, &spec, err);
	}
	buf_clear(&spec);
	buf_puts(&spec, "pty");
	for (size_t i = 0;
	     rc == 0 && serial != NULL && serial->list && i < serial->n; i++)
		if (strpbrk(serial->v[i], ":/") != NULL)
			rc = replace_item(n, "serial", i, &spec, err);
	buf_free(&spec);
	return rc;
}

static bool
has_item(const struct xlcfg *c, const char *key, const char *pattern)
{
	const struct xlcfg_setting *s = xlcfg_find(c, key);

	for (size_t i = 0; s != NULL && i < s->n; i++)
		if (globs_match(pattern, s->v[i]))
			return true;
	return false;
}

/* Through these, xl would let the copy write to what is the original's. */
static void
drop_shared(struct buf *patch, struct newvm *n, const struct xlcfg *was)
{
	static const char *const keys[] = { "pci", "usbdev", "dtdev", "iomem",
		"ioports", "irqs", "p9", "virtio", "vtpm", "channel",
		"device_model_args", "device_model_args_hvm",
		"device_model_args_pv" };

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		if (!has_item(was, keys[i], "*"))
			continue;
		xlpatch_text(patch, keys[i], NULL);
		newvm_tell(n, "The copy does not get the setting \"%s\".",
		    keys[i]);
	}
	if (has_item(was, "usbdevice", "[Hh][Oo][Ss][Tt]:*")) {
		xlpatch_text(patch, "usbdevice",
		    has_item(was, "usbdevice", "tablet") ? "tablet" : NULL);
		newvm_tell(n, "The copy does not get the host's USB devices.");
	}
}

/* Xen then picks a free VNC display. A serial port on a file or socket becomes
 * one on a terminal. */
static int
renew_settings(struct newvm *n, const struct xlcfg *was, struct err *err)
{
	const char *serial = xlcfg_string(was, "serial");
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	xlpatch_text(&patch, "uuid", n->uuid);
	xlpatch_text(&patch, DEF_BACKUPS, NULL);
	xlpatch_text(&patch, SNAPAWAY_SETTING, NULL);
	xlpatch_text(&patch, "vncdisplay", NULL);
	xlpatch_text(&patch, "vncunused", NULL);
	xlpatch_text(&patch, DEF_PCI_HOST, NULL);
	drop_shared(&patch, n, was);
	if (serial != NULL && strpbrk(serial, ":/") != NULL)
		xlpatch_text(&patch, "serial", "pty");
	rc = xlpatch_apply(&n->text, patch.p, err);
	buf_free(&patch);
	return rc;
}

int
newvm_copy_text(struct newvm *n, const struct def *from, const struct model *m,
    struct err *err)
{
	struct arena a = { NULL };
	struct xlcfg was;
	int rc;

	if (strcmp(from->name, n->name) == 0)
		return buf_puts(&n->text, from->text);
	if (defedit_rename(&n->text, from, n->name) != 0)
		return err_set(err, ERR_FAILED,
		    "cannot find the name in the definition of %s", from->name);
	for (size_t i = (size_t)n->net.nnics; i < from->nnics; i++)
		if (bridge_type(m, n->host, &from->nics[i]) != NETWORK_BRIDGE)
			newvm_tell(n,
			    "Warning: NIC %zu loses its address, without which "
			    "it is not routed. Replace it with set --add-nic "
			    "NETWORK.",
			    i + 1);
	xlcfg_read(&was, &a, from->text, from->len);
	rc = renew_settings(n, &was, err);
	if (rc == 0 && renew_devices(n, &was, from->name, m, err) != 0)
		rc = err_prefix(err, "the definition of %s", from->name);
	arena_free(&a);
	return rc;
}
