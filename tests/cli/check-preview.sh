#!/bin/bash
# What --dry-run, a confirmation and a job's progress print.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

fits_the_screen() {
	cat "$tmp/out" "$tmp/err" >"$tmp/both"
	# The command and the next prompt take a line each.
	[ "$(wc -l <"$tmp/both")" -le 22 ] || fail 'too many lines'
	[ "$(wc -L <"$tmp/both")" -le 80 ] || fail 'too wide'
}

read -ra example < <(sed -n 's/^ *\$ xendeck --demo=sandbox \(create .*\) --on .*/\1/p' README | head -n 1)
for cluster in lab berlin; do
	expect 0 --demo "${example[@]}" --cluster $cluster --dry-run
	fits_the_screen
	says out '^[a-z]+: allocate 10G for web5-root .* lvcreate -L 10485760k '
	says out '^[a-z]+(, [a-z]+)+: write /etc/xen/web5.cfg: 512M memory'
	says out '^[a-z]+: start web5 +xl create -p /etc/xen/web5.cfg$'
	says out '^if a step fails: '
	lacks out 'script|xendeck'
done
expect 0 --demo "${example[@]}" --dry-run --verbose
says out '^The script of '
says out 'xendeck -c demo task create '

expect 0 --demo "${example[@]}"
lacks out paused
[ "$(grep -c 'allocate .* web5-root' "$tmp/out")" = 1 ] || fail 'not once'
[ "$(grep -c 'write .*web5.cfg' "$tmp/out")" = "$(grep -c 'write .*: done' "$tmp/out")" ] || fail 'a write is told twice'
in_order 'start web5 \.\.\.$' '^web5 runs on ' '^Created web5.* in [0-9]+ (s|min)$'

expect 0 --demo backup create web1 --dry-run
fits_the_screen
in_order 'snapshot the disks of web1 +lvcreate -s ' 'store /dev/vgs/web1 \([0-9.]+G\) +borg create ' 'remove the snapshots +lvremove '
expect 0 --demo backup create web1
says out '^Backed up web1: [0-9.]+G in [0-9]+ (s|min)$'
lacks out '^[a-z]+: done$'

expect 0 --demo migrate web1 --to bussard --dry-run
fits_the_screen
says out '^adler: migrate web1 to bussard +xl migrate '

ask 4 no --demo kill web1
in_order '^adler: kill web1' 'nothing was done'
exit $bad
