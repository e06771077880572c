/* Reads, compares and stores a host's copy of the cluster's configuration
 * files. One copy replaces another only if its history continues the other's,
 * as in a fast-forward of git. So no clock decides, and no edit is lost. */
#include "backends/hasync/config_files.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"

#define HISTORY    ".history"
#define LAST_VALID ".valid"

enum { LINE = 17 }; /* of the history */

void
config_files_free(struct config_files *f)
{
	arena_free(&f->mem);
	f->n = 0;
	f->history = NULL;
}

/* Not what editors and xendeck itself leave beside a file. */
static bool
is_shared(const char *name)
{
	return name[0] != '\0' && strlen(name) < NAME_MAX / 2 &&
	    strchr(name, '/') == NULL &&
	    !globs_match(".* #* *~ *.old *.new", name);
}

static bool
stat_folder_of(struct stat *st, const char *path)
{
	char *folder =
	    x_asprintf("%.*s.", (int)(str_base_name(path) - path), path);
	bool found = stat(folder, st) == 0;

	x_free(folder);
	return found;
}

bool
config_files_has_path(const struct conf *conf, const char *path)
{
	struct stat ours, its;

	return conf->file != NULL && is_shared(str_base_name(path)) &&
	    stat_folder_of(&ours, conf->file) && stat_folder_of(&its, path) &&
	    ours.st_dev == its.st_dev && ours.st_ino == its.st_ino;
}

static const struct config_file *
find(const struct config_files *f, const char *name)
{
	for (size_t i = 0; i < f->n; i++)
		if (strcmp(f->v[i].name, name) == 0)
			return &f->v[i];
	return NULL;
}

int
config_files_add(struct config_files *f, struct config_file file,
    struct err *err)
{
	if (file.name == NULL || file.text == NULL || !is_shared(file.name) ||
	    find(f, file.name) != NULL)
		return err_set(err, ERR_FAILED,
		    "the settings have an invalid file name");
	if (f->n == CONFIG_FILES_MAX)
		return err_set(err, ERR_FAILED,
		    CONF_HA_FOLDER " has more than %d files", CONFIG_FILES_MAX);
	f->v[f->n++] = (struct config_file){ arena_strdup(&f->mem, file.name),
		arena_strdup(&f->mem, file.text), file.executable };
	return 0;
}

void
config_files_drop(struct config_files *f, const char *name)
{
	const struct config_file *found = find(f, name);

	if (found != NULL)
		f->v[found - f->v] = f->v[--f->n];
}

/* --- As bytes --- */

int
config_files_pack(struct buf *out, const struct config_files *f)
{
	int rc = bytes_put_text(out, f->history);

	for (size_t i = 0; i < f->n; i++) {
		rc |= bytes_put_text(out, f->v[i].name);
		rc |= bytes_put_text(out, f->v[i].text);
		rc |= bytes_put_u32(out, f->v[i].executable);
	}
	return rc;
}

int
config_files_unpack(struct config_files *f, struct bytes_in *in,
    struct err *err)
{
	char *history = bytes_text(in);
	int rc = 0;

	f->history = arena_strdup(&f->mem, history);
	x_free(history);
	while (rc == 0 && in->n > 0) {
		char *name = bytes_text(in), *text = bytes_text(in);

		rc = config_files_add(f,
		    (struct config_file){ name, text, bytes_u32(in) != 0 },
		    err);
		x_free(name);
		x_free(text);
	}
	if (rc == 0 &&
	    (in->bad || f->history == NULL || find(f, CONF_HA_FILE) == NULL))
		return err_set(err, ERR_FAILED, "the settings are incomplete");
	return rc;
}

/* --- The history --- */

static const char *
last_line(const char *history)
{
	size_t n = strlen(history);

	return history + (n > LINE ? n - LINE : 0);
}

