/* Rows that are ticked off. */
#include <locale.h>
#include <string.h>

#include "tests/lib/unit.h"
#include "tui/widgets/checklist.h"

/* A tile of the wall has no spare lines. */
static void
a_loss_is_whole_or_absent(void **state)
{
	static const char loss[] = "lost its writes after 19:57:30";

	(void)state;
	for (int width = 30; width < 100; width++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);
		struct checklist l = { .n = 0 };
		struct doc d;

		checklist_add(&l,
		    (struct tick){ TICK_DONE, "test10", "restarted on falke",
			loss, .warns = true });
		doc_init(&d, width, false);
		checklist_put(&d, &l, 1);
		canvas_dump(&d.c, &text);
		if (width >= 41 || strstr(text.p, "lost") != NULL)
			assert_non_null(strstr(text.p, loss));
		buf_free(&text);
		doc_free(&d);
		checklist_free(&l);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_loss_is_whole_or_absent),
	};

	if (setlocale(LC_ALL, "C.UTF-8") == NULL)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
