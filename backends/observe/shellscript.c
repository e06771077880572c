/* The remote side of shellobs. Three things shaped it.
 *
 * Nothing may outlive its channel: without a terminal nobody gets SIGHUP. The
 * shell ends at the end of its input; xentop and xenstore-watch run beside a
 * reader of the channel's input which ends them when that ends.
 *
 * A command may hang (xenstored does), so each has a time limit. A tool is
 * killed when the shell's input ends or brings an empty line, which saves a
 * timeout(1) for each. Under sudo, which cannot pass KILL on, it needs one.
 *
 * Right to sudo may mean any command or a few named tools. With the former a
 * whole shell runs as root; with the latter each tool is prefixed. Its -l asks
 * first, since a refusal would be mailed to the administrator. */
#include "backends/observe/shellscript.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "backends/meter/loadmeter.h"
#include "backends/os/monitors.h"

/* The login user's own PATH stays in front: Xen may be in /opt. */
#define ENVIRONMENT \
	"PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin" \
	":/sbin:/bin\n" \
	"LC_ALL=C\n" \
	"export PATH LC_ALL\n"

/* $1 whether to use sudo, $2 the script to run, $3 its argument. The script
 * gets what to put in front of each of Xen's tools as $1. */
static const char boot[] = ENVIRONMENT
	"if [ \"$1\" = no ] || [ \"$(id -u)\" = 0 ]; then\n"
	"	exec sh -c \"$2\" xendeck '' \"$3\"\n"
	"elif sudo -n -l sh >/dev/null 2>&1 &&\n"
	"    sudo -n sh -c : >/dev/null 2>&1; then\n"
	"	exec sudo -n sh -c \"$2\" xendeck '' \"$3\"\n"
	"fi\n"
	"exec sh -c \"$2\" xendeck 'sudo -n' \"$3\"\n";

/* A tool for as long as somebody holds the channel open. */
#define FOLLOW(tool, arguments) ENVIRONMENT \
	"t=$(command -v " tool ") || t=" tool "\n" \
	"exec 3<&0\n" \
	"$1 \"$t\" " arguments " </dev/null 3<&- &\n" \
	"p=$!\n" \
	"{ cat; kill $p; } <&3 >/dev/null 2>&1 &\n" \
	"w=$!\n" \
	"exec 3<&-\n" \
	"wait $p\n" \
	"r=$?\n" \
	"kill $w 2>/dev/null\n" \
	"exit $r\n"

/* A watch says nothing while nothing happens, so that a broken pipe would not
 * end it, and a tool under sudo cannot be killed by who may not be root. */
static const char *const scripts[] = {
	[SCRIPT_SHELL] = "exec sh -s -- \"$1\"",
	[SCRIPT_WATCH] = "[ -z \"$1\" ] || exit 77\n" /* SCRIPT_NEVER */
	    FOLLOW("xenstore-watch", "@introduceDomain @releaseDomain"),
	[SCRIPT_TOP] = FOLLOW("xentop", "-b -f -d \"$2\""),
};

void
script_argv(const char *argv[SCRIPT_ARGS], enum script_kind kind,
    const struct conf_host *host, int seconds, char number[16])
{
	const char *const booted[SCRIPT_ARGS] = { "sh", "-c", boot, "xendeck",
		conf_may_need_sudo(host) ? "yes" : "no", scripts[kind], number };
	/* It saves five processes. */
	const char *const direct[SCRIPT_ARGS] = { "sh", "-s" };
	bool is_direct = kind == SCRIPT_SHELL && !conf_may_need_sudo(host);

	snprintf(number, 16, "%d", seconds);
	for (size_t i = 0; i < SCRIPT_ARGS; i++)
		argv[i] = is_direct ? direct[i] : booted[i];
}

/* exec 3 keeps the channel's output reachable from inside $(...), which
 * catches the command's stderr. stats comes with every list and starts no
 * process unless there are many devices. counters never starts one. */
