/* Follows a path link by link, and stops before a sick share, as share_walk of
 * backends/observe/sharemounts.sh does. That script has judged the shares. */
#include "backends/agent/sharegate.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/hostshare.h"
#include "core/model/unread.h"

enum { LINKS_MAX = 40 };

struct walk {
	char done[PATH_MAX]; /* without links, except for its last name */
	char *path;
	const char *ahead; /* within path */
	int links;
};

void
sharegate_update(struct sharegate *g, const char *facts)
{
	struct sharegate next = { .is_outdated = false };

	hostsetup_read(&next.facts, &next.mem, facts, strlen(facts));
	if (hostsetup_get(&next.facts, "late", "poll") != NULL) {
		g->is_outdated = true;
		sharegate_free(&next);
		return;
	}
	sharegate_free(g);
	*g = next;
}

void
sharegate_free(struct sharegate *g)
{
	arena_free(&g->mem);
}

static void
go_up(struct walk *w)
{
	char *slash = strrchr(w->done, '/');

	if (slash != NULL)
		*slash = '\0';
}

/* Takes the next name of the path. False at its end. */
static bool
advance(struct walk *w)
{
	const char *name = w->ahead + strspn(w->ahead, "/");
	size_t n = strcspn(name, "/"), used = strlen(w->done);

	w->ahead = name + n;
	if (n == 2 && str_begins(name, ".."))
		go_up(w);
	else if (n != 1 || name[0] != '.')
		snprintf(w->done + used, sizeof w->done - used, "/%.*s", (int)n,
		    name);
	return n > 0;
}

static void
follow_link(struct walk *w)
{
	char target[PATH_MAX], *path;
	ssize_t n = readlink(w->done, target, sizeof target);

	if (n <= 0 || ++w->links > LINKS_MAX)
		return;
	if (target[0] == '/')
		w->done[0] = '\0';
	go_up(w);
	path = x_asprintf("%.*s%s", (int)n, target, w->ahead);
	x_free(w->path);
	w->ahead = w->path = path;
}

/* What is wrong with the share on that folder; NULL if nothing, or no share. */
static const char *
fault_at(struct sharegate *g, const char *folder, bool needs_mount)
{
	char item[sizeof HOSTSHARE_ITEM + PATH_MAX];
	const char *row, *state = hostsetup_get(&g->facts, "share", folder);

	snprintf(item, sizeof item, HOSTSHARE_ITEM "%s", folder);
	if ((row = hostsetup_get(&g->facts, "share-health", item)) == NULL)
		return NULL;
	g->was_used = true;
	if (str_same(state, "unmounted"))
		return needs_mount && str_begins(row, "critical") ?
		    "is not mounted" :
		    NULL;
	if (str_same(state, "hung"))
		return "does not answer";
	if (str_same(state, "stale"))
		return "is stale";
	return g->is_outdated ? "was not checked in time" : NULL;
}

static bool
meets_fault(struct sharegate *g, const char *path, bool needs_mount,
    struct buf *unread)
{
	struct walk w = { .ahead = path };
	const char *fault = NULL;

	if (hostsetup_get(&g->facts, "share-health", NULL) == NULL)
		return false;
	while (advance(&w) &&
	    (fault = fault_at(g, w.done, needs_mount)) == NULL)
		follow_link(&w);
	if (fault != NULL)
		snprintf(g->blocked, sizeof g->blocked, "%.2000s%.2000s",
		    w.done, w.ahead);
	if (fault != NULL && unread != NULL)
		buf_printf(unread, UNREAD_FACT "\t%.*s\tthe share %s %s\n",
		    (int)strcspn(g->blocked, "\t\n"), g->blocked, w.done,
		    fault);
	x_free(w.path);
	return fault != NULL;
}

bool
sharegate_blocks(struct sharegate *g, const char *path, struct buf *unread)
{
	return meets_fault(g, path, false, unread);
}

void
sharegate_explain_empty(struct sharegate *g, const char *folder,
    struct buf *unread)
{
	meets_fault(g, folder, true, unread);
}
