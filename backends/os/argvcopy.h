#ifndef BACKENDS_ARGVCOPY_H
#define BACKENDS_ARGVCOPY_H

#include <stddef.h>

/* A command's words in memory of their own; they end with NULL. */

size_t argvcopy_count(const char *const argv[]);
char **argvcopy_new(const char *const argv[]);
char **argvcopy_add(char **argv, const char *word); /* returns it, moved */
void argvcopy_free(char **argv); /* NULL is fine */

#endif