enum config_files_order
config_files_compare(const char *a, const char *b)
{
	if (strcmp(a, b) == 0)
		return CONFIG_FILES_SAME;
	if (strncmp(a, b, strlen(b)) == 0)
		return CONFIG_FILES_NEWER;
	if (strncmp(a, b, strlen(a)) == 0)
		return CONFIG_FILES_OLDER;
	return strcmp(last_line(a), last_line(b)) == 0 ? CONFIG_FILES_EQUAL :
							 CONFIG_FILES_FORKED;
}

/* The order of the files does not matter. */
static void
sum_up(char out[LINE + 1], const struct config_files *f)
{
	uint64_t sum = 0;

	for (const struct config_file *x = f->v; x < f->v + f->n; x++) {
		uint64_t hash = hash_more(HASH_START + x->executable, x->name,
		    strlen(x->name) + 1);

		sum += hash_more(hash, x->text, strlen(x->text));
	}
	snprintf(out, LINE + 1, "%016" PRIx64 "\n", sum);
}

/* --- On disk --- */

static const char *
path_of(char out[PATH_MAX], const struct config_folder *folder,
    const char *name)
{
	snprintf(out, PATH_MAX, "%s/%s", folder->path, name);
	return out;
}

static int
load_file(struct config_files *f, const char *path, struct err *err)
{
	const char *name = strrchr(path, '/') + 1;
	struct stat st;
	struct buf text = BUF_INIT(CONFIG_FILES_BYTES);
	int rc;

	if (lstat(path, &st) != 0)
		return errno == ENOENT ? 0 : files_fail("read", path, err);
	if (S_ISDIR(st.st_mode))
		return 0;
	buf_puts(&text, "");
	rc = S_ISREG(st.st_mode) ? files_read(&text, path, err) : 0;
	if (!S_ISREG(st.st_mode) || strlen(text.p) != text.len)
		rc = err_set(err, ERR_FAILED,
		    "%s is no text file; move it elsewhere", path);
	if (rc == 0 && strcmp(name, HISTORY) == 0)
		f->history = arena_strdup(&f->mem, text.p);
	else if (rc == 0)
		rc = config_files_add(f,
		    (struct config_file){
			name, text.p, (st.st_mode & S_IXUSR) != 0 },
		    err);
	buf_free(&text);
	return rc;
}

static int
load_folder(struct config_files *f, const struct config_folder *folder,
    struct err *err)
{
	DIR *dir = opendir(folder->path);
	const struct dirent *e;
	char path[PATH_MAX];
	int rc = 0;

	f->history = "";
	if (dir == NULL)
		return files_fail("read", folder->path, err);
	while (rc == 0 && (e = readdir(dir)) != NULL)
		if (is_shared(e->d_name) || strcmp(e->d_name, HISTORY) == 0)
			rc =
			    load_file(f, path_of(path, folder, e->d_name), err);
	closedir(dir);
	return rc;
}

static int
check_conf(const struct config_folder *folder, struct err *err)
{
	struct conf_errors errs;
	char path[PATH_MAX];
	struct conf conf;
	int rc;

	conf_init(&conf);
	conf_errors_init(&errs);
	errs.check = folder->check;
	rc = confread_file(path_of(path, folder, CONF_HA_FILE), &conf, &errs);
	if (rc != 0)
		err_set(err, ERR_CONF, "%s:%d: %s",
		    errs.v->file != NULL ? errs.v->file : path, errs.v->line,
		    errs.v->text);
	conf_errors_free(&errs);
	conf_free(&conf);
	return rc;
}

static int
store_history(const struct config_files *f, const struct config_folder *folder,
    struct err *err)
{
	const struct config_file *conf = find(f, CONF_HA_FILE);
	char path[PATH_MAX];

	if (conf != NULL &&
	    files_write(path_of(path, folder, LAST_VALID), conf->text,
		strlen(conf->text), err) != 0)
		return -1;
	return files_write(path_of(path, folder, HISTORY), f->history,
	    strlen(f->history), err);
}

static int
note_change(struct config_files *f, const struct config_folder *folder,
    struct err *err)
{
	char line[LINE + 1], *longer;

