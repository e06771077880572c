/* Follows OVF and VMDK descriptors, within the limits of bundle_find. */
#include "backends/source/companions.h"

#include <string.h>

#include "backends/source/ovf.h"
#include "backends/source/sniff.h"
#include "backends/source/vmdk.h"
#include "backends/step/files.h"

enum { DESCRIPTOR_MAX = 16 << 20 };

static bool
add(struct bundle *b, const char *name)
{
	struct bundle_file file;

	if (b->n == BUNDLE_MEMBERS ||
	    bundle_find(&file, b, &b->members[0], name, NULL) != 0)
		return false;
	for (size_t i = 0; i < b->n; i++)
		if (strcmp(b->members[i].path, file.path) == 0)
			return true;
	b->members[b->n++] = file;
	return true;
}

static void
add_extents(struct bundle *b, const struct buf *text)
{
	struct vmdk v;

	if (vmdk_read(&v, &b->run->mem, text->p, NULL) == 0)
		for (size_t i = 0; i < v.n; i++)
			add(b, v.extents[i].file);
}

static void
add_package(struct bundle *b, const char *path, const struct buf *text)
{
	const char *slash = strrchr(path, '/');
	char *stem =
	    arena_strdup(&b->run->mem, slash != NULL ? slash + 1 : path);
	char *dot = strrchr(stem, '.');
	struct sourceinfo info = { .kind = SOURCE_UNKNOWN };
	struct err ignored;
	struct ovf o;

	if (ovf_read(&o, &info, &b->run->mem, text->p, text->len, &ignored) !=
	    0)
		return;
	if (dot != NULL)
		*dot = '\0';
	add(b, taskrun_text(b->run, "%s.mf", stem));
	for (const struct ovf_disk *d = o.disks; d < o.disks + o.ndisks; d++) {
		unsigned chunk = 0;

		if (d->file == NULL)
			continue;
		if (!d->chunked)
			add(b, d->file);
		while (d->chunked &&
		    add(b, taskrun_text(b->run, "%s.%09u", d->file, chunk)))
			chunk++;
	}
}

static void
follow(struct bundle *b, const char *path)
{
	struct sniff format;
	struct buf text = BUF_INIT(DESCRIPTOR_MAX);

	if (sniff_file(&format, path, NULL) != 0 ||
	    (format.kind != SNIFF_OVF && format.kind != SNIFF_DESCRIPTOR))
		return;
	if (files_read(&text, path, NULL) == 0 && text.len > 0) {
		if (format.kind == SNIFF_OVF)
			add_package(b, path, &text);
		else
			add_extents(b, &text);
	}
	buf_free(&text);
}

const struct bundle *
companions_list(struct taskrun *t, const char *path)
{
	struct bundle *b = arena_alloc(&t->mem, sizeof *b);

	b->run = t;
	b->members[b->n++] = (struct bundle_file){ path, path, false };
	for (size_t i = 0; i < b->n; i++)
		follow(b, b->members[i].path);
	return b;
}
