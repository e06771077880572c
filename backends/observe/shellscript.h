#ifndef BACKENDS_SHELLSCRIPT_H
#define BACKENDS_SHELLSCRIPT_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/config/conf.h"

/* Everything that shellobs runs on a dom0, as text: POSIX sh, and of other
 * tools only those that Xen itself, Linux and coreutils or busybox bring. */

enum {
	SCRIPT_TOKEN = 33,     /* 32 hexadecimal digits and the NUL */
	SCRIPT_ARGS = 8,
	SCRIPT_NEVER = 77,     /* status of a script that will not run at all */
};

enum script_kind {
	SCRIPT_SHELL, /* reads commands from its standard input */
	SCRIPT_WATCH, /* a line for each domain that comes or goes */
	SCRIPT_TOP,   /* xentop, every so many seconds */
};

/* Fills argv, whose pointers stay good as long as number does. The script uses
 * sudo where the host's login user is not root. seconds is for SCRIPT_TOP. */
void script_argv(const char *argv[SCRIPT_ARGS], enum script_kind kind,
    const struct conf_host *host, int seconds, char number[16]);

/* What a SCRIPT_SHELL wants to read first. It defines the functions below, and
 * `run COMMAND...`, which answers
 *     TOKEN<  (newline)  what the command printed
 *     TOKEN>STATUS  (newline)  the start of what it said on stderr
 *     TOKEN.
 * An empty line, sent after $L seconds, ends a tool with status 124 or 137.
 * The token must not be known to whoever can make a command print things.
 *
 *   x TOOL ARGS...        one of Xen's tools, with sudo and a time limit
 *   hello                 "boot_id UUID"
 *   monitors              "... -> LOG" for each VM's, then "monitors" when
 *                         these are all; also "clock 0.0 WALL_S"
 *   info                  "clock UPTIME WALL_S", then xl info
 *   topology              xl info -n, xl cpupool-list, xl cpupool-list -c
 *   stats                 "UPTIME LOAD1", then "sysfs" and device counters
 *   counters              the meter's, each line after its file's path
 *   layout 'PATTERN...'   the same of those files
 *   sched NAME PATH...    xl vcpu-list, "uptime UPTIME", xl sched-NAME, and
 *                         all that xenstore has below these paths
 *   store 'N...' PATH...  whom these domains serve, and all that xenstore has
 *                         below these paths */
int script_prelude(struct buf *out, const char *token);

#endif
