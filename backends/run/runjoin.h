#ifndef BACKENDS_RUNJOIN_H
#define BACKENDS_RUNJOIN_H

#include "backends/run/runscript.h"

/* A channel joined to the two pipes of a run (core/commands/runner.h, struct run.there):
 * what the run writes comes out of it as it is, behind the word `joined`. */

enum runjoin_input {
	/* What goes in is handed on as it is. */
	RUNJOIN_BYTES,
	/* Lines of octal numbers as printf(1) has them, \101\012; half a minute
	 * without a line, which may be empty, is an end: whoever sends them is
	 * gone, and a connection may take hours to notice. */
	RUNJOIN_LINES,
};

enum { RUNJOIN_BEAT_MS = 5000 };

/* As runscript_attach. */
size_t runjoin_argv(const char *argv[RUNSCRIPT_ARGS],
    const struct runscript_places *at, enum tristate sudo, const char *id,
    enum runjoin_input input);

#endif
