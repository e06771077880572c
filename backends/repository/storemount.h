/* Whether the disk of a local backup store is mounted. */
#ifndef BACKENDS_STOREMOUNT_H
#define BACKENDS_STOREMOUNT_H

#include <stdbool.h>

#include "core/base/err.h"

/* -1 if backups to that absolute path would land below an empty mount point. */
int storemount_check(const char *store, struct err *err);

struct storemount {
	bool is_local;    /* on a disk of this machine */
	char export[512]; /* on NFS: SERVER:PATH of the store; else "" */
	char server[256]; /* of any network file system; else "" */
};

/* Finds the file system of that absolute path. */
void storemount_find(struct storemount *out, const char *store);

/* The same without following links, so that a dead share cannot block it. */
void storemount_find_as_written(struct storemount *out, const char *real);

#endif
