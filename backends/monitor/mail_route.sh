# shellcheck shell=sh
# Fails if mail to RECIPIENTS certainly cannot leave this machine. sendmail would
# accept it all the same, and Debian sets Exim up like that.
PATH=$PATH:/usr/sbin
refuse() {
	echo "$1; name a mail server with --smtp" >&2
	exit 1
}

program=$(command -v sendmail) || refuse 'sendmail is not installed'
case $(readlink -f "$program") in
*/exim*)
	set -f
	IFS=,
	# shellcheck disable=SC2086 # a list
	answer=$(sendmail -bt -- $1 2>&1)
	[ $? != 2 ] || refuse "Exim reports: $(printf '%s\n' "$answer" | grep -m 1 -e undeliverable -e error)"
	;;
*)
	case $(postconf -h default_transport 2>/dev/null) in
	error*) refuse 'Postfix delivers only local mail' ;;
	esac
	;;
esac
