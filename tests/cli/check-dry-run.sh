#!/bin/bash
# With --dry-run, no example of any command changes a host, a file or the history.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

guest alpha web4
echo "disk = [ '/dev/alpha/web4,raw,xvda,rw' ]" >>"$tmp/alpha/etc/web4.cfg"
truncate -s 1M /dev/alpha/web4
state() {
	find /dev/{alpha,beta} "$tmp"/{alpha,beta}/{doms,etc} "$tmp/c.conf" -type f -printf '%p %s %T@\n' | sort
	"$build/xendeck" -c "$tmp/c.conf" history --json
	"$build/xendeck" -c "$tmp/c.conf" maintenance alpha
}

round='without it'
state >"$tmp/before"
deck 0 c snapshot db web4 before-upgrade -y
has_snapshot() { [ -e "/dev/alpha/snap.before-upgrade..$1" ] || fail "$1 has no snapshot"; }
has_snapshot root
has_snapshot web4
echo 'memory = 9000000' >>"$tmp/alpha/etc/db.cfg"
deck 1 c reboot db --cold -y
says err 'db needs .* more on alpha'
sed -i '$d' "$tmp/alpha/etc/db.cfg"
deck 0 c reboot db --cold -y
in_order 'shut.* db' 'start db'
! state | cmp -s - "$tmp/before" || fail 'the state shows no change'

# The examples that name other machines have dry runs in their own checks.
"$build/xendeck" help --all | sed -nE 's/^  ([a-z][a-z-]*( [a-z-]+)?) .*/\1/p' | while read -r command; do
	# shellcheck disable=SC2086 # one or two words
	"$build/xendeck" $command --help >"$tmp/help"
	flags=$(sed -nE 's/^ +(--yes|--dry-run) .*/\1/p' "$tmp/help" | xargs)
	[[ $flags != *--dry-run* ]] || sed -n "/^Examples:/,/^$/s/^  xendeck \(.*\)/\1 $flags/p" "$tmp/help"
done | grep -vE -e '@|://|--ip|-H |^(host add|init|fence add|notify)' |
    sed -E 's/web[12]|db1|test-mail/db/g; s/adler/alpha/g; s/falke|habicht/beta/g; s/berlin|\<lab\>/c/g' >"$tmp/examples"

round='with it'
state >"$tmp/before"
planned=0
while read -r name; do
	if EDITOR='sed -i 1i#' VISUAL='' bash -c "$build/xendeck -c $tmp/c.conf $name" >"$tmp/out" 2>&1 </dev/null; then
		planned=$((planned + 1))
	fi
done <"$tmp/examples"
state | diff "$tmp/before" - || fail 'a dry run has acted'
echo "$planned of $(wc -l <"$tmp/examples") examples had a plan"
[ $planned -ge 40 ] || fail 'too few'

round="several VMs, without it"
deck 0 c snapshot delete db,web4 before-upgrade -y
stop_all alpha
deck 0 c set db web4 --vcpus 2 -y
for vm in db web4; do says alpha/etc/$vm.cfg '^vcpus = 2'; done
deck 0 c delete db web4 -y
has_volumes alpha "deleted.db-deleted.TIME..data deleted.db-deleted.TIME..root deleted.web4-deleted.TIME..web4"
exit $bad
