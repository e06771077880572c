#ifndef TUI_CMD_HOST_PROGRAM_OPTIONS_H
#define TUI_CMD_HOST_PROGRAM_OPTIONS_H

#include "core/hosts/programs.h"
#include "tui/cli/verb.h"

#define OPTION_PACKAGE                                                         \
	{                                                                      \
		"--package", "FILE", IS_REPEATED,                              \
		    .help =                                                    \
			"a .deb that you built for the hosts; can be repeated" \
	}
#define OPTION_NO_AGENT                                                        \
	{                                                                      \
		"--no-agent", .help = "do not install or renew xendeck-agent"  \
	}

/* What host add and ha enable will install. It begins zeroed. */
struct program_options {
	struct programs programs;
	struct buf notes; /* as in programs_choose */
	bool is_refused;
	struct arena mem;
};

/* Reads --package, and makes room for the configuration's hosts. */
void program_options_read(struct program_options *o,
    const struct verb_call *call, const struct conf *conf);
/* After programs_want: surveys those hosts, and chooses their ways. */
int program_options_choose(struct program_options *o, const struct conf *conf,
    struct err *err);
/* Adds the warnings of that choice to the preview. */
void
program_options_warn(struct verb_result *out, const struct program_options *o);
/* Prints an error, and any advice of that choice. Returns the exit code. */
int
program_options_fail(const struct program_options *o, const struct err *err);
void program_options_free(struct program_options *o);

#endif
