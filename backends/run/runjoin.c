/* The remote side of a run that talks with another one: see runjoin.h. */
#include "backends/run/runjoin.h"

/* ID INPUT. The run is just being started, or its pipes are there. What it
 * writes goes out until it ends; both directions end with the connection. */
static const char join_text[] =
	"join() {\n"
	"	name \"$1\"\n"
	"	n=0\n"
	"	until [ -p \"$D/from\" ]; do\n"
	"		[ ! -e \"$D/status\" ] && [ $n -lt 500 ] ||\n"
	"		    no \"the sender has exited\"\n"
	"		sleep 0.02\n"
	"		n=$((n + 1))\n"
	"	done\n"
	"	{ :; } >\"$D/joined\" || no \"$B is full\"\n"
	"	say joined\n"
	"	exec 3<&0 </dev/null\n"
	"	cat <\"$D/from\" 3<&- &\n"
	"	o=$!\n"
	"	w=\n"
	"	if [ \"$2\" = bytes ]; then\n"
	"		cat <&3 3<&- >\"$D/into\" &\n"
	"		i=$!\n"
	"	else\n"
	"		lines <&3 3<&- >\"$D/into\" &\n"
	"		i=$!\n"
	"		watch $i $o </dev/null >/dev/null 2>&1 3<&- &\n"
	"		w=$!\n"
	"	fi\n"
	"	exec 3<&-\n"
	"	wait $o\n"
	"	kill $i $w 2>/dev/null\n"
	"	exit 0\n"
	"}\n"
	"lines() {\n"
	"	while IFS= read -r l; do\n"
	"		{ :; } >\"$D/beat\"\n"
	"		[ -z \"$l\" ] || printf \"$l\"\n"
	"	done\n"
	"}\n"
	"watch() {\n"
	"	n=0\n"
	"	while [ $n -lt 6 ]; do\n"
	"		sleep 5\n"
	"		n=$((n + 1))\n"
	"		[ ! -e \"$D/beat\" ] || n=0\n"
	"		rm -f \"$D/beat\"\n"
	"	done\n"
	"	kill $1 $2\n"
	"}\n";

size_t
runjoin_argv(const char *argv[RUNSCRIPT_ARGS],
    const struct runscript_places *at, enum tristate sudo, const char *id,
    enum runjoin_input input)
{
	size_t n = runscript_verb(argv, at, sudo, "join", join_text);

	argv[n++] = id;
	argv[n++] = input == RUNJOIN_BYTES ? "bytes" : "lines";
	return n;
}
