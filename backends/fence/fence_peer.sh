# shellcheck shell=sh
# DRBD's fence-peer handler. The kernel gives it a short PATH and no open files.
# xendeck adds 100 to its verdict, as DRBD would take some of its errors for proof.
exec </dev/null >/dev/null 2>&1
PATH=$PATH:/usr/local/bin:/usr/local/sbin
HOME=~root
export PATH HOME

for _ in 1 2 3; do
	xendeck ha-node fence-peer
	status=$?
	case $status in 101 | 103 | 104 | 106 | 107) exit $((status - 100)) ;; esac
	logger -t xendeck-fence-peer "${DRBD_RESOURCE:-}: xendeck ha-node fence-peer exited with $status"
	sleep 1
done
exit 1
