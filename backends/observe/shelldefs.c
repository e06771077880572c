/* The files of the VMs that the host could start, without an agent: a function
 * of the remote script prints them when one of them looks different from the
 * last time. A file that changes while it is printed makes the lengths disagree;
 * then nothing is taken, and it is asked again. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/observe/shellobs.h"
#include "backends/os/scan.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/model/unread.h"
#include "core/xen/defread.h"

enum {
	DEFS_MS = 10000,       /* two small processes over there */
	DEFS_HOLD_MS = 60000,  /* after a failure */
};

/* The words of "DIR DIR" as arguments; they are the configuration's own. */
char *
shelldefs_command(struct shellobs *o)
{
	const char *dirs = o->host->definitions != NULL ?
	    o->host->definitions : CONF_DEFINITIONS;
	const char *argv[3 + 16] = { "defs", o->defs.sum };
	char *words = x_strdup(dirs), *rest = words, *dir;
	struct buf b;
	size_t n = 2;

	if (o->base.terms.brief && o->defs.files == NULL)
		argv[1] = "once";
	while (n < sizeof argv / sizeof argv[0] - 1 &&
	    (dir = strtok_r(rest, " ", &rest)) != NULL)
		argv[n++] = dir;
	buf_init(&b, QUOTE_MAX);
	quote_argv(&b, argv);
	x_free(words);
	return b.p;
}

bool
shelldefs_due(const struct shellobs *o)
{
	/* The first ones come after xenstore's facts, unless those take long. */
	if (o->defs.due.ns == 0 && !shellobs_overdue(o))
		return facts_next(o->facts, o->now).kind == FACTS_NOTHING;
	return mono_reached(o->defs.due, o->now);
}

static bool
starts(const char *line, size_t len, const char *with)
{
	return len >= strlen(with) && memcmp(line, with, strlen(with)) == 0;
}

static void
note(struct buf *b, const char *path, size_t n, const char *why)
{
	if (b->len < OBS_TEXT_MAX)
		buf_printf(b, "%s%.*s: %s", b->len != 0 ? "; " : "", (int)n,
		    path, why);
}

/* A number and the blank after it. */
static bool
take_number(const char **p, size_t *n, int64_t *v)
{
	size_t len = 0;

	*v = 0;
	while (len < *n && (*p)[len] >= '0' && (*p)[len] <= '9' &&
	    *v < INT64_MAX / 100)
		*v = *v * 10 + ((*p)[len++] - '0');
	if (len == 0 || len == *n || (*p)[len] != ' ')
		return false;
	*p += len + 1;
	*n -= len + 1;
	return true;
}

/* "file SIZE MTIME PATH"; its text is not known yet. */
static bool
take_file(struct arena *a, const char *p, size_t n, struct def_file *f)
{
	int64_t size;

	if (!take_number(&p, &n, &size) || size > DEFS_FILE_MAX ||
	    !take_number(&p, &n, &f->mtime_s) || n == 0 || *p != '/')
		return false;
	f->len = (size_t)size;
	f->path = arena_strndup(a, p, n);
	return true;
}

/* What stands before the empty line. False: it makes no sense. */
static bool
take_heads(struct arena *a, const char **p, size_t *n, struct def_file *files,
    size_t *nfiles, struct buf *why, struct buf *unread)
{
	const char *line;
	size_t len;

	while (scan_line(p, n, &line, &len)) {
		if (len == 0)
			return true;
		if (starts(line, len, "denied "))
			note(why, line + 7, len - 7, "Permission denied");
		else if (starts(line, len, "missing "))
			note(why, line + 8, len - 8, "No such file or directory");
		else if (starts(line, len, UNREAD_FACT "\t"))
			buf_printf(unread, "%.*s\n", (int)len, line);
		else if (starts(line, len, "large "))
			note(why, line + 6, len - 6,
			    "too large for a definition");
		else if (!starts(line, len, "file ") ||
		    *nfiles == DEFS_FILES_MAX ||
		    !take_file(a, line + 5, len - 5, &files[(*nfiles)++]))
			return false;
	}
	return false;
}

/* The texts; they are all of the rest. */
static bool
take_texts(const char *p, size_t n, struct def_file *files, size_t nfiles)
{
	for (size_t i = 0; i < nfiles; i++) {
		if (files[i].len > n)
			return false;
		files[i].text = p;
		p += files[i].len;
		n -= files[i].len;
	}
	return n == 0;
}

static char *
disk_paths(const struct def_file *files, size_t n, bool stays)
{
	struct arena a = { NULL };
	struct buf paths, xl = BUF_INIT(HOSTSETUP_MAX / 8);
	struct def d;

	buf_init(&paths, HOSTSETUP_MAX / 4);
	for (size_t i = 0; i < n; i++) {
		arena_reset(&a);
		if (!def_read(&d, &a, files[i].text, files[i].len))
			continue;
		d.path = files[i].path;
		hostsetup_add_def(&paths, &d);
		if (stays)
			hostsetup_add_acceptance(&xl, &d);
	}
	if (xl.len > 0) /* last, so that they crowd out no disk */
		buf_puts(&paths, xl.p);
	buf_free(&xl);
	arena_free(&a);
	return paths.p;
}

