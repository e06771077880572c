/* Reads and writes the file with the passphrase of the backups. Its first line
 * is the passphrase. Each line "earlier: TEXT" has one that it has replaced,
 * which a dated copy or a disk on a shelf may still need. The default file is
 * backup.passphrase beside the configuration.
 *
 * A byte order mark, a CR and outer blanks are no part of a passphrase. Up to
 * 0.5.0 they were, so each line's exact bytes count as an earlier one. */
#define _GNU_SOURCE /* realpath */

#include "backends/repository/passfile.h"

#include <errno.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#include "backends/config/confwrite.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/usertext.h"
#include "core/base/utf8.h"

#define DEFAULT_NAME "backup.passphrase"
#define EARLIER      "earlier: "

enum { PASSPHRASE_MAX = 16384, FILE_MAX = 1 << 20 };

/* To be freed; NULL if the configuration has no file. */
static char *
default_path(const struct conf *conf)
{
	char real[PATH_MAX];

	if (conf->simulated || conf->file == NULL ||
	    realpath(conf->file, real) == NULL)
		return NULL;
	return x_asprintf("%s/" DEFAULT_NAME, dirname(real));
}

const char *
passfile_path(struct arena *mem, const struct conf *conf)
{
	const char *found = NULL;
	char *path;

	if (conf->backup_passphrase_file != NULL)
		return conf->backup_passphrase_file;
	path = default_path(conf);
	if (path != NULL && (access(path, F_OK) == 0 || errno != ENOENT))
		found = arena_strdup(mem, path);
	x_free(path);
	return found;
}

static bool
has(const struct passfile *p, const char *passphrase)
{
	for (size_t i = 0; i < p->n; i++)
		if (str_same(p->v[i], passphrase))
			return true;
	return false;
}

/* As its owner would type it. */
static const char *
typed_form(struct arena *mem, const char *line)
{
	char *text = usertext_decode(mem, line, strlen(line), NULL, NULL);
	const char *typed = text != NULL ? usertext_next_line(&text) : NULL;

	return typed != NULL && *typed != '\0' ? typed : line;
}

static void
add(struct passfile *p, const char *passphrase)
{
	if (!has(p, passphrase))
		p->v[p->n++] = passphrase;
}

/* `exact` gives each passphrase in both forms. */
static void
add_lines(struct passfile *p, struct arena *mem, const char *text, bool exact)
{
	for (const char *s = text; *s != '\0'; s = str_next_line(s)) {
		const char *line = s == text ? s : str_after(s, EARLIER);

		if (line == NULL)
			continue;
		line = arena_strndup(mem, line, strcspn(line, "\n"));
		add(p, typed_form(mem, line));
		if (exact)
			add(p, line);
	}
}

/* Control characters, odd blanks, marks without a width, and invalid UTF-8. */
static bool
has_invisible(const char *text)
{
	static const uint32_t ranges[][2] = { { 0, 0x1f }, { 0x7f, 0xa0 },
		{ 0xad, 0xad }, { 0x2000, 0x200f }, { 0x2028, 0x202f },
		{ 0x205f, 0x206f }, { 0x3000, 0x3000 }, { 0xfeff, 0xfeff },
		{ 0xfffd, 0xfffd } };
	uint32_t c;

	for (size_t left = strlen(text), n;
	     (n = utf8_decode(&c, text, left)) > 0; text += n, left -= n)
		for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++)
			if (c >= ranges[i][0] && c <= ranges[i][1])
				return true;
	return false;
}

/* The first line that is not what its owner may take it for; or 0. */
static size_t
find_flaw(const struct passfile *p, const char *text)
{
	size_t number = 2;

	if (has_invisible(p->v[0]))
		return 1;
	for (const char *s = str_next_line(text); *s != '\0';
	     s = str_next_line(s), number++)
		if (!str_begins(s, EARLIER) &&
		    strspn(s, " \t") < strcspn(s, "\n"))
			return number;
	return 0;
}

static size_t
count_lines(const char *text)
{
	return usertext_line_at(text, strlen(text));
}

/* A NUL follows the n bytes. */
static void
parse_bytes(struct passfile *p, struct arena *mem, const char *bytes, size_t n)
{
	const char *text = usertext_decode(mem, bytes, n, NULL, NULL);

	if (text == NULL)
		text = bytes;
	p->v = arena_array(mem, 2 * (count_lines(text) + count_lines(bytes)),
	    sizeof *p->v);
	p->n = 0;
	add(p, typed_form(mem, arena_strndup(mem, text, strcspn(text, "\n"))));
	add_lines(p, mem, bytes, true);
	add_lines(p, mem, text, false);
	p->flawed_line = text == bytes ? 1 : find_flaw(p, text);
}

void
passfile_parse(struct passfile *p, struct arena *mem, const char *text)
{
	parse_bytes(p, mem, text, strlen(text));
}

bool
passfile_is_present(const struct passfile *p, struct arena *mem,
    const char *passphrase)
{
	return str_same(typed_form(mem, passphrase), p->v[0]);
}

