#ifndef BACKENDS_TESTENV_H
#define BACKENDS_TESTENV_H

/* As getenv, for a variable with which a check changes a limit. Only the
 * builds of the checks heed one, so in a release this is always NULL. */
const char *testenv_get(const char *name);

#endif