static bool
take(struct shellobs *o, const char *p, size_t n)
{
	struct def_file *files = x_calloc(DEFS_FILES_MAX + 1, sizeof *files);
	struct shell_defs *d = &o->defs;
	struct arena a = { NULL };
	size_t nfiles = 0;
	struct buf why, unread = BUF_INIT(HOSTSETUP_MAX / 16);
	bool good;

	p = memcpy(arena_alloc(&a, n + 1), p, n);
	buf_init(&why, 64 * 1024);
	good = take_heads(&a, &p, &n, files, &nfiles, &why, &unread) &&
	    take_texts(p, n, files, nfiles);
	if (good) {
		arena_free(&d->mem);
		d->mem = a;
		d->files = arena_array(&d->mem, nfiles + 1, sizeof *files);
		memcpy(d->files, files, nfiles * sizeof *files);
		d->nfiles = nfiles;
		d->note = arena_strdup(&d->mem, why.len != 0 ? why.p : NULL);
		d->unread = arena_strdup(&d->mem, unread.p);
		x_free(d->paths);
		d->paths = disk_paths(files, nfiles, !o->base.terms.brief);
		d->changed = true;
	} else {
		arena_free(&a);
	}
	buf_free(&unread);
	buf_free(&why);
	x_free(files);
	return good;
}

static void
fail(struct shellobs *o, const char *why)
{
	char *text = x_asprintf("definitions cannot be read there: %s", why);

	shellobs_trouble(o, TROUBLE_DEFS, text);
	x_free(text);
	o->defs.due = mono_add_ms(o->now, DEFS_HOLD_MS);
}

void
shelldefs_answer(struct shellobs *o, const struct shell_answer *a)
{
	const char *p = a->out, *line;
	size_t n = a->n, len;

	o->defs.due = mono_add_ms(o->now, DEFS_MS);
	if (!scan_line(&p, &n, &line, &len) || !starts(line, len, "sum ") ||
	    len - 4 >= sizeof o->defs.sum) {
		fail(o, a->said[0] != '\0' ? a->said : "stat or cksum fails");
		return;
	}
	shellobs_trouble(o, TROUBLE_DEFS, NULL);
	o->defs.wants_setup = true;
	if (len - 4 == strlen(o->defs.sum) &&
	    memcmp(line + 4, o->defs.sum, len - 4) == 0)
		return;
	o->defs.sum[0] = '\0';
	if (a->cut || !take(o, p, n))
		return; /* asked again from the beginning */
	memcpy(o->defs.sum, line + 4, len - 4);
	o->defs.sum[len - 4] = '\0';
}

char *
shelldefs_setup_command(struct shellobs *o)
{
	struct arena a = { NULL };
	struct buf paths, line;
	char *rest, *path;

	buf_init(&paths, HOSTSETUP_MAX / 2);
	buf_init(&line, 4 * HOSTSETUP_MAX);
	buf_puts(&paths, o->defs.paths != NULL ? o->defs.paths : "");
	for (size_t i = 0; i < o->list.n; i++) {
		struct obs_dom d = o->list.doms[i];

		facts_fill(o->facts, &d, &a);
		hostsetup_add_paths(&paths, d.disks, d.ndisks);
	}
	buf_puts(&line, "setup");
	rest = paths.p;
	while (paths.len > 0 && (path = strtok_r(rest, "\n", &rest)) != NULL) {
		buf_puts(&line, " ");
		quote_argv(&line, (const char *const[]){ path, NULL });
	}
	buf_free(&paths);
	arena_free(&a);
	return line.p;
}

static void
report(struct shellobs *o)
{
	struct shell_defs *d = &o->defs;
	size_t n = d->nfiles;

	d->changed = false;
	if (d->setup != NULL)
		d->files[n++] = (struct def_file){ HOSTSETUP_PATH, d->setup,
			strlen(d->setup), -1 };
	o->cb.defs(o->arg, d->files, n, d->note);
}

void
shelldefs_observed(struct shellobs *o)
{
	if (o->defs.stage != DEFS_HELD)
		return;
	o->defs.stage = DEFS_REPORTED;
	report(o);
}

/* After a failure the last set-up stays in force. */
void
shelldefs_setup_answer(struct shellobs *o, const struct shell_answer *a)
{
	struct shell_defs *d = &o->defs;

	if (a->status == 0 && !a->cut && starts(a->out, a->n, "setup\n")) {
		char *text = x_asprintf("%s%.*s", d->unread != NULL ? d->unread : "",
		    (int)(a->n - 6), a->out + 6);

		d->changed |= x_replace(&d->setup, text) != 0;
		x_free(text);
	}
	if (!d->changed || d->files == NULL || o->cb.defs == NULL)
		return;
	if (d->stage == DEFS_REPORTED) {
		report(o);
	} else {
		d->stage = DEFS_HELD;
		o->list_again = true;
	}
}

void
shelldefs_free(struct shellobs *o)
{
	arena_free(&o->defs.mem);
	x_free(o->defs.paths);
	x_free(o->defs.setup);
}
