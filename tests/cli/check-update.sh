#!/bin/bash
# A rolling update of hosts that are directories. Their reboot changes a file.
export uuids=yes # xendeck finds its own VM by it
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/update.sh
. tests/lib/update.sh

expect 2 --demo update --dry-run
says err 'choose a cluster'
expect 2 --demo update adler --stuck kill --dry-run
expect 2 --demo update adler --run '' --dry-run
expect 0 --demo update --cluster lab --dry-run
in_order 'spatz: download' 'spatz: move its VMs away' 'spatz: reboot' 'spatz: move its VMs back' 'zeisig: move its VMs away'

cluster alpha beta
guest alpha web
runs alpha web
guest alpha pinned
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
echo 'vms = ( { match = "pinned"; allowed_hosts = [ "alpha" ]; } );' >>"$tmp/c.conf"

# The host is this machine, though it is reached by SSH.
cat /proc/sys/kernel/random/boot_id >"$boot_id"
update 4 alpha --dry-run
says err 'xendeck runs on alpha'
deck 0 c task update_run host=beta "command=$command"
deck 1 c task update_reboot host=beta
says err 'xendeck runs on'
ran beta reboot 0
echo first >"$boot_id"

update 0 --dry-run
says err '^alpha: 1 VM migrates'
says err '^beta: no VM has to move'
lacks err 'would stop'
# Only a question to the hosts shows this.
rm "$tmp/alpha/peers/beta"
update 0 alpha --dry-run
says err '^The update would stop at alpha'
says err '^alpha: web cannot move'
ln -s "$tmp/beta" "$tmp/alpha/peers/beta"

update 0 --if-needed
says err 'No host needs a reboot'

touch "$tmp/beta/broken"
update 1
says out 'updated: alpha; failed: beta, which is in maintenance with 0 VMs'
ran alpha 'reboot with 0 domains' 1
ran beta reboot 0
has alpha 'web -b----,'
deck 6 c alarms
says out 'the update of beta has failed'

rm "$tmp/beta/broken"
update 0 --dry-run # beta is back in service when alpha's turn comes
lacks err 'would stop'
update 0 --if-needed
ran alpha reboot 1
ran beta 'reboot with 0 domains' 1
deck 0 c maintenance beta
says out '^beta is in service'
deck 0 c alarms
lacks out 'has failed'

# The download runs beside the guests.
deck 0 c task update_fetch host=alpha command=true

exhaustive || exit 0

install /dev/fd/0 "$tmp/alpha/bin/apt-get" <<<$'#!/bin/sh\necho no network; exit 100'
deck 1 c update alpha --stuck shutdown --yes
says out 'failed: alpha, which is in service with 1 VM'

runs alpha pinned
update 0 alpha --dry-run
says err '^The update would stop at alpha'
says err '^alpha: pinned cannot move'
update 0 alpha --stuck save --dry-run
says err '^alpha: .*cannot move.*: pinned'
# xendeck runs in that VM.
mkdir -p "$tmp/here/sys/hypervisor"
sed -n 's/^uuid = "\(.*\)"/\1/p' "$tmp/alpha/etc/pinned.cfg" >"$tmp/here/sys/hypervisor/uuid"
UPDATE_GUEST_ROOT=$tmp/here update 1 alpha --stuck shutdown
says err 'xendeck runs in pinned'
update 1 alpha
says err 'pinned cannot move'
ran alpha reboot 1
ran alpha 'begin migrate' 1
# A guest without a uuid has a new one after each start.
guest alpha plain
runs alpha plain
sed -i /^uuid/d "$tmp/alpha/etc/plain.cfg"
sed -i 's/match = "pinned"/match = "p*"/' "$tmp/c.conf"
update 0 alpha --stuck save
ran alpha 'begin restore plain' 1
ran alpha 'reboot with 0 domains' 2
ran alpha 'begin restore pinned' 1
update 0 alpha --stuck shutdown
ran alpha 'begin create pinned' 1
has alpha 'pinned -b----,plain -b----,web -b----,'

# The file gets a typo while the VMs are away.
command="$command && echo 'mosue = false;' >>$tmp/c.conf" update 0 alpha --stuck shutdown
has alpha 'pinned -b----,plain -b----,web -b----,'
exit $bad
