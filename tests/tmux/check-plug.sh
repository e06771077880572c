#!/bin/bash
# A smart plug is added and checked in the console.
# tier: all
# shellcheck source=tests/tmux/dom0.sh
. "$(dirname "$0")/dom0.sh"
build=${xendeck%/*}
# shellcheck source=tests/lib/plug.sh
. tests/lib/plug.sh
trap 'stop_plugs; cleanup' EXIT

add_plug() {
	keys f
	wait_for 'Add a fence device'
	keys plug Tab "$(address_of plug)" Tab Tab s3cret
	wait_for 'Password +\*{6}( |$)'
	keys Enter
	wait_for 'needs its own plug'
	keys y
}

start_plug plug shelly
echo s3cret >"$work/plug/password"
world h1
export FAKE=$work/h1 PATH=$work/h1/bin:$PATH
cat >"$work/conf" <<END
journal = "$work/journal.db";
clusters = ( { name = "c"; definitions = [ "$work/h1/etc" ];
  hosts = ( { name = "h1"; transport = "local"; observer = "shell"; sudo = "no"; } ); } );
END

start 80 24
run "$xendeck -c $work/conf"
wait_for 'hosts 1/1'
keys 8
wait_for 'KIND +NAME'
keys / h1 Enter

echo '{"switch": {"auto_on": true}}' >"$work/plug/settings"
add_plug
wait_for auto_on
! grep -q fence_plug "$work/conf" || fail 'an unsafe plug was saved'

rm "$work/plug/settings"
wait_for_jobs
add_plug
wait_for "h1/1 +fence_plug ip=$(address_of plug)"
wait_for_jobs
keys ':fence h1 status' Enter
wait_for 'power is on'
quit_after_jobs :quit Enter
