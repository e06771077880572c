# shellcheck shell=sh
# Drives fence agents. $1 is off, verify, on, status, quick, cut, test, own, or tell, which prints the
# status as a probe answer. $2 names the peer that this runs on, or is empty.
# $3 is for fence_sbd.sh: "wait", or "waited" if the host is proven off already,
# then its slots; or "pacemaker" where that judges the answer. For cut, it is the
# time, in seconds since 1970, after which no order may be sent.
# Six arguments follow per device:
# LEVEL AGENT SECONDS OPTIONS PASSWORD-FILE SECRETS-FILE.
# off, cut and quick succeed only if the power is off; the last two exit with 10 if it is on,
# and then print a second line if a device has a caveat.
# Level 0 belongs to the host that runs this. If that reports off, own exits with 11, and
# so does off, unless its target is off already.
# Secrets pass only through shell builtins and pipes.
set -f
PATH=$PATH:/usr/sbin:/sbin:/usr/local/sbin
export PYTHONWARNINGS=ignore
action=$1 peer=$2 sbd_mode=${3%% *} errors='' powered='' remark='' waited='' slot_clear='' caveat=''
# shellcheck disable=SC2034 # for fence_sbd.sh
watched=${3#"$sbd_mode"}
# shellcheck disable=SC2034
[ "$sbd_mode" != waited ] || waited=yes
[ "$action" != cut ] || cut_by=$3
shift 3
N='
'
MARK=xendeck-fence-exit:

fail() {
	errors="$errors${errors:+; }$1"
	return 1
}

# known_cause AGENT OPTIONS: explains $out, and fails if it cannot. The patterns are the
# words of fence-agents 4.12 and of Python's requests, such as:
#   ERROR: Failed: send_get_request: HTTPSConnectionPool(...): ... [SSL: CERTIFICATE_VERIFY_FAILED] ...
#   ERROR: Failed: Unable to obtain correct plug status or plug is not available
# fence_redfish ignores the HTTP status, so a refusal shows only as missing data.
known_cause() {
	kind=${1##*/} login='store a new password with xendeck fence add'
	case $kind in fence_ipmilan* | fence_idrac | fence_ilo[345] | fence_imm) kind=ipmi ;; esac
	case $kind:$out in
	fence_plug:?*) echo "${out##*"$N"}" ;; # it names the cause itself, and no secret
	*ProxyError*) echo 'the proxy in https_proxy fails; add the device to no_proxy' ;;
	*CERTIFICATE_VERIFY_FAILED*) echo 'its certificate is not trusted, as is usual from the factory; install a trusted one, or accept any with the option ssl_insecure=1' ;;
	*SSLError*) echo 'the TLS handshake fails; check the option ipport, or update its firmware' ;;
	*'Connection refused'*) echo 'Connection refused; check its address and the option ipport, and that the service is enabled' ;;
	*'No route to host'* | *'Network is unreachable'*) echo 'no route to the device; check its address and its cable' ;;
	*'name resolution'* | *'Name or service not known'*) echo 'its name does not resolve; give only a name or an IP address, without https://' ;;
	*'Timed out waiting to power'*) echo 'the device answers, but has not switched; its account may lack the right to control the power' ;;
	fence_redfish:*"KeyError: 'Members'"* | fence_redfish:*'Unable to get PowerState'*) echo "the BMC refuses the login, or needs a licence for Redfish; $login" ;;
	fence_redfish:*'Expecting value'* | fence_redfish:) echo "the BMC refuses the login, or has no Redfish; $login" ;;
	ipmi:*'Connection timed out'*) echo 'Connection timed out; check its address and power, and enable IPMI over LAN in the BMC' ;;
	ipmi:*'correct plug status'*)
		printf 'the BMC refuses the login, or its address is wrong; %s' "$login"
		case ${1##*/}:$2 in *lanplus=* | fence_ipmilanplus:* | fence_ilo*) ;; *) echo '. Most BMCs need the option lanplus=1' && return ;; esac
		case $2 in *privlvl=*) ;; *) echo '. An operator account needs the option privlvl=operator' ;; esac
		;;
	*'Unable to connect/login'*) echo "Unable to connect/login to fencing device; $login" ;;
	*) return 1 ;;
	esac
}

# Prints the agent's last line that is no usage hint, unless that holds a secret.
last_words() {
	said='' IFS=$N
	for line in $out; do
		case $line in *"Please use '-h' for usage") ;; *) said=$line ;; esac
	done
	for line in $secrets; do
		case $said in *"${line#*=}"*) said= ;; esac
	done
	printf %s "${said#* ERROR: }"
}

agent_failed() { # AGENT OPTIONS
	said='timed out'
	[ "$action" = cut ] || said="$said; check the device's address and power"
	[ "$rc" = 137 ] || said=$(known_cause "$1" "$2" || last_words)
	fail "$1: ${said:-exit status $rc}"
}

