/* The remote side of a run, in four texts.
 *
 * boot becomes root where it may (see shellscript.c), and is the main script
 * then. main does one of the verbs about a record, and follows a run for as
 * long as somebody listens. The keeper (runkeeper.sh) waits for the command
 * and writes down how it ended.
 *
 * Who makes the directory runs the command; everybody else follows. Whoever
 * asks for a run that is not there makes the directory, too, and buries it:
 * what was told to be absent can never begin late.
 *
 * Two locks carry all that must be true after kill -9: `alive` is held from the
 * directory's making until the outcome is written, so a record that is neither
 * held nor has an outcome has nobody any more; the VM's keeps others away. The
 * command has neither: what it leaves behind (xl's monitor of a VM) would hold
 * them for as long as the VM runs. */
#include "backends/run/runscript.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/commands/request.h"

const struct runscript_places runscript_places = {
	.root_dir = "/run/xendeck",
	/* Not $XDG_RUNTIME_DIR, nor /dev/shm: those are emptied when the last
	 * login of the user ends, with commands still running. */
	.user_dir = "/tmp/xendeck",
	.boot_file = "/proc/sys/kernel/random/boot_id",
};

#define ENVIRONMENT \
	"PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin" \
	":/sbin:/bin\n" \
	"LC_ALL=C\n" \
	"export PATH LC_ALL\n"

/* $1 whether to use sudo, $2 main, then main's arguments, of which the first
 * two are made here: who we are, and what to put in front of Xen's tools. */
static const char boot[] = ENVIRONMENT
	"w=$1 m=$2 u=0 s=\n"
	"shift 2\n"
	"[ -O / ] || u=$(id -u)\n"
	"if [ \"$w\" = yes ] && [ \"$u\" != 0 ]; then\n"
	"	s='sudo -n'\n"
	"	if sudo -n -l sh >/dev/null 2>&1 </dev/null &&\n"
	"	    sudo -n sh -c : >/dev/null 2>&1 </dev/null; then\n"
	"		exec sudo -n sh -c \"$m\" xendeck-run 0 '' \"$@\"\n"
	"	fi\n"
	"fi\n"
	"set -- \"$u\" \"$s\" \"$@\"\n"
	"eval \"$m\"\n";

