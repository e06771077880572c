#!/bin/bash
# SMART's rows, from what smartctl 7.3 printed for QEMU's disks. For ata-failed and
# pending, it read an edited dump of such a disk's answers ("smartctl -").
# tier: all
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

disk() { # NAME FIXTURE [SED-SCRIPT]
	mkdir -p "$root/sys/block/$1/device"
	echo 0 >"$root/sys/block/$1/removable"
	sed "${3:-}" "tests/fixtures/health/smart-$2" >"$root/dev/$1"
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
says out '^sde yes$' # it hides its disks
[ "$(grep -c -- '-n standby' "$tmp/calls")" = 8 ] || fail 'not one query for each disk'

round='other RAID controllers'
later && disk sde raid 's/LOGICAL VOLUME/MR9361-8i/'
row_is sde 'unknown a RAID controller'
later && disk sde ata 's/^Device Model:.*/Device Model:     DELLBOSS VD/'
row_is sde 'unknown a RAID controller'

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

round='signs of damage, while the firmware says PASSED'
rm -r "$root/sys/block/sdb"
while IFS='|' read -r fixture edit row; do
	rm "$root"/run/xendeck-smart/sda.*
	disk sda "$fixture" "$edit"
	row_is sda "$row"
done <<'END'
ata|/Realloc/s/0$/100/|warning Reallocated_Sector_Ct 100; .*QM00011
ata|$a Self-test execution status:      ( 121)	The previous self-test completed having|warning its last self-test failed
ata|$a Self-test execution status:      ( 249)	Self-test routine in progress...|ok
ata|$a Elements in grown defect list: 250|warning grown defects 250
pending|s/Current_Pending_Sector/Pending_Sector_Count/|warning Pending_Sector_Count 8
pending|s/Current_Pending_Sector/Current_Pending_ECC_Cnt/|ok
pending|s/197 Current_Pending_Sector/187 Reported_Uncorrect/|warning Reported_Uncorrect 8
pending|s/197 Current_Pending_Sector/198 Offline_Uncorrectable/|warning Offline_Uncorrectable 8
pending|s/197 Current_Pending_Sector/198 Host_Reads_GiB/|ok
nvme|/^Media/s/0$/1,312/|warning media errors 1312
nvme|/^Percentage/s/0%/104%/|warning worn to 104 %
ata|/Realloc/s/0$/9/|ok passed, Reallocated_Sector_Ct 9$
END

round='growth warns for some days'
for day in 0 3 6; do
	disk sda ata "/Realloc/s/0\$/10/; 1i day $day"
	later
	if [ $day != 6 ]; then row_is sda 'warning Reallocated_Sector_Ct grew from 9 to 10'; else row_is sda ok; fi
	touch -d '4 days ago' "$root/run/xendeck-smart/sda.0.next"
done

round='a ZFS pool that stays ONLINE'
rm -r "$root/sys/block"
echo ONLINE | install -D /dev/stdin "$root/proc/spl/kstat/zfs/tank/state"
printf '#!/bin/sh\ncat "%s"\n' "$tmp/zpool" | install /dev/stdin "$tmp/bin/zpool"
ln -s /bin/true "$tmp/bin/zfs"
# shellcheck disable=SC2317
shows() { later && poll && grep -q "^zfs tank $1" "$tmp/out"; }
while IFS='|' read -r counts errors row; do
	printf '%s\n' '  scan: scrub in progress' '	1.2T / 4T scanned' 'config:' '' '	NAME STATE READ WRITE CKSUM' \
	    '	tank ONLINE 0 0 0' "	  sdz ONLINE $counts" '	spares' '	  sdy INUSE currently in use' '' "$errors" >"$tmp/zpool"
	until_true 60 shows "$row" || fail "never $row"
done <<'END'
0 0 1.2K|errors: No known data errors|warning .*1.2K checksum errors on sdz
0 0 0|errors: 21 data errors, use '-v' for a list|critical .* 21 places
0 0 0|an answer that breaks off|critical
0 0 0|errors: No known data errors|ok
END
exit $bad
