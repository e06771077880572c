/* VMware's disks, with their snapshots, and the VM of a .vmx file. qemu-img
 * gets each layer of a disk as a descriptor that is written here. That names
 * only links to files that bundle_find has allowed, and the layer below. */
#include <string.h>
#include <unistd.h>

#include "backends/source/children.h"
#include "backends/source/unpack_priv.h"
#include "backends/source/vmdk.h"
#include "backends/source/vmx.h"
#include "backends/step/files.h"
#include "core/base/str.h"

#define CONSOLIDATE                                                            \
	"Consolidate the VM in VMware (Delete All Snapshots), or clone the "   \
	"disk with vmkfstools -i or vmware-vdiskmanager -r"

enum { SECTOR = 512, LAYERS_MAX = 255 }; /* as in VMware */

struct layer {
	struct bundle_file file;
	struct vmdk vmdk;
};

/* qemu would read zeros past the end of a flat file. */
static int
check_extent(const struct vmdk_extent *e, const char *path, struct err *err)
{
	const char *name = e->file != NULL ? e->file : "it";
	struct sniff s;

	if (sniff_file(&s, path, err) != 0)
		return -1;
	if (e->type == VMDK_FLAT && s.bytes < (e->offset + e->sectors) * SECTOR)
		return err_set(err, ERR_FAILED,
		    "%.200s is incomplete: it has %lld of %lld bytes", name,
		    (long long)s.bytes,
		    (long long)(e->offset + e->sectors) * SECTOR);
	if (e->type == VMDK_FLAT || s.kind == SNIFF_DELTA ||
	    (str_same(s.driver, "vmdk") && s.refusal == NULL))
		return 0;
	return err_set(err, ERR_FAILED, "%.200s is not a sparse VMDK extent",
	    name);
}

/* Writes the descriptor `own`, above the descriptor `below` or NULL. */
static int
write_layer(struct unpack *u, const struct bundle *b, const struct layer *l,
    const char *own, const char *below, struct err *err)
{
	const char *prefix = taskrun_text(u->run, "%s-", own);
	struct buf descriptor = BUF_INIT(VMDK_TEXT_MAX);
	int rc;

	for (size_t i = 0; i < l->vmdk.n; i++) {
		const char *link = taskrun_text(u->run, "%s%zu", prefix, i);
		const struct vmdk_extent *e = &l->vmdk.extents[i];
		struct bundle_file extent = l->file;

		if ((e->file != NULL &&
			bundle_find(&extent, b, &l->file, e->file, err) != 0) ||
		    check_extent(e, extent.path, err) != 0)
			return -1;
		if (symlink(extent.path, link) != 0)
			return files_fail("create", link, err);
	}
	vmdk_put(&descriptor, &l->vmdk, str_base_name(prefix),
	    below != NULL ? str_base_name(below) : NULL);
	rc = files_write(own, descriptor.p, descriptor.len, err);
	buf_free(&descriptor);
	return rc == 0 ? unpack_check_whole("vmdk", own, err) : -1;
}

/* A child may have its parent's old path. Only the name counts, and the content
 * ID proves that this file is the parent, as it was at the snapshot. */
static int
read_parent(struct layer *parent, const struct layer *child,
    const struct bundle *b, struct err *err)
{
	const char *name = vmdk_file_name(child->vmdk.parent);
	struct sniff format;

	if (*name == '\0')
		return err_set(err, ERR_FAILED,
		    "it is a snapshot that does not name its parent");
	if (str_same(name, str_base_name(child->file.name)) ||
	    bundle_find(&parent->file, b, &child->file, name, NULL) != 0)
		return err_set(err, ERR_FAILED,
		    "it is a snapshot of %.120s, which is not a disk file in "
		    "the same folder",
		    child->vmdk.parent);
	if (sniff_file(&format, parent->file.path, err) != 0 ||
	    vmdk_load(&parent->vmdk, &b->run->mem, parent->file.path, &format,
		err) != 0)
		return err_prefix(err, "%.100s", name);
	if (parent->vmdk.cid != child->vmdk.parent_cid)
		return err_set(err, ERR_FAILED,
		    "%.100s has changed since the snapshot, or is another "
		    "disk: its CID is not the snapshot's parentCID",
		    name);
	return 0;
}

/* layers[0] is the newest. */
static int
add_chain(struct unpack *u, const struct bundle *b, struct layer *layers,
    struct err *err)
{
	const char *below = NULL;
	size_t n = 1;

	for (; layers[n - 1].vmdk.is_snapshot; n++) {
		if (n == LAYERS_MAX)
			return err_set(err, ERR_FAILED,
			    "its snapshots form a loop, or are too many");
		if (read_parent(&layers[n], &layers[n - 1], b, err) != 0)
			return -1;
	}
	while (n-- > 0) {
		const char *own = unpack_scratch(u);

		if (write_layer(u, b, &layers[n], own, below, err) != 0)
			return n == 0 ? -1 :
					err_prefix(err, "%.100s",
					    str_base_name(layers[n].file.name));
		below = own;
	}
	return unpack_own_vmdk(u, below, err);
}

int
unpack_vmdk(struct unpack *u, const struct bundle *b,
    const struct bundle_file *file, const struct vmdk *v, struct err *err)
{
	struct layer *layers =
	    arena_array(&u->run->mem, LAYERS_MAX, sizeof *layers);
	struct err why;

	layers[0] = (struct layer){ *file, *v };
	if (!v->is_snapshot)
		return add_chain(u, b, layers, err);
	if (add_chain(u, b, layers, &why) == 0)
		return 0;
	return err_set(err, why.kind, "%.240s. " CONSOLIDATE, why.msg);
}

int
unpack_vmx(struct unpack *u, const struct bundle *b,
    const struct bundle_file *definition, struct err *err)
{
	struct bundle_file disks[SOURCE_DISKS];
	struct sniff format;
	struct vmx v;

	u->info->kind = SOURCE_EXPORT;
	u->info->format = "VMware VM";
	if (vmx_load(&v, u->info, &u->run->mem, definition->path, err) != 0)
		return -1;
	for (size_t i = 0; i < v.ndisks; i++)
		if (bundle_find(&disks[i], b, definition, v.disks[i], err) != 0)
			return -1;
	for (size_t i = 0; i < v.ndisks; i++)
		if ((b->archive && children_refuse(b, &disks[i], err) != 0) ||
		    sniff_file(&format, disks[i].path, err) != 0 ||
		    (!vmdk_is_format(&format) &&
			err_set(err, ERR_FAILED,
			    "it is not a VMDK disk or descriptor") != 0) ||
		    unpack_image(u, b, &disks[i], &format, err) != 0)
			return err_prefix(err, "%.100s", v.disks[i]);
	return 0;
}
