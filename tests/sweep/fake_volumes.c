/* The fake hosts' operations on volumes, as host.sh and its LVM driver have
 * them. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/ranges.h"
#include "tests/sweep/fake.h"

/* The volume that the word names; or NULL, after a complaint. */
static struct fake_file *
need_volume(const struct sweep_call *c, size_t word)
{
	struct fake_file *f = fake_find(c->host, c->words[word]);

	if (f == NULL)
		fake_die(c, "Failed to find logical volume %s", c->words[word]);
	return f;
}

static int
need_vacant(const struct sweep_call *c, const char *path)
{
	if (fake_find(c->host, path) == NULL)
		return 0;
	return fake_die(c, "%s exists already", path);
}

static int
need_idle(const struct sweep_call *c, const struct fake_file *f)
{
	if (f == NULL || !f->open)
		return 0;
	return fake_die(c, "%s is in use by a VM", f->path);
}

static int64_t
number(const struct sweep_call *c, size_t word)
{
	return strtoll(c->words[word], NULL, 10);
}

/* --- Questions --- */

static int
do_nothing(const struct sweep_call *c)
{
	(void)c;
	return 0;
}

static int
idle(const struct sweep_call *c)
{
	return need_idle(c, fake_find(c->host, c->words[1]));
}

static const char *
dependant_of(const struct fake_file *origin)
{
	FOR_EACH_FAKE (f, origin->host)
		if (f->thick && f->origin == origin->id)
			return f->path;
	return "";
}

static int
look(const struct sweep_call *c)
{
	const struct fake_file *v = fake_find(c->host, c->words[1]);
	const char *origin = "";

	if (v == NULL)
		return fputs("absent\n", c->out) < 0;
	FOR_EACH_FAKE (f, c->host)
		if (f->id == v->origin)
			origin = f->path;
	fprintf(c->out, "present\t%" PRId64 "\tlv-%u\t%s\t%s\t%s\n", v->bytes,
	    v->id, origin, v->invalid ? "invalid" : "ok", dependant_of(v));
	return 0;
}

static int
names(const struct sweep_call *c)
{
	size_t n = (size_t)(strrchr(c->words[1], '/') + 1 - c->words[1]);

	FOR_EACH_FAKE (f, c->host)
		if (strncmp(f->path, c->words[1], n) == 0)
			fprintf(c->out, "%s %" PRId64 " ", f->path + n,
			    f->bytes);
	return fputs("end\n", c->out) < 0;
}

static int
size_of(const struct sweep_call *c)
{
	const struct fake_file *f = need_volume(c, 1);

	return f == NULL || fprintf(c->out, "%" PRId64 "\n", f->bytes) < 0;
}

static int
sector_size(const struct sweep_call *c)
{
	return fprintf(c->out, "%d\n", fake_host(c->host)->sector) < 0;
}

static int
grain(const struct sweep_call *c)
{
	const struct fake_file *f = need_volume(c, 1);

	if (f == NULL)
		return 1;
	if (!f->thick && fake_host(c->host)->unzeroed)
		return fprintf(c->out, "%d unzeroed\n", 2 * FAKE_CHUNK) < 0;
	return fputs(f->thick ? "65536 thick\n" : "65536 zeroed\n", c->out) < 0;
}

static int
headroom(const struct sweep_call *c)
{
	const struct fake_file *f = need_volume(c, 1);

	if (f != NULL && f->invalid)
		return fake_die(c,
		    "the snapshot that tracks the disk's changes overflowed");
	if (f != NULL && !f->thick && fake_host(c->host)->fill >= number(c, 2))
		return fake_die(c, "the thin pool of %s is nearly full",
		    f->path);
	return f == NULL;
}

/* --- Changes of a volume's content --- */

