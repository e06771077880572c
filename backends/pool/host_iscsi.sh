# shellcheck shell=sh
# iSCSI targets by tgt, one per VM. On the server a volume is the LV xdlun.NAME,
# which the LVM driver handles. core/pools/lun.c has the same IQN and LUN order.

iqn_of() { echo "iqn.2026-12.invalid.xendeck:$1"; }

# On a Xen host. VM
iscsi_idle() {
	for lun in /dev/disk/by-path/ip-*-iscsi-"$(iqn_of "$1")"-lun-*; do
		[ ! -e "$lun" ] || ! is_attached "$lun" || die "the target of $1 is in use; shut the VM down first"
	done
}

iscsi_logout() { # VM PORTAL: prints this initiator's name
	command -v iscsiadm >/dev/null || return 0
	iscsi_idle "$1"
	sed -n 's/^InitiatorName=//p' /etc/iscsi/initiatorname.iscsi
	iscsiadm -m node -p "$2" -T "$(iqn_of "$1")" >/dev/null 2>&1 || return 0
	iscsiadm -m node -p "$2" -T "$(iqn_of "$1")" --logout >/dev/null || [ $? = 21 ] # no session
	iscsiadm -m node -p "$2" -T "$(iqn_of "$1")" -o delete
}

# On the server. VM "INITIATOR...": fails while any other initiator is logged in.
# These have logged out, but tgtd keeps the sessions that a network fault broke.
iscsi_withdraw() {
	need tgtadm tgt
	targets=$(tgtadm -m target -o show)
	tid=$(printf '%s\n' "$targets" | awk -v iqn="$(iqn_of "$1")" '$1 == "Target" && $3 == iqn { print $2 + 0 }')
	[ -n "$tid" ] || return 0
	tgtadm -m conn -o show -t "$tid" | gone=" $2 " awk '$1 == "Session:" { sid = $2 } $1 == "Connection:" { cid = $2 }
	    $1 == "Initiator:" && index(ENVIRON["gone"], " " $2 " ") { print sid, cid }' |
	    while read -r sid cid; do tgtadm -m conn -o delete -t "$tid" --sid "$sid" --cid "$cid"; done
	tgtadm -m target -o delete -t "$tid"
}

# VM VG "INITIATOR...": prints the target of the LVs that exist now. Direct I/O keeps
# writes out of the server's cache, which neither a snapshot nor a mirror sees.
iscsi_describe() {
	vm=$1 vg=$2 lun=0 stores=
	set -f
	# shellcheck disable=SC2086 # one initiator per word
	set -- $3
	for disk in root swap seed $(echo abcdefghijklmnopqrstuvwxyz | sed 's/./xvd& /g'); do
		lun=$((lun + 1)) lv=/dev/$vg/xdlun.$vm-$disk
		[ ! -e "$lv" ] || stores=$stores$(printf '\n <backing-store %s>\n  lun %s\n  scsi_id %.16s\n  bsoflags direct\n </backing-store>' \
		    "$lv" $lun "$(lvm_field lv_uuid "$lv" | md5sum)")
	done
	[ -z "$stores" ] || printf '<target %s>%s\n%s\n</target>\n' "$(iqn_of "$vm")" "$stores" "$(printf ' initiator-address %s\n' "$@")"
}

iscsi_store() { # VM TEXT active|standby
	file=/etc/tgt/conf.d/xendeck-$1.conf
	[ -n "$2" ] || { rm -f "$file" && return; }
	printf '%s\n' "$2" >"$file"
	sync "$file"
	[ "$3" != active ] || tgt-admin --update "$(iqn_of "$1")" -c "$file" # -e would delete all other idle targets
}

# PORTAL/VG. The server that has the portal's address is the active one.
iscsi_list() {
	ip -o address | grep -qF " ${1%/*}/" && lvm_list_as iscsi "$1" "${1#*/}" || return 0
	lvs --noheadings --nosuffix --units k -o lv_name,lv_size "${1#*/}" |
	    awk -v portal="${1%/*}" 'sub(/^xdlun\./, "", $1) { printf "volume\t/dev/iscsi/%s/%s\t%.0f\t\t\n", portal, $1, $2 }'
}
