# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: the README's import gives a usable Debian 13. With its seed disk, that
# guest migrates live, and guard fails it over. Then it crashes.
# shellcheck source=tests/lib/readme.sh
. "$lab_dir/../lib/readme.sh"
guests=web1
cleanup() {
	kill "$resolver"
	ha_done
	lab down
	lab up --fresh alpha beta
}

web1() { guest_login 10.77.0.30 "$1"; }
from_home() { (cd "$tmp" && HOME=$tmp SSH_AUTH_SOCK='' xd "$@"); }

image_file=$("$lab_dir/guests" cloud.qcow2.xz)/cloud.qcow2.xz || exit 1
for h in alpha beta; do
	on $h 'truncate -s 3G /var/vg0.img; losetup /dev/loop6 /var/vg0.img; vgcreate -qq vg0 /dev/loop6
	    lvcreate -qq -T -L 2900M vg0/pool; echo nameserver 10.77.0.254 >/etc/resolv.conf; sync'
done
on alpha 'vgremove -qq -ff vgs' # two fresh servers share no disk
xendeck_ready
ha_ready 'on_host_down = "auto"; max_downtime = "120 s";'
nsenter --net="/run/netns/$netns" dnsmasq -k -C /dev/null --pid-file --no-resolv --no-hosts \
    --host-record=mail.example.org,10.77.0.25 >/dev/null 2>&1 &
resolver=$!
install -D "$lab_dir/run/id_ed25519.pub" "$tmp/.ssh/id_ed25519.pub"
read -ra line <<<"$(readme_import "$lab_dir/../../README" 320M 2G | sed 's/192.0.2.1$/192.0.2.254/; s/192.0.2/10.77.0/g')"
xz -dc "$image_file" >"$tmp/${line[1]}"

check "the README's import starts it" ends 0 'web1 runs on' from_home "${line[@]}"
if guest_runs alpha web1; then first=alpha second=beta; else first=beta second=alpha; fi
check "root logs in, and it has its name" eventually 1500 says '^web1$' web1 hostname
check "it is Debian 13" says '^13\.' web1 'cat /etc/debian_version'
check "it resolves a name" eventually 120 says '^10.77.0.25 ' web1 'getent ahostsv4 mail.example.org'
check "its root has grown" says '^ *1[89][0-9]{2}M$' web1 'df -BM --output=size /'
boot=$(web1 'echo kept >/root/note; sync; cat /proc/sys/kernel/random/boot_id')

check "it gets a replica" ends 0 . xd protect web1 --replica $second --yes
check "which is filled" says "web1 +$first +$second .* ok$" xd replica list
check "it migrates" ends 0 . xd migrate web1 $second --yes
check "to $second" only_on $second $first web1
check "without a reboot" eventually 120 says "^$boot$" web1 'cat /proc/sys/kernel/random/boot_id'

guard_start
check "guard is armed" armed
lab power $second off
check "guard starts the replica" eventually 600 guest_runs $first web1
check "it has its name, host key and data" eventually 1200 says '^web1 kept$' web1 'echo $(hostname; cat /root/note)'
check "and its seed disk" says cidata web1 'blkid /dev/xvde'
guard_stop

web1 'systemd-run --on-active=1 --timer-property=AccuracySec=1 sh -c "echo c >/proc/sysrq-trigger"'
check "its kernel panics" eventually 120 not guest_runs $first web1
check "info shows the crash" eventually 60 says crashed xd info web1
check "and its console log shows why" says 'Kernel panic' xd console --log web1
