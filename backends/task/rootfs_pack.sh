# shellcheck shell=sh
# DIRECTORY IMAGE TAR-FILE: unpacks a root tarball and makes an ext4 image of it.
# This is one script because fakeroot keeps the owners only while it runs. GNU tar
# refuses "..", and makes symbolic links last, so nothing is written outside the
# directory. Exits with 65 if tar fails.
umask 022
mkdir "$1" || exit 1
tar -C "$1" --force-local --numeric-owner --xattrs --xattrs-include='*' -xpf "$3" || exit 65
kb=$(du -sk "$1") || exit 1
inodes=$(du -s --inodes "$1") || exit 1
# A full list, because this machine's defaults may include orphan_file and
# metadata_csum_seed, which an older e2fsck or GRUB refuses, and because mke2fs
# before 1.47 refuses ^orphan_file.
features=none,sparse_super,large_file,filetype,resize_inode,dir_index,ext_attr
features=$features,has_journal,extent,huge_file,flex_bg,metadata_csum,64bit,dir_nlink,extra_isize
mke2fs -q -t ext4 -T default -O "$features" -N $((${inodes%%[!0-9]*} * 5 / 4 + 2048)) \
    -d "$1" "$2" $((${kb%%[!0-9]*} / 800 + 24))M || exit 1
