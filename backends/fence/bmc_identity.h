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
enum deviceswitching bmc_identity_recall_switching(const struct conf_host *h);
int bmc_identity_record_switching(const struct conf_host *h,
    enum deviceswitching switching, struct err *err);
/* After a fence of that peer. was_on: its devices have cut the power. */
void bmc_identity_note_off(const struct conf_host *h, bool was_on);

/* While all peers are reachable: asks the devices that are not verified. */
void bmc_identity_learn(const struct conf *conf);
/* Asks all their devices: -1 if one is the BMC of another host. Otherwise it
 * prints a line that says what is known of them. */
int bmc_identity_verify(const struct conf *conf, struct err *err);

#endif
