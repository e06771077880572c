#!/bin/bash
# SMART's rows, from what smartctl 7.3 printed for QEMU's disks. For ata-failed and
# pending, it read an edited dump of such a disk's answers ("smartctl -").
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
root=$tmp/root now=0
mkdir -p "$root"/{dev,proc,run}
install -D /dev/stdin "$tmp/bin/smartctl" <<END
#!/bin/bash
echo "\$*" >>"$tmp/calls"
while [ -e "$tmp/hang" ]; do sleep 0.1; done
cat "$root\${*: -1}"
END

disk() { # NAME FIXTURE
	mkdir -p "$root/sys/block/$1/device"
	echo 0 >"$root/sys/block/$1/removable"
	cat "tests/fixtures/health/smart-$2" >"$root/dev/$1"
}
poll() { PATH=$tmp/bin:$PATH HEALTH_ROOT=$root sh -c '. backends/observe/health.sh && health' | cut -f 2- | tr '\t' ' ' >"$tmp/out"; }
later() { echo "$((now += 600)).00 0" >"$root/proc/uptime"; }
# shellcheck disable=SC2317
has_answered() { cmp -s "$root/dev/$1" "$root/run/xendeck-smart/$1.${number:-0}.last"; }
row_is() { # DISK REGEX
	poll
	until_true 300 has_answered "$1" || fail "$1 was not asked"
	flock "$root/run/xendeck-smart/$1.${number:-0}.lock" true
	poll
	says out "^smart $1 $2"
}

round='a disk that hangs does not stop the poll'
later
disk sda ata
touch "$tmp/hang"
poll
says out '^smart sda unknown'
rm "$tmp/hang"
row_is sda ok

round=verdicts
while read -r device fixture row; do
	disk "$device" "$fixture"
	row_is "$device" "$row"
done <<'END'
sdb ata-failed critical FAILED, Reallocated_Sector_Ct 925; replace the disk, serial number QM00011
sdc pending warning Current_Pending_Sector 8
sdd scsi unknown SMART is unavailable
sde raid unknown a RAID controller
sdf unreadable unknown .*cannot be read
nvme0n1 nvme ok
nvme1n1 nvme-failed critical FAILED, available spare
END
[ "$(grep -c -- '-n standby' "$tmp/calls")" = 8 ] || fail 'not one query for each disk'

round='a disk in a hot-swap bay, and a USB stick'
echo 1 | tee "$root"/sys/block/sd[bc]/removable >/dev/null
echo 'ATA     ' >"$root/sys/block/sdb/device/vendor"
row_is sdb critical
lacks out sdc

round='no verdict is not healthy, and ends no alarm'
rm -r "$root"/sys/block/{sd[c-f],nvme*}
disk sda unreadable
disk sdb unreadable
later
row_is sda unknown
row_is sdb critical

round='a new disk of the same name'
echo 7 >"$root/sys/block/sdb/diskseq"
number=7 row_is sdb unknown
exit $bad
