/* The fake borg. It deduplicates nothing, so damage concerns one archive. */
#define _GNU_SOURCE
#include "tests/sweep/fake_borg.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <regex.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/cksum.h"
#include "core/base/str.h"

enum { WARNING = 1, ERROR = 2 };

static struct {
	unsigned ids;
	struct stored_repository v[STORED_REPOSITORIES];
	/* A borg may be killed at any moment, so a change is logged first. */
	struct stored_repository redo, *_Atomic redone;
} * all;

/* A command line. */
struct run {
	const struct sweep_call *c;
	const char *const *location; /* its word */
	char path[FAKE_PATH];
	const char *name; /* of the archive; or NULL */
	struct stored_repository *r;
};

static char block[FAKE_CHUNK];

void
fake_borg_init(void)
{
	all = sweep_shared(sizeof *all);
}

/* Without its unused archives. */
static void
copy_repository(struct stored_repository *to,
    const struct stored_repository *from)
{
	memcpy(to, from,
	    offsetof(struct stored_repository, archives) +
		from->n * sizeof *from->archives);
}

static void
finish_change(void)
{
	if (all->redone != NULL)
		copy_repository(all->redone, &all->redo);
	all->redone = NULL;
}

/* Gives the repository the content of all->redo. */
static void
change(struct stored_repository *r)
{
	all->redone = r;
	finish_change();
}

struct stored_repository *
stored_repository(const char *pattern)
{
	finish_change();
	for (size_t i = 0; i < STORED_REPOSITORIES; i++)
		if (fnmatch(pattern, all->v[i].path, 0) == 0)
			return &all->v[i];
	return NULL;
}

struct stored_archive *
stored_archive(struct stored_repository *r, const char *pattern)
{
	for (size_t i = 0; r != NULL && i < r->n; i++)
		if (fnmatch(pattern, r->archives[i].name, 0) == 0)
			return &r->archives[i];
	return NULL;
}

size_t
stored_count(const struct stored_repository *r, const char *pattern)
{
	size_t n = 0;

	for (size_t i = 0; r != NULL && i < r->n; i++)
		n += fnmatch(pattern, r->archives[i].name, 0) == 0;
	return n;
}

static void
commit(struct stored_repository *r)
{
	char old[FAKE_PATH + 20], new[sizeof old];

	snprintf(old, sizeof old, "%s/index.%u", r->path, r->version);
	r->version += 4; /* as many segment files as the real one takes */
	snprintf(new, sizeof new, "%s/index.%u", r->path, r->version);
	rename(old, new);
}

void
stored_delete(struct stored_repository *r, const char *pattern)
{
	size_t n = 0;

	for (size_t i = 0; i < r->n; i++)
		if (fnmatch(pattern, r->archives[i].name, 0) != 0)
			r->archives[n++] = r->archives[i];
	r->n = n;
	commit(r);
}

const char *
stored_text(const struct stored_archive *a)
{
	static char text[FAKE_CHUNK + 1];

	fake_read(&a->data, 0, text, FAKE_CHUNK);
	return text;
}

/* --- Words and messages --- */

/* Returns what follows it in its word; or NULL. */
static const char *
option(const struct run *x, const char *name)
{
	for (const char *const *w = x->c->words; *w != NULL; w++)
		if (str_begins(*w, name))
			return *w + strlen(name);
	return NULL;
}

static const char *
comment_of(const struct run *x)
{
	for (const char *const *w = x->c->words; *w != NULL; w++)
		if (strcmp(*w, "--comment") == 0)
			return w[1];
	return option(x, "--comment=") != NULL ? option(x, "--comment=") : "";
}

static void
say(const struct run *x, const char *level, const char *id, const char *text)
{
	fprintf(x->c->err,
	    "{\"type\": \"log_message\", \"levelname\": \"%s\", "
	    "\"name\": \"%s\", \"msgid\": \"%s\", \"message\": \"%s\"}\n",
	    level, id, id, text);
	fflush(x->c->err);
}

static int
die(const struct run *x, const char *id)
{
	say(x, "ERROR", id, id);
	return ERROR;
}

