/* Collects the host's set-up, as backends/observe/hostsetup.sh does without an
 * agent. It starts no process, so a changed definition is sent at once with the
 * facts of its disks, and the copy records never wait for a health poll. */
#include "backends/agent/setupfacts.h"

#include <errno.h>
#include <glob.h>
#include <libgen.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "backends/agent/bootlinks.h"
#include "backends/os/monitors.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/xen/needs.h"
#include "core/xen/vifspec.h"

static void
fact(struct buf *out, const char *kind, const char *key, const char *value)
{
	if (value[0] != '\0')
		buf_printf(out, "%s\t%s\t%s\n", kind, key, value);
}

static FILE *
open_in(const char *dir, const char *file)
{
	char *path = x_asprintf("%s%s", dir, file);
	FILE *f = fopen(path, "re");

	x_free(path);
	return f;
}

/* The last KEY = "VALUE" of a shell or xl file. False: no such file. */
static bool
setting(char out[PATH_MAX], const char *root, const char *file, const char *key)
{
	enum { LINES_MAX = 10000 };
	FILE *f = open_in(root, file);
	char line[PATH_MAX];

	out[0] = '\0';
	if (f == NULL)
		return false;
	for (int i = 0; i < LINES_MAX && fgets(line, sizeof line, f) != NULL;
	     i++) {
		const char *s = line + strspn(line, " \t"), *end = " \t#;\r\n";
		size_t n = strcspn(s, "= \t");

		if (n != strlen(key) || strncmp(s, key, n) != 0)
			continue;
		s += n + strspn(s + n, "= \t");
		if (*s == '"' || *s == '\'')
			end = *s++ == '"' ? "\"\n" : "'\n";
		snprintf(out, PATH_MAX, "%.*s", (int)strcspn(s, end), s);
	}
	fclose(f);
	return true;
}

static void
cut_suffix(char *s, const char *suffix)
{
	size_t n = strlen(s), k = strlen(suffix);

	if (n >= k && strcmp(s + n - k, suffix) == 0)
		s[n - k] = '\0';
}

void
setupfacts_folder(char out[PATH_MAX], const char *root, const char *key,
    const char *otherwise)
{
	const char *own = getenv("XENDOM_CONFIG"); /* tests set it */

	if ((own == NULL || !setting(out, "", own, key)) &&
	    !setting(out, root, "/etc/default/xendomains", key) &&
	    !setting(out, root, "/etc/sysconfig/xendomains", key))
		snprintf(out, PATH_MAX, "%s", otherwise);
	cut_suffix(out, "/");
}

static void
put_entries(struct buf *out, struct sharegate *gate, const char *kind,
    const char *root, const char *folder, const char *suffix)
{
	char *pattern = x_asprintf("%s%s%s/*", root, folder, suffix);
	glob_t files = { 0 };

	if (folder[0] != '\0' && !sharegate_blocks(gate, pattern, NULL))
		glob(pattern, 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		const char *path = files.gl_pathv[i];
		char name[PATH_MAX] = "";
		bool in_reach = !sharegate_blocks(gate, path, NULL);
		struct stat st;

		if (in_reach && (stat(path, &st) != 0 || !S_ISREG(st.st_mode)))
			continue;
		if (in_reach && strcmp(kind, "saved") != 0)
			setting(name, "", path, "name");
		if (name[0] == '\0') {
			snprintf(name, sizeof name, "%s",
			    strrchr(path, '/') + 1);
			cut_suffix(name, ".cfg");
		}
		fact(out, kind, name, path + strlen(root));
	}
	globfree(&files);
	x_free(pattern);
}

/* The guests' own interfaces come and go with them, and are left out. */
static void
put_links(struct buf *out, const char *root)
{
	char *pattern = x_asprintf("%s/sys/class/net/*", root);
	glob_t links = { 0 };

	glob(pattern, 0, NULL, &links);
	for (size_t i = 0; i < links.gl_pathc; i++) {
		const char *path = links.gl_pathv[i];
		const char *name = strrchr(path, '/') + 1;
		char *bridge = x_asprintf("%s/bridge", path);
		struct stat st;

		if (!globs_match("vif[0-9]* tap[0-9]* veth*", name) &&
		    stat(path, &st) == 0 && S_ISDIR(st.st_mode))
			fact(out, "link", name,
			    stat(bridge, &st) == 0 ? "bridge" : "other");
		x_free(bridge);
	}
	globfree(&links);
	x_free(pattern);
}

