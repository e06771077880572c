#ifndef BACKENDS_ISCSI_H
#define BACKENDS_ISCSI_H

#include "backends/pool/hostcall.h"

/* The VM whose target has /dev/iscsi/PORTAL/VM-DISK; NULL for other paths. */
const char *iscsi_vm(struct taskrun *t, const char *path);
/* As volume_change, under its lock. */
int iscsi_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err);
/* Makes that VM's target match the volumes that exist now. */
int iscsi_export(struct taskrun *t, const char *path, struct err *err);

#endif