static bool
lacks_space(const struct run *x)
{
	return x->r->is_full && strcmp(x->r->reserve, "0") != 0 &&
	    die(x, "Repository.InsufficientFreeSpaceError");
}

/* --- Writing --- */

static int
init(struct run *x)
{
	static const char config[] =
	    "[repository]\nadditional_free_space = 0\n";
	char file[FAKE_PATH + 20];

	if (x->r != NULL)
		return die(x, "Repository.AlreadyExists");
	/* These two follow another repository in their folder. */
	if (option(x, "--make-parent-dirs") == NULL &&
	    strstr(x->path, "/.xendeck-") == NULL)
		return die(x, "Repository.ParentPathDoesNotExist");
	if (**x->location == '/') {
		files_make_directories(x->path, NULL);
		snprintf(file, sizeof file, "%s/index.0", x->path);
		files_write(file, "", 0, NULL);
		snprintf(file, sizeof file, "%s/config", x->path);
		files_write(file, config, strlen(config), NULL);
	}
	all->redo = (struct stored_repository){ .id = ++all->ids,
		.is_encrypted = option(x, "repokey") != NULL,
		.reserve = "64M" };
	memcpy(all->redo.path, x->path, sizeof x->path);
	change(stored_repository(""));
	return 0;
}

static struct stored_file *
add_file(struct stored_archive *a, const char *name)
{
	struct stored_file *f = &a->files[a->nfiles++];

	if (a->nfiles > STORED_FILES)
		abort();
	snprintf(f->name, sizeof f->name, "%s", name);
	f->at = a->data.bytes;
	return f;
}

static void
append(struct stored_archive *a, size_t n)
{
	static const char zeros[FAKE_CHUNK];

	if (memcmp(block, zeros, n) != 0)
		fake_write(&a->data, a->data.bytes, block, n);
	a->data.bytes += (int64_t)n;
	a->files[a->nfiles - 1].bytes += (int64_t)n;
}

static void
append_stream(struct stored_archive *a, FILE *in)
{
	for (size_t n; (n = fread(block, 1, sizeof block, in)) > 0;)
		append(a, n);
}

static size_t
part_of(int64_t left)
{
	return left < FAKE_CHUNK ? (size_t)left : FAKE_CHUNK;
}

static struct stored_archive *
files_cache(struct stored_repository *r)
{
	return str_same(getenv("BORG_FILES_CACHE_SUFFIX"), "xvdb") ?
	    &r->cached_xvdb :
	    &r->cached;
}

static const struct stored_file *
find_cached(const struct stored_archive *cache, const char *path,
    const struct stat *st)
{
	for (const struct stored_file *f = cache->files;
	     f < cache->files + cache->nfiles; f++)
		if (strcmp(f->name, path) == 0 && f->bytes == st->st_size &&
		    f->time_s == st->st_mtime)
			return f;
	return NULL;
}

/* Only the last file may end within a chunk. */
static void
append_cached(struct stored_archive *a, const struct stored_archive *cache,
    const struct stored_file *old)
{
	for (int64_t at = 0; at < old->bytes; at += FAKE_CHUNK)
		a->data.chunks[(a->data.bytes + at) / FAKE_CHUNK] =
		    cache->data.chunks[(old->at + at) / FAKE_CHUNK];
	a->data.bytes += old->bytes;
	a->files[a->nfiles - 1].bytes = old->bytes;
}

/* A file whose size and time are cached is not read. */
static void
add_path(struct stored_archive *a, const struct run *x, const char *path)
{
	FILE *in = fopen(path, "re");
	const struct stored_file *old;
	struct stat st;

	if (in == NULL || fstat(fileno(in), &st) != 0)
		_exit(ERROR);
	old = find_cached(files_cache(x->r), path, &st);
	add_file(a, path)->time_s = st.st_mtime;
	fprintf(x->c->err, "{\"type\": \"file_status\", \"status\": \"%c\"}\n",
	    old != NULL ? 'U' : 'A');
	fflush(x->c->err);
	if (old != NULL)
		append_cached(a, files_cache(x->r), old);
	else
		append_stream(a, in);
	fclose(in);
}

