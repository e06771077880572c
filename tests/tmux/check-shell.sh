#!/bin/bash
# A shell on a host, through a real sshd, and the way back to the console.
export LOGINS=real
# shellcheck source=dom0.sh
. "$(dirname "$0")/dom0.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

# In some containers, sshd cannot open a terminal.
mkdir "$work/plain"
printf '#!/bin/sh\nexec %s -T "$@"\n' "$(command -v ssh)" >"$work/plain/ssh"
chmod +x "$work/plain/ssh"

start 80 24
run "clear; PATH=$work/plain:\$PATH $xendeck -c $work/c.conf"
wait_for 'alpha +live'
keys ':shell alpha' Enter
wait_for '^xendeck: ssh '
# shellcheck disable=SC2016
keys 'unset HISTFILE; touch "${FAKE:?}/visited"; exit 3' Enter
wait_for 'ssh exited with 3'
[ -e "$work/alpha/visited" ] || fail 'the shell did not run on alpha'
keys Enter
wait_for 'alpha +live'
quit_demo q
