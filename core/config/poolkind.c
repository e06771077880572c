/* The table of pool kinds and their drivers. */
#include "core/config/poolkind.h"

#include <string.h>

static const struct pooldriver lvm = { .title = "LVM",
	.prefix = "/dev/",
	.groups = true,
	.chunks = true,
	.create = { "lvcreate", "-L ", "k" },
	.create_sparse = { "lvcreate", "-V ", "k" },
	.resize = { "lvresize", "-L ", "k" },
	.rename = "lvrename ...",
	.remove = "lvremove ...",
	.snapshot = "lvcreate -s ...",
	.remove_snapshot = "lvremove ...",
	.rollback = "lvconvert --merge ..." };

static const struct pooldriver zfs = { .title = "ZFS",
	.prefix = "/dev/zvol/",
	.exclusive = true,
	.old_holes = true,
	.needs_newest = true,
	.create = { "zfs create -s", "-V ", "K" },
	.resize = { "zfs set", "volsize=", "K" },
	.rename = "zfs rename ...",
	.remove = "zfs destroy ...",
	.snapshot = "zfs snapshot ...",
	.remove_snapshot = "zfs destroy ...",
	.rollback = "zfs rollback ...",
	.unreserve = "zfs set refreservation=none" };

/* A snapshot is one of the LV below the resource. */
static const struct pooldriver drbd = { .title = "DRBD",
	.prefix = "/dev/drbd/by-res/",
	.access = POOL_MIRRORED,
	.create = { "lvcreate ...; drbdadm up" },
	.resize = { "lvresize ...; drbdsetup resize" },
	.rename = "drbdadm down ...; drbdadm up ...",
	.remove = "drbdadm down ...; lvremove ...",
	.snapshot = "lvcreate -s ...",
	.remove_snapshot = "lvremove ...",
	.rollback = "drbdadm primary ...; drbdadm secondary ..." };

/* On its server, a LUN is an LV. */
static const struct pooldriver iscsi = { .title = "iSCSI",
	.prefix = "/dev/iscsi/",
	.access = POOL_SERVED,
	.create = { "lvcreate", "-L ", "k" },
	.resize = { "lvresize", "-L ", "k" },
	.rename = "lvrename ...",
	.remove = "lvremove ...",
	.snapshot = "lvcreate -s ...",
	.remove_snapshot = "lvremove ...",
	.rollback = "lvconvert --merge ..." };

static const struct pooldriver file = { .title = "file",
	.prefix = "",
	.files = true,
	.create = { "truncate", "-s ", "K" },
	.resize = { "truncate", "-s ", "K" },
	.rename = "mv -T ...",
	.remove = "rm ...",
	.snapshot = "cp --reflink=always ...",
	.remove_snapshot = "rm ...",
	.rollback = "mv -T ..." };

enum { LVM, THIN, DIR, QCOW2, ZFS, DRBD, ISCSI, MIRROR };

/* It is discovered, and cannot be declared. */
static const char mirror_word[] = "mirror";

const struct conf_word poolkind_words[] = {
	{ "lvm", LVM },
	{ "thin", THIN },
	{ "dir", DIR },
	{ "qcow2", QCOW2 },
	{ "zfs", ZFS },
	{ "drbd", DRBD },
	{ "iscsi", ISCSI },
	{ NULL, 0 },
};

static const struct poolkind kinds[] = {
	[LVM] = { &lvm, "vg0", "raw" },
	[THIN] = { &lvm, "vg0/pool", "raw", .sparse = true, .nested = true,
	    .exclusive = true, .keeps_marks = true, .rollback_orphans = true },
	[DIR] = { &file, "/srv/xen", "raw", .sparse = true },
	[QCOW2] = { &file, "/srv/xen", "qcow2", .sparse = true },
	[ZFS] = { &zfs, "tank/vms", "raw", .sparse = true,
	    .keeps_marks = true },
	[DRBD] = { &drbd, "vg0", "raw" },
	[ISCSI] = { &iscsi, "192.0.2.9/vg0", "raw" },
	[MIRROR] = { &drbd, "", "raw", .sparse = true },
};

const struct poolkind *
poolkind_of(const struct conf_pool *p)
{
	return &kinds[p->type];
}

const struct poolkind *
poolkind_named(const char *word)
{
	for (const struct conf_word *w = poolkind_words; w->word != NULL; w++)
		if (strcmp(w->word, word) == 0)
			return &kinds[w->value];
	return strcmp(word, mirror_word) == 0 ? &kinds[MIRROR] : NULL;
}

const char *
poolkind_word(const struct poolkind *kind)
{
	if (kind == &kinds[MIRROR])
		return mirror_word;
	return conf_word_of(poolkind_words, (int)(kind - kinds));
}

/* The longest prefix decides. */
const struct pooldriver *
pooldriver_of(const char *path)
{
	const struct pooldriver *best = &file;

	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
		const struct pooldriver *d = kinds[i].driver;
		size_t n = strlen(d->prefix);

		if (n > strlen(best->prefix) &&
		    strncmp(path, d->prefix, n) == 0)
			best = d;
	}
	return best;
}
