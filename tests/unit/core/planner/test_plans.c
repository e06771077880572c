/* tests/unit/golden/plans: a cluster, its rules and a goal, and behind --- the plan
 * as people read it. GENERATE=1 writes the plans anew; a person reads them then.
 * The checker reads them as well. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/planner/reorg_check.h"
#include "tests/lib/file.h"
#include "tests/lib/fleetcase.h"
#include "tests/lib/golden.h"

static const char line[] = "---\n";

/* The file as it should be; false: its case is wrong, or the plan is. */
static bool
plan(struct buf *out, char *text, struct err *err)
{
	char *end = strstr(text, line);
	struct fleetcase c;
	struct reorg r;
	bool ok;

	if (end == NULL)
		return err_set(err, ERR_FAILED, "no line ---") == 0;
	*end = '\0';
	if (fleetcase_read(&c, text, err) != 0) {
		fleetcase_free(&c);
		return false;
	}
	reorg_solve(&r, &c.f, &c.want);
	buf_puts(out, text);
	buf_puts(out, line);
	reorg_text(out, &r, &c.f);
	ok = reorg_check(&c.f, &c.want, &r, err) == 0;
	reorg_free(&r);
	fleetcase_free(&c);
	return ok;
}

static void
plans_read_well(void **state)
{
	glob_t files;

	(void)state;
	assert_int_equal(glob("tests/unit/golden/plans/*.txt", 0, NULL, &files),
	    0);
	assert_true(files.gl_pathc >= 100);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		char *text = file_text(files.gl_pathv[i]);
		struct err err;
		struct buf out;

		buf_init(&out, 1 << 20);
		if (!plan(&out, text, &err))
			fail_msg("%s: %s\n%s", files.gl_pathv[i], err.msg,
			    out.len > 0 ? out.p : "");
		golden_compare(files.gl_pathv[i], out.p);
		buf_free(&out);
		x_free(text);
	}
	globfree(&files);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(plans_read_well),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
