#ifndef TESTS_UNIT_H
#define TESTS_UNIT_H

/* cmocka, with the headers that it requires first. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#endif
