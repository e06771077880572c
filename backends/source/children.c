/* Looks beside a disk for a snapshot of it. Only the child knows of that
 * relation, so this reads the header of each regular file there. It follows no
 * link, and opens no file that an image names. */
#include "backends/source/children.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/source/lineage.h"
#include "backends/source/vmx.h"
#include "backends/source/xmltree.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/create/create.h"

struct neighbour {
	const char *name, *path; /* the name has no folder */
	struct lineage lineage;
	struct neighbour *next;
};

/* The files beside a disk. */
struct survey {
	struct taskrun *run;
	const char *disk; /* its name, without a folder */
	struct neighbour *all;
	const char *lock; /* a sign that VMware runs a VM there; or NULL */
};

/* A folder such as /tmp has other users' private files. Hypervisors call a
 * child like an image, or after its parent. */
static bool
is_named_like_child(const struct survey *s, const char *name)
{
	return globs_match("*.vmdk *.VMDK *.qcow* *.qed *.img *.vdi *.*vhd* "
			   "*.*VHD* DiskDescriptor.xml",
		   name) ||
	    strncmp(name, s->disk, strcspn(s->disk, ".")) == 0;
}

static int
add(struct survey *s, const char *name, const char *path, struct err *err)
{
	struct neighbour *n = arena_alloc(&s->run->mem, sizeof *n);
	struct err why;

	*n = (struct neighbour){ str_base_name(name), path, .next = s->all };
	if (lineage_read(&n->lineage, &s->run->mem, path, &why) == 0) {
		s->all = n;
		return 0;
	}
	if (access(path, R_OK) != 0 &&
	    (errno == ENOENT ||
		(errno == EACCES && !is_named_like_child(s, n->name))))
		return 0;
	return err_set(err, why.kind, "%s", why.msg);
}

/* Workstation locks with a folder NAME.lck. ESXi has a swap file, and .lck-ID
 * on NFS. */
static void
note_lock(struct survey *s, const char *name)
{
	if (globs_match("*.vm*.lck *.vm*.lck/* *.vswp", name) ||
	    str_begins(str_base_name(name), ".lck-"))
		s->lock = arena_strdup(&s->run->mem, name);
}

/* VirtualBox keeps the children in the subfolder Snapshots. */
static int
add_folder(struct survey *s, const char *folder, bool descends, struct err *err)
{
	DIR *d = opendir(folder);
	const struct dirent *e;
	int rc = 0;

	if (d == NULL)
		return files_fail("list", folder, err);
	for (errno = 0; rc == 0 && (e = readdir(d)) != NULL; errno = 0) {
		const char *path =
		    taskrun_text(s->run, "%s/%s", folder, e->d_name);
		struct stat st;

		note_lock(s, e->d_name);
		if (lstat(path, &st) != 0)
			rc = errno == ENOENT ||
				!is_named_like_child(s, e->d_name) ?
			    0 :
			    files_fail("read", path, err);
		else if (S_ISREG(st.st_mode))
			rc = add(s, path, path, err);
		else if (descends && S_ISDIR(st.st_mode) &&
		    str_same(e->d_name, "Snapshots"))
			rc = add_folder(s, path, false, err);
	}
	if (rc == 0 && errno != 0)
		rc = files_fail("list", folder, err);
	closedir(d);
	return rc;
}

static int
list(struct survey *s, const struct bundle *b, const struct bundle_file *disk,
    struct err *err)
{
	const int n = (int)(str_base_name(disk->path) - disk->path);

	if (!b->archive)
		return add_folder(s,
		    taskrun_text(b->run, "%.*s.", n, disk->path), true, err);
	for (size_t i = 0; i < b->n; i++) {
		note_lock(s, b->members[i].name);
		if (add(s, b->members[i].name, b->members[i].path, err) != 0)
			return -1;
	}
	return 0;
}

static bool
is_child(const struct neighbour *n, const struct neighbour *parent)
{
	const char *id = parent->lineage.id;

	return n != parent &&
	    (strcasecmp(n->lineage.parent, parent->name) == 0 ||
		(*id != '\0' && str_same(n->lineage.parent_id, id)));
}

static int
refuse_child(const struct neighbour *all, const struct neighbour *disk,
    struct err *err)
{
	for (const struct neighbour *n = all; n != NULL; n = n->next)
		if (is_child(n, disk))
			return err_set(err, ERR_FAILED,
			    "it lacks the newer data in its snapshot %.100s. "
			    "%s. For the older state, copy the disk to another "
			    "folder",
			    n->name,
			    strstr(n->name, ".vmdk") != NULL ?
				"Import the VM's present .vmx file, or the "
				"newest snapshot" :
				"Merge them in their hypervisor, or with "
				"qemu-img convert");
	return 0;
}

static bool
has_extent(const struct vmdk *v, const char *name)
{
	for (size_t i = 0; i < v->n; i++)
		if (str_same(v->extents[i].file, name))
			return true;
	return false;
}

/* NAME-flat.vmdk is a whole disk, but a child names its descriptor. */
static int
refuse_part(const struct neighbour *all, const struct neighbour *file,
    struct err *err)
{
	for (const struct neighbour *n = all; n != NULL; n = n->next) {
		const struct vmdk *v = &n->lineage.descriptor;

		if (n == file || !has_extent(v, file->name))
			continue;
		if (v->n > 1 || v->is_snapshot)
			return err_set(err, ERR_FAILED,
			    "it is only a part of the disk %.150s; import that "
			    "file, or the VM's .vmx file",
			    n->name);
		if (refuse_child(all, n, err) != 0)
			return -1;
	}
	return 0;
}

