# shellcheck shell=sh
# TOKEN END: joins standard input and output to two named pipes on the source
# host. END is "relay" for the relay's transport, and "admin" for the process that
# leads to the admin machine.
exec 3<&0 4>&- 9<&-
umask 077
pipes=${GATE_ROOT:-/var/lib/xendeck-migrate}/$1
mkdir -p "$pipes" || exit 1
for pipe in out back; do
	mkfifo "$pipes/$pipe" 2>/dev/null || [ -p "$pipes/$pipe" ] || exit 1
done
# Opening waits for the other end, which may never come. It precedes the fork, so
# that ending this process leaves none waiting.
case $2 in
relay) exec 5>"$pipes/out" 6<"$pipes/back" ;;
admin) exec 6<"$pipes/out" 5>"$pipes/back" ;;
esac
cat <&3 >&5 3<&- 5>&- 6<&- 2>/dev/null &
exec cat <&6 3<&- 5>&- 6<&-
