/* Checks the files that the options of a new VM name. */
#include "tui/session/userfiles.h"

#include <sys/stat.h>

#include "backends/guestedit/userdata.h"
#include "backends/ssh/authkeys.h"
#include "backends/step/textfile.h"

/* A later step reads the file again, so it cannot be a pipe. */
static int
check_regular(const char *path, struct err *err)
{
	struct stat st;

	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		return 0;
	return err_set(err, ERR_USAGE, "%.300s is not a regular file", path);
}

int
userfiles_check_keys(const char *path, struct err *err)
{
	struct arena mem = { NULL };
	const char *text = NULL;

	if (check_regular(path, err) == 0)
		text = textfile_read(&mem, path, AUTHKEYS_MAX, NULL, err);
	if (text != NULL)
		text = authkeys_parse(&mem, path, text, err);
	arena_free(&mem);
	return text != NULL ? 0 : -1;
}

int
userfiles_check_user_data(const char *path, struct err *err)
{
	struct arena mem = { NULL };
	const bool is_valid = check_regular(path, err) == 0 &&
	    userdata_read(&mem, path, err) != NULL;

	arena_free(&mem);
	return is_valid ? 0 : -1;
}
