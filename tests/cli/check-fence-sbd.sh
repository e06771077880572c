#!/bin/bash
# Debian's fence_sbd on a peer, with a mock sbd and hosts behind a real sshd.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

uuid=0b1f3c52-7a41-4e0c-9d55-2f6f1f0e8a11
root=$tmp/root
for h in alpha beta; do world $h; done
guest alpha web
runs alpha web
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
serve_env="HEALTH_ROOT=$root XENDOM_CONFIG=$tmp/xendomains" serve alpha beta

tool() { # NAME BODY, in every host's PATH
	printf '#!/bin/sh\n%s\n' "$2" >"$tmp/alpha/bin/$1"
	chmod +x "$tmp/alpha/bin/$1"
}
tool ping "[ ! -e $tmp/dead ] || { echo 100% packet loss; exit 1; }"
# The disk is a plain file.
tool fence_sbd 'exec /usr/bin/python3 -c "import runpy, stat
stat.S_ISBLK = stat.S_ISREG
runpy.run_path(\"/usr/sbin/fence_sbd\", run_name=\"__main__\")"'
# msgwait passes at once. With $tmp/boots, the host clears its slot meanwhile.
tool sleep "[ \$1 = 41 ] || exec /bin/sleep \"\$@\"
echo waited >>$tmp/waits
[ ! -e $tmp/boots ] || echo clear >$tmp/disk.slots/alpha"

slot() { echo "$1" >"$tmp/disk.slots/alpha"; }
mkdir -p "$tmp/disk.slots" "$root"/{run,proc/{7/{fd,task/7},8,9,sys/kernel/random}}
echo 1 >"$root/proc/sys/kernel/random/boot_id"
echo "$uuid 20 41" >"$tmp/disk"
echo clear >"$tmp/disk.slots/beta"
slot clear
printf 'sbd: inquisitor\0\0' >"$root/proc/7/cmdline"
printf 'sbd: watcher: /dev/x - slot: 0 - uuid: %s\0\0' $uuid >"$root/proc/8/cmdline"
printf '8 9 ' >"$root/proc/7/task/7/children"

configure() { # [PLUG [SETTINGS]]; $alpha_port and $beta_port make them unreachable
	local device="agent = \"fence_sbd\"; run_on = \"peer\"; ${2:-} options = [ \"devices=$tmp/disk\",
	    \"plug=${1:-alpha}\", \"sbd_path=$PWD/tests/fixtures/bin/sbd\" ];"
	echo "clusters = ( { name = \"c\"; on_host_down = \"auto\"; hosts = (
	    $(port=${alpha_port:-$port} host_more="fence = ( { $device } );" hosts alpha),
	    $(port=${beta_port:-$port} hosts beta) ); } );" >"$tmp/c.conf"
}
refused() { # REGEX
	deck 1 c fence alpha off --yes
	says err "$1"
	says disk.slots/alpha clear
	says disk.slots/beta clear
}

configure alpha '}, { agent = "fence_sbd";'
expect 3 config check "$tmp/c.conf"
says err 'the same run_on'

# Nothing is written unless the message would stop this host.
configure
refused 'alpha is not known to run the sbd daemon'
deck 6 c doctor
says out 'power state of alpha: it is not known to run'
printf '%10d\n' 7 >"$root/run/sbd.pid"
refused 'without a watchdog'
ln -s /dev/watchdog "$root/proc/7/fd/4"
mkdir -p "$root/sys/module/softdog"
refused softdog
rmdir "$root/sys/module/softdog"
printf 'sbd: watcher: Pacemaker\0' >"$root/proc/9/cmdline"
refused SBD_PACEMAKER
: >"$root/proc/9/cmdline"
configure beta
refused 'on beta: .*not known to watch slot "beta"'
configure alpha 'timeout = "45s";'
refused 'timeout of 51s'
beta_port=1 configure
refused 'no reachable peer'
configure
echo "${uuid%1}2 20 41" >"$tmp/disk"
refused 'not known to watch'
echo "$uuid 30 41" >"$tmp/disk"
refused twice
echo "$uuid 20 41" >"$tmp/disk"
deck 0 c fence alpha
says out 'power is on'
deck 0 c fence alpha off --dry-run
says out 'beta, for alpha'

# A clear slot does not outweigh a device that reports off.
tool bmc 'echo Status: OFF; exit 2'
sed -i 's/fence = (/& { agent = "bmc"; run_on = "peer"; },/' "$tmp/c.conf"
deck 0 c fence alpha
says out 'power is off'
configure

# A message from before the host's boot does not discredit the device.
slot off
begin -c "$tmp/c.conf" guard
until_true 30 test -s "$tmp/waits" || fail 'guard does not test the device'
until_true 30 grep -q 'checking the fence devices' "$tmp/out" || fail 'no reason'
kill "$pid"
ends 0
slot clear
begin -c "$tmp/c.conf" guard
until_true 30 test -s "$tmp/out"
pause=0.4 until_true 60 sh -c '"$0" -c "$1" guard status | grep -q "if alpha fails: web would restart"' \
    "$build/xendeck" "$tmp/c.conf" || fail 'guard would not fence alpha'
pause=0.4 until_true 60 python3 -c 'import sqlite3, sys
sys.exit(sqlite3.connect(sys.argv[1]).execute("SELECT count(*) FROM heard").fetchone()[0] < 2)' \
    "$tmp/state/xendeck/journal.db" || fail 'the journal has no record of the hosts'
# The hosts lose the disk, so the watcher exits. The new watchdog marks that report.
mv "$root/proc/8" "$tmp/watcher"
ln -sfn /dev/watchdog1 "$root/proc/7/fd/4"
pause=0.4 until_true 60 python3 -c 'import sqlite3, sys
sys.exit(not any(host == "alpha" and "/dev/watchdog1" in body for host, body in
    sqlite3.connect(sys.argv[1]).execute("SELECT host, body FROM def JOIN text ON text.id = def.text")))' \
    "$tmp/state/xendeck/journal.db" || fail 'the journal lacks the last report'
kill "$pid"
ends 0
mv "$tmp/watcher" "$root/proc/8"

# An interrupted fence has left its message, which the host clears as it boots.
alpha_port=1 configure
slot off
touch "$tmp"/{dead,boots}
deck 1 c failover alpha --yes
[ -z "$(domains beta)" ] || unsafe 'started before msgwait had passed'
rm "$tmp"/{boots,waits}

# The journal remembers the daemon. sbd itself waits after a new message.
deck 0 c failover alpha --yes
says disk.slots/alpha off
says disk.writer beta
[ ! -e "$tmp/waits" ] || fail 'waited twice'
[ "$(count beta 'end unpause')" = 1 ] || fail "beta has $(domains beta)"
deck 0 c fence alpha on --yes
says out 'only cleared the slot'

# A host that was last seen without a watchdog has no proof.
rm "$root/proc/7/fd/4" "$tmp"/alpha/doms/*
configure
begin -c "$tmp/c.conf" guard
until_true 30 grep -q 'not armed: alpha runs sbd without a watchdog' "$tmp/out" || fail 'no reason'
kill "$pid"
ends 0
alpha_port=1 configure
deck 4 c failover alpha --yes
says err 'without a watchdog.*confirm-down alpha'
exit $bad