static int
changes(const struct sweep_call *c)
{
	const struct fake_file *f = need_volume(c, 1), *base = NULL;

	if (f == NULL ||
	    (c->words[2] != NULL && (base = need_volume(c, 2)) == NULL))
		return 1;
	if (base != NULL && base->invalid)
		return fake_die(c,
		    "the snapshot that tracks the disk's changes overflowed");
	fprintf(c->out, "%" PRId64 "\n", f->bytes);
	for (int i = 0; i < FAKE_CHUNKS; i++)
		if (base != NULL ? f->chunks[i] != base->chunks[i] :
			f->thick ? (int64_t)i * FAKE_CHUNK < f->bytes :
				   f->chunks[i] != 0)
			fprintf(c->out, "%d %d\n", i * FAKE_CHUNK, FAKE_CHUNK);
	return fputs("end\n", c->out) < 0;
}

static int
unchanged(const struct sweep_call *c)
{
	const struct fake_file *f = fake_find(c->host, c->words[1]);
	const struct fake_file *mark = fake_find(c->host, c->words[2]);
	bool same = f != NULL && mark != NULL &&
	    memcmp(f->chunks, mark->chunks, sizeof f->chunks) == 0;

	return fprintf(c->out, "%s\n", same ? mark->path : "-") < 0;
}

static int
sums(const struct sweep_call *c)
{
	const struct fake_file *f = need_volume(c, 1);
	bool is_part = c->words[2] != NULL;
	int64_t at, end;

	if (f == NULL)
		return 1;
	at = is_part ? number(c, 2) : 0;
	end = is_part ? at + number(c, 3) : f->bytes;
	fprintf(c->out, "%" PRId64 "\n", end - at);
	end = end < f->bytes ? end : f->bytes;
	for (; at < end; at += RANGES_SUM_BYTES)
		fprintf(c->out, "%064" PRIx64 "  -\n",
		    fake_hash(f, at,
			end - at < RANGES_SUM_BYTES ? end - at :
						      RANGES_SUM_BYTES));
	return fputs("end\n", c->out) < 0;
}

/* --- Changes of volumes --- */

/* New extents hold the data of earlier guests. */
static int
create(const struct sweep_call *c)
{
	struct fake_file *f;

	if (need_vacant(c, c->words[1]) != 0)
		return 1;
	f = fake_create(c->host, c->words[1], number(c, 2) * 1024);
	f->thick =
	    strcmp(c->words[3], "-") == 0 && strncmp(f->path, "/dev/", 5) == 0;
	if (f->thick)
		fake_scribble(f, 0, 1);
	return 0;
}

static void
zero_from(struct fake_file *f, int64_t from)
{
	static const char zeros[FAKE_CHUNK];

	if (f->thick || fake_host(f->host)->unzeroed)
		for (int64_t at = from; at < f->bytes; at += FAKE_CHUNK)
			fake_write(f, at, zeros, FAKE_CHUNK);
}

static int
clear(const struct sweep_call *c)
{
	struct fake_file *f = need_volume(c, 1);

	if (f != NULL)
		zero_from(f, c->words[2] != NULL ? number(c, 2) : 0);
	return f == NULL;
}

static int
resize(const struct sweep_call *c)
{
	struct fake_file *f = need_volume(c, 1);
	int64_t before;

	if (f == NULL ||
	    (strcmp(c->words[0], "shrink") == 0 && need_idle(c, f) != 0))
		return 1;
	before = f->bytes;
	f->bytes = number(c, 2) * 1024;
	zero_from(f, before);
	return 0;
}

static int
snapshot(const struct sweep_call *c)
{
	const struct fake_file *f = need_volume(c, 1);

	if (f == NULL || need_vacant(c, c->words[2]) != 0)
		return 1;
	fake_snapshot(f, c->words[2]);
	return 0;
}

static int
track(const struct sweep_call *c)
{
	return snapshot(c) != 0 || fputs("marked\n", c->out) < 0;
}

