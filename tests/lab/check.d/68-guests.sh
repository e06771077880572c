# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: a cloud image, an OVA and an XVA boot with the addresses and
# the key that were asked for. tests/lab/guests builds them.
guests='new-cloud new-ova new-xva'
cleanup() {
	ip -n "$netns" address del fd77::254/64 dev lan
	ip -n "$netns" address del 10.78.0.254/24 dev lan
	storage_done
}

export LIBGUESTFS_BACKEND_SETTINGS=${LIBGUESTFS_BACKEND_SETTINGS:-force_tcg}
sources=$("$lab_dir/guests") || exit 1
key=(--ssh-key "$lab_dir/run/id_ed25519.pub")
xendeck_ready
storage_ready
check "the lab's network has IPv6" ip -n "$netns" address replace fd77::254/64 dev lan nodad
check "and a second subnet" ip -n "$netns" address replace 10.78.0.254/24 dev lan
printf '#cloud-config\nwrite_files: [ { path: /etc/own, content: "my data" } ]\n' >"$tmp/own"

check "a compressed cloud image is a template" ends 0 added xd template add cloud "$sources/cloud.qcow2.xz"
check "a VM is created from it" ends 0 'runs on alpha' \
    xd create -t cloud -i 10.77.0.143/24 -i fd77::143/64 --gateway 10.77.0.254,fd77::254 --dns 10.77.0.253,fd77::253 \
    --user-data "$tmp/own" "${key[@]}" -r 320M -f 2G --on alpha new-cloud
check "an OVA is imported" ends 0 'runs on beta' \
    xd import "$sources/server.ova" new-ova --keep-identity -i 10.77.0.144/24 -i 2=10.78.0.144/24 --gateway 203.0.113.1 "${key[@]}" --on beta

check "the cloud image answers over IPv4" eventually 900 says '^new-cloud$' guest_login 10.77.0.143 hostname
check "and over IPv6" says '^new-cloud$' guest_login fd77::143 hostname
check "it has both default routes" says '10.77.0.254.*fd77::254' guest_login 10.77.0.143 '{ ip -4 route show default; ip -6 route show default; } | xargs'
check "and both name servers" says '^2$' guest_login 10.77.0.143 "grep -cE '(10.77.0.|fd77::)253' /run/systemd/resolve/resolv.conf"
check "and the user's data" says 'my data' guest_login 10.77.0.143 'cat /etc/own'
check "its root has grown" eventually 300 says '^ *(1[89]|20)[0-9]{2}M$' guest_login 10.77.0.143 'df -BM --output=size /'
drop_guest alpha new-cloud

check "an XVA is imported" ends 0 'runs on alpha' \
    xd import "$sources/netplan.xva" new-xva --keep-identity -i 10.77.0.145/24 "${key[@]}" --on alpha

check "the OVA boots from XFS on LVM" eventually 900 says '^/dev/mapper/server-root +xfs$' guest_login 10.77.0.144 'findmnt -no SOURCE,FSTYPE /'
check "its second disk is mounted" says 'second disk' guest_login 10.77.0.144 'cat /srv/note'
check "its second NIC has the export's MAC" says '^00:50:56:00:77:02$' guest_login 10.78.0.144 'cat /sys/class/net/eth1/address'
check "and the second address" says 'eth1 .*10.78.0.144/24' guest_login 10.78.0.144 'ip -o address'
check "its gateway is outside the subnet" says 'via 203.0.113.1 dev eth0' guest_login 10.77.0.144 'ip route show default'

check "the XVA boots with its new address" eventually 900 says 'lan0 .*10.77.0.145/24' guest_login 10.77.0.145 'ip -o address'
check "and without the old one" guest_login 10.77.0.145 '! ip -o address | grep 10.77.0.150'
check "it has kept its gateway" says 'via 10.77.0.254' guest_login 10.77.0.145 'ip route show default'
check "and its name server" says 10.77.0.253 guest_login 10.77.0.145 'cat /etc/resolv.conf'
