# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: a template that is kept in a thin pool, and the clone of a running VM.
guests='thin-first thin-next thin-live'
cleanup() {
	xendeck_done
	drop_group beta vgt
}

xendeck_ready
storage_ready
local_group beta vgt
on beta 'lvcreate -qq -T -L 400M vgt/pool'
xd template add base "$tmp/tiny.tar" --setup debian >/dev/null
where=(-r 160M --pool vgt/pool --on beta)
check "a template is kept in the pool" ends 0 . xd create -t base "${where[@]}" --no-start thin-first
check "for the next VM" ends 0 'runs on beta' xd create -t base -i 10.77.0.137/24 -f 160M "${where[@]}" thin-next
check "which is its clone" says 'xdtpl.*base' on beta lvs --noheadings -o origin vgt/thin-next-root
check "and answers" answers 10.77.0.137 400
check "with its own name" console_says beta thin-next 'cat /mnt/etc/hostname' '^thin-next'
check "it is cloned while it runs" xd clone thin-next thin-live -i 10.77.0.136/24 --no-start --yes
check "the clone starts" ends 0 'runs on beta' xd start thin-live --yes
check "and that clone answers" answers 10.77.0.136 400
check "with a new name" console_says beta thin-live 'cat /mnt/etc/hostname' '^thin-live'
check "the template is deleted" ends 0 . xd template delete base --yes
check "with its copy in the pool" not says 'xdtpl|xdtmp' on beta lvs vgt
check "and its clones keep their data" on beta 'e2fsck -fn /dev/vgt/thin-first-root'
