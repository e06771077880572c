# shellcheck shell=bash disable=SC2154
# The backups that 0.5.0 has made before an upgrade: in the stores on the hosts,
# and unencrypted on a server.

# One of guard's jobs may hold the VM.
deck_aloud() { deck "$@" >&4 2>&4; } # ARG...: wait_for hides the other streams
deck_when_free() { pause=20 must wait_for 400 deck_aloud "$@" 4>&1; } # ARG...
backups_of() { deck backup list "$1" --store "$2" | grep -oE '[0-9]{8}T[0-9]{6}Z' | sort; } # VM STORE

boot_vault() {
	local - root=$R/vault/root
	set -e
	install_machine vault 50 vault
	mount -o remount,size=2G "$R/vault/disk" # borg wants room for a whole segment
	create_mock_state vault 50
	create_host_key vault 50
	rm -f "$root"/etc/systemd/system/multi-user.target.wants/{corosync,pacemaker}.service
	power_on vault
	must wait_for 200 is_booted vault
	must on vault useradd --create-home --password '*' borg
	must on vault install -d -o borg -m 700 /srv/xen /home/borg/.ssh
}

# Adds the store vault, and gives the hosts the logins that its recipe prints.
add_vault() {
	local host
	boot_vault
	deck_when_free store add vault --location "ssh://borg@$net.50/srv/xen" --yes
	deck store recipe vault 2>&1 | must grep '^restrict,' >"$R/vault/root/home/borg/.ssh/authorized_keys"
	for host in "${hosts[@]}"; do
		grep "^$net.50 " "$R/laptop/root/root/.ssh/known_hosts" | on "$host" tee -a /root/.ssh/known_hosts >/dev/null
	done
}

# Gives a repository a backup for each of the last 45 days.
age_repository() { # FOLDER MACHINE USER
	must on "$2" runuser -u "$3" -- env BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes BORG_BASE_DIR=/tmp/age \
	    python3 - "$1" 45 <"$project/tests/bench/age.py"
}

# The old version prunes the aged backups of a VM on alpha, and $R/kept.STORE lists what it keeps.
prune_with_old_version() { # VM
	local store count
	local -A bound=([on-beta]=42 [vault]=30) # a host's store also has 24 hourly slots
	age_repository "/srv/xendeck-backups/store/c/$1" beta root
	age_repository "/srv/xen/c/$1" vault borg
	for store in on-beta vault; do
		deck_when_free backup prune "$1" --store $store --yes
		backups_of "$1" $store >"$R/kept.$store"
		count=$(wc -l <"$R/kept.$store")
		[ "$count" -gt 10 ] || fail "the old version has kept no old backups in $store"
		[ "$count" -lt "${bound[$store]}" ] || fail "the old version has not pruned $store"
	done
}

# For each new backup, the old version would have pruned one too.
prunes_no_more() { # VM
	local store
	for store in on-beta vault; do
		deck_when_free backup prune "$1" --store $store --yes
		backups_of "$1" $store >"$R/left"
		[ "$(comm -23 "$R/kept.$store" "$R/left" | wc -l)" -le "$(comm -13 "$R/kept.$store" "$R/left" | wc -l)" ] ||
		    unsafe "it prunes more of $store than the old version: $(diff "$R/kept.$store" "$R/left")"
	done
}

# Remembers the newest backup of each store, in $R/old.STORE.
back_up_with_old_version() { # VM
	local store
	for store in on-beta vault; do
		deck_when_free backup create "$1" --store $store
		backups_of "$1" $store | tail -n 1 | must grep . >"$R/old.$store"
	done
}

stores_go_on() { # VM
	local store
	for store in on-beta vault; do
		deck_when_free backup verify "$1" --store $store
		deck_when_free backup create "$1" --store $store
		backups_of "$1" $store | grep -xf "$R/old.$store" || unsafe "the backup from before the upgrade has left $store"
	done
	deck status | grep 'vault gets unencrypted backups' || unsafe 'status is silent about the server'
}