/* Parallels lists a disk's layers in a file of its own; see qemu's
 * docs/interop/prl-xml.txt. */
static int
refuse_layer(struct arena *a, const struct neighbour *descriptor,
    const char *name, struct err *err)
{
	struct buf text = BUF_INIT(XMLTREE_MAX);
	const struct xmltree *first = NULL, *own, *other;

	if (files_read(&text, descriptor->path, NULL) == 0 && text.len > 0)
		first = xmltree_find(xmltree_read(a, text.p, text.len, NULL),
		    "StorageData/Storage/Image");
	buf_free(&text);
	own = xmltree_with(first, "File", name);
	other = own == first ? xmltree_next(first) : first;
	if (own == NULL || other == NULL)
		return 0;
	return err_set(err, ERR_FAILED,
	    "it is one layer of a disk with snapshots, as is %.150s; delete "
	    "the snapshots in Parallels first",
	    xmltree_text(other, "File"));
}

int
children_refuse(const struct bundle *b, const struct bundle_file *disk,
    struct err *err)
{
	const char *name = str_base_name(disk->name);
	struct survey s = { .run = b->run, .disk = name };
	const struct neighbour *own, *all;
	struct err why;

	if (list(&s, b, disk, &why) != 0)
		return err_set(err, ERR_FAILED,
		    "cannot verify that it has no snapshot: %.200s. Get access "
		    "to that, or copy the VM's files to another folder",
		    why.msg);
	if (s.lock != NULL && globs_match("*.vmdk *.VMDK", name))
		return err_set(err, ERR_FAILED,
		    "the VM may be running, since VMware's %.100s is beside "
		    "it. Shut the VM down, and close it in VMware. If these "
		    "files are from a VM that was off, delete that lock",
		    s.lock);
	all = s.all;
	for (own = all; own != NULL && !str_same(own->name, name);)
		own = own->next;
	if (own == NULL) /* a device */
		return 0;
	for (const struct neighbour *n = all; n != NULL; n = n->next)
		if (str_same(n->name, "DiskDescriptor.xml") &&
		    refuse_layer(&b->run->mem, n, name, err) != 0)
			return -1;
	return refuse_child(all, own, err) != 0 ? -1 :
						  refuse_part(all, own, err);
}

/* A snapshot has its memory in NAME.vmem too, beside NAME.vmsn. */
static bool
is_saved_state(const struct survey *s, const struct neighbour *file)
{
	const size_t stem = strlen(file->name) - strlen("vmem");
	struct sourceinfo info = { .kind = SOURCE_UNKNOWN };
	struct vmx v;

	if (vmx_is_name(file->name))
		vmx_load(&v, &info, &s->run->mem, file->path, NULL);
	for (size_t i = 0; i < info.nnotes; i++)
		if (str_same(info.notes[i], CREATE_SUSPENDED))
			return true;
	if (!globs_match("*.vmem *.VMEM", file->name))
		return globs_match("*.vmss *.VMSS", file->name);
	for (const struct neighbour *n = s->all; n != NULL; n = n->next)
		if (strncmp(n->name, file->name, stem) == 0 &&
		    strcasecmp(n->name + stem, "vmsn") == 0)
			return false;
	return true;
}

bool
children_is_suspended(const struct bundle *b, const struct bundle_file *disk)
{
	struct survey s = { .run = b->run, .disk = str_base_name(disk->name) };
	struct err ignored;

	if (!globs_match("*.vmdk *.VMDK", s.disk))
		return false;
	list(&s, b, disk, &ignored);
	for (const struct neighbour *n = s.all; n != NULL; n = n->next)
		if (is_saved_state(&s, n))
			return true;
	return false;
}

bool
children_is_source_suspended(struct taskrun *t, const char *path)
{
	struct bundle *b = arena_alloc(&t->mem, sizeof *b);
	char real[PATH_MAX];

	b->run = t;
	return realpath(path, real) != NULL &&
	    children_is_suspended(b,
		&(struct bundle_file){ real, real, false });
}

int
children_check_source(struct taskrun *t, const char *path, struct err *err)
{
	struct bundle *b = arena_alloc(&t->mem, sizeof *b);
	char real[PATH_MAX];
	const struct bundle_file source = { real, real, false };
	struct sourceinfo ignored = { .kind = SOURCE_UNKNOWN };
	struct bundle_file disk;
	struct sniff format;
	struct vmx v;

	b->run = t;
	if (realpath(path, real) == NULL ||
	    sniff_file(&format, real, NULL) != 0)
		return 0;
	if (!vmx_is_file(real, &format))
		return children_refuse(b, &source, err);
	if (vmx_load(&v, &ignored, &t->mem, path, NULL) != 0)
		return 0;
	for (size_t i = 0; i < v.ndisks; i++)
		if (bundle_find(&disk, b, &source, v.disks[i], NULL) == 0 &&
		    children_refuse(b, &disk, err) != 0)
			return err_prefix(err, "%.100s", v.disks[i]);
	return 0;
}
