#ifndef BACKENDS_NOTIFYTEST_H
#define BACKENDS_NOTIFYTEST_H

#include "backends/step/hostexec.h"

/* Sends a test to a mail or webhook action, and waits until it is accepted. A
 * host of NULL is this machine. */
int notifytest_send(struct hostexec from, const struct conf_reaction *r,
    struct err *err);

#endif
