/* What a receiver gets, and what others see of its URL. */
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/monitor/notify_text.h"
#include "core/monitor/webhook.h"
#include "tests/lib/unit.h"

static const struct notification failure = { "alarm", "alarm", "host-down",
	"berlin", "adler", "adler", "", "", "[alarm] adler is unreachable",
	.title = "adler failed", .body = "adler failed.\ndb1 runs on falke.\n",
	.next = "Repair adler." };

static struct checkrun *
new_mail(const struct notification *n)
{
	char to[] = "ops";

	return notify_new_run(&(struct conf_reaction){ .type = REACT_MAIL,
				  .to = to },
	    n);
}

static void
a_mail_begins_with_sentences(void **state)
{
	struct checkrun *e = new_mail(&failure);

	(void)state;
	assert_non_null(strstr(e->input,
	    "\nSubject: [alarm] xendeck berlin: adler failed\n"));
	assert_non_null(strstr(e->input,
	    "\n\nadler failed.\ndb1 runs on falke.\n\nNext: Repair adler.\n\n"
	    "-- \ntext: [alarm] adler is unreachable\nevent: alarm\n"));
	checkrun_free(e);
}

static void
a_long_mail_fits_smtp_and_a_pipe(void **state)
{
	static char line[100000];
	struct notification n = failure;
	struct checkrun *e;

	(void)state;
	n.title = n.body = memset(line, 'x', sizeof line - 1);
	e = new_mail(&n);
	assert_in_range(strlen(e->input), 40000, 60000);
	for (const char *s = e->input; *s != '\0'; s = str_next_line(s))
		assert_in_range(strcspn(s, "\n"), 0, 998);
	checkrun_free(e);
}

static void
a_cut_keeps_whole_lines_and_the_next_step(void **state)
{
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	struct notification n = failure;
	struct arena mem = { NULL };
	const char *text;

	(void)state;
	for (int i = 0; i < 500; i++)
		buf_printf(&body, "db_%d runs on falke.\n", i);
	n.body = body.p;
	text = notify_text_message(&mem, &n,
	    (struct notify_style){ 2000, MARKUP_MARKDOWN, true });
	assert_in_range(strlen(text), 1900, 2000);
	assert_non_null(strstr(text, "adler failed\ndb\\_0 runs"));
	assert_non_null(strstr(text, "falke.\nThis message is cut short."));
	assert_non_null(strstr(text, "\n\nNext: Repair adler."));
	arena_free(&mem);
	buf_free(&body);
}

static void
a_chat_shows_a_single_sentence_once(void **state)
{
	struct notification n = failure;
	struct arena mem = { NULL };

	(void)state;
	n.title = n.body = n.next = NULL;
	assert_string_equal(notify_text_message(&mem, &n,
				(struct notify_style){ 2000, 0, true }),
	    "[alarm] xendeck berlin: adler is unreachable");
	arena_free(&mem);
}

static void
the_url_decides_the_service(void **state)
{
	(void)state;
	assert_string_equal(
	    webhook_service("https://hooks.slack.com/services/T/B/x"), "Slack");
	assert_string_equal(
	    webhook_service("https://discord.example/api/v10/webhooks/1/x"),
	    "Discord");
	assert_string_equal(webhook_service("https://me:pw@ntfy.example/xen"),
	    "ntfy");
	assert_string_equal(
	    webhook_service("https://discord.example/api/webhooks/1/x/slack"),
	    "Discord as Slack");
	assert_null(
	    webhook_service("https://ntfy.example/xen?tpl=1&m={{.text}}"));
	assert_null(webhook_service("https://ntfy.example/xen#json"));
	assert_null(webhook_service("https://ci.example/hooks/xen"));
}

static void
a_masked_url_keeps_only_its_site(void **state)
{
	char *text = weburl_mask("url = \"https://me:p@w@a.example:8/t\"; "
				 "'url=http://b?t' ssh://c/d");

	(void)state;
	assert_string_equal(text,
	    "url = \"https://a.example:8/...\"; 'url=http://b/...' ssh://c/d");
	x_free(text);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_mail_begins_with_sentences),
		cmocka_unit_test(a_long_mail_fits_smtp_and_a_pipe),
		cmocka_unit_test(a_cut_keeps_whole_lines_and_the_next_step),
		cmocka_unit_test(a_chat_shows_a_single_sentence_once),
		cmocka_unit_test(the_url_decides_the_service),
		cmocka_unit_test(a_masked_url_keeps_only_its_site),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
