#!/bin/bash
# set and edit: a change reaches every host, also one that was down.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

demo() { expect "$1" --demo set "${@:2}"; }

demo 0 web1 -r 8192 --add-disk 20G --add-nic xenbr0
says err '^memory: 4\.0G -> 8\.0G, at the next start \(web1 was started with a maximum of 4\.0G of memory\)$'
says err '^disk xvdb: add /dev/vgs/web1-xvdb \(20G\), now$'
says err '^NIC: add mac=00:16:3e:[0-9a-f:]{8},bridge=xenbr0,script=vif-bridge-filtered, now$'
says err 'xendeck reboot .* --cold'
demo 4 web1 --memory 2G
says err '^memory: 4\.0G -> 2\.0G, now$'
demo 0 web1 --memory 1G --add-nic xenbr0,ip=192.0.2.9 --dry-run
says err '^Warning: web1 loses more than half'
says err '^NIC: add mac=.*,bridge=xenbr0,ip=192.0.2.9'
demo 0 web1 --grow-disk +10G --remove-nic 0 --vcpus 2 --yes
says err '^disk xvda: .* -> '
demo 4 web1 --remove-disk xvda --yes
says err 'Risk: web1 is running, and loses its unwritten data'
expect 4 --demo disk detach web1 xvda --yes
says err 'Risk: web1 is running, and loses its unwritten data'
expect 0 --demo disk detach web1 xvda --lose-unwritten --yes
demo 0 web1 --remove-disk xvda --lose-unwritten --yes
says err '/dev/vgs/web1 is set aside'
demo 0 win-ad1 --boot 'cdrom, disk' --dry-run
says err 'boot order: .* -> dc, at the next start'
demo 0 web1
says err 'Nothing to do'
while IFS='|' read -r words why; do
	# shellcheck disable=SC2086
	demo 2 web1 $words --dry-run
	says err "$why"
done <<'END'
--memory 2|2\.0M of memory is too little.*2\.0G
--memory 9T|more than the largest host
--memory 8G --max-memory 4G|above the maximum of 4\.0G
--vcpus 500|500 vCPUs are too many
--add-disk 20|--add-disk
--add-disk 1G --add-disk 2G|given twice
--grow-disk xvda=1M|write \+1M
--grow-disk xvdq=+1G|no disk 'xvdq' \(it has: xvda\)
--remove-nic 3|no NIC '3'
--add-nic a";b|not a bridge
--add-nic brigde=xenbr0|no setting .brigde.; did you mean "bridge"
--add-nic bridge=xenbr0,vifname=a-name-of-twenty-chars|vifname is longer than 15
--boot disk|only an HVM guest
--boot floppy|expected an order
--type hvm|expected pvh or pv
END
demo 4 win-ad1 --type pvh --dry-run
says err 'only PV and PVH guests'
expect 2 --demo mem-set web1 2 --dry-run
expect 1 --demo mem-set web1 8G --dry-run
says err 'maximum of 4\.0G'
expect 2 --demo disk attach web1 20G --dry-run
says err 'set VM --add-disk 20G'
expect 1 --demo evacuate adler --without web1 --dry-run
says err 'web1 stays'

