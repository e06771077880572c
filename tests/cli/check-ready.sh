#!/bin/bash
# VMs that start in an order, on simulated hosts: later ones wait until earlier ones
# are ready, go on when they are not, and when the operator says so.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

conf() { # NAME BOOT-TIME-OF-DB MORE-OF-DB
	cat > "$tmp/$1.conf" <<-CONF
		clusters = ( { name = "prod"; hosts = (
			{ name = "cs1"; transport = "sim"; },
			{ name = "cs2"; transport = "sim"; } ); } );
		vms = (
			{ match = "ns"; start_order = 1; autostart = "yes"; ready = "ping"; },
			{ match = "db"; start_order = 2; autostart = "yes"; ready = "tcp:5432"; $3 },
			{ match = "web"; start_order = 3; autostart = "yes"; ready = "ping"; } );
		simulator = {
			hosts = (
				{ name = "cs1"; memory = "16 GiB"; },
				{ name = "cs2"; memory = "16 GiB"; } );
			vms = (
				{ name = "ns"; host = "cs1"; dormant = true; boot_time = "1 s"; },
				{ name = "db"; host = "cs1"; dormant = true; boot_time = "$2"; },
				{ name = "web"; host = "cs1"; dormant = true; } );
		};
	CONF
}

conf well '3 s' ''
deck 0 well plan start-all -o "$tmp/plan"
says out 'start ns on cs[12], then ping within 2 min:'
says out 'start db on cs[12], then tcp:5432 within 2 min:'
says out 'start web on cs[12]: '
deck 0 well plan start-all --json
python3 -c 'import json, sys
v = json.load(open(sys.argv[1]))["steps"]
assert [s.get("ready") for s in v] == ["ping", "tcp:5432", None], v
assert v[1]["ready_s"] == 120' "$tmp/out" || fail 'not those steps'
deck 0 well apply "$tmp/plan" --dry-run --verbose
says out 'xendeck-ready  # after 2, done or not; wait for ns \(ping\)$'
says out '^The script of xendeck-ready:'
deck 0 well apply "$tmp/plan" --yes
in_order '^ns runs on' '^ready on cs[12]: ns \(ping\)$' 'start db' \
    '^db runs on' 'ready on cs[12]: db \(tcp:5432\)$' 'start web' \
    '^web runs on'

# Its service never comes up.
conf never '1 h' 'ready_timeout = "3 s";'
deck 0 never plan start-all -o "$tmp/never.plan"
deck 1 never apply "$tmp/never.plan" --yes
says err 'db is not ready after [0-9]+ s: .*; later VMs are started anyway'
says out '^web runs on'
deck 0 never history -n 1
says out 'failed +start-all: on cs[12] db is not ready.*; 3 VMs started'

# Nothing without it.
conf must '1 h' 'ready_timeout = "3 s"; ready_else = "stop";'
deck 0 must plan start-all -o "$tmp/must.plan"
says out 'then tcp:5432 within 3 s, or no later starts'
deck 1 must apply "$tmp/must.plan" --yes
says err 'db is not ready .*; later VMs are not started'
lacks out 'web runs on'

# What stands in the file counts, and nonsense does not.
sed 's/ ready tcp:5432 within 3 else stop//' "$tmp/must.plan" > "$tmp/edited.plan"
deck 0 must apply "$tmp/edited.plan" --yes
says out '^web runs on'
# shellcheck disable=SC2016
for word in 'ready tcp:0' 'ready $(reboot)' 'ready ping:-f' 'within 0' 'within 1h' \
    'within 99999' 'else go' 'ready'
do
	sed "s/ ready tcp:5432 within 3 else stop/ $word/" "$tmp/must.plan" \
	    > "$tmp/bad.plan"
	deck 1 must apply "$tmp/bad.plan" --yes
	says err '^xendeck: line [0-9]+ of the plan is invalid: '
done

# ^\: somebody knows better.
begin -c "$tmp/must.conf" apply "$tmp/plan" --yes
until_true 60 grep -q 'wait for db' "$tmp/out" || fail 'does not wait'
kill -QUIT "$pid"
ends 0
says out '^the operator skipped the wait for db \(tcp:5432\)'
says out '^web runs on'
exit $bad
