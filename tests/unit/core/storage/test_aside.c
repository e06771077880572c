/* The states whose disks are set aside, by the table beside this file. */
#include <inttypes.h>
#include <string.h>

#include "core/actions/defplan.h"
#include "core/base/str.h"
#include "core/pools/asidelabel.h"
#include "core/storage/aside_return.h"
#include "core/storage/trash.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

/* Returns rc. After a refusal, the steps so far are dropped, as commands do. */
static int
finish(const struct plancall *c, int rc)
{
	if (rc != 0) {
		plan_cut(c->plan, 0);
		buf_clear(c->told);
	}
	return rc;
}

static void
put_point(const struct plancall *c, const struct aside_point *p)
{
	buf_printf(c->told, "%s: %s, ", p->name, aside_cause_name(p->cause));
	if (p->ms < 0)
		buf_puts(c->told, "no time");
	else
		buf_printf(c->told, "%" PRId64 " s ago",
		    (SITE_NOW_MS - p->ms) / 1000);
	buf_printf(c->told, ", on %s%s:", model_host(c->m, p->host)->name,
	    p->is_remembered ? " (remembered)" : "");
	for (size_t i = 0; i < p->ndisks; i++)
		buf_printf(c->told, " %s", p->disks[i].vdev);
	buf_puts(c->told, "\n");
}

static int
list(const struct plancall *c)
{
	struct aside_list l;

	aside_list(&l, plancall_vm(c), c->m);
	for (size_t i = 0; i < l.n; i++)
		put_point(c, &l.v[i]);
	if (l.n == 0)
		buf_puts(c->told, "none");
	aside_list_free(&l);
	return 0;
}

static int
label(const struct plancall *c)
{
	const struct asidelabel l = asidelabel_of(plancall_vm(c),
	    plancall_flag(c, "failover") ? ASIDE_FAILOVER : ASIDE_RESTORE,
	    c->m);

	buf_puts(c->told, l.timed);
	return 0;
}

/* To the point of the option `to`, or else the last. */
static int
go_back(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	const char *to = plancall_option(c, "to");
	const struct aside_point *p = NULL;
	struct aside_list l;
	int rc = -1;

	aside_list(&l, vm, c->m);
	for (size_t i = 0; i < l.n; i++)
		if (str_same(l.v[i].name, to))
			p = &l.v[i];
	if (to == NULL)
		p = aside_last(&l, vm, c->err);
	else
		assert_non_null(p);
	if (p != NULL)
		rc = aside_return(c->plan, c->told, vm, p, c->m, c->err);
	aside_list_free(&l);
	return finish(c, rc);
}

/* The lines about the kernel that a return leaves in the definition. */
static int
boot(const struct plancall *c)
{
	int rc = go_back(c);
	size_t write = defplan_first_write(c->plan);

	buf_clear(c->told);
	for (const char *s =
		 write < c->plan->n ? c->plan->steps[write].req.body : "";
	     *s != '\0'; s = str_next_line(s))
		if (str_begins(s, "kernel") || str_begins(s, "xendeck_until"))
			buf_printf(c->told, "%.*s\n", (int)strcspn(s, "\n"), s);
	if (c->told->len == 0)
		buf_puts(c->told, "unchanged");
	plan_cut(c->plan, 0);
	return rc;
}

static int
purge(const struct plancall *c)
{
	int rc =
	    trash_purge(c->plan, c->told, NULL, c->line.words[0], c->m, c->err);

	buf_clear(c->told);
	return finish(c, rc);
}

static int
undelete(const struct plancall *c)
{
	int rc = trash_recover(c->plan, c->told, NULL, c->line.words[0], c->m,
	    c->err);

	buf_clear(c->told);
	return finish(c, rc);
}

static const struct plancommand commands[] = {
	{ "list", list },
	{ "label", label },
	{ "return", go_back },
	{ "boot", boot },
	{ "purge", purge },
	{ "undelete", undelete },
	{ NULL, NULL },
};

PLANTABLE(points, "tests/unit/core/storage/aside.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(points) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
