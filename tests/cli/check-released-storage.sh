#!/bin/bash
# Backups, templates and the history that a released version wrote stay usable.
# Never regenerate the fixtures: a new release adds a directory.
#
# The *.out files are that release's own output. disks.tar.gz has each disk as
# its guest saw it. The VMs in the stores:
#
#	raw     two backups; the guest wrote a qcow2 header into its raw xvdb
#	qcow    a qcow2 disk called *.qcow2
#	img     a qcow2 disk called *.img, which was stored as the file's bytes
#	secret  a raw disk, in the encrypted store
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh
# shellcheck source=tests/lib/released.sh
. tests/lib/released.sh

release=tests/fixtures/released/2ed3a0c7
for part in disks plain encrypted templates; do tar -C "$tmp" -xzf "$release/$part.tar.gz"; done

shows() { # FORMAT FILE DISK; compare alone would accept another size
	qemu-img compare -q -f "$1" -F raw "$2" "$tmp/disks/$3.raw" &&
	    qemu-img info -f "$1" "$2" | grep -qF "($(stat -c %s "$tmp/disks/$3.raw") bytes)"
}

disk_of() { # VM VDEV: prints the format and the path, by xl-disk-configuration(5)
	python3 - "$tmp/alpha/etc/$1.cfg" "$2" <<'END'
import ast, re, sys
for spec in ast.literal_eval(re.findall(r"^disk\s*=\s*(\[.*?\])", open(sys.argv[1]).read(), re.M | re.S)[-1]):
    words = [word.strip() for word in spec.split(",")]
    disk = dict(word.split("=", 1) for word in words if "=" in word)
    plain = [word for word in words if "=" not in word]
    if plain and ":" in plain[0]:
        *prefixes, target = plain[0].split(":")
        plain[:1] = target, "qcow2" if "qcow2" in prefixes else "raw"
    disk.update(zip(("target", "format", "vdev"), plain))
    if disk["vdev"] == sys.argv[2]:
        print(disk.get("format") or "raw", disk["target"])
END
}

guest_sees() { # VM VDEV DISK
	local format path
	read -r format path < <(disk_of "$1" "$2")
	[[ $path == "$tmp"/* ]] && shows "$format" "$path" "$3" || fail "$2 of $1 ($format, $path) is not $3"
}

extract() { # VM OPTION...
	rm -f "$tmp/image"
	deck 0 c backup extract "$@" --to "$tmp/image"
}
image_is() { cmp "$tmp/image" "$tmp/disks/$1.raw" || fail "the image is not $1"; }

round='plain store'
configure "storage = { backup_store = \"$tmp/plain\"; };"
older=$(grep -m 1 '"raw"' "$release/plain.out" | grep -oE '[0-9]{8}T[0-9]{6}Z')
deck 0 c backup list --json
keeps_rows plain
deck 0 c backup verify
for vm in raw qcow img; do says out "$vm .*intact"; done

extract raw && image_is raw-xvda
exhaustive || exit 0

extract raw --disk xvdb && image_is raw-xvdb
extract raw --backup "$older" && image_is raw-old
extract qcow && image_is qcow-xvda
# The release extracts the qcow2 file; a raw image of it is as good.
extract img
shows raw "$tmp/image" img-xvda || shows qcow2 "$tmp/image" img-xvda || fail 'the image is not img-xvda'

deck 0 c backup restore raw --pool raw --yes
guest_sees raw xvda raw-xvda
guest_sees raw xvdb raw-xvdb
deck 0 c backup restore qcow --pool qcow --yes
guest_sees qcow xvda qcow-xvda
deck 0 c backup restore img --pool raw --yes
guest_sees img xvda img-xvda

round='into the other kind of pool'
deck 0 c backup restore raw --as raw2 --pool qcow --yes
guest_sees raw2 xvda raw-xvda
guest_sees raw2 xvdb raw-xvdb
deck 0 c backup restore qcow --as qcow2 --pool raw --yes
guest_sees qcow2 xvda qcow-xvda

round='over an existing VM'
deck 0 c backup restore raw --backup "$older" --yes
guest_sees raw xvda raw-old
guest_sees raw xvdb raw-xvdb
for vm in qcow img; do
	read -r format path < <(disk_of $vm xvda)
	[[ $path == "$tmp"/* ]] && qemu-img create -qf "$format" "$path" 1M
	deck 0 c backup restore $vm --yes
	guest_sees $vm xvda $vm-xvda
done

round='encrypted store'
rm -r "$tmp/state"
configure "storage = { backup_store = \"$tmp/encrypted\"; backup_passphrase_file = \"passphrase\"; };"
echo wrong >"$tmp/passphrase"
deck 1 c backup restore secret --pool raw --yes
says err passphrase
echo 'two words' >"$tmp/passphrase"
deck 0 c backup list --json
keeps_rows encrypted
deck 0 c backup verify
says out 'secret .*intact'
extract secret && image_is secret-xvda
deck 0 c backup restore secret --pool raw --yes
guest_sees secret xvda secret-xvda

round=template
configure "storage = { templates = \"$tmp/templates\"; };"
deck 0 c template list --json
keeps_rows templates
deck 0 c create --no-start --pool raw -t base new
guest_sees new xvda template
says alpha/etc/new.cfg '^type *= *.hvm.'

round=history
rm -r "$tmp/state"
mkdir -p "$tmp/state/xendeck"
tar -C "$tmp/state/xendeck" -xzf "$release/history.tar.gz"
for command in 'alarms history' 'checks history' availability; do
	# shellcheck disable=SC2086 # a command of two words
	deck 0 c $command --since 3650d --json
	keeps_rows "${command// /-}"
done
exit $bad