int
passfile_check_new(const struct passfile *p, struct err *err)
{
	if (p->flawed_line == 1)
		return err_set(err, ERR_REFUSED,
		    "%.200s: line 1 has an invisible character, or is not "
		    "UTF-8, so nobody could type that passphrase. Type it "
		    "again. If backups have it already, keep it in a second "
		    "line, after \"" EARLIER "\"",
		    p->path);
	if (p->flawed_line > 1)
		return err_set(err, ERR_REFUSED,
		    "%.200s: line %zu would be ignored, because only the first "
		    "line is the passphrase; leave only the passphrase in that "
		    "file",
		    p->path, p->flawed_line);
	return 0;
}

int
passfile_read(struct passfile *p, struct arena *mem, const struct conf *conf,
    struct err *err)
{
	struct buf text = BUF_INIT(FILE_MAX);
	struct err why;
	int rc = 0;

	*p = (struct passfile){ .path = passfile_path(mem, conf) };
	if (p->path != NULL && files_read(&text, p->path, &why) != 0)
		rc = err_set(err, ERR_FAILED, "no passphrase: %s", why.msg);
	if (rc == 0 && text.len > 0)
		parse_bytes(p, mem, text.p, text.len);
	else
		passfile_parse(p, mem, "");
	buf_free(&text);
	if (rc != 0 || p->path == NULL)
		return rc;
	if (p->v[0][0] == '\0')
		return err_set(err, ERR_FAILED,
		    "%.300s is empty; expected a passphrase in its first line",
		    p->path);
	if (strlen(p->v[0]) > PASSPHRASE_MAX)
		return err_set(err, ERR_FAILED,
		    "expected a passphrase of 1 to %d bytes in the first line "
		    "of %.300s",
		    PASSPHRASE_MAX, p->path);
	return 0;
}

bool
passfile_covers(const struct passfile *p, const struct passfile *other)
{
	for (size_t i = 0; i < other->n; i++)
		if (!has(p, other->v[i]))
			return false;
	return true;
}

/* 150 bits, without the characters that look alike on paper. */
int
passfile_generate(char out[PASSFILE_RANDOM], struct err *err)
{
	static const char letters[] = "abcdefghijkmnpqrstuvwxyz23456789";
	unsigned char bits[PASSFILE_RANDOM];

	if (getrandom(bits, sizeof bits, 0) != (ssize_t)sizeof bits)
		return err_set(err, ERR_FAILED,
		    "cannot create a passphrase: %s", strerror(errno));
	memcpy(out, "xxxxx-xxxxx-xxxxx-xxxxx-xxxxx-xxxxx", PASSFILE_RANDOM);
	for (size_t i = 0; out[i] != '\0'; i++)
		if (out[i] != '-')
			out[i] = letters[bits[i] % (sizeof letters - 1)];
	return 0;
}

/* Of several first backups at once, one wins, and all use its passphrase. */
int
passfile_create(const struct conf *conf, struct err *err)
{
	char *path = default_path(conf), *draft, text[PASSFILE_RANDOM];
	int rc;

	if (path == NULL)
		return err_set(err, ERR_FAILED,
		    "there is no configuration file");
	draft = x_asprintf("%s.new%ld", path, (long)getpid());
	rc = passfile_generate(text, err);
	if (rc == 0)
		rc = confwrite_secret(draft, text, err);
	if (rc == 0 && link(draft, path) != 0 && errno != EEXIST)
		rc = files_fail("create", path, err);
	unlink(draft);
	if (rc == 0)
		rc = files_sync(dirname(draft), err);
	x_free(draft);
	x_free(path);
	return rc;
}

static int
put_first(const struct conf *conf, struct arena *mem, struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char fresh[PASSFILE_RANDOM];
	struct passfile p;
	int rc;

	if (passfile_generate(fresh, err) != 0 ||
	    passfile_read(&p, mem, conf, err) != 0)
		return -1;
	buf_printf(&text, "%s\n", fresh);
	for (size_t i = 0; i < p.n; i++)
		buf_printf(&text, EARLIER "%s\n", p.v[i]);
	rc = confwrite_replace_secret(p.path, text.p, err);
	buf_free(&text);
	return rc;
}

/* The lock keeps two changes at once from losing a passphrase. */
int
passfile_renew(const struct conf *conf, struct err *err)
{
	struct arena mem = { NULL };
	struct passfile p;
	int rc = passfile_read(&p, &mem, conf, err), lock = -1;

	if (rc == 0 && p.path == NULL)
		rc = err_set(err, ERR_FAILED, "the backups have no passphrase");
	else if (rc == 0)
		lock =
		    files_lock(dirname(arena_strdup(&mem, p.path)), true, err);
	if (lock >= 0) {
		rc = put_first(conf, &mem, err);
		close(lock);
	}
	arena_free(&mem);
	return lock >= 0 ? rc : -1;
}
