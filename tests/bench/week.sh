#!/bin/bash
# A week of nightly backups into an aged store, 30 ms away, beside its four targets.
#
# The VM has two thin disks, with MIB of random data, of which 1 MiB changes each day. Its
# repository has BACKUPS backups of three archives each, and each night prunes one. The store is
# behind a real sshd, with a shell. The nights follow each other at once, and the comparison and
# the verification are due in the last.
export XENDECK_BUILD=$1 LOGINS=real
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
patience=3600 backups=${BACKUPS:-134} mib=${MIB:-128} cache=$XDG_STATE_HOME/xendeck/backup-cache
export BORG_RELOCATED_REPO_ACCESS_IS_OK=yes BORG_SELFTEST=disabled

python3 -IS tests/bench/delay.py "$port" 30 "$tmp" 2>/dev/null &
line=$!
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { kill "$line"; unserve; }
until_true 120 test -s "$tmp/line.port" || fail 'no line'
sed "s/^/[127.0.0.1]:$(<"$tmp/line.port") /" "$tmp/host.pub" >>"$tmp/known"

install -D /dev/fd/0 "$tmp/path/borg" <<END
#!/bin/sh
echo >>$tmp/starts
exec $(command -v borg) "\$@"
END
PATH=$tmp/path:$PATH

store_at() { # PORT
	printf '%s\n' 'Host vault' 'HostName 127.0.0.1' "Port $1" "IdentityFile $tmp/alpha/key" \
	    "UserKnownHostsFile $tmp/known" >/etc/ssh/ssh_config.d/vault.conf
}
rule() { # [MORE]
	configure "backups = ( { match = \"db\"; every = \"1 s\"; keep_last = $backups; keep_hourly = 0;
	    keep_daily = 0; keep_weekly = 0; keep_monthly = 0; ${1:-} } );"
	sed -i 's|backup_store = "/|backup_encrypt = "no"; backup_store = "ssh://vault/|' "$tmp/c.conf"
}
trips() { wc -l <"$tmp/line.trips"; }
fetched_kib() { awk '{ n += $1 } END { print int(n / 1024) }' "$tmp/line.bytes"; }
report() { printf '%-48s %8s   (target: %s)\n' "$@"; } # WHAT FIGURE TARGET

scribble /dev/alpha/root 0 $((mib * 256))
store_at "$(<"$tmp/line.port")"
rule
while sleep 0.2; do du -sm "$cache" 2>/dev/null; done >"$tmp/spool" &
watcher=$!
deck 0 c backup create db
kill "$watcher"
newest_kib=$(du -sk "$tmp/store/c/db" | cut -f 1)

store_at "$port"
/usr/bin/python3 tests/bench/age.py "$tmp/store/c/db" $((backups - 1)) 2>"$tmp/err" || fail 'cannot age the store'
deck 0 c backup verify db
store_at "$(<"$tmp/line.port")"

before_kib=$(fetched_kib) most_trips=0 starts=0
for night in {1..7}; do
	[ "$night" != 7 ] || rule 'verify_every = "1 s"; compare_every = "1 s";'
	scribble /dev/alpha/root $((night * 256)) 256
	before=$(trips)
	deck 0 c backup run
	says out 'pruned 1 of'
	taken=$(($(trips) - before))
	echo "night $night: $taken round trips"
	if [ "$night" = 7 ]; then
		says out 'are intact'
	elif [ $taken -gt $most_trips ]; then
		most_trips=$taken
	fi
	: >"$tmp/starts"
	deck 0 c backup list
	starts=$((starts + $(wc -l <"$tmp/starts")))
done

report "the week's downloads, in newest backups" \
    "$(awk -v a=$(($(fetched_kib) - before_kib)) -v b="$newest_kib" 'BEGIN { printf "%.2f", a / b }')" 1.2
report 'starts of borg by seven lists' $starts 0
report "most round trips of a night, beside $((backups * 3)) archives" $most_trips 'under 150'
report 'MiB of temporary files' "$(sort -n "$tmp/spool" | tail -n 1 | cut -f 1)" 'under 64'
exit $bad
