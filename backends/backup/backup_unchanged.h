#ifndef BACKENDS_BACKUP_UNCHANGED_H
#define BACKENDS_BACKUP_UNCHANGED_H

#include "backends/repository/repository.h"

/* A routine backup of a VM that has written nothing stores no archive. The last
 * backup then stands for that hour too. */

/* For the first step of a routine backup: whether only the disks are left to
 * compare. def: the text of the VM's definition. */
bool backup_unchanged_is_possible(const struct repository *r, const char *def);
/* For the end of a backup that is stored. boot: its manifest's lines about the
 * boot files. */
void backup_unchanged_begin(const struct repository *r, const char *boot);
/* Checks that the store still has that backup as its newest, and records that
 * the VM still had its data at that time. */
int backup_unchanged_confirm(struct repository *r, const char *id,
    int64_t at_ms, struct err *err);
/* Returns when this machine has last seen the VM with the data of that backup,
 * in ms since 1970; -1 if it is no ID. */
int64_t backup_unchanged_until_ms(const struct repository *r, const char *id);

#endif
