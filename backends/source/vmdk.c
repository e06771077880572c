/* qemu-img opens whatever a VMDK descriptor names, even a device or a URL. So
 * it never sees the original, only one that is written here. */
#include "backends/source/vmdk.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/source/header.h"
#include "backends/source/vmx.h"
#include "backends/step/files.h"
#include "core/base/str.h"

#define SECTORS_MAX (INT64_C(1) << 40)

enum { SECTOR = 512 };

/* The first word of each type is the one that qemu gets. It tells the two kinds
 * of sparse files apart by their magic numbers. */
static const struct {
	const char *word;
	enum vmdk_type type;
} types[] = { [VMDK_FLAT] = { "FLAT", VMDK_FLAT },
	[VMDK_SPARSE] = { "SPARSE", VMDK_SPARSE },
	[VMDK_SESPARSE] = { "SESPARSE", VMDK_SESPARSE },
	{ "VMFS", VMDK_FLAT },
	{ "VMFSSPARSE", VMDK_SPARSE } };

static const struct vmdk nothing = {
	.parent = "", .parent_cid = UINT32_MAX, .uuid = "", .parent_uuid = ""
};

bool
vmdk_is_format(const struct sniff *format)
{
	return format->kind == SNIFF_DESCRIPTOR ||
	    str_same(format->driver, "vmdk");
}

const char *
vmdk_file_name(const char *path)
{
	const char *backslash = strrchr(path, '\\');

	return str_base_name(backslash != NULL ? backslash + 1 : path);
}

static bool
take_word(const char **at, const char *word)
{
	size_t n = strlen(word);

	*at += strspn(*at, " \t");
	if (strncmp(*at, word, n) != 0 || strchr(" \t=", (*at)[n]) == NULL)
		return false;
	*at += n;
	return true;
}

/* -1 if it is out of range; 0 if there is none. */
static int64_t
take_number(const char **at)
{
	char *end;
	long long n = strtoll(*at, &end, 10);

	*at = end;
	return n >= 0 && n <= SECTORS_MAX ? n : -1;
}

/* What follows the access mode: SECTORS TYPE "FILE" [OFFSET]. */
static int
read_extent(struct vmdk_extent *e, struct arena *a, const char *line,
    struct err *err)
{
	const char *at = line, *end;
	size_t i = 0;

	e->sectors = take_number(&at);
	while (i < sizeof types / sizeof *types &&
	    !take_word(&at, types[i].word))
		i++;
	if (i == sizeof types / sizeof *types)
		return err_set(err, ERR_FAILED,
		    "it has an extent that is no flat or sparse file, such as "
		    "a raw device:%.100s",
		    line);
	e->type = types[i].type;
	at += strspn(at, " \t");
	end = *at == '"' ? strchr(at + 1, '"') : NULL;
	if (end != NULL) {
		e->file = arena_strndup(a, at + 1, (size_t)(end - at - 1));
		at = end + 1;
		e->offset = take_number(&at);
	}
	if (end == NULL || e->sectors <= 0 || e->offset < 0)
		return err_set(err, ERR_FAILED,
		    "it has an invalid extent:%.100s", line);
	return 0;
}

/* The value of the first line KEY=VALUE, without its quotes; or "". */
static const char *
value_of(struct arena *a, const char *text, const char *key)
{
	for (; *text != '\0'; text = str_next_line(text)) {
		const char *value = str_value_of(text, key, '=');

		if (value == NULL)
			continue;
		value += *value == '"';
		return arena_strndup(a, value, strcspn(value, "\"\r\n"));
	}
	return "";
}

static const char *
uuid_of(struct arena *a, const char *text, const char *key)
{
	const char *uuid = value_of(a, text, key);

	return uuid[strspn(uuid, "0-")] != '\0' ? uuid : "";
}

static void
read_lineage(struct vmdk *v, struct arena *a, const char *text)
{
	const char *parent_cid = value_of(a, text, "parentCID");

	v->parent = value_of(a, text, "parentFileNameHint");
	v->cid = (uint32_t)strtoul(value_of(a, text, "CID"), NULL, 16);
	if (*parent_cid != '\0')
		v->parent_cid = (uint32_t)strtoul(parent_cid, NULL, 16);
	v->uuid = uuid_of(a, text, "ddb.uuid.image");
	v->parent_uuid = uuid_of(a, text, "ddb.uuid.parent");
	v->is_snapshot = *v->parent != '\0' || v->parent_cid != UINT32_MAX ||
	    *v->parent_uuid != '\0';
}

