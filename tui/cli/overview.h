#ifndef TUI_OVERVIEW_H
#define TUI_OVERVIEW_H

#include <stdbool.h>
#include <stdio.h>

/* The help that is about more than one command. */

void overview_print(void);
void overview_print_all(void);
/* Lists the members of a family; false if that name has none. */
bool overview_print_family(FILE *out, const char *name);

#endif
