#!/bin/bash
# Shared history on a real PostgreSQL, which crashes in the middle.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

for bin in /usr/lib/postgresql/*/bin; do :; done
as=()
mkdir "$tmp/pg"
if [ "$EUID" = 0 ]; then
	as=(setpriv --reuid postgres --regid postgres --clear-groups)
	chmod 711 "$tmp"
	chown postgres "$tmp/pg"
fi
pg() { (cd / && "${as[@]}" "$bin/pg_ctl" -s -D "$tmp/pg/data" -l "$tmp/pg/log" "$@"); }
pg_start() { pg start -o "-h '' -F -k $tmp/pg"; }
shows() { tm capture-pane -p -t "$1" | tee "$tmp/out" | grep -qE -- "$2"; }
at_end() { tm kill-server; monitor_done; pg stop -m immediate; }
pg init -o '-N -A trust -U xendeck -E UTF8'
pg_start

echo "'); DROP TABLE xendeck_history; --" >"$tmp/text"
configure "history = \"postgresql:///postgres?host=$tmp/pg&user=xendeck\";
    checks = ( $(plugin app flag) );
    actions = ( { $webhook checks = [ \"app\" ]; repeat = \"1 s\"; }, { type = \"popup\"; checks = [ \"app\" ]; } );"
guard_start
# Another state directory stands for another machine.
tm new -d -s console "XDG_STATE_HOME=$tmp/other exec $build/xendeck -c $tmp/c.conf"
tm new -d -s wall "XDG_STATE_HOME=$tmp/third exec $build/xendeck-watch -c $tmp/c.conf"
soon shows console ' app +ok'
flag_is 2
soon shows wall 'web: app is critical'
soon shows console 'Notifications from guard'
tm send-keys -t console q a a
soon shows wall "$(id -un): web: app"
quiet() { local n; n=$(wc -l <"$tmp/hooks"); ! until_true 3 counts $((n + 1)) hooks . && counts "$n" hooks .; }
soon quiet

pg stop -m immediate
flag_is 0
soon counts 1 hooks ^recovery
soon shows wall PostgreSQL
guard_stop
guard_start
flag_is 2
soon grep -q 'webhook for web: alarm' "$tmp/history"
flag_is 0
soon counts 2 hooks ^recovery
deck 1 c availability
pg_start
soon prints 'DROP TABLE' checks history
guard_stop

grep -v '^history' "$tmp/c.conf" >"$tmp/local.conf"
for report in 'top --since 1h' 'top --since 300d' availability 'checks history' 'alarms history'; do
	read -ra words <<<"$report --json"
	deck 0 local "${words[@]}"
	mv "$tmp/out" "$tmp/local"
	deck 0 c "${words[@]}"
	diff "$tmp/local" "$tmp/out" || fail 'the databases differ'
done
counts 2 out service/app || fail 'not two alarms'
deck 0 c stats web
says out '^ ! .*web: app is critical'
exit $bad
