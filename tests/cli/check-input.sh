#!/bin/bash
# Input as people type it: lists, names, times, checksums and several VMs.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
XENDECK_CLOCK+=' speed=200'
demo() { expect "$1" --demo "${@:2}"; }

round=lists
demo 0 network add lan --subnet 192.0.2.0/24 --dns 192.0.2.53 --dns '192.0.2.54, 192.0.2.55' -y
says err '"192.0.2.53", "192.0.2.54", "192.0.2.55"'
demo 2 backup restore web1 --disk xvdq --disk xvda --stop --dry-run
says err '--disk is given twice'
demo 2 backup restore web1 --as copy --backup 1999-01-01 --backup yesterday --dry-run
says err '--backup is given twice'
demo 2 checks add web1 --tcp 80 --tcp 443
says err '--tcp is given twice'
demo 0 config set action.1.type popup action.1.match 'web1,wbe2, db[1,2]' cluster.lab.shared_paths /a,b,/c --dry-run
says err '"web1", "wbe2", "db\[1,2\]"'
says err '"/a,b", "/c"'
says err '"wbe2" in action.1.match matches nothing'
lacks err '"(web1|db.*)" in'
demo 1 plan evacuate adler --without web1,db1
says out 'migrate ldap1'
lacks out 'migrate (web1|db1)'
for command in 'stop --dry-run' 'backup create --dry-run' 'backup list'; do
	# shellcheck disable=SC2086 # several words
	demo 0 $command web1,db1
	says out web1
	says out db1
	lacks out web4
done
demo 2 evacuate adler,flake
says err "no host 'flake'"

round=names
for report in 'alarms history' stats checks 'backup list web1' 'replica list' 'snapshot list'; do
	# shellcheck disable=SC2086 # several words
	demo 1 $report wbe1
	says err "is called 'wbe1'"
done
demo 0 alarms history berlin
demo 0 health habicht
says out '^habicht '
lacks out '^adler '
demo 1 health wbe1
says err "no (host|VM).* 'wbe1'"
demo 0 list state:stopped
says out '^erp-archive '
demo 2 list state:xyzzy
says err 'stopped.*paused'
echo 'simulator = { hosts = ( { name = "h"; } ); vms = ( { name = "web"; host = "h"; } ); };
checks = ( { name = "ssh"; type = "tcp"; port = 22; vms = [ "web", "wbe" ]; } );' >"$tmp/c.conf"
"$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out" || [ $? = 6 ]
says out '"wbe" matches nothing'
lacks out '"web" matches'

round='a max_loss that the wait for a slow boot would exceed'
doctor_with() { # MAX-LOSS BOOT-GRACE
	cat >"$tmp/c.conf" <<-END
	clusters = ( { name = "c"; boot_grace = "$2"; hosts = ( { name = "g"; transport = "sim"; }, { name = "h"; transport = "sim"; } ); } );
	simulator = { hosts = ( { name = "g"; }, { name = "h"; } ); vms = ( { name = "web"; host = "h"; } ); };
	replicas = ( { match = "*"; to = [ "g", "h" ]; every = "5 min"; max_loss = "$1"; } );
	END
	"$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out" || [ $? = 6 ]
}
doctor_with '16 min' '20 min'
says out "config set 'replica.\*'.max_loss '46 min'"
doctor_with '46 min' '40 min'
says out "max_loss '56 min'"
for loss in '36 min' '0 s'; do
	doctor_with "$loss" '20 min'
	lacks out max_loss
done

round='times, at 14:00'
begins() { # TIME OPTION...
	demo 0 stats db1 --format csv "${@:2}"
	[[ $(sed -n 2p "$tmp/out") == "$1"* ]] || fail "it does not begin at $1"
}
begins 2099-06-16T12:00 --since 2099-06-16T12:00:00Z
begins 2099-06-15T13:00 --since 13:00 --until 06:00
begins 2099-06-16T09:00 --since 09:00 --until 17:00
demo 2 availability --since 2099-02-30

