/* A priority or a description can be in a VM's definition and in its rules.
 * After each command that sets one, the given value is in effect, or the
 * command has failed. The commands come from the command table. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/xen/defread.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"
#include "tui/call/remedycall.h"
#include "tui/cli/nouns.h"
#include "tui/session/settings.h"

#define SITE                                                                   \
	"h0,h1 pool lvm vg0 500G 100G\nh0,h1 pool thin vg0/thin 100G 60G\n"    \
	"h0 volume /dev/vg0/db 1G\n"                                           \
	"list template|debian|2097152|cloud-init|pvh||1f\n"                    \
	"h0 vm db /dev/vg0/db,raw,xvda,w"
#define OLD "priority = 9; description = \"old\"; "

static const char *const definitions[] = { "",
	" ; xendeck_priority = 7; xendeck_description = 'older'" };

static const char *const rules[] = {
	"",
	"{ match = \"*\"; " OLD "}",
	"{ match = \"db*\"; " OLD "}",
	"{ match = \"db\"; " OLD "}, { match = \"db2\"; " OLD "}",
	"{ match = \"db\"; inherit = true; }, { match = \"*\"; " OLD "}",
	"{ match = \"?b\"; " OLD "}, { match = \"*\"; }",
};

static const struct fact {
	const char *name, *value;
} facts[] = { { "priority", "1" }, { "priority", "5" }, { "priority", "7" },
	{ "description", "new" }, { "description", "older" } };

/* What each command needs beside the option, and the VM that it is about. */
static const struct use {
	const char *command, *operands, *vm;
} uses[] = {
	{ "set", "db", "db" }, { "rule set", "db", "db" },
	{ "rule set", "d*", "db" }, { "protect", "db", "db" },
	{ "protect", "d*", "db" },
	{ "create", "db2 -t debian --no-start", "db2" },
	{ "clone", "db db2 --no-start", "db2" },
	{ "import", NULL, NULL }, /* needs an image, and is create otherwise */
};

/* To be freed. */
static char *
value_after(const struct plan *p, const char *fact, const char *name,
    struct site *s)
{
	struct vm vm = { .def_priority = 0 };
	struct arena mem = { NULL };
	const char *changes = "";
	struct conf after;
	char *value;

	if (str_same(name, "db"))
		vm = *site_vm(s, name);
	for (const struct step *x = p->steps; x < p->steps + p->n; x++) {
		struct def d;

		if (x->req.op == REQ_CONFIGURE)
			changes = x->req.body;
		if (x->req.op != REQ_DEF_WRITE)
			continue;
		def_read(&d, &mem, x->req.body, strlen(x->req.body));
		vm.def_priority = d.priority;
		vm.def_description = d.description != NULL ?
		    arena_strdup(&mem, d.description) :
		    NULL;
	}
	conf_init(&after);
	assert_int_equal(settings_draft(&after, &s->conf, changes, NULL), 0);
	vm.conf = conf_find_vm(&after, 0, name);
	value = str_same(fact, "priority") ?
	    x_asprintf("%d", vm_priority(&vm) > 0 ? vm_priority(&vm) : 5) :
	    x_strdup(vm_description(&vm));
	conf_free(&after);
	arena_free(&mem);
	return value;
}

/* Only a refusal that names the way on is a proper failure. */
static void
check_at(const char *lines, const char *line, const struct fact *f,
    const char *vm)
{
	struct verb_result r;
	struct verb_call call;
	struct site s;
	struct err err;

	site_build(&s, lines);
	s.conf.text = conf_print_text(&s.conf);
	if (remedycall_read(&call, nouns, line, &err) != 0)
		fail_msg("%s: %s", line, err.msg);
	if (verb_call_plan(&r, &call, s.model, &err) == 0) {
		char *value = value_after(&r.plan, f->name, vm, &s);

		if (!str_same(value, f->value))
			fail_msg("%s leaves %s at:\n%s", line, value, lines);
		x_free(value);
		plan_free(&r.plan);
	} else if (strstr(err.msg, "first run: xendeck set db") == NULL ||
	    str_begins(line, "set ")) {
		fail_msg("%s: %s, at:\n%s", line, err.msg, lines);
	}
	verb_call_free(&call);
	site_free(&s);
}

static void
check_everywhere(const char *line, const struct fact *f, const char *vm)
{
	for (size_t d = 0; d < sizeof definitions / sizeof *definitions; d++)
		for (size_t r = 0; r < sizeof rules / sizeof *rules; r++) {
			char *lines =
			    x_asprintf(SITE "%s\nconf vms = ( %s );\n",
				definitions[d], rules[r]);

			check_at(lines, line, f, vm);
			x_free(lines);
		}
}

static void
check_command(const struct verb *v, const struct fact *f)
{
	char option[32], line[200];
	bool is_known = false;

	snprintf(option, sizeof option, "--%s", f->name);
	if (v->use_of != NULL || !verb_has_option(v, option))
		return;
	for (size_t i = 0; i < sizeof uses / sizeof *uses; i++) {
		if (!str_same(uses[i].command, v->name))
			continue;
		is_known = true;
		if (uses[i].operands == NULL)
			continue;
		snprintf(line, sizeof line, "%s %s %s %s", v->name,
		    uses[i].operands, option, f->value);
		check_everywhere(line, f, uses[i].vm);
	}
	if (!is_known)
		fail_msg("%s %s needs a row in uses", v->name, option);
}

static void
the_given_value_is_in_effect(void **state)
{
	char line[200];

	(void)state;
	for (const struct fact *f = facts;
	     f < facts + sizeof facts / sizeof *facts; f++) {
		FOR_EACH_VERB (v, nouns)
			check_command(v, f);
		snprintf(line, sizeof line, "config set vm.db.%s %s", f->name,
		    f->value);
		check_everywhere(line, f, "db");
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_given_value_is_in_effect),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
