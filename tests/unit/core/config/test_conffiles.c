/* Which files a configuration names. */
#include <string.h>

#include "backends/config/confread.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/config/conffiles.h"
#include "tests/lib/unit.h"

static int
put_file(void *arg, const struct conffile *f)
{
	char key[CONFKEY_TEXT];

	return buf_printf(arg, "%s %s%s%s%s\n", confkey_text(key, &f->key),
	    f->path, f->is_whole ? " whole" : "", f->may_differ ? " own" : "",
	    f->on_peers ? " peers" : "");
}

static void
expect(const char *cluster, const char *host, const char *rest,
    const char *files)
{
	char *text =
	    x_asprintf("clusters = ( { name = \"c\"; %s hosts = ( "
		       "{ name = \"a\"; %s }, { name = \"b\"; } ); } ); %s",
		cluster, host, rest);
	struct buf found = BUF_INIT(BUF_UNLIMITED);
	struct conf_errors errs;
	struct conf c;

	conf_init(&c);
	conf_errors_init(&errs);
	if (confread_text("/etc/x.conf", text, strlen(text), &c, &errs) != 0)
		fail_msg("%s: %s", text, errs.v->text);
	buf_puts(&found, "");
	assert_int_equal(conffiles_each(&c, put_file, &found), 0);
	assert_string_equal(found.p, files);
	buf_free(&found);
	conf_free(&c);
	x_free(text);
}

static void
test_paths(void **state)
{
	(void)state;
	expect("", "key = \"/k\";",
	    "journal = \"/j\"; metrics_file = \"/m\"; storage = { templates = "
	    "\"/t\"; "
	    "backup_store = \"/s\"; backup_passphrase_file = \"p w\"; };",
	    "storage.backup_passphrase_file /etc/p w whole\n"
	    "host.a.key /k whole own\n");
	expect("",
	    "fence = ( { agent = \"/opt/f\"; run_on = \"peer\"; password_file "
	    "= \"/p\"; } );",
	    "",
	    "fence.a.agent /opt/f peers\nfence.a.password_file /p whole "
	    "peers\n");
}

static void
test_options(void **state)
{
	(void)state;
	expect("migration_ssh = \"-p 22 -i /k -o UserKnownHostsFile=/h\";",
	    "fence = ( { agent = \"fence_x\"; options = [ "
	    "\"systems_uri=/redfish\", \"identity_file=/i\" ]; } );",
	    "history = \"postgresql://db/x?host=/run&sslrootcert=/ca\";",
	    "history /ca own\ncluster.c.migration_ssh /k own\n"
	    "cluster.c.migration_ssh /h own\nfence.a.options /i own\n");
}

static void
test_commands(void **state)
{
	static const char *const cases[][2] = {
		{ "/opt/a /b >>/var/log/c", "action.1.command /opt/a\n" },
		{ "A=/x '/opt/a b';/c", "action.1.command /opt/a b\n" },
		{ "/bin/sh /opt/a /b",
		    "action.1.command /bin/sh own\naction.1.command /opt/a\n" },
		{ "python3 /opt/a", "action.1.command /opt/a\n" },
		{ "ssh vm /sbin/fsfreeze", "" },
		{ "/opt/$XENDECK_VM", "" },
		{ "sh -c '/opt/a b'", "" },
		{ "'", "" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *action = x_asprintf(
		    "actions = ( { type = \"script\"; command = \"%s\"; } );",
		    cases[i][0]);

		expect("", "", action, cases[i][1]);
		x_free(action);
	}
	expect("", "",
	    "checks = ( { name = \"x\"; type = \"plugin\"; hosts = [ \"a\" ]; "
	    "command = \"/p\"; }, "
	    "{ name = \"y\"; type = \"plugin\"; hosts = [ \"a\" ]; command = "
	    "\"/q\"; run_on = \"target\"; } );",
	    "check.1.command /p\n");
}

static bool
has_keys(enum conf_section_id id)
{
	for (const struct confkind *kind = confkinds; kind->word != NULL;
	     kind++)
		if (kind->section == id)
			return true;
	return false;
}

/* A new setting whose name or manual speaks of a file must be classified. */
static void
test_no_setting_is_forgotten(void **state)
{
	(void)state;
	for (enum conf_section_id id = 0; id < CONF_NSECTIONS; id++)
		for (const struct conf_setting *s = conf_sections[id].settings;
		     s->name != NULL; s++) {
			bool is_known = s->type == CONF_PATH ||
			    s->file != CONF_FILE_BY_TYPE ||
			    s->file_options != NULL;
			bool sounds_so =
			    globs_match(
				"*file *command *script *hook *cert* *key",
				s->name) ||
			    globs_match("*[Ss]hell?command* *program?and* "
					"*program?that*",
				s->doc);

			if (conf_is_text(s) && sounds_so && !is_known)
				fail_msg("does %s name a file? Set its .file",
				    s->name);
			if (is_known && !has_keys(id))
				fail_msg("the section of %s has no keys",
				    s->name);
		}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_paths),
		cmocka_unit_test(test_options),
		cmocka_unit_test(test_commands),
		cmocka_unit_test(test_no_setting_is_forgotten),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
