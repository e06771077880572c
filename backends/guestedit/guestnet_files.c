/* Finds, moves and writes a guest's network settings. Only the systems that
 * run count: an upgraded guest still has the files of the one before. */
#include "backends/guestedit/guestnet_files.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "backends/guestedit/yamlwalk.h"
#include "core/base/globs.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define WANTS        "/etc/systemd/system/multi-user.target.wants/"
#define ASIDE        "/etc/xendeck/old-network"
#define INTERFACES   "/etc/network/interfaces"

/* Those that name NICs come first. */
static const struct place {
	enum guestnet_format format;
	mode_t mode;
	const char *directory, *patterns[3];
} places[] = {
	{ GUESTNET_UDEV, 0644, "/etc/udev/rules.d", { "*.rules" } },
	{ GUESTNET_LINK, 0644, "/etc/systemd/network", { "*.link" } },
	{ GUESTNET_NETPLAN, 0600, "/etc/netplan", { "*.yaml" } },
	{ GUESTNET_KEYFILE, 0600, "/etc/NetworkManager/system-connections",
	    { "*" } },
	{ GUESTNET_IFCFG, 0644, "/etc/sysconfig/network-scripts",
	    { "ifcfg-*", "route-*", "route6-*" } },
	{ GUESTNET_WICKED, 0644, "/etc/sysconfig/network",
	    { "ifcfg-*", "ifroute-*", "routes" } },
	{ GUESTNET_NETWORKD, 0644, "/etc/systemd/network",
	    { "*.network", "*.netdev" } },
	{ GUESTNET_IFUPDOWN, 0644, "/etc/network", { "interfaces" } },
	{ GUESTNET_IFUPDOWN, 0644, "/etc/network/interfaces.d", { "*" } },
};

/* Sets *found if either path exists; the second may be NULL. */
static int
has(bool *found, struct guestfs *g, const char *path, const char *other,
    struct err *err)
{
	int rc = guestfs_has(g, path, err);

	if (rc == 0 && other != NULL)
		rc = guestfs_has(g, other, err);
	*found = rc == 1;
	return rc < 0 ? -1 : 0;
}

/* For a guest in which no system runs. */
static int
find_fallback(struct guestnet_files *f, struct guestfs *g, struct err *err)
{
	bool merged, installed;

	if (has(&merged, g, "/usr/lib/systemd/systemd-networkd", NULL, err) !=
		0 ||
	    has(&installed, g, "/lib/systemd/systemd-networkd", NULL, err) != 0)
		return -1;
	if (strcmp(g->run->args.image.setup, "opensuse") == 0) {
		f->runs[GUESTNET_WICKED] = true;
	} else if (merged || installed) {
		f->runs[GUESTNET_NETWORKD] = true;
		f->idle_networkd = taskrun_text(g->run,
		    "%s/lib/systemd/system/systemd-networkd.service",
		    merged ? "/usr" : "");
	} else {
		f->runs[GUESTNET_IFUPDOWN] = f->guessed = true;
	}
	return 0;
}

static int
find_systems(struct guestnet_files *f, struct guestfs *g, struct err *err)
{
	bool *runs = f->runs, ifup, scripts;
	const struct {
		bool *found;
		const char *path, *other;
	} signs[] = {
		{ &runs[GUESTNET_NETPLAN], "/usr/sbin/netplan",
		    "/usr/bin/netplan" },
		{ &runs[GUESTNET_KEYFILE], WANTS "NetworkManager.service",
		    NULL },
		{ &runs[GUESTNET_IFCFG], "/etc/sysconfig/network-scripts",
		    NULL },
		{ &scripts, "/etc/sysconfig/network-scripts/ifup-eth", NULL },
		{ &runs[GUESTNET_WICKED], WANTS "wicked.service",
		    "/usr/sbin/wicked" },
		{ &f->networkd_enabled, WANTS "systemd-networkd.service",
		    NULL },
		{ &runs[GUESTNET_IFUPDOWN], "/etc/network", NULL },
		{ &f->interfaces_d, INTERFACES ".d", NULL },
		{ &ifup, "/usr/sbin/ifup", "/sbin/ifup" },
		{ &f->resolved,
		    "/etc/systemd/system/dbus-org.freedesktop.resolve1.service",
		    WANTS "systemd-resolved.service" },
	};

	for (size_t i = 0; i < COUNT(signs); i++)
		if (has(signs[i].found, g, signs[i].path, signs[i].other,
			err) != 0)
			return -1;
	runs[GUESTNET_IFCFG] &= scripts || runs[GUESTNET_KEYFILE];
	runs[GUESTNET_WICKED] &= !runs[GUESTNET_KEYFILE];
	runs[GUESTNET_NETWORKD] = f->networkd_enabled || runs[GUESTNET_NETPLAN];
	runs[GUESTNET_IFUPDOWN] &= ifup;
	runs[GUESTNET_UDEV] = runs[GUESTNET_LINK] = true;
	for (int i = 0; i < GUESTNET_SYSTEMS; i++)
		if (runs[i])
			return 0;
	return find_fallback(f, g, err);
}