for h in alpha beta gamma; do world $h; done
for tool in vgs lvs; do ln -s /bin/true "$tmp/alpha/bin/$tool"; done # in every host's PATH
guest alpha web
sed -i 's/^memory.*/& # as agreed/' "$tmp/alpha/etc/web.cfg"
cp "$tmp/alpha/etc/web.cfg" "$tmp/beta/etc"
{ echo 'cpus = "1" # only here' && cat "$tmp/alpha/etc/web.cfg"; } >"$tmp/gamma/etc/web.cfg"
serve_env="HEALTH_ROOT=/nonexistent LINKS_ROOT=$PWD/tests/fixtures/neighbours" serve alpha beta gamma
mkdir "$tmp/pool"
configure() { # GAMMA'S-PORT
	echo "clusters = ( { name = \"c\"; shared_paths = [ \"$tmp/pool/*\" ]; hosts = ( $(hosts alpha beta), $(port=$1 hosts gamma) ); } );
	    pools = ( { name = \"p\"; type = \"dir\"; location = \"$tmp/pool\"; } );" >"$tmp/c.conf"
}
has() { grep -qE -- "$2" "$tmp/$1/etc/web.cfg" || fail "$1 lacks $2: $(cat "$tmp/$1/etc/web.cfg")"; }
journal_has() { # TABLE-AND-CONDITION
	python3 -c 'import sqlite3, sys
sys.exit(not sqlite3.connect(sys.argv[1]).execute("SELECT 1 FROM " + sys.argv[2]).fetchone())' \
	    "$tmp/state/xendeck/journal.db" "$1"
}
edit() { # SED-SCRIPT ARGS...
	printf '#!/bin/sh\nsed -i '\''%s'\'' "$1"\n' "$1" >"$tmp/editor"
	chmod +x "$tmp/editor"
	VISUAL=$tmp/editor deck 0 c edit web "${@:2}"
}

configure "$port"
exhaustive || exit 0

round='from PV to PVH, and back'
old_guest() { guest alpha old && printf '%s\n' "$@" >>"$tmp/alpha/etc/old.cfg"; }
old_guest "builder = 'generic'" "bootloader = 'pygrub' # stays"
deck 4 c set old --type pvh
says err 'Linux 4.11 or later'
says err 'go back with: xendeck set old --type pv$'
for type in pvh pv; do
	deck 0 c set old --type $type --yes
	says alpha/etc/old.cfg "^type = .$type.$"
	says alpha/etc/old.cfg "^bootloader = 'pygrub' # stays"
	lacks alpha/etc/old.cfg '^builder'
done
old_guest "kernel = '/usr/lib/grub-xen/grub-x86_64-xen.bin'"
deck 0 c set old --type pvh --dry-run
says err '^boot loader: /usr/lib/grub-xen/grub-i386-xen_pvh.bin'
says err 'Linux 4.20 or later'
says out 'the boot loader must exist'
old_guest "kernel = '/usr/lib/xen/boot/pv-grub-x86_64.gz'"
deck 4 c set old --type pvh --yes
says err 'cannot start a PVH guest'
old_guest "pci = [ '03:00.0' ]"
deck 4 c set old --type pvh --yes
says err 'must stay PV'
rm "$tmp"/alpha/etc/old.cfg*
round=''

# One host's xl rejects its file.
mv "$tmp/alpha/bin/xl" "$tmp/xl"
printf '#!/bin/sh\ncase $FAKE:$1 in */gamma:-N) exit 1 ;; esac\nexec %s/xl "$@"\n' "$tmp" >"$tmp/alpha/bin/xl"
chmod +x "$tmp/alpha/bin/xl"
deck 1 c set web --add-disk 8M --yes
lacks alpha/etc/web.cfg '^disk'
[ -z "$(ls "$tmp/pool")" ] || fail "the pool has $(ls "$tmp/pool")"
mv "$tmp/xl" "$tmp/alpha/bin/xl"

text="a \"b\" \\n \$(id) 'c'"
deck 0 c set web --add-disk 8M -d "$text" --yes
for h in alpha beta gamma; do has $h "^disk = \\[ \"$tmp/pool/web-xvda.img,raw,xvda,rw\" \\]$"; done
[ "$(stat -c %s "$tmp/pool/web-xvda.img")" = $((8 << 20)) ] || fail 'no volume'
deck 0 c info web
grep -qF "$text" "$tmp/out" || fail 'the description has changed'
deck 0 c set web --add-nic mac=00:16:3e:00:00:07,ip=192.0.2.9
deck 0 c list --wide
says out '^web .* 192.0.2.9$'

configure 1
deck 0 c set web --memory 256M
says err '^gamma is unreachable. It gets the change before'
edit 's/^vcpus.*/vcpus = 2 # two/'
has beta '^vcpus = 2 # two$'
has beta '^memory = 256 # as agreed$'
has gamma '^memory = 128'

configure "$port"
deck 6 c status
says out 'missed a change of their definition: web'
says out 'xendeck set web$'
deck 0 c start web --on gamma --yes
has gamma '^memory = 256 # as agreed$'
has gamma '^vcpus = 2$'
has gamma '^cpus = "1" # only here$'

# The journal has forgotten the change: what is edited there now stays.
edit 's/^memory = 256/memory = 192/' --on gamma
deck 0 c set web
says err 'Nothing to do'
has alpha '^memory = 256'

deck 0 c shutdown web --yes
deck 0 c set web --remove-disk xvda --yes
for h in alpha beta gamma; do has $h '^disk = \[ \]$'; done
[ "$(ls "$tmp/pool")" = deleted.web-xvda.img..web-xvda.img ] || fail 'the volume is not set aside'
deck 0 c set web --add-disk 8M --yes
deck 0 c set web --remove-disk xvda --yes
[ -f "$tmp/pool/deleted.web-xvda.img-2..web-xvda.img" ] || fail "the pool has $(ls "$tmp/pool")"

# Its home misses a change, which is then taken back.
configure "$port"
sed -i "s/port = $port/port = 1/" "$tmp/c.conf"
deck 0 c set web --vcpus 3
configure "$port"
echo 'vms = ( { match = "web"; home = "alpha"; } );' >>"$tmp/c.conf"
deck 4 c delete web --dry-run
says err 'on alpha lacks a change'
deck 0 c set web --vcpus 2

# A failover, too, writes the change first.
configure 1
deck 0 c set web --add-disk 8M --yes
configure "$port"
deck 0 c start web --on alpha --yes
has alpha '^vcpus = 2'
begin -c "$tmp/c.conf" guard # it records what runs where
pause=0.4 until_true 60 journal_has "heard WHERE host = 'alpha' AND obs LIKE '%web%'" || fail 'no record'
pause=0.4 until_true 60 journal_has "text WHERE body LIKE '%neighbour_00:16:3e:00:00:07_192.0.2.7%'" ||
    fail 'no neighbour'
! journal_has "text WHERE body LIKE '%192.0.2.6%' OR body LIKE '%3c:ec%'" || fail 'too many neighbours'
kill "$pid"
ends 0
sed -i "s/port = $port/port = 1/" "$tmp/c.conf" # alpha's comes first
echo 'vms = ( { match = "web"; preferred_hosts = [ "gamma" ]; } );' >>"$tmp/c.conf"
# Nobody has watched alpha until it died, or has seen old's file vanish.
deck 0 c failover alpha --confirm-down alpha --yes
has gamma '^disk = .*/web-xvda.img'
[ "$(domains gamma)" = 'web -b----,' ] || fail "gamma has $(domains gamma)"
exit $bad
