# shellcheck shell=sh
# One change to Pacemaker. It is made on a copy of the CIB and simulated, and
# reaches the cluster as one patch unless it would interrupt another VM.
#   start|migrate|move RESOURCE NODE    stop|clear|manage|unmanage RESOURCE
#   standby|online|fence NODE           diff|apply|install, with input
#   cleanup [RESOURCE]
set -eu
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C
op=$1 subject=${2:-} node=${3:-}

die() {
	printf '%s\n' "$1" >&2
	exit 1
}
on_copy() { CIB_file=$work/new "$@" >"$work/said" 2>&1 || die "$1: $(cat "$work/said")"; }
meta() { on_copy crm_resource --resource="$subject" --meta -p "$1" -v "$2"; }

# FILE [OPTION...]: one line per action, such as "Migrate web ( a -> b )".
simulate() {
	crm_simulate -R -x "$@" >"$work/said" && grep -q '^Transition Summary' "$work/said" || die 'crm_simulate failed, or its output is unknown'
	sed -n '/^Transition Summary/,$s/^ *\* *//p' "$work/said" | tr -s ' \t' ' '
}

begin() {
	cibadmin -Q >"$work/old"
	head -n 1 "$work/old" | grep -qE 'have-quorum="(1|true)"' || die 'Pacemaker has no quorum'
	cp "$work/old" "$work/new"
	simulate "$work/old" >"$work/pending"
}

# Sets $actions to what the copy adds to Pacemaker's work.
preview() {
	simulate "$work/new" "$@" >"$work/planned"
	actions=$(grep -vxFf "$work/pending" "$work/planned" || true)
}

summary() { printf '%s\n' "${actions:-no action}" | paste -sd ';' | sed 's/;/& /g'; }

check_harmless() {
	sed -nE '/<primitive .*type="(Xen|xenvm)"/s/.* id="([^"]*)".*/\1/p' "$work/new" >"$work/vms"
	harm=$(printf '%s\n' "$actions" | awk -v own="$subject" 'FILENAME != "-" { vm[$1]; next }
	    $1 == "Fence" || (($2 in vm) && $2 != own && $1 != "Start" && $1 != "Migrate") { printf "%s; ", $0 }' "$work/vms" -)
	[ -z "$harm" ] || die "Pacemaker would also do: ${harm}nothing was changed"
}

# Waits up to 55 minutes for Pacemaker to finish its work. Version 3.0.0 also waits for a
# recurring monitor that has failed and stays pending (193), so after each timeout
# (124) the CIB itself is asked. The key of an operation that does not recur ends in _0.
settle() {
	for _ in $(seq 55); do
		status=0
		crm_resource --wait --timeout=60s >"$work/waited" 2>&1 || status=$?
		[ "$status" != 0 ] || return 0
		[ "$status" = 124 ] || die "crm_resource --wait: $(cat "$work/waited")"
		cibadmin -Q >"$work/now"
		simulate "$work/now" >"$work/left"
		sed -n '/ rc-code="193"/s/.* operation_key="\([^"]*_0\)".*/\1/p' "$work/now" >>"$work/left"
		[ -s "$work/left" ] || return 0
	done
	die "Pacemaker is still busy with: $(paste -sd ';' "$work/left")"
}

# crm_diff exits with 1 if the files differ.
push() {
	crm_diff --no-version -o "$work/old" -n "$work/new" >"$work/patch" || [ $? = 1 ]
	! grep -q '<change ' "$work/patch" || cibadmin --patch -x "$work/patch"
	settle
}

check_arrives() {
	case $op in start) verb=Start ;; migrate) verb=Migrate ;; *) verb='(Start|Move|Migrate)' ;; esac
	[ "$op" = move ] || grep -F " $subject (" "$work/planned" | grep -qE "^$verb .* $node \)" ||
	    die "Pacemaker would not $op $subject there; check its constraints, capacity and allow-migrate. It plans: $(summary)"
	grep -qE "^$verb .* $node \)" "$work/planned" || die "Pacemaker would move nothing to $node"
}

# Removes the move's constraint, unless the resource would then move back.
unpin() {
	arrived=yes
	crm_resource --resource="$subject" --locate -Q 2>&1 | grep -qxF "$node" || arrived=
	begin
	on_copy crm_resource --resource="$subject" --clear --node="$node"
	preview
	if [ -n "$arrived" ] && [ -n "$actions" ]; then
		echo "$subject stays pinned to $node, as it has too little resource-stickiness"
	else
		push
	fi
	[ -n "$arrived" ] || die "$subject is not on $node; see xendeck pacemaker status"
}

# XPATH [COPY]. Status 105: nothing matches.
remove() {
	CIB_file=$work/${2:-new} cibadmin --delete-all --force --xpath "$1" >"$work/said" 2>&1 || [ $? = 105 ] || die "cibadmin: $(cat "$work/said")"
}

