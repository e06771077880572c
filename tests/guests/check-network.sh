#!/bin/bash
# The network settings that xendeck writes, as the real tools read them. Needs
# root, and cloud-init, netplan.io, ifupdown and network-manager; TOOLS may name
# a directory into which those packages were unpacked. The tools run without a
# network, and with an empty /run.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need root
isolate --net "$0"
mount -t tmpfs none /run || exit 1
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
TOOLS=${TOOLS:-}
PATH=$TOOLS/usr/bin:$TOOLS/sbin:$TOOLS/usr/sbin:$PATH:/usr/sbin:/sbin
export LD_LIBRARY_PATH=$TOOLS/usr/lib/x86_64-linux-gnu
export PYTHONPATH=${PYTHONPATH:+$PYTHONPATH:}$TOOLS/usr/lib/python3/dist-packages
echo 'clusters = ( { name = "c"; hosts = ( { name = "none"; } ); } );' >"$tmp/c.conf"

near=('address=192.0.2.7/24,192.0.2.8/24,2001:db8::7/64,2=10.0.0.7/8,3=dhcp' 'gateway=192.0.2.1,fe80::1' 'dns=192.0.2.2,2001:db8::2')
far=('address=203.0.113.7/32,2001:db8::7/128,2=none' 'gateway=192.0.2.1,2001:db8:1::1' dns=192.0.2.2)
image=$tmp/state/xendeck/task-00000001/disk

prepare() { # ARGUMENT...
	rm -rf "$tmp/got"
	mkdir -p "$tmp/got" "$tmp/state/xendeck"
	deck 0 c task prepare token=1 file=disk name=one uuid=0123-abcd mac=00:16:3e:00:00:0{1,2,3} "$@"
}

edited() { # FILE-THAT-MARKS-THE-SYSTEM ARGUMENT...
	rm -rf "$tmp/tree"
	mkdir -p "$tmp/tree/etc/network" "$tmp/tree/$(dirname "$1")"
	touch "$tmp/tree/$1"
	mke2fs -qF -t ext4 -d "$tmp/tree" "$tmp/root.img" 8M >/dev/null
	prepare kind=image "source=$tmp/root.img" setup=debian "${@:2}"
	debugfs -R "rdump /etc $tmp/got" "$image" 2>/dev/null
}

seeded() { # ARGUMENT...
	prepare kind=seed "$@"
	for file in user-data network-config; do isoinfo -R -x /$file -i "$image" >"$tmp/got/$file"; done
}

tool() { # COMMAND...
	name=$*
	"$@" >"$tmp/out" 2>"$tmp/err" || fail "exit code $?"
}

all() { for pattern; do says out "$pattern"; done; }

netplan_makes() { # PATTERN...
	tool "$TOOLS/usr/libexec/netplan/generate" --root-dir "$tmp/got"
	cat "$tmp"/got/run/systemd/network/*.network >"$tmp/out"
	all "$@"
}

ifup_runs() { # FILE PATTERN...
	tool ifquery --state-dir /run -i "$1" --list
	says out eth0
	tool ifup --state-dir /run -i "$1" --no-act --no-scripts --force --all
	cat "$tmp/err" >>"$tmp/out"
	all "${@:2}"
}

render() { # KIND
	tool cloud-init devel net-convert -p "$tmp/got/network-config" -k yaml -d "$tmp/got" -D debian -O "$1" \
	    -m eth0,00:16:3e:00:00:01 -m eth1,00:16:3e:00:00:02 -m eth2,00:16:3e:00:00:03
}

networkd_near=(Address=192.0.2.{7,8}/24 Address=2001:db8::7/64 Address=10.0.0.7/8 Gateway={192.0.2.1,fe80::1} DNS=2001:db8::2 DHCP=ipv4)
networkd_far=(Address=203.0.113.7/32 Gateway={192.0.2.1,2001:db8:1::1} GatewayOnLink=true DNS=192.0.2.2)
ifup_near=('add 192.0.2.'{7,8}'/.* dev eth0' 'add 2001:db8::7/64 .*dev eth0' 'add 10.0.0.7/.* dev eth1' 'default via '{192.0.2.1,fe80::1}' .*dev eth0')

edited usr/sbin/netplan "${near[@]}"
netplan_makes "${networkd_near[@]}"
silent err
edited usr/sbin/netplan "${far[@]}"
netplan_makes "${networkd_far[@]}"

edited sbin/ifup "${near[@]}"
ifup_runs "$tmp/got/etc/network/interfaces" "${ifup_near[@]}"
edited sbin/ifup "${far[@]}"
ifup_runs "$tmp/got/etc/network/interfaces" 'default via '{192.0.2.1,2001:db8:1::1}' .*onlink'

profiles() { # PATTERN...
	for file in "$tmp"/got/etc/NetworkManager/system-connections/*; do
		tool nmcli --offline connection modify connection.autoconnect yes <"$file"
		cat "$tmp/out" >>"$tmp/got/all"
	done
	mv "$tmp/got/all" "$tmp/out"
	all "$@"
}
edited etc/systemd/system/multi-user.target.wants/NetworkManager.service "${near[@]}"
profiles '=192.0.2.7/24,192.0.2.1' =192.0.2.8/24 '=2001:db8::7/64,fe80::1' 'dns=2001:db8::2;' mac-address=00:16:3E:00:00:03 never-default=true
edited etc/systemd/system/multi-user.target.wants/NetworkManager.service "${far[@]}"
profiles '=203.0.113.7/32,192.0.2.1' method=disabled

seeded "${near[@]}" swap=xvdb
tool cloud-init schema --config-file "$tmp/got/user-data"
render netplan
netplan_makes "${networkd_near[@]}"
render eni
ifup_runs "$(echo "$tmp"/got/etc/network/interfaces.d/*)" "${ifup_near[@]}"
seeded "${far[@]}"
tool cloud-init schema --config-file "$tmp/got/user-data"
render netplan
netplan_makes "${networkd_far[@]}"
render eni
ifup_runs "$(echo "$tmp"/got/etc/network/interfaces.d/*)" 'add 203.0.113.7/.* dev eth0' 'add 2001:db8::7/128'
seeded address=192.0.2.7/24 dns=192.0.2.2
render netplan
netplan_makes Address=192.0.2.7/24 ClientIdentifier=mac UseDNS=false
render eni
ifup_runs "$(echo "$tmp"/got/etc/network/interfaces.d/*)" 'add 192.0.2.7/.* dev eth0'

# cloud-init's own code joins the user's data and xendeck's.
echo 'ssh-ed25519 OURS' >"$tmp/key"
printf '#cloud-config\ndisable_root: true\nssh_authorized_keys: [ssh-ed25519 THEIRS]\nbootcmd: [echo grüß]\n' >"$tmp/own"
seeded "user_data=$tmp/own" "key=$tmp/key"
tool /usr/bin/python3 - "$tmp/got" <<'X'
import sys
from cloudinit import handlers, helpers, user_data
from cloudinit.handlers.cloud_config import CloudConfigPartHandler

paths = helpers.Paths({"cloud_dir": sys.argv[1]})
handler = CloudConfigPartHandler(paths)
with open(sys.argv[1] + "/user-data") as f:
    message = user_data.UserDataProcessor(paths).process(f.read())
handlers.walk(message, lambda data, name, payload, headers: handler.handle_part(
    data, headers["Content-Type"], name, payload, "always", headers), None)
print(handler.cloud_buf)
X
all "'disable_root': True" "THEIRS', 'ssh-ed25519 OURS'" "'echo grüß', \['sh', '-c'" "'ssh_deletekeys': True"
exit $bad
