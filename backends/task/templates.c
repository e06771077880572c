/* The directory of templates. A template appears and disappears by one rename,
 * and names that begin with a dot are not listed, so half a template is never
 * seen. The first line of `info` has the format (1), the setup and the VM type.
 * The second has a token, which tells it from a namesake. The third, if there
 * is one, has the letters of its disks. */
#include "backends/task/templates.h"

#include <dirent.h>
#include <errno.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/guestlook.h"
#include "backends/guestedit/guestsetup.h"
#include "backends/hasync/image_folder.h"
#include "backends/os/groupdir.h"
#include "backends/pool/disk.h"
#include "backends/repository/fileaccess.h"
#include "backends/repository/storemount.h"
#include "backends/source/rootfs.h"
#include "backends/source/sources.h"
#include "backends/source/unpack.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/create/create.h"

enum { INFO_MAX = 4096 };

/* TEMPLATES/PREFIX and the argument; NULL unless that is a plain name. */
static const char *
entry(struct taskrun *t, const char *prefix, const char *name, struct err *err)
{
	if (*name != '\0' && *name != '.' && strchr(name, '/') == NULL)
		return taskrun_text(t, "%s/%s%s", taskrun_templates(t), prefix,
		    name);
	err_set(err, ERR_USAGE, "invalid template name \"%s\"", name);
	return NULL;
}

static const char *
draft_of(struct taskrun *t, struct err *err)
{
	return entry(t, ".", t->args.token, err);
}

/* TEMPLATE/disk.raw, then disk1.raw and so on. */
static const char *
disk_in(struct taskrun *t, const char *directory, size_t index)
{
	return index == 0 ? taskrun_text(t, "%s/disk.raw", directory) :
			    taskrun_text(t, "%s/disk%zu.raw", directory, index);
}

static int
fetch_from_vm(struct taskrun *t, const char *draft, size_t *ndisks,
    struct err *err)
{
	for (; *ndisks < t->args.image.disks.n; ++*ndisks) {
		const struct image_disk *d = &t->args.image.disks.v[*ndisks];
		const struct disk disk = { t->args.host, d->path, d->format };

		if (disk_fetch(t, &disk, disk_in(t, draft, *ndisks), err) != 0)
			return -1;
	}
	return 0;
}

/* A running machine is read decrypted. Only import declares that risk. */
static int
check_unencrypted(struct taskrun *t, const char *source, struct err *err)
{
	struct sourceinfo info = { .nnotes = 0 };

	if (!str_begins(source, "ssh://"))
		return 0;
	if (rootfs_look_at_machine(&info, t, source, err) != 0)
		return -1;
	for (size_t i = 0; i < info.nnotes; i++)
		if (str_begins(info.notes[i], CREATE_ENCRYPTED))
			return err_set(err, ERR_REFUSED,
			    "%s would lose its encryption in the template's "
			    "file. Run xendeck import with --no-start, and "
			    "then "
			    "xendeck template add with --vm",
			    source);
	return 0;
}

/* Only import can accept the loss of a saved memory. */
static int
check_not_suspended(const struct sourceinfo *info, struct err *err)
{
	for (size_t i = 0; i < info->nnotes; i++)
		if (str_same(info->notes[i], CREATE_SUSPENDED))
			return err_set(err, ERR_REFUSED,
			    "the source is suspended, so the template would "
			    "lack what it has only in memory. Resume the "
			    "original and shut it down, or run xendeck import "
			    "and then xendeck template add with --vm");
	return 0;
}

/* Sets `vdevs`, as the planner does for a VM. */
static void
name_disks(struct taskrun *t, const struct sourceinfo *info)
{
	struct buf vdevs = BUF_INIT(BUF_UNLIMITED);
	char letters[SOURCE_DISKS];

	create_name_disks(letters, &vdevs, info->disk_letter, info->ndisks);
	t->args.image.vdevs =
	    taskrun_text(t, "%s", vdevs.len > 0 ? vdevs.p : "");
	buf_free(&vdevs);
	for (size_t i = 0; i < info->ndisks; i++)
		if (info->disk_letter[i] != 0 &&
		    info->disk_letter[i] != letters[i])
			printf("warning: disk xvd%c becomes xvd%c in new VMs\n",
			    info->disk_letter[i], letters[i]);
}

