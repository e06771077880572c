#!/bin/bash
# The disk below a mirror fails, and is replaced while the VM runs.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"
echo "storage = { backup_store = \"$tmp/store\"; };" >>"$tmp/c.conf"

round='unlike sectors'
# shellcheck disable=SC2016
install /dev/fd/0 "$bin/blockdev" <<<'case $2 in */alpha-pool_tdata) echo 4096 ;; */beta-pool_tdata) echo 512 ;; *) exit 1 ;; esac'
mkdir -p /dev/mapper
touch /dev/mapper/{alpha,beta}-pool_tdata
for command in replicate 'move --with-disks'; do
	# shellcheck disable=SC2086
	deck 4 c $command db --to beta --dry-run
	says err 'sectors of 4096 bytes, but that on beta of 512'
done

round='a backup reads the other side'
mirror_db
fail_disk alpha root
guest_writes alpha root 3
deck 0 c backup create db --yes
says out 'paused db'
id=$(backup_id)
mkdir -p "$tmp/was/$id"
for disk in root data; do cp "$(side_of beta $disk)" "$tmp/was/$id/$disk"; done
backup_is_whole "$id"

round='the VM leaves'
deck 0 c maintenance alpha on --yes
drbd_is beta root 'Primary/Secondary UpToDate/Diskless Connected'
is_single || unsafe 'two Primaries are allowed'
deck 4 c migrate db --to alpha --yes
exhaustive || exit 0

round='ha enable updates the resources'
trust_devices
enable_ha 0
for h in alpha beta; do
	at $h 'drbdsetup show root && drbdadm dump root | grep handlers' >"$tmp/out"
	says out 'suspend-io'
	says out 'pri-on-incon-degr.*fence-peer'
done

round='its old host goes, and nothing proves it off'
fail_disk alpha data
power_off alpha
touch "$tmp/beta/fail.fence_mock"
run_handler beta
drbd_is beta root 'Primary/Unknown UpToDate/Inconsistent WFConnection'
rm "$tmp/beta/fail.fence_mock"

round='a new pool'
rm /dev/alpha/*
power_on alpha 2>/dev/null || :
at alpha drbdadm connect data # root is not even up
deck 0 c ha hold --force
start_guard beta
deck 4 c replicate db --dry-run
says err 'sectors of 512 bytes, but that on alpha of 4096'
rm /dev/mapper/*_tdata
deck 0 c replicate db --yes
is_primary_on beta
same /dev/alpha/xdrbd.100 "$tmp/was/$id/root"

round='both disks fail, that of the Primary first'
fail_disk beta root
guest_writes beta root 5
fail_disk alpha root
at beta 'drbdadm suspend-io root && DRBD_RESOURCE=root /usr/local/sbin/xendeck-no-data'
# shellcheck disable=SC2317 # until_true calls it
has_thawed() { [ "$(drbd_mock beta state root)" = 'Primary/Secondary Diskless/Diskless Connected' ]; }
until_true 200 has_thawed || fail 'the guest stays frozen'
deck 0 c replicate db --yes
is_primary_on beta
sides_equal root
exit "$bad"
