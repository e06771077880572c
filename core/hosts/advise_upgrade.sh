# shellcheck shell=sh
# REVISION COMMAND...: runs the command, and then prints $0 if xendeck here is older.
# Revision 1 answers that question with a usage error.
wanted=$1
shift
"$@"
status=$?
revision=$(xendeck ha-node revision 2>/dev/null) || [ $? != 2 ] || revision=1
[ "${revision:-$wanted}" -ge "$wanted" ] || echo "xendeck: $0" >&2
exit $status
