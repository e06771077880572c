#ifndef BACKENDS_BACKUP_LIST_H
#define BACKENDS_BACKUP_LIST_H

#include "backends/step/taskrun.h"

/* Prints the inventory's lines. */
void backup_list_print(struct taskrun *t);

#endif
