/* Resolves the file names in descriptors. A descriptor on its own lies among
 * the operator's files, so it may name only a neighbour that is called like a
 * disk and is no link. Otherwise it could copy a private key into a guest. */
#include "backends/source/bundle.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/step/files.h"
#include "core/base/str.h"

static bool
is_neighbour(const char *name)
{
	static const char *const patterns[] = { "*.vmdk*", "*.VMDK", "*.vhd*",
		"*.vdi*", "*.qcow*", "*.img*", "*.raw*", "*.mf",
		/* oVirt's UUIDs */
		"[0-9a-f]???????"
		"-????"
		"-????"
		"-????"
		"-????????????" };

	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
		if (fnmatch(patterns[i], name, FNM_PATHNAME | FNM_PERIOD) == 0)
			return true;
	return false;
}

static const char *
beside(struct taskrun *t, const char *file, const char *name)
{
	const char *slash = strrchr(file, '/');

	return taskrun_text(t, "%.*s%s",
	    slash != NULL ? (int)(slash + 1 - file) : 0, file, name);
}

static int
find_member(struct bundle_file *out, const struct bundle *b, const char *name,
    struct err *err)
{
	for (size_t i = 0; i < b->n; i++) {
		if (strcmp(b->members[i].name, name) == 0) {
			*out = b->members[i];
			return 0;
		}
	}
	return err_set(err, ERR_FAILED,
	    "it refers to %.200s, which is not a file in the archive", name);
}

int
bundle_find(struct bundle_file *out, const struct bundle *b,
    const struct bundle_file *from, const char *name, struct err *err)
{
	struct stat st;

	name += strncmp(name, "./", 2) == 0 ? 2 : 0;
	*out =
	    (struct bundle_file){ beside(b->run, from->name, name), "", false };
	if (b->archive)
		return find_member(out, b, out->name, err);
	if (!is_neighbour(name))
		return err_set(err, ERR_REFUSED,
		    "it refers to %.200s, which is not a disk image in the "
		    "same directory",
		    name);
	out->path = out->name;
	if (lstat(out->path, &st) != 0)
		return files_fail("read", out->path, err);
	if (!S_ISREG(st.st_mode))
		return err_set(err, ERR_REFUSED,
		    "it refers to %.200s, which is a link or a special file",
		    name);
	if (b->stamps != NULL)
		bundle_stamp(b->stamps, out->path);
	return 0;
}

void
bundle_stamp(struct buf *stamps, const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0 || !S_ISREG(st.st_mode))
		buf_puts(stamps, "unknown\n");
	else
		buf_printf(stamps, "%llu %lld %lld.%ld %lld.%ld\t%s\n",
		    (unsigned long long)st.st_ino, (long long)st.st_size,
		    (long long)st.st_mtim.tv_sec, st.st_mtim.tv_nsec,
		    (long long)st.st_ctim.tv_sec, st.st_ctim.tv_nsec, path);
}

bool
bundle_is_unchanged(struct taskrun *t, const char *stamps)
{
	struct buf now;
	bool same;

	buf_init(&now, strlen(stamps));
	for (const char *s = stamps; (s = strchr(s, '\t')) != NULL; s++)
		bundle_stamp(&now,
		    arena_strndup(&t->mem, s + 1, strcspn(s + 1, "\n")));
	same = now.len > 0 && strcmp(now.p, stamps) == 0 &&
	    strstr(stamps, "unknown\n") == NULL;
	buf_free(&now);
	return same;
}

/* A network mount may renumber its inodes, and chmod changes only the ctime. */
int
bundle_check_unwritten(struct taskrun *t, const char *stamps, struct err *err)
{
	for (const char *s = stamps; strchr(s, '\n') != NULL;
	     s = str_next_line(s)) {
		const char *path =
		    strchr(arena_strndup(&t->mem, s, strcspn(s, "\n")), '\t');
		long long size, seconds;
		struct stat st;
		long ns;

		if (path == NULL ||
		    sscanf(s, "%*s %lld %lld.%ld", &size, &seconds, &ns) != 3)
			continue;
		if (stat(++path, &st) != 0)
			return files_fail("read", path, err);
		if (st.st_size != size || st.st_mtim.tv_sec != seconds ||
		    st.st_mtim.tv_nsec != ns)
			return err_set(err, ERR_FAILED,
			    "%.150s changed during the copy; stop the VM or "
			    "program that writes to it, and try again",
			    str_base_name(path));
	}
	return 0;
}
