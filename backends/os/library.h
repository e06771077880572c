#ifndef BACKENDS_LIBRARY_H
#define BACKENDS_LIBRARY_H

#include <stddef.h>

#include "core/base/err.h"

/* Shared libraries that are loaded when they are needed. Linked in, they would
 * take most of the time of every start, and few commands use them. */

enum library {
	LIBRARY_ARCHIVE,
	LIBRARY_GUESTFS,
	LIBRARY_NBD,
	LIBRARY_PQ,
	LIBRARY_XML,
	LIBRARY_YAML,
};

struct library_symbol {
	const char *name; /* NULL ends a table */
	void *slot;       /* a function pointer, which gets the address */
};

/* Fills the slots; the library then stays loaded. -1 names the package. */
int library_load(enum library which, const struct library_symbol *symbols,
    struct err *err);

/* CALLS(X) applies X to each function that a file uses. This defines `lib`,
 * with a pointer of the header's type for each, and the table `lib_symbols`. */
#define LIBRARY_IMPORT(CALLS)                                                  \
	static struct {                                                        \
		CALLS(LIBRARY_POINTER)                                         \
	} lib;                                                                 \
	static const struct library_symbol lib_symbols[] = {                   \
		CALLS(LIBRARY_SYMBOL){ NULL, NULL }                            \
	}
#define LIBRARY_POINTER(name) __typeof__(name) *(name);
#define LIBRARY_SYMBOL(name)  { #name, &lib.name },

/* Where a missing package belongs, for a user whose command may be forwarded.
 */
const char *library_install_place(void);

#endif