static const char main_text[] = ENVIRONMENT
	"U=$1 S=$2 V=$3 P=$6 Q=$7 W=$8\n"
	/* Mock hosts that share a machine must not share the VMs' locks. */
	"R=${RECORDS_ROOT:-}$4 T=${RECORDS_ROOT:-}$5\n"
	"late='it was abandoned before it arrived'\n"
	"every=1\n"
	"shift 8\n"
	"umask 077\n"
	"say() { printf '\\n%s %s\\n' \"$K\" \"$*\" || exit 1; }\n"
	"no() { say no \"$*\"; exit 0; }\n"
	"B=$T-$U\n"
	"[ \"$U\" != 0 ] || B=$R\n"
	"greet() {\n"
	"	IFS= read -r K || exit 1\n"
	"	case $K in ''|*[!0-9a-f]*) exit 1 ;; esac\n"
	"	say ready\n"
	"	b=\n"
	"	read -r b <\"$P\" || no \"$P cannot be read\"\n"
	"}\n"
	"greet\n"
	"for i in flock setsid timeout dd mkfifo; do\n"
	"	command -v $i >/dev/null || no \"there is no $i: install"
	" util-linux and coreutils\"\n"
	"done\n"

	"over() { say $1; exit 0; }\n"
	/* sudo searches only its secure_path, which may lack /usr/local. */
	"path() { command -v \"$1\" || echo \"$1\"; }\n"

	/* A record's own directory; nobody else can have made it. */
	"base() {\n"
	"	[ -d \"$B\" ] || mkdir -m 711 \"$B\" 2>/dev/null\n"
	"	[ -d \"$B\" ] && [ ! -h \"$B\" ] && [ -O \"$B\" ] ||\n"
	"	    no \"$B cannot be created, or is not ours\"\n"
	"}\n"
	"name() {\n"
	"	case $1 in ''|*[!0-9a-z-]*) no \"'$1' is no run\" ;; esac\n"
	"	D=$B/$1\n"
	"}\n"
	"undo() { rm -rf \"$D\"; no \"$@\"; }\n"
	"free() { flock -n -s \"$D/alive\" true 2>/dev/null; }\n"

	"lost() {\n"
	"	say lost \"its result cannot be recorded: is $B full?\"\n"
	"	exit 0\n"
	"}\n"
	/* What nobody works on and has not begun never will: its start may
	 * still be on its way, and comes too late then. Not when somebody
	 * works on it. Under the lock, `begun` is there or will never be. */
	"bury() {\n"
	"	flock -n \"$D/alive\" sh -c '[ ! -e \"$1/begun\" ] &&"
	" printf \"\" >\"$1/never\"' xendeck-run \"$D\" 2>/dev/null\n"
	"}\n"

	/* Whether `out` has grown, without a process. read cannot copy it,
	 * because it drops NUL bytes. */
	"grown() {\n"
	"	g=\n"
	"	while IFS= read -r l || [ -n \"$l\" ]; do g=1; done <&5\n"
	"	[ -n \"$g\" ]\n"
	"}\n"
	/* Until it is over, or nobody listens. */
	"follow() {\n"
	"	n=0\n"
	"	until [ -e \"$D/begun\" ]; do\n"
	"		[ -d \"$D\" ] || mkdir \"$D\" 2>/dev/null ||\n"
	"		    [ -d \"$D\" ] || lost\n"
	"		! bury || over absent\n"
	"		[ $n -lt 250 ] || ! free || lost\n"
	"		sleep 0.02\n"
	"		n=$((n + 1))\n"
	"		[ $((n % 100)) != 0 ] || say beat\n"
	"	done\n"
	"	say began\n"
	/* Who waits for the lock hears of the end at once. busybox's flock
	 * cannot wait for a time, and knows no -E. */
	"	exec 4<\"$D/out\" 5<\"$D/out\" 7<\"$D/alive\"\n"
	"	n=0 f= k=1\n"
	"	while :; do\n"
	"		n=$((n + every)) e=$f\n"
	"		[ ! -s \"$D/status\" ] || e=1\n"
	"		if [ -s \"$D/out\" ] && { [ -n \"$e\" ] || grown; }; then\n"
	"			cat <&4 || exit 1\n"
	"		fi\n"
	"		case $e in\n"
	"		1)	read -r s <\"$D/status\"\n"
	"			say end \"$s\"\n"
	"			exit 0 ;;\n"
	"		2)	say lost \"its supervising process was killed\"\n"
	"			exit 0 ;;\n"
	"		esac\n"
	"		[ $((n % 8)) != 0 ] || say beat\n"
	"		c=1\n"
	"		[ -z \"$k\" ] ||\n"
	"		    { flock -E 9 -w $every -s 7 2>/dev/null; c=$?; }\n"
	"		case $c in\n"
	"		0)	f=2 ;;\n"
	"		9)	;;\n"
	"		*)	k=\n"
	"			sleep 1\n"
	"			! free || f=2 ;;\n"
	"		esac\n"
	"	done\n"
	"}\n"

	"taken() {\n"
	"	l=\n"
	"	read -r l <\"$1\"\n"
	"	undo \"the VM is being acted upon by ${l:-somebody else}\"\n"
	"}\n"
	/* Ours first, then whether any other user has it: of two at once
	 * both may be refused, but never none. */
	"lock() {\n"
	"	[ -d \"$B/.vm\" ] || mkdir -m 711 \"$B/.vm\"\n"
	"	f=$B/.vm/$1\n"
	"	umask 022\n"
	"	printf '' >>\"$f\" || undo \"$f cannot be created\"\n"
	"	umask 077\n"
	"	exec 9<>\"$f\"\n"
	"	flock -n 9 || taken \"$f\"\n"
	"	for o in \"$R/.vm/$1\" \"$T\"-*/.vm/\"$1\"; do\n"
	"		[ \"$o\" != \"$f\" ] && [ -f \"$o\" ] || continue\n"
	"		flock -n \"$o\" true || taken \"$o\"\n"
	"	done\n"
	"	printf '%s\\n' \"$2\" >\"$f\" || undo \"$B is full\"\n"
	"}\n"
	"guard() {\n"
	"	t=xenstore-read\n"
	"	[ -z \"$S\" ] || t=$(path $t)\n"
	"	v=$(timeout -k 2 10 $S \"$t\""
	" \"/local/domain/$1/vm\" 2>&1 </dev/null)\n"
	"	case $? in\n"
	"	0) ;;\n"
	"	124|137) undo \"xenstored did not answer within 10 s\" ;;\n"
	"	*) undo \"domain $1 no longer exists, or xenstore cannot"
	" be read: $v\" ;;\n"
	"	esac\n"
	"	[ \"$2\" = - ] || [ \"$v\" = \"/vm/$2\" ] ||\n"
	"	    undo \"domain $1 is now a different VM\"\n"
	"}\n"

	"eval \"$W\"\n"
	"$V \"$@\"\n"
	"exit 0\n";