static int
fetch_from_source(struct taskrun *t, const char *draft, size_t *ndisks,
    struct err *err)
{
	const char *unpacked = taskrun_text(t, "%s/source", draft);
	struct sourceinfo info;

	if (check_unencrypted(t, t->args.source, err) != 0 ||
	    sources_fetch(&info, t, t->args.source, unpacked, err) != 0 ||
	    check_not_suspended(&info, err) != 0)
		return -1;
	if (info.is_blank && strcmp(t->args.image.setup, "none") != 0)
		return err_set(err, ERR_FAILED, SOURCE_BLANK);
	for (; *ndisks < info.ndisks; ++*ndisks)
		if (unpack_take(t, unpacked, *ndisks,
			disk_in(t, draft, *ndisks), err) != 0)
			return -1;
	name_disks(t, &info);
	for (size_t i = 0; i < info.nnotes; i++)
		puts(info.notes[i]);
	if (info.kind == SOURCE_EXPORT)
		puts("A template keeps an export's disks, but not its memory, "
		     "vCPUs or NICs.");
	return files_remove_tree(unpacked, err);
}

/* The setup that is known to give each VM its own identity; NULL and why.
 * Editing a guest helps only if something in it reads the edited files. */
static const char *
best_setup(const struct guestlook *look, struct err *err)
{
	if (look->cloud_init)
		return "cloud-init";
	if (*look->uneditable == '\0' && look->own_network) {
		puts("The guest does not run cloud-init, so the template's "
		     "setup is debian.");
		return "debian";
	}
	err_set(err, ERR_FAILED,
	    "its VMs could all start with the same name and address: %s",
	    strcmp(look->system, "windows") == 0 ?
		"cannot verify sysprep. If that has shut this Windows down, "
		"give --setup windows" :
		"found neither cloud-init nor network settings to edit. If it "
		"has cloud-init, give --setup cloud-init; for plain copies, "
		"--setup none");
	return NULL;
}

static void
warn_unbootable(const char *why)
{
	printf("warning: its VMs will probably not boot: %s\n", why);
}

static int
check_boots(const struct guestlook *look, const char *setup, const char *type,
    struct err *err)
{
	const char *why = look->unbootable;

	if (*why == '\0')
		return 0;
	if (strcmp(setup, "none") != 0 && look->lacks_driver)
		return err_set(err, ERR_FAILED,
		    "%s; to add it unchanged, give --setup none", why);
	if (strcmp(setup, "none") != 0 && *type == '\0')
		return err_set(err, ERR_FAILED, "%s; %s", why,
		    look->only_uefi ?
			"add it with --type hvm, and create its VMs with "
			"--firmware" :
			"to add it anyway, give --type");
	warn_unbootable(why);
	return 0;
}

/* Fills in what the operator has not chosen, and whether the disk gets a BIOS
 * boot loader. */
static int
choose(struct taskrun *t, const char *image, const char **setup,
    const char **type, struct err *err)
{
	struct guestlook look;

	*setup = t->args.image.setup;
	*type = t->args.image.type;
	if (**setup != '\0' && **type != '\0' &&
	    (strcmp(*type, "hvm") != 0 || strcmp(*setup, "none") == 0))
		return 0;
	if (guestlook_disk(&look, t, image, err) != 0 ||
	    check_boots(&look, *setup, *type, err) != 0)
		return -1;
	if (**setup == '\0' && (*setup = best_setup(&look, err)) == NULL)
		return -1;
	if (**type == '\0')
		*type = look.type;
	t->args.image.type = *type;
	t->args.image.loader = look.needs_loader;
	if (look.needs_loader && strcmp(*setup, "none") == 0)
		warn_unbootable(SOURCE_NO_LOADER);
	return 0;
}

/* The edits get the arguments that the step `prepare` would have. */
static int
edit_root(struct taskrun *t, const char *image, const char *setup,
    struct err *err)
{
	t->args.image.setup = setup;
	return guestsetup_template(t, image, err);
}