static int
store(const struct run *x, struct stored_archive *a)
{
	if (lacks_space(x))
		return ERROR;
	if (stored_archive(x->r, x->name) != NULL)
		return die(x, "Archive.AlreadyExists");
	if (x->r->n == STORED_ARCHIVES)
		abort();
	snprintf(a->name, sizeof a->name, "%s", x->name);
	snprintf(a->comment, sizeof a->comment, "%s", comment_of(x));
	a->id = ++all->ids;
	copy_repository(&all->redo, x->r);
	all->redo.archives[all->redo.n++] = *a;
	if (option(x, "--paths-from-stdin") != NULL)
		*files_cache(&all->redo) = *a;
	commit(&all->redo);
	change(x->r);
	return 0;
}

static int
create(struct run *x)
{
	struct stored_archive a = { .data.host = "gamma" };
	char *path = NULL;
	size_t size;

	if (option(x, "--paths-from-stdin") == NULL) {
		add_file(&a, "stdin");
		append_stream(&a, x->c->in);
		return store(x, &a);
	}
	while (getdelim(&path, &size, '\0', x->c->in) > 0)
		add_path(&a, x, path);
	free(path);
	return store(x, &a);
}

static int
delete_archives(struct run *x)
{
	if (lacks_space(x))
		return ERROR;
	if (strstr(x->path, "/.xendeck-probe") != NULL) {
		x->r->path[0] = '\0';
		return 0;
	}
	EXPECT(x->name != NULL || x->location[1] != NULL,
	    "the whole repository is deleted");
	copy_repository(&all->redo, x->r);
	if (x->name != NULL)
		stored_delete(&all->redo, x->name);
	for (const char *const *w = x->location + 1; *w != NULL; w++)
		stored_delete(&all->redo, *w);
	change(x->r);
	return 0;
}

static int
configure(struct run *x)
{
	if (x->location[2] == NULL)
		return fprintf(x->c->out, "%s\n", x->r->reserve) < 0;
	snprintf(x->r->reserve, sizeof x->r->reserve, "%s", x->location[2]);
	return 0;
}

/* --- Reading --- */

static void
put_json_text(FILE *out, const char *text)
{
	for (; *text != '\0'; text++)
		if (*text < ' ' || *text == '"' || *text == '\\')
			fprintf(out, "\\u%04x", (unsigned)*text);
		else
			fputc(*text, out);
}

static int
list_archives(const struct run *x)
{
	bool has_comments = option(x, "{comment}") != NULL;
	const char *limit = option(x, "--last=");
	size_t last = limit != NULL ? strtoul(limit, NULL, 10) : x->r->n;
	size_t first = last < x->r->n ? x->r->n - last : 0;

	fputs("{\"archives\": [", x->c->out);
	for (size_t i = first; i < x->r->n; i++) {
		const struct stored_archive *a = &x->r->archives[i];

		if (has_comments && a->is_rotten && a->data.bytes == 0)
			return die(x, "IntegrityError");
		fprintf(x->c->out, "%s{\"id\": \"%u\", \"name\": \"%s",
		    i > first ? ", " : "", a->id, a->name);
		if (has_comments) {
			fputs("\", \"comment\": \"", x->c->out);
			put_json_text(x->c->out, a->comment);
		}
		fputs("\"}", x->c->out);
	}
	fprintf(x->c->out,
	    "], \"encryption\": {\"mode\": \"%s\"}, "
	    "\"repository\": {\"id\": \"%016x\"}}\n",
	    x->r->is_encrypted ? "repokey" : "none", x->r->id);
	return 0;
}

static int
info(struct run *x)
{
	const struct stored_archive *a = stored_archive(x->r, x->name);

	if (a == NULL)
		return die(x, "Archive.DoesNotExist");
	return fprintf(x->c->out,
		   "{\"archives\": [{\"stats\": {\"compressed_size\": %" PRId64
		   ", \"deduplicated_size\": %" PRId64 "}}]}\n",
		   a->data.bytes, a->data.bytes) < 0;
}

static bool
is_excluded(const struct run *x, const char *name)
{
	bool matches = false;

	for (const char *const *w = x->c->words; !matches && *w != NULL; w++) {
		const char *pattern = str_after(*w, "--exclude=re:");
		regex_t re;

		if (pattern == NULL)
			continue;
		if (regcomp(&re, pattern, REG_EXTENDED | REG_NOSUB) != 0)
			abort();
		matches = regexec(&re, name, 0, NULL, 0) == 0;
		regfree(&re);
	}
	return matches;
}