static bool
is_setting(const struct place *place, const char *name)
{
	static const char *const ignored[] = { ".*", "ifcfg-lo", "*~", "*.bak",
		"*.old", "*.orig", "*.rpm*", "*.d" };
	bool wanted = false;

	for (size_t i = 0; i < COUNT(place->patterns); i++)
		wanted |= place->patterns[i] != NULL &&
		    fnmatch(place->patterns[i], name, 0) == 0;
	/* ifupdown's "source" takes editors' backups too. */
	for (size_t i = 0;
	     i < (place->format == GUESTNET_IFUPDOWN ? 1 : COUNT(ignored)); i++)
		wanted &= fnmatch(ignored[i], name, 0) != 0;
	return wanted;
}

static int
read_place(struct guestnet_files *f, struct guestfs *g,
    const struct place *place, struct err *err)
{
	const char *const *name = guestfs_names(g, place->directory, err);

	if (name == NULL)
		return -1;
	for (; *name != NULL; name++) {
		struct guestnet_file file = { .format = place->format,
			.mode = place->mode };

		if (!is_setting(place, *name))
			continue;
		if (f->n == GUESTNET_FILES)
			return err_set(err, ERR_FAILED,
			    "the guest has more than %d files of network "
			    "settings; use --setup none",
			    GUESTNET_FILES);
		file.path =
		    taskrun_text(g->run, "%s/%s", place->directory, *name);
		if ((file.text = guestfs_read(g, file.path, err)) == NULL)
			return -1;
		file.stays = place->format == GUESTNET_LINK ||
		    (place->format == GUESTNET_UDEV &&
			!globs_match(
			    "70-persistent-net.rules 70-xendeck-net.rules",
			    *name));
		file.profile =
		    guestnet_read_profile(place->format, *name, file.text);
		f->v[f->n++] = file;
	}
	return 0;
}

static void
parse_if_active(struct guestnet_files *f, struct guestnet_file *file)
{
	int mentions = f->old.mentions;

	for (int i = 0; i < f->n; i++)
		if (guestnet_outranks(&f->v[i].profile, &file->profile))
			return;
	guestnet_read(&f->old, file->format, strrchr(file->path, '/') + 1,
	    file->text);
	file->configures = f->old.mentions > mentions;
	for (int i = 0; i < f->old.nnics; i++)
		if (f->old.nics[i].configured && f->old.nics[i].file == NULL)
			f->old.nics[i].file = file->path;
}

/* The first system that configures a NIC, else the first that runs. */
static enum guestnet_format
choose_system(const struct guestnet_files *f)
{
	enum guestnet_format system = 0;

	while (!f->runs[system])
		system++;
	for (int i = f->n; i-- > 0;)
		if (f->v[i].configures)
			system = f->v[i].format;
	if (system == GUESTNET_IFCFG && f->runs[GUESTNET_KEYFILE])
		return GUESTNET_KEYFILE;
	if (system == GUESTNET_NETWORKD && !f->networkd_enabled &&
	    f->runs[GUESTNET_NETPLAN])
		return GUESTNET_NETPLAN;
	return system;
}

struct guestnet_files *
guestnet_files_read(struct guestfs *g, struct err *err)
{
	struct guestnet_files *f = arena_alloc(&g->run->mem, sizeof *f);

	if (find_systems(f, g, err) != 0 ||
	    (f->runs[GUESTNET_NETPLAN] && yamlwalk_need(err) != 0))
		return NULL;
	for (size_t i = 0; i < COUNT(places); i++)
		if (f->runs[places[i].format] &&
		    read_place(f, g, &places[i], err) != 0)
			return NULL;
	for (int i = 0; i < f->n; i++)
		parse_if_active(f, &f->v[i]);
	f->system = choose_system(f);
	return f;
}

