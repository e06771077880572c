/* A migration between hosts that need not know each other: `xl migrate` with a
 * command of ours in the place of ssh, and xl's receiver on the other host. Each
 * has two pipes beside the record of its run, and whoever runs both carries the
 * bytes between them (core/commands/runner.h). xl's own protocol sees to the rest: a pipe
 * that ends is to it what a broken ssh is. */
#include "core/commands/command_priv.h"

#include "core/base/mem.h"

/* $1 is -p or nothing, for both. Who is never joined is let go after a minute:
 * a pipe that was open for a moment has an end. xl must not find itself with a
 * child that it never had. sudo gets xl's path, as its own PATH may lack
 * /usr/local. */
#define MEET \
	"d=${XENDECK_RUN:?} p=$1\n" \
	"shift\n" \
	"xl=$(command -v xl) || xl=xl\n" \
	"mkfifo \"$d/into\" \"$d/from\" || exit 1\n" \
	"({\n" \
	"	n=0\n" \
	"	while [ $n -lt 60 ] && [ ! -e \"$d/joined\" ]; do\n" \
	"		sleep 1\n" \
	"		n=$((n + 1))\n" \
	"	done\n" \
	"	[ -e \"$d/joined\" ] || : <>\"$d/into\" <>\"$d/from\"\n" \
	"} </dev/null >/dev/null 2>&1 &)\n"

/* $2 the domain, then a script that is put in front of xl. xl has a shell run its last
 * word, in which nothing varies but the directory: a run's id and what is in
 * front of it need no quoting. Its input and output are the receiver's. */
static const char send_script[] = MEET
	"i=$1\n"
	"shift\n"
	"exec \"$@\" $XENDECK_SUDO \"$xl\" migrate -s '' $p \"$i\" \"exec 3<&0 <'$d/into'\n"
	"cat <&3 3<&- >'$d/from' 2>/dev/null &\n"
	"exec cat 3<&-\"\n";

static const char receive_script[] = MEET
	"exec $XENDECK_SUDO \"$xl\" migrate-receive $p <\"$d/into\" >\"$d/from\"\n";

static void
add_script(struct argv *w, const char *script, const char *name)
{
	argv_add_script_as(w, script, name);
	argv_add(w, (w->r->flags & REQUEST_PAUSED) != 0 ? "-p" : "");
}

int
command_carry(struct argv *w)
{
	struct request r = *w->r; /* as seen from there; its pointers */
	struct command c = { .argv = NULL };
	struct argv there = { .c = &c, .conf = w->conf, .r = &r,
		.err = w->err };

	if (r.to >= w->conf->nhosts)
		return argv_bad(w, "host to migrate to", "is missing");
	add_script(w, send_script, "xendeck-send");
	argv_add_domid(w);
	if (command_two_primaries(w) != 0)
		return -1;
	r.host = r.to;
	c.argv = x_calloc(ARGV_MAX + 1, sizeof *c.argv);
	add_script(&there, receive_script, "xendeck-receive");
	w->c->there = c.argv;
	return 0;
}
