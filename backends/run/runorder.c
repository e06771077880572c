/* See runorder.h. */
#define _GNU_SOURCE /* explicit_bzero */
#include "backends/run/runorder.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/quote.h"

enum {
	WORDS_MAX = 256,
	INPUT_MAX = 1000 * 1024, /* a channel takes 1 MiB */
	FORGET_MAX = 128,        /* ids: a quarter of a command line */
	LINE_WORD_MAX = 1024,
};

/* Takes the n words of argv, which has room for one more. */
static struct runorder *
make(enum runorder_kind kind, const char *id, const char *argv[], size_t n)
{
	struct runorder *o = x_calloc(1, sizeof *o);

	argv[n] = NULL;
	o->kind = kind;
	o->id = x_strdup(id);
	o->nids = 1;
	o->argv = argvcopy_new(argv);
	return o;
}

void
runorder_free(struct runorder *o)
{
	if (o == NULL)
		return;
	if (o->input != NULL) /* it may have a password in it */
		explicit_bzero(o->input, o->input_len);
	x_free(o->input);
	argvcopy_free(o->argv);
	x_free(o->id);
	x_free(o);
}

static bool
fits_a_line(const struct runorder *o)
{
	struct buf line = BUF_INIT(QUOTE_MAX);
	bool fits;

	fits = quote_argv(&line, (const char *const *)o->argv) == 0;
	buf_free(&line);
	return fits;
}

struct runorder *
runorder_start(const struct runscript_places *at, enum tristate sudo,
    const struct run *run, const char *who)
{
	const char *argv[WORDS_MAX];
	char numbers[RUNSCRIPT_NUMBERS], line[256];
	struct runorder *o;
	size_t n, words = 0;

	while (run->argv[words] != NULL)
		words++;
	if (words == 0 || words > WORDS_MAX - RUNSCRIPT_ARGS - 1 ||
	    run->input_len > INPUT_MAX)
		return NULL;
	snprintf(line, sizeof line, "%s, as %s", who, run->id);
	n = runscript_start(argv, numbers, at, sudo, run, line);
	memcpy(argv + n, run->argv, words * sizeof *argv);
	o = make(RUNORDER_START, run->id, argv, n + words);
	o->input = x_copyarray(run->input, run->input_len, 1);
	o->input_len = run->input_len;
	if (fits_a_line(o))
		return o;
	runorder_free(o);
	return NULL;
}

struct runorder *
runorder_attach(const struct runscript_places *at, enum tristate sudo,
    const char *id, const char *boot_id)
{
	const char *argv[RUNSCRIPT_ARGS + 1];
	size_t n = runscript_attach(argv, at, sudo, id, boot_id);

	return make(RUNORDER_ATTACH, id, argv, n);
}

struct runorder *
runorder_cancel(const struct runscript_places *at, enum tristate sudo,
    const char *id)
{
	const char *argv[RUNSCRIPT_ARGS + 1];
	size_t n = runscript_cancel(argv, at, sudo, id);

	return make(RUNORDER_CANCEL, id, argv, n);
}

struct runorder *
runorder_forget(const struct runscript_places *at, enum tristate sudo,
    const char *id)
{
	const char *argv[RUNSCRIPT_ARGS + 1];
	size_t n = runscript_forget(argv, at, sudo);

	argv[n++] = id;
	return make(RUNORDER_FORGET, id, argv, n);
}

bool
runorder_forget_also(struct runorder *o, const char *id)
{
	if (o->kind != RUNORDER_FORGET || o->nids == FORGET_MAX)
		return false;
	o->argv = argvcopy_add(o->argv, id);
	o->nids++;
	return true;
}

/* The shell reads them byte by byte, and not every shell keeps every byte. */
static bool
is_short_ascii(const char *word)
{
	size_t n = 0;

	while (word[n] >= ' ' && word[n] <= '~')
		n++;
	return word[n] == '\0' && n <= LINE_WORD_MAX;
}

bool
runorder_lines(const struct runorder *o, struct buf *out)
{
	char *const *words = o->argv + RUNSCRIPT_ORDER;
	size_t n = 0;

	if (o->input_len > 0)
		return false;
	for (; words[n] != NULL; n++)
		if (!is_short_ascii(words[n]))
			return false;
	if (buf_printf(out, "%zu\n", n) != 0)
		return false;
	for (size_t i = 0; i < n; i++)
		if (buf_printf(out, "%s\n", words[i]) != 0)
			return false;
	return true;
}

bool
runorder_follows(const struct runorder *o)
{
	return o->kind == RUNORDER_START || o->kind == RUNORDER_ATTACH;
}
