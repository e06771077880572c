/* qemu-img opens whatever a VMDK descriptor names, even a device or a URL. So
 * it never sees the original, only one that is written here. */
#include "backends/source/vmdk.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define SECTORS_MAX (INT64_C(1) << 40)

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

	e->sectors = take_number(&at);
	e->sparse = take_word(&at, "SPARSE");
	if (!e->sparse && !take_word(&at, "FLAT") && !take_word(&at, "VMFS"))
		return err_set(err, ERR_FAILED,
		    "it has an extent that is not FLAT, VMFS or SPARSE:%.100s",
		    line);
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

static bool
names_parent(const char *line)
{
	if (take_word(&line, "parentCID"))
		return strtoull(line + strspn(line, " =\""), NULL, 16) !=
		    UINT32_MAX;
	return take_word(&line, "parentFileNameHint") &&
	    line[strspn(line, " =\"")] != '\0';
}

int
vmdk_read(struct vmdk *v, struct arena *a, const char *text, struct err *err)
{
	char *rest;

	v->extents = arena_array(a, VMDK_EXTENTS, sizeof *v->extents);
	v->n = 0;
	for (const char *line = strtok_r(arena_strdup(a, text), "\r\n", &rest);
	     line != NULL; line = strtok_r(NULL, "\r\n", &rest)) {
		if (names_parent(line))
			return err_set(err, ERR_FAILED,
			    "it is a snapshot that needs a backing file; "
			    "delete the VM's snapshots in VMware first");
		if (!take_word(&line, "RW") && !take_word(&line, "RDONLY") &&
		    !take_word(&line, "NOACCESS"))
			continue;
		if (v->n == VMDK_EXTENTS)
			return err_set(err, ERR_FAILED,
			    "it has more than %d extents", VMDK_EXTENTS);
		if (read_extent(&v->extents[v->n++], a, line, err) != 0)
			return -1;
	}
	return v->n > 0 ? 0 : err_set(err, ERR_FAILED, "it lists no extent");
}

/* qemu takes extents of either kind, whatever the createType. */
void
vmdk_put(struct buf *out, const struct vmdk *v, const char *prefix)
{
	buf_puts(out,
	    "# Disk DescriptorFile\nversion=1\nCID=fffffffe\n"
	    "parentCID=ffffffff\ncreateType=\"twoGbMaxExtentFlat\"\n");
	for (size_t i = 0; i < v->n; i++) {
		const struct vmdk_extent *e = &v->extents[i];

		buf_printf(out, "RW %" PRId64 " %s \"%s%zu\"", e->sectors,
		    e->sparse ? "SPARSE" : "FLAT", prefix, i);
		if (!e->sparse)
			buf_printf(out, " %" PRId64, e->offset);
		buf_puts(out, "\n");
	}
}