# cibadmin --modify deletes nothing. A parameter that was added by hand stays: only
# ours have the id DEVICE.NAME. A device that gets another agent starts afresh.
remove_obsolete() {
	remove '//constraints/*[starts-with(@id,"xd-")]|//fencing-level[starts-with(@id,"xd-")]'
	device='//primitive[starts-with(@id,"xd-.fence")]'
	wanted=$(sed -n 's/.*<primitive id="\(xd-\.fence[^"]*\)".* type="\([^"]*\)".*/ \1=\2 /p' "$work/ours" | tr -d '\n')
	remove "${device}[not(contains(\"$wanted\",concat(' ',@id,'=',@type,' ')))]"
	wanted=$(sed -n 's/.*<nvpair id="\(xd-\.fence[^"]*\)".*/ \1 /p' "$work/ours" | tr -d '\n')
	ours="starts-with(@id,concat(../../@id,'.')) and not(starts-with(@id,../@id))"
	remove "$device/instance_attributes/nvpair[$ours and not(contains(\"$wanted\",concat(' ',@id,' ')))]"
	sed -n 's/^remove //p' "$work/input" | while read -r id; do
		vm="//primitive[@id='$id' and @type='xenvm']"
		remove "//rsc_location[@rsc=$vm/@id]|$vm"
	done
}

# The input is a "remove ID" for each VM that is gone, then the XML.
merge() {
	cat >"$work/input"
	sed '/^remove /d' "$work/input" >"$work/ours"
	remove_obsolete
	on_copy cibadmin --modify --allow-create -o configuration -x "$work/ours"
	! grep -E 'name="(stonith|fencing)-enabled"' "$work/new" | grep -qiE 'value="(false|no?|off|0)"' ||
	    die 'fencing is disabled in Pacemaker, which could then start a VM twice; set stonith-enabled'
	# crm_verify fails on a resource that was just removed and has yet to stop.
	cp "$work/new" "$work/settled"
	remove '//lrm_resource[starts-with(@id,"xd-") and not(@id=//primitive/@id)]' settled
	on_copy crm_verify -V -x "$work/settled"
	# Pacemaker's probes will find these VMs running. An injected result lacks the
	# parameters, which the simulation takes for a reason to restart.
	sed -n 's/.*<primitive id="\([^"]*\)".* description="adopted on \([^"]*\)".*/\1 \2/p' "$work/ours" >"$work/adopted"
	sed 's/\(.*\) \(.*\)/Restart \1 ( \2 ) due to resource definition change/' "$work/adopted" >>"$work/pending"
	# shellcheck disable=SC2046
	preview $(sed 's/\(.*\) \(.*\)/--op-inject=\1_monitor_0@\2=0/' "$work/adopted")
}

show_diff() {
	for side in old new; do sed -n '/<configuration/,/<\/configuration/p' "$work/$side" >"$work/$side.xml"; done
	! diff -U 0 --label Pacemaker --label xendeck "$work/old.xml" "$work/new.xml" || echo 'Pacemaker is up to date.'
	[ -z "$actions" ] || printf 'Pacemaker would then do:\n%s\n' "$actions"
}

# PATH MODE: replaces it by standard input, in one step.
put_file() {
	cat >"$work/file"
	install -D -m "$2" "$work/file" "$1.$$"
	mv "$1.$$" "$1"
}

# Pacemaker must start after Xen and the disks, and stop before them. Upstream's
# units and Debian's have different names; systemd ignores those that are absent.
order_units() {
	[ -d "${HEALTH_ROOT:-}/run/systemd/system" ] || return 0
	put_file "${HEALTH_ROOT:-}/etc/systemd/system/pacemaker.service.d/xendeck.conf" 644 <<-END
	[Unit]
	After=xen.service xencommons.service xenstored.service xenconsoled.service xen-init-dom0.service xendomains.service
	After=drbd.service iscsid.service open-iscsi.service multipathd.service openvswitch-switch.service remote-fs.target
	END
	systemctl daemon-reload
}

command -v crm_simulate >/dev/null || die 'crm_simulate is missing; install the package pacemaker-cli-utils'
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ "$op" = install ]; then
	put_file "${OCF_ROOT:-/usr/lib/ocf}/resource.d/xendeck/xenvm" 755
	order_units
	exit
fi
begin
case $op in
start) meta target-role Started ;;
stop) meta target-role Stopped ;;
manage) meta is-managed true ;;
unmanage) meta is-managed false ;;
migrate | move) ;;
clear) on_copy crm_resource --resource="$subject" --clear ;;
standby) on_copy crm_attribute -t nodes --node="$subject" -n standby -v on ;;
online) on_copy crm_attribute -t nodes --node="$subject" -n standby -v off ;;
diff | apply) merge ;;
cleanup)
	crm_resource --cleanup ${subject:+"--resource=$subject"}
	settle
	exit
	;;
fence)
	stonith_admin --fence="$subject"
	exit
	;;
*) die "unknown operation $op" ;;
esac
[ -z "$node" ] || on_copy crm_resource --resource="$subject" --move --node="$node"
case $op in diff) show_diff ;; apply) ;; *) preview ;; esac
check_harmless
[ "$op" != diff ] || exit 0
[ -z "$node" ] || check_arrives
killed=${HEALTH_ROOT:-}/run/xendeck-killed.$subject # see xenvm.sh
[ "$op" != stop ] || rm -f "$killed"
push
echo "Pacemaker: $(summary)"
[ "$op" != stop ] || [ ! -e "$killed" ] || echo xendeck-killed
[ -z "$node" ] || unpin
