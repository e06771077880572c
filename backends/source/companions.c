/* Follows .vmx files, OVF and VMDK descriptors, within the limits of
 * bundle_find. */
#include "backends/source/companions.h"

#include <dirent.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/source/ovf.h"
#include "backends/source/sniff.h"
#include "backends/source/vmdk.h"
#include "backends/source/vmx.h"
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
add_layer(struct bundle *b, const char *path, const struct sniff *format)
{
	struct vmdk v;

	if (vmdk_load(&v, &b->run->mem, path, format, NULL) != 0)
		return;
	for (size_t i = 0; i < v.n; i++)
		if (v.extents[i].file != NULL)
			add(b, v.extents[i].file);
	add(b, vmdk_file_name(v.parent));
}

static void
add_disks(struct bundle *b, const char *path)
{
	struct sourceinfo info = { .kind = SOURCE_UNKNOWN };
	struct vmx v;

	if (vmx_load(&v, &info, &b->run->mem, path, NULL) == 0)
		for (size_t i = 0; i < v.ndisks; i++)
			add(b, v.disks[i]);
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

	if (sniff_file(&format, path, NULL) != 0)
		return;
	if (vmx_is_file(path, &format))
		add_disks(b, path);
	else if (vmdk_is_format(&format))
		add_layer(b, path, &format);
	else if (format.kind == SNIFF_OVF &&
	    files_read(&text, path, NULL) == 0 && text.len > 0)
		add_package(b, path, &text);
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

const char *
companions_main_file(struct taskrun *t, const char *source, struct err *err)
{
	const char *found = NULL;
	DIR *d = opendir(source);
	size_t n = 0;

	if (d == NULL)
		return source;
	for (const struct dirent *e; (e = readdir(d)) != NULL;) {
		const char *path = taskrun_text(t, "%s/%s", source, e->d_name);
		struct stat st;

		if (e->d_name[0] != '.' && vmx_is_name(e->d_name) &&
		    lstat(path, &st) == 0 && S_ISREG(st.st_mode)) {
			found = path;
			n++;
		}
	}
	closedir(d);
	if (n == 1)
		return found;
	err_set(err, ERR_FAILED,
	    "cannot read %.300s: it is a directory with %s .vmx file; name the "
	    "file to import",
	    source, n == 0 ? "no" : "more than one");
	return NULL;
}
