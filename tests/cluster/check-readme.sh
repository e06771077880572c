#!/bin/bash
# The README's story on two servers that xendeck does not know: host add with a pool,
# ha enable with its test of the outlets, and protect --all. Guard's host then loses its power,
# and the VM fails over with its data. After the repair, failback returns it with what it has written since.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/members.sh
. "$rig/lib/members.sh"

is_protected() { deck protection db | grep -E '^db +yes'; }

# A volume group without a pool. The mock stands in for LVM's packages.
give_group() { # HOST
	local package tool
	echo 0 >"$R/xen/$1/pool-kb"
	for tool in vgs lvs lvcreate; do
		on "$1" install /dev/stdin /usr/local/sbin/$tool <<-'END'
			#!/bin/sh
			read -r host </etc/fake
			case "${0##*/} $*" in
			vgs*vg_name,vg_uuid,vg_free) echo "  vg0 vg-${host##*/} 104857600.00" ;;
			lvs*lv_full_name,lv_attr) grep -qx 0 "$host/pool-kb" || echo '  vg0/pool twi-aotz--' ;;
			'lvcreate --yes --type thin-pool --zero y -L '*) echo "${7%k}" >"$host/pool-kb" ;;
			*) exec "/usr/local/bin/${0##*/}" "$@" ;;
			esac
		END
	done
	for package in lvm2 thin-provisioning-tools; do
		printf '%s\n' '' "Package: $package" 'Status: install ok installed' 'Version: 1' 'Architecture: all' \
		    'Maintainer: none' 'Description: mock' >>"$R/$1/root/var/lib/dpkg/status"
	done
}

# Types the fence devices, and then what each question asks for, until the command has ended.
type_answers() {
	local asked=0 questions
	printf '%s\n' fence_rig $gateway admin plug=alpha secret '' $gateway '' plug=beta secret
	until [ -e $R/enabled ]; do
		mapfile -t questions < <(grep -soE 'Type [a-z0-9]+ to confirm|Verify now' $R/said)
		if [ ${#questions[@]} -gt $asked ]; then
			cut -d ' ' -f 2 <<<"${questions[asked]/Verify now/Type y}"
			asked=$((asked + 1))
		fi
		sleep 1
	done
}

must prepare_site
for host in alpha beta; do
	new_server $host
	give_group $host
done

must answer "host add root@$net.1 $net.2 --pool vg0 --bridge none --yes" </dev/null
for host in alpha beta; do
	[ "$(<$R/xen/$host/pool-kb)" != 0 ] || fail "$host has no pool"
done
vm db alpha thin
must cp $R/alpha/vg0/db $R/db.expected
rm $R/said
must answer 'ha enable' < <(type_answers)
touch $R/enabled
must grep -q 'All fence devices are verified' $R/said
[ ! -s $R/victims ] || unsafe 'the test has cut a running host'
must runs_only db alpha
must wait_slowly 400 is_armed
must on alpha xendeck ha-node take-guard
await_armed
must deck protect --all --yes
pause=10 must wait_for 400 is_protected
must has_guard alpha

say 'power cut'
power_off alpha
must wait_for 300 runs db beta
cmp $R/db.expected $R/beta/vg0/db || unsafe 'db has lost data'
must dd if=/dev/urandom of=$R/beta/vg0/db bs=64K count=1 conv=notrunc status=none
must cp $R/beta/vg0/db $R/db.expected

say repair
must deck fence alpha on --yes
must wait_slowly 400 status_says 'beta fails: db .*would restart'
runs_only db beta || unsafe 'db does not run on beta alone'
[ "$(starts_of db)" = 3 ] || fail 'db was not restarted once for the test, and once by the failover'

say failback
must deck failback alpha --yes
runs_only db alpha || fail 'db has not returned'
cmp $R/db.expected $R/alpha/vg0/db || unsafe 'db has lost what it wrote on beta'
wait_slowly 400 status_says 'alpha fails: db .*would restart' || fail 'db has no failover any more'
finish