static void
put_vlan_script(struct buf *out, const char *root)
{
	char *path = x_asprintf("%s" VIFSPEC_VLAN_PATH, root);
	bool present = access(path, X_OK) == 0;

	if (access(dirname(path), X_OK) == 0)
		fact(out, "script", "vlan", present ? "yes" : "no");
	x_free(path);
}

/* The active LVM snapshots that xendeck has made. */
static void
put_snapshots(struct buf *out, const char *root)
{
	char *pattern = x_asprintf("%s/dev/*/snap.*..*", root);
	glob_t found = { 0 };

	glob(pattern, 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i] + strlen(root);
		const char *name = strrchr(path, '/') + 1;

		if (!globs_match("*[!A-Za-z0-9+_./-]*", path))
			buf_printf(out, "snapshot\t%.*s%s\t%s\n",
			    (int)(name - path), path, strstr(name, "..") + 2,
			    name);
	}
	globfree(&found);
	x_free(pattern);
}

/* Also lists mount points, each ended by "/\n": those of NFS, and in `remote`
 * all whose server may hang. */
static void
put_mounts(struct buf *out, struct buf *nfs, struct buf *remote,
    const char *root)
{
	FILE *f = open_in(root, "/proc/mounts");
	const struct mntent *e;

	if (f == NULL)
		return;
	while ((e = getmntent(f)) != NULL) {
		if (globs_match("nfs* cifs smb3 autofs fuse* ceph gfs2 ocfs2",
			e->mnt_type))
			buf_printf(remote, "%s/\n", e->mnt_dir);
		if (globs_match("nfs nfs4", e->mnt_type)) {
			fact(out, "nfs", e->mnt_dir, e->mnt_fsname);
			buf_printf(nfs, "%s/\n", e->mnt_dir);
		} else if (globs_match("ceph fuse.glusterfs gfs2 ocfs2",
			       e->mnt_type)) {
			fact(out, "clusterfs", e->mnt_dir, e->mnt_type);
		}
	}
	fclose(f);
}

/* Resolved entries that may be a guest's, by Xen's prefix or a locally
 * administered one. Any change makes the host send its definitions again. */
static void
put_neighbours(struct buf *out, const char *root)
{
	FILE *f = open_in(root, "/proc/net/arp");
	char line[256], address[16], flags[8], mac[18];

	if (f == NULL)
		return;
	while (fgets(line, sizeof line, f) != NULL)
		if (sscanf(line, "%15s %*s %7s %17s", address, flags, mac) ==
			3 &&
		    globs_match("0x[26]", flags) &&
		    globs_match("00:16:3e:* ?[26ae]:*", mac))
			fact(out, "neighbour", mac, address);
	fclose(f);
}

static bool
is_below(const struct buf *folders, const char *path)
{
	for (size_t i = 0, n; i < folders->len; i += n + 1) {
		n = strcspn(folders->p + i, "\n");
		if (strncmp(path, folders->p + i, n) == 0)
			return true;
	}
	return false;
}

static bool
first_line(char *out, int size, const char *dir, const char *file)
{
	FILE *f = open_in(dir, file);
	size_t n;

	if (f == NULL || fgets(out, size, f) == NULL)
		out[0] = '\0';
	if (f != NULL)
		fclose(f);
	for (n = strlen(out); n > 0 && strchr(" \n", out[n - 1]) != NULL; n--)
		out[n - 1] = '\0';
	return n > 0;
}

static void
put_id(struct buf *out, const char *path, dev_t device)
{
	char dir[64], part[16], id[256];
	int n = snprintf(dir, sizeof dir, "/sys/dev/block/%u:%u/",
	    major(device), minor(device));

	if (first_line(part, sizeof part, dir, "partition"))
		snprintf(dir + n, sizeof dir - (size_t)n, "../");
	if (first_line(id, sizeof id, dir, "dm/uuid") ||
	    first_line(id, sizeof id, dir, "wwid") ||
	    first_line(id, sizeof id, dir, "device/wwid"))
		buf_printf(out, "id\t%s\t%s%s%s\n", path, id,
		    part[0] != '\0' ? "-part" : "", part);
}

static void
put_disk(struct buf *out, struct sharegate *gate, const char *path)
{
	char real[PATH_MAX], *device;
	struct stat st;

	if (sharegate_blocks(gate, path, NULL)) {
		fact(out, "real", path, gate->blocked);
		return;
	}
	if (stat(path, &st) != 0)
		return;
	/* A DRBD resource is a folder of its volumes. */
	device = x_asprintf("%s%s", path, S_ISDIR(st.st_mode) ? "/0" : "");
	if (realpath(device, real) != NULL && strcmp(real, path) != 0)
		fact(out, "real", path, real);
	if (S_ISBLK(st.st_mode))
		put_id(out, path, st.st_rdev);
	x_free(device);
}

