#ifndef CORE_LIBVIRT_H
#define CORE_LIBVIRT_H

#include "core/base/err.h"
#include "core/model/model.h"

/* The VMs that libvirt runs or autostarts, as their hosts last reported them.
 * libvirt's files are named after the VM and only root can read them, so these
 * go by the name. A name that libvirt has on one host is libvirt's in the whole
 * cluster. */

/* Whether libvirt runs or autostarts any VM there. */
bool libvirt_has_vms(const struct model *m, uint32_t host);
bool libvirt_runs(const struct model *m, uint32_t host, const char *name);
/* The host where libvirt runs the VM, else one where it autostarts it, else
 * MODEL_NONE. */
uint32_t
libvirt_host(const struct model *m, uint32_t cluster, const char *name);
bool libvirt_manages(const struct model *m, const struct vm *vm);

/* -1 with ERR_REFUSED if libvirt manages a VM of that name. */
int libvirt_check(const struct model *m, uint32_t cluster, const char *name,
    struct err *err);
/* The same for every VM that runs on the host. */
int libvirt_check_host(const struct model *m, uint32_t host, struct err *err);

#endif
