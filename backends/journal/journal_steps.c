/* SQL functions on the steps of tasks, so that no query has a step's name or
 * keys. step_is_round() and step_is_routine() take the column arg2, and the
 * others the body. */
#include "backends/journal/journal_db.h"
#include "core/commands/taskstep.h"

enum question { ROUND, ROUTINE, DELETES, SCHEDULED, ABOUT, SUBJECT };

static const struct function {
	const char *name;
	enum question question;
} functions[] = {
	{ "step_is_round", ROUND },
	{ "step_is_routine", ROUTINE },
	{ "step_deletes", DELETES },
	{ "step_is_scheduled", SCHEDULED },
	{ "step_about", ABOUT },
	{ "step_subject", SUBJECT },
};

static void
answer(sqlite3_context *c, int argc, sqlite3_value **argv)
{
	const struct function *f = sqlite3_user_data(c);
	const char *text = (const char *)sqlite3_value_text(argv[argc - 1]);
	char vm[TASK_VALUE] = "";

	switch (f->question) {
	case ROUND: sqlite3_result_int(c, taskstep_named(text)->round); break;
	case ROUTINE:
		sqlite3_result_int(c, taskstep_named(text)->routine);
		break;
	case DELETES: sqlite3_result_int(c, STEP_HAS(text, deletes)); break;
	case SCHEDULED:
		sqlite3_result_int(c, STEP_HAS(text, replica.scheduled));
		break;
	case ABOUT: STEP_NAME(vm, text, about); break;
	case SUBJECT: STEP_NAME(vm, text, subject); break;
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
}
