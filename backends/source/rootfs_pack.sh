# shellcheck shell=sh
# DIRECTORY IMAGE: unpacks the root tarball on its input and makes an ext4 image of it.
# This is one script because fakeroot keeps the owners only while it runs. GNU tar
# refuses "..", and makes symbolic links last, so nothing is written outside the
# directory. Exits with 65 if tar fails.
umask 022
mkdir "$1" || exit 1
tar -C "$1" --numeric-owner --xattrs --xattrs-include='*' -xpf - || exit 65
# The input ends only when its sender has verified it.
cat >/dev/null
kb=$(du -sk "$1") || exit 1
inodes=$(du -s --inodes "$1") || exit 1
# A full list, because this machine's defaults may include orphan_file and
# metadata_csum_seed, which an older e2fsck or GRUB refuses, and because mke2fs
# before 1.47 refuses ^orphan_file.
features=none,sparse_super,large_file,filetype,resize_inode,dir_index,ext_attr
features=$features,has_journal,extent,huge_file,flex_bg,dir_nlink,extra_isize
# e2fsprogs 1.42 refuses these two, so the guest's own mke2fs must use them.
conf=$1/etc/mke2fs.conf
for feature in metadata_csum 64bit; do
	if [ -L "$1/etc" ] || [ -L "$conf" ] || [ ! -f "$conf" ] ||
	    grep -qE "^[^#]*[=, ]$feature(,|\$)" "$conf"; then
		features=$features,$feature
	fi
done
mke2fs -q -t ext4 -T default -O "$features" -N $((${inodes%%[!0-9]*} * 5 / 4 + 2048)) \
    -d "$1" "$2" $((${kb%%[!0-9]*} / 800 + 24))M || exit 1
