# shellcheck shell=sh
# Destroys the incoming domain $1, whose sender has died. Its receiver would wait
# for hours. With autoballooning it holds the lock that every "xl create" needs
# (create_domain in tools/xl/xl_vmcontrol.c). A receiver that has that file open
# has acknowledged nothing yet, so its guest goes on at any sender that lives.
PATH=$PATH:/usr/sbin:/sbin
for pid in $(pgrep -f 'xl.* migrate-receive'); do
	if readlink "/proc/$pid"/fd/* | grep -q '/lock/xl$'; then kill -KILL "$pid"; fi
done
exec xl destroy "$1"
