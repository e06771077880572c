/* Decides what a new VM takes from its template or image, and which options
 * that source rules out. No option is dropped without a word. */
#include <inttypes.h>
#include <string.h>

#include "core/base/str.h"
#include "core/create/create.h"
#include "core/storage/iso.h"
#include "core/xen/windows.h"

enum { INSTALL_KB = 20 << 20, NETBIOS_MAX = 15 };

static int64_t
whole_mib(int64_t kb)
{
	return (kb + 1023) / 1024 * 1024;
}

/* Without facts: a running machine, a new Debian, or the demo. */
static bool
is_tree(const struct create *c)
{
	return c->facts->kind == SOURCE_TREE ||
	    strncmp(c->image, "debootstrap:", 12) == 0 ||
	    strncmp(c->image, "ssh://", 6) == 0;
}

static int
take_template(struct create *c, const struct model *m, struct err *err)
{
	const struct template *t = pool_find_template(m, c->template, err);

	if (t == NULL)
		return err_prefix(err, "--template");
	c->source_kb[0] = whole_mib(t->kb);
	for (size_t i = 0; i < t->nmore; i++)
		c->source_kb[c->nsource++] = whole_mib(t->more_kb[i]);
	if (c->root_kb == 0)
		c->root_kb = c->source_kb[0];
	if (c->root_kb < t->kb)
		return err_set(err, ERR_USAGE,
		    "--disk: template %s needs at least %" PRId64 "M", t->name,
		    c->source_kb[0] / 1024);
	memcpy(c->source_letter, t->letters,
	    strnlen(t->letters, sizeof c->source_letter));
	c->template_setup = t->setup;
	if (c->setup == NULL)
		c->setup = t->setup;
	if (c->type == NULL)
		c->type = str_same(c->setup, "windows") ? "hvm" : t->type;
	return 0;
}

/* A MAC address that another VM has is left to be drawn. */
static void
take_hardware(const struct create *c, struct newvm *n, const struct model *m)
{
	const struct sourceinfo *s = c->facts;

	if (n->mem_kb == 0)
		n->mem_kb = whole_mib(s->mem_kb);
	if (n->vcpus == 0)
		n->vcpus = s->vcpus;
	for (size_t i = 0; i < s->nnics && i < NETSPEC_NICS; i++) {
		const char *mac = s->nics[i].mac;

		if (n->nnics <= (int)i)
			n->nnics++;
		if (n->nics[i].mac == NULL && !c->new_macs && *mac != '\0' &&
		    newvm_check_address(m, n->cluster, mac, NULL) == 0)
			n->nics[i].mac = mac;
	}
}

/* Why the image would not boot in this VM; or NULL. */
static const char *
boot_obstacle(const struct create *c)
{
	const char *why = c->facts->unbootable;

	return create_has_uefi(c) && c->facts->only_uefi ? NULL : why;
}

static int
check_boots(const struct create *c, struct err *err)
{
	const char *why = boot_obstacle(c);

	if (why == NULL || c->kernel != NULL || str_same(c->setup, "none"))
		return 0;
	if (c->facts->lacks_driver)
		return err_set(err, ERR_REFUSED,
		    "Xen cannot boot this guest: %s. To import it unchanged, "
		    "add "
		    "--setup none",
		    why);
	if (c->type == NULL && c->facts->only_uefi)
		return err_set(err, ERR_REFUSED,
		    "Xen cannot boot this guest: %s. Add --firmware FILE, with "
		    "Debian 11's OVMF.fd; the guide vmware.md says how to get "
		    "it",
		    why);
	if (c->type == NULL)
		return err_set(err, ERR_REFUSED,
		    "Xen cannot boot this guest: %s. To import it anyway, add "
		    "--type",
		    why);
	return 0;
}

static bool
has_type(const char *types, const char *type)
{
	for (; *types != '\0'; types += strspn(types, "|")) {
		size_t n = strcspn(types, "|");

		if (n == strlen(type) && strncmp(types, type, n) == 0)
			return true;
		types += n;
	}
	return false;
}

/* If the exported VM did not use its disk's boot sector, that may be stale. */
static const char *
best_type(const struct sourceinfo *s)
{
	if (!str_same(s->type, "hvm") || (!s->uefi && !s->was_pv))
		return s->type;
	if (s->uefi && has_type(s->types, "pvh"))
		return "pvh";
	if (has_type(s->types, "pv") || (s->was_pv && s->uneditable != NULL))
		return "pv";
	return s->type;
}

