/* See deffiles.h. A directory is read every few seconds, and its files only
 * when one of them looks different. What cannot be read is said in the note
 * and tried again with everything else. */
#include "backends/agent/deffiles.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/agent/bootlinks.h"
#include "backends/agent/setupfacts.h"
#include "backends/wire/wire.h"
#include "core/base/arena.h"
#include "core/base/mem.h"
#include "core/model/unread.h"
#include "core/xen/defname.h"
#include "core/base/str.h"
#include "core/xen/defread.h"
#include "core/xen/defs.h"

struct seen {
	char *path;
	struct stat st;
	int error;     /* of stat, or opendir */
};

struct deffiles {
	char *dirs;
	bool blank;
	const struct caller *caller; /* borrowed; or NULL */
	bool looked;
	struct seen *v; /* as of the last look, in order */
	size_t n, cap;
	struct mono due;
	const struct obs *obs; /* NULL: no set-up is sent */
	struct buf paths;      /* of the disks in the files */
	const char *health;    /* borrowed; or NULL */
	char *setup;           /* as last sent */
	struct sharegate gate;
	struct buf unread;     /* facts, as of the last look */
	struct buf for_xl;     /* questions about the files */
	char *questions;       /* the others, as of the last set-up */
	bool awaits_answers;
};

struct deffiles *
deffiles_new(const char *dirs)
{
	struct deffiles *d = x_calloc(1, sizeof *d);

	d->dirs = x_strdup(dirs);
	d->due = MONO_ZERO;
	buf_init(&d->paths, HOSTSETUP_MAX / 4);
	buf_init(&d->unread, HOSTSETUP_MAX / 16);
	buf_init(&d->for_xl, HOSTSETUP_MAX / 8);
	return d;
}

static void
forget(struct seen *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		x_free(v[i].path);
	x_free(v);
}

void
deffiles_free(struct deffiles *d)
{
	if (d == NULL)
		return;
	forget(d->v, d->n);
	x_free(d->dirs);
	x_free(d->setup);
	buf_free(&d->paths);
	buf_free(&d->unread);
	buf_free(&d->for_xl);
	x_free(d->questions);
	sharegate_free(&d->gate);
	x_free(d);
}

void
deffiles_blank(struct deffiles *d)
{
	d->blank = true;
}

void
deffiles_for_caller(struct deffiles *d, const struct caller *caller)
{
	d->caller = caller;
}

void
deffiles_with_setup(struct deffiles *d, const struct obs *o)
{
	d->obs = o;
}

void
deffiles_with_health(struct deffiles *d, const char *facts)
{
	d->health = facts;
	d->awaits_answers = false;
	sharegate_update(&d->gate, facts);
	d->due = MONO_ZERO;
}

bool
deffiles_awaits_answers(const struct deffiles *d)
{
	return d->awaits_answers;
}

char *
deffiles_questions(const struct deffiles *d)
{
	return x_asprintf("%s%s", d->questions != NULL ? d->questions : "",
	    d->for_xl.len > 0 ? d->for_xl.p : "");
}

struct mono
deffiles_due(const struct deffiles *d)
{
	return d->due;
}

/* --- Looking -------------------------------------------------------------- */

static struct seen *
add(struct deffiles *d, char *path, int error)
{
	d->v = x_grow(d->v, d->n, &d->cap, sizeof *d->v);
	d->v[d->n] = (struct seen){ .path = path, .error = error };
	return &d->v[d->n++];
}

static void
look_at(struct deffiles *d, const char *dir, const char *name)
{
	char *path = x_asprintf("%s/%s", dir, name);
	struct stat st;

	if (sharegate_blocks(&d->gate, path, &d->unread)) {
		x_free(path);
	} else if (stat(path, &st) != 0) {
		if (errno == ENOENT) /* a link to nowhere */
			x_free(path);
		else
			add(d, path, errno);
	} else if (S_ISREG(st.st_mode) &&
	    (defname_is_cfg(name) || st.st_size <= DEFS_FILE_MAX)) {
		add(d, path, 0)->st = st;
	} else {
		x_free(path);
	}
}

static void
look_in(struct deffiles *d, const char *dir)
{
	DIR *dp = opendir(dir);
	size_t before = d->n;
	struct dirent *e;

	if (dp == NULL) {
		int error = errno;

		add(d, x_strdup(dir), error);
		if (error == ENOENT)
			sharegate_explain_empty(&d->gate, dir, &d->unread);
		else if (error != ENOTDIR)
			buf_printf(&d->unread, UNREAD_FACT "\t%s\t%s\n", dir,
			    strerror(error));
		return;
	}
	while (d->n < DEFS_FILES_MAX && (e = readdir(dp)) != NULL)
		if (defname_is_candidate(e->d_name))
			look_at(d, dir, e->d_name);
	closedir(dp);
	if (d->n == before)
		sharegate_explain_empty(&d->gate, dir, &d->unread);
}

