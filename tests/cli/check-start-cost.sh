#!/bin/bash
# The programs that shell commands start on two hosts without an agent. strace
# sees all of them, from the login shell on; what a mock runs inside is left out.
# tier: all
export LOGINS=mock
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
need strace pidns
strace -o /dev/null true || skip 'needs ptrace'

# An xl of another mock host would count as a guest that may be rebooting.
own='unshare --pid --fork --mount-proc'
trace='strace -ff --seccomp-bpf -qq -z -v -s 200 -e signal=none -e trace=execve'
mkdir "$tmp/traces"
sed -i "s|sh -c|$own $trace -o $tmp/traces/\$\$ &|" "$tmp/login"
for tool in xl xentop xenstore-{ls,read,watch} id; do
	rm "$tmp/alpha/bin/$tool"
	printf '#!/bin/sh\nexport IN_MOCK=yes MOCK_DOM0=%s\n. "$MOCK_DOM0"\n' "$PWD/tests/fixtures/bin/dom0" |
	    install /dev/fd/0 "$tmp/alpha/bin/$tool"
done

# Writes their command lines to $tmp/programs, and prints the count of each.
profile() { # ARGUMENT...
	rm -f "$tmp"/traces/*
	deck 0 c "$@"
	grep -hv '"IN_MOCK=yes"' "$tmp"/traces/* |
	    sed -nE '/^execve/ { s/^[^[]*\["//; s/"(\.\.\.)?\], \[.*//; s/", "/ /g; p }' >"$tmp/programs"
	echo "$*: $(wc -l <"$tmp/programs") programs"
	awk '{ print $1, $1 == "xl" ? $2 : "" }' "$tmp/programs" | sort | uniq -c | sort -rn
}

define() { # VM
	guest beta "$1"
	echo "disk = [ '/dev/beta/$1,raw,xvda,rw' ]" >>"$tmp/beta/etc/$1.cfg"
	truncate -s 1M "/dev/beta/$1"
}
ran() { grep -c "^$1" "$tmp/programs"; } # COMMAND

define mail
runs beta mail
# Only polls that the job asks for; and as by default, the agent is tried first.
configure 'stale = "10 m";'
sed -i 's/observer = "shell";/agent = "missing-agent";/g' "$tmp/c.conf"
echo 1.5 >"$tmp/beta/slow.create"

# An overloaded machine adds routine polls, but never leaves a program out.
for vm in web{1..5}; do
	define "$vm"
	profile start "$vm"
	[ "$(ran 'xl create -p') $(ran 'xl unpause')" = '1 1' ] || fail 'no paused start'
	[ "$(ran 'xl list -v')" -ge 5 ] || fail 'a look is missing'
	[ "$(ran '')" -gt 50 ] || break
done
[ "$(ran '')" -le 50 ] || fail "$(ran '') programs"
says programs '^rm -rf [^ ]+ [^ ]+$' # both records

# Plans and listings wait for no metrics and no topology.
for command in 'protect db --replica beta --dry-run' protection 'volume list' 'def db'; do
	# shellcheck disable=SC2086 # a list
	profile $command
	lacks programs '^(xentop|xl info -n|xl cpupool-list)'
	says programs 'missing-agent --interval 2500'
done
exit $bad