static bool
put_file(struct buf *out, const char *path)
{
	FILE *f = fopen(path, "re");
	bool whole = f != NULL;
	char block[4096];
	size_t n;

	while (whole && (n = fread(block, 1, sizeof block, f)) > 0)
		whole = buf_add(out, block, n) == 0;
	if (f != NULL) {
		whole &= ferror(f) == 0;
		fclose(f);
	}
	return whole;
}

static int
is_glob_error(const char *path, int error)
{
	(void)path;
	return error != ENOENT;
}

/* The records of core/model/copyrecord.h. */
static void
put_copies(struct buf *out, const char *root)
{
	char *pattern = x_asprintf("%s/var/lib/xendeck-copies/*.public", root);
	glob_t files = { 0 };
	int rc = glob(pattern, 0, is_glob_error, &files);
	bool whole = rc == 0 || rc == GLOB_NOMATCH;

	for (size_t i = 0; whole && i < files.gl_pathc; i++)
		whole = put_file(out, files.gl_pathv[i]);
	if (whole)
		fact(out, "copies", "listed", "yes");
	globfree(&files);
	x_free(pattern);
}

/* Looks for the path in each line that has this prefix. */
static void
put_needs(struct buf *out, struct sharegate *gate, const struct buf *remote,
    const char *lines, const char *prefix)
{
	char path[PATH_MAX];
	struct stat st;

	for (; *lines != '\0'; lines = str_next_line(lines)) {
		const char *rest = str_after(lines, prefix);

		if (rest == NULL || rest[0] != '/' || is_below(remote, rest))
			continue;
		snprintf(path, sizeof path, "%.*s", (int)strcspn(rest, "\n"),
		    rest);
		if (sharegate_blocks(gate, path, NULL))
			continue;
		if (stat(path, &st) == 0)
			fact(out, "file", path, "yes");
		else if (errno == ENOENT)
			fact(out, "file", path, "no");
	}
}

/* Debian's script restores with any value, even "false". */
static bool
restores_guests(const char *root)
{
	char folder[PATH_MAX], restore[PATH_MAX];

	setupfacts_folder(folder, root, "XENDOMAINS_SAVE", "");
	setupfacts_folder(restore, root, "XENDOMAINS_RESTORE", "");
	return folder[0] != '\0' && restore[0] != '\0';
}

void
setupfacts_put(struct buf *out, struct sharegate *gate, const char *root,
    const char *paths)
{
	static const char *const keys[] = { "autoballoon", "vif.default.script",
		"vif.default.bridge" };
	char value[PATH_MAX], script[DISK_PATH_MAX];
	struct buf nfs = BUF_INIT(out->max), remote = BUF_INIT(out->max);
	char *facts;

	setupfacts_folder(value, root, "XENDOMAINS_AUTO", "/etc/xen/auto");
	put_entries(out, gate, "boot", root, value, "");
	put_entries(out, gate, "boot-off", root, value, ".disabled");
	if (value[0] == '\0')
		fact(out, "xendomains", "starts", "no");
	else if (!sharegate_blocks(gate, value, NULL))
		bootlinks_put(out, gate, root, value);
	setupfacts_folder(value, root, "XENDOMAINS_SAVE", MONITORS_SAVED);
	put_entries(out, gate, "saved", root, value, "");
	fact(out, "xendomains", "restores",
	    restores_guests(root) ? "yes" : "no");
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		setting(value, root, "/etc/xen/xl.conf", keys[i]);
		fact(out, "xl.conf", keys[i], value);
	}
	put_links(out, root);
	put_vlan_script(out, root);
	put_snapshots(out, root);
	put_mounts(out, &nfs, &remote, root);
	put_neighbours(out, root);
	put_needs(out, gate, &remote, paths, "?");
	setting(value, root, "/etc/xen/xl.conf", "vif.default.script");
	if (needs_script(script, value))
		put_needs(out, gate, &remote, script, "");
	for (size_t n; *paths != '\0'; paths += n + 1) {
		n = strcspn(paths, "\n");
		snprintf(value, sizeof value, "%.*s", (int)n, paths);
		/* A file server that hangs must not hang the agent. */
		if (value[0] != '?' && value[0] != '!' &&
		    !is_below(&nfs, value))
			put_disk(out, gate, value);
	}
	put_copies(out, root);
	facts = x_strdup(out->len > 0 ? out->p : "");
	put_needs(out, gate, &remote, facts, "copy\tneed\t");
	x_free(facts);
	buf_free(&remote);
	buf_free(&nfs);
}