static const char functions[] =
	"S=$1\n"
	"T=\n"
	"N='\n'\n"
	"! command -v timeout >/dev/null || T=timeout\n"
	"exec 3>&1 4<&0\n"
	"run() {\n"
	"	printf '%s<\\n' \"$K\"\n"
	"	e=\n"
	"	[ \"$1\" != defs ] || shares_survey\n" /* setup needs it too */
	"	case $1 in\n"
	"	stats|counters) \"$1\" 2>/dev/null ;;\n"
	"	*) e=$(\"$@\" </dev/null 2>&1 >&3 3>&-) ;;\n"
	"	esac\n"
	"	r=$?\n"
	"	printf '\\n%s>%d\\n%.2000s\\n%s.\\n' \"$K\" $r \"$e\" \"$K\"\n"
	"}\n"
	"x() {\n"
	"	if [ -n \"$S\" ]; then\n" /* sudo's PATH may lack /usr/local */
	"		tool=$(command -v \"$1\") || tool=$1\n"
	"		shift\n"
	"		${T:+$T $L} $S \"$tool\" \"$@\" 4<&-\n"
	"		return\n"
	"	fi\n"
	"	\"$@\" 4<&- &\n"
	"	tool=$!\n"
	"	{ read -r _; kill -s KILL $tool; } <&4 >/dev/null 2>&1 &\n"
	"	{ wait $tool; r=$?; kill -s KILL $!; wait $!; } 2>/dev/null\n"
	"	return $r\n"
	"}\n"
	"clock() {\n"
	"	read -r u l </proc/uptime\n"
	"	echo \"clock $u $(date +%s)\"\n"
	"}\n"
	"hello() {\n"
	"	read -r b </proc/sys/kernel/random/boot_id\n"
	"	echo \"boot_id $b\"\n"
	"	b=\n"
	"	{ read -r b <\"${HEALTH_ROOT:-}/sys/hypervisor/type\"; } 2>&-\n"
	"	echo \"hypervisor $b\"\n"
	"}\n"
	/* See monitors.h. Only root sees them all, and those of libvirt nobody.
	 * The same grep reads the time of the boot, which saves a date(1). */
	"monitors() {\n"
	"	set --\n"
	"	c=$(grep -sHxE 'xl|xendomains|btime [0-9]+' /proc/[0-9]*/comm"
	" /proc/stat)\n"
	"	[ $? -le 2 ] || return\n"
	"	case $c in */stat:*) echo \"clock 0.0 ${c##* }\" ;; esac\n"
	"	for p in $c; do\n"
	"		case $p in\n"
	"		*:xl) set -- \"$@\" \"${p%/*}/fd/1\" ;;\n"
	"		*:xendomains) echo xendomains ;;\n"
	"		esac\n"
	"	done\n"
	"	boot_folders\n"
	"	c=\n"
	"	for p in \"${saved:-/nonexistent}\"/*; do\n"
	"		[ -f \"$p\" ] && c=1 && printf 'saved %s\\n' \"${p##*/}\"\n"
	"	done\n"
	"	[ -z \"$c\" ] ||\n"
	"	    [ -z \"$(find \"$saved\" -type f -mmin -" MONITORS_SAVING_MIN
	" 2>/dev/null)\" ] || echo saving\n"
	"	[ -O /proc/1 ] && [ ! -e /run/libvirt ] || return 0\n"
	"	[ $# -eq 0 ] || ls -l \"$@\" 2>/dev/null\n"
	"	echo monitors\n"
	"}\n"
	"info() {\n"
	"	clock\n"
	"	x xl info\n"
	"}\n"
	"topology() {\n"
	"	x xl info -n || return\n"
	"	x xl cpupool-list && x xl cpupool-list -c\n"
	"	s=$?\n"
	"	case $s in 124|137) return $s ;; esac\n"
	"	return 0\n"
	"}\n"
	"stats() {\n"
	"	read -r u l </proc/uptime\n"
	"	read -r l t </proc/loadavg\n"
	"	echo \"$u $l\"\n"
	"	cd /sys/bus/xen-backend/devices || return\n"
	"	echo sysfs\n"
	"	set -- vif-*/net/*/statistics/[rt]x_bytes \\\n"
	"	    vbd-*/statistics/rd_sect vbd-*/statistics/wr_sect \\\n"
	"	    /sys/class/net/*-emu/statistics/[rt]x_bytes\n"
	"	if [ $# -gt 100 ]; then\n"
	"		grep -H . \"$@\" </dev/null\n"
	"		return\n"
	"	fi\n"
	"	t=\n"
	"	for f; do\n"
	"		read -r v <\"$f\" && t=\"$t$f:$v$N\"\n"
	"	done\n"
	"	printf '%s' \"$t\"\n"
	"}\n"
	"counters() {\n"
	"	cd \"${HEALTH_ROOT:-}/\" || return\n"
	"	for f in " LOADMETER_COUNTERS "; do\n"
	"		t=\n"
	"		while read -r v; do t=\"$t$f:$v$N\"; done <\"$f\"\n"
	"		printf '%s' \"$t\"\n"
	"	done\n"
	"	read -r v <" LOADMETER_CPU_TIMES " &&\n"
	"	    echo \"" LOADMETER_CPU_TIMES ":$v\"\n"
	"}\n"
	"layout() {\n"
	"	cd \"${HEALTH_ROOT:-}/\" && grep -sH '' $1\n"
	"}\n"
	"sched() {\n"
	"	x xl vcpu-list || return\n"
	"	read -r u l </proc/uptime\n"
	"	echo \"uptime $u\"\n"
	"	x xl \"sched-$1\"\n"
	"	s=$?\n"
	"	case $s in 124|137) return $s ;; esac\n"
	"	shift\n"
	"	[ $# -eq 0 ] || x xenstore-ls -f \"$@\"\n"
	"}\n"
	/* $1 is the sum of the last answer, or "once" if no sum is wanted, then
	 * directories. The files' sizes, dates and paths, an empty line, and
	 * their bytes one after the other.
	 * Whoever is no root reads what everybody may. */
	"read_defs() {\n"
	"	w=$1\n"
	"	n=$(($# - 1))\n"
	"	shift\n"
	"	m=\n"
	"	while [ $n -gt 0 ]; do\n"
	"		d=$1\n"
	"		n=$((n - 1))\n"
	"		shift\n"
	"		[ -e \"$d\" ] || { m=$m\"missing $d$N\"; continue; }\n"
	"		[ -r \"$d\" ] && [ -x \"$d\" ] || {\n"
	"			m=$m\"denied $d$N\"\n"
	"			continue\n"
	"		}\n"
	"		find_others \"$d\"\n"
	"		for f in \"$d\"/*; do\n"
	"			is_definition \"$f\" || continue\n"
	"			case $f in *\"$N\"*) continue ;; esac\n"
	"			may_touch \"$f\" && [ -f \"$f\" ] || continue\n"
	"			if [ -r \"$f\" ]; then\n"
	"				set -- \"$@\" \"$f\"\n"
	"			else\n"
	"				m=$m\"denied $f$N\"\n"
	"			fi\n"
	"		done\n"
	"	done\n"
	"	m=$m$unread\n"
	"	s=\n"
	"	[ $# -eq 0 ] || s=$(stat -L -c '%s %Y %n' -- \"$@\") || return\n"
	"	k=${#m}+${#s}\n"
	"	[ -z \"$m$s\" ] || [ \"$w\" = once ] ||\n"
	"	    k=$(echo \"$m$s\" | cksum) || return\n"
	"	echo \"sum $k\"\n"
	"	[ \"$k\" != \"$w\" ] || return 0\n"
	"	set --\n"
	"	t=0\n"
	"	while read -r z u f; do\n"
	"		[ \"$f\" ] || continue\n"
	"		if [ \"$z\" -gt 65536 ] ||\n"
	"		    [ $((t + z)) -gt 2097152 ] || [ $# -ge 2048 ]; then\n"
	"			printf 'large %s\\n' \"$f\"\n"
	"		else\n"
	"			t=$((t + z))\n"
	"			set -- \"$@\" \"$f\"\n"
	"			printf 'file %s %s %s\\n' \"$z\" \"$u\" \"$f\"\n"
	"		fi\n"
	"	done <<E\n"
	"$s\n"
	"E\n"
	"	printf '%s\\n' \"$m\"\n"
	"	[ $# -eq 0 ] || cat -- \"$@\"\n"
	"}\n"
	/* xenstore-ls stops at the first path that is missing. */
	"store() {\n"
	"	for d in $1; do\n"
	"		x xenstore-read -p \"/local/domain/$d/target\" && continue\n"
	"		[ \"$(x xenstore-read /tool/xenstored/domid)\" != \"$d\" ] ||\n"
	"		    echo \"/local/domain/$d/target: 0\"\n"
	"	done\n"
	"	shift\n"
	"	x xenstore-ls -f \"$@\"\n"
	"	s=$?\n"
	"	case $s in 0|12[4-7]|137) return $s ;; esac\n"
	"	[ $# -gt 1 ] || return 0\n"
	"	for p; do\n"
	"		x xenstore-ls -f \"$p\"\n"
	"		s=$?\n"
	"		case $s in 124|137) return $s ;; esac\n"
	"	done\n"
	"}\n";

extern const char health_sh[], hostsetup_sh[], needs_sh[], sharemounts_sh[],
    xllog_sh[];

int
script_prelude(struct buf *out, const char *token)
{
	return buf_printf(out, ENVIRONMENT "K=%s\n%s%s%s%s%s%s", token,
	    health_sh, needs_sh, sharemounts_sh, hostsetup_sh, xllog_sh, functions);
}
