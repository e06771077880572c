#ifndef BACKENDS_FENCE_BMC_IDENTITY_H
#define BACKENDS_FENCE_BMC_IDENTITY_H

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/ha/deviceowner.h"

/* What this host knows of its peers' fence devices. It forgets that when their
 * agents or options change. */

enum deviceowner bmc_identity_recall(const struct conf_host *h);
/* Stores the result of a test. */
int bmc_identity_record(const struct conf_host *h, enum deviceowner owner,
    struct err *err);
/* After a fence of that peer. */
void bmc_identity_note_off(const struct conf_host *h);

/* While all peers are reachable: asks the devices that are not verified. */
void bmc_identity_learn(const struct conf *conf);
/* Asks all their devices: -1 if one is the BMC of another host. Otherwise it
 * prints a line that says whether they are all verified. */
int bmc_identity_verify(const struct conf *conf, struct err *err);

#endif
