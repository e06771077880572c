#!/bin/bash
# Descriptors as XenCenter, oVirt and the makers of appliances write them.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/storage.sh

mkdir "$tmp/export"
for disk in one two; do head -c 1M /dev/urandom >"$tmp/export/$disk"; done
head -c 3072 /dev/zero >"$tmp/export/pad"
cat >"$tmp/plain.ovf" <<'END'
<?xml version="1.0" encoding="utf-8"?><Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1">
<References><File href="one" id="one"/><File href="two" id="two"/></References>
<DiskSection><Disk diskId="one" fileRef="one"/><Disk diskId="two" fileRef="two"/></DiskSection>
<VirtualSystem><Name>Büro</Name>
<ProductSection class="mail"><Property key="spool" value="6"/></ProductSection>
<VirtualHardwareSection>
<Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/one</HostResource></Item>
<Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/two</HostResource></Item>
<Item><ResourceType>10</ResourceType><Address>56:6f:00:aa:00:01</Address></Item>
</VirtualHardwareSection></VirtualSystem></Envelope>
END

imports() { # CODE VM SED-SCRIPT [FILLER]
	round=$2
	sed "$3" "$tmp/plain.ovf" >"$tmp/export/vm.ovf"
	tar --hard-dereference -C "$tmp/export" -cf "$tmp/$2.ova" vm.ovf "${@:4}" one "${@:4}" two
	deck "$1" c import "$tmp/$2.ova" "$2" --setup none --type hvm --pool raw --no-start
}
has_disks() {
	cmp -s <(cat "$tmp/raw/$round"-{root,xvdb}.img) <(cd "$tmp/export" && cat "$@") || fail "its disks are not $*"
}

imports 0 xencenter 's/utf-8/utf-16/; s/diskId="two"/& isBootable="true"/'
has_disks two one

imports 0 ovirt 's/diskId="two"/& boot="true"/; s|ovf:/|ovf:|
    s|<Address>.*</Address>|<Address>{type=pci}</Address><MACAddress>56:6f:00:aa:00:02</MACAddress>|' pad
has_disks two one
says alpha/etc/ovirt.cfg 56:6f:00:aa:00:02

imports 0 hyperv 's/>17</>21</; s/<Disk /&isBootable="true" /g; /Address/d'
has_disks one two

# shellcheck disable=SC2016
imports 0 appliance 's/fileRef="two"/capacity="${mail.spool}" capacityAllocationUnits="MB"/; /Address/d'
[ "$(stat -c %s "$tmp/raw/appliance-xvdb.img")" = $((6 << 20)) ] || fail 'the blank disk has another size'

imports 1 old 's/VirtualSystem/Content/; s/DiskSection/Section/g'
says err 'OVF 0.9'
imports 1 domain 's/VirtualSystem/Content/; s/DiskSection/Section/g; s/<Content/& id="out"/'
says err 'oVirt export domain'
imports 1 secret 's|</DiskSection>|&<SecuritySection><Security><EncryptionMethod/></Security></SecuritySection>|'
says err 'XenCenter has encrypted it'
imports 1 arm 's|</Name>|&<Machine><Platform architecture="ARM"/></Machine>|'
says err 'for ARM'
exit $bad
