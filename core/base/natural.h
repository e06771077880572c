#ifndef CORE_BASE_NATURAL_H
#define CORE_BASE_NATURAL_H

/* Orders names as people do: db2 comes before db10, and case counts last. As
 * with strcmp, only equal texts give 0. */
int natural_compare(const char *a, const char *b);

#endif
