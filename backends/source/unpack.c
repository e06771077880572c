/* Peels a source: each round takes one compression or archive off it, until a
 * disk, an export or a root directory appears. Members become scratch files
 * with numbers for names. */
#include "backends/source/unpack.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/source/children.h"
#include "backends/source/rootfs.h"
#include "backends/source/unpack_priv.h"
#include "backends/source/vmx.h"
#include "backends/step/files.h"
#include "core/create/create.h"

enum { LAYERS_MAX = 3, DISK_BYTES_MIN = 1 << 20 };

/* What one round found. */
enum { PEELED_ALL, PEELED_ONE, PEELED_TREE };

/* Whether the member is in a directory that only a root directory has. */
static bool
belongs_to_root(const char *name)
{
	static const char *const tops[] = { "bin", "boot", "dev", "etc", "lib",
		"proc", "sbin", "usr", "var" };
	size_t n = strcspn(name, "/");

	for (size_t i = 0; i < sizeof tops / sizeof *tops; i++)
		if (strncmp(name, tops[i], n) == 0 && tops[i][n] == '\0')
			return true;
	return false;
}

static bool
has_member(const struct bundle *b, const char *name)
{
	for (size_t i = 0; i < b->n; i++)
		if (strcmp(b->members[i].name, name) == 0)
			return true;
	return false;
}

/* macOS adds "._NAME" for the attributes of each file. */
static int
keep_member(struct unpack *u, struct bundle *b, struct unarchive *archive,
    const char *name, struct err *err)
{
	struct bundle_file *file = &b->members[b->n];

	if (strncmp(name, "._", 2) == 0 || strstr(name, "/._") != NULL)
		return 0;
	*file = (struct bundle_file){ arena_strndup(&u->run->mem, name,
					  strnlen(name, PATH_MAX)),
		unpack_scratch(u), true };
	b->n++;
	return unarchive_save(archive, file->path, err);
}

/* oVirt aligns each disk of an OVA with one. */
static bool
is_filler(const struct bundle *b, const char *name)
{
	return strcmp(name, "pad") == 0 &&
	    (has_member(b, "vm.ovf") || has_member(b, "template.ovf"));
}

/* A root directory may begin with any number of other files, and repeat them.
 */
static int
read_members(struct unpack *u, struct bundle *b, struct unarchive *archive,
    struct err *err)
{
	struct unarchive_member m;
	const char *repeated = NULL;
	bool too_many = false;
	int rc;

	b->archive = true;
	b->n = 0;
	while ((rc = unarchive_next(archive, &m, err)) == 1) {
		if (belongs_to_root(m.name))
			return PEELED_TREE;
		if (!m.regular || is_filler(b, m.name))
			continue;
		if (b->n == 0 && strcmp(m.name, "ova.xml") == 0)
			return unpack_xva(u, archive, err) == 0 ? PEELED_ALL :
								  -1;
		too_many |= b->n == BUNDLE_MEMBERS;
		if (too_many || repeated != NULL)
			continue;
		if (has_member(b, m.name))
			repeated = taskrun_text(u->run, "%.200s", m.name);
		else if (keep_member(u, b, archive, m.name, err) != 0)
			return -1;
	}
	if (rc == 0 && repeated != NULL)
		return err_set(err, ERR_FAILED,
		    "it has two members called %s; if they are disks, rename "
		    "one and export again",
		    repeated);
	if (rc == 0 && too_many)
		return err_set(err, ERR_FAILED,
		    "it has more than %d files, and no /etc or /usr at its top",
		    BUNDLE_MEMBERS);
	return rc == 0 ? PEELED_ONE : -1;
}

/* How likely a member is to be what its archive is about; 0: not at all. A
 * descriptor outranks the files that it names. */
static int
rank_of(const struct bundle_file *file, const struct sniff *s)
{
	if (s->kind == SNIFF_OVF || fnmatch("*.ovf", file->name, 0) == 0)
		return 6;
	if (vmx_is_file(file->name, s))
		return 5;
	if (s->kind == SNIFF_DESCRIPTOR)
		return 4;
	if (s->kind == SNIFF_IMAGE || s->kind == SNIFF_RAW)
		return 3;
	if (s->kind == SNIFF_UNKNOWN)
		return s->bytes >= DISK_BYTES_MIN && s->bytes % 512 == 0 ? 2 :
									   0;
	return s->kind != SNIFF_FOREIGN && s->kind != SNIFF_DELTA;
}

static bool
is_named_in(struct unpack *u, const struct bundle_file *descriptor,
    const char *name)
{
	const char *text =
	    unpack_text(u, descriptor->path, DISK_BYTES_MIN, NULL, NULL);
	const char *slash = strrchr(name, '/');

	return text != NULL &&
	    strstr(text, slash != NULL ? slash + 1 : name) != NULL;
}

/* No disk is dropped in silence: a second one is an error, and what only might
 * be one gets a note. */
static int
choose_member(struct unpack *u, const struct bundle *b,
    struct bundle_file *chosen, struct err *err)
{
	int ranks[BUNDLE_MEMBERS];
	size_t best = 0;
	struct sniff s;

	for (size_t i = 0; i < b->n; i++) {
		if (sniff_file(&s, b->members[i].path, err) != 0)
			return -1;
		ranks[i] = rank_of(&b->members[i], &s);
		best = ranks[i] > ranks[best] ? i : best;
	}
	if (b->n == 0 || ranks[best] == 0)
		return err_set(err, ERR_FAILED,
		    "it holds no disk image, export or root directory");
	*chosen = b->members[best];
	for (size_t i = 0; i < b->n; i++) {
		const char *name = b->members[i].name;

		if (i != best && ranks[i] == ranks[best])
			return err_set(err, ERR_FAILED,
			    "it holds both %.150s and %.150s; unpack it, and "
			    "import one of them",
			    chosen->name, name);
		if (i != best && ranks[i] > 0 && ranks[best] < 5 &&
		    !(ranks[best] == 4 && is_named_in(u, chosen, name)))
			sourceinfo_add_note(u->info,
			    taskrun_text(u->run,
				"The archive's file %.200s is skipped.", name));
	}
	return 0;
}