/* "ac" for "xvda xvdc". */
static const char *
letters_of(struct taskrun *t, const char *vdevs)
{
	const char *letters = "";

	while ((vdevs = strstr(vdevs, "xvd")) != NULL) {
		vdevs += strlen("xvd");
		letters = taskrun_text(t, "%s%.1s", letters, vdevs);
	}
	return letters;
}

/* Fills the draft from `source`, or from each disk `path` of `host`. Without
 * `type` or `setup`, it chooses that from what is inside. */
int
templates_step_build(struct taskrun *t, struct err *err)
{
	const char *draft = draft_of(t, err), *image, *setup, *type, *info;
	size_t ndisks = 0;
	int rc;

	if (draft == NULL || files_remove_tree(draft, err) != 0 ||
	    taskrun_make_store(t, taskrun_templates(t), err) != 0 ||
	    files_make_directories(draft, err) != 0)
		return -1;
	image = disk_in(t, draft, 0);
	rc = t->args.source[0] != '\0' ?
	    fetch_from_source(t, draft, &ndisks, err) :
	    fetch_from_vm(t, draft, &ndisks, err);
	if (rc != 0 || choose(t, image, &setup, &type, err) != 0 ||
	    edit_root(t, image, setup, err) != 0)
		return -1;
	for (size_t i = 0; i < ndisks; i++)
		if (files_sync(disk_in(t, draft, i), err) != 0)
			return -1;
	groupdir_share(draft, NULL, 0);
	info = taskrun_text(t, "1\t%s\t%s\n%s\n%s\n", setup, type,
	    t->args.token, letters_of(t, t->args.image.vdevs));
	return files_write(taskrun_text(t, "%s/info", draft), info,
	    strlen(info), err);
}

/* The rename has happened, but may not survive a crash if this fails. */
static int
sync_rename(struct taskrun *t, struct err *err)
{
	if (files_sync(taskrun_templates(t), err) == 0)
		return 0;
	if (err != NULL)
		err->kind = ERR_UNKNOWN;
	return -1;
}

/* rename(2) does not replace a directory that has files.
 * Gives the draft its `name`. */
int
templates_step_publish(struct taskrun *t, struct err *err)
{
	const char *draft = draft_of(t, err),
		   *path = entry(t, "", t->args.name, err);
	const char *name = t->args.name;

	if (draft == NULL || path == NULL)
		return -1;
	if (rename(draft, path) != 0)
		return err_set(err, ERR_FAILED, "cannot add template %s: %s",
		    name,
		    errno == ENOTEMPTY || errno == EEXIST ?
			"it already exists" :
			strerror(errno));
	if (sync_rename(t, err) != 0)
		return -1;
	printf("template %s is added\n", name);
	return 0;
}

/* Without a tombstone, guard would fetch it from another host again. */
static int
note_deletion(struct taskrun *t, struct err *err)
{
	const struct image_folder shelf = { IMAGE_FOLDER_TEMPLATES,
		taskrun_templates(t) };
	struct image_folder_item x;

	if (conf_self(t->conf) == CONF_NO_HOST ||
	    !image_folder_find(&x, &shelf, t->args.name))
		return 0;
	return image_folder_note_deletion(&shelf, &x, err);
}

/* It becomes this task's draft, so templates_discard removes what is left. */
int
templates_step_delete(struct taskrun *t, struct err *err)
{
	const char *draft = draft_of(t, err),
		   *path = entry(t, "", t->args.name, err);
	const char *name = t->args.name;

	if (draft == NULL || path == NULL || note_deletion(t, err) != 0)
		return -1;
	if (rename(path, draft) != 0)
		return err_set(err, ERR_FAILED, "cannot delete template %s: %s",
		    name, strerror(errno));
	if (sync_rename(t, err) != 0 || files_remove_tree(draft, err) != 0)
		return -1;
	printf("template %s is deleted\n", name);
	return 0;
}

int
templates_discard(struct taskrun *t, struct err *err)
{
	const char *draft = draft_of(t, err);

	return draft != NULL ? files_remove_tree(draft, err) : -1;
}

const char *
templates_path(struct taskrun *t, const char *name, size_t index)
{
	return disk_in(t, taskrun_text(t, "%s/%s", taskrun_templates(t), name),
	    index);
}