static int
by_path(const void *a, const void *b)
{
	return strcmp(((const struct seen *)a)->path,
	    ((const struct seen *)b)->path);
}

static bool
same(const struct seen *a, const struct seen *b)
{
	return strcmp(a->path, b->path) == 0 && a->error == b->error &&
	    a->st.st_ino == b->st.st_ino && a->st.st_dev == b->st.st_dev &&
	    a->st.st_size == b->st.st_size &&
	    a->st.st_mtim.tv_sec == b->st.st_mtim.tv_sec &&
	    a->st.st_mtim.tv_nsec == b->st.st_mtim.tv_nsec &&
	    a->st.st_mode == b->st.st_mode;
}

/* One in each line, with those that autostart entries lead to; to be freed. */
static char *
list_dirs(struct deffiles *d)
{
	struct buf dirs = BUF_INIT(BUF_UNLIMITED);
	char folder[PATH_MAX], *words = x_strdup(d->dirs), *rest = words, *dir;

	buf_puts(&dirs, "\n");
	while ((dir = strtok_r(rest, " ", &rest)) != NULL)
		if (!sharegate_blocks(&d->gate, dir, &d->unread))
			buf_printf(&dirs, "%s\n", dir);
	x_free(words);
	setupfacts_folder(folder, "", "XENDOMAINS_AUTO", "/etc/xen/auto");
	if (folder[0] != '\0' && !sharegate_blocks(&d->gate, folder, &d->unread))
		bootlinks_add_dirs(&dirs, &d->unread, &d->gate, folder);
	return dirs.p;
}

/* Whether anything differs from the last time. */
static bool
look(struct deffiles *d)
{
	struct deffiles was = *d;
	char *dirs = list_dirs(d), *rest = dirs, *dir;
	bool changed = !d->looked;

	d->looked = true;
	d->v = NULL;
	d->n = d->cap = 0;
	while ((dir = strtok_r(rest, "\n", &rest)) != NULL)
		look_in(d, dir);
	x_free(dirs);
	if (d->n > 1)
		qsort(d->v, d->n, sizeof *d->v, by_path);
	changed |= d->n != was.n;
	for (size_t i = 0; !changed && i < d->n; i++)
		changed = !same(&d->v[i], &was.v[i]);
	forget(was.v, was.n);
	return changed;
}

/* --- Reading -------------------------------------------------------------- */

/* Whether the text may go to the caller. Other programs have *.cfg files too, and
 * the caller chooses the name of a link, so only the content counts. In Xen's
 * folder, a guest's file may have errors. */
static bool
may_show(const char *text, size_t len, enum caller_right right)
{
	struct arena a = { NULL };
	struct def def;
	bool is_guest;

	if (right == CALLER_MAY_READ)
		return true;
	is_guest = def_read(&def, &a, text, len) && (right == CALLER_IN_XEN ||
	    (def.error == NULL && (def.mem_kb > 0 || def.ndisks > 0)));
	arena_free(&a);
	return is_guest;
}

/* 0, or an errno; EFBIG: it is too large for a definition. */
static int
read_file(const struct deffiles *d, struct arena *a, const char *path,
    struct def_file *f, enum caller_right *right)
{
	char text[DEFS_FILE_MAX + 1];
	int fd = caller_open(d->caller, path, right);
	struct stat st;
	size_t n = 0;
	ssize_t got = 0;

	if (fd < 0)
		return errno;
	if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode)) {
		close(fd);
		return EINVAL;
	}
	while (n < sizeof text &&
	    (got = read(fd, text + n, sizeof text - n)) > 0)
		n += (size_t)got;
	close(fd);
	if (got < 0)
		return errno;
	if (n > DEFS_FILE_MAX)
		return EFBIG;
	if (!may_show(text, n, *right))
		return EACCES;
	f->path = path;
	f->text = arena_strndup(a, text, n);
	f->len = n;
	f->mtime_s = st.st_mtim.tv_sec;
	return 0;
}

static void
blank_out(struct arena *a, struct def_file *f)
{
	struct buf text = BUF_INIT(4 * DEFS_FILE_MAX);

	if (def_redact(&text, f->text, f->len) != 0)
		buf_clear(&text);
	f->text = arena_strndup(a, text.len != 0 ? text.p : "", text.len);
	f->len = text.len;
	buf_free(&text);
}

static void
note(struct buf *b, const char *path, int error)
{
	/* The sentence is cut where a screen would cut it. */
	if (b->len < OBS_TEXT_MAX)
		buf_printf(b, "%s%s: %s", b->len != 0 ? "; " : "", path,
		    error == EFBIG ? "too large for a definition" :
		    strerror(error));
}

