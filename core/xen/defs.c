/* Definitions as data: which files are some, and how they are kept. What is in
 * them is read by defread.c. One block of memory per definition, shared by all
 * hosts that have the same text under the same path. */
#include "core/xen/defs.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/bisect.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/xen/defname.h"
#include "core/xen/defread.h"
#include "core/xen/needs.h"

/* A definition and, behind it, all that it points to. */
struct def_own {
	struct def pub;
	struct def_own *next;  /* in the pool's bucket */
	struct defpool *pool;  /* NULL: of none */
	uint64_t hash;
	size_t refs;
};

struct defpool {
	struct def_own **buckets;
	size_t nbuckets, n;
	bool dropped;
};

struct defs_own {
	struct defs pub;
	size_t refs;
	char *note;
	struct arena setup_mem;
	uint16_t *by_uuid; /* places in pub.v, by UUID and then by place */
};

/* --- One block ------------------------------------------------------------ */

/* Where the next thing goes; p NULL: only counts. */
struct place {
	char *p;
	size_t n;
};

static void *
put(struct place *k, const void *from, size_t n)
{
	char *to = k->p != NULL ? k->p + k->n : NULL;

	if (to != NULL && n > 0)
		memcpy(to, from, n);
	k->n += n;
	return to;
}

static const char *
put_str(struct place *k, const char *s)
{
	return s != NULL ? put(k, s, strlen(s) + 1) : NULL;
}

/* Arrays first, for their alignment. */
static struct def
put_def(struct place *k, const struct def *d)
{
	const char **pci = put(k, d->pci, d->npci * sizeof *d->pci);
	struct def c = *d;

	c.pci = pci;
	c.nics = put(k, d->nics, d->nnics * sizeof *d->nics);
	c.disks = put(k, d->disks, d->ndisks * sizeof *d->disks);
	c.needs = put(k, d->needs, d->nneeds * sizeof *d->needs);
	for (size_t i = 0; i < d->nneeds; i++) {
		struct need need = d->needs[i];

		need.key = put_str(k, need.key);
		need.path = put_str(k, need.path);
		if (k->p != NULL)
			c.needs[i] = need;
	}
	for (size_t i = 0; i < d->nnics; i++) {
		struct obs_nic nic = d->nics[i];

		nic.mac = put_str(k, nic.mac);
		nic.bridge = put_str(k, nic.bridge);
		nic.ip = put_str(k, nic.ip);
		nic.script = put_str(k, nic.script);
		if (k->p != NULL)
			c.nics[i] = nic;
	}
	for (size_t i = 0; i < d->ndisks; i++) {
		struct obs_disk disk = d->disks[i];

		disk.vdev = put_str(k, disk.vdev);
		disk.target = put_str(k, disk.target);
		disk.script = put_str(k, disk.script);
		if (k->p != NULL)
			c.disks[i] = disk;
	}
	for (size_t i = 0; i < d->npci; i++) {
		const char *spec = put_str(k, d->pci[i]);

		if (k->p != NULL)
			pci[i] = spec;
	}
	c.pci_host = put_str(k, d->pci_host);
	c.path = put_str(k, d->path);
	c.name = put_str(k, d->name);
	c.error = put_str(k, d->error);
	c.fault = put_str(k, d->fault);
	c.description = put_str(k, d->description);
	c.backups = put_str(k, d->backups);
	c.text = put(k, d->text, d->len);
	put(k, "", 1);
	return c;
}

static struct def_own *
pack(const struct def *d)
{
	struct place k = { NULL, 0 };
	struct def_own *o;

	put_def(&k, d);
	o = x_calloc(1, sizeof *o + k.n);
	k = (struct place){ (char *)(o + 1), 0 };
	o->pub = put_def(&k, d);
	o->pub.own = o;
	return o;
}

/* --- The pool ------------------------------------------------------------- */

struct defpool *
defpool_new(void)
{
	return x_calloc(1, sizeof(struct defpool));
}

static void
pool_free_unused(struct defpool *p)
{
	if (!p->dropped || p->n > 0)
		return;
	x_free(p->buckets);
	x_free(p);
}

void
defpool_drop(struct defpool *p)
{
	if (p == NULL)
		return;
	p->dropped = true;
	pool_free_unused(p);
}

