/* SQL functions on the steps of tasks, so that no query has a step's name or
 * keys. step_purpose() takes the flags, mask_urls() any text, and the others
 * the body. same_answer() compares two outcomes. */
#include "backends/journal/journal_db.h"
#include "backends/journal/journal_routine.h"
#include "core/base/mem.h"
#include "core/base/outcome.h"
#include "core/base/weburl.h"
#include "core/commands/taskstep.h"
#include "core/jobs/purpose.h"

enum question { PURPOSE, DELETES, ABOUT, SUBJECT, MASKED };

static const struct function {
	const char *name;
	enum question question;
} functions[] = {
	{ "step_purpose", PURPOSE },
	{ "step_deletes", DELETES },
	{ "step_about", ABOUT },
	{ "step_subject", SUBJECT },
	{ "mask_urls", MASKED },
};

static void
put_purpose(sqlite3_context *c, int flags)
{
	if ((flags & PURPOSES) != 0)
		sqlite3_result_text(c,
		    (flags & REQUEST_FOR_ROUND) != 0  ? ROUTINE_ROUND :
			(flags & REQUEST_HOURLY) != 0 ? ROUTINE_HOURLY :
							"other",
		    -1, SQLITE_STATIC);
}

static void
compare_answers(sqlite3_context *c, int argc, sqlite3_value **argv)
{
	sqlite3_result_int(c,
	    outcome_is_same(or_empty((const char *)sqlite3_value_text(argv[0])),
		or_empty((const char *)sqlite3_value_text(argv[argc - 1]))));
}

static void
answer(sqlite3_context *c, int argc, sqlite3_value **argv)
{
	const struct function *f = sqlite3_user_data(c);
	const char *text = (const char *)sqlite3_value_text(argv[argc - 1]);
	char vm[TASK_VALUE] = "";

	switch (f->question) {
	case PURPOSE: put_purpose(c, sqlite3_value_int(argv[0])); break;
	case DELETES: sqlite3_result_int(c, STEP_HAS(text, deletes)); break;
	case ABOUT: STEP_NAME(vm, text, about); break;
	case SUBJECT: STEP_NAME(vm, text, subject); break;
	case MASKED:
		sqlite3_result_text(c, weburl_mask(text), -1, x_free);
		break;
	}
	if (vm[0] != '\0')
		sqlite3_result_text(c, vm, -1, SQLITE_TRANSIENT);
}

/* If this fails, so does each query that needs a function. */
void
journal_db_add_step_functions(struct journal_db *d)
{
	for (size_t i = 0; i < sizeof functions / sizeof *functions; i++)
		sqlite3_create_function(d->db, functions[i].name, 1,
		    SQLITE_UTF8 | SQLITE_DETERMINISTIC,
		    (void *)(uintptr_t)&functions[i], answer, NULL, NULL);
	sqlite3_create_function(d->db, "same_answer", 2,
	    SQLITE_UTF8 | SQLITE_DETERMINISTIC, NULL, compare_answers, NULL,
	    NULL);
}
