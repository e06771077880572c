# shellcheck shell=sh
# REVISION COMMAND...: runs the command, and then prints $0 if xendeck here is older.
wanted=$1
shift
"$@"
status=$?
revision=$(xendeck ha-node revision 2>/dev/null)
[ "${revision:-$wanted}" -ge "$wanted" ] || echo "xendeck: $0" >&2
exit $status
