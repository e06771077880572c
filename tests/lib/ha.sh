# shellcheck shell=bash disable=SC2034,SC2154
# The hosts of thin.sh, which also run xendeck and log in to each other. Pacemaker's
# own tools work on a file: see tests/fixtures/bin/stack.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "${BASH_SOURCE[0]}")/thin.sh"
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	unserve
	for h in $thin_hosts; do power_off "$h"; done
}

bin=$tmp/alpha/bin # in every host's PATH
link_tools "$PWD/tests/fixtures/bin/stack" "$bin" dpkg dpkg-query apt-get uname getent ip ping systemctl systemd-run \
    crm_{node,resource,attribute,mon} cibadmin stonith_admin corosync-{cfgtool,cmapctl,quorumtool} fence_mock
ln -s /bin/true "$bin/sync"
mkdir -p "$tmp"/{bin,health/{var/lib/pacemaker,proc/net}}
echo cib_ro >"$tmp/health/proc/net/unix"
cat >"$tmp/bin/ssh" <<END
#!/bin/sh
to=none
for word; do case \$word in alpha | beta | gamma) to=\$word && break ;; esac; done
[ ! -e "$tmp/\$to/off" ] || { echo "ssh: connect to host \$to port 22: No route to host" >&2; exit 255; }
exec $(command -v ssh) -F "$tmp/ssh_config" -o HostName=127.0.0.1 -l $(id -un) "\$@"
END
cat >"$bin/xendeck" <<END
#!/bin/sh
XENDECK_CLOCK=$(stretch_word) XENDECK_STORE_PERCENT=101 HOME=\$FAKE XDG_STATE_HOME=\$FAKE/state ASAN_OPTIONS=${ASAN_OPTIONS:-} exec $build/xendeck "\$@"
END
chmod +x "$tmp/bin/ssh" "$bin/xendeck"
ln -sf "$tmp/bin/ssh" "$bin/ssh"
unserve
for h in $thin_hosts; do mkdir "$tmp/$h/root"; done
# shellcheck disable=SC2086 # a list
serve_env="HEALTH_ROOT=$tmp/health XENDOM_CONFIG=/nonexistent" serve $thin_hosts
PATH=$tmp/bin:$PATH

list='' nodes='' states='' number=0
for h in $thin_hosts; do
	root=$tmp/$h/root
	mkdir -p "$root"/{etc/corosync,usr/bin,proc/sys/kernel/random,var/{log,lib/pacemaker/cib}}
	echo $((++number)) >"$tmp/$h/number"
	echo 'installed xendeck' >"$tmp/$h/packages"
	ln -s "$bin/xendeck" "$root/usr/bin"
	echo "$h" | tee "$root"/proc/{cpuinfo,meminfo,sys/kernel/hostname} >"$root/proc/sys/kernel/random/boot_id"
	printf 'ID=debian\nVERSION_ID="12"\n' >"$root/etc/os-release"
	echo debian >"$root/etc/corosync/corosync.conf"
	printf 'Host %s\nIdentityFile %s\n' "$h" "$tmp/$h/key" >>"$tmp/ssh_config"
	list+="${list:+, }{ name = \"$h\"; user = \"root\"; transport = \"openssh\"; observer = \"shell\"; definitions = [ \"$tmp/$h/etc\" ]; }"
	nodes+="<node id='$number' uname='$h'/>"
	states+="<node_state id='$number' uname='$h' in_ccm='true' crmd='online' join='member' expected='member'/>"
done
printf '%s\n' 'Host *' 'HostName 127.0.0.1' "Port $port" "UserKnownHostsFile $tmp/known" 'IdentitiesOnly yes' >>"$tmp/ssh_config"
echo "clusters = ( { name = \"c\"; migration = \"console\"; fence_delay = \"1 s\"; hosts = ( $list ); } );" >"$tmp/c.conf"
cibadmin --empty | sed "1s|>| have-quorum='1' dc-uuid='1'>|; s|<nodes/>|<nodes>$nodes</nodes>|; s|<status/>|<status>$states</status>|" >"$tmp/cib.xml"
# shellcheck disable=SC2016 # Without the mocks, this machine would be set up.
[ "$(ssh alpha 'echo "$UPDATE_ROOT" "$(command -v systemctl)"')" = "$tmp/alpha/root $bin/systemctl" ] || exit 1

