#ifndef TESTS_DEATHS_ADVICE_H
#define TESTS_DEATHS_ADVICE_H

#include "core/protect/remedy.h"

/* What the operator is told about the pair's VM. */
struct advice {
	bool calls_vm_down;        /* an alarm says that it should run */
	bool is_urgent;            /* its alarm has "Act now" */
	char command[REMEDY_TEXT]; /* the next step, without "xendeck"; or "" */
	char then[REMEDY_TEXT];    /* the one that its note adds; or "" */
};

/* By the alarms of the running guard, from which it writes its mails. */
void advice_of_guard(struct advice *a);
/* Call it when that guard has ended. */
void advice_forget_guard(void);
/* Runs `status`. */
void advice_of_status(struct advice *a);

#endif
