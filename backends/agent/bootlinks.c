/* Reads the links and copies among the autostart entries of xendomains.
 * backends/observe/hostsetup.sh is the agentless twin. */
#include "backends/agent/bootlinks.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/xen/defs.h"

struct target {
	char dir[PATH_MAX], name[PATH_MAX];
};

/* The enabled ones come first; returns their number. */
static size_t
list_entries(glob_t *out, const char *root, const char *folder)
{
	char *on = x_asprintf("%s%s/*", root, folder);
	char *off = x_asprintf("%s%s.disabled/*", root, folder);
	size_t enabled;

	glob(on, 0, NULL, out);
	enabled = out->gl_pathc;
	glob(off, GLOB_APPEND, NULL, out);
	x_free(on);
	x_free(off);
	return enabled;
}

/* Only once, and the file need not exist. */
static bool
follow(struct target *t, const char *entry)
{
	char to[PATH_MAX], *dir;
	ssize_t n = readlink(entry, to, sizeof to - 1);
	bool found;

	if (n <= 0)
		return false;
	to[n] = '\0';
	dir = x_asprintf("%.*s%.*s",
	    to[0] == '/' ? 0 : (int)(str_base_name(entry) - entry), entry,
	    (int)(str_base_name(to) - to), to);
	found = realpath(dir, t->dir) != NULL;
	snprintf(t->name, sizeof t->name, "%s", str_base_name(to));
	x_free(dir);
	return found;
}

static bool
sum_copy(char sum[CKSUM_TEXT], const char *path)
{
	char text[DEFS_FILE_MAX + 1];
	struct stat st;
	FILE *f;

	if (lstat(path, &st) != 0 || !S_ISREG(st.st_mode) ||
	    (f = fopen(path, "re")) == NULL)
		return false;
	cksum_text(sum, text, fread(text, 1, sizeof text, f));
	fclose(f);
	return true;
}

void
bootlinks_put(struct buf *out, struct sharegate *gate, const char *root,
    const char *folder)
{
	glob_t all = { 0 };
	size_t enabled = list_entries(&all, root, folder);
	char sum[CKSUM_TEXT];
	struct target t;

	for (size_t i = 0; i < all.gl_pathc; i++)
		if (!sharegate_blocks(gate, all.gl_pathv[i], NULL) &&
		    follow(&t, all.gl_pathv[i]))
			buf_printf(out, "boot-link\t%s\t%s/%s\n",
			    all.gl_pathv[i] + strlen(root), t.dir, t.name);
	for (size_t i = 0; i < enabled; i++)
		if (sum_copy(sum, all.gl_pathv[i]))
			buf_printf(out, "boot-copy\t%s\t%s\n",
			    all.gl_pathv[i] + strlen(root), sum);
	globfree(&all);
}

static bool
is_among(const char *real, const char *lines)
{
	char dir[PATH_MAX], resolved[PATH_MAX];

	for (; lines != NULL && *lines != '\0'; lines = str_next_line(lines)) {
		snprintf(dir, sizeof dir, "%.*s", (int)strcspn(lines, "\n"),
		    lines);
		if (str_same(realpath(dir, resolved), real))
			return true;
	}
	return false;
}

void
bootlinks_add_dirs(struct buf *dirs, struct buf *unread, struct sharegate *gate,
    const char *folder)
{
	char *never = x_asprintf("/\n%s\n%s.disabled", folder, folder);
	glob_t all = { 0 };
	struct target t;

	list_entries(&all, "", folder);
	for (size_t i = 0; i < all.gl_pathc; i++)
		if (!sharegate_blocks(gate, all.gl_pathv[i], unread) &&
		    follow(&t, all.gl_pathv[i]) && !is_among(t.dir, dirs->p) &&
		    !is_among(t.dir, never))
			buf_printf(dirs, "%s\n", t.dir);
	globfree(&all);
	x_free(never);
}
