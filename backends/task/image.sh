# shellcheck shell=bash disable=SC2154
# Turns any source into a sparse raw image on this machine, and keeps templates.

# Reads a root tarball. GNU tar refuses "..", and makes symbolic links last, so
# nothing is written outside the directory.
image_from_tar() { # IMAGE TAR-FILE
	local as_root=()
	need mke2fs e2fsprogs
	[ "$EUID" = 0 ] || { need fakeroot fakeroot && as_root=(fakeroot); }
	mkdir -m 755 "$work/root"
	# shellcheck disable=SC2016 # for the inner shell
	"${as_root[@]}" bash -ec 'umask 022
	    tar -C "$0" --force-local --numeric-owner --xattrs --xattrs-include="*" -xpf "$2" ||
	        { echo "cannot unpack $2: it is damaged, or has a path that leaves its root" >&2; exit 1; }
	    kb=$(du -sk "$0" | cut -f 1) inodes=$(du -s --inodes "$0" | cut -f 1)
	    mke2fs -q -t ext4 -T default -N $((inodes * 5 / 4 + 2048)) -d "$0" "$1" $((kb / 800 + 24))M' \
	    "$work/root" "$1" "$2" >/dev/null
	remove_work "$work/root"
}

image_from_file() { # IMAGE FILE
	local info format
	info=$(qemu-img info --output=json "$2")
	format=$(sed -n 's/^    "format": "\([a-z0-9]*\)".*/\1/p' <<<"$info")
	if grep -qE '"(backing-filename|data-file)":' <<<"$info" ||
	    [ "$(grep -o '"filename": ".*"' <<<"$info" | sort -u | wc -l)" != 1 ]; then
		die "$2 refers to a backing file or another file; flatten it with qemu-img convert if you trust it"
	fi
	qemu-img convert -q -f "$format" -O raw "$2" "$1"
}

make_image() { # IMAGE SOURCE
	need qemu-img qemu-utils
	case $2 in
	debootstrap:*)
		need mmdebstrap mmdebstrap
		(umask 022 && mmdebstrap --quiet --variant=apt --include=linux-image-cloud-amd64,systemd-sysv,udev,dbus \
		    --include=cloud-init,ifupdown,isc-dhcp-client,openssh-server,sudo,e2fsprogs -- "${2#*:}" -) | image_from_tar "$1" -
		;;
	ssh://*) # tar exits with 1 when a file changed while it was read
		ssh -n -o BatchMode=yes -- "$2" 'findmnt -lno TARGET -t ext2,ext3,ext4,xfs,btrfs |
		    tar -c --one-file-system --numeric-owner --xattrs --sparse -T - 2>/dev/null; [ $? -le 1 ]' | image_from_tar "$1" -
		;;
	volume:*)
		on "${arg[host]}" idle "${2#*:}"
		on "${arg[host]}" read_raw "${2#*:}" | write_sparse "$1"
		;;
	*)
		[[ -r $2 && ! -d $2 ]] || die "cannot read $2"
		case $2 in
		*.tar | *.tar.* | *.tgz | *.txz) image_from_tar "$1" "$2" ;;
		*) image_from_file "$1" "$(realpath -- "$2")" ;;
		esac
		;;
	esac
}

# Sends only the parts that hold data, in the format of write_raw.
send_image() { # IMAGE HOST PATH
	local offset length
	need qemu-img qemu-utils
	qemu-img map -f raw --output=json "$1" | awk -F '[:,]' '/"data": true/ {
	        if (end && $2 > end + 1048576) { printf "%.0f %.0f\n", start, end - start; end = 0 }
	        if (!end) start = $2
	        end = $2 + $4 }
	    END { if (end) printf "%.0f %.0f\n", start, end - start }' >"$work/extents"
	{
		while read -r offset length; do
			echo "$offset $length"
			dd if="$1" bs=1M skip="$offset" count="$length" iflag=skip_bytes,count_bytes status=none
		done <"$work/extents"
		echo end
	} | meter "$(awk '{ n += $2 } END { printf "%.0f", n }' "$work/extents")" | on "$2" write_raw "$3"
}

task_template_add() {
	local new=${arg[templates]}/.${work##*/}
	undo rm -rf "$new"
	mkdir -p "$new"
	make_image "$new/disk.raw" "${arg[source]}"
	if is_file_system "$new/disk.raw" && [[ ${arg[setup]} != none ]]; then
		open_root "$new/disk.raw"
		fix_boot
	fi
	printf '1\t%s\t%s\n' "${arg[setup]}" "${arg[type]}" >"$new/info"
	sync "$new"/*
	mv -T "$new" "${arg[templates]}/${arg[name]}"
	echo "template ${arg[name]} is added"
}

task_template_delete() {
	rm -r "${arg[templates]:?}/${arg[name]:?}"
	echo "template ${arg[name]} is deleted"
}

list_templates() {
	local info version rest
	for info in "${arg[templates]}"/*/info; do
		fields "$(<"$info")" version rest
		info=${info%/*}
		[ "$version" != 1 ] ||
		    printf '\ttemplate\t%s\t%s\t%s\n' "${info##*/}" $((($(stat -c %s "$info/disk.raw") + 1023) / 1024)) "$rest"
	done
}
