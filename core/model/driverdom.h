#ifndef CORE_DRIVERDOM_H
#define CORE_DRIVERDOM_H

#include "core/base/err.h"
#include "core/model/model.h"

/* Driver domains, and their clients: the guests whose definitions name them
 * with `backend=`. xl binds a device to the backend's domain ID, so a client
 * loses that device when its driver domain stops, until the client is started
 * again.
 */

/* Returns how many clients the VM has on the host where it runs. `first` may be
 * NULL, and gets one of them. */
size_t driverdom_clients(const struct vm **first, const struct model *m,
    const struct vm *vm);

/* Whether that guest is a client, and one of the devices is a disk. */
bool driverdom_has_disk_of(const struct model *m, const struct vm *vm,
    const struct vm *guest);

enum { DRIVERDOM_TEXT = 200 };

/* "net is the driver domain of mail and 2 more VMs". False if it has no client.
 */
bool driverdom_say_clients(char out[DRIVERDOM_TEXT], const struct model *m,
    const struct vm *vm);

/* -1 unless every driver domain that the definition names runs on that host. */
int driverdom_check_running(const struct model *m, const struct def *d,
    uint32_t host, struct err *err);

/* Whether a driver domain serves a "disk" or a "vif". dom0 then sees neither
 * that disk, nor the bridges and scripts. */
bool driverdom_serves(const struct def *d, const char *key);

#endif