/* DOMID SECONDS|run PERCENT (PATH SNAPSHOT)... */
static int
snapshot_all(const struct sweep_call *c)
{
	struct sweep_call pair = *c;

	for (pair.words += 3; pair.words[1] != NULL; pair.words += 2)
		if (snapshot(&pair) != 0)
			return 1;
	return fputs(strcmp(c->words[2], "run") == 0 ? "taken 0\n" :
						       "taken 20\n",
		   c->out) < 0;
}

static int
rename_idle(const struct sweep_call *c)
{
	struct fake_file *f = fake_find(c->host, c->words[1]);

	if (f == NULL)
		return fake_find(c->host, c->words[2]) == NULL &&
		    need_volume(c, 1) == NULL;
	if (need_vacant(c, c->words[2]) != 0 || need_idle(c, f) != 0)
		return 1;
	fake_rename(f, c->words[2]);
	return 0;
}

static int
rename_open(const struct sweep_call *c)
{
	for (size_t i = 1; c->words[i] != NULL; i += 2) {
		struct fake_file *f = need_volume(c, i);

		if (f == NULL || need_vacant(c, c->words[i + 1]) != 0)
			return 1;
		fake_rename(f, c->words[i + 1]);
	}
	return fputs("renamed\n", c->out) < 0;
}

/* As lvremove, it takes the dependants along. */
static int
remove_idle(const struct sweep_call *c)
{
	struct fake_file *f = fake_find(c->host, c->words[1]);

	if (need_idle(c, f) != 0)
		return 1;
	while (f != NULL && dependant_of(f)[0] != '\0')
		fake_remove(fake_find(c->host, dependant_of(f)));
	fake_remove(f);
	return 0;
}

static int
remove_alone(const struct sweep_call *c)
{
	const struct fake_file *f = fake_find(c->host, c->words[1]);
	char id[FAKE_NAME];

	if (f == NULL || dependant_of(f)[0] != '\0')
		return look(c);
	snprintf(id, sizeof id, "lv-%u", f->id);
	if (c->words[2] != NULL && strcmp(id, c->words[2]) != 0)
		return look(c);
	return remove_idle(c) != 0 || look(c) != 0;
}

static int
remove_marks(const struct sweep_call *c)
{
	for (struct sweep_call one = *c; one.words[1] != NULL; one.words++)
		if (remove_idle(&one) != 0)
			return 1;
	return fputs("absent\n", c->out) < 0;
}

/* PATH SNAPSHOT: a merge uses the snapshot up. */
static int
rollback(const struct sweep_call *c)
{
	struct fake_file *f = need_volume(c, 1), *old = need_volume(c, 2);

	if (f == NULL || old == NULL || need_idle(c, f) != 0 ||
	    need_idle(c, old) != 0)
		return 1;
	if (old->invalid)
		return fake_die(c, "Unable to merge invalidated snapshot");
	memcpy(f->chunks, old->chunks, sizeof f->chunks);
	f->bytes = old->bytes;
	fake_remove(old);
	return 0;
}

const struct sweep_fake fake_volume_ops[] = {
	{ "adopt", do_nothing },
	{ "changes", changes },
	{ "clear", clear },
	{ "cow", snapshot },
	{ "create", create },
	{ "grain", grain },
	{ "grow", resize },
	{ "headroom", headroom },
	{ "idle", idle },
	{ "is_raw", do_nothing },
	{ "look", look },
	{ "names", names },
	{ "release", idle },
	{ "release_loops", do_nothing },
	{ "remove", remove_idle },
	{ "remove_alone", remove_alone },
	{ "remove_link", do_nothing },
	{ "remove_marks", remove_marks },
	{ "rename", rename_idle },
	{ "rename_open", rename_open },
	{ "rollback", rollback },
	{ "sector_size", sector_size },
	{ "shrink", resize },
	{ "size_of", size_of },
	{ "snapshot", snapshot },
	{ "snapshot_all", snapshot_all },
	{ "sums", sums },
	{ "track", track },
	{ "unchanged", unchanged },
	{ NULL, NULL },
};
