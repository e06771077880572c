# shellcheck shell=bash disable=SC2034,SC2154
# For the checks of replicas and incremental backups: the hosts alpha and beta,
# each with a thin pool of files (tests/fixtures/storage/thin). The VM db
# runs on alpha, with the disks root and data. Source it first, for verbs.sh as well.
# $thin_hosts may list further hosts after these two.
#
# Volumes must be under /dev, so the check runs with a /dev and a /run of its own.
# shellcheck source=tests/lib/need.sh
. "$(dirname "${BASH_SOURCE[0]}")/need.sh"
isolate "$0" "$@"
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "${BASH_SOURCE[0]}")/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
PATH=$PATH:/usr/sbin:/sbin

set -e
# In a sticky folder, as a tmpfs is by default, a user cannot write to root's /dev/null.
mount -t tmpfs -o mode=755 none /run
mkdir /run/dev
mount -t tmpfs -o mode=755 none /run/dev
for node in null zero urandom tty fuse; do
	[ -e /dev/$node ] || continue
	: >/run/dev/$node
	mount --bind /dev/$node /run/dev/$node
done
ln -s /proc/self/fd /run/dev/fd
mkdir /run/dev/pts
mount -t devpts -o newinstance,ptmxmode=666 none /run/dev/pts
ln -s pts/ptmx /run/dev/ptmx
mount --rbind /run/dev /dev
mkdir /run/lock
# In a user namespace, root's files belong to nobody, and ssh refuses to include them.
[ ! -d /etc/ssh/ssh_config.d ] || mount -t tmpfs -o mode=755 none /etc/ssh/ssh_config.d
for h in ${thin_hosts:=alpha beta}; do
	world "$h"
	mkdir "/dev/$h" "$tmp/$h/dm"
	echo "$h-pool" >"$tmp/$h/dm/name"
	echo "{ \"pdev_path\": \"/dev/$h/root\", \"vdev\": \"xvda\", \"readwrite\": 1 }," \
	    "{ \"pdev_path\": \"/dev/$h/data\", \"vdev\": \"xvdb\", \"readwrite\": 1 }" >"$tmp/$h/disks.db"
done
# That folder is in every host's PATH.
link_tools "$PWD/tests/fixtures/storage/thin" "$tmp/alpha/bin" vgs lvs lv{create,remove,rename,resize} dmsetup thin_{delta,dump} perl
ln -s /bin/true "$tmp/alpha/bin/ping"
guest alpha db
echo "disk = [ '/dev/alpha/root,raw,xvda,rw', '/dev/alpha/data,raw,xvdb,rw' ]" >>"$tmp/alpha/etc/db.cfg"
truncate -s 12M /dev/alpha/root
truncate -s 2560K /dev/alpha/data
runs alpha db
set +e
# shellcheck disable=SC2086 # a list
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=/nonexistent" serve $thin_hosts