# note_slow AGENT OPTIONS SECONDS: an agent asks for the status before it sends an order,
# so from 7 s on, the order may miss a short turn of core/ha/fencewait.c. ipmitool waits
# that long for a BMC that ignores its question about ciphers.
note_slow() {
	[ "$3" -ge 7 ] || return 0
	caveat="$1 took $3 s, so in a pair the fence of a hung host can take 5 minutes"
	case ${1##*/}:$2 in
	*cipher=* | *systems_uri=*) ;;
	fence_ipmilan* | fence_idrac:* | fence_ilo[345]:* | fence_imm:*) caveat="$caveat; try the option cipher=3" ;;
	fence_redfish:*) caveat="$caveat; the option systems_uri saves two requests" ;;
	esac
}

# A user's file, without its byte order mark.
text_of() { text=$(cat "$1" 2>&-) && printf '%s\n' "${text#"$(printf '\357\273\277')"}"; }

# run_agent ACTION DEVICE: for status, succeeds only if the power is off.
run_agent() {
	source='package fence-agents, or one that it recommends'
	[ "${3##*/}" != fence_plug ] || source="it comes with xendeck's package, make install and ha enable"
	command -v "$3" >/dev/null || fail "$3 is not installed ($source)" || return
	secrets=
	[ -z "$6" ] || secrets=password=$(text_of "$6") || fail "cannot read $6" || return
	secrets=${secrets%%"$N"*}
	[ -z "$7" ] || secrets=$secrets$N$(text_of "$7") || fail "cannot read $7" || return
	secrets=$(printf %s "$secrets" | tr -d '\r')
	limit=$4
	if [ "$action:$1" = cut:off ]; then
		left=$((cut_by - $(date +%s)))
		[ $left -gt 0 ] || fail "$3: this host's turn has ended" || return
		[ $left -ge "$limit" ] || limit=$left
	fi
	began=$(date +%s)
	# shellcheck disable=SC2086 # one option per word
	out=$({
		complaint=$({ printf '%s\n' $5 "$secrets" "action=$1" | timeout -s KILL "$limit" "$3" >&3; } 2>&1)
		printf '%s%s %s' "$MARK" $? "$complaint"
	} 3>&1)
	complaint=${out##*"$MARK"} answer=${out%"$MARK"*}
	rc=${complaint%% *} complaint=${complaint#* } answer=${answer%"$N"}
	out=$answer${complaint:+$N$complaint}
	# 2 means off, but a broken interpreter exits with 2 as well. An agent that
	# works prints its answer and no error, or the standard line.
	[ "$1:$rc" != status:2 ] || [ -z "$answer" ] || [ -n "$complaint" ] || return 0
	case $1:$rc:$out in
	status:2:*'Status: OFF'* | on:0:* | off:0:* | identify:0:*) ;;
	status:2:) fail "$3: exit status 2 without an answer, such as \"Status: OFF\"" ;;
	status:0:*)
		note_slow "$3" "$5" $(($(date +%s) - began))
		case ${3##*/}:$answer in fence_plug:*'Note: '*) caveat=${answer##*Note: } ;; esac
		powered=yes
		return 1
		;;
	*) agent_failed "$3" "$5" ;;
	esac
}

# The test of a new plug prints the option that pins it, for tui/session/settings.c.
call() {
	case "$action:${3##*/}: $5 " in
	test:fence_plug:*' mac=auto '*)
		run_agent identify "$2" "$3" "$4" "$5" "$6" "$7" || return
		echo "the plug has $answer"
		set -- "$1" "$2" "$3" "$4" "$5 $answer" "$6" "$7"
		;;
	esac
	if [ "${3##*/}" = fence_sbd ] && [ "$sbd_mode" != pacemaker ]; then
		sbd_call "$@"
	else
		run_agent "$@"
	fi
}

# switch_on DEVICE: a BMC boots once a later level feeds it, so it is then tried
# until its timeout.
switch_on() {
	known=$errors deadline=$(($(date +%s) + $3))
	until call on "$@"; do
		[ "$fed_by" -gt "$1" ] && [ "$(date +%s)" -lt $deadline ] || return
		errors=$known
		sleep 1
	done
	[ "$fed_by" != 0 ] || fed_by=$1
}

# level NUMBER ACTION DEVICE...: 0 if all its devices succeed, 2 if it has none.
level() {
	number=$1 verb=$2 result=2
	shift 2
	while [ $# -gt 0 ]; do
		if [ "$1" = "$number" ]; then
			if [ "$verb" = on ]; then switch_on "$@"; else call "$verb" "$@"; fi || result=1
			[ $result = 1 ] || result=0
		fi
		shift 6
	done
	return $result
}

# cross_check LEVEL DEVICE...: any other level that reports on outweighs this
# one, as the host may have a second power supply. A fence first switches off
# such a level if it is a later one. Levels that fail are ignored.
cross_check() {
	proof=$1 known=$errors vetoed=''
	shift
	for other in 1 2 3 4 5 6 7 8 9; do
		[ $other -gt "$proof" ] || { [ "$action" = off ] && [ $other -lt "$proof" ]; } || continue
		powered=''
		level $other status "$@"
		[ -n "$powered" ] || continue
		[ "$action" = off ] && [ $other -gt "$proof" ] &&
		    level $other off "$@" && level $other status "$@" || vetoed=yes
	done
	errors=$known powered=$vetoed
	[ "$action:$powered" != off:yes ] || fail 'another device still reports power on'
}

# The host that is off is then another, and the target's device may be ours.
swapped=''
if [ "$action" = own ] || [ "$action" = off ]; then
	! level 0 status "$@" || swapped=yes
	errors='' powered=''
	case $action:$swapped in
	own:) exit 0 ;;
	own:yes) exit 11 ;;
	off:yes) action=verify ;;
	esac