static const char *
id_of(struct taskrun *t, const struct stat *st)
{
	const char *facts = taskrun_text(t, "%llu %lld %lld.%ld",
	    (unsigned long long)st->st_ino, (long long)st->st_size,
	    (long long)st->st_mtim.tv_sec, st->st_mtim.tv_nsec);
	uint64_t hash = hash_more(HASH_START, facts, strlen(facts));

	return taskrun_text(t, "%08x", (unsigned)(hash ^ hash >> 32));
}

const char *
templates_disk(struct taskrun *t, const char *name, const char *id,
    struct err *err)
{
	const char *path = templates_path(t, name, 0);
	struct stat st;

	if (stat(path, &st) != 0)
		files_fail("read", path, err);
	else if (strcmp(id_of(t, &st), id) != 0)
		err_set(err, ERR_FAILED,
		    "template %s has changed; run the command again", name);
	else
		return path;
	return NULL;
}

static long long
kb_of(const struct stat *st)
{
	return ((long long)st->st_size + 1023) / 1024;
}

/* Lists an error if it is not. */
static bool
check_readable(struct taskrun *t, const char *path)
{
	struct err err;

	if (fileaccess_check_read(t, taskrun_templates(t), path, &err) == 0)
		return true;
	printf("\ttemplate_error\t%s\n", err.msg);
	return false;
}

static void
print_unread(const char *path, int error)
{
	printf("\ttemplate_error\tcannot read %s: %s\n", path, strerror(error));
}

/* The first template creates the folder, but not a disk or share for it. */
static bool
is_unused(struct taskrun *t)
{
	const char *folder = t->conf->templates;

	return folder == NULL ||
	    (access(dirname(arena_strdup(&t->mem, folder)), F_OK) == 0 &&
		storemount_check(folder, NULL) == 0);
}

/* Whether that entry has no part of a template, like lost+found. */
static bool
is_foreign(struct taskrun *t, const char *path)
{
	const char *parts[] = { taskrun_text(t, "%s/info", path),
		disk_in(t, path, 0) };

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (access(parts[i], F_OK) == 0 ||
		    (errno != ENOENT && errno != ENOTDIR))
			return false;
	return true;
}

static void
list_one(struct taskrun *t, const char *name)
{
	const char *path = taskrun_text(t, "%s/%s", taskrun_templates(t), name);
	struct buf info = BUF_INIT(INFO_MAX);
	struct stat st, more;

	if (!check_readable(t, disk_in(t, path, 0)) ||
	    !check_readable(t, taskrun_text(t, "%s/info", path)))
		return;
	if (files_read(&info, taskrun_text(t, "%s/info", path), NULL) == 0 &&
	    info.len > 2 && strncmp(info.p, "1\t", 2) == 0 &&
	    stat(disk_in(t, path, 0), &st) == 0) {
		const char *letters = str_next_line(str_next_line(info.p));

		printf("\ttemplate\t%s\t%lld\t%.*s\t", name, kb_of(&st),
		    (int)strcspn(info.p + 2, "\n"), info.p + 2);
		for (size_t i = 1; stat(disk_in(t, path, i), &more) == 0; i++)
			printf("%s%lld", i > 1 ? " " : "", kb_of(&more));
		printf("\t%s\t%.*s\n", id_of(t, &st),
		    (int)strcspn(letters, "\n"), letters);
	} else if (!is_foreign(t, path)) {
		printf("\ttemplate_error\tcannot read the template in %s: it "
		       "is damaged or incomplete\n",
		    path);
	}
	buf_free(&info);
}

void
templates_list(struct taskrun *t)
{
	struct dirent **entries = NULL;
	int n, error;

	groupdir_share(t->state, "templates", 2);
	groupdir_share(taskrun_templates(t), NULL, 1);
	if (!check_readable(t, taskrun_templates(t)))
		return;
	n = scandir(taskrun_templates(t), &entries, NULL, alphasort);
	error = errno;
	if (n < 0 && (error != ENOENT || !is_unused(t)))
		print_unread(taskrun_templates(t), error);
	for (int i = 0; i < n; i++) {
		if (entries[i]->d_name[0] != '.')
			list_one(t, entries[i]->d_name);
		free(entries[i]);
	}
	free(entries);
}