round='a backup by date'
demo 0 backup restore web1 --backup yesterday --as old --dry-run
says err 20990615T
demo 0 backup keep web1 '2099-06-15 00:00' --dry-run
says out 20990614T
expect 0 --demo=pair backup restore db1 --as old --backup 2099-06-07 --dry-run # that day's was pruned
says err 'This is backup 20990604T'
demo 0 backup restore web1 --stop --dry-run
says err '^web1 goes back to .*, [0-9]+ (minutes|hours|days) ago \(backup 2099061.T'
lacks err 'This is backup'
demo 1 backup restore web1 --backup 2098-01-01 --as old
says err 'its oldest is 2099'
demo 1 backup delete web1 --backup yesterday -y
says err 'exact ID'

round='times name their day and zone'
TZ=XST-5:45 demo 0 rewind web1 --to latest --dry-run
says err '^web1 goes back to [0-9: -]+ XST, .*backup 20990616T'
lacks err yesterday
demo 0 rewind web1 --to 23:00 --dry-run
says err "^23:00 is still to come today, so it means yesterday's"
demo 0 protect web1 --at 03:00 --dry-run
says err 'daily at 03:00\.'
XENDECK_CALLER_AHEAD=20760 TZ=XST-5:46 demo 0 protect web1 --at 03:00 --dry-run
says err 'daily at 03:00 UTC'

round=checksums
sum=$(printf 'a%.0s' {1..64}) other=${sum//a/b}
add() { demo "$1" iso add 'http://127.0.0.1:1/one.iso?signature=ab/cd' --checksum "$2" --dry-run --verbose; }
printf '%s\r\n' 'Hash: SHA256' "$other  none.iso" "SHA3-256 (one.iso) = $other" "$sum *./one.iso" >"$tmp/SUMS"
for typed in "$sum  one.iso" "SHA256 (one.iso) = $sum" "$tmp/SUMS"; do
	add 0 "$typed"
	says out "sha256:$sum"
done
echo "$other  old/one.iso" >>"$tmp/SUMS"
add 2 "$tmp/SUMS"
says err 'several checksums for one.iso'
add 2 "$tmp/c.conf"
says err 'no SHA checksum for one.iso'

round='several VMs'
demo 0 snapshot 'web[12]',db1 pre -y
for vm in web1 web2 db1; do says out "created .*snap.pre..$vm$"; done
demo 0 set 'web[12]' --max-vcpus 6 -y
says out '2 VMs'
demo 2 set 'web[12]' --description shop -y # a rule has theirs
says err 'one VM at a time'
demo 0 set web1 web2 --add-disk 1T --dry-run
demo 1 set web1 web2 --add-disk 3T -y
says err 'pool vgs is too full.* 6T needed'
demo 4 delete web4 web1 -y
says err 'web1'
silent out
ask 0 2 --demo delete web4 erp-archive
sandbox() { expect "$1" --demo=sandbox "${@:2}"; }
sandbox 0 snapshot create web1,db1 pre -y
says out '^Took a snapshot of 2 VMs'
sandbox 1 snapshot rollback web1 db2 pre --stop -y
says err "db2 has no snapshot 'pre'"
silent out
sandbox 0 snapshot rollback web1 db1 pre --stop -y
says out '^roll back 2 VMs: 2 of 2'
sandbox 0 kill web1 db1 -y
sandbox 0 delete web1 db1 -y
sandbox 0 purge 'web?' db1-deleted --dry-run
for vm in web1 db1; do says out "remove /dev/vg0/deleted.$vm-deleted"; done

round="the user's key"
mkdir ~/.ssh
echo 'ssh-ed25519 AAAA reader' >~/.ssh/id_ed25519.pub
demo 0 create -t debian12 new --dry-run --verbose
says out 'id_ed25519.pub'
demo 0 create -t debian12 new --setup windows --dry-run
lacks err 'your key'
demo 0 create -t debian12 new --ssh-key none --dry-run
says err 'without an SSH key'
exit $bad
