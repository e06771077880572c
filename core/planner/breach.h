#ifndef CORE_PLANNER_BREACH_H
#define CORE_PLANNER_BREACH_H

#include "core/model/model.h"
#include "core/planner/fleet.h"

/* The placement rules that running VMs break, hard and soft ones alike. */

/* The gravest comes last, but any hard rule is graver than a soft one. */
enum breach_kind {
	BREACH_NONE,
	BREACH_HOME,
	BREACH_TOGETHER,
	BREACH_APART,
	BREACH_ALLOWED,
};

enum { BREACH_TEXT = 800 };

struct breach {
	enum breach_kind kind;
	uint32_t vm, host;     /* of the fleet */
	uint32_t group, other; /* of APART and TOGETHER */
	bool hard;             /* no plan would break it */
};

/* The gravest one. A VM that is stopped, or on an unreachable host, has none.
 */
struct breach
breach_of(const struct fleet *f, uint32_t vm, const struct model *m);
/* "home", "together", "apart", "allowed", or "". */
const char *breach_word(enum breach_kind kind);
/* "it shares adler with db2 (group databases)". Returns out. */
const char *breach_text(char out[BREACH_TEXT], const struct breach *b,
    const struct fleet *f, const struct model *m);

/* The model's host to which `migrate` would take the VM, and where it breaks no
 * rule but perhaps that of its home. To mend a hard rule, it may break a soft
 * one. MODEL_NONE, and a sentence in why, if there is none. A cold move shuts
 * the VM down. */
uint32_t breach_mend(char why[BREACH_TEXT], const struct breach *b, bool cold,
    const struct fleet *f, const struct model *m);

#endif