fi

# After ha enable, the host records the cut, or refuses it: see cut_record.h.
# A device that has failed may still act on its order.
record_cut() { timeout 20 xendeck ha-node "$1" "$XENDECK_FENCE_TARGET" $$ "${2:-}" </dev/null; }
# shellcheck disable=SC2317 # the trap calls it
end_cut() {
	if [ "$state" = off ]; then
		record_cut cut-end off
	else
		(sleep 10 && record_cut cut-end) &
	fi
}
if [ -n "${XENDECK_FENCE_TARGET:-}" ] && [ "$action" != verify ]; then
	record_cut cut-begin 2>/dev/null
	case $? in
	0) ;;
	11) exit 11 ;;
	124 | 129 | 1[3-9]?)
		echo "nothing was cut: xendeck hung or crashed as it recorded the cut. Make sure that $XENDECK_FENCE_TARGET is off, and use --confirm-down"
		exit 11
		;;
	# An admin machine or an older xendeck keeps no such record.
	*) logger -t xendeck "cannot record the cut of $XENDECK_FENCE_TARGET" 2>/dev/null ;;
	esac
	trap 'end_cut >/dev/null 2>&1' EXIT
fi

# All levels at once, so that a dead one uses up no other's time.
if [ "$action" = cut ]; then
	errors=$(for n in 1 2 3 4 5 6 7 8 9; do
		{ level $n off "$@" || printf %s "${errors:+$errors; }"; } &
	done)
	errors=${errors%; }
fi

state=unknown
if [ "$action" = on ]; then
	# Outlets come last in the list, and a BMC needs their power.
	fed_by=0
	for n in 9 8 7 6 5 4 3 2 1; do level $n on "$@"; done
	[ -n "$errors" ] || state=on
elif [ "$action" = quick ] || [ "$action" = cut ]; then
	# A status that ends at the first "on". An outlet answers while its BMC is dead.
	for n in 9 8 7 6 5 4 3 2 1; do
		! level $n status "$@" || state=off
		[ -z "$powered" ] || { state=on && break; }
	done
else
	for n in 1 2 3 4 5 6 7 8 9; do
		[ "$action" != off ] || level $n off "$@" || continue
		level $n status "$@" && state=off && break
	done
	[ -z "$powered" ] || [ "$action" = off ] || state=on
	[ $state != off ] || cross_check "$n" "$@"
	# An outlet behind a BMC that reports off, or a clear slot, is the same
	# for a dead host and for one that runs.
	case $state in
	off) [ -z "$powered" ] || state=maybe ;;
	unknown) [ -z "$slot_clear" ] || state=maybe ;;
	esac
	# So is a small load on a plug that is switched off. It ends guard's earlier proof.
	case $action:$state:$errors in tell:unknown:*'switched off, but measures'*) state=maybe ;; esac
fi

if [ -n "$swapped" ] && [ $state != off ]; then
	echo "nothing was cut: $peer runs, but its own fence device reports off, so the devices may be swapped. Make sure that the lost host is off, and use --confirm-down"
	exit 11
fi

[ -z "$peer" ] || errors=${errors:+on $peer: $errors}
case $action:$state in
tell:on) printf 'xendeck-probe:power:yes\t-\t%s\n' "$errors" ;;
tell:maybe) printf 'xendeck-probe:power:maybe\t-\t%s\n' "$errors" ;;
tell:off) printf 'xendeck-probe:power:no\t-\t%s\n' "$errors" ;;
tell:*) printf 'xendeck-probe:power:cannot\t-\t%s\n' "$errors" ;;
on:on) printf '%s\n' "${remark:-power is on}" ;;
test:off)
	echo 'the device reports off, but the host is up; is it that of another host?'
	exit 1
	;;
*:off) printf 'power is off%s\n' "${errors:+ ($errors)}" ;;
quick:on | cut:on)
	printf 'the power is still on%s\n' "${errors:+ ($errors)}${caveat:+$N$caveat}"
	exit 10
	;;
status:on | status:maybe | test:on | test:maybe) printf 'power is on%s\n' "${errors:+ ($errors)}${caveat:+, but $caveat}" ;;
verify:maybe)
	printf 'it is not proven off; fence it too, or make sure that it is off and use --confirm-down%s\n' "${errors:+ ($errors)}"
	exit 1
	;;
*)
	printf '%s\n' "${errors:-the power is still on}"
	exit 1
	;;
esac
