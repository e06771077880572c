/* The disks of an OVF package, each checked against the manifest first. */
#include <fcntl.h>
#include <fnmatch.h>
#include <string.h>
#include <unistd.h>

#include "backends/source/ovf.h"
#include "backends/source/spool.h"
#include "backends/source/unpack_priv.h"
#include "backends/source/xmltree.h"
#include "backends/step/digest.h"
#include "backends/step/files.h"
#include "core/base/str.h"

enum { MANIFEST_MAX = 1 << 20, BLOCK = 65536 };

struct package {
	struct unpack *u;
	const struct bundle *bundle;
	const struct bundle_file *descriptor;
	const char *manifest; /* its text; NULL if there is none */
};

/* NAME.mf belongs to NAME.ovf, but in an archive it may have any name. */
static int
read_manifest(struct package *p, struct err *err)
{
	const char *name = str_base_name(p->descriptor->name);
	const char *dot = strrchr(name, '.');
	struct bundle_file file;
	struct err why;
	bool found;

	name = taskrun_text(p->u->run, "%.*s.mf",
	    (int)(dot != NULL ? (size_t)(dot - name) : strlen(name)), name);
	found = bundle_find(&file, p->bundle, p->descriptor, name, &why) == 0;
	if (!found && why.kind == ERR_REFUSED)
		return err_set(err, ERR_FAILED, "%s", why.msg);
	for (size_t i = 0; !found && i < p->bundle->n; i++) {
		file = p->bundle->members[i];
		found = fnmatch("*.mf", file.name, 0) == 0;
	}
	if (!found)
		return 0;
	p->manifest = unpack_text(p->u, file.path, MANIFEST_MAX, NULL, err);
	return p->manifest != NULL ? 0 : -1;
}

/* 1 if it has the manifest's checksum, 0 if there is none; -1 and why. */
static int
verify(const struct package *p, const char *name, const char *path,
    struct err *err)
{
	struct checksum sum;
	int listed = p->manifest != NULL ?
	    ovf_checksum(&sum, p->manifest, name, err) :
	    0;

	if (listed != 1)
		return listed;
	return digest_check_file(path, name, &sum, err) == 0 ? 1 : -1;
}

static int
append(struct spool *to, int64_t *offset, const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC), rc = 0;
	char block[BLOCK];
	ssize_t n;

	if (fd < 0)
		return files_fail("read", path, err);
	while (rc == 0 && (n = read(fd, block, sizeof block)) != 0) {
		rc = n < 0 ? files_fail("read", path, err) :
			     spool_write(to, *offset, block, (size_t)n, err);
		*offset += n;
	}
	close(fd);
	return rc;
}

/* Returns as verify does, for all chunks together. */
static int
join_chunks(const struct package *p, const struct ovf_disk *d, const char *path,
    struct err *err)
{
	struct bundle_file chunk;
	struct spool whole;
	int64_t bytes = 0;
	int rc = spool_open(&whole, path, err), verified = 1;

	for (unsigned i = 0; rc == 0; i++) {
		const char *name =
		    taskrun_text(p->u->run, "%s.%09u", d->file, i);
		int listed;

		if (bundle_find(&chunk, p->bundle, p->descriptor, name, err) !=
		    0) {
			rc = i == 0 || bytes < d->file_bytes ? -1 : 0;
			break;
		}
		listed = verify(p, name, chunk.path, err);
		verified &= listed == 1;
		rc = listed >= 0 ? append(&whole, &bytes, chunk.path, err) : -1;
	}
	if (rc == 0)
		rc = spool_set_size(&whole, bytes, err);
	spool_close(&whole);
	return rc == 0 ? verified : -1;
}

static int
decompress(struct unpack *u, struct bundle_file *file, struct err *err)
{
	struct unarchive *archive = unarchive_open(file->path, NULL, err);
	int rc = archive != NULL ? 0 : -1;

	*file = (struct bundle_file){ file->name, unpack_scratch(u), true };
	if (rc == 0 && unarchive_container(archive) != NULL)
		rc = err_set(err, ERR_FAILED, "expected a disk, found tar");
	if (rc == 0)
		rc = unarchive_save(archive, file->path, err);
	unarchive_close(archive);
	return rc;
}

static int
add_image(const struct package *p, const struct ovf_disk *d,
    struct bundle_file *file, struct err *err)
{
	struct sniff format;

	if (sniff_file(&format, file->path, err) != 0)
		return -1;
	/* qemu-img reads the missing end of some formats as zeros. A checksum
	 * or a footer overrides the size: XenCenter gives the space in its
	 * pool. */
	if (d != NULL && !format.has_footer &&
	    format.kind != SNIFF_COMPRESSED && format.bytes < d->file_bytes)
		return err_set(err, ERR_FAILED,
		    "it is incomplete: it has %lld of %lld bytes",
		    (long long)format.bytes, (long long)d->file_bytes);
	if (format.kind == SNIFF_COMPRESSED &&
	    (decompress(p->u, file, err) != 0 ||
		sniff_file(&format, file->path, err) != 0))
		return -1;
	return unpack_image(p->u, p->bundle, file, &format, err);
}

static int
add_file(const struct package *p, const struct ovf_disk *d, struct err *err)
{
	struct bundle_file file = { p->descriptor->name, "", true };
	int chunks = 0, whole;

	if (d->chunked) {
		file.path = unpack_scratch(p->u);
		chunks = join_chunks(p, d, file.path, err);
	} else if (bundle_find(&file, p->bundle, p->descriptor, d->file, err) !=
	    0) {
		return -1;
	}
	if (chunks < 0 || (whole = verify(p, d->file, file.path, err)) < 0)
		return -1;
	if (p->manifest != NULL && chunks + whole == 0)
		sourceinfo_add_note(p->u->info,
		    taskrun_text(p->u->run,
			"The manifest has no checksum for %.200s.", d->file));
	if (add_image(p, chunks + whole == 0 ? d : NULL, &file, err) != 0)
		return err_prefix(err, "%.200s", d->file);
	return 0;
}

static int
add_blank(struct unpack *u, int64_t bytes, struct err *err)
{
	const char *path = unpack_add_disk(u, bytes, err);
	struct spool disk;
	int rc;

	if (path == NULL)
		return -1;
	rc = spool_open(&disk, path, err);
	if (rc == 0)
		rc = spool_set_size(&disk, (bytes + 1023) / 1024 * 1024, err);
	spool_close(&disk);
	return rc;
}

int
unpack_ovf(struct unpack *u, const struct bundle *b,
    const struct bundle_file *descriptor, struct err *err)
{
	struct package p = { u, b, descriptor, NULL };
	size_t n;
	const char *text =
	    unpack_text(u, descriptor->path, XMLTREE_MAX, &n, err);
	struct ovf ovf;

	u->info->kind = SOURCE_EXPORT;
	u->info->format = "OVF";
	if (text == NULL || read_manifest(&p, err) != 0 ||
	    verify(&p, str_base_name(descriptor->name), descriptor->path, err) <
		0 ||
	    ovf_read(&ovf, u->info, &u->run->mem, text, n, err) != 0)
		return -1;
	for (const struct ovf_disk *d = ovf.disks; d < ovf.disks + ovf.ndisks;
	     d++)
		if ((d->file != NULL ? add_file(&p, d, err) :
				       add_blank(u, d->bytes, err)) != 0)
			return -1;
	return 0;
}
