/* The inventory. Hosts are asked side by side, and each line of a host's answer
 * gets its name in front, so that no host can speak for another. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/hosts/hostupdate.h"
#include "backends/pool/hostcall.h"
#include "backends/repository/storesize.h"
#include "backends/source/sources.h"
#include "backends/step/taskrun.h"
#include "backends/task/templates.h"
#include "backends/upkeep/backup_list.h"

enum { AT_ONCE = 32 };

/* A host that hangs must be given up before the whole listing is, or the other
 * hosts' answers would be lost too. */
enum { SILENCE_MS = 90000 };

struct question {
	const char *host, *places;
	struct tool tool;
	struct err err;
	int rc;
};

static void
print_answer(struct question *q)
{
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);

	if (q->rc == 0)
		q->rc = tool_finish(&q->tool, &out, &q->err);
	for (const char *s = out.len > 0 ? out.p : ""; *s != '\0';
	     s += strspn(s, "\n")) {
		printf("%s\t%.*s\n", q->host, (int)strcspn(s, "\n"), s);
		s += strcspn(s, "\n");
	}
	if (q->rc != 0)
		printf("%s\terror\t%s\n", q->host,
		    err_without(&q->err, q->host));
	tool_free(&q->tool);
	buf_free(&out);
}

static void
ask(struct question *q, struct taskrun *t)
{
	const char *input = taskrun_text(t, "%s\n", q->places);

	q->rc = hostcall_begin(&q->tool, t, q->host, TOOL_ARGV("list"),
	    SPAWN_PIPES, &q->err);
	q->tool.stall_ms = SILENCE_MS;
	if (q->rc == 0)
		q->rc = tool_write(&q->tool, input, strlen(input), &q->err);
	spawn_close_fd(&q->tool.child.in);
}

static void
list_hosts(struct taskrun *t)
{
	struct question v[AT_ONCE];
	const struct listed_host *h = t->args.list.hosts.v;
	const struct listed_host *end = h + t->args.list.hosts.n;
	size_t n;

	do {
		for (n = 0; n < AT_ONCE && h < end; n++, h++) {
			v[n].host = h->name;
			v[n].places = h->places;
			ask(&v[n], t);
		}
		for (size_t i = 0; i < n; i++)
			print_answer(&v[i]);
	} while (n == AT_ONCE);
}

/* Prints the inventory of core/model/inventory.h: each `list_host` with its
 * `places`, the templates and, if asked for, the backups. */
int
listing_step(struct taskrun *t, struct err *err)
{
	list_hosts(t);
	templates_list(t);
	sources_list(t);
	hostupdate_list();
	if (t->args.list.backups[0] != '\0')
		backup_list_print(t);
	if (t->args.list.store_sizes)
		storesize_list(t);
	if (tool_check_cancel(err) != 0)
		return -1;
	puts("\tlisted");
	return 0;
}
