/* What a change of settings means for rules that inherit. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/config/confread.h"
#include "backends/config/confwrite.h"
#include "backends/ha/readiness.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "tests/lib/unit.h"
#include "tui/session/harevision.h"
#include "tui/session/settings_rules.h"

#define GENERAL_BACKUP                                                         \
	"{ match = \"*\"; at = \"02:30\"; keep_monthly = 36; "                 \
	"exclude = [ \"*-swap\" ]; freeze = \"sync; true\"; }"
#define GENERAL_REPLICA "{ match = \"*\"; to = [ \"a\", \"b\" ]; }"

/* As host b has them under ha enable. */
static void
read_settings(struct conf *c, const char *rest)
{
	char *text =
	    x_asprintf("clusters = ( { name = \"c\"; hosts = ( "
		       "{ name = \"a\"; }, { name = \"b\"; } ); } );\n%s\n",
		rest);
	struct conf_errors errs;

	conf_init(c);
	conf_errors_init(&errs);
	if (confread_text("/etc/x.conf", text, strlen(text), c, &errs) != 0)
		fail_msg("%s: %s", text, errs.v->text);
	c->clusters->ha = HA_ON_HOSTS;
	c->hosts[1].is_self = true;
	c->text = text; /* in place of a file */
}

static void
draft(struct confdraft *d, const struct conf *c, const char *changes)
{
	struct err err = { 0 };

	if (confwrite_draft(d, c, c->stamp, changes, &err) != 0)
		fail_msg("%s: %s", changes, err.msg);
}

static void
test_an_heir_loses_nothing_in_silence(void **state)
{
	static const char *const cases[][2] = {
		{ "backup.*\n",
		    "backup.db no longer inherits keep_monthly = 36, freeze, "
		    "exclude = *-swap. Pruning deletes" },
		{ "backup.*.match\tweb*\n", "inherits keep_monthly = 36" },
		{ "backup.db.inherit\tfalse\n", "inherits keep_monthly = 36" },
		{ "replica.*\n", "replica.db no longer inherits to = a b." },
		{ "backup.db\n", NULL },
		{ "backup.*.match\td*\n", NULL },
	};
	struct model *m;
	struct conf c;

	(void)state;
	read_settings(&c,
	    "backups = ( { match = \"db\"; inherit = true; every = \"hourly\"; "
	    "}, " GENERAL_BACKUP " );\n"
	    "replicas = ( { match = \"db\"; inherit = true; every = \"1 min\"; "
	    "}, " GENERAL_REPLICA " );");
	m = model_new(&c);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct verb_result out = { .harmless = true };
		const char *said = cases[i][1];
		struct confdraft d;

		draft(&d, &c, cases[i][0]);
		assert_int_equal(settings_rules_review(&out, cases[i][0],
				     &d.conf, m, NULL),
		    0);
		if (said != NULL ? strstr(out.warning, said) == NULL :
				   out.warning[0] != '\0')
			fail_msg("%s: %s", cases[i][0], out.warning);
		assert_int_equal(out.harmless, said == NULL);
		confwrite_free(&d);
	}
	model_free(m);
	conf_free(&c);
}

/* Returns the folder that holds the report. */
static char *
report_older_peer(void)
{
	char *root = x_asprintf("%s/rulesXXXXXX",
	    getenv("TMPDIR") != NULL ? getenv("TMPDIR") : "/tmp");
	char *run, *path;
	FILE *f;

	assert_non_null(mkdtemp(root));
	run = x_asprintf("%s/run", root);
	path = x_asprintf("%s" READINESS_REPORT, root);
	assert_int_equal(mkdir(run, 0700), 0);
	assert_non_null(f = fopen(path, "w"));
	fputs("other-version\ta\txendeck 0.2.0\n", f);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(setenv("UPDATE_ROOT", root, 1), 0);
	x_free(run);
	x_free(path);
	return root;
}

/* Returns whether that release has the setting. If not, it must be refused. */
static bool
check_setting(const struct conf *c, const char *released, const char *kind,
    const char *name)
{
	char *line = x_asprintf("\n%s.%s\n", kind, name);
	char *change =
	    x_asprintf("%s%s%s\t1\n", kind, *kind != '\0' ? ".1." : "", name);
	bool is_released = strstr(released, line) != NULL;

	if (is_released != (harevision_check(c, change, NULL) == 0))
		fail_msg("an older peer would %sget %s",
		    is_released ? "not " : "", change);
	x_free(line);
	x_free(change);
	return is_released;
}

/* Its guard could not start with it. */
static void
test_an_older_peer_gets_no_new_setting(void **state)
{
	struct buf released = BUF_INIT(BUF_UNLIMITED);
	char *root = report_older_peer();
	size_t kept = 0, lines = 0;
	struct conf c;

	(void)state;
	assert_int_equal(files_read(&released,
			     "tests/fixtures/released/fad48a74/settings.txt",
			     NULL),
	    0);
	read_settings(&c, "");
	for (const struct confkind *k = confkinds; k->word != NULL; k++)
		for (const struct conf_setting *s =
			 conf_sections[k->section].settings;
		     s->name != NULL; s++)
			kept += check_setting(&c, released.p, k->word, s->name);
	for (const char *p = released.p; *p != '\0'; p++)
		lines += *p == '\n';
	assert_int_equal(kept, lines - 1); /* the first is a comment */
	conf_free(&c);
	buf_free(&released);
	assert_int_equal(files_remove_tree(root, NULL), 0);
	x_free(root);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_an_heir_loses_nothing_in_silence),
		cmocka_unit_test(test_an_older_peer_gets_no_new_setting),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