static int
take_image(struct create *c, struct newvm *n, const struct model *m,
    struct err *err)
{
	const struct sourceinfo *s = c->facts = &inventory_of(m)->source;

	if (s->error != NULL)
		return err_set(err, ERR_FAILED, "%s", s->error);
	if (s->is_blank && !str_same(c->setup, "none"))
		return err_set(err, ERR_REFUSED, "%.200s: " SOURCE_BLANK,
		    c->image);
	for (size_t i = 0; i < s->ndisks; i++)
		c->source_kb[i] = whole_mib(s->disk_kb[i]);
	c->nsource = s->ndisks > 0 ? s->ndisks : 1;
	if (c->root_kb > 0 && c->root_kb < c->source_kb[0])
		return err_set(err, ERR_USAGE,
		    "--disk: the image needs a disk of at least %" PRId64 "M",
		    c->source_kb[0] / 1024);
	if (check_boots(c, err) != 0)
		return -1;
	c->windows = str_same(s->system, "windows");
	if (c->setup == NULL && s->fresh)
		c->setup = "cloud-init";
	if (c->setup == NULL)
		c->setup =
		    c->windows || s->uneditable != NULL ? "none" : "import";
	if (c->type == NULL && s->type != NULL &&
	    !str_same(c->setup, "windows"))
		c->type = best_type(s);
	if (c->type == NULL)
		c->type = is_tree(c) && !str_same(c->setup, "windows") ? "pvh" :
									 "hvm";
	take_hardware(c, n, m);
	return 0;
}

static void
take_installer(struct create *c)
{
	c->windows = c->setup == NULL && windows_is_installer(c->iso);
	if (c->setup == NULL)
		c->setup = "none";
	if (c->type == NULL)
		c->type = "hvm";
	if (c->root_kb == 0)
		c->root_kb = INSTALL_KB;
}

static void
measure(const struct create *c, struct newvm *n)
{
	n->type = str_same(c->type, "hvm") ? VM_TYPE_HVM :
	    str_same(c->type, "pv")        ? VM_TYPE_PV :
					     VM_TYPE_PVH;
	if (n->mem_kb == 0)
		n->mem_kb = CREATE_MEMORY_KB;
	if (n->vcpus == 0)
		n->vcpus = 1;
	if (n->nnics == 0)
		n->nnics = 1;
	n->disk_kb =
	    c->swap_kb + (c->root_kb > 0 ? c->root_kb : c->source_kb[0]);
	for (size_t i = 1; i < c->nsource; i++)
		n->disk_kb += c->source_kb[i];
	for (size_t i = 0; i < c->nblank; i++)
		n->disk_kb += c->blank_kb[i];
}

/* The first option that only the guest's own system could apply; or NULL. */
static const char *
guest_option(const struct newvm *n)
{
	char list[NETSPEC_LIST];

	if (n->gateways != NULL || *netspec_gateways(list, &n->net) != '\0')
		return "--gateway";
	if (n->net.ndns > 0)
		return "--dns";
	return n->key_file != NULL ? "--ssh-key" : NULL;
}

int
create_defaults(struct create *c, struct newvm *n, const struct model *m,
    struct err *err)
{
	static const struct sourceinfo none;

	c->facts = &none;
	c->guest_option = guest_option(n);
	c->nsource = 1;
	if (create_has_uefi(c) && c->type == NULL)
		c->type = "hvm";
	if (create_has_uefi(c) &&
	    (!str_same(c->type, "hvm") || c->kernel != NULL))
		return err_set(err, ERR_USAGE,
		    "--firmware: needs an HVM guest without --kernel");
	if (c->template != NULL && take_template(c, m, err) != 0)
		return -1;
	if (c->image != NULL && take_image(c, n, m, err) != 0)
		return -1;
	if (c->image != NULL)
		memcpy(c->source_letter, c->facts->disk_letter,
		    sizeof c->source_letter);
	if (c->iso != NULL && c->iso[0] != '/' &&
	    iso_check_disc(m, c->iso, err) != 0)
		return err_prefix(err, "--iso");
	if (c->iso != NULL)
		take_installer(c);
	c->windows |= str_same(c->setup, "windows");
	measure(c, n);
	if (n->type != VM_TYPE_HVM && (c->iso != NULL || c->windows))
		return err_set(err, ERR_USAGE,
		    "an installer ISO or Windows needs --type hvm");
	return newvm_check_limits(n, err);
}

