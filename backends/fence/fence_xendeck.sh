# shellcheck shell=sh
# Pacemaker's fence agent for all hosts. xendeck has the devices and passwords.
PATH=$PATH:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
action='' plug='' token='' first='' gateway=''
while IFS='=' read -r key value || [ -n "$key" ]; do
	case $key in
	action) action=$value ;;
	plug) plug=$value ;;
	gateway) gateway=$value ;;
	token) token=$value ;;
	first) first=$value ;;
	esac
done

case $action in
off | reboot) exec xendeck ha-node agent "$plug" "$token" "$first" "$gateway" ;;
monitor) exec xendeck ha-node revision >/dev/null ;;
metadata)
	cat <<-END
	<?xml version="1.0"?>
	<resource-agent name="fence_xendeck" shortdesc="Fence devices of xendeck">
	<longdesc>Powers a host off with the fence devices in xendeck's settings.</longdesc>
	<parameters>
	<parameter name="plug"><content type="string"/><shortdesc lang="en">The host</shortdesc></parameter>
	<parameter name="gateway"><content type="string"/><shortdesc lang="en">A host that cannot ping this address loses a split</shortdesc></parameter>
	<parameter name="token"><content type="string"/><shortdesc lang="en">The least wait before a cut</shortdesc></parameter>
	<parameter name="first"><content type="string"/><shortdesc lang="en">The host with the head start</shortdesc></parameter>
	</parameters>
	<actions><action name="off"/><action name="monitor"/><action name="metadata"/></actions>
	</resource-agent>
	END
	;;
*) exit 1 ;;
esac
