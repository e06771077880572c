# shellcheck shell=bash disable=SC2154
# Pools that span hosts: DRBD on a pair, and iSCSI with its server. ${layers[DIRECTORY]}
# describes each; core/storage/pool.c writes it.

# HOST OPERATION /dev/iscsi/PORTAL/NAME...: runs on the server, on its LVs.
on_server() {
	local vg server name=${3##*/} words=("${@:2}")
	fields "${layers[${3%/*}]:?no storage server offers ${3%/*}}" vg server _
	if [ "$2" = idle ]; then
		on "$1" iscsi_idle "${name%-*}"
	else
		on "$server" "${words[@]/#"${3%/*}/"//dev/$vg/xdlun.}"
	fi
}

# tgt cannot change a LUN in use, so the VM's target goes away meanwhile. Volumes
# with ".." in their names are not exported.
change_iscsi() { # HOST OPERATION PATH [ARGUMENT...]
	local vg server initiators standbys path vm host text gone='' vms=() portal=${3%/*} status=0
	fields "${layers[${3%/*}]}" vg server initiators standbys
	case $2 in
	snapshot | cow) ;;
	*) for path in "${@:3:2}"; do [[ $path != /* || $path == *..* ]] || { vm=${path##*/} && vms+=("${vm%-*}"); }; done ;;
	esac
	for vm in "${vms[@]}"; do
		for host in "$1" ${peers[$portal]:-}; do gone+=" $(on "$host" iscsi_logout "$vm" "${portal##*/}")" || status=$?; done
		[ $status != 0 ] || on "$server" iscsi_withdraw "$vm" "$gone" || status=$?
	done
	[ $status != 0 ] || on "$@" || status=$?
	for vm in "${vms[@]}"; do
		# shellcheck disable=SC2086
		text=$(on "$server" iscsi_describe "$vm" "$vg" $initiators) && on "$server" iscsi_store "$vm" "$text" active || return
		for host in $standbys; do on "$host" iscsi_store "$vm" "$text" standby || return; done
	done
	return $status
}

change_drbd() { # HOST OPERATION PATH [ARGUMENT...]
	local vg one two at_one at_two a b result=$3
	fields "${layers[${3%/*}]}" vg one at_one two at_two
	case $2 in
	cow) return 3 ;;
	create)
		a=$(on "$one" drbd_node "$at_one") && b=$(on "$two" drbd_node "$at_two") || return
		[[ "$a $b " =~ ^([[:alnum:]._-]+\ [0-9.]+\ [0-9]+\ ){2}$ ]] || die 'a host reports no plain node name and address'
		# shellcheck disable=SC2086
		set -- "${@:1:4}" "$vg" $((${a##* } > ${b##* } ? ${a##* } : ${b##* })) ${a% *} ${b% *}
		;;
	rename | unrename | remove)
		on "$one" idle "$3" && on "$two" idle "$3" || return
		result=${4:-$3}
		;;
	grow) ;;
	*) die "DRBD volumes do not support $2" ;;
	esac
	on "$one" "${@:2}" && on "$two" "${@:2}" || return
	case $2 in create | rename | grow) on "$1" drbd_finish "$result" "$2" ;; esac
}

# PATH SNAPSHOT...: as snapshot_all, for disks that another machine snapshots.
snapshot_remote() {
	local several=${3:+yes}
	[ -z "$several" ] || { undo on "${arg[host]}" unpause "${arg[domid]}" && on "${arg[host]}" pause "${arg[domid]}"; }
	while [ $# -gt 0 ]; do
		on "${arg[host]}" snapshot "$1" "$2" "${arg[percent]}"
		shift 2
	done
	[ -n "$several" ] || return 0
	on "${arg[host]}" unpause "${arg[domid]}"
	rm "$work/undo.$((undos--))"
}
