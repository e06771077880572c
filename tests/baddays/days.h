#ifndef TESTS_BADDAYS_DAYS_H
#define TESTS_BADDAYS_DAYS_H

#include <stdint.h>

/* Two calm weeks, after which each new backup makes an old one expire. */
void days_prelude(void);
/* The bad days that follow with that seed. They end with a recovery. */
void days_play(uint64_t seed);

#endif
