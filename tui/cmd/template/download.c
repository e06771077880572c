/* Parses the file or URL of an image or ISO, with its --checksum. A download is
 * trusted only by its checksum. */
#include "tui/cmd/template/download.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/sumsfile.h"

static bool
is_url(const char *word)
{
	return globs_match("http://* https://*", word);
}

/* Each new plan reads it again, so it cannot be a pipe. */
static int
read_file(struct checksum *sum, const char *path, const char *name,
    struct err *err)
{
	struct stat st;
	char *text;
	FILE *f;
	int rc;

	if (stat(path, &st) != 0 || !S_ISREG(st.st_mode) ||
	    st.st_size > SUMSFILE_MAX || (f = fopen(path, "re")) == NULL)
		return err_set(err, ERR_USAGE,
		    "expected a readable text file of at most 1 MiB");
	text = x_calloc(SUMSFILE_MAX + 1, 1);
	text[fread(text, 1, SUMSFILE_MAX, f)] = '\0';
	fclose(f);
	rc = sumsfile_find(sum, text, name, err);
	x_free(text);
	return rc;
}

static int
read_checksum(struct checksum *sum, const char *typed, const char *name,
    struct err *err)
{
	char path[VERB_PATH_MAX];

	if (sumsfile_line(sum, typed))
		return 0;
	if (is_url(typed))
		return err_set(err, ERR_USAGE,
		    "download that file first, or paste its line");
	if (verb_create_source(path, typed, "", NULL) != 0)
		return err_set(err, ERR_USAGE,
		    "expected sha256: and 64 hexadecimal digits (sha512: 128, "
		    "sha1: 40), a line with them, or a readable SUMS file");
	if (read_file(sum, path, name, err) != 0)
		return err_prefix(err, "%.200s", typed);
	return 0;
}

int
verb_download_read(struct verb_download *out, const char *source,
    const struct verb_call *call, struct err *err)
{
	const char *typed = verb_call_option(call, "--checksum");
	size_t end = strcspn(source, is_url(source) ? "?#" : "?"), start = end;
	struct checksum sum = { .algorithm = "" };

	while (start > 0 && source[start - 1] != '/')
		start--;
	snprintf(out->name, sizeof out->name, "%.*s", (int)(end - start),
	    source + start);
	out->checksum[0] = '\0';
	if (typed != NULL) {
		if (read_checksum(&sum, typed, out->name, err) != 0)
			return err_prefix(err, "--checksum");
		snprintf(out->checksum, sizeof out->checksum, "%s:%s",
		    sum.algorithm, sum.hex);
	}
	if (!is_url(source))
		return verb_create_source(out->file, source, VERB_IMAGE, err);
	snprintf(out->file, sizeof out->file, "%s", source);
	if (typed == NULL)
		return err_set(err, ERR_USAGE,
		    "--checksum: a URL needs the one that its publisher gives, "
		    "such as sha256:HEX");
	return 0;
}
