/* Keeps other users out of the files with passwords and passphrases. */
#include "backends/config/secretfile.h"

#include <sys/stat.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/conffiles.h"

/* NULL if that file has no secret. */
static const char *
path_of(const struct conffile *f)
{
	return globs_match("*password_file *passphrase_file secrets_file",
		   f->key.setting->name) ?
	    conf_get_text(f->key.setting, f->entry) :
	    NULL;
}

bool
secretfile_is_open(const char *path)
{
	struct stat st;

	return path != NULL && stat(path, &st) == 0 && S_ISREG(st.st_mode) &&
	    (st.st_mode & (S_IROTH | S_IWOTH)) != 0;
}

static int
note_open(void *arg, const struct conffile *f)
{
	if (!secretfile_is_open(path_of(f)))
		return 0;
	*(const char **)arg = path_of(f);
	return 1;
}

const char *
secretfile_find_open(const struct conf *c)
{
	const char *path = NULL;

	conffiles_each(c, note_open, (void *)&path);
	return path;
}

struct closing {
	const struct conf *before;
	const char *path;
};

static int
has_path(void *arg, const struct conffile *f)
{
	const struct closing *c = arg;

	return str_same(path_of(f), c->path);
}

static int
close_if_new(void *arg, const struct conffile *f)
{
	struct closing *c = arg;
	struct stat st;

	c->path = path_of(f);
	if (secretfile_is_open(c->path) &&
	    conffiles_each(c->before, has_path, c) == 0 &&
	    stat(c->path, &st) == 0)
		chmod(c->path, st.st_mode & (S_IRWXU | S_IRWXG));
	return 0;
}

void
secretfile_close_new(const struct conf *before, const struct conf *after)
{
	conffiles_each(after, close_if_new,
	    &(struct closing){ .before = before });
}