static void
put_questions(struct buf *out, const char *lines, const char *prefix)
{
	for (; lines != NULL && *lines != '\0'; lines = str_next_line(lines)) {
		const char *rest = str_after(lines, prefix);

		if (rest != NULL && rest[0] == '!')
			buf_printf(out, "%.*s\n", (int)strcspn(rest, "\n"), rest);
	}
}

/* Those of the files and of the replicas' records. */
static void
note_questions(struct deffiles *d)
{
	struct buf lines = BUF_INIT(HOSTSETUP_MAX / 16);

	put_questions(&lines, d->paths.len > 0 ? d->paths.p : NULL, "");
	put_questions(&lines, d->setup, "copy\tneed\t");
	if (x_replace(&d->questions, lines.len > 0 ? lines.p : "") != 0 &&
	    lines.len > 0 && d->health != NULL)
		d->awaits_answers = true;
	buf_free(&lines);
}

/* Returns whether it changed. */
static bool
read_setup(struct deffiles *d)
{
	struct buf paths, text;
	bool changed;

	if (d->obs == NULL)
		return false;
	buf_init(&paths, HOSTSETUP_MAX / 2);
	buf_init(&text, HOSTSETUP_MAX);
	buf_puts(&paths, d->paths.len > 0 ? d->paths.p : "");
	for (size_t i = 0; i < d->obs->ndoms; i++)
		hostsetup_add_paths(&paths, d->obs->doms[i].disks,
		    d->obs->doms[i].ndisks);
	buf_puts(&text, d->health != NULL ? d->health : "");
	buf_puts(&text, d->unread.len > 0 ? d->unread.p : "");
	setupfacts_put(&text, &d->gate, "", paths.len > 0 ? paths.p : "");
	changed = x_replace(&d->setup, text.len > 0 ? text.p : "") != 0;
	note_questions(d);
	buf_free(&paths);
	buf_free(&text);
	return changed;
}

/* Notes its disks. False: it must not leave the host, as it is no guest's. */
static bool
take_guest(struct deffiles *d, struct arena *a, const struct def_file *f)
{
	struct def def;

	if (!def_read(&def, a, f->text, f->len))
		return defname_is_cfg(f->path);
	hostsetup_add_def(&d->paths, &def);
	def.path = f->path;
	/* xl would open the path again, as root, and quote from it. */
	if (d->caller == NULL && !d->blank)
		hostsetup_add_acceptance(&d->for_xl, &def);
	return defname_is_guest(f->path, &def);
}

static void
put_all(struct deffiles *d, struct buf *out)
{
	struct def_file *files = x_calloc(d->n + 1, sizeof *files);
	struct arena a = { NULL };
	size_t n = 0, bytes = 0;
	struct buf why = BUF_INIT(16 * 1024);

	buf_clear(&d->paths);
	buf_clear(&d->for_xl);
	for (size_t i = 0; i < d->n; i++) {
		const struct seen *s = &d->v[i];
		enum caller_right right = CALLER_ELSEWHERE;
		int error = s->error;

		if (error == 0)
			error = bytes + (size_t)s->st.st_size > DEFS_BYTES_MAX ?
			    EFBIG : read_file(d, &a, s->path, &files[n], &right);
		/* Without the limit, it would be skipped as no guest's. */
		if (error == EACCES && s->error == 0 && d->caller != NULL &&
		    !defname_is_cfg(s->path))
			continue;
		if (error != 0) {
			note(&why, s->path, error);
			continue;
		}
		if (!take_guest(d, &a, &files[n]))
			continue;
		if (d->blank || right != CALLER_MAY_READ)
			blank_out(&a, &files[n]);
		bytes += files[n++].len;
	}
	read_setup(d);
	if (d->setup != NULL)
		files[n++] = (struct def_file){ HOSTSETUP_PATH, d->setup,
			strlen(d->setup), -1 };
	if (d->awaits_answers ||
	    wire_put_defs(out, files, n, why.len != 0 ? why.p : NULL) != 0)
		d->looked = false; /* no answers or no room: another time */
	buf_free(&why);
	arena_free(&a);
	x_free(files);
}

bool
deffiles_look(struct deffiles *d, struct buf *out, struct mono now)
{
	bool changed;

	buf_clear(&d->unread);
	changed = look(d) || read_setup(d);
	if (changed)
		put_all(d, out);
	/* A share is safe only just after a health poll has had its answer. */
	d->due = d->gate.was_used || d->awaits_answers ? MONO_NEVER :
	    mono_add_ms(now, DEFFILES_EVERY_MS);
	return changed;
}