/* A damaged line must not cost the disk an extent. */
static bool
is_comment_or_setting(const char *line)
{
	line += strspn(line, " \t");
	if (*line == '\0' || *line == '#')
		return true;
	while (*line > ' ' && *line <= '~' && *line != '=')
		line++;
	return line[strspn(line, " \t")] == '=';
}

int
vmdk_read(struct vmdk *v, struct arena *a, const char *text, struct err *err)
{
	size_t number = 1;

	*v = nothing;
	read_lineage(v, a, text);
	v->extents = arena_array(a, VMDK_EXTENTS, sizeof *v->extents);
	for (; *text != '\0'; text = str_next_line(text), number++) {
		const char *line =
		    arena_strndup(a, text, strcspn(text, "\r\n"));

		if (is_comment_or_setting(line))
			continue;
		if (!take_word(&line, "RW") && !take_word(&line, "RDONLY") &&
		    !take_word(&line, "NOACCESS"))
			return err_set(err, ERR_FAILED,
			    "line %zu is neither a setting nor an extent",
			    number);
		if (v->n == VMDK_EXTENTS)
			return err_set(err, ERR_FAILED,
			    "it has more than %d extents", VMDK_EXTENTS);
		if (read_extent(&v->extents[v->n++], a, line, err) != 0)
			return -1;
	}
	return v->n > 0 ? 0 : err_set(err, ERR_FAILED, "it lists no extent");
}

/* A sparse file's header gives the sectors of its descriptor, which NUL bytes
 * pad. That may list the file under a name that it no longer has. */
int
vmdk_load(struct vmdk *v, struct arena *a, const char *path,
    const struct sniff *format, struct err *err)
{
	enum { DESCRIPTOR_AT = 28, DESCRIPTOR_SECTORS = 36 };
	const bool is_inside = format->kind != SNIFF_DESCRIPTOR;
	uint64_t offset = 0, n = (uint64_t)format->bytes;
	const char *text;
	int fd;

	*v = nothing;
	if (!vmdk_is_format(format))
		return err_set(err, ERR_FAILED, "it is not a VMDK disk");
	if ((fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)) < 0)
		return files_fail("read", path, err);
	if (is_inside) {
		offset = header_little(fd, DESCRIPTOR_AT, 8) * SECTOR;
		n = header_little(fd, DESCRIPTOR_SECTORS, 8) * SECTOR;
	}
	text = n <= VMDK_TEXT_MAX ? header_bytes(a, fd, offset, n) : NULL;
	close(fd);
	if (text == NULL)
		return err_set(err, ERR_FAILED, "its descriptor is too large");
	read_lineage(v, a, text);
	text = vmx_decode(a, text, strlen(text), err);
	if (text == NULL || vmdk_read(v, a, text, err) != 0)
		return -1;
	if (is_inside) {
		v->n = 1;
		v->extents[0].file = NULL;
		v->extents[0].type = VMDK_SPARSE;
	}
	return 0;
}

/* qemu takes extents of any kind, whatever the createType. It looks for the
 * parent only in the first 10 KiB. */
void
vmdk_put(struct buf *out, const struct vmdk *v, const char *prefix,
    const char *parent)
{
	buf_printf(out,
	    "# Disk DescriptorFile\nversion=1\nCID=fffffffe\n"
	    "parentCID=%s\ncreateType=\"twoGbMaxExtentFlat\"\n",
	    parent != NULL ? "fffffffe" : "ffffffff");
	if (parent != NULL)
		buf_printf(out, "parentFileNameHint=\"%s\"\n", parent);
	for (size_t i = 0; i < v->n; i++) {
		const struct vmdk_extent *e = &v->extents[i];

		buf_printf(out, "RW %" PRId64 " %s \"%s%zu\"", e->sectors,
		    types[e->type].word, prefix, i);
		if (e->type == VMDK_FLAT)
			buf_printf(out, " %" PRId64, e->offset);
		buf_puts(out, "\n");
	}
}
