# shellcheck shell=sh
# Pacemaker's resource agent for guard's unit. Pacemaker 2.1's own support for
# systemd takes a start that is still queued on a busy host for a failure.
unit=xendeck-ha-guard

case $1 in
start | stop) systemctl "$1" $unit || exit 1 ;;
monitor)
	case $(systemctl is-active $unit) in
	inactive | failed) exit 7 ;;
	'') exit 1 ;;
	esac
	;;
meta-data)
	cat <<-END
	<?xml version="1.0"?>
	<resource-agent name="guard" version="1">
	<version>1.1</version>
	<shortdesc lang="en">xendeck guard</shortdesc>
	<parameters/>
	<actions>
	<action name="start" timeout="300s"/><action name="stop" timeout="180s"/>
	<action name="monitor" timeout="120s" interval="10s"/><action name="meta-data" timeout="5s"/>
	</actions>
	</resource-agent>
	END
	;;
*) exit 3 ;;
esac
