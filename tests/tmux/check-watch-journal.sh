#!/bin/bash
# A wall beside a console: what the operator knows, keeps empty and swears is seen there a
# moment later, by the journal alone, which it never touches.
# tier: all
DEADLINE=${DEADLINE:-60} # three hosts, two who look, and shells for each
export LOGINS=real # an sshd dies
# shellcheck source=dom0.sh
. "$(dirname "$0")/dom0.sh"
wall() { tmux -L "$socket-wall" -f /dev/null "$@"; }
others=''
trap 'trap - ERR; wall kill-server 2> /dev/null; unserve; sshd=$others unserve; cleanup' EXIT

on_wall() { wall capture-pane -p | grep -qE -- "$1"; }
wall_fails() {
	wall capture-pane -p
	fail "the wall: $1"
}
wait_wall() { until_true on_wall "$1" || wall_fails "never shown: $1"; }

for h in h1 h2 h3; do world $h; done
guest h1 web1
runs h1 web1
cp "$work/h1/etc/web1.cfg" "$work/h2/etc"
serve h1 h2 h3
others=$sshd
conf=$(hosts h2 h3)
until port=$((20000 + RANDOM % 20000)) # h1 has an sshd of its own, to die alone
	sed -i "s/^ListenAddress .*/ListenAddress 127.0.0.1:$port/" "$work/sshd_config"
	serve_again
do :; done
sed "s/^/[127.0.0.1]:$port /" "$work/host.pub" >> "$work/known"
cat > "$work/conf" <<X
journal = "$work/log/journal.db";
alarms = { host_down = "2 s"; min_duration = "500 ms"; };
clusters = ( { name = "c"; tolerate_failures = 0; hosts = ( $(hosts h1), $conf ); } );
X

# --- The wall is there first, and makes no journal.
wall new-session -d -x 80 -y 24 "$xendeck -c $work/conf watch --quit-key q 2> $work/wall.err"
wait_wall 'hosts 3/3 +VMs 1 '
wait_wall 'read-only, no journal$'
[ ! -e "$work/log" ] || fail 'the wall makes a journal'
start 80 24
run "$xendeck -c $work/conf"
wait_for 'hosts 3/3 +VMs 1/1'
wait_wall 'read-only$'

# --- What is known, and what is kept empty.
"$xendeck" -c "$work/conf" maintenance h3 on --yes > "$work/out" 2>&1 ||
    fail "no maintenance: $(cat "$work/out")"
wait_wall 'h3 maintenance'
unserve
wait_wall '!! NO ANSWER +h1'
wait_for '1 ALARM'
keys a
wait_for 'STATE +SINCE'
keys a
wait_for 'acked'
wait_wall 'No new alarm; 1 is acknowledged'
wait_wall 'NO ANSWER +seen by .*: h1'
keys Escape
wait_for 'hosts 2/3'

# --- Started elsewhere on an oath: it runs once.
keys -l ':plan down h1'
keys Enter
wait_for 'start +web1 +on h2'
keys Enter
wait_for 'confirms that the host is down'
keys '!'
wait_for 'Type h1 to confirm'
keys -l 'h1'
keys Enter
wait_for 'done +fail over h1'
wait_for 'done +web1 +restarted on h2'
wait_wall 'hosts 2/3 +VMs 1 '
wait_wall 'H1 DOWN: 1 VM restarted'
# Also in the past, once that host has been heard again by both, which another VM there shows:
# then two copies would have been noticed.
guest h2 web2
runs h2 web2
wait_wall 'hosts 2/3 +VMs 2 '
# The wall may see web1 on h2 before it reads of the oath. What it reads later it shows.
for state in off on; do
	"$xendeck" -c "$work/conf" maintenance h3 $state --yes > "$work/out" 2>&1 ||
	    fail "no maintenance: $(cat "$work/out")"
	wait_wall "h3 $([ $state = on ] && echo maintenance || echo live)"
done
wait_wall 'No new alarm; 1 is acknowledged'
keys q
wait_for 'web2 +running'
wait_for 'web1 +running'
keys Z
wait_for 'PAST PAUSED'
wait_for 'web1 +running'
keys Z
keys q
wait_for 'ended:0'

# --- The journal goes bad, which is said and harms nobody.
echo 'no database' > "$work/log/journal.db"
rm -rf "$work"/log/journal.db-*
wait_wall 'journal unreadable$'
wait_wall '! +the journal .* is damaged'
wait_wall 'h3 maintenance'
on_wall 'No new alarm; 1 is acknowledged' || wall_fails 'has web1 twice'
[ "$(ls "$work/log")" = journal.db ] || fail 'the wall writes beside it'
pid=$(wall display-message -p '#{pane_pid}')
wall send-keys q
until_true ended "$pid" || wall_fails 'does not exit'
[ ! -s "$work/wall.err" ] || fail "the wall: $(cat "$work/wall.err")"
