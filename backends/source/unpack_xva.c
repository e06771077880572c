/* The disks of an XVA, as xapi's stream_vdi.ml writes them. Each is a directory
 * of numbered pieces, and each piece is followed by its checksum. A number that
 * is missing stands for a piece of zeros, as long as the first. An empty piece
 * only keeps a connection alive: it uses up a number, and no bytes. The last
 * piece is always there, so a disk that ends early is incomplete. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "backends/source/spool.h"
#include "backends/source/unpack_priv.h"
#include "backends/source/xmltree.h"
#include "backends/source/xva.h"
#include "backends/step/digest.h"

enum { PIECE_MAX = 16 << 20, DIGITS = 8, NAME_SIZE = 128 };

struct stream {
	struct unpack *u;
	struct unarchive *archive;
	struct xva xva;
	bool described; /* else each directory is a disk, of any size */
	struct progress {
		struct spool file;
		int64_t offset, next, piece_bytes;
	} disks[SOURCE_DISKS];
	size_t nopen;
	struct buf piece;
	char unverified[NAME_SIZE]; /* the name of that piece; or "" */
	size_t skipped, unchecked;  /* pieces */
};

static int
open_disk(struct stream *s, struct err *err)
{
	const char *path =
	    unpack_add_disk(s->u, s->xva.disks[s->nopen].bytes, err);

	return path != NULL ?
	    spool_open(&s->disks[s->nopen++].file, path, err) :
	    -1;
}

/* The index of the disk with that directory; ndisks if there is none. */
static size_t
disk_of(const struct stream *s, const char *name, size_t n)
{
	size_t i = 0;

	while (i < s->xva.ndisks &&
	    (strncmp(s->xva.disks[i].directory, name, n) != 0 ||
		s->xva.disks[i].directory[n] != '\0'))
		i++;
	return i;
}

static int
write_piece(struct stream *s, size_t index, int64_t number, struct err *err)
{
	struct progress *d = &s->disks[index];
	int64_t bytes = s->xva.disks[index].bytes;

	if (number < d->next || (d->next == 0 && number > 0) ||
	    (number == 0 && s->piece.len == 0))
		return err_set(err, ERR_FAILED,
		    "it is out of order, or the first piece is missing");
	if (number == 0)
		d->piece_bytes = (int64_t)s->piece.len;
	d->offset += (number - d->next) * d->piece_bytes;
	d->next = number + 1;
	if (s->piece.len == 0)
		return 0;
	if (s->described && d->offset >= bytes)
		return err_set(err, ERR_FAILED, "it is past its disk's end");
	if (spool_write(&d->file, d->offset, s->piece.p, s->piece.len, err) !=
	    0)
		return -1;
	d->offset += (int64_t)s->piece.len;
	return 0;
}

static int
take_piece(struct stream *s, const char *name, const char *slash,
    struct err *err)
{
	size_t n = (size_t)(slash - name), index = disk_of(s, name, n);

	s->unchecked += s->unverified[0] != '\0';
	s->unverified[0] = '\0';
	if (index == s->xva.ndisks && s->described) {
		s->skipped++;
		return 0;
	}
	if (index == SOURCE_DISKS)
		return err_set(err, ERR_FAILED, "there are more than %d disks",
		    SOURCE_DISKS);
	if (index == s->xva.ndisks) {
		s->xva.disks[s->xva.ndisks++] =
		    (struct xva_disk){ arena_strndup(&s->u->run->mem, name, n),
			    0, 0 };
		if (open_disk(s, err) != 0)
			return -1;
	}
	snprintf(s->unverified, sizeof s->unverified, "%s", name);
	if (unarchive_load(s->archive, &s->piece, err) != 0)
		return -1;
	return write_piece(s, index, strtoll(slash + 1, NULL, 10), err);
}

static int
take_checksum(struct stream *s, const char *name, const char *suffix,
    struct err *err)
{
	const char *data = s->piece.len > 0 ? s->piece.p : "";
	size_t n = (size_t)(suffix - name);
	char hex[CHECKSUM_HEX];
	struct buf expected = BUF_INIT(1024);
	int rc;

