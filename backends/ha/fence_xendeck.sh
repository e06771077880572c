# shellcheck shell=sh
# Pacemaker's fence agent for all hosts. xendeck has the devices and passwords.
PATH=$PATH:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
action='' plug='' gateway='' penalty=0
while IFS='=' read -r key value || [ -n "$key" ]; do
	case $key in
	action) action=$value ;;
	plug) plug=$value ;;
	gateway) gateway=$value ;;
	penalty) penalty=$value ;;
	esac
done

case $action in
off | reboot)
	# Of two hosts that fence each other, one without its network must lose.
	[ -z "$gateway" ] || ping -c 1 -w 5 "$gateway" >/dev/null 2>&1 || sleep "$penalty"
	# The network may have come back during the delays.
	if ! members=$(timeout 60 crm_node -p) || [ -z "$members" ]; then
		echo "Corosync's members are unknown, so $plug keeps its power" >&2
		exit 1
	fi
	case " $members " in
	*" $plug "*) echo "Corosync reaches $plug, so it keeps its power" >&2 && exit 1 ;;
	esac
	exec xendeck ha-node fence "$plug"
	;;
monitor) command -v xendeck >/dev/null ;;
metadata)
	cat <<-END
	<?xml version="1.0"?>
	<resource-agent name="fence_xendeck" shortdesc="Fence devices of xendeck">
	<longdesc>Powers a host off with the fence devices in xendeck's settings.</longdesc>
	<parameters>
	<parameter name="plug"><content type="string"/><shortdesc lang="en">The host</shortdesc></parameter>
	<parameter name="gateway"><content type="string"/><shortdesc lang="en">An address to ping first</shortdesc></parameter>
	<parameter name="penalty"><content type="second"/><shortdesc lang="en">The delay without a reply</shortdesc></parameter>
	</parameters>
	<actions><action name="off"/><action name="monitor"/><action name="metadata"/></actions>
	</resource-agent>
	END
	;;
*) exit 1 ;;
esac
