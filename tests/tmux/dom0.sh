# shellcheck shell=bash disable=SC2034,SC2154
# lib.sh, and hosts for the console to reach: tests/lib/dom0.sh's, their worlds in $work.
# shellcheck source=lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
tmp=$work
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
sshd=
trap '[ -z "$sshd" ] || unserve; cleanup' EXIT
export HOME=$work XDG_CONFIG_HOME=$work/none SSH_AUTH_SOCK=''
export LSAN_OPTIONS=suppressions=$PWD/tests/lib/libssh2.supp:print_suppressions=0
