/* Waiting until VMs are ready (core/config/ready.h). One script watches all of a host's:
 * it is one command there, however many they are, and takes what a dom0 has
 * anyway, bash for /dev/tcp among it.
 *
 * What a guest tells of itself, its address, is an argument and nothing else,
 * and only taken when it looks like one. A guest could be wrong about it, or lie,
 * and would count as ready too early: nothing but an order hangs on that. */
#include "core/commands/command_priv.h"

#include "core/config/ready.h"

/* $1... what is put in front of Xen's tools. VM number i has its limit, word, name
 * and domain in l$i, c$i, v$i and d$i; o$i is why it was not ready last, g$i how often
 * it had no domain. All domains are looked up at once, by UUID, or else by name: a
 * definition without a UUID gets a new one at each start. */
static const char ready_script[] =
	"LC_ALL=C PATH=$PATH:/usr/sbin:/sbin\n"
	"export LC_ALL PATH\n"
	"set -f\n"
	"S=$* n=0 p= b= bad= nbad=0 vms=\n"
	"say() { printf '%s\\n' \"$*\"; }\n"
	"now() { read -r t x </proc/uptime; t=${t%.*}; }\n"
	"quiet() { \"$@\" </dev/null 2>/dev/null; }\n"
	/* sudo's own PATH may lack /usr/local. */
	"path() { command -v $1 || echo $1; }\n"
	"xl=$(path xl) xsls=$(path xenstore-ls) xsread=$(path xenstore-read)\n"
	"now\n"
	"b=$t\n"
	"while read -r u l c v; do\n"
	"	n=$((n + 1)) p=\"$p $n\"\n"
	"	eval \"l$n=\\$l c$n=\\$c v$n=\\$v o$n= g$n=0\"\n"
	"	vms=\"$vms$n $u $v\n\"\n"
	"done\n"

	"domains() {\n"
	"	all=$(quiet timeout 20 $S \"$xl\" vm-list)\n"
	"	for i in $p; do eval \"d$i=\"; done\n"
	"	for i in $(printf '%s-\\n%s\\n' \"$vms\" \"$all\" | awk '\n"
	"		$0 == \"-\" { list = 1; next }\n"
	"		!list {\n"
	"			i = $1; uuid[$2] = i\n"
	"			sub(/^[^ ]+ [^ ]+ /, \"\"); name[$0] = i; next\n"
	"		}\n"
	"		$2 ~ /^[0-9]+$/ {\n"
	"			u = $1; d = $2\n"
	"			sub(/^[^ ]+ +[0-9]+ +/, \"\"); sub(/ +$/, \"\")\n"
	"			if (u in uuid) print uuid[u] \"=\" d\n"
	"			else if ($0 in name) print name[$0] \"=\" d\n"
	"		}'); do eval \"d$i\"; done\n"
	"}\n"
	"usable() {\n"
	"	case $1 in\n"
	"	''|0.*|127.*|::1|[Ff][Ee]80:*|*[!0-9a-fA-F.:]*) return 1 ;;\n"
	"	*:*) ;;\n"
	"	*[!0-9.]*) return 1 ;;\n"
	"	*.*.*.*) ;;\n"
	"	*) return 1 ;;\n"
	"	esac\n"
	"}\n"
	/* Of domain $1: what its guest tells, what its definition promises, or
	 * whom dom0 has heard behind its MAC address. */
	"address() {\n"
	"	{\n"
	"		quiet $S \"$xsls\" -f \"/local/domain/$1/attr\"\n"
	"		quiet $S \"$xsls\" -f \"/libxl/$1/device/vif\"\n"
	"	} | {\n"
	"		a= i= s= m=\n"
	"		while read -r k x v; do\n"
	"			v=${v#\\\"}\n"
	"			v=${v%%[\\\"/ ,]*}\n"
	"			case $k in\n"
	"			*/device/vif/*/mac) m=\"$m $v \" ;;\n"
	"			*) usable \"$v\" || continue ;;\n"
	"			esac\n"
	"			case $k in\n"
	"			*/attr/vif/*/ipv4/0|*/attr/eth*/ip) a=${a:-$v} ;;\n"
	"			*/attr/vif/*/ipv6/0) s=${s:-$v} ;;\n"
	"			*/device/vif/*/ip) i=${i:-$v} ;;\n"
	"			esac\n"
	"		done\n"
	"		a=${a:-${i:-$s}}\n"
	"		[ -z \"$a\" ] || { say \"$a\"; return; }\n"
	"		quiet ip neigh show | while read -r v x x x k x; do\n"
	"			case $m in *\" ${k:--} \"*) ;; *) continue ;; esac\n"
	"			! usable \"$v\" || { say \"$v\"; break; }\n"
	"		done\n"
	"	}\n"
	"}\n"

	/* 0: VM $1 is ready; else why not is in w. */
	"look() {\n"
	"	r=${c#*:} a=\n"
	"	[ -n \"$all\" ] || { w='xl does not report which VMs run'; return 3; "
	"}\n"
	"	[ -n \"$d\" ] || { w='it has no domain here'; return 2; }\n"
	"	case $c in\n"
	"	delay:*)\n"
	"		w='its delay has not elapsed'\n"
	"		[ $e -ge \"$r\" ]\n"
	"		return ;;\n"
	"	xenstore:*)\n"
	"		a=$(quiet $S \"$xsread\" \"/local/domain/$d/${r%%=*}\")\n"
	"		w=\"${r%%=*} is '$a' in xenstore\"\n"
	"		[ \"$a\" = \"${r#*=}\" ] || return 4\n"
	"		return 0 ;;\n"
	"	tcp:*:*) a=${r%:*} ;;\n"
	"	ping:*) a=$r ;;\n"
	"	esac\n"
	"	a=${a#'['}\n"
	"	a=${a%']'}\n"
	"	[ -n \"$a\" ] || a=$(address \"$d\")\n"
	"	[ -n \"$a\" ] || { w='no address of it is known'; return 5; }\n"
	"	case $c in\n"
	"	ping*)\n"
	"		w=\"$a does not answer to ping\"\n"
	"		quiet ping -n -c 1 -W 2 \"$a\" >/dev/null && return 0 ;;\n"
	"	*)\n"
	"		w=\"nothing listens at $a, port ${r##*:}\"\n"
	"		quiet timeout 3 bash -c 'exec 3<>\"/dev/tcp/$1/$2\"' xendeck \"$a\" "
	"\"${r##*:}\" && return 0 ;;\n"
	"	esac\n"
	"	return 6\n"
	"}\n"
	/* The same in a process of its own, which says what is new. 100: it is
	 * waited for no longer. */
	"try() {\n"
	"	eval \"d=\\$d$1 l=\\$l$1 c=\\$c$1 v=\\$v$1 o=\\$o$1 g=\\$g$1\"\n"
	"	now\n"
	"	e=$((t - b))\n"
	"	look\n"
	"	y=$?\n"
	"	if [ $y = 0 ]; then\n"
	"		say \"$v is ready after $e s\"\n"
	"	elif [ $e -ge \"$l\" ] || [ $g -ge 8 ]; then\n"
	"		say \"$v is not ready after $e s: $w\"\n"
	"		y=100\n"
	"	elif [ $y != 1 ] && [ $y != \"$o\" ]; then\n"
	"		say \"$v: $w\"\n"
	"	fi\n"
	"	exit $y\n"
	"}\n"
	"reap() {\n"
	"	for j in $q; do\n"
	"		eval \"wait \\$k$j\"\n"
	"		y=$?\n"
	"		eval \"v=\\$v$j o$j=$y g=\\$g$j\"\n"
	"		if [ $y = 2 ]; then g=$((g + 1)); else g=0; fi\n"
	"		eval \"g$j=$g\"\n"
	"		case $y in\n"
	"		0) ;;\n"
	"		100) nbad=$((nbad + 1)) bad=\"$bad, $v\" ;;\n"
	"		*) p=\"$p $j\" ;;\n"
	"		esac\n"
	"	done\n"
	"	q= m=0\n"
	"}\n"
	"while [ -n \"$p\" ]; do\n"
	"	domains\n"
	"	set -- $p\n"
	"	p= q= m=0\n"
	"	for i; do\n"
	"		try \"$i\" &\n"
	"		eval \"k$i=$!\"\n"
	"		q=\"$q $i\" m=$((m + 1))\n"
	"		[ $m -lt 32 ] || reap\n"
	"	done\n"
	"	reap\n"
	/* Many are looked at less often, to leave dom0 to its work. */
	"	set -- $p\n"
	"	[ $# = 0 ] || sleep $((2 + $# / 25))\n"
	"done\n"
	"[ $nbad -lt 2 ] || say \"$nbad VMs are not ready: ${bad#, }\"\n"
	"[ $nbad = 0 ]\n";

int
command_ready(struct argv *w)
{
	int longest = ready_longest(w->r->body, w->err);

	if (longest < 0)
		return -1;
	w->c->limit_ms += longest * COMMAND_S;
	argv_add_script_as(w, ready_script, "xendeck-ready");
	argv_add_sudo(w);
	return 0;
}