static void
pool_grow(struct defpool *p)
{
	size_t n = p->nbuckets != 0 ? 4 * p->nbuckets : 64;
	struct def_own **v = x_calloc(n, sizeof *v);

	for (size_t i = 0; i < p->nbuckets; i++)
		for (struct def_own *o = p->buckets[i], *next; o != NULL;
		     o = next) {
			next = o->next;
			o->next = v[o->hash % n];
			v[o->hash % n] = o;
		}
	x_free(p->buckets);
	p->buckets = v;
	p->nbuckets = n;
}

static struct def_own *
pool_find(const struct defpool *p, uint64_t hash, const char *path,
    const struct def_file *f)
{
	struct def_own *o = p->nbuckets != 0 ?
	    p->buckets[hash % p->nbuckets] : NULL;

	for (; o != NULL; o = o->next)
		if (o->hash == hash && o->pub.len == f->len &&
		    strcmp(o->pub.path, path) == 0 &&
		    memcmp(o->pub.text, f->text, f->len) == 0)
			return o;
	return NULL;
}

static void
pool_add(struct defpool *p, struct def_own *o)
{
	if (p->n >= p->nbuckets)
		pool_grow(p);
	o->pool = p;
	o->next = p->buckets[o->hash % p->nbuckets];
	p->buckets[o->hash % p->nbuckets] = o;
	p->n++;
}

static void
pool_remove(struct defpool *p, struct def_own *o)
{
	struct def_own **at = &p->buckets[o->hash % p->nbuckets];

	while (*at != o)
		at = &(*at)->next;
	*at = o->next;
	p->n--;
	pool_free_unused(p);
}

static void
unref(const struct def *d)
{
	struct def_own *o = d->own;

	if (--o->refs > 0)
		return;
	if (o->pool != NULL)
		pool_remove(o->pool, o);
	x_free(o);
}

/* --- Reading -------------------------------------------------------------- */

/* Returns a reference, or NULL: no definition. */
static struct def_own *
take(struct defpool *pool, struct arena *a, const struct def_file *f,
    struct buf *notes)
{
	char path[OBS_TEXT_MAX + 1];
	uint64_t hash;
	struct def_own *o = NULL;
	struct def d;

	if (f->path == NULL || f->len > DEFS_FILE_MAX ||
	    (f->len > 0 && memchr(f->text, '\0', f->len) != NULL))
		return NULL;
	utf8_clean(path, sizeof path, f->path, strlen(f->path));
	hash = hash_more(hash_more(HASH_START, path,
	    strlen(path)), f->text, f->len);
	if (pool != NULL)
		o = pool_find(pool, hash, path, f);
	if (o == NULL) {
		arena_reset(a);
		if (!def_read(&d, a, f->text, f->len)) {
			if (d.error != NULL && defname_is_cfg(path))
				buf_printf(notes, "%s%s: cannot parse %s",
				    notes->len > 0 ? "; " : "", path, d.error);
			return NULL;
		}
		if (!defname_is_guest(path, &d))
			return NULL;
		d.path = path;
		o = pack(&d);
		o->hash = hash;
		if (pool != NULL)
			pool_add(pool, o);
	}
	o->refs++;
	return o;
}

struct taken {
	const struct def *def;
	int64_t mtime_s;
};

static int
by_name(const void *a, const void *b)
{
	const struct def *x = ((const struct taken *)a)->def;
	const struct def *y = ((const struct taken *)b)->def;
	int c = strcmp(x->name, y->name);

	if (c == 0)
		c = (int)defname_rank(x) - (int)defname_rank(y);
	return c != 0 ? c : strcmp(x->path, y->path);
}

/* How many of the first n in by_uuid have a lower one. */
static size_t
count_below(const struct defs_own *o, size_t n, const struct uuid *uuid)
{
	size_t at;

	BISECT(at, n, uuid_cmp(&o->pub.v[o->by_uuid[at]]->uuid, uuid) < 0);
	return at;
}

static void
index_uuids(struct defs_own *o)
{
	o->by_uuid = x_calloc(o->pub.n + 1, sizeof *o->by_uuid);
	for (size_t i = o->pub.n, n = 0; i-- > 0; n++) {
		size_t at = count_below(o, n, &o->pub.v[i]->uuid);

		memmove(o->by_uuid + at + 1, o->by_uuid + at,
		    (n - at) * sizeof *o->by_uuid);
		o->by_uuid[at] = (uint16_t)i;
	}
}

