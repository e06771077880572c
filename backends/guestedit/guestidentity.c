/* A guest's machine-id, SSH host keys and host name, and the secrets and leases
 * from which DHCP clients derive their addresses. */
#include "backends/guestedit/guestidentity.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/guestedit.h"
#include "backends/guestedit/guestmount.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

#define MACHINE_ID "/etc/machine-id"
#define DBUS_ID    "/var/lib/dbus/machine-id"

static const struct {
	const char *directory, *pattern;
} traces[] = {
	{ "/etc/ssh", "ssh_host_*key*" },
	{ "/var/lib/systemd", "random-seed" },
	{ "/var/lib/dhcp", "*.leases" },
	{ "/var/lib/dhclient", "*.lease*" },
	{ "/var/lib/dhcpcd", "duid" },
	{ "/var/lib/NetworkManager", "secret_key" },
	{ "/var/lib/NetworkManager", "*.lease" },
	{ "/var/lib/wicked", "*.xml" },
};

static int
remove_matches(struct guestfs *g, const char *directory, const char *pattern,
    struct err *err)
{
	const char *const *name = guestfs_names(g, directory, err);

	if (name == NULL)
		return -1;
	for (; *name != NULL; name++)
		if (fnmatch(pattern, *name, 0) == 0 &&
		    guestfs_remove(g,
			taskrun_text(g->run, "%s/%s", directory, *name),
			err) != 0)
			return -1;
	return 0;
}

/* systemd fills an empty machine-id at boot, from D-Bus's if that is a file. */
static int
reset(struct guestfs *g, const char *id, struct err *err)
{
	const char *missed = guestmount_missed(g, err);
	int dbus = missed != NULL ? guestfs_has(g, DBUS_ID, err) : -1;

	if (dbus < 0)
		return -1;
	if (*missed != '\0')
		printf("warning: the guest's separate %s keeps its D-Bus "
		       "machine-id and DHCP leases: it must be on the root "
		       "disk, and needs libguestfs\n",
		    missed);
	if (dbus && guestfs_link(g, DBUS_ID, MACHINE_ID, err) != 0)
		return -1;
	for (size_t i = 0; i < sizeof traces / sizeof traces[0]; i++)
		if (remove_matches(g, traces[i].directory, traces[i].pattern,
			err) != 0)
			return -1;
	return guestfs_write(g, MACHINE_ID, id, 0444, err);
}

int
guestidentity_clear(struct guestfs *g, struct err *err)
{
	return reset(g, "", err);
}

/* Moves a file from this machine into the guest. */
static int
move_in(struct guestfs *g, const char *local, const char *path, mode_t mode,
    struct err *err)
{
	struct buf text = BUF_INIT(GUESTFS_FILE_MAX);
	int rc;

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
			 t->args.name, "-f", local),
		NULL, NULL, 0, err) != 0 ||
	    move_in(g, local, path, 0600, err) != 0)
		return -1;
	return move_in(g, taskrun_text(t, "%s.pub", local),
	    taskrun_text(t, "%s.pub", path), 0644, err);
}

/* 1 or 0; -1 and why. */
static int
has_match(struct guestfs *g, const char *directory, const char *pattern,
    struct err *err)
{
	const char *const *name = guestfs_names(g, directory, err);

	if (name == NULL)
		return -1;
	while (*name != NULL && fnmatch(pattern, *name, 0) != 0)
		name++;
	return *name != NULL;
}

static int
has_host_keys(struct guestfs *g, struct err *err)
{
	return has_match(g, "/etc/ssh", "ssh_host_*_key", err);
}

static bool
is_set(const char *line, const char *placeholder)
{
	return *line != '\0' && *line != '\n' && !str_begins(line, placeholder);
}

/* A machine-id alone proves no boot: virt-customize writes one too. */
int
guestidentity_exists(struct guestfs *g, struct err *err)
{
	const char *id = guestfs_read(g, MACHINE_ID, err);
	const char *name =
	    id != NULL ? guestfs_read(g, "/etc/hostname", err) : NULL;
	int keys = name != NULL ? has_host_keys(g, err) : -1;

	if (keys != 0)
		return keys;
	if (is_set(id, "uninitialized") && is_set(name, "localhost"))
		return 1;
	return has_match(g, "/var/lib/cloud/instances", "*", err);
}

/* 1 if it has made them; 0 if the guest has some, or has no SSH. */
static int
add_host_keys(struct guestfs *g, struct err *err)
{
	const char *ssh =
	    guestfs_first(g, TOOL_ARGV("/etc/ssh", "/usr/etc/ssh"), err);
	int found;

	if (ssh == NULL || *ssh == '\0')
		return ssh == NULL ? -1 : 0;
	found = has_host_keys(g, err);
	if (found != 0)
		return found > 0 ? 0 : -1;
	if (new_host_key(g, "rsa", err) != 0 ||
	    new_host_key(g, "ecdsa", err) != 0 ||
	    new_host_key(g, "ed25519", err) != 0)
		return -1;
	return 1;
}

int
guestidentity_complete(struct guestfs *g, struct err *err)
{
	int added = add_host_keys(g, err);

	if (added > 0)
		puts("made SSH host keys, since the guest had none");
	return added < 0 ? -1 : 0;
}

static const char *
machine_id(struct taskrun *t)
{
	const char *uuid = t->args.image.uuid;
	char *id = arena_alloc(&t->mem, strlen(uuid) + 2), *to = id;

	for (; *uuid != '\0'; uuid++)
		if (*uuid != '-')
			*to++ = *uuid;
	*to = '\n';
	return id;
}

static int
new_host_name(struct guestfs *g, struct err *err)
{
	static const struct guestedit_rule old_name = {
		.pattern = "^127\\.0\\.1\\.1",
	};
	struct taskrun *t = g->run;
	const char *name = taskrun_text(t, "%s\n", t->args.name);
	const char *hosts = guestedit_filter(g, "/etc/hosts", &old_name, err);

	if (hosts == NULL)
		return -1;
	hosts =
	    guestedit_append(g, hosts, taskrun_text(t, "127.0.1.1 %s", name));
	if (guestfs_write(g, "/etc/hostname", name, 0644, err) != 0)
		return -1;
	return guestfs_write(g, "/etc/hosts", hosts, 0644, err);
}

int
guestidentity_renew(struct guestfs *g, struct err *err)
{
	if (reset(g, machine_id(g->run), err) != 0 ||
	    new_host_name(g, err) != 0)
		return -1;
	return add_host_keys(g, err) < 0 ? -1 : 0;
}
