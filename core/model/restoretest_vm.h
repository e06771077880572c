#ifndef CORE_RESTORETEST_VM_H
#define CORE_RESTORETEST_VM_H

#include <stdint.h>

#include "core/base/uuid.h"

/* The domain of a restore test. It is no VM of the model, so no rule, check or
 * failover can take it for one. Its UUID shows what it is, and has its ID: a
 * number from 1 to RESTORETEST_IDS. */

enum { RESTORETEST_IDS = 0xffffff, RESTORETEST_NAME = 32 };

uint32_t restoretest_draw(uint64_t seed);
/* Returns out. */
const char *restoretest_name(char out[RESTORETEST_NAME], uint32_t id);
struct uuid restoretest_uuid(uint32_t id);
/* 0 for any other domain. */
uint32_t restoretest_id(const struct uuid *u);
/* The ID in the name of a test's disk; or 0. A person may use such a name too.
 */
uint32_t restoretest_id_of_disk(const char *name);

#endif
