/* Gives a guest its identity and network by editing its root file system. An
 * imported machine keeps its identity, and its address unless one is given. */
#include "backends/task/guestsetup.h"

#include <string.h>

#include "backends/task/files.h"
#include "backends/task/guestboot.h"
#include "backends/task/guestedit.h"
#include "backends/task/guestfs.h"
#include "backends/task/tool.h"

/* The argument between two texts; "" if it is not set. */
static const char *
optional(struct taskrun *t, const char *before, const char *key,
    const char *after)
{
	if (!taskrun_has(t, key))
		return "";
	return taskrun_text(t, "%s%s%s", before, taskrun_arg(t, key), after);
}

static int
network_debian(struct guestfs *g, struct err *err)
{
	struct taskrun *t = g->run;
	const char *address = taskrun_arg(t, "address"), *method = "inet dhcp";
	const char *text;

	if (*address != '\0')
		method = strchr(address, ':') ? "inet6 static" : "inet static";
	text = taskrun_text(t,
	    "auto lo eth0\niface lo inet loopback\niface eth0 %s\n%s%s", method,
	    optional(t, "\taddress ", "address", "\n"),
	    optional(t, "\tgateway ", "gateway", "\n"));
	return guestfs_write(g, "/etc/network/interfaces", text, 0644, err);
}

static int
network_opensuse(struct guestfs *g, struct err *err)
{
	struct taskrun *t = g->run;
	const char *nic =
	    taskrun_text(t, "STARTMODE=auto\nBOOTPROTO=%s\nIPADDR=%s\n",
		taskrun_has(t, "address") ? "static" : "dhcp",
		taskrun_arg(t, "address"));
	const char *routes = taskrun_text(t, "%s\n",
	    optional(t, "default ", "gateway", " - eth0"));

	if (guestfs_write(g, "/etc/sysconfig/network/ifcfg-eth0", nic, 0644,
		err) != 0)
		return -1;
	return guestfs_write(g, "/etc/sysconfig/network/routes", routes, 0644,
	    err);
}

/* Moves a file from this machine into the guest. */
static int
move_in(struct guestfs *g, const char *local, const char *path, mode_t mode,
    struct err *err)
{
	struct buf text;
	int rc;

	buf_init(&text, GUESTFS_FILE_MAX);
	rc = files_read(&text, local, err);
	if (rc == 0)
		rc = guestfs_write(g, path, text.len > 0 ? text.p : "", mode,
		    err);
	buf_free(&text);
	return rc == 0 ? files_remove_tree(local, err) : -1;
}

static int
new_host_key(struct guestfs *g, const char *type, struct err *err)
{
	struct taskrun *t = g->run;
	const char *local = taskrun_path(t, "host-key", err);
	const char *path = taskrun_text(t, "/etc/ssh/ssh_host_%s_key", type);

	if (local == NULL || files_remove_tree(local, err) != 0 ||
	    tool_run(TOOL_ARGV("ssh-keygen", "-q", "-t", type, "-N", "", "-C",
			 taskrun_arg(t, "name"), "-f", local),
		NULL, NULL, 0, err) != 0 ||
	    move_in(g, local, path, 0600, err) != 0)
		return -1;
	return move_in(g, taskrun_text(t, "%s.pub", local),
	    taskrun_text(t, "%s.pub", path), 0644, err);
}

static int
new_host_keys(struct guestfs *g, struct err *err)
{
	int sshd = guestfs_has(g, "/etc/ssh/sshd_config", err);

	if (sshd == 0)
		sshd = guestfs_has(g, "/usr/etc/ssh/sshd_config", err);
	if (sshd <= 0)
		return sshd;
	if (new_host_key(g, "rsa", err) != 0 ||
	    new_host_key(g, "ecdsa", err) != 0)
		return -1;
	return new_host_key(g, "ed25519", err);
}

static const char *
machine_id(struct taskrun *t)
{
	const char *uuid = taskrun_arg(t, "uuid");
	char *id = arena_alloc(&t->mem, strlen(uuid) + 2), *to = id;

	for (; *uuid != '\0'; uuid++)
		if (*uuid != '-')
			*to++ = *uuid;
	*to = '\n';
	return id;
}

static int
new_identity(struct guestfs *g, struct err *err)
{
	static const struct guestedit_rule old_name = {
		.pattern = "^127\\.0\\.1\\.1",
	};
	struct taskrun *t = g->run;
	const char *name = taskrun_text(t, "%s\n", taskrun_arg(t, "name"));
	const char *hosts = guestedit_filter(g, "/etc/hosts", &old_name, err);

	if (hosts == NULL)
		return -1;
	hosts =
	    guestedit_append(g, hosts, taskrun_text(t, "127.0.1.1 %s", name));
	if (guestfs_write(g, "/etc/hostname", name, 0644, err) != 0 ||
	    guestfs_write(g, "/etc/hosts", hosts, 0644, err) != 0 ||
	    guestfs_write(g, "/etc/machine-id", machine_id(t), 0444, err) != 0)
		return -1;
	return new_host_keys(g, err);
}

static int
set_up_debian(struct guestfs *g, struct err *err)
{
	return new_identity(g, err) == 0 ? network_debian(g, err) : -1;
}

static int
set_up_opensuse(struct guestfs *g, struct err *err)
{
	return new_identity(g, err) == 0 ? network_opensuse(g, err) : -1;
}

static int
set_up_import(struct guestfs *g, struct err *err)
{
	int opensuse;

	if (guestboot_fix(g, err) != 0 || guestboot_fix_hardware(g, err) != 0)
		return -1;
	if (!taskrun_has(g->run, "address"))
		return 0;
	opensuse = guestfs_has(g, "/etc/sysconfig/network/config", err);
	if (opensuse < 0)
		return -1;
	return opensuse ? network_opensuse(g, err) : network_debian(g, err);
}

static int
write_resolver(struct guestfs *g, struct err *err)
{
	const char *dns = taskrun_arg(g->run, "dns"), *text = "";

	while (*dns != '\0') {
		int n = (int)strcspn(dns, ",");

		text =
		    taskrun_text(g->run, "%snameserver %.*s\n", text, n, dns);
		dns += n + (dns[n] == ',');
	}
	return guestfs_write(g, "/etc/resolv.conf", text, 0644, err);
}

static int
append(struct guestfs *g, const char *path, const char *lines, mode_t mode,
    struct err *err)
{
	const char *text = guestfs_read(g, path, err);

	if (text == NULL)
		return -1;
	return guestfs_write(g, path, guestedit_append(g, text, lines), mode,
	    err);
}

int
guestsetup_apply(struct taskrun *t, const char *image, const char *keys,
    struct err *err)
{
	const char *setup = taskrun_arg(t, "setup");
	int (*set_up)(struct guestfs *, struct err *);
	struct guestfs g;

	if (strcmp(setup, "debian") == 0)
		set_up = set_up_debian;
	else if (strcmp(setup, "opensuse") == 0)
		set_up = set_up_opensuse;
	else if (strcmp(setup, "import") == 0)
		set_up = set_up_import;
	else
		return 0;
	if (guestfs_open(&g, t, image, err) != 0 || set_up(&g, err) != 0)
		return -1;
	if (taskrun_has(t, "dns") && write_resolver(&g, err) != 0)
		return -1;
	if (taskrun_has(t, "swap") &&
	    append(&g, "/etc/fstab", "/dev/xvdb none swap nofail 0 0\n", 0644,
		err) != 0)
		return -1;
	if (*keys == '\0')
		return 0;
	return append(&g, "/root/.ssh/authorized_keys", keys, 0600, err);
}
