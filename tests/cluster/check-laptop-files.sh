#!/bin/bash
# After ha enable, a file name means a file on the laptop, also through sudo and
# over two hops. A VM must never get a host's key in place of the admin's.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

says() { # REGEX ARG...
	deck "${@:2}" 2>&1 | tee "$R/said"
	grep -qE -- "$1" "$R/said" || fail "the output lacks: $1"
}
has_leftovers() { on "$guard" sh -c 'ls -d /var/lib/xendeck/sources/??????'; }

login='admin'
boot alpha beta
for host in "${hosts[@]}"; do
	must on "$host" useradd --create-home --password '*' admin
	must on "$host" mv /root/.ssh /home/admin
	must on "$host" chown -R admin /home/admin
	must on "$host" tee /etc/sudoers.d/admin <<<'admin ALL=(ALL) NOPASSWD: ALL'
done
vm web alpha thin
enable_ha
on "$peer" su - admin -c 'xendeck list || :' 2>&1 | grep 'run sudo /.*/xendeck' || fail 'no hint at sudo'
must on laptop sh -e <<-END
	mkdir -p t/etc t/sbin
	cp -L /etc/os-release /etc/fstab /etc/passwd t/etc
	touch t/sbin/init
	mke2fs -q -t ext4 -d t disk.img 4M
	genisoimage -quiet -o cd.iso t
	ssh-keygen -yf .ssh/id_ed25519 >.ssh/id_ed25519.pub
END

say 'inputs'
deck import disk.img one --no-start --yes || fail 'import fails'
deck template add base disk.img --setup none --yes || fail 'template add fails'
deck iso add cd.iso --dry-run || fail 'a dry run fails'
deck iso add cd.iso --yes || fail 'iso add fails'
on laptop cat disk.img | on "$guard" dd of=/home/admin/there.img status=none
says "using there.img on $guard" import there.img two --setup cloud-init --ssh-key /root/.ssh/id_ed25519.pub --no-start --yes
grep -qaF "$(on laptop cut -d ' ' -f 2 .ssh/id_ed25519.pub)" "$R"/*/vg0/two-seed || fail "the VM lacks the admin's key"
! grep -ao "ssh-ed25519 .* root@$guard" "$R"/*/vg0/two-seed || fail "the VM got the key of $guard"

say 'results'
must on "$guard" mount -t tmpfs none /srv
must on "$guard" mkdir /srv/store
must deck store add attic --location /srv/store --yes
must deck backup create web --store attic --yes
deck backup extract web --store attic --to web.img
on laptop cat web.img | cmp - "$R/alpha/vg0/web" || fail 'the image differs'

say 'a disk that is nearly full'
free=$(on "$guard" df --output=avail -m /var/lib/xendeck | tail -n 1)
must on "$guard" fallocate -l $((free - 100))M /filler
says "would fill the system disk of $guard" backup extract web --store attic --to full.img --here
must on "$guard" rm /filler

say "the laptop reaches only $peer"
must on "$guard" mv /home/admin/.ssh /home/admin/closed
deck iso add cd.iso --name far.iso --yes || fail 'no input over two hops'
deck backup settings --store attic --to old.conf --here
on laptop test -s old.conf || fail 'no result over two hops'

say 'Ctrl-C during a copy'
on laptop bash -c 'exec env --default-signal xendeck apply <(while echo more; do sleep 1; done)' &
must wait_for 60 on "$guard" sh -c 'grep -r more /var/lib/xendeck/sources/??????'
must on laptop sh -c 'kill -INT "$(pidof -s xendeck)"'
wait_for 30 not has_leftovers || fail 'files are left on the host'
finish
