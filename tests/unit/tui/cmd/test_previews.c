/* What commands plan, preview and advise in unusual states of a site. */
#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_print.h"
#include "core/doctor/doctor.h"
#include "core/model/dryrun.h"
#include "core/pools/marks.h"
#include "core/protect/remedy.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"
#include "tui/call/remedycall.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"

#define DB "/dev/vg0/db,raw,xvda,w"
#define THIN                                                                   \
	"h0,h1 pool lvm vg0 500G 100G\nh0,h1 pool thin vg0/thin 100G 60G\n"    \
	"h0 volume /dev/vg0/db 1G\nh0 vm db " DB "\n"
#define SAN                                                                    \
	"h0,h1 pool lvm vg0 500G 100G id=san trait=sanlock\n"                  \
	"h0,h1 volume /dev/vg0/db 1G id=db\nh0,h1 vm db " DB "\n"
#define INACTIVE                                                               \
	"h0 list pool|thin|vg0/thin|104857600||h0:vg0\n"                       \
	"h0 volume /dev/vg0/db 1G thin=thin\nh0 vm db " DB "\n"
#define DAILY "conf backups = ( { match = \"db\"; every = \"daily\"; } );\n"
#define DELETED_ON_H1                                                          \
	"h0 record db current generation=1~0000000a peer=h1|this-boot\n"       \
	"h1 record db gone generation=2~0000000b~0000000a source=h0 "          \
	"overruled=h0\n"
#define TEST_DISK "/dev/vg0/backup-test-123456-root"
#define TEST_RUNS                                                              \
	"h1 runs backup-test-123456 ; uuid = "                                 \
	"'7e57c04d-913a-4b6e-8f25-d70c68123456'\n"

static void
build(struct site *s, const char *lines)
{
	site_build(s, lines);
	s->conf.text = conf_print_text(&s->conf);
	dryrun_install(s->model, verb_dryrun);
}

/* Its refusal; or its warning, and the name and arguments of each step. */
static void
put_result(struct buf *out, const char *line, const struct model *m)
{
	struct verb_result r;
	struct verb_call call;
	struct err err;

	if (remedycall_read(&call, nouns, line, &err) != 0)
		fail_msg("%s: %s", line, err.msg);
	if (verb_call_plan(&r, &call, m, &err) != 0) {
		buf_printf(out, "refused: %s", err.msg);
	} else {
		buf_printf(out, "planned: %s\n", r.warning);
		for (const struct step *x = r.plan.steps;
		     x < r.plan.steps + r.plan.n; x++)
			if (x->req.op == REQ_TASK)
				buf_printf(out, "%s\n%s", x->req.arg2,
				    x->req.body);
		plan_free(&r.plan);
	}
	verb_call_free(&call);
}

static void
each_result_has_its_words(void **state)
{
	static const struct {
		const char *site, *line, *has, *lacks;
	} cases[] = {
		{ SAN "h0 runs db\n", "set db --max-vcpus 8",
		    "changes, run: xendeck reboot db --cold", "Then" },
		{ SAN "h0 runs db\nh1 is down\n", "set db --max-vcpus 8",
		    ". Then run: xendeck reboot db --cold", "changes, run" },
		{ THIN "conf vms = ( { match = \"d*\"; priority = 2; } );\n",
		    "set db --priority 3", "priority: 2 -> 3", "unset" },
		{ THIN "conf vms = ( { match = \"d*\"; description = \"a\"; } "
		       ");\n",
		    "set db --description b", "description: a -> b", "unset" },
		{ THIN DAILY "h0 is down\n", "backup run",
		    "db is not backed up", "commit" },
		{ THIN DAILY DELETED_ON_H1 "h0 is down\nnotice deleted db db\n",
		    "backup run", "planned: Nothing to do", "db" },
		{ THIN DAILY, "protect db --backup none", "xendeck unprotect",
		    "planned" },
		{ THIN "h1 volume " TEST_DISK " 1G\n" TEST_RUNS,
		    "volume repair", TEST_DISK, "/dev/vg0/db" },
		{ THIN "h1 volume " TEST_DISK " 1G\n", "volume repair",
		    "Nothing to do", TEST_DISK },
		{ INACTIVE, "volume create new 1G --pool vg0/thin --on h0",
		    "lvchange -ay /dev/vg0/thin", "planned" },
		{ THIN, "update h0 --with-disks --no-encrypt", "--no-encrypt",
		    "refused" },
		{ THIN, "update h0 --with-disks", "update_empty",
		    "--no-encrypt" },
	};
	size_t wrong = 0;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);
		struct site s;

		build(&s, cases[i].site);
		put_result(&text, cases[i].line, s.model);
		if (strstr(text.p, cases[i].has) == NULL ||
		    strstr(text.p, cases[i].lacks) != NULL) {
			print_error("case %zu, %s: %.300s\n", i, cases[i].line,
			    text.p);
			wrong++;
		}
		buf_free(&text);
		site_free(&s);
	}
	assert_int_equal(wrong, 0);
}