	if (strncmp(s->unverified, name, n) != 0 || s->unverified[n] != '\0') {
		if (disk_of(s, name, n - DIGITS - 1) == s->xva.ndisks)
			return 0;
		return err_set(err, ERR_FAILED, "its piece is missing");
	}
	s->unverified[0] = '\0';
	if (strcmp(suffix, ".xxhash") == 0)
		digest_xxh64(hex, data, s->piece.len);
	else
		digest_sha1(hex, data, s->piece.len);
	rc = unarchive_load(s->archive, &expected, err);
	if (rc == 0 &&
	    (expected.len == 0 ||
		strncasecmp(expected.p, hex, strlen(hex)) != 0))
		rc = err_set(err, ERR_FAILED,
		    "wrong checksum: the export is damaged");
	buf_free(&expected);
	return rc;
}

/* Takes "DIRECTORY/00000000" and its checksum, and skips any other member. */
static int
take_member(struct stream *s, const char *name, struct err *err)
{
	const char *slash = strchr(name, '/'), *suffix;

	if (slash == NULL || strlen(name) >= NAME_SIZE ||
	    strspn(slash + 1, "0123456789") != DIGITS)
		return 0;
	suffix = slash + 1 + DIGITS;
	if (*suffix == '\0')
		return take_piece(s, name, slash, err);
	if (strcmp(suffix, ".xxhash") == 0 || strcmp(suffix, ".checksum") == 0)
		return take_checksum(s, name, suffix, err);
	return 0;
}

static int
finish_disk(struct stream *s, size_t index, struct err *err)
{
	struct progress *d = &s->disks[index];
	int64_t bytes = s->described ? s->xva.disks[index].bytes : d->offset;

	if (d->offset == 0)
		return err_set(err, ERR_FAILED,
		    "it has no data for disk %zu: it is incomplete, or an "
		    "export of metadata only",
		    index + 1);
	if (d->offset < bytes)
		return err_set(err, ERR_FAILED,
		    "it is incomplete: disk %zu ends after %lld of %lld bytes",
		    index + 1, (long long)d->offset, (long long)bytes);
	s->u->info->disk_kb[index] = (bytes + 1023) / 1024;
	return spool_set_size(&d->file, (bytes + 511) / 512 * 512, err);
}

static int
finish(struct stream *s, struct err *err)
{
	struct sourceinfo *info = s->u->info;

	if (s->nopen == 0)
		return err_set(err, ERR_FAILED, "it has no disk");
	for (size_t i = 0; i < s->nopen; i++)
		if (finish_disk(s, i, err) != 0)
			return -1;
	if (!s->described)
		sourceinfo_add_note(info,
		    "The export describes no VM; only its disks are taken.");
	if (s->unchecked > 0 || s->unverified[0] != '\0')
		sourceinfo_add_note(info,
		    "The export lacks checksums, so it cannot be verified.");
	if (s->skipped > 0)
		sourceinfo_add_note(info,
		    "The export has data that is not a disk of its VM; that is "
		    "skipped.");
	return 0;
}

static int
read_description(struct stream *s, struct err *err)
{
	struct buf text = BUF_INIT(XMLTREE_MAX);
	int rc;

	rc = unarchive_load(s->archive, &text, err);
	if (rc == 0)
		rc = xva_read(&s->xva, s->u->info, &s->u->run->mem, text.p,
		    text.len, err);
	buf_free(&text);
	s->described = s->xva.ndisks > 0;
	while (rc == 0 && s->nopen < s->xva.ndisks)
		rc = open_disk(s, err);
	return rc == 0 ? 0 : err_prefix(err, "ova.xml");
}

int
unpack_xva(struct unpack *u, struct unarchive *archive, struct err *err)
{
	struct stream s = { .u = u, .archive = archive };
	struct unarchive_member m;
	int rc = read_description(&s, err);

	u->info->kind = SOURCE_EXPORT;
	u->info->format = "XVA";
	buf_init(&s.piece, PIECE_MAX);
	while (rc == 0 && (rc = unarchive_next(archive, &m, err)) == 1) {
		rc = m.regular ? take_member(&s, m.name, err) : 0;
		if (rc != 0)
			err_prefix(err, "%s", m.name);
	}
	if (rc == 0)
		rc = finish(&s, err);
	for (size_t i = 0; i < s.nopen; i++)
		spool_close(&s.disks[i].file);
	buf_free(&s.piece);
	return rc;
}