static int
add_tree(struct unpack *u, const char *tarball, struct err *err)
{
	const char *image = unpack_scratch(u), *disk;
	struct stat st;

	u->info->kind = SOURCE_TREE;
	u->info->format = "root directory";
	if (rootfs_from_tarball(u->run, image, tarball, err) != 0)
		return -1;
	if (stat(image, &st) != 0)
		return files_fail("read", image, err);
	if ((disk = unpack_add_disk(u, st.st_size, err)) == NULL)
		return -1;
	return rename(image, disk) == 0 ? 0 : files_fail("create", disk, err);
}

static void
add_layer(struct unpack *u, const char **layers, const char *name)
{
	if (name != NULL)
		*layers = taskrun_text(u->run, " in %s%s", name, *layers);
}

/* After PEELED_ONE, `file` is what was inside. */
static int
peel(struct unpack *u, struct bundle *b, struct bundle_file *file,
    const char **layers, struct err *err)
{
	struct unarchive *archive = unarchive_open(file->path, NULL, err);
	const char *container;
	int rc;

	if (archive == NULL)
		return -1;
	container = unarchive_container(archive);
	add_layer(u, layers, unarchive_compression(archive));
	add_layer(u, layers, container);
	if (container != NULL) {
		rc = read_members(u, b, archive, err);
	} else {
		*file =
		    (struct bundle_file){ file->name, unpack_scratch(u), true };
		rc = unarchive_save(archive, file->path, err) == 0 ?
		    PEELED_ONE :
		    -1;
	}
	unarchive_close(archive);
	if (container == NULL || rc == -1 || rc == PEELED_ALL)
		return rc;
	if (rc == PEELED_ONE)
		return choose_member(u, b, file, err) == 0 ? PEELED_ONE : -1;
	if (strcmp(container, "zip") == 0)
		return err_set(err, ERR_FAILED,
		    "a zip does not keep the owners of a root directory's "
		    "files; use tar");
	return add_tree(u, file->path, err) == 0 ? PEELED_ALL : -1;
}

/* An OVF in UTF-16 is known only by its name. */
static int
add_content(struct unpack *u, const struct bundle *b,
    const struct bundle_file *file, const struct sniff *s, struct err *err)
{
	if (s->kind == SNIFF_OVF || fnmatch("*.ovf", file->name, 0) == 0)
		return unpack_ovf(u, b, file, err);
	if (vmx_is_file(file->name, s))
		return unpack_vmx(u, b, file, err);
	if (b->archive && children_refuse(b, file, err) != 0)
		return err_prefix(err, "%.100s", file->name);
	if (b->archive && children_is_suspended(b, file))
		sourceinfo_add_note(u->info, CREATE_SUSPENDED);
	u->info->kind = SOURCE_DISK;
	u->info->format = s->name;
	return unpack_image(u, b, file, s, err);
}

static int
peel_all(struct unpack *u, struct bundle *b, struct bundle_file file,
    struct err *err)
{
	const char *layers = "";
	int rc = PEELED_ONE;
	struct sniff s;

	for (int depth = 0; rc == PEELED_ONE; depth++) {
		if (sniff_file(&s, file.path, err) != 0)
			return -1;
		if (s.kind != SNIFF_COMPRESSED && s.kind != SNIFF_TAR &&
		    s.kind != SNIFF_ZIP)
			rc = add_content(u, b, &file, &s, err) == 0 ?
			    PEELED_ALL :
			    -1;
		else if (depth < LAYERS_MAX)
			rc = peel(u, b, &file, &layers, err);
		else
			rc = err_set(err, ERR_FAILED,
			    "it is packed more than %d times", LAYERS_MAX);
	}
	if (rc != PEELED_ALL)
		return -1;
	u->info->format = taskrun_text(u->run, "%s%s", u->info->format, layers);
	u->info->is_blank =
	    !sniff_has_content(unpack_disk(u->run, u->directory, 0));
	return 0;
}

/* Links and qemu-img need absolute paths. */
static const char *
absolute(struct taskrun *t, const char *path, struct err *err)
{
	char real[PATH_MAX];

	if (realpath(path, real) != NULL)
		return arena_strdup(&t->mem, real);
	files_fail("read", path, err);
	return NULL;
}

int
unpack_file(struct sourceinfo *info, struct buf *stamps, struct taskrun *t,
    const char *file, const char *directory, struct err *err)
{
	struct unpack u = { .run = t, .info = info };
	struct bundle *b = arena_alloc(&t->mem, sizeof *b);
	const char *path = absolute(t, file, err);
	int rc;

	*info = (struct sourceinfo){ .kind = SOURCE_UNKNOWN };
	if (path == NULL || (u.directory = absolute(t, directory, err)) == NULL)
		return -1;
	b->run = t;
	b->stamps = stamps;
	bundle_stamp(stamps, path);
	u.scratch = taskrun_text(t, "%s/scratch", u.directory);
	if (files_make_directories(u.scratch, err) != 0)
		return -1;
	rc = peel_all(&u, b, (struct bundle_file){ path, path, false }, err);
	if (rc == 0 && stamps->len > 0)
		rc = bundle_check_unwritten(t, stamps->p, err);
	return files_remove_tree(u.scratch, rc == 0 ? err : NULL) == 0 ? rc :
									 -1;
}
