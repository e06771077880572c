/* Which files a change of the settings copies to all hosts. */
#include <string.h>

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "tests/lib/unit.h"
#include "tui/session/settings_files.h"

/* As host b has them under ha enable. */
static void
read_settings(struct conf *c, const char *host, const char *rest)
{
	char *text =
	    x_asprintf("clusters = ( { name = \"c\"; hosts = ( "
		       "{ name = \"a\"; %s }, { name = \"b\"; } ); } ); %s",
		host, rest);
	struct conf_errors errs;

	conf_init(c);
	conf_errors_init(&errs);
	if (confread_text("/etc/x.conf", text, strlen(text), c, &errs) != 0)
		fail_msg("%s: %s", text, errs.v->text);
	c->clusters->ha = HA_ON_HOSTS;
	c->hosts[1].is_self = true;
	x_free(text);
}

static bool
copies(const char *host, const char *rest)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	struct verb_result out = { .incomplete = false };
	struct conf before, after;
	bool copied;

	plan_init(&out.plan);
	read_settings(&before, "", "");
	read_settings(&after, host, rest);
	assert_int_equal(settings_files_adopt(&out, &changes, &before, &after,
			     NULL),
	    0);
	copied = out.plan.password != NULL;
	assert_int_equal(changes.len > 0, copied);
	plan_free(&out.plan);
	buf_free(&changes);
	conf_free(&before);
	conf_free(&after);
	return copied;
}

/* With b's key, a could not log in to b, nor to any host that knows that key
 * only from b's addresses. */
static void
test_each_host_keeps_its_own_ssh_files(void **state)
{
	(void)state;
	assert_true(copies("",
	    "storage = { backup_passphrase_file = \"/dev/null\"; };"));
	assert_false(copies("key = \"/dev/null\";", ""));
	assert_false(copies("known_hosts = \"/dev/null\";", ""));
	assert_false(copies("ssh_config = \"/dev/null\";", ""));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_each_host_keeps_its_own_ssh_files),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