static const char verbs[] =
	/* ID BOOT WHO DOMID UUID BYTES COMMAND... */
	"start() {\n"
	"	base\n"
	"	name \"$1\"\n"
	"	if ! mkdir \"$D\" 2>/dev/null; then\n"
	"		[ -d \"$D\" ] || no \"$D cannot be created: is $B full?\"\n"
	"		[ ! -e \"$D/never\" ] || no \"$late\"\n"
	"		follow\n"
	"	fi\n"
	"	{ :; } 2>/dev/null >>\"$D/alive\" || undo \"$B is full\"\n"
	"	exec 8>>\"$D/alive\"\n"
	"	flock 8 || no \"$D cannot be locked\"\n"
	"	[ ! -e \"$D/never\" ] || no \"$late\"\n"
	"	printf '%s\\n' \"$b\" >\"$D/boot\" || undo \"$B is full\"\n"
	"	[ \"$2\" = - ] || [ \"$2\" = \"$b\" ] ||\n"
	"	    undo \"the host has rebooted\"\n"
	"	if [ \"$6\" != 0 ]; then\n"
	"		head -c \"$6\" >\"$D/input\" 2>/dev/null\n"
	"		[ \"$(wc -c <\"$D/input\")\" -eq \"$6\" ] ||\n"
	"		    undo \"its input did not arrive whole: is $B full?\"\n"
	"	fi\n"
	"	[ \"$5\" = - ] || lock \"$5\" \"$3\"\n"
	"	[ \"$4\" = - ] || guard \"$4\" \"$5\"\n"
	/* On the console's own machine this shell is told to end when that does. What
	 * counts as begun must have its keeper all the same. */
	"	trap : TERM\n"
	"	shift 6\n"
	/* $S is set only where sudo allows single tools. A script then runs as the
	 * login, and may put $XENDECK_SUDO in front of its tools. */
	"	XENDECK_SUDO=$S\n"
	"	export XENDECK_SUDO\n"
	"	case ${S:+$1} in xl | lvchange)\n"
	"		t=$1\n"
	"		shift\n"
	"		set -- $S \"$(path \"$t\")\" \"$@\"\n"
	"	esac\n"
	/* These print a few lines and no progress, so they need no pipe. */
	"	case \"$1 $2\" in\n"
	"	'xl create' | 'xl unpause') every=8 ;;\n"
	"	*) mkfifo \"$D/pipe\" ;;\n"
	"	esac && printf '' >\"$D/out\" &&\n"
	"	    printf '' >\"$D/begun\" || undo \"$B is full\"\n"
	/* Nothing may be said before: whoever speaks to nobody ends. */
	"	setsid sh -c \"$Q\" xendeck-run \"$D\" \"$B\" \"$@\""
	" </dev/null >/dev/null 2>&1 &\n"
	"	trap - TERM\n"
	"	exec 8>&- 9>&-\n"
	"	follow\n"
	"}\n"

	/* ID BOOT */
	"attach() {\n"
	"	name \"$1\"\n"
	"	if [ ! -d \"$D\" ]; then\n"
	"		for o in \"$R/$1\" \"$T\"-*/\"$1\"; do\n"
	"			[ \"$o\" = \"$D\" ] || [ ! -d \"$o\" ] || {\n"
	"				say lost \"the record is another"
	" user's: $o\"\n"
	"				exit 0\n"
	"			}\n"
	"		done\n"
	"		[ \"$2\" = \"$b\" ] || over gone\n"
	"		base\n"
	"	fi\n"
	"	o=\n"
	"	[ ! -e \"$D/boot\" ] || read -r o <\"$D/boot\"\n"
	"	[ \"${o:-$b}\" = \"$b\" ] || { rm -rf \"$D\"; over gone; }\n"
	"	follow\n"
	"}\n"
	"cancel() {\n"
	"	name \"$1\"\n"
	"	n=0\n"
	"	while [ -d \"$D\" ] && [ ! -s \"$D/status\" ] &&\n"
	"	    [ ! -e \"$D/never\" ] && [ $n -lt 100 ]; do\n"
	"		if [ -e \"$D/pid\" ] && read -r p <\"$D/pid\"; then\n"
	"			if free ||\n"
	"			    kill -s TERM -- \"-$p\" 2>/dev/null ||\n"
	"			    $S kill -s TERM -- \"-$p\" 2>/dev/null; then\n"
	"				break\n"
	"			fi\n"
	"		fi\n"
	"		sleep 0.05\n"
	"		n=$((n + 1))\n"
	"	done\n"
	"	say ok\n"
	"}\n"
	"forget() {\n"
	"	for i; do\n"
	"		name \"$i\"\n"
	"		shift\n"
	"		[ ! -s \"$D/status\" ] || set -- \"$@\" \"$D\"\n"
	"	done\n"
	"	[ $# = 0 ] || rm -rf \"$@\"\n"
	"	say ok\n"
	"}\n"

	/* VERB ARGUMENT..., then further orders from the standard input: the
	 * number of words, the words and a token, each on a line. Nothing of
	 * an order is done before its token has arrived. A verb that fails has
	 * not said its last word, so the channel must close. */
	"serve() {\n"
	"	while (\"$@\") </dev/null && read -r n; do\n"
	"		set --\n"
	"		while [ $# -lt \"$n\" ]; do\n"
	"			IFS= read -r w || exit 1\n"
	"			set -- \"$@\" \"$w\"\n"
	"		done\n"
	"		greet\n"
	"	done\n"
	"}\n";