static struct defs_own *
make(const struct taken *v, size_t n, const char *note)
{
	struct defs_own *o = x_calloc(1, sizeof *o);
	char clean[OBS_TEXT_MAX + 1];

	o->refs = 1;
	o->pub.own = o;
	o->pub.n = n;
	o->pub.v = x_calloc(n + 1, sizeof(struct def *));
	o->pub.mtime_s = x_calloc(n + 1, sizeof *o->pub.mtime_s);
	for (size_t i = 0; i < n; i++) {
		o->pub.v[i] = v[i].def;
		o->pub.mtime_s[i] = v[i].mtime_s;
	}
	index_uuids(o);
	if (note != NULL) {
		utf8_clean(clean, sizeof clean, note, strlen(note));
		o->pub.note = o->note = x_strdup(clean);
	}
	return o;
}

const struct defs *
defs_read(struct defpool *pool, const struct def_file *files, size_t n,
    const char *note)
{
	struct arena a = { NULL };
	struct taken *v = x_calloc(n + 1, sizeof *v);
	size_t got = 0, bytes = 0;
	const struct def_file *setup = NULL;
	struct defs_own *d;
	struct buf notes = BUF_INIT(DEFS_FILE_MAX);

	buf_puts(&notes, note != NULL ? note : "");
	for (size_t i = 0; i < n; i++) {
		const struct def_own *o;

		if (files[i].path != NULL &&
		    strcmp(files[i].path, HOSTSETUP_PATH) == 0) {
			setup = &files[i];
			continue;
		}
		if (got == DEFS_FILES_MAX ||
		    files[i].len > DEFS_BYTES_MAX - bytes)
			continue;
		o = take(pool, &a, &files[i], &notes);
		if (o == NULL)
			continue;
		bytes += files[i].len;
		v[got++] = (struct taken){ &o->pub, files[i].mtime_s };
	}
	if (got > 1)
		qsort(v, got, sizeof *v, by_name);
	d = make(v, got, notes.len > 0 ? notes.p : NULL);
	if (setup != NULL)
		hostsetup_read(&d->pub.setup, &d->setup_mem, setup->text,
		    setup->len);
	buf_free(&notes);
	x_free(v);
	arena_free(&a);
	return &d->pub;
}

const struct defs *
defs_ref(const struct defs *d)
{
	if (d != NULL)
		d->own->refs++;
	return d;
}

void
defs_unref(const struct defs *d)
{
	struct defs_own *o = d != NULL ? d->own : NULL;

	if (o == NULL || --o->refs > 0)
		return;
	for (size_t i = 0; i < o->pub.n; i++)
		unref(o->pub.v[i]);
	x_free(o->pub.v);
	x_free(o->pub.mtime_s);
	x_free(o->by_uuid);
	x_free(o->note);
	arena_free(&o->setup_mem);
	x_free(o);
}

/* --- Looking -------------------------------------------------------------- */

static bool
def_same(const struct def *a, const struct def *b)
{
	return a == b || (a->len == b->len && strcmp(a->path, b->path) == 0 &&
	    memcmp(a->text, b->text, a->len) == 0);
}

bool
defs_equal(const struct defs *a, const struct defs *b)
{
	const char *x = a->note != NULL ? a->note : "";
	const char *y = b->note != NULL ? b->note : "";

	if (a == b)
		return true;
	if (a->n != b->n || strcmp(x, y) != 0)
		return false;
	x = a->setup.text;
	y = b->setup.text;
	if (x == NULL || y == NULL ? x != y : strcmp(x, y) != 0)
		return false;
	for (size_t i = 0; i < a->n; i++)
		if (!def_same(a->v[i], b->v[i]))
			return false;
	return true;
}

const struct def *
defs_find(const struct defs *d, const struct uuid *uuid, const char *name)
{
	size_t at;

	if (d == NULL)
		return NULL;
	at = uuid_is_nil(uuid) ? d->n : count_below(d->own, d->n, uuid);
	if (at < d->n && uuid_cmp(&d->v[d->own->by_uuid[at]]->uuid, uuid) == 0)
		return d->v[d->own->by_uuid[at]];
	BISECT(at, name != NULL ? d->n : 0, strcmp(d->v[at]->name, name) < 0);
	return name != NULL && at < d->n &&
	    strcmp(d->v[at]->name, name) == 0 ? d->v[at] : NULL;
}

const struct def *
defs_at_path(const struct defs *d, const char *path)
{
	for (size_t i = 0; d != NULL && i < d->n; i++)
		if (strcmp(d->v[i]->path, path) == 0)
			return d->v[i];
	return NULL;
}
