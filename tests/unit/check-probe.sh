#!/bin/bash
# core/commands/probe.sh on a host whose peer is slow, and with odd output.
set -u
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "$0")/../lib/scratch.sh"
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
enter_scratch "$tmp/.top"
bad=0

tool() { # NAME SCRIPT
	printf '#!/bin/sh\n%s\n' "$2" > "$tmp/$1"
	chmod +x "$tmp/$1"
}
answers() { # QUESTION SAID TEXT
	local got
	got=$(PATH=$tmp:$PATH sh core/commands/probe.sh tell "$1")
	[ "$got" = "xendeck-probe:${1% *}:$2	${1#* }	$3" ] || { echo "FAILED: $1: $got"; bad=1; }
}

tool ssh 'case $* in *ConnectTimeout=45*) exit 0 ;; esac
echo "Connection timed out during banner exchange" >&2; exit 255'
answers 'ssh h2' yes ''
tool ssh 'echo "Connection to h2 port 22 timed out" >&2; exit 255'
answers 'ssh h2' cannot 'Connection to h2 port 22 timed out'
# An unreachable peer gets no second try.
tool ssh 'case $* in *ConnectTimeout=45*) exit 0 ;; esac
echo "ssh: connect to host h2 port 22: Connection timed out" >&2; exit 255'
answers 'ssh h2' cannot 'ssh: connect to host h2 port 22: Connection timed out'
tool ssh 'printf "a\tb\033c" >&2; exit 255'
answers 'ssh h2' no 'a b c'
tool ssh 'printf %0500d 0 >&2; exit 255'
answers 'ssh h2' no "$(printf %0400d 0)"

tool xl 'printf "nr_cpus  : 4\nhw_caps  : 0f:f6\nvirt_caps  : pv\n"'
answers 'cpu -' yes 0f:f6
answers 'cpu 1f:00' no 'lacks processor features: 0f:f6'
tool xl 'printf "nr_cpus  : 4\nvirt_caps  : pv\n"'
answers 'cpu -' cannot 'xl info reports no hw_caps'

tool xen-cpuid 'for title in "PV Max:1" "HVM Max:2" "Domain 7:3"; do
	printf "%s\n" "${title%:*} policy: 2 leaves, 1 MSRs" " CPUID:" \
	    "  00000001:ffffffff -> 00000000:00000000:0000000c:0000000${title#*:}" \
	    " MSRs:" "  0000010a -> 0000000a0000000b"
done'
words() { printf %08x: 0 0 0 0 12 "$1" 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 11 10; }
answers 'policy hvm' yes "$(words 2)"
answers 'policy 7' yes "$(words 3)"
answers 'policy 8' cannot 'xen-cpuid reports no such policy'
exit $bad
