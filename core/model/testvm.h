#ifndef CORE_TESTVM_H
#define CORE_TESTVM_H

#include <stdint.h>

#include "core/base/uuid.h"

/* The domain of a restore test. It is no VM of the model, so no rule, check or
 * failover can take it for one. Its UUID shows what it is, and has its ID: a
 * number from 1 to TESTVM_IDS. */

enum { TESTVM_IDS = 0xffffff, TESTVM_NAME = 32 };

/* In a step's result, this leads "passed: ", "started: " or "failed: ". */
#define TESTVM_LEAD "the test "

uint32_t testvm_draw(uint64_t seed);
/* Returns out. */
const char *testvm_name(char out[TESTVM_NAME], uint32_t id);
struct uuid testvm_uuid(uint32_t id);
/* 0 for any other domain. */
uint32_t testvm_id(const struct uuid *u);
/* The verdict in a step's result, from its first word on; or NULL. */
const char *testvm_verdict(const char *outcome);

#endif