	sum_up(line, f);
	if (f->n == 0)
		f->history = "";
	if (f->n == 0 || strcmp(line, last_line(f->history)) == 0)
		return 0;
	if (check_conf(folder, err) != 0)
		return -1;
	longer = x_asprintf("%s%s", f->history, line);
	f->history = arena_strdup(&f->mem, longer);
	x_free(longer);
	return store_history(f, folder, err);
}

int
config_files_load(struct config_files *f, const struct config_folder *folder,
    struct err *err)
{
	int lock = files_lock(folder->path, true, err), rc;

	if (lock < 0)
		return -1;
	rc = load_folder(f, folder, err);
	if (rc == 0)
		rc = note_change(f, folder, err);
	close(lock);
	return rc;
}

/* Either may be NULL. */
static int
replace_file(const char *name, const struct config_file *was,
    const struct config_file *now, const struct config_folder *folder,
    struct err *err)
{
	char path[PATH_MAX], old[PATH_MAX + sizeof ".old"];

	if (was != NULL && now != NULL && was->executable == now->executable &&
	    strcmp(was->text, now->text) == 0)
		return 0;
	snprintf(old, sizeof old, "%s.old", path_of(path, folder, name));
	if (was != NULL &&
	    files_write(old, was->text, strlen(was->text), err) != 0)
		return -1;
	if (now == NULL)
		return unlink(path) == 0 ? 0 : files_fail("remove", path, err);
	if (files_write(path, now->text, strlen(now->text), err) != 0)
		return -1;
	return chmod(path, now->executable ? 0700 : 0600) == 0 ?
	    0 :
	    files_fail("change", path, err);
}

/* At each moment, the files that the configuration names are there. */
static int
replace_all(const struct config_files *was, const struct config_files *f,
    const struct config_folder *folder, struct err *err)
{
	const struct config_file *conf = find(f, CONF_HA_FILE);

	for (const struct config_file *x = f->v; x < f->v + f->n; x++)
		if (x != conf &&
		    replace_file(x->name, find(was, x->name), x, folder, err) !=
			0)
			return -1;
	if (replace_file(CONF_HA_FILE, find(was, CONF_HA_FILE), conf, folder,
		err) != 0)
		return -1;
	for (const struct config_file *x = was->v; x < was->v + was->n; x++)
		if (find(f, x->name) == NULL &&
		    replace_file(x->name, x, NULL, folder, err) != 0)
			return -1;
	return store_history(f, folder, err);
}

int
config_files_store(const struct config_files *f,
    const struct config_folder *folder, const char *expected, struct err *err)
{
	struct config_files was = { .n = 0 };
	int lock = files_lock(folder->path, true, err), rc;

	if (lock < 0)
		return -1;
	rc = load_folder(&was, folder, err);
	if (rc == 0 && expected != NULL &&
	    (rc = note_change(&was, folder, err)) == 0 &&
	    strcmp(was.history, expected) != 0)
		rc = err_set(err, ERR_FAILED, "the settings are being changed");
	if (rc == 0)
		rc = replace_all(&was, f, folder, err);
	config_files_free(&was);
	close(lock);
	/* The history must end with this state before anyone edits it. */
	if (rc == 0)
		rc = config_files_load(&was, folder, err);
	config_files_free(&was);
	return rc;
}

void
config_files_rescue(const struct config_folder *folder)
{
	int lock = files_lock(folder->path, true, NULL);
	char path[PATH_MAX], other[PATH_MAX];
	struct buf text = BUF_INIT(CONFIG_FILES_BYTES);
	struct err why;

	if (lock < 0)
		return;
	if (check_conf(folder, &why) != 0 &&
	    files_read(&text, path_of(other, folder, LAST_VALID), NULL) == 0) {
		unlink(path_of(other, folder, CONF_HA_FILE ".invalid.old"));
		if ((link(path_of(path, folder, CONF_HA_FILE), other) == 0 ||
			errno == ENOENT) &&
		    files_write(path, text.p, text.len, NULL) == 0)
			fprintf(stderr,
			    "xendeck: %s; moved it to %s, and restored the "
			    "last valid one\n",
			    why.msg, other);
	}
	buf_free(&text);
	close(lock);
}
