# shellcheck shell=sh
# Succeeds if no network card that leads to ADDRESS has a link. A bridge itself
# keeps its carrier for as long as a guest runs.
PATH=$PATH:/usr/sbin:/sbin

carriers() ( # FOLDER of a device
	own=$1/carrier
	for lower in "$1"/lower_*; do
		[ -e "$lower" ] || continue
		own=
		case ${lower##*/lower_} in
		vif* | tap*) ;;
		*) carriers "$lower" ;;
		esac
	done
	[ -z "$own" ] || cat "$own"
)

device=$(ip -o route get "$1" | sed -n 's/.* dev \([^ ]*\).*/\1/p')
[ -n "$device" ] || exit 1
cd "${UPDATE_ROOT:-}/sys/class/net" || exit 1
# The cards of Open vSwitch belong to its datapath, and not to their bridge.
set -- "$device"/lower_*
if [ ! -e "$1" ] && [ ! -e "$device/device" ] && [ -d ovs-system ]; then device=ovs-system; fi
[ "$(carriers "./$device" | sort -u)" = 0 ]
