#!/bin/bash
# The laptop cancels guard's backup, and a migration that a colleague has begun
# on a host. The VMs run on, and neither job leaves anything behind.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"

volumes() { (cd "$R" && echo {alpha,beta}/vg0/*); }
has_step() { on "$guard" pgrep -f "$1"; } # REGEX

cancels() { # VM STEP-REGEX
	local began
	must wait_for 300 has_step "$2"
	began=$SECONDS
	deck job cancel "$1" --yes | tee "$R/said"
	say "that took $((SECONDS - began)) s"
	grep -q 'cancelled by' "$R/said" || fail "the job of $1 is not cancelled"
	wait_for 10 not has_step "$2" || fail "the data of $1 still flows"
	runs_only "$1" alpha || unsafe "$1 does not run on alpha alone"
	[ "$(volumes)" = "$before" ] || fail "the volumes are $(volumes)"
}

cluster_more='migration_bandwidth = "20 KB/s";'
conf_more='storage = { backup_store = "/xen/store"; backup_bandwidth = "20 KB/s"; };'
boot alpha beta
mkdir $R/xen/store
for name in db web; do
	vm $name alpha thin
	head -c 16M /dev/urandom >$R/alpha/vg0/$name
done
before=$(volumes)
enable_ha

must deck config set backup.db.every 1d
cancels db 'borg .*create.*xvda'
on "$peer" env SUDO_USER=bob xendeck migrate web --to beta --with-disks --yes </dev/null &
colleague=$!
cancels web 'task precopy'
wait $colleague && fail "the colleague's command reports success"

for host in "${hosts[@]}"; do
	[ "$(count_rows "$host" "ready WHERE alarm GLOB 'notice?backups-postponed?*'")" = 1 ] ||
	    fail "a guard on $host would not postpone the backup"
done
is_idle "$guard" || fail 'a job is open'
[ "$(count_rows "$guard" "ready WHERE alarm GLOB 'notice?unfinished?*' AND until_ms")" = 0 ] ||
    fail 'a task is unfinished'
compgen -G "$R/xen/store/c/db/lock.*" && fail 'the repository is locked'
finish
