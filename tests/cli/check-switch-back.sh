#!/bin/bash
# The step that gives a VM its old disks back changes nothing without a proof that
# the new ones are unused.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

stop_all alpha
mkdir -p "$XDG_STATE_HOME/xendeck"
scribble /dev/alpha/root 0 4
cp /dev/alpha/root /dev/beta/root
mv /dev/alpha/{root,old}

switch_back() { # CODE
	deck "$1" c task switch_back token=1 about=db source=beta target=alpha label=undone compare=yes \
	    mirror=/dev/beta/root disk_scratch=/dev/alpha/old disk_name=/dev/alpha/root disk_aside=/dev/beta/aside
}
is_refused() { # REGEX
	switch_back 1
	says err "$1"
	[[ -e /dev/beta/root && ! -e /dev/alpha/root ]] || unsafe 'the disks have changed places'
}

round='the guest has written'
scribble /dev/beta/root 2 1
is_refused 'has changed since the move'
cp /dev/alpha/old /dev/beta/root

round='the guest has a domain'
guest beta db
runs beta db
is_refused 'beta has a domain of db'
stop_all beta

round='both proofs hold'
switch_back 0
same /dev/alpha/root /dev/beta/aside
exit $bad
