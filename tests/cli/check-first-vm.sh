#!/bin/bash
# The README's import makes a usable VM of a fresh cloud image, without libguestfs.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/guestdisk.sh
. tests/lib/guestdisk.sh
serve_env=HEALTH_ROOT=$tmp/dom0
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh
# shellcheck source=tests/lib/images.sh
. tests/lib/images.sh
# shellcheck source=tests/lib/readme.sh
. tests/lib/readme.sh

mkdir -p "$tmp"/{lib,.ssh} "$tmp"/dom0/{etc,run/systemd/resolve}
touch "$tmp/lib/libguestfs.so.0"
export LD_LIBRARY_PATH=$tmp/lib
echo 'ssh-ed25519 AAAA me' >"$tmp/.ssh/id_ed25519.pub"
echo 'nameserver 127.0.0.53' >"$tmp/dom0/etc/resolv.conf"
printf 'nameserver %s\n' 192.0.2.53 fe80::1%2 2001:db8::53 '$(id)' '192.0.2.54 # spare' >"$tmp/dom0/run/systemd/resolve/resolv.conf"

seed_of() { for file in meta-data network-config user-data; do isoinfo -R -x /$file -i "$tmp/raw/$1-seed.img"; done >"$tmp/out"; }
file_of() { debugfs -R "cat $2" "$tmp/raw/$1-root.img?offset=$root_offset" >"$tmp/out" 2>/dev/null; }
import() { deck 0 c import "$tmp/disk" "$@" --pool raw --no-start; }

debian_cloud
read -ra line <<<"$(readme_import README 256M 64M)"
qemu-img convert -O qcow2 "$tmp/disk" "${line[1]}"
# A mock host has neither GRUB nor a bridge.
deck 0 c "${line[@]}" --pool raw --no-start
cat "$tmp/err" >>"$tmp/out"
says out 'has never booted, so cloud-init sets it up as web1'
says out 'name servers of host alpha: 192.0.2.53,192.0.2.54\. '
lacks out '[Ww]arning'
grep -q 'type = "pvh"' "$tmp/alpha/etc/web1.cfg" || fail 'it is not PVH'
[ "$(stat -c %s "$tmp/raw/web1-root.img")" = $((64 << 20)) ] || fail 'its disk has not grown'
seed_of web1
in_order 'local-hostname: "web1"' '192.0.2.30/24' '192.0.2.53' 'AAAA me'
file_of web1 /etc/fstab
says out '/boot/efi vfat defaults 0 2'
echo '#cloud-config' >"$tmp/own.yaml"
import web9 --user-data "$tmp/own.yaml" --dry-run
cat "$tmp/err" >>"$tmp/out"
says out 'log in as root with your key id_ed25519.pub'
exhaustive || exit 0

round='a machine that has run'
i=40
for trace in etc/machine-id etc/ssh/ssh_host_rsa_key var/lib/cloud/instances/i-1/boot-finished; do
	debian_cloud
	put $trace 0123456789abcdef0123456789abcdef
	put etc/hostname shop
	pack_cloud
	import old$((++i)) -i 192.0.2.$i/24 --gateway 192.0.2.1
	cat "$tmp/err" >>"$tmp/out"
	says out 'keeps its host name'
	says out 'had no name server, so it uses .*192.0.2.53'
	[ ! -e "$tmp/raw/old$i-seed.img" ] || fail 'it has a seed'
	file_of old$i /$trace
	says out '^0123'
done
file_of old$i /etc/netplan/50-xendeck.yaml
says out 192.0.2.53

round='a customised image, whose root is not last'
debian_cloud
put etc/machine-id 0123456789abcdef0123456789abcdef
pack_cloud 'p2 : start=57344, size=2048'
import custom -f 64M
says out '^warning: the root file system keeps its size'
seed_of custom
says out 'local-hostname: "custom"'

round='an appliance with its own address'
debian_cloud
put etc/netplan/own.yaml 'network: { ethernets: { eth0: { addresses: [ 192.0.2.9/24 ] } } }'
pack_cloud
import sealed
file_of sealed /etc/netplan/own.yaml
says out 192.0.2.9/24

round="Ubuntu's image, in a named network's subnet"
configure 'networks = ( { name = "dmz"; subnet = "198.51.100.0/24"; dns = [ "198.51.100.2" ]; } );'
ubuntu_cloud
deck 0 c create --image "$tmp/disk" noble -f 64M -i 198.51.100.7/24 --gateway 198.51.100.1 --pool raw --no-start
lacks out '^warning'
seed_of noble
in_order 'local-hostname: "noble"' '198.51.100.2'
lacks out 192.0.2.53

round='name servers that are not supplied'
import own -i 192.0.2.50/24 --dns 192.0.2.99
seed_of own
lacks out 192.0.2.53
import leased
seed_of leased
lacks out 192.0.2.53
deck 0 c clone leased copy -i 192.0.2.52/24 --no-start --yes
seed_of copy
says out 192.0.2.53
rm "$tmp/dom0/run/systemd/resolve/resolv.conf"
import none -i 192.0.2.51/24 --dry-run
cat "$tmp/err" >>"$tmp/out"
says out 'host alpha has no name server that the VM can use'
exit $bad
