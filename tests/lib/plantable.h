#ifndef TESTS_LIB_PLANTABLE_H
#define TESTS_LIB_PLANTABLE_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/inventory.h"
#include "tests/lib/site.h"
#include "tests/lib/siteline.h"

/* Runs a table of planners' cases, which is a text file:
 *
 *	site NAME               lines of site.h, for `use`
 *	case What must hold
 *		use NAME            also one of tests/fixtures/sites.txt
 *		h0 is down          each line changes the site from then on
 *		$ resize db to=2G   a call that must succeed
 *		! resize db to=1G   one that must be refused, or fail
 *		> ...               its error, its steps in order, and its text
 *
 * A step is shown with its own arguments, and a task with those that its steps
 * share. A call that ends with "; KEY..." shows only those, and one that ends
 * with "; -" none. A * marks a step that keeps the VM from starting. A step
 * waits for the one before it, unless it says otherwise.
 *
 * GENERATE=1 rewrites the lines with >, but never turns a ! into a $. */

struct plancall {
	struct site *site;
	struct model *m;
	struct siteline line; /* the words after the command */
	struct plan *plan;
	struct buf *told; /* any other result */
	struct err *err;
};

struct plancommand {
	const char *name; /* NULL ends a list */
	int (*call)(const struct plancall *c);
};

void plantable_run(const char *path, const struct plancommand *commands);
/* Defines a cmocka test that does so. */
#define PLANTABLE(test, path, commands)                                        \
	static void test(void **state)                                         \
	{                                                                      \
		(void)state;                                                   \
		plantable_run(path, commands);                                 \
	}

/* The VM that the first word names. */
const struct vm *plancall_vm(const struct plancall *c);
/* The volume that a word names as HOST:PATH. */
const struct volume *plancall_volume(const struct plancall *c, size_t word);
bool plancall_flag(const struct plancall *c, const char *word);
/* Of KEY=VALUE. Without it: NULL, MODEL_NONE and 0. */
const char *plancall_option(const struct plancall *c, const char *key);
uint32_t plancall_host(const struct plancall *c, const char *key);
int64_t plancall_kb(const struct plancall *c, const char *key);

#endif
