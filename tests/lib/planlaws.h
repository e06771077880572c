#ifndef TESTS_LIB_PLANLAWS_H
#define TESTS_LIB_PLANLAWS_H

#include "tests/lib/fleetcase.h"

/* What holds for every plan, as questions whether it does not for the one that a
 * case gets; arg: a struct err, which gets what is wrong, and the plan. */

/* The checker has something against it. */
fleetcase_fails planlaws_checker_objects;
/* It is another one when hosts and VMs come in another order. */
fleetcase_fails planlaws_order_matters;
/* When it is finished the same goal asks for more. */
fleetcase_fails planlaws_wants_more;
/* With an empty host more it is worse; nothing is asked of `balance`. */
fleetcase_fails planlaws_suffers_from_more;
/* Steps fail, and the plans after that come to no end. */
fleetcase_fails planlaws_gets_lost;
/* For the death of some host, whatever the goal is, it comes to something else than
 * core/planner/outlook.h says. */
fleetcase_fails planlaws_was_unforeseen;
/* There is a better one by tests/lib/exhaust.h, for as few hosts and VMs as that takes.
 * That one judges by where VMs are in the end whether one of them was stopped for a more
 * important one. Steps can have more reasons than that, so that a plan may be better: it
 * is wrong then if the checker, which follows each step, objects to it or its cost. */
fleetcase_fails planlaws_could_be_better;

#endif