static int
set_aside(struct guestfs *g, const struct guestnet_file *file, struct err *err)
{
	const char *copy =
	    taskrun_text(g->run, ASIDE "%s", file->path + strlen("/etc"));

	if (guestfs_write(g, copy, file->text, 0600, err) != 0 ||
	    guestfs_remove(g, file->path, err) != 0)
		return -1;
	printf("moved %s to " ASIDE "\n", file->path);
	return 0;
}

/* An empty file, or a link to /dev/null, masks a distribution's own. ifupdown
 * needs its main file, if only for the loopback interface. */
int
guestnet_files_set_aside(struct guestfs *g, const struct guestnet_files *f,
    struct err *err)
{
	const struct guestnet_new no_nics = { .interfaces_d = f->interfaces_d };

	for (const struct guestnet_file *file = f->v; file < f->v + f->n;
	     file++) {
		bool main_file = strcmp(file->path, INTERFACES) == 0;

		if (file->stays || file->text[0] == '\0' ||
		    (main_file && !file->configures &&
			f->system != GUESTNET_IFUPDOWN))
			continue;
		if (set_aside(g, file, err) != 0 ||
		    (main_file &&
			guestnet_files_write(g, GUESTNET_IFUPDOWN, &no_nics,
			    err) != 0))
			return -1;
	}
	return 0;
}

static const char *
translate(struct guestfs *g, const char *text, const struct guestnet_old *old,
    const struct netspec *net, struct err *err)
{
	const char *result = NULL;
	struct buf out = BUF_INIT(GUESTFS_FILE_MAX);

	if (guestnet_translate(&out, text, old, net) == 0)
		result = arena_strdup(&g->run->mem, out.len > 0 ? out.p : "");
	else
		err_set(err, ERR_FAILED,
		    "the guest's network settings are too large");
	buf_free(&out);
	return result;
}

static bool
is_path_taken(const char *const *paths, int n, const char *path)
{
	for (int i = 0; i < n; i++)
		if (strcmp(paths[i], path) == 0)
			return true;
	return false;
}

/* Files are named after NICs, and two may swap names: all are removed before
 * the first is written. One whose name another takes is set aside. */
int
guestnet_files_translate(struct guestfs *g, const struct guestnet_files *f,
    const struct netspec *net, struct err *err)
{
	const char *paths[GUESTNET_FILES], *texts[GUESTNET_FILES];
	int n = f->n;

	for (int i = 0; i < n; i++) {
		const struct guestnet_file *file = &f->v[i];

		paths[i] = translate(g, file->path, &f->old, net, err);
		texts[i] = translate(g, file->text, &f->old, net, err);
		if (paths[i] == NULL || texts[i] == NULL)
			return -1;
		if (strcmp(paths[i], file->path) == 0)
			paths[i] = "";
		else if (guestfs_remove(g, file->path, err) != 0)
			return -1;
	}
	for (int i = 0; i < n; i++) {
		const struct guestnet_file *file = &f->v[i];

		if ((file->format != GUESTNET_UDEV || file->stays) &&
		    (paths[i][0] != '\0' ||
			!is_path_taken(paths, n, file->path)))
			continue;
		if (set_aside(g, file, err) != 0)
			return -1;
		texts[i] = file->text;
	}
	for (int i = 0; i < n; i++) {
		const char *path =
		    paths[i][0] != '\0' ? paths[i] : f->v[i].path;

		if (paths[i][0] == '\0' && strcmp(texts[i], f->v[i].text) == 0)
			continue;
		if (guestfs_write(g, path, texts[i], f->v[i].mode, err) != 0)
			return -1;
		printf("fixed %s: the VM's NICs\n", path);
	}
	return 0;
}

static int
write_file(struct guestfs *g, const struct guestnet_writer *w,
    const struct guestnet_new *n, int nic, struct err *err)
{
	const char *path = w->suffix == NULL ?
	    w->path :
	    taskrun_text(g->run, "%s%s%s", w->path, n->names[nic], w->suffix);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	w->write(&text, n, nic);
	if (text.len > 0)
		rc = guestfs_write(g, path, text.p, w->mode, err);
	buf_free(&text);
	return rc;
}

int
guestnet_files_write(struct guestfs *g, enum guestnet_format format,
    const struct guestnet_new *n, struct err *err)
{
	for (const struct guestnet_writer *w = guestnet_writers;
	     w->path != NULL; w++) {
		int count = w->suffix != NULL ? n->net.nnics : 1;

		for (int i = 0; w->format == format && i < count; i++)
			if (write_file(g, w, n, i, err) != 0)
				return -1;
	}
	return 0;
}
