/* Parses and searches a host's set-up facts. The text is untrusted. */
#include "core/xen/hostsetup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/bisect.h"
#include "core/base/utf8.h"
#include "core/xen/diskspec.h"
#include "core/xen/needs.h"

static int
compare(const struct setup_fact *f, const char *kind, const char *key)
{
	int order = strcmp(f->kind, kind);

	return order != 0 || key == NULL ? order : strcmp(f->key, key);
}

static int
by_fields(const void *x, const void *y)
{
	const struct setup_fact *a = x, *b = y;
	int order = compare(a, b->kind, b->key);

	return order != 0 ? order : strcmp(a->value, b->value);
}

static const char *
take_field(struct arena *a, const char **s)
{
	char clean[DISK_PATH_MAX];
	size_t n = strcspn(*s, "\t\n");

	utf8_clean(clean, sizeof clean, *s, n);
	*s += n + ((*s)[n] == '\t');
	return arena_strdup(a, clean);
}

static bool
begins_kind(const struct hostsetup *s, size_t i)
{
	return i == 0 || strcmp(s->v[i - 1].kind, s->v[i].kind) != 0;
}

static void
index_kinds(struct hostsetup *s, struct arena *a)
{
	size_t n = 0;

	for (size_t i = 0; i < s->n; i++)
		n += begins_kind(s, i);
	s->kinds = arena_array(a, n + 1, sizeof *s->kinds);
	for (size_t i = 0; i < s->n; i++) {
		if (begins_kind(s, i))
			s->kinds[s->nkinds++] =
			    (struct setup_kind){ arena_strdup(a, s->v[i].kind),
				    i, 0 };
		s->kinds[s->nkinds - 1].n++;
	}
}

/* NULL if it has no such fact. The first letters mostly decide. */
static const struct setup_kind *
find_kind(const struct hostsetup *s, const char *name)
{
	size_t at;

	BISECT(at, s->nkinds,
	    (unsigned char)s->kinds[at].name[0] < (unsigned char)name[0]);
	for (; at < s->nkinds && s->kinds[at].name[0] == name[0]; at++)
		if (strcmp(s->kinds[at].name, name) == 0)
			return &s->kinds[at];
	return NULL;
}

void
hostsetup_read(struct hostsetup *s, struct arena *a, const char *text,
    size_t len)
{
	size_t lines = 1;

	*s = (struct hostsetup){ .text = NULL };
	if (len > HOSTSETUP_MAX)
		return;
	s->text = arena_strndup(a, text, len);
	for (const char *p = s->text; *p != '\0'; p++)
		lines += *p == '\n';
	s->v = arena_array(a, lines, sizeof *s->v);
	for (const char *p = s->text; *p != '\0'; p += *p == '\n') {
		struct setup_fact *f = &s->v[s->n];

		f->kind = take_field(a, &p);
		f->key = take_field(a, &p);
		f->value = take_field(a, &p);
		s->n += f->value[0] != '\0';
		p += strcspn(p, "\n");
	}
	qsort(s->v, s->n, sizeof *s->v, by_fields);
	index_kinds(s, a);
}

const struct setup_fact *
hostsetup_next(const struct hostsetup *s, const char *kind, const char *key,
    const struct setup_fact *prev)
{
	const struct setup_kind *k = find_kind(s, kind);
	const struct setup_fact *v;
	size_t at = 0;

	if (k == NULL)
		return NULL;
	v = s->v + k->first;
	if (prev != NULL)
		at = (size_t)(prev - v) + 1;
	else if (key != NULL)
		BISECT(at, k->n, strcmp(v[at].key, key) < 0);
	return at < k->n && (key == NULL || strcmp(v[at].key, key) == 0) ?
	    &v[at] :
	    NULL;
}

const char *
hostsetup_get(const struct hostsetup *s, const char *kind, const char *key)
{
	const struct setup_fact *f = hostsetup_next(s, kind, key, NULL);

	return f != NULL ? f->value : NULL;
}

static bool
has_line(const struct buf *b, const char *line)
{
	size_t n = strlen(line);

	for (const char *s = b->p; b->len > 0 && (s = strstr(s, line)) != NULL;
	     s++)
		if (s[n] == '\n' && (s == b->p || s[-1] == '\n'))
			return true;
	return false;
}

static size_t
count_sbd(const struct hostsetup *s, const char *key)
{
	const struct setup_fact *f = NULL;
	size_t n = 0;

	while ((f = hostsetup_next(s, "sbd", key, f)) != NULL)
		n++;
	return n;
}

/* As many as before replace the old ones, as after a disk was formatted. */
static void
keep_watchers(struct buf *text, const struct hostsetup *now,
    const struct hostsetup *was, const char *key)
{
	const struct setup_fact *f = NULL;
	char line[DISK_PATH_MAX + sizeof "sbd\tpacemaker\t"];

	if (count_sbd(now, key) >= count_sbd(was, key))
		return;
	while ((f = hostsetup_next(was, "sbd", key, f)) != NULL) {
		snprintf(line, sizeof line, "sbd\t%s\t%s", key, f->value);
		if (!has_line(text, line))
			buf_printf(text, "\n%s\n", line);
	}
}

void
hostsetup_keep_sbd(struct buf *text, const struct hostsetup *was)
{
	const char *before = hostsetup_get(was, "sbd", "daemon"), *daemon;
	struct arena a = { NULL };
	struct hostsetup now;

	if (before == NULL || text->len == 0)
		return;
	hostsetup_read(&now, &a, text->p, text->len);
	daemon = hostsetup_get(&now, "sbd", "daemon");
	if (daemon != NULL && strcmp(daemon, before) == 0) {
		/* First, as the slots alone would promise too much. */
		keep_watchers(text, &now, was, "pacemaker");
		keep_watchers(text, &now, was, "slot");
	}
	arena_free(&a);
}

void
hostsetup_add_paths(struct buf *paths, const struct obs_disk *v, size_t n)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < n; i++)
		if (!v[i].readonly && diskspec_path(path, &v[i]) &&
		    !has_line(paths, path))
			buf_printf(paths, "%s\n", path);
}

static void
add_need(void *paths, const char *need)
{
	char line[NEEDS_LINE + 1];

	snprintf(line, sizeof line, "%s%s", need[0] == '/' ? "?" : "", need);
	if (!has_line(paths, line))
		buf_printf(paths, "%s\n", line);
}

void
hostsetup_add_def(struct buf *paths, const struct def *d)
{
	hostsetup_add_paths(paths, d->disks, d->ndisks);
	needs_each_line(d, add_need, paths);
}

void
hostsetup_add_acceptance(struct buf *paths, const struct def *d)
{
	char name[DISK_PATH_MAX], line[NEEDS_LINE];

	needs_name_acceptance(name, d);
	if (d->fault == NULL &&
	    needs_line(line, &(struct need){ NEED_ACCEPTANCE, "", name }))
		buf_printf(paths, "%s\n", line);
}

bool
hostsetup_needs_reboot(const struct hostsetup *s)
{
	return hostsetup_get(s, "needs", "reboot") != NULL;
}
