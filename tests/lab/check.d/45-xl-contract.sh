# shellcheck shell=bash disable=SC2034,SC2154
# Real xl gives the answers that `make check` demands of the mock.
cleanup() {
	local host
	for host in alpha beta; do
		on $host 'for name in dxa dxb dxc; do xl destroy $name; done; rm -rf /root/contract' >/dev/null 2>&1
	done
}

keeps_contract() {
	on alpha 'mkdir -p /root/contract && cat >/root/contract/run' <"$lab_dir/../xl/contract.sh" || return
	# Linux acknowledges a shutdown before its init is up, and then ignores it.
	on alpha 'rm -f /var/log/xen/console/guest-dx?.log && cat >/root/contract/is_booted' <<-'END' || return
		log=/var/log/xen/console/guest-$(xl domname "$1").log
		grep -qs 'is up' "$log" && : >"$log"
	END
	on alpha "POLL=2 ON_PEER='ssh -n 10.77.0.2' IS_BOOTED='sh /root/contract/is_booted' \
	    CMDLINE='console=hvc0 quiet $(emulated_arguments pvh) tick=0' \
	    sh /root/contract/run /root/contract /dev/vgs/contract1 /dev/vgs/contract2 /boot/guest/vmlinux /boot/guest/initrd 10.77.0.2" 2>&1 |
	    sed -u 's/^/# /' >&3
}

exec 3>&1 # it takes long, and a failed check would show only its last lines

check "two volumes" on alpha 'lab-disk volume contract1 8 && lab-disk volume contract2 8'
check "xl keeps the contract" keeps_contract
