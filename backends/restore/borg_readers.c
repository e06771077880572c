/* The borgs of a restore. One borg decrypts and unpacks on one core, so several
 * share a disk's segments. The step takes their output in the disk's order. A
 * pipe holds less than a large segment, so each borg gets a buffer too, which
 * bounds how far it can run ahead of the bandwidth limit. */
#include "backends/restore/borg_readers.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/os/spare.h"
#include "backends/os/testenv.h"
#include "backends/pool/mover.h"
#include "backends/repository/borglock.h"
#include "core/base/mem.h"

enum {
	TICK_MS = 200,
	AHEAD_BYTES = 4 << 20,
	/* A borg's start takes about as long as reading that much. */
	LEAST_BYTES = 128 << 20,
	/* One borg reads at least so fast, and needs at most so much memory. */
	BORG_KB_S = 32 << 10,
	BORG_MEMORY_KB = 256 << 10,
};

static int64_t
least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

size_t
borg_readers_within(struct borg_readers_limits l)
{
	int64_t n = least(BORG_READERS_MAX, (int64_t)l.cores);

	n = least(n, l.bytes / LEAST_BYTES);
	n = least(n, l.memory_kb / BORG_MEMORY_KB);
	if (l.kb_s > 0)
		n = least(n, l.kb_s / BORG_KB_S);
	return n > 1 ? (size_t)n : 1;
}

/* Tests set XENDECK_TEST_READERS, as their disks are small. */
size_t
borg_readers_count(const struct taskrun *t, int64_t bytes)
{
	const char *set = testenv_get("XENDECK_TEST_READERS");
	const long forced = set != NULL ? strtol(set, NULL, 10) : 0;
	struct borg_readers_limits l = { bytes, t->conf->backup_kb_s,
		BORG_READERS_MAX, spare_memory_kb() };

	if (forced > 0)
		return (size_t)least(forced, BORG_READERS_MAX);
	if (borg_readers_within(l) > 1) /* only then is it worth the wait */
		l.cores = spare_cores();
	return borg_readers_within(l);
}

/* Readers share borg's lock, but take turns to enter and to leave it. */
int
borg_readers_add(struct borg_readers *all, size_t count,
    const struct repository *r, const char *const *words, struct err *err)
{
	struct tool *borg = &all->v[all->n++].borg;
	char **argv = argvcopy_new(TOOL_ARGV("extract", "--stdout",
	    count > 1 ? "--lock-wait=5" : NULL));
	int rc;

	for (; *words != NULL; words++)
		argv = argvcopy_add(argv, *words);
	rc = borglock_start(borg, r, (const char *const *)argv, err);
	argvcopy_free(argv);
	if (rc == 0)
		mover_widen(borg->child.out);
	return rc;
}

static bool
has_ahead(const struct borg_reader *x)
{
	return x->at < x->end;
}

static bool
can_read_ahead(const struct borg_reader *x)
{
	return !x->is_drained && x->end < AHEAD_BYTES;
}

/* Never blocks. */
static void
read_ahead(struct borg_reader *x)
{
	ssize_t n;

	if (x->ahead == NULL)
		x->ahead = x_malloc(AHEAD_BYTES);
	n = read(x->borg.child.out, x->ahead + x->end, AHEAD_BYTES - x->end);
	if (n > 0)
		x->end += (size_t)n;
	else if (n == 0 || errno != EAGAIN)
		x->is_drained = true;
}

static size_t
take_ahead(struct borg_reader *x, char *data, size_t n)
{
	n = x->end - x->at < n ? x->end - x->at : n;
	memcpy(data, x->ahead + x->at, n);
	x->at += n;
	if (x->at == x->end)
		x->at = x->end = 0;
	return n;
}

/* borg logs a file's name before its data. So the log is read last, and has the
 * name of all data that the poll has seen. */
bool
borg_readers_poll(struct borg_readers *all, size_t k)
{
	struct pollfd p[2 * BORG_READERS_MAX];
	const bool is_ready = has_ahead(&all->v[k]) || all->v[k].is_drained;

	for (size_t i = 0; i < all->n; i++) {
		const struct borg_reader *x = &all->v[i];

		p[2 * i] =
		    (struct pollfd){ can_read_ahead(x) ? x->borg.child.out : -1,
			    POLLIN, 0 };
		p[2 * i + 1] = (struct pollfd){ x->borg.child.err, POLLIN, 0 };
	}
	poll(p, 2 * all->n, is_ready ? 0 : TICK_MS);
	for (size_t i = 0; i < all->n; i++) {
		if (i != k && p[2 * i].revents != 0)
			read_ahead(&all->v[i]);
		if (i == k || p[2 * i + 1].revents != 0)
			tool_hear(&all->v[i].borg);
	}
	return is_ready || p[2 * k].revents != 0;
}

bool
borg_readers_has_ended(struct borg_readers *all, size_t k)
{
	struct borg_reader *x = &all->v[k];

	if (can_read_ahead(x))
		read_ahead(x);
	return x->is_drained && !has_ahead(x);
}

static ssize_t
read_some(struct borg_readers *all, size_t k, char *data, size_t n,
    struct err *err)
{
	struct borg_reader *x = &all->v[k];
	const int64_t since = tool_now_ms();

	while (!borg_readers_poll(all, k))
		if (tool_check_stall(&x->borg, since, err) != 0)
			return -1;
	if (has_ahead(x))
		return (ssize_t)take_ahead(x, data, n);
	return x->is_drained ? 0 : tool_read_some(&x->borg, data, n, err);
}

ssize_t
borg_readers_read(struct borg_readers *all, size_t k, char *data, size_t n,
    struct err *err)
{
	size_t got = 0;
	ssize_t more = 0;

	if (all->n == 1 && !has_ahead(&all->v[k]) && !all->v[k].is_drained)
		return tool_read(&all->v[k].borg, data, n, err);
	while (got < n &&
	    (more = read_some(all, k, data + got, n - got, err)) > 0)
		got += (size_t)more;
	return more < 0 ? -1 : (ssize_t)got;
}

void
borg_readers_free(struct borg_readers *all)
{
	for (size_t i = 0; i < all->n; i++) {
		tool_free(&all->v[i].borg);
		x_free(all->v[i].ahead);
	}
	memset(all, 0, sizeof *all);
}
