# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# Optional profile: a block of a guest's file is overwritten beneath its thin pool. A round
# keeps the good version, and a plain rewind gives the file back.
guests=decay
vm=decay disk=/dev/vgl/decay pool_data=/dev/mapper/vgl-pool_tdata
cleanup() {
	xendeck_done
	drop_records
	drop_group alpha vgl
	drop_group beta vgl
}

# Counts the file's good lines, of 1,000. A slow guest gets the command several times, so
# each answer has the number of its question.
in_guest() { # COMMAND
	local asked=$BASHPID
	console_says alpha $vm "grep -q xvda /proc/mounts || mount /dev/xvda /mnt; $1; sync; echo 3 >/proc/sys/vm/drop_caches; echo $asked lines=\$(grep -c ^precious\$ /mnt/file)=" "$asked lines=[0-9]+="
}
file_is_good() { says lines=1000= in_guest "${1:-:}"; } # [COMMAND]
file_is_bad() { says 'lines=[0-9]{1,3}=' in_guest "${1:-:}"; } # [COMMAND]

decay() {
	local offset
	offset=$(on alpha "dd if=$pool_data iflag=direct bs=1M count=32 status=none | grep -aboF -m 1 precious")
	offset=${offset%%:*}
	[ -n "$offset" ] && on alpha "dd if=/dev/urandom of=$pool_data bs=4K seek=$((offset / 4096)) count=1 iflag=fullblock oflag=direct conv=fsync status=none"
}

pool_ready beta thin &
preparing=$!
pool_ready alpha thin
wait "$preparing"
xendeck_ready
on alpha "lvcreate -qq -V 16M -T vgl/pool -n decay && mkfs.ext4 -q -b 4096 -O ^has_journal $disk"
check "a guest runs" lab guest alpha $vm --memory 88 --tick 0 --extra "disk = [ '$disk,raw,xvda,rw' ]"
check "it writes a file" file_is_good '[ -s /mnt/file ] || yes precious | head -n 1000 >/mnt/file'
check "it is backed up" ends 0 'is stored' xd backup create $vm
backup=$(xd backup list $vm | grep -oE '[0-9]{8}T[0-9]{6}Z')
check "and replicated" ends 0 sent xd replicate $vm --to beta --pool vgl/pool

check "a block of the file decays" decay
check "the guest sees that" file_is_bad
check "a round finds it, and names the bad side" ends 1 'data on alpha has gone bad.*kept as decay-differed' xd replicate $vm --to beta --verify
check "a plain rewind finds it too" ends 0 'replaces 1M which was damaged' xd rewind $vm --to "$backup" --yes
check "the guest has its file back" file_is_good
check "the guest empties the file" file_is_bad ': >/mnt/file'
check "it goes back to what the round has kept" ends 0 . xd rewind $vm --to decay-differed --yes
check "that has the good file too" file_is_good
check "the alarm has lasted" ends 6 'difference +decay' xd alarms
