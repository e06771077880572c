/* The timeline of a VM, by the table beside this file. */
#include "core/base/mem.h"
#include "core/restore/wayback.h"
#include "core/storage/backup.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

static void
put_point(struct buf *out, const struct timeline_point *p)
{
	buf_printf(out, "%s %s in %s", timeline_kind_name(p->kind), p->name,
	    p->place);
	if (p->ms >= 0)
		buf_printf(out, ", %lld min old",
		    (long long)(SITE_NOW_MS - p->ms) / 60000);
	if (p->changed_kb >= 0)
		buf_printf(out, ", changed %lld", (long long)p->changed_kb);
	if (p->backup != NULL)
		buf_printf(out, ", from %s", p->backup->store);
	buf_printf(out, "%s%s%s%s%s%s\n", p->is_partial ? ", partial" : "",
	    p->is_kept ? ", kept" : "", p->is_surge ? ", surge" : "",
	    p->is_held ? ", held" : "", p->obstacle != NULL ? ", " : "",
	    p->obstacle != NULL ? p->obstacle : "");
}

static int
points(const struct plancall *c)
{
	struct timeline t;

	timeline_read(&t, c->m, 0, c->line.words[0]);
	for (size_t i = 0; i < t.n; i++)
		put_point(c->told, &t.v[i]);
	if (t.vm == NULL)
		buf_puts(c->told, "no such VM now\n");
	if (t.store_gap != NULL)
		buf_printf(c->told, "stores: %s\n", t.store_gap);
	if (t.host_gap != NULL)
		buf_printf(c->told, "hosts: %s\n", t.host_gap);
	timeline_free(&t);
	return 0;
}

static int
until(const struct plancall *c)
{
	struct timeline_choice choice;
	struct timeline t;

	timeline_read(&t, c->m, 0, c->line.words[0]);
	choice = timeline_until(&t, backup_id_ms(c->line.words[1]),
	    plancall_flag(c, "backups"));
	buf_printf(c->told, "%s, skipping %s, before %s",
	    choice.point != NULL ? choice.point->name : "none",
	    choice.skipped != NULL ? choice.skipped->name : "none",
	    choice.next != NULL ? choice.next->name : "none");
	timeline_free(&t);
	return 0;
}

static int
newest(const struct plancall *c)
{
	const struct timeline_point *held;
	struct timeline_choice choice;
	struct timeline t;
	int rc;

	timeline_read(&t, c->m, 0, c->line.words[0]);
	rc = wayback_newest(&choice, &t, plancall_flag(c, "backups"), c->m,
	    c->err);
	if (rc == 0)
		buf_printf(c->told, "%s, skipping %s",
		    choice.point != NULL ? choice.point->name : "none",
		    choice.skipped != NULL ? choice.skipped->name : "none");
	if (rc == 0 && choice.point != NULL &&
	    (held = wayback_before_surge(&t, choice.point)) != NULL)
		buf_printf(c->told, ", in a surge after %s", held->name);
	timeline_free(&t);
	return rc;
}

static int
owners(const struct plancall *c)
{
	size_t n;
	struct timeline_owner *v = timeline_owners(&n, c->m);

	for (size_t i = 0; i < n; i++)
		buf_printf(c->told, "%s\n", v[i].name);
	x_free(v);
	return 0;
}

static const struct plancommand commands[] = {
	{ "points", points },
	{ "until", until },
	{ "newest", newest },
	{ "owners", owners },
	{ NULL },
};

PLANTABLE(timelines, "tests/unit/core/restore/timeline.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(timelines) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
