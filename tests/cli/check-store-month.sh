#!/bin/bash
# Thirty days of backups in a store whose server runs xendeck-store. Its size levels off, and
# a deletion on day 20 is taken back on day 30.
# tier: all
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh

kib() { du -sk "$@" | cut -f 1; }
holds() { # STATE [OPTION...]
	rm -f "$tmp/disk"
	deck 0 c backup extract db --disk xvda --to "$tmp/disk" --yes "${@:2}"
	same "$tmp/disk" "$tmp/was/$1/root"
}

follow_recipe 'keep_last = 2; keep_daily = 0; keep_weekly = 0; keep_monthly = 0;'
for today in {1..30}; do
	round="day $today"
	scribble /dev/alpha/root 0 512
	deck 0 c backup create db
	case $today in
	1)
		keep_state alpha first
		first=$(backup_id)
		deck 0 c backup keep db
		;;
	19) keep_state alpha before ;;
	20) # With xendeck itself, which raises no alarm.
		deck 0 c backup keep db "$first" --release --yes
		deck 0 c backup delete db --backup "$first" --yes
		;;
	esac
	deck 0 c backup prune --yes
	run_cron "$today"
	size[today]=$(kib "$vault")
done
echo "KiB by day: ${size[*]}"
# A day adds 2 MiB.
((size[30] - size[18] < 1024)) || fail 'the store goes on growing'
(($(kib "$vault/c") < 6 * 1024)) || fail 'pruning frees nothing'
on_day 30 "xendeck-store list $vault"
[ "$(xargs <"$tmp/out")" = "$(echo 2030-01-{16..30})" ] || fail 'not the last 14 days and today'

round='going back'
deck 1 c backup extract db --disk xvda --backup "$first" --to "$tmp/disk" --yes
keep_state alpha last
on_day 30 "xendeck-store back $vault 2030-01-19" || fail 'cannot go back'
undo=$(tail -n 1 "$tmp/out")
new_machine holds first --backup "$first"
holds first --backup "$first"
holds before

round='the old machine goes on'
scribble /dev/alpha/root 600 1
keep_state alpha next
deck 0 c backup create db
says out vanished
holds next
deck 0 c backup missing db --accept --yes
deck 0 c acknowledge backup-deleted
deck 0 c backup verify db
deck 0 c alarms

round='undoing it'
on_day 30 "$undo" || fail 'cannot undo'
holds last
exit $bad