/* An address alone still serves dom0: it is the vif's ip=. */
static int
check_untouched(struct newvm *n, const struct create *c, struct err *err)
{
	const char *why = "with setup none, the guest is a plain copy";

	if (c->iso != NULL)
		why = "its installer sets the guest up";
	else if (c->facts->uneditable != NULL)
		why = c->facts->uneditable;
	else if (str_same(c->facts->system, "windows"))
		why = "an installed Windows cannot be changed";
	if (c->guest_option != NULL && c->facts->uneditable != NULL &&
	    !c->windows)
		return err_set(err, ERR_REFUSED,
		    "%s: cannot be applied, because %s. For a cloud image, add "
		    "--setup cloud-init",
		    c->guest_option, why);
	if (c->guest_option != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s: cannot be applied, because %s", c->guest_option, why);
	if (n->net.addressed)
		newvm_tell(n,
		    "Warning: the address is only recorded in the definition, "
		    "because %s. Set it inside the guest.",
		    why);
	else if (c->facts->uneditable != NULL && !c->windows)
		newvm_tell(n,
		    "Warning: the guest is not adapted to Xen, because %s.",
		    why);
	return 0;
}

static int
check_setup(struct newvm *n, const struct create *c, struct err *err)
{
	bool untouched = c->iso != NULL || str_same(c->setup, "none");

	if (n->user_data != NULL &&
	    (c->iso != NULL || !str_same(c->setup, "cloud-init")))
		return err_set(err, ERR_USAGE,
		    "--user-data: needs an image with cloud-init, and --setup "
		    "cloud-init");
	if (c->swap_kb > 0 && (untouched || c->windows))
		newvm_tell(n,
		    "Warning: the guest is not told to use its swap "
		    "disk.");
	if (untouched)
		return check_untouched(n, c, err);
	if (c->facts->uneditable != NULL &&
	    (str_same(c->setup, "debian") || str_same(c->setup, "opensuse")))
		return err_set(err, ERR_REFUSED,
		    "--setup: cannot be applied, because %s",
		    c->facts->uneditable);
	if (!str_same(c->setup, "windows"))
		return 0;
	if (n->key_file != NULL)
		return err_set(err, ERR_USAGE,
		    "--ssh-key: cannot be applied to Windows");
	if (strlen(n->name) > NETBIOS_MAX || strchr(n->name, '.') != NULL)
		return err_set(err, ERR_USAGE,
		    "a Windows name has at most %d characters and no dot",
		    NETBIOS_MAX);
	return 0;
}

static bool
needs_loader(const struct create *c)
{
	return c->facts->needs_loader && !create_has_uefi(c) &&
	    c->kernel == NULL && str_same(c->type, "hvm");
}

bool
create_adds_loader(const struct create *c)
{
	return needs_loader(c) && !str_same(c->setup, "none") && !c->windows;
}

static void
tell_uefi(struct newvm *n, const struct create *c)
{
	if (c->iso == NULL && !c->facts->uefi && !c->facts->needs_loader &&
	    !c->facts->only_uefi)
		newvm_tell(n,
		    "It boots only if its disk has a UEFI boot loader.");
	if (c->windows)
		newvm_tell(n,
		    "Warning: no real Windows has been tested with "
		    "--firmware.");
}

static void
tell_windows(struct newvm *n, const struct create *c)
{
	if (c->windows && n->maxmem_kb > n->mem_kb)
		newvm_tell(n,
		    "Warning: with --max-memory, Windows crashes unless it has "
		    "Xen's PV drivers. Install them first, and then use "
		    "xendeck set.");
	if (c->windows && c->iso != NULL && !str_same(c->setup, "windows"))
		newvm_tell(n,
		    "By the name of its ISO, it gets the settings for Windows. "
		    "For another system, add --setup none.");
}

static void
tell_boot(struct newvm *n, const struct create *c)
{
	const struct sourceinfo *s = c->facts;

	if (create_adds_loader(c))
		newvm_tell(n,
		    "The image boots only by UEFI, so the VM's copy gets a "
		    "BIOS boot loader.");
	else if (needs_loader(c))
		newvm_tell(n,
		    "Warning: it will not boot: " SOURCE_NO_LOADER ".");
	else if (c->kernel == NULL && boot_obstacle(c) != NULL)
		newvm_tell(n, "Warning: it will probably not boot: %s.",
		    s->unbootable);
	else if (create_has_uefi(c))
		tell_uefi(n, c);
	else if (c->kernel == NULL && s->types != NULL && s->type != NULL &&
	    !has_type(s->types, c->type) &&
	    !(s->was_pv && str_same(c->type, "pv")))
		newvm_tell(n,
		    "Warning: it will probably not boot as %s, but as %s%s%s.",
		    c->type, s->type, s->why != NULL ? ": " : "",
		    s->why != NULL ? s->why : "");
	else if (c->kernel == NULL && s->uefi && str_same(c->type, "hvm"))
		newvm_tell(n,
		    "Warning: the exported VM used UEFI, and this one has a "
		    "BIOS, so it may not boot without --firmware.");
	if (str_same(c->setup, "cloud-init") && s->system != NULL &&
	    !s->cloud_init && s->uneditable == NULL)
		newvm_tell(n,
		    "Warning: the image has no cloud-init, so the guest will "
		    "ignore its settings; omit --setup.");
	if (c->kernel == NULL && (c->ramdisk != NULL || c->extra != NULL))
		newvm_tell(n,
		    "Warning: without --kernel, the guest's own kernel does "
		    "not get %s.",
		    c->ramdisk != NULL ? "--ramdisk" : "--extra");
}

static void
tell_identity(struct newvm *n, const struct create *c)
{
	if (c->facts->fresh && str_same(c->setup, "cloud-init"))
		newvm_tell(n,
		    "This cloud image has never booted, so cloud-init sets it "
		    "up as %s.",
		    n->name);
	else if (c->facts->cloud_init && str_same(c->setup, "import"))
		newvm_tell(n,
		    "This image has an identity or address of its own, so it "
		    "keeps its host name. With --setup cloud-init, it becomes "
		    "a new machine.");
}

static void
tell_template(struct newvm *n, const struct create *c)
{
	const char *own = c->template_setup;
	bool edited = str_same(own, "debian") || str_same(own, "opensuse");

	if (str_same(c->setup, "none") &&
	    (edited || str_same(own, "cloud-init")))
		newvm_tell(n,
		    "Warning: the SSH host keys of template %s were removed, "
		    "and with setup none the guest gets no new ones.",
		    c->template);
	if (str_same(c->setup, "cloud-init") && edited)
		newvm_tell(n,
		    "Warning: template %s has setup %s. Unless it runs "
		    "cloud-init, the guest ignores its settings and has no SSH "
		    "host keys.",
		    c->template, own);
}

/* Whether it has a MAC address of its export. */
static bool
keeps_mac(const struct newvm *n, const struct sourceinfo *s)
{
	for (size_t i = 0; i < s->nnics && i < NETSPEC_NICS; i++)
		if (n->nics[i].mac == s->nics[i].mac)
			return true;
	return false;
}

static bool
keeps_template_identity(const struct create *c)
{
	return c->template != NULL &&
	    (str_same(c->setup, "none") ||
		(str_same(c->setup, "cloud-init") &&
		    (str_same(c->template_setup, "debian") ||
			str_same(c->template_setup, "opensuse"))));
}

bool
create_is_twin(const struct newvm *n, const struct create *c)
{
	if (c->iso != NULL ||
	    str_begins(c->image != NULL ? c->image : "", "debootstrap:"))
		return false;
	return c->keep_identity || keeps_template_identity(c) ||
	    str_same(c->setup, "none") ||
	    (str_same(c->setup, "import") && !n->net.addressed) ||
	    keeps_mac(n, c->facts);
}

/* Nothing shows whether the machine that a source was made of still runs. */
static void
declare_twin(struct newvm *n, const struct create *c)
{
	if (!n->start || !create_is_twin(n, c))
		return;
	if (keeps_template_identity(c))
		risks_add(&n->task.risks, RISK_TWIN,
		    "with setup %s, %.64s may start with the name and address "
		    "inside template %.64s, as may each other VM from it. "
		    "--no-start leaves it stopped",
		    c->setup, n->name, c->template);
	else
		risks_add(&n->task.risks, RISK_TWIN,
		    "%.64s would start with the addresses of the machine that "
		    "it is a copy of, which may still run. --no-start leaves "
		    "it stopped%s",
		    n->name,
		    str_same(c->setup, "none") ?
			"" :
			", and --address with --mac new gives it its own");
}

static void
declare_plaintext(struct newvm *n, const struct create *c)
{
	for (size_t i = 0; i < c->facts->nnotes; i++)
		if (str_begins(c->facts->notes[i], CREATE_ENCRYPTED) &&
		    !n->pool->encrypted)
			risks_add(&n->task.risks, RISK_PLAINTEXT,
			    "%.64s would lose its encryption in the pool %.64s",
			    n->name, n->pool->name);
		else if (str_begins(c->facts->notes[i], CREATE_PLAIN_SCRATCH))
			risks_add(&n->task.risks, RISK_PLAINTEXT,
			    "%.64s would lose its encryption in a scratch copy "
			    "in the journal's directory",
			    n->name);
}

static void
declare_unwritten(struct newvm *n, const struct create *c)
{
	for (size_t i = 0; i < c->facts->nnotes; i++)
		if (str_same(c->facts->notes[i], CREATE_SUSPENDED))
			risks_add(&n->task.risks, RISK_UNWRITTEN,
			    "the source is suspended, so %.64s would lack what "
			    "it has only in memory. To keep that, resume the "
			    "original and shut it down",
			    n->name);
}

static void
tell_nics(struct newvm *n, const struct create *c)
{
	const struct sourceinfo *s = c->facts;

	for (size_t i = 0; i < s->nnics && i < NETSPEC_NICS; i++)
		if (!c->new_macs && s->nics[i].mac[0] != '\0' &&
		    n->nics[i].mac == NULL)
			newvm_tell(n,
			    "NIC %zu gets a new MAC address, because another "
			    "VM has %s.",
			    i + 1, s->nics[i].mac);
}

/* The default bridge must not join networks that an export kept apart. */
static int
check_networks(const struct newvm *n, const struct create *c, struct err *err)
{
	const struct sourceinfo *s = c->facts;
	const char *first = s->nics[0].network, *other = NULL;
	bool all_chosen = true;

	for (size_t i = 0; i < s->nnics && i < NETSPEC_NICS; i++) {
		if (strcmp(s->nics[i].network, first) != 0)
			other = s->nics[i].network;
		if (n->nics[i].bridge == NULL && n->nics[i].network == NULL)
			all_chosen = false;
	}
	if (other == NULL || all_chosen)
		return 0;
	return err_set(err, ERR_USAGE,
	    "its NICs were in different networks, such as \"%.40s\" and "
	    "\"%.40s\". Name a bridge for each, as in --bridge xenbr0,xenbr1",
	    first, other);
}

bool
create_needs_key(const struct create *c)
{
	if (c->iso != NULL || c->windows || str_same(c->setup, "none") ||
	    str_same(c->setup, "windows"))
		return false;
	return c->template != NULL || c->facts->cloud_init ||
	    str_same(c->setup, "cloud-init") ||
	    strncmp(c->image, "debootstrap:", 12) == 0;
}

/* A guest that is edited may have a gateway of its own, so its step warns. */
static void
tell_access(struct newvm *n, const struct create *c)
{
	if (create_needs_key(c) && n->key_file == NULL)
		newvm_tell(n,
		    "Warning: without an SSH key, nobody can log in unless the "
		    "image%s has a login.",
		    n->user_data != NULL ? " or your user data" : "");
	if ((str_same(c->setup, "cloud-init") ||
		str_same(c->setup, "windows")) &&
	    c->iso == NULL && netspec_unrouted(&n->net) == NETSPEC_V4)
		newvm_tell(n,
		    "Warning: without a gateway, only its own subnet can reach "
		    "it.");
}

int
create_check(struct newvm *n, const struct create *c, const struct model *m,
    struct err *err)
{
	if (check_setup(n, c, err) != 0 || check_networks(n, c, err) != 0)
		return -1;
	declare_twin(n, c);
	declare_plaintext(n, c);
	declare_unwritten(n, c);
	tell_identity(n, c);
	tell_boot(n, c);
	tell_windows(n, c);
	/* Nobody logs in to the guests of the sandbox. */
	if (!model_conf(m)->sim.sandbox)
		tell_access(n, c);
	tell_template(n, c);
	for (size_t i = 0; i < c->facts->nnotes; i++)
		newvm_tell(n, "%s", c->facts->notes[i]);
	tell_nics(n, c);
	return 0;
}