settings() { echo "$tmp/$1/root/etc/xendeck/ha/${2:-xendeck.conf}"; } # HOST [FILE]

enable_ha() { # CODE [PASSWORD-OF-BETA OPTION...]
	ask "$1" "$(printf '%s\n' fence_mock alpha admin '' secret-alpha '' beta '' '' "${2:-secret-beta}")" -c "$tmp/c.conf" ha enable --yes "${@:3}"
}

# Before enable_ha, for a pair that is armed at once. The mock has no identity.
trust_devices() { sed -i 's/name = "c";/& fence_verified_only = false;/' "$tmp/c.conf"; }

on() { # HOST CODE ARGS...: as deck
	local got
	name="on $1: ${*:3}"
	ssh -n "$1" xendeck -c "$(settings "$1")" "$(printf '%q ' "${@:3}")" >"$tmp/out" 2>"$tmp/err"
	got=$?
	[ "$2:$got" != 4:0 ] || unsafe 'exit code 0, not the refusal 4'
	[ $got = "$2" ] || fail "the exit code is not $2"
}

# SCRIPT: it sees each $input of the fence device first.
# shellcheck disable=SC2016
wrap_device() {
	ln -sf "$PWD/tests/fixtures/bin/stack" "$tmp/fence_mock"
	printf '#!/bin/bash\ninput=$(cat)\n%s\n"$FAKE/../fence_mock" <<<"$input"\n' "$1" | install /dev/fd/0 "$bin/fence_mock"
}

start_unit() { ssh -n "$1" "setsid xendeck ha-node $2 >$tmp/$1/$2.log 2>&1 & echo \$! >$tmp/$1/$2.pid"; } # HOST OPERATION
start_guard() {
	start_unit "$1" guard
	until_true 120 grep -qs 'configuration loaded' "$tmp/$1/guard.log" || fail "no guard on $1: $(cat "$tmp/$1/guard.log")"
}
stop_guard() {
	kill "$(cat "$tmp/$1/guard.pid")"
	until_true 120 test ! -e "/proc/$(cat "$tmp/$1/guard.pid")/exe" || fail "guard on $1 does not stop"
}

# HOST: for mirror.sh.
has_lost_power() { :; }
is_booting() { :; }

# Ends the processes that this check has started on that host.
power_off() {
	touch "$tmp/$1/off"
	cut_power "$1"
	has_lost_power "$1"
}
power_on() {
	is_booting "$1"
	[ -z "${MOCK_HOSTS:-}" ] || ln -f "$tmp/power" "$tmp/$1/power"
	rm "$tmp/$1/off"
}

# shellcheck disable=SC2317 # until_true calls it
prints() { # REGEX ARGS...
	"$build/xendeck" -c "$tmp/c.conf" "${@:2}" >"$tmp/out" 2>"$tmp/err"
	grep -qE -- "$1" "$tmp/out"
}
status_says() { pause=2 until_true 240 prints "$1" ha status || fail "ha status lacks: $1"; }

journal_has() { # HOST QUERY
	python3 -IS -c 'import sqlite3, sys; sys.exit(not sqlite3.connect(sys.argv[1]).execute(sys.argv[2]).fetchall())' \
	    "$tmp/$1/state/xendeck/journal.db" "SELECT 1 FROM $2"
}
edit_journal() { # SQL, for alpha's
	python3 -IS -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1], 60).executescript(sys.argv[2])' \
	    "$tmp/alpha/state/xendeck/journal.db" "$1" || fail 'the journal cannot be edited'
}
distrust=$'notice\tdistrusted\tc\tbeta' # the key of that notice
reaches() { pause=0.5 until_true 120 journal_has "$@" || fail "the journal of $1 lacks $2"; }

# A pair whose Corosyncs could notice a split at different times needs long turns.
keeps_turns_apart() { # HOST HOST
	local h timeouts
	timeouts=$(for h; do
		echo "of $(cat "$tmp/$h/consensus")"
		echo "of $(sed -n 's/^\t*consensus: //p' "$tmp/$h/root/etc/corosync/corosync.conf")"
	done | sort -u | wc -l)
	[ "$timeouts" = 1 ] || grep -q 'name="token" value="29000ms"' "$tmp/cib.xml" ||
	    unsafe "$1 and $2 could cut each other's power"
}
