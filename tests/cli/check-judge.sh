#!/bin/bash
# One judge of "would it start there?": whatever blocks a cold move for the target's sake
# is a failover gap, and whatever the mock xl refuses to start was foreseen.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

# KIND of core/xen/needs.h, and a setting that alpha can satisfy and beta cannot.
needs=(
	KERNEL "kernel = '/run/own/file'"
	RAMDISK "ramdisk = '/run/own/file'"
	FIRMWARE "type = 'hvm'; bios_path_override = '/run/own/file'"
	BOOTLOADER "bootloader = '/run/own/file'"
	DISK "disk = [ '/run/own/file,raw,xvda,ro' ]"
	FILE "device_model_override = '/run/own/file'"
	FOLDER "p9 = [ 'tag=a,security_model=none,path=/run/own/folder' ]"
	SCRIPT "vif = [ 'script=/run/own/file' ]"
	ADDRESS "vfb = [ 'vnclisten=192.0.2.8' ]"
	CPUPOOL "pool = 'fast'"
	CPU "cpus = '40-47'"
	BACKEND "vif = [ 'backend=net' ]"
	PRIMARY "disk = [ '/dev/drbd/by-res/r0,raw,xvda,rw' ]"
	BRIDGE "vif = [ 'bridge=br1' ]"
	VLAN "vif = [ 'bridge=xenbr0.7,script=vif-xendeck-vlan' ]"
	ACCEPTANCE 'vcpus 2'
	ACCEPTANCE "on_crash = 'reboot'"
)
# A failover leaves a CD out. The other two have checks of their own.
round='every kind has a case'
while read -r kind; do
	[[ " ${needs[*]} CD HVM FORWARDING KINDS " == *" $kind "* ]] || fail "NEED_$kind has none"
done < <(sed -n 's/^\tNEED_\([A-Z]*\),.*/\1/p' core/xen/needs.h)

mkdir -p "$tmp"/alpha/root/{run/own/folder,sys/class/net/br1/bridge}
touch "$tmp/alpha/root/run/own/file"
echo fast >"$tmp/alpha/cpupools"
install /dev/fd/0 "$bin/ip" <<'END'
#!/bin/sh
case $FAKE:$* in */alpha:*addr*) echo '2: xenbr0    inet 192.0.2.8/24 scope global xenbr0' ;; esac
END
install /dev/fd/0 "$bin/drbdsetup" <<'END'
#!/bin/sh
[ "$1" = events2 ] || exit 20 # as in DRBD 8.4, where `role` takes no name
case $FAKE in */alpha) role=Primary ;; *) role=Secondary ;; esac
echo "exists resource name:r0 role:$role suspended:no"
END
add() { # VM LINE: both hosts define it, and alpha runs it
	guest alpha "$1"
	echo "$2" >>"$tmp/alpha/etc/$1.cfg"
	cp "$tmp/alpha/etc/$1.cfg" "$tmp/beta/etc"
	[[ ! $2 =~ ^disk.*\'(/[^,]*), ]] ||
	    echo "{ \"pdev_path\": \"${BASH_REMATCH[1]}\", \"vdev\": \"xvda\" }" >"$tmp/alpha/disks.$1"
	runs alpha "$1"
}
add plain "vif = [ 'bridge=xenbr0' ]; vfb = [ 'vnclisten=127.0.0.1' ]; pool = 'Pool-0'; cpus = '1-9'"
guest alpha net && runs alpha net
for ((i = 0; i < ${#needs[@]}; i += 2)); do add "vm$i" "${needs[i + 1]}"; done

deck 6 c outlook
cp "$tmp/out" "$tmp/outlook"
is_promised() { ! grep -q "^$1 is tied to alpha" "$tmp/outlook"; }
round='a plain guest'
is_promised plain || fail 'it is not promised'
deck 0 c move plain --to beta --dry-run
at beta xl create etc/plain.cfg 2>"$tmp/err" || fail 'it does not start'
stop_all beta

for ((i = 0; i < ${#needs[@]}; i += 2)); do
	round=${needs[i + 1]}
	! is_promised "vm$i" || fail 'a failover is promised'
	[[ ${needs[i]} == @(ADDRESS|PRIMARY|ACCEPTANCE) ]] || exhaustive || continue
	deck 4 c move "vm$i" --to beta --dry-run
	[ "${needs[i]}" = PRIMARY ] || continue
	deck 4 c preflight "vm$i"
	says out 'Secondary that nothing promotes'
done

exhaustive || exit 0

round='the mock refuses only what was foreseen'
lines=('' 'vcpus = 2' 'vcpus = 2 3' "type = 'pvh'" 'type = pvh' "vif = [ 'bridge=br1' 'bridge=xenbr0' ]" "vif = [ '' ]"
	"vif = [ 'script=vif-own' ]" "vnc = 1; vnclisten = '192.0.2.9'" "pool = 'slow'" "kernel = '/boot/none'" 0)
for i in "${!lines[@]}"; do add "try$i" "${lines[i]}"; done
deck 6 c outlook
cp "$tmp/out" "$tmp/outlook"
for i in "${!lines[@]}"; do
	! is_promised "try$i" || at beta xl create "etc/try$i.cfg" 2>"$tmp/err" || fail "promised, but refused: ${lines[i]}"
done
stop_all beta

round='only xl knows that it rejects a file'
rm "$tmp"/{alpha,beta}/etc/{vm,try}*.cfg && stop_all alpha && runs alpha plain
mkdir "$tmp/real" && mv "$bin/xl" "$tmp/real"
install /dev/fd/0 "$bin/xl" <<END
#!/bin/sh
case \$* in -N*plain.cfg) echo 'Unknown vga "x" specified' >&2 && exit 1 ;; esac
exec $tmp/real/xl "\$@"
END
rm -rf "$tmp"/*/root/run/xendeck-needs "$tmp/alpha/etc/net.cfg"
deck 6 c doctor
in_order 'plain cannot start: xl on alpha rejects its definition:' 'Unknown vga'
store_reports
deck 6 c outlook
says out 'xl on beta rejects its definition'
exit $bad
