/* Reads the files of a configuration and joins them to one text, keeping the
 * place of every line. The scanner (confscan.c) does the joining; here are the
 * files and the bounds on them. */
#include "backends/config/conftext.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/config/confscan.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

void
conftext_init(struct conftext *t)
{
	*t = (struct conftext){ 0 };
	buf_init(&t->text, 2 * (size_t)CONFTEXT_MAX);
}

void
conftext_free(struct conftext *t)
{
	buf_free(&t->text);
	x_free(t->lines);
	for (size_t i = 0; i < t->nfiles; i++)
		x_free(t->files[i]);
	x_free(t->files);
	conftext_init(t);
}

/* Reads a whole regular file; NULL and why. A device or a FIFO would block or
 * never end, hence the check before the first read. */
static char *
slurp(struct confscan *l, const char *path, size_t *n, const char **why)
{
	size_t room = CONFTEXT_MAX - l->t->bytes, have = 0;
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	struct stat st;
	ssize_t r;
	char *p;

	*why = NULL;
	if (fd < 0) {
		*why = strerror(errno);
		return NULL;
	}
	if (fstat(fd, &st) != 0)
		*why = strerror(errno);
	else if (S_ISDIR(st.st_mode))
		*why = "it is a directory";
	else if (!S_ISREG(st.st_mode))
		*why = "it is not a regular file";
	else if ((uintmax_t)st.st_size > room)
		*why = "it is larger than 4 MiB, or all files together are";
	if (*why != NULL) {
		close(fd);
		return NULL;
	}
	p = x_malloc(room + 1);
	while (have < room && (r = read(fd, p + have, room - have)) != 0) {
		if (r < 0 && errno == EINTR)
			continue;
		if (r < 0) {
			*why = strerror(errno);
			break;
		}
		have += (size_t)r;
	}
	close(fd);
	if (*why != NULL) {
		x_free(p);
		return NULL;
	}
	l->t->bytes += have;
	*n = have;
	return p;
}

/* A copy; or NULL. */
static char *
draft_of(const struct conftext *t, const char *path, size_t *n)
{
	for (size_t i = 0; t->drafts != NULL && i < t->drafts->nfiles; i++)
		if (strcmp(t->drafts->files[i].path, path) == 0) {
			*n = strlen(t->drafts->files[i].text);
			return x_strdup(t->drafts->files[i].text);
		}
	return NULL;
}

static void
scan(struct confscan *l, const char *path, const char *p, size_t n)
{
	if (l->t->copies != NULL) {
		char *text = x_strndup(p, n);

		if (strlen(text) != n)
			conf_errors_add(l->errs, path, 0, "it has a NUL byte");
		confdoc_add_file(l->t->copies, path, text);
		x_free(text);
	}
	confscan_text(l, path, p, n);
}

static void
read_file(struct confscan *l, const char *path,
    const struct conftext_place *from)
{
	const char *why = NULL;
	size_t n = 0;
	char *p = NULL;

	if (l->includes > CONFTEXT_INCLUDES_MAX)
		why = "includes are nested too deeply, or form a loop";
	else if (l->t->nfiles == CONFTEXT_FILES_MAX)
		why = "there are too many files";
	else if ((p = draft_of(l->t, path, &n)) == NULL)
		p = slurp(l, path, &n, &why);
	if (p == NULL) {
		conf_errors_add(l->errs, from != NULL ? from->file : path,
		    from != NULL ? from->line : 0, "cannot read%s%s: %s",
		    from != NULL ? " " : "", from != NULL ? path : "", why);
		l->fatal = true;
		return;
	}
	l->includes++;
	scan(l, path, p, n);
	l->includes--;
	x_free(p);
}

int
conftext_read(struct conftext *t, const char *path, struct conf_errors *errs)
{
	struct confscan l = { .t = t, .errs = errs, .include = read_file };

	read_file(&l, path, NULL);
	confscan_finish(&l);
	return l.fatal ? -1 : 0;
}

int
conftext_take(struct conftext *t, const char *name, const char *p, size_t n,
    struct conf_errors *errs)
{
	struct confscan l = { .t = t, .errs = errs, .include = read_file };

	if (n > CONFTEXT_MAX) {
		conf_errors_add(errs, name, 0, "it is larger than 4 MiB");
		return -1;
	}
	scan(&l, name, p, n);
	confscan_finish(&l);
	return l.fatal ? -1 : 0;
}

int
conftext_reread(struct conftext *t, const struct conf *c, struct conf_errors *errs)
{
	if (c->text != NULL)
		return conftext_take(t, "demo", c->text, strlen(c->text), errs);
	return conftext_read(t, c->file != NULL ? c->file : "", errs);
}

void
conftext_stamp(char out[CKSUM_TEXT], const struct conftext *t)
{
	cksum_text(out, t->text.p != NULL ? t->text.p : "", t->text.len);
}

struct conftext_place
conftext_place(const struct conftext *t, int line)
{
	if (t->nlines == 0)
		return (struct conftext_place){ NULL, 0 };
	if (line < 1)
		line = 1;
	if ((size_t)line > t->nlines)
		line = (int)t->nlines;
	return t->lines[line - 1];
}

void
conftext_excerpt(const struct conftext *t, int line, char *dst, size_t size)
{
	const char *p = t->text.p, *end, *stop;
	size_t n = 0;

	dst[0] = '\0';
	if (p == NULL)
		return;
	stop = p + t->text.len;
	for (int i = 1; i <= line && p < stop; i++) {
		size_t blanks;

		end = memchr(p, '\n', (size_t)(stop - p));
		n = (size_t)((end != NULL ? end : stop) - p);
		blanks = strspn(p, " ");
		if (blanks < n)
			utf8_clean(dst, size, p + blanks, n - blanks);
		p += n + 1;
	}
}
