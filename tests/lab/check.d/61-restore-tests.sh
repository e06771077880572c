# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: guard tests backups beside their originals. Then fresh hosts
# get both guests from the second store alone.
guests='check-good check-bad' good=10.77.0.151 bad=10.77.0.152
cleanup() {
	guard_stop
	kill "$vault"
	lab down
	lab up --fresh alpha beta
	rm -rf "$tmp"
}

# Its disk decides what serves port 5432. From its second boot on, it also seeks
# 10.77.0.99 each second, which tells a copy's packets from the original's.
start_guest() { # HOST NAME ADDRESS COMMAND
	mkdir "$tmp/$2"
	printf '%s\n' "$4" 'if [ -e /mnt/original ]; then ping 10.77.0.99 >/dev/null & fi' \
	    'touch /mnt/original; sync' >"$tmp/$2/rc"
	mke2fs -q -t ext4 -d "$tmp/$2" "$tmp/$2.img" 8M >/dev/null
	gzip <"$tmp/$2.img" | on "$1" "lvcreate -qq -V 8M -T vgl/pool -n $2 && zcat >/dev/vgl/$2"
	lab guest "$1" "$2" --memory 88 --tick 0 --ip "$3" --no-start --extra "disk = [ '/dev/vgl/$2,raw,xvda,rw' ]"
	on "$1" "sed -i 's/bridge=/ip=$3,&/; s/tick=0/& disk=yes/' /etc/xen/$2.cfg; xl create -q /etc/xen/$2.cfg"
	eventually 200 spaced on "$1" grep -q "'is up'" "/var/log/xen/console/guest-$2.log"
}

serves() { in_lan timeout 30 bash -c 'exec 3<>"/dev/tcp/$0/5432" && printf "GET /rc HTTP/1.0\r\n\r\n" >&3 && grep -q httpd <&3' $good; }
logged() { grep -E -- "$1" "$tmp/guard.log"; }
serves_until() {
	serves || echo gap >>"$tmp/gaps"
	logged "$1" || { sleep 5 && false; }
}
is_clean() { leaves_nothing 'backup--?test' && for h in alpha beta; do not says . on $h ip netns || return; done; }
pools_ready() {
	pool_ready alpha thin &
	pool_ready beta thin
	wait $!
}

# It listens in the lab's network, which `lab down` removes.
vault_start() {
	mkdir -p /run/sshd
	nsenter --net="/run/netns/$netns" /usr/sbin/sshd -D -f none -h "$state/hostkeys/alpha" -o ListenAddress=10.77.0.254 \
	    -o AuthorizedKeysFile="$tmp/authorized" -o StrictModes=no -o PidFile=none -o PasswordAuthentication=no &
	vault=$!
}

xendeck_ready
pools_ready
cp "$conf" "$tmp/bare.conf"
echo "restrict,command=\"env HOME=$tmp borg serve --append-only --restrict-to-path $tmp/vault\" $(cat "$state/id_ed25519.pub")" >"$tmp/authorized"
vault_start
url=ssh://10.77.0.254$tmp/vault
export BORG_BASE_DIR=$tmp/state BORG_RSH="ssh -F none -i $state/id_ed25519 -o UserKnownHostsFile=$state/known_hosts -o HostKeyAlias=10.77.0.1"
cat >>"$conf" <<END
refresh = "5 s"; stale = "60 s";
stores = ( { name = "vault"; location = "$url"; } );
backups = ( { match = "*-bad"; every = "daily"; test_every = "daily"; test_wait = "50 s"; stores = [ "main", "vault" ]; },
            { match = "*-good"; every = "daily"; test_every = "daily"; stores = [ "main", "vault" ]; } );
checks = ( { name = "db"; vms = [ "*" ]; type = "tcp"; port = 5432; } );
END
start_guest beta check-bad $bad 'echo the database does not start' &
start_guest alpha check-good $good 'httpd -p 5432 -h /mnt'
wait $!

on alpha 'setsid -f tcpdump -Z root -U -i xenbr0 -w /var/bridge.pcap not port 22 >/dev/null 2>&1'
guard_start
check "guard's test passes" eventually 900 serves_until 'check-good .*passed: restored and answered on port 5432'
check "the original served all the while" not test -e "$tmp/gaps"
check "the real bridge has its packets" says "$good.5432 >" on alpha tcpdump -Z root -nr /var/bridge.pcap
check "and none of the copy" not says 10.77.0.99 on alpha tcpdump -Z root -nr /var/bridge.pcap
check "a guest whose service does not start fails" eventually 600 logged 'test failed: .*refused.*the database does not start'
check "and raises an alarm" ends 6 'check-bad.*the test failed' xd alarms
check "no VM, volume or namespace is left" eventually 200 spaced is_clean
logged 'passed: ' | sed 's/^/# /'
guard_stop

check "a guest is replicated" ends 0 . xd replicate check-good --to beta
check "its replica passes too" ends 0 'passed: cloned and answered on port 5432' xd replica test check-good
check "and leaves nothing" is_clean

kill "$vault"
lab down
lab up --fresh alpha beta
vault_start
rm -r "$tmp/state"
cp "$tmp/bare.conf" "$conf"
for h in alpha beta; do agent_to $h; done
pools_ready
check "fresh hosts get both guests from the second store" ends 0 '2 of 2 VMs run' xd backup restore --all --store "$url" --start --yes
check "as thin volumes" not says '^ *-' eval 'for h in alpha beta; do on $h lvs --noheadings -o attr vgl; done'
check "one serves again" eventually 200 serves
check "and the other answers" answers $bad
check "a capture does show a copy on the real bridge" on alpha timeout 100 tcpdump -Z root -nc 1 -i xenbr0 host 10.77.0.99