static bool
is_blocked(enum remedy_id id, const char *lines)
{
	char text[REMEDY_TEXT];
	struct site s;

	build(&s, lines);
	remedy_obstacle(text, &(struct remedy){ id, .vm = site_vm(&s, "db") },
	    s.model);
	site_free(&s);
	return text[0] != '\0';
}

static void
protect_is_checked_before_it_is_advised(void **state)
{
	(void)state;
	assert_false(is_blocked(REMEDY_SCHEDULE, THIN));
	assert_false(is_blocked(REMEDY_SCHEDULE, SAN));
	assert_true(is_blocked(REMEDY_SCHEDULE, SAN "h1 is down\n"));
	assert_true(is_blocked(REMEDY_SCHEDULE, THIN DELETED_ON_H1));
	assert_true(is_blocked(REMEDY_ADD_REPLICA, THIN "h1 is down\n"));
}

static void
a_price_is_no_obstacle(void **state)
{
	(void)state;
	assert_false(is_blocked(REMEDY_SCHEDULE,
	    "h0 pool lvm vg0 500G 0\nh0 volume /dev/vg0/db 1G\n"
	    "h0 vm db " DB "\nh0 runs db\n"));
}

static size_t
count_leftovers(const char *lines)
{
	struct doctor d = { .m = NULL };
	struct site s;
	size_t n;

	build(&s, lines);
	d.m = s.model;
	doctor_leftovers(&d);
	n = d.found.n;
	findings_free(&d.found);
	site_free(&s);
	return n;
}

static void
doctor_finds_the_disk_of_a_lost_test(void **state)
{
	const size_t usual = count_leftovers(THIN);

	(void)state;
	assert_true(count_leftovers(THIN "h1 volume " TEST_DISK " 1G\n") >
	    usual);
	assert_int_equal(count_leftovers(THIN "h1 volume " TEST_DISK " 1G\n"
					      "h1 vm own " TEST_DISK
					      ",raw,xvda,w\n"),
	    usual);
	assert_int_equal(count_leftovers(THIN
			     "h1 volume /dev/vg0/backup-test-1-root 1G\n"),
	    usual);
}

/* Marks are deleted to relieve a full pool. */
static void
an_inactive_pool_is_neither_empty_nor_full(void **state)
{
	struct site s;

	(void)state;
	build(&s, INACTIVE);
	assert_true(inventory_of(s.model)->pools->free_kb < 0);
	assert_true(marks_room_kb(inventory_of(s.model)->pools) > 0);
	site_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_result_has_its_words),
		cmocka_unit_test(protect_is_checked_before_it_is_advised),
		cmocka_unit_test(a_price_is_no_obstacle),
		cmocka_unit_test(doctor_finds_the_disk_of_a_lost_test),
		cmocka_unit_test(an_inactive_pool_is_neither_empty_nor_full),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
