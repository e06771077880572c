/* Only the user's words choose what is read and written on this machine. The
 * host has no say. */
#include "tui/cli/forward_files.h"

#include <errno.h>
#include <glob.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/guestpath.h"
#include "core/base/mem.h"
#include "tui/call/file_operands.h"

/* 0 or -1; or 1 if the host is too old, and its own file may do. */
static int
connect_for(struct forward_files *f, const char *typed, bool insists,
    struct err *err)
{
	if (f->link == NULL)
		f->link = hopfiles_open(f->hop, f->server, err);
	if (f->link != NULL)
		return 0;
	if (err->kind != ERR_USAGE)
		return -1;
	if (insists) {
		err->kind = ERR_FAILED;
		return -1;
	}
	fprintf(stderr, "xendeck: warning: %s means a file on %s: %s\n", typed,
	    f->hop->has_guard ? f->hop->conf->hosts[f->hop->host].name :
				"a host",
	    err->msg);
	return 1;
}

/* A dry run reads an image only if its plan depends on what is inside. */
static enum hopfiles_content
content_of(enum verb_file_kind kind, const struct verb_call *call)
{
	if (kind == FILE_BINARY)
		return HOPFILES_IMAGE;
	if (kind != FILE_IMAGE)
		return HOPFILES_TEXT;
	if (verb_call_flag(call, "--dry-run") &&
	    (call->verb->wants & WANT_SOURCE) == 0)
		return HOPFILES_NAME;
	return HOPFILES_IMAGE;
}

static int
send_input(struct forward_files *f, const struct verb_named *file,
    const char *path, struct err *err)
{
	enum hopfiles_content content = content_of(file->kind, f->call);
	int rc;

	if (access(path, F_OK) != 0) {
		fprintf(stderr, "xendeck: %s on your machine: %s\n", path,
		    strerror(errno));
		return 0;
	}
	rc = connect_for(f, *file->word, file->kind == FILE_KEY, err);
	if (rc != 0)
		return rc;
	/* "~/" would mean another path on the host. */
	if (file->kind == FILE_IMAGE && strcmp(path, *file->word) == 0)
		rc = hopfiles_compare(f->link, path, err);
	if (rc > 0)
		fprintf(stderr,
		    "Guard's host has the same %s, so it is not copied.\n",
		    path);
	if (rc != 0)
		return rc;
	if (content != HOPFILES_NAME)
		fprintf(stderr, "Copying %s to guard's host ...\n", path);
	return hopfiles_send(f->link, *file->word, path, content, err);
}

/* Before the host works for an hour. */
static int
check_result(const struct forward_files *f, struct err *err)
{
	char *copy = x_strdup(f->result), *parent = dirname(copy);
	struct stat st;
	int rc = 0;

	if (lstat(f->result, &st) == 0 &&
	    (f->result_kind != HOPFILES_REPLACE || !S_ISREG(st.st_mode)))
		rc = err_set(err, ERR_FAILED, "%s exists already", f->result);
	else if (access(parent, W_OK | X_OK) != 0 &&
	    (errno != ENOENT || f->result_kind != HOPFILES_TREE))
		rc = err_set(err, ERR_FAILED,
		    "cannot write to %s on your machine: %s. For a path on "
		    "guard's host, add --there",
		    parent, strerror(errno));
	x_free(copy);
	return rc;
}

static int
expect_result(struct forward_files *f, const struct verb_named *file,
    const char *path, struct err *err)
{
	const struct words *args = &f->call->args;
	bool insists = verb_call_flag(f->call, "--here");
	char inner[GUESTPATH_MAX + 2];
	int rc;

	if ((rc = connect_for(f, *file->word, insists, err)) != 0)
		return rc;
	if (file->kind == FILE_DIRECTORY) {
		if (guestpath_read(inner, args->v[args->n - 1], err) != 0)
			return -1;
		f->result = x_asprintf("%s/%s", path, guestpath_name(inner));
		f->result_kind = HOPFILES_TREE;
	} else {
		f->result = x_strdup(path);
		f->result_kind =
		    file->kind == FILE_NEW ? HOPFILES_NEW : HOPFILES_REPLACE;
	}
	if (check_result(f, err) != 0)
		return -1;
	return hopfiles_expect(f->link, *file->word, err);
}

int
forward_files_send(struct forward_files *f, struct err *err)
{
	bool stays = verb_call_flag(f->call, "--there");

	if (stays && verb_call_flag(f->call, "--here"))
		return err_set(err, ERR_USAGE,
		    "--here cannot be used with --there");
	if (stays)
		return 0;
	for (struct verb_named file = { 0 }; verb_files_next(&file, f->call);) {
		char *path = verb_files_expand(*file.word);
		int rc = 0;

		if (verb_files_is_result(file.kind))
			rc = expect_result(f, &file, path, err);
		else if (file.kind != FILE_SETTING)
			rc = send_input(f, &file, path, err);
		x_free(path);
		if (rc < 0)
			return err_prefix(err, "cannot copy %.150s",
			    *file.word);
	}
	return 0;
}

/* The console must open even if the host's disk is full. */
void
forward_files_send_keys(struct forward_files *f)
{
	enum { READING_S = 3 };
	char *pattern = verb_files_expand("~/.ssh/id_*.pub");
	/* An older host looks for no default key, and says that there is none.
	 */
	bool is_default = verb_files_wants_key(f->call);
	glob_t keys = { 0 };
	struct err err;
	int rc = 0;

	glob(pattern, 0, NULL, &keys);
	for (size_t i = 0; rc == 0 && i < keys.gl_pathc; i++) {
		const char *path = keys.gl_pathv[i];
		char *typed = x_asprintf("~/.ssh%s", strrchr(path, '/'));

		if (access(path, R_OK) == 0 &&
		    (rc = connect_for(f, typed, is_default, &err)) == 0)
			rc = hopfiles_send(f->link, typed, path, HOPFILES_TEXT,
			    &err);
		x_free(typed);
	}
	if (rc > 0)
		sleep(READING_S);
	if (rc < 0) {
		hopfiles_close(f->link, false);
		f->link = NULL;
	}
	globfree(&keys);
	x_free(pattern);
}

/* A command that failed can still have saved most files of a directory. */
static int
fetch_result(struct forward_files *f, int status, struct err *err)
{
	int rc = 1;

	if (status == 0 || f->result_kind != HOPFILES_NEW)
		rc = hopfiles_fetch(f->link, f->result, f->result_kind, err);
	if (rc < 0)
		return err_prefix(err, "cannot copy %.150s to your machine",
		    f->result);
	if (rc == 0) {
		fprintf(stderr, "Saved %s on your machine.\n", f->result);
		return status;
	}
	fprintf(stderr, "xendeck: %s was not written\n", f->result);
	return status != 0 ? status : ERR_FAILED;
}

int
forward_files_finish(struct forward_files *f, int rc, struct err *err)
{
	if (rc >= 0 && f->result != NULL &&
	    !verb_call_flag(f->call, "--dry-run"))
		rc = fetch_result(f, rc, err);
	hopfiles_close(f->link, rc >= 0);
	x_free(f->result);
	return rc;
}
