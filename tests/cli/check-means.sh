#!/bin/bash
# Every command that stops a VM only as a means asks core/actions/comeback.h first.
# This crosses those commands with the reasons why the VM must not stop.
# shellcheck disable=SC2317,SC2013,SC2086 # reasons are called by name, and commands are several words
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

# A command, and the reasons that do not apply to it. make check takes the first three.
commands=(
	'backup create web --mode stop' ''
	'reboot web' 'memory preserved kernel grown' # it does not read the definition
	'move web --to beta --with-disks' ''
	'reboot web --cold' 'grown'
	'protect web --backup daily --mode stop' ''
	'backup restore web --stop' ''
	'rewind web --to 1s' ''
	'rewind web --undo' ''
	'move web --pool alpha/pool' ''
	'move web --to beta --pool beta/pool' ''
	'migrate web --to beta --with-disks --cold' ''
	'protect web --replica auto --move' ''
	'update alpha --run true --stuck shutdown' 'nic_client disk_client' # they stop too
)
with_snapshot=('snapshot rollback web old --stop' '') # which would keep it from moving
# A reason, and the words of its refusal. A move has its own words for its target.
reasons=(
	nic_client 'web is the driver domain of mail'
	memory 'needs .* (more on alpha|and beta has|free)'
	disk_client 'web is the driver domain of mail'
	backend 'driver domain net'
	preserved 'would not remove its domain'
	kernel /run/own/gone
	grown 'only 1 of its 2 NICs'
)

round='no file stops a VM unasked'
for file in $(grep -rlzE '(action_init|request_init|request_for|downtime_begin)\([^;]*(_SHUTDOWN|_REBOOT|, vm, m, err)' core tui --include='*.c'); do
	case $file in
	core/actions/downtime.c | core/actions/migrate.c | core/create/newvm.c) ;; # their callers ask
	core/guard/vm_start.c | core/ha/*) ;;                                      # the stop is the aim
	*) grep -qE 'comeback_(check|plan|plan_as)\(' "$file" || fail "$file does not ask" ;;
	esac
done

echo 1048576 >"$tmp/alpha/pool-kb"
at alpha 'export DISK_SIZE=4M; xen-create-image web lvm "type = \"pvh\"" && xen-create-image mail lvm && xen-create-image net lvm'
rm "$tmp"/alpha/auto/*
if exhaustive; then # a backup, and disks that are set aside
	deck 0 c backup create web --yes
	deck 0 c backup restore web --yes
fi
at alpha 'xl create -q etc/web.cfg && xl create -q etc/mail.cfg'
cp "$tmp"/alpha/etc/{web,mail}.cfg "$tmp"

# The running domains stay as they are.
add() { echo "$2" >>"$tmp/alpha/etc/$1.cfg"; } # VM LINE
nic_client() { add mail "vif = [ 'bridge=dmz,backend=web' ]"; }
disk_client() { add mail "disk += [ 'backend=1,vdev=xvdc,target=/dev/inside' ]"; }
backend() { add web "vif = [ 'bridge=dmz,backend=net' ]"; }
preserved() { add web "on_poweroff = 'preserve'"; }
memory() { add web 'memory = 63000'; }
kernel() { sed -i "s|^bootloader.*|kernel = '/run/own/gone'|" "$tmp/alpha/etc/web.cfg"; }
grown() { at alpha xl network-attach 1 bridge=xenbr0; }
mend() { cp "$tmp"/{web,mail}.cfg "$tmp/alpha/etc"; }

is_accepted() { # COMMAND
	name=$1
	timeout 400 "$build/xendeck" -c "$tmp/c.conf" $1 --dry-run >"$tmp/out" 2>&1 &&
	    ! grep -q "The update would stop" "$tmp/out"
}

# What no report shows, the job asks before the shutdown.
fails_in_time() { # COMMAND
	deck 1 c $1 --yes
	[ "$(count alpha 'begin (shutdown|reboot) web')" = 0 ] || fail 'web was stopped'
	cat "$tmp/err" >>"$tmp/out"
}

cross() { # REASON WORDS
	local i
	round=$1
	"$1"
	for ((i = 0; i < ${#commands[@]}; i += 2)); do
		if [[ " ${commands[i + 1]} " == *" $1 "* ]]; then
			is_accepted "${commands[i]}" || fail 'refused in vain'
		else
			! is_accepted "${commands[i]}" || fails_in_time "${commands[i]}"
			says out "$2"
		fi
	done
	mend
	[ "$1" != grown ] || at alpha xl network-detach 1 1
}

cross_all() {
	local i
	round='without a reason'
	for ((i = 0; i < ${#commands[@]}; i += 2)); do is_accepted "${commands[i]}" || fail 'refused in vain'; done
	for ((i = 0; i < ${#reasons[@]}; i += 2)); do cross "${reasons[i]}" "${reasons[i + 1]}"; done
}

if exhaustive; then
	round='every command with such an option has a row'
	while read -r verb; do
		expect 0 help $verb
		grep -qE '^  --(stop|cold|stuck|move) |^  --.*(shut .*down|with a shutdown)' "$tmp/out" || continue
		case $verb in
		evacuate | failback | maintenance | balance | plan | preflight) ;; # they plan moves
		'fence verify') ;;                                      # it empties a host, as maintenance does
		*) [[ " ${commands[*]} ${with_snapshot[*]}" == *" ${verb/ --/ web --} "* ]] || fail 'it has none' ;;
		esac
	done < <("$build/xendeck" help --all | sed -nE 's/^  ([a-z][a-z-]*( [a-z-]+)?)  .*/\1/p')
	cross_all
	deck 0 c snapshot web old --yes
	commands=("${with_snapshot[@]}")