extern const char runkeeper_sh[];

size_t
runscript_verb(const char *argv[RUNSCRIPT_ARGS],
    const struct runscript_places *at, enum tristate sudo, const char *verb,
    const char *text)
{
	const char *const args[] = { "sh", "-c", boot, "xendeck-run",
		sudo == TRI_NO ? "no" : "yes", main_text, verb, at->root_dir,
		at->user_dir, at->boot_file, runkeeper_sh, text };

	_Static_assert(sizeof args / sizeof args[0] == RUNSCRIPT_ORDER,
	    "an order follows these");
	memcpy(argv, args, sizeof args);
	return RUNSCRIPT_ORDER;
}

static size_t
common(const char *argv[RUNSCRIPT_ARGS], const struct runscript_places *at,
    enum tristate sudo, const char *verb)
{
	size_t n = runscript_verb(argv, at, sudo, "serve", verbs);

	argv[n++] = verb;
	return n;
}

size_t
runscript_start(const char *argv[RUNSCRIPT_ARGS],
    char numbers[RUNSCRIPT_NUMBERS], const struct runscript_places *at,
    enum tristate sudo, const struct run *run, const char *who)
{
	/* Input that a refused run leaves unread must never count as orders. */
	size_t n = run->input_len > 0 ?
	    runscript_verb(argv, at, sudo, "start", verbs) :
	    common(argv, at, sudo, "start");
	char uuid[UUID_STR] = "-", domid[12] = "-";
	int first, second;

	if (!uuid_is_nil(&run->uuid))
		uuid_format(uuid, &run->uuid);
	if (run->domid != REQUEST_NO_DOMID)
		snprintf(domid, sizeof domid, "%" PRIu32, run->domid);
	first = snprintf(numbers, RUNSCRIPT_NUMBERS, "%s", domid) + 1;
	second = snprintf(numbers + first, UUID_STR, "%s", uuid) + 1;
	snprintf(numbers + first + second, 16, "%zu", run->input_len);
	argv[n++] = run->id;
	argv[n++] = run->boot_id != NULL ? run->boot_id : "-";
	argv[n++] = who;
	argv[n++] = numbers;
	argv[n++] = numbers + first;
	argv[n++] = numbers + first + second;
	return n;
}

size_t
runscript_attach(const char *argv[RUNSCRIPT_ARGS],
    const struct runscript_places *at, enum tristate sudo, const char *id,
    const char *boot_id)
{
	size_t n = common(argv, at, sudo, "attach");

	argv[n++] = id;
	argv[n++] = boot_id != NULL ? boot_id : "-";
	return n;
}

size_t
runscript_cancel(const char *argv[RUNSCRIPT_ARGS],
    const struct runscript_places *at, enum tristate sudo, const char *id)
{
	size_t n = common(argv, at, sudo, "cancel");

	argv[n++] = id;
	return n;
}

size_t
runscript_forget(const char *argv[RUNSCRIPT_ARGS],
    const struct runscript_places *at, enum tristate sudo)
{
	return common(argv, at, sudo, "forget");
}
