/* Finds out which borg is installed. `borg --version` prints the name under
 * which it was started, and its version:
 *
 *	borg 1.2.4
 *	borg-linux64 2.0.0b14
 */
#include "backends/repository/borgversion.h"

#include <stdio.h>
#include <stdlib.h>

#include "backends/step/tool.h"

enum { ANSWER_MS = 20000, ANSWER_MAX = 4096 };

long
borgversion_parse(const char *text)
{
	char major[4], minor[4], patch[4];

	if (sscanf(text, "%*s %3[0-9].%3[0-9].%3[0-9]", major, minor, patch) !=
	    3)
		return -1;
	return BORGVERSION(strtol(major, NULL, 10), strtol(minor, NULL, 10),
	    strtol(patch, NULL, 10));
}

/* 1.1 lacks the fixed chunker; 2 has another repository format. */
bool
borgversion_is_supported(long version)
{
	return version >= BORGVERSION(1, 2, 0) &&
	    version < BORGVERSION(2, 0, 0);
}

long
borgversion_ask(struct err *err)
{
	struct buf out = BUF_INIT(ANSWER_MAX);
	long version = -1;

	if (tool_run(TOOL_ARGV("borg", "--version"), NULL, &out, ANSWER_MS,
		err) != 0)
		err_prefix(err, "borg --version fails");
	else if ((version = borgversion_parse(out.len > 0 ? out.p : "")) < 0)
		err_set(err, ERR_FAILED, "borg --version prints no version");
	buf_free(&out);
	return version;
}

int
borgversion_check(struct err *err)
{
	long version = borgversion_ask(err);

	if (version < 0)
		return -1;
	if (borgversion_is_supported(version))
		return 0;
	return err_set(err, ERR_FAILED, "borg has version %ld.%ld.%ld",
	    version / BORGVERSION(1, 0, 0), version / 1000 % 1000,
	    version % 1000);
}