else
	commands=("${commands[@]:0:6}") reasons=("${reasons[@]:0:4}")
fi
cross_all

reboots() { [ "$(count alpha "begin reboot $1")" = "$2" ] || fail "$1 was not asked to reboot $2 times"; } # VM TIMES
round='a plain reboot needs the files of the domain, not those of the definition'
touch "$tmp/alpha/root/run/own/old"
at alpha "DISK_SIZE=4M xen-create-image own lvm \"kernel = '/run/own/old'\" && xl create -q etc/own.cfg"
sed -i 's|/run/own/old|/run/own/new|' "$tmp/alpha/etc/own.cfg"
deck 0 c reboot own --yes
mv "$tmp"/alpha/root/run/own/{old,new}
deck 1 c reboot own --yes
says err 'started with /run/own/old, which is missing'
touch "$tmp/alpha/json-c"
deck 1 c reboot own --yes
says err 'started with /run/own/old, which is missing'
reboots own 1

round='a configuration that cannot be read allows no reboot'
install /dev/fd/0 "$tmp/alpha/xl.list" <<'END'
#!/bin/sh
[ "$1" = -l ] || exec xl -N list "$@"
echo '(domain)'
END
deck 1 c reboot own --yes
says err 'it is unknown whether it would start again'
reboots own 1
rm "$tmp/alpha/xl.list"

exhaustive || exit 0

round='on_reboot leaves it off'
tools_guest alpha once lvm "on_reboot = 'destroy'"
deck 0 c reboot once --yes
sed -i /on_reboot/d "$tmp/alpha/etc/once.cfg"
deck 1 c reboot once --yes
says err 'xendeck reboot once --cold'
reboots once 0
has_guests alpha 'mail once own web'

round='protect advises no shutdown that would be refused'
tools_guest alpha files /run/own
deck 0 c protect --all --dry-run
cat "$tmp/err" >>"$tmp/out"
says out 'protect files --mode stop'
add mail "vif = [ 'bridge=dmz,backend=files' ]"
deck 0 c protect --all --dry-run
cat "$tmp/err" >>"$tmp/out"
lacks out 'mode stop'
says out 'files is the driver domain of mail'
exit $bad
