# shellcheck shell=bash disable=SC2034,SC2154
# The hosts of thin.sh after years of plain xl: see tests/fixtures/old. They have no guest
# yet, and 1 GiB for thick volumes. alpha has no thin pool. Each has a mount namespace,
# in which /etc/xen, /usr/lib/grub-xen and /run/own are those in $tmp/HOST/root.
# shellcheck source=tests/lib/thin.sh
LOGINS=mock && . "$(dirname "${BASH_SOURCE[0]}")/thin.sh"

bin=$tmp/alpha/bin # in every host's PATH
stop_all alpha
rm "$tmp"/*/disks.db "$tmp/alpha/etc/db.cfg" /dev/alpha/{root,data}
echo 0 >"$tmp/alpha/pool-kb"
for tool in lvchange lvconvert lvextend blkdiscard dd; do ln -s "$PWD/tests/fixtures/storage/thin" "$bin/$tool"; done
ln -s "$PWD"/tests/fixtures/old/{xendomains,xen-create-image} "$bin"
ln -s /bin/true "$bin/pygrub"
for h in $thin_hosts; do
	tests/fixtures/old/install "$tmp/$h"
	mkdir -p /run/own "$tmp/$h"/root/{run/own,sys/class/net/xenbr0/bridge}
	echo 1048576 >"$tmp/$h/free-kb"
	echo 0 | tee "$tmp/$h"/{next,uid} >"$tmp/$h/slow.stop"
	# shellcheck disable=SC2016 # the host's shell expands it
	own_mounts "$h" 'tests/fixtures/old/mounts "$1"
	    for folder in /run/own /sys/class/net; do mount -n --bind "$1/root$folder" $folder; done'
done
enter_own_mounts
sed -i "s|XENDOM_CONFIG=[^ ]*|XENDOM_CONFIG=\$1/xendomains|" "$tmp/login"

tools_guest() { # HOST NAME lvm|/run/own [LINE...]: it runs
	at "$1" "xen-create-image $(printf '%q ' "${@:2}") && xl create etc/$2.cfg" || fail "cannot create $2"
}

restart() { # HOST...: what a clean reboot does to their guests
	local h
	for h; do at "$h" xendomains stop; done
	for h; do at "$h" xendomains start || fail "xendomains fails on $h"; done
}

has_guests() { # HOST 'NAME...'
	[ "$(domains "$1" | sed 's/ -b----,/ /g')" = "${2:+$2 }" ] || fail "$1 runs $(domains "$1")"
}
