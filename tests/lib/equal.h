#ifndef TESTS_EQUAL_H
#define TESTS_EQUAL_H

#include "core/commands/request.h"
#include "core/xen/obs.h"

bool obs_dom_equal(const struct obs_dom *a, const struct obs_dom *b);
bool obs_equal(const struct obs *a, const struct obs *b); /* but for seq */
bool request_equal(const struct request *a, const struct request *b);

#endif
