#!/bin/bash
# Two jobs meet at one guest, one volume or one login.
# tier: all
export LOGINS=real # jobs share them
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

bin=$tmp/alpha/bin first='' second=''
at_end() { rm -f "$tmp"/hold.*; [ -z "$first" ] || wait $first $second; unserve; }

# TOOL COMMAND: each run of the tool begins with that.
wrap() {
	mv "$bin/$1" "$tmp/$1"
	printf '#!/bin/sh\n%s\nexec %s "$@"\n' "$2" "$tmp/$1" >"$bin/$1"
	chmod +x "$bin/$1"
}
# NAME: a command that waits while hold.NAME exists.
gate() { echo ": >$tmp/at.$1; while [ -e $tmp/hold.$1 ]; do sleep 0.1; done"; }
hold() { rm -f "$tmp/at.$1" && : >"$tmp/hold.$1"; }
arrives() { until_true 90 test -e "$tmp/at.$1" || fail "nothing has reached $1"; }
waits_for() { until_true 90 grep -q "another job is changing $1" "$tmp/err" || fail "it does not wait for $1"; }
behind() { exec "$build/xendeck" -c "$tmp/c.conf" "${@:2}" >"$tmp/$1" 2>&1; } # FILE ARGUMENT...
both_succeed() { wait $first && wait $second || fail 'a job has failed'; }

ln -s /bin/true "$bin/blkdiscard"
ln -s /bin/true "$bin/lvchange"
wrap blkdiscard "$(gate zeroing)"
wrap lvremove "for last; do :; done; $(gate '${last##*/}')"
wrap lvcreate "$(gate snapshot); cat \$FAKE/doms/* >>$tmp/states 2>/dev/null"

name='a backup that is planned during the pause of a round'
deck 0 c replicate db --to beta
: >"$tmp/states"
mv "$bin/lvs" "$tmp/lvs"
printf '#!/bin/sh\n%s/lvs "$@"\n' "$tmp" >"$bin/lvs"
chmod +x "$bin/lvs"
hold snapshot
behind out replicate db --to beta &
first=$!
arrives snapshot
XDG_STATE_HOME=$tmp/second behind err backup create db &
second=$!
waits_for ''
rm "$tmp/hold.snapshot"
both_succeed
[ "$(cut -d ' ' -f 4 "$tmp/states" | grep -c p)" = 4 ] || fail "the guest ran during a snapshot: $(<"$tmp/states")"
[ "$(domains alpha)" = 'db -b----,' ] || fail 'the guest is still paused'

deck 0 c pause db --yes
deck 0 c replicate db --to beta
[[ $(domains alpha) == 'db '??p* ]] || fail "it has ended the operator's pause"

name='a volume in a shared pool is zeroed'
sed -i '$s/$/ | sed s,tz--,t---,/' "$bin/lvs"
shared=(token=0000000f host=alpha $'peers=/dev/alpha\talpha')
hold zeroing
behind grow task resize path=/dev/alpha/root kb=16384 "${shared[@]}" &
first=$!
arrives zeroing
for step in 'snapshot_vm domid=1 vm=db snap_of=/dev/alpha/root snap' 'snapshot path=/dev/alpha/root to'; do
	for place in "${shared[2]}" peers=; do
		: >"$tmp/err"
		# shellcheck disable=SC2086 # several words
		behind err task $step=/dev/alpha/xdtmp.0000000f..root "${shared[@]:0:2}" "$place" &
		second=$!
		waits_for /dev/alpha/root
		# The waiter leaves the pool to others, and its request ends with it.
		patience=60 deck 0 c task snapshot path=/dev/alpha/data to=/dev/alpha/snap.$second..data "${shared[@]}"
		kill -KILL $second
		wait $second 2>/dev/null
	done
done
rm "$tmp/hold.zeroing"
wait $first || fail 'the volume has not grown'
deck 0 c volume list --json
lacks out xdtmp.0000000f
[ ! -e /dev/alpha/xdtmp.0000000f..root ] || fail 'a request has run after the end of its step'

name='the step that logged in through a jump host ends first'
mkdir "$tmp"/{admin,logins}
printf 'Host hop\n HostName 127.0.0.1\n Port %s\n IdentityFile %s\n UserKnownHostsFile %s\n' \
    "$port" "$tmp/alpha/key" "$tmp/known" >"$tmp/ssh_config"
printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$tmp/ssh_config" >"$tmp/admin/ssh"
chmod +x "$tmp/admin/ssh"
host_more='jump = "hop";' configure
truncate -s 1M /dev/alpha/{one,two}
export PATH=$tmp/admin:$PATH XENDECK_SSH_SOCKETS=$tmp/logins
hold one
hold two
behind out task remove host=alpha path=/dev/alpha/one &
first=$!
arrives one
behind err task remove host=alpha path=/dev/alpha/two &
second=$!
waits_for /dev/alpha
rm "$tmp/hold.one"
wait $first || fail 'the first step has failed'
rm "$tmp/hold.two"
wait $second || fail 'the second step has failed'
ssh -S "$tmp/logins/ssh.alpha" -O exit alpha 2>/dev/null || fail 'the login has ended'
first=
exit $bad