/* Only a file of patterns that includes single paths, and excludes the rest. */
static bool
is_included(const struct run *x, const char *name)
{
	const char *file = option(x, "--patterns-from=");
	char line[2 * FAKE_PATH], wanted[sizeof line];
	bool found = false;
	FILE *in;

	if (file == NULL)
		return !is_excluded(x, name);
	if ((in = fopen(file, "re")) == NULL)
		_exit(ERROR);
	snprintf(wanted, sizeof wanted, "+ pf:%s\n", name);
	while (!found && fgets(line, sizeof line, in) != NULL)
		found = str_same(line, wanted);
	fclose(in);
	return found;
}

static int
list_files(const struct run *x, const struct stored_archive *a)
{
	for (const struct stored_file *f = a->files; f < a->files + a->nfiles;
	     f++)
		if (is_included(x, f->name))
			fprintf(x->c->out, "%" PRId64 " %" PRId64 " %s%c",
			    f->time_s, f->bytes, f->name, '\0');
	return 0;
}

static int
list(struct run *x)
{
	const struct stored_archive *a;

	if (x->name == NULL)
		return list_archives(x);
	if ((a = stored_archive(x->r, x->name)) == NULL)
		return die(x, "Archive.DoesNotExist");
	if (option(x, "--format={mtime:%s} {size} {path}{NUL}") != NULL)
		return list_files(x, a);
	if (option(x, "{size}") != NULL)
		return fprintf(x->c->out, "%" PRId64, a->data.bytes) < 0;
	return fputs(a->has_gap ? "broken\n" : "healthy\n", x->c->out) < 0;
}

static int
extract(struct run *x)
{
	const struct stored_archive *a = stored_archive(x->r, x->name);

	if (a == NULL)
		return die(x, "Archive.DoesNotExist");
	if (a->is_rotten)
		return die(x, "IntegrityError");
	for (const struct stored_file *f = a->files;
	     option(x, "--stdout") != NULL && f < a->files + a->nfiles; f++) {
		if (!is_included(x, f->name))
			continue;
		if (option(x, "--list") != NULL)
			say(x, "INFO", "borg.output.list", f->name);
		for (int64_t at = 0; at < f->bytes; at += FAKE_CHUNK) {
			fake_read(&a->data, f->at + at, block,
			    part_of(f->bytes - at));
			fwrite(block, 1, part_of(f->bytes - at), x->c->out);
		}
		fflush(x->c->out);
	}
	if (a->has_gap)
		say(x, "WARNING", "", "File has damaged (all-zero) chunks.");
	return a->has_gap ? WARNING : 0;
}

static int
export_key(struct run *x)
{
	if (str_same(x->location[1], "-"))
		return fprintf(x->c->out, "BORG_KEY %016x\nkey\n", x->r->id) <
		    0;
	return files_write(x->location[1], "BORG_KEY", 8, NULL) != 0;
}

static int
do_nothing(struct run *x)
{
	(void)x;
	return 0;
}

/* --- Checking --- */

/* Returns whether it has found damage. */
static bool
check_archive(const struct run *x, struct stored_archive *a)
{
	char text[STORED_TEXT];

	if (a->is_rotten && option(x, "--repair") != NULL) {
		a->is_rotten = false;
		a->has_gap = true;
		a->data.chunks[0] = 0;
		a->id = ++all->ids;
	}
	snprintf(text, sizeof text,
	    "%s: %s: Previously missing file chunk is still missing "
	    "(Byte 0-%d, Chunk 5d).",
	    a->name, a->files[0].name, FAKE_CHUNK);
	if (a->has_gap)
		say(x, "INFO", "", text);
	return a->is_rotten;
}

