#ifndef BACKENDS_HABMC_H
#define BACKENDS_HABMC_H

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/ha/deviceowner.h"

/* What this host knows of its peers' fence devices. It forgets that when their
 * agents or options change. */

enum deviceowner habmc_recall(const struct conf_host *h);
/* After a fence of that peer. */
void habmc_note_off(const struct conf_host *h);

/* While all peers are reachable: asks the devices that are not verified. */
void habmc_learn(const struct conf *conf);
/* Asks all their devices: -1 if one is the BMC of another host. Otherwise it
 * prints a line that says whether they are all verified. */
int habmc_verify(const struct conf *conf, struct err *err);

#endif
