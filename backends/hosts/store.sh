# shellcheck shell=sh disable=SC2154
# A backup store on a volume of this host: a part of server.sh.
store_label=xendeck-backups

is_store() { [ "$(blkid -p -s LABEL -o value "$1")" = $store_label ]; } # VOLUME

store_format() { # NEW-VOLUME
	has borg || die 'borg is missing; install borgbackup'
	mkfs.ext4 -q -F -m 0 -T largefile -L $store_label "$1" </dev/null
	is_store "$1" || die "mkfs.ext4 made no file system on $1"
}

store_fstab() { # VOLUME FOLDER
	[ ! -e "$root/etc/fstab" ] || awk -v folder="$2" '/^[ \t]*#/ || $2 != folder' "$root/etc/fstab"
	echo "$1 $2 ext4 nofail,nodev,nosuid,discard 0 2"
}

# VOLUME FOLDER CLUSTER. Beneath the mount, "store" is a plain file, so that borg cannot
# fill the system disk while the volume is missing.
store_mount() {
	folder=$root$2
	is_store "$1" || die "$1 holds no backup store; rename or delete that volume"
	if ! mountpoint -q "$folder"; then
		mkdir -p "$folder"
		echo "$1 is not mounted." >"$folder/store"
		mount -t ext4 -o nodev,nosuid,discard "$1" "$folder"
	fi
	mountpoint -q "$folder" || die "$1 is not mounted on $2"
	(umask 077 && mkdir -p "$folder/store/$3")
	sync -f "$folder"
	replace "$root/etc/fstab" store_fstab "$1" "$2"
	systemctl daemon-reload
}

# Otherwise the "borg serve" of a peer that has lost power keeps its lock for
# hours: see "SSH Configuration" in borg-serve(1).
store_keepalive() {
	mkdir -p "$root/etc/ssh/sshd_config.d"
	replace "$root/etc/ssh/sshd_config.d/xendeck-backups.conf" printf '%s\n' \
	    '# Written by xendeck protect --all.' 'ClientAliveInterval 10' 'ClientAliveCountMax 9'
	settings=$(sshd -T -f "$root/etc/ssh/sshd_config")
	if printf '%s\n' "$settings" | grep -qixE 'clientalive(interval|countmax) 0'; then
		die 'sshd ignores xendeck-backups.conf; begin its sshd_config with "Include /etc/ssh/sshd_config.d/*.conf", and set no ClientAlive option to 0'
	fi
	systemctl try-reload-or-restart ssh.service
}
