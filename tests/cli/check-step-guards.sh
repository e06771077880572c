#!/bin/bash
# A step trusts its plan only as far as the hosts agree. These steps are run as if
# another job had changed the roles or the volumes since the plan was made.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

truncate -s 1M /dev/alpha/{root,data}
scribble /dev/alpha/root 0 4
deck 0 c replicate db --to beta --yes
stop_all alpha

state() { cksum /dev/{alpha,beta}/*; }
step() { deck "$1" c task "${@:2}" token=1 cluster=c vm=db about=db; } # CODE STEP ARGUMENT...
is_refused() {                                                         # REGEX STEP ARGUMENT...
	local before
	round=$2 before=$(state)
	step "${code:-1}" "${@:2}"
	says err "$1"
	[ "$(state)" = "$before" ] || unsafe 'the volumes have changed'
}

is_refused 'no longer a replica' replica_drop host=alpha replica_on=alpha
is_refused 'are not older' demote host=alpha target=beta
is_refused 'another job has chosen' copy_outdate host=alpha successor=beta
is_refused 'no longer has the current disks' copy_claim host=beta
is_refused 'no longer has the current disks' mirror_drop source=beta target=alpha
switch=(mirror_switch side=/dev/alpha/root def_text=mirrored def_path=etc/db.cfg twin_def=etc/db.cfg)
is_refused 'definition of db has changed' "${switch[@]}" source=alpha target=beta def_old_text=another
is_refused 'current' "${switch[@]}" source=beta target=alpha
is_refused 'no longer the volume' remove host=alpha path=/dev/alpha/data id=another
at alpha lvcreate -qq -s -kn -n other /dev/alpha/root
code=4 is_refused 'snapshot of an earlier volume' rollback host=alpha path=/dev/alpha/data snapshot=/dev/alpha/other

mkdir /dev/aside
mv /dev/beta/*[0-9]T[0-9]*Z* /dev/aside
is_refused 'snapshots of the replica of db are missing' promote host=beta
mv /dev/aside/* /dev/beta

step 0 promote host=beta
step 0 copy_outdate host=alpha successor=beta
is_refused 'alpha has no replica' promote host=alpha
exit $bad
