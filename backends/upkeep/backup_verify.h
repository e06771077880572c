#ifndef BACKENDS_BACKUP_VERIFY_H
#define BACKENDS_BACKUP_VERIFY_H

#include "backends/step/taskrun.h"

/* Keeps the result of a boot test of `backup`. */
int backup_verify_record_test(struct taskrun *t, bool passed,
    const char *verdict, struct err *err);

#endif
