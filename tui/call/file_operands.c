/* Finds the files that a command names, on this machine or on the one where it
 * was typed. A name never means a file on another machine unless the output
 * says so. */
#include "tui/call/file_operands.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/sumsfile.h"
#include "core/xen/firmware.h"
#include "tui/call/form_fields.h"
#include "tui/session/hopfiles.h"

/* Moves *f to the next operand or option. False after the last. */
static bool
take_word(struct verb_named *f, const struct verb_call *call)
{
	const size_t at = f->next++;
	const struct verb_option *o;

	f->option = NULL;
	if (at < call->args.n) {
		f->kind = at < VERB_OPERANDS ? call->verb->operands[at].file :
					       FILE_NONE;
		f->word = &call->args.v[at];
		return true;
	}
	if (2 * (at - call->args.n) >= call->options.n)
		return false;
	f->word = &call->options.v[2 * (at - call->args.n) + 1];
	f->option = f->word[-1];
	o = verb_find_option(call->verb, f->option);
	f->kind = o != NULL ? o->file : FILE_NONE;
	return true;
}

static bool
names_file(const struct verb_named *file)
{
	const char *word = *file->word;
	struct checksum sum;

	if (str_same(file->option, "--checksum") && sumsfile_line(&sum, word))
		return false;
	if (str_same(file->option, "--firmware") && !firmware_is_file(word))
		return false;
	if (file->kind == FILE_KEY && strcmp(word, "none") == 0)
		return false;
	return word[0] != '\0' &&
	    !globs_match(
		"http://* https://* ssh://* debootstrap:* /dev/std* /dev/null",
		word);
}

bool
verb_files_next(struct verb_named *f, const struct verb_call *call)
{
	while (take_word(f, call))
		if (f->kind != FILE_NONE && names_file(f))
			return true;
	return false;
}

bool
verb_files_is_result(enum verb_file_kind kind)
{
	return kind == FILE_NEW || kind == FILE_REPLACED ||
	    kind == FILE_DIRECTORY;
}

char *
verb_files_expand(const char *typed)
{
	const char *home = strncmp(typed, "~/", 2) == 0 ? getenv("HOME") : NULL;

	return home != NULL ? x_asprintf("%s%s", home, typed + 1) :
			      x_strdup(typed);
}

static bool
is_missing_input(const struct verb_named *f)
{
	char *path = verb_files_expand(*f->word);
	bool missing = access(path, F_OK) != 0;

	x_free(path);
	return missing && !verb_files_is_result(f->kind);
}

static void
report_place(const struct verb_named *f, const char *host)
{
	if (f->kind == FILE_SETTING)
		fprintf(stderr,
		    "xendeck: %s must exist on %s, not on your machine\n",
		    *f->word, host);
	else if (verb_files_is_result(f->kind))
		fprintf(stderr,
		    "xendeck: %s is written on %s, not on your machine\n",
		    *f->word, host);
	else
		fprintf(stderr, "xendeck: %s %s on %s, not on your machine\n",
		    is_missing_input(f) ? "looking for" : "using", *f->word,
		    host);
}

const char *const verb_files_keys[] = { "~/.ssh/id_ed25519.pub",
	"~/.ssh/id_ed25519_sk.pub", "~/.ssh/id_ecdsa.pub",
	"~/.ssh/id_ecdsa_sk.pub", "~/.ssh/id_rsa.pub", NULL };

char *
verb_files_own(const char *typed)
{
	char *path = hopfiles_host() != NULL ? hopfiles_path(typed, false) :
					       verb_files_expand(typed);

	if (path != NULL && access(path, R_OK) != 0)
		x_replace(&path, NULL);
	return path;
}

/* A clone has its origin's keys. */
bool
verb_files_wants_key(const struct verb_call *call)
{
	const char *const others[] = { "--ssh-key", "--clone", "--iso",
		"--there" };

	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (verb_call_flag(call, others[i]))
			return false;
	return call->verb->wants_key && !call->verb->is_screen;
}

void
verb_files_find_key(struct verb_call *call)
{
	if (verb_files_wants_key(call))
		for (size_t i = 0;
		     call->own_key == NULL && verb_files_keys[i] != NULL; i++)
			call->own_key = verb_files_own(verb_files_keys[i]);
}

void
verb_files_place(struct verb_call *call)
{
	const char *host = hopfiles_host();

	verb_files_find_key(call);
	if (host == NULL || !verb_files_are_taken(call->verb))
		return;
	for (struct verb_named f = { 0 }; verb_files_next(&f, call);) {
		char *path = hopfiles_path(*f.word, f.kind == FILE_DIRECTORY);

		if (path == NULL)
			report_place(&f, host);
		else
			x_replace(f.word, path);
		if (path != NULL && verb_files_is_result(f.kind))
			fprintf(stderr,
			    "xendeck: this runs on %s; the result is then "
			    "copied to your machine\n",
			    host);
		x_free(path);
	}
	hopfiles_settle();
}

void
verb_files_warn(struct verb_result *out, int rc, const struct verb_call *call,
    struct err *err)
{
	const char *host = hopfiles_host();

	for (struct verb_named f = { 0 };
	     host != NULL && verb_files_next(&f, call);) {
		char *sent = hopfiles_path(*f.word, false);
		const char *way = f.kind == FILE_SETTING ?
		    "" :
		    " For a file on your machine, run this command in the "
		    "shell.";

		if (sent == NULL && rc == 0) {
			verb_warn(out,
			    "%s means a path on %s, where this console runs.%s",
			    *f.word, host, way);
			out->harmless = false;
		} else if (sent == NULL && is_missing_input(&f)) {
			err_set(err, ERR_FAILED,
			    "%s: %.200s is not on %s, where this console "
			    "runs.%s",
			    f.option != NULL ? f.option : "the image", *f.word,
			    host, way);
		}
		x_free(sent);
	}
}