configure() { # [MORE-SETTINGS]; $alpha_port makes alpha unreachable, and so on
	local h its_port list=
	for h in $thin_hosts; do
		its_port=${h}_port
		list+=${list:+, }$(port=${!its_port:-$port} hosts "$h")
	done
	echo "clusters = ( { name = \"c\"; migration = \"console\"; hosts = ( $list ); } );
	    storage = { backup_store = \"$tmp/store\"; }; ${1:-}" >"$tmp/c.conf"
}
configure ''
without() { # HOST...: writes no-HOST-HOST.conf, in which these are unreachable
	local h
	for h; do local "${h}_port=1"; done
	cp "$tmp/c.conf" "$tmp/all.conf"
	configure
	mv "$tmp/c.conf" "$tmp/$(IFS=- && echo "no-$*").conf"
	mv "$tmp/all.conf" "$tmp/c.conf"
}

# For mock logins. HOST SCRIPT: the script gets the host's folder, and mounts in a
# namespace that lasts until unserve.
own_mounts() {
	local holder
	read -r holder < <(exec unshare --mount sh -ec "$2"'
	    echo $$
	    exec flock -s "$1/../power" true' host "$tmp/$1") || exit 1
	ln -s "/proc/$holder" "$tmp/$1/holder"
}
enter_own_mounts() { # each login from now on
	sed -i "s|exec setsid|exec nsenter --mount=holder/ns/mnt --root=holder/root --wd=. setsid|
	    s|env -i|env -C \"\$1\" -i|; s|HEALTH_ROOT=[^ ]*|HEALTH_ROOT=\$1/root|" "$tmp/login"
}
at() { "$tmp/login" "$tmp/$1" "${*:2}"; } # HOST COMMAND...

stop_all() { rm -f "$tmp/$1"/doms/*; } # HOST

processes_with() { grep -lsxzF "$1" /proc/[0-9]*/environ | cut -d / -f 3; } # NAME=VALUE

# One of them may end, or start another, before the signal comes.
end_processes_with() { # NAME=VALUE
	local pids
	while mapfile -t pids < <(processes_with "$1") && [ ${#pids[@]} != 0 ]; do
		kill -KILL "${pids[@]}" 2>/dev/null || true
	done
}

# A mock host takes no more logins, and all that ran on it ends.
cut_power() { # HOST
	rm -f "$tmp/$1/power"
	end_processes_with "FAKE=$tmp/$1"
	stop_all "$1"
}
debts() { compgen -G "$tmp/${1:-*}/copies/debt.*"; } # [HOST]
expire_debts() { debts '*' | xargs -r sed -i "s/^\(debt.written.\).*/\1$(($(date +%s) - 100))/"; }
lose_journal() { rm -r "$XDG_STATE_HOME"; }
has_reports() { # $journal names another than the usual one
	local file=${journal:-$XDG_STATE_HOME/xendeck/journal.db}
	[ -s "$file" ] && python3 -IS -c 'import sqlite3, sys
heard = sqlite3.connect(sys.argv[1]).execute("SELECT host FROM heard").fetchall()
sys.exit(len(heard) != len(sys.argv[2].split()))' "$file" "$thin_hosts"
}
# What ran on the hosts, as a guard stores it. That guard does not see a host die.
store_reports() {
	local file=${journal:-$XDG_STATE_HOME/xendeck/journal.db}
	[ ! -s "$file" ] || python3 -IS -c 'import sqlite3, sys
sqlite3.connect(sys.argv[1], 30, isolation_level=None).execute("DELETE FROM heard")' "$file"
	begin -c "$tmp/c.conf" guard
	pause=1 until_true 600 has_reports || fail 'the journal lacks the reports'
	kill "$pid"
	ends 0
}

put() { dd of="$1" bs=4K seek="$2" count="$3" iflag=fullblock conv=notrunc status=none; } # FILE BLOCK COUNT
scribble() { put "$@" </dev/urandom; }
discard() { put "$@" </dev/zero; }
volumes() { (cd "/dev/$1" && echo *) | sed -E 's/[0-9]{8}T[0-9]{6}Z/TIME/g; s/xdbase\.[0-9a-f]*/xdbase/g'; } # HOST
has_volumes() { [ "$(volumes "$1")" = "$2" ] || fail "$1 has $(volumes "$1")"; }
same() { cmp -s "$1" "$2" || unsafe "$1 differs from $2"; }

keep_state() { mkdir -p "$tmp/was/$2" && cp "/dev/$1"/{root,data} "$tmp/was/$2"; } # HOST NAME
backup_id() { grep -oE '[0-9]{8}T[0-9]{6}Z' "$tmp/out" | tail -n 1; }
# ID: by the lines of backup.md, it has the disks that keep_state saw.
backup_is_whole() {
	local pair
	borg extract --stdout "$tmp/store/c/db::$1.manifest" >"$tmp/manifest"
	for pair in xvda:root xvdb:data; do
		borg extract --stdout "$tmp/store/c/db::$1.${pair%:*}" >"$tmp/disk"
		same "$tmp/disk" "$tmp/was/$1/${pair#*:}"
		says manifest "^sum.${pair%:*}.$(cksum <"$tmp/disk")\b"
	done
}
export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
