#ifndef BACKENDS_BACKUP_LS_H
#define BACKENDS_BACKUP_LS_H

#include "backends/repository/repository.h"

/* Prints the inventory's lines for the step's `path` in that backup. */
int backup_ls(struct repository *r, const char *id, struct err *err);

#endif
