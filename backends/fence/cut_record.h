#ifndef BACKENDS_FENCE_CUT_RECORD_H
#define BACKENDS_FENCE_CUT_RECORD_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* This host's record of a power cut that it is making with a peer's unverified
 * devices. A record from an earlier boot means that it died during the cut. */

/* Gives the record its space on the disk. */
void cut_record_reserve(const struct conf_host *h);
/* id: a word that tells this cut from the next. After -1, do not cut. */
int
cut_record_begin(const struct conf_host *h, const char *id, struct err *err);
/* This host has survived that cut. NULL stands for any, in any boot. */
void cut_record_end(const struct conf_host *h, const char *id);

/* Whether this host died during a cut with the peer's present devices, or may
 * have, as the record cannot be read. */
bool cut_record_is_fatal(const struct conf_host *h);
/* Drops a record whose cut is long over, or was not what ended that boot. It
 * may ask the peer. */
void cut_record_review(const struct conf *conf, uint32_t host);

#endif
