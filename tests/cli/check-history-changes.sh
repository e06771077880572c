#!/bin/bash
# The history has what changed, and the changes from outside.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

xl() { FAKE=$tmp/alpha PATH=$tmp/alpha/bin:$PATH "$tmp/alpha/bin/xl" "$@" >/dev/null; }
outside() { "$build/xendeck" -c "$tmp/c.conf" history --by outside --since 1d --json >"$tmp/history" 2>/dev/null; }
has_entry() { outside && grep -qF -- "$1" "$tmp/history"; }
await() { pause=1 until_true 60 has_entry "$1" || fail "the history lacks: $1"; }
at_end() { tm kill-server 2>/dev/null; unserve; }

# Guard and a console both watch.
setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/guard.log" 2>&1 &
pid=$!
tm new -d -s console "exec '$build/xendeck' -c '$tmp/c.conf'"
until_true 60 grep -qs 'alpha: found 1 VM' "$tmp/guard.log" || fail 'guard does not find db'

deck 0 c set db --description shop --yes
deck 0 c config set 'backup.*.keep_daily' 37 --yes
deck 0 c config set 'backup.*.keep_daily' 2 --yes
deck 0 c history --json
says out '"changes": "[^"]*- [^+]*keep_daily = 37.*\+ .*keep_daily = 2'

echo "vncpasswd = 'hunter2'; on_crash = 'restart'" >>"$tmp/alpha/etc/db.cfg"
await '+ on_crash = \"restart\"'
xl shutdown db
await 'stop db on alpha'
deck 0 c start db --yes
echo 'heartbeat = "https://127.0.0.1:1/hunter2"; # hunter2' >>"$tmp/c.conf"
await '+ heartbeat = '
deck 0 c history db --json
says out '"changes": "[^"]*\+ xendeck_description'

kill "$pid"
ends 0
outside
[ "$(wc -l <"$tmp/history")" = 3 ] || fail 'the history has not three changes from outside'
lacks history hunter2

round='a span has more than 50 jobs'
python3 -IS -c 'import sqlite3, sys
with sqlite3.connect(sys.argv[1]) as db:
    db.executemany("""INSERT INTO job (key, console, title, operator, state, adopted, made_ms, ended_ms)
        SELECT ?, console, title, ?, state, 0, made_ms, ended_ms FROM job LIMIT 1""",
        [(f"many-{i}", "many") for i in range(1200)])' "$XDG_STATE_HOME/xendeck/journal.db"
deck 0 c history --by many --since 1d
[ "$(wc -l <"$tmp/out")" = 1200 ] || fail 'some are missing'
deck 0 c history --by many --since 1d -n 60
says err 'only the newest 60 jobs'

round='a secret setting'
deck 0 c config set backup.db.freeze 'mysql -phunter2' --yes
deck 0 c history -n 1 --json
says out 'freeze = ."[*]{3}'
lacks out hunter2
