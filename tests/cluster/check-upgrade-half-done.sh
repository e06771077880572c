#!/bin/bash
# 0.5.0 sets a pair up, and only guard's host gets the new xendeck. The pair must fail
# over from the new program to the old one, and then from the old one to the new.
# XENDECK_RELEASED names the old program; otherwise it is built from git, once.
# long
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/release.sh
. "$rig/lib/release.sh"

program=/usr/local/bin/xendeck
is_upgraded() { on "$1" sh -c "test $program -ef /proc/\$(systemctl show -P MainPID xendeck-ha-guard)/exe"; } # HOST

fail_over() { # FROM TO
	say "$1 fails"
	must wait_slowly 400 status_says "$1 fails: .*\bdb\b.*would restart"
	must wait_slowly 200 is_armed
	power_off "$1"
	wait_for 300 runs_only db "$2" || fail "no failover to $2"
	cmp $R/{alpha,beta}/vg0/db || unsafe 'db has other data'
}

find_release fad48a74
RIG_PROGRAM=$released boot alpha beta
enable_ha
new=$guard old=alpha
[ "$new" = beta ] || old=beta
vm db "$new" thin
protect db

install_new_xendeck
must on "$new" sh -c "cat >$program.new && chmod 755 $program.new && mv $program.new $program" <$R/laptop/root$program
wait_for 200 is_upgraded "$new" || fail 'the old guard runs on'

fail_over "$new" "$old"
power_on "$new"
fail_over "$old" "$new"
finish