static int
check(struct run *x)
{
	bool reads_files = option(x, "--archives-only") == NULL;
	bool reads_archives = option(x, "--repository-only") == NULL;
	bool is_bad;

	if (reads_files && option(x, "--repair") != NULL) {
		if (x->r->is_append_only) {
			say(x, "ERROR", "", "it is in append-only mode");
			return ERROR;
		}
		x->r->has_bad_file = false;
	}
	is_bad = reads_files && x->r->has_bad_file;
	for (size_t i = 0; reads_archives && i < x->r->n; i++)
		if (x->name == NULL ||
		    str_same(x->name, x->r->archives[i].name))
			is_bad |= check_archive(x, &x->r->archives[i]);
	if (reads_archives)
		say(x, "INFO", "", "Archive consistency check complete");
	if (is_bad && option(x, "--show-rc") != NULL)
		say(x, "WARNING", "", "terminating with warning status, rc 1");
	return is_bad ? WARNING : 0;
}

/* --- The command line --- */

static void
read_location(struct run *x, const char *const *word)
{
	const char *path, *end;

	while (**word != '/' && !str_begins(*word, "ssh://"))
		word++;
	x->location = word;
	path = **word == '/' ? *word : strchr(*word + strlen("ssh://"), '/');
	end = strstr(path, "::");
	x->name = end != NULL ? end + 2 : NULL;
	snprintf(x->path, sizeof x->path, "%.*s",
	    (int)(end != NULL ? (size_t)(end - path) : strlen(path)), path);
	x->r = stored_repository(x->path);
}

static bool
writes(const struct run *x, const char *command)
{
	if (str_same(command, "check"))
		return option(x, "--archives-only") == NULL ||
		    option(x, "--repair") != NULL;
	return !str_same(command, "extract") && !str_same(command, "info") &&
	    !str_same(command, "list");
}

int
fake_borg(const struct sweep_call *c)
{
	static const struct {
		const char *name;
		int (*run)(struct run *x);
	} commands[] = { { "check", check }, { "compact", do_nothing },
		{ "config", configure }, { "create", create },
		{ "delete", delete_archives }, { "extract", extract },
		{ "info", info }, { "key", export_key }, { "list", list } };
	const char *const *w = c->words + 1;
	struct run x = { .c = c };

	while (**w == '-')
		w += strcmp(*w, "--remote-path") == 0 ? 2 : 1;
	if (strcmp(*w, "serve") == 0) {
		while (fgetc(c->in) != EOF)
			continue;
		return 0;
	}
	read_location(&x, w);
	if (strcmp(*w, "init") == 0)
		return init(&x);
	if (x.r == NULL)
		return die(&x, "Repository.DoesNotExist");
	if (x.r->hides_log && freopen("/dev/null", "w", c->err) == NULL)
		return ERROR;
	if (option(&x, "--bypass-lock") != NULL) {
		EXPECT(x.r->is_unwritable && !writes(&x, *w),
		    "borg %s bypasses the lock", *w);
		x.r->is_unwritable &= !x.r->frees_space;
	} else if (x.r->is_unwritable) {
		return die(&x, "LockFailed");
	}
	if (x.r->is_locked)
		return die(&x, "LockTimeout");
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
		if (strcmp(*w, commands[i].name) == 0)
			return commands[i].run(&x);
	sweep_fail("no fake for borg %s", *w);
	return ERROR;
}

/* PATH REPOSITORY::ARCHIVE OPTION... */
int
fake_borg_on_host(const struct sweep_call *c)
{
	const struct fake_file *disk = fake_find(c->host, c->words[1]);
	struct stored_archive a = { .data.host = "gamma" };
	struct cksum_state sum = { 0 };
	struct run x = { .c = c };
	char text[CKSUM_TEXT];

	read_location(&x, c->words + 2);
	if (fgets(block, sizeof block, c->in) == NULL || disk == NULL)
		return ERROR;
	fputs("{\"original_size\": 512}\n", c->err);
	fputs("for the server", c->out);
	add_file(&a, "stdin");
	for (int64_t at = 0; at < disk->bytes; at += FAKE_CHUNK) {
		fake_read(disk, at, block, part_of(disk->bytes - at));
		cksum_add(&sum, block, part_of(disk->bytes - at));
		append(&a, part_of(disk->bytes - at));
	}
	cksum_format(text, &sum);
	fprintf(c->err, "xendeck-read: ok\nxendeck-sum: %s\n", text);
	return store(&x, &a);
}
