#!/bin/bash
# A VM's rule follows the general rule in all that was not chosen for it. Actions
# follow the start order, and the planner gives the reasons.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

cat >"$tmp/c.conf" <<'END'
clusters = ( { name = "c"; on_host_down = "auto";
    hosts = ( { name = "a"; transport = "sim"; }, { name = "b"; transport = "sim"; } ); } );
stores = ( { name = "vault"; location = "/srv/vault"; } );
backups = ( { match = "old"; every = "weekly"; }, { match = "*"; at = "02:30"; exclude = [ "*-swap" ]; } );
vms = ( { match = "app"; start_order = 2; }, { match = "ns"; start_order = 1; ready = "delay:3"; } );
groups = ( { name = "g"; vms = [ "db", "old" ]; keep = "apart"; } );
simulator = { hosts = ( { name = "a"; }, { name = "b"; } );
    vms = ( { name = "db"; host = "a"; }, { name = "old"; host = "b"; },
        { name = "app"; host = "a"; dormant = true; }, { name = "ns"; host = "a"; dormant = true; } ); };
END
original=$(<"$tmp/c.conf")
is() { # KEY VALUE
	deck 0 c config get "$1"
	[ "$(<"$tmp/out")" = "$2" ] || fail "not $2"
}
follow_advice() {
	local line
	line=$(sed -n 's/^  xendeck //p' "$tmp/err")
	eval "deck 0 c $line --yes"
}

round='a store without a retention has none of its own'
is store.vault.keep_monthly ''
is store.vault.keep_hourly ''

round='a later store reaches an heir, and a saved rule keeps its meaning'
deck 0 c protect db --backup hourly --exclude nothing --yes
deck 0 c protect --all --store main,vault --replica none --yes
says err 'This misses old: the rule backup.old has stores = main'
lacks err 'misses db'
follow_advice
is backup.old.stores 'main vault'
is backup.old.exclude ''
is backup.db.stores 'main vault'
is backup.db.every '1 h'
is backup.db.at ''
is backup.db.exclude ''

round='a time of day ends an inherited hourly interval, and the preview says so'
sed 's/at = "02:30"/every = "hourly"/; /^backups/s/{ match = "old"[^}]*}, //' >"$tmp/hours.conf" <<<"$original"
deck 0 hours protect db --at 03:00 --yes
says err 'Back up db daily at 03:00. Keep the last 3, 7 daily'
deck 0 hours config get backup.db.every
says out '^1 d$'

round='the start order'
deck 0 c start app ns --dry-run
in_order 'start ns' 'wait for ns' 'start app'

round='a soft group gives way to a hard rule'
deck 0 c rule set db --allowed-hosts b --yes
deck 0 c rules db --format json
says out 'migrate db --to b'
deck 6 c status
says out 'hard placement rule'

round='a pinned VM is not told to free memory'
deck 0 c rule set db --allowed-hosts a --yes
deck 0 c protection db
says out 'its rules allow no other host'
lacks out 'Free memory'
exhaustive || exit 0

round='an heir that is included follows again'
deck 0 c config set backup.db.keep_daily 3 --yes
deck 0 c config set 'backup.*.keep_daily' 9 'backup.old.keep_daily' 9 --yes
says err 'config unset backup.db.keep_daily'
follow_advice
deck 0 c config set 'backup.*.keep_daily' 11 --yes
is backup.db.keep_daily 11

round='a pattern reaches an heir without writing into it'
deck 0 c rule set 'd*' --priority 2 --yes
is vm.db.priority 2
lacks c.conf 'match = "db"[^}]*priority'
# In a simulation, a rule may have only a name that the simulator knows.
sed 's/^simulator = {/& faults = ( { at = "1 d"; what = "rename"; vm = "app"; to = "orders"; } );/' "$tmp/c.conf" >"$tmp/known.conf"
deck 0 known rename db orders --dry-run
says err '^\+ .*match = "orders";.* priority = 2'

round='the printed configuration means the same'
deck 0 c config check -v
cp "$tmp/out" "$tmp/printed.conf"
deck 0 c config get
cp "$tmp/out" "$tmp/before"
deck 0 printed config get
cmp "$tmp/before" "$tmp/out"

round='a replica rule needs hosts'
deck 3 c config set replica.db.every 5m --yes
says err '"to" is missing'
