# shellcheck shell=bash disable=SC2154
# Installs machines. A root file system is an overlay of the read-only image, a
# layer that all machines share, and a small disk in memory. These functions
# expect "set -e".

layer=$R/layer

# They would act on the real kernel, or cost time for nothing.
masked_units=(
	systemd-{sysctl,binfmt,modules-load,pstore,remount-fs}.service
	{e2scrub_reap,ipmievd,logd}.service
	{timers,getty}.target
	sys-kernel-{debug,tracing,config}.mount
	{sys-fs-fuse-connections,dev-hugepages}.mount
	proc-sys-fs-binfmt_misc.automount
)

add_mock() { # FIXTURE TOOL...
	local tool
	install "$project/tests/fixtures/$1" "$layer/opt/mock"
	for tool in "${@:2}"; do
		ln -s "${1##*/}" "$layer/opt/mock/$tool"
		ln -s /opt/mock/run "$layer/usr/local/bin/$tool"
	done
}

configure_systemd() {
	local unit units=$layer/etc/systemd/system
	for unit in "${masked_units[@]}"; do
		ln -s /dev/null "$units/$unit"
	done
	mkdir "$units/multi-user.target.wants"
	ln -s ../xendomains.service "$units/multi-user.target.wants"
	# Without lingering, each login would start a user manager.
	install -D -m 644 /dev/null "$layer/var/lib/systemd/linger/root"
}

# Its soname differs between releases, and a program that was built on Debian 12
# must run on 13.
add_libconfig() {
	local library target
	library=$(ldd "$RIG_PROGRAM" | awk '$1 ~ /^libconfig\./ { print $3 }')
	target=/usr${library#/usr}
	[ -e "$RIG_IMAGE$target" ] || install -D "$library" "$layer$target"
}

create_layer() {
	cp -r "$rig/files" "$layer"
	chmod -R go=rX "$layer" # whatever the checkout's umask was
	mkdir -p "$layer"/{xen,etc/xen,etc/pam.d,var/log/xen}
	touch "$layer"/etc/{machine-id,resolv.conf}
	grep -v pam_motd "$RIG_IMAGE/etc/pam.d/sshd" >"$layer/etc/pam.d/sshd" # five processes for each login
	add_mock bin/dom0 xl xentop xenstore-{read,ls,watch}
	cp -r "$project/tests/fixtures/bin/dom0.d" "$layer/opt/mock"
	add_mock storage/thin vgs lvs lv{create,remove,rename,resize,change} dmsetup thin_{delta,dump}
	configure_systemd
	add_libconfig
	ssh-keygen -q -t ed25519 -N '' -C admin@laptop -f "$R/key"
	install -D -m 600 "$R/key.pub" "$layer/root/.ssh/authorized_keys"
}

mount_root() { # MACHINE
	local disk=$R/$1/disk
	mount -t tmpfs -o size=400M none "$disk"
	mkdir "$disk"/{upper,work}
	mount -t overlay -o "lowerdir=$layer:$RIG_IMAGE,upperdir=$disk/upper,workdir=$disk/work" \
	    none "$R/$1/root"
}

install_machine() { # MACHINE NUMBER HOSTNAME
	mkdir -p "$R/$1"/{disk,root,vg0} "$RIG_CGROUP/$1"
	echo "$2" >"$R/$1/number"
	mount_root "$1"
	echo "$3" >"$R/$1/root/etc/hostname"
	printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$3" >"$R/$1/root/etc/hosts"
	connect_machine "$1" "$2"
}

create_mock_state() { # HOST NUMBER
	local state=$R/xen/$1
	mkdir -p "$state"/{doms,dm}
	cp "$R/$1/root/etc/hostname" "$state/host"
	echo "$1-pool" >"$state/dm/name"
	ln -s "$1" "$R/xen/$net.$2"
	echo "/xen/$1" >"$R/$1/root/etc/fake"
}

create_host_key() { # HOST NUMBER
	local key=$R/$1/root/etc/ssh/ssh_host_ed25519_key
	rm -f "$R/$1"/root/etc/ssh/ssh_host_*
	ssh-keygen -q -t ed25519 -N '' -C "$1" -f "$key"
	echo "$net.$2 $(<"$key.pub")" >>"$R/laptop/root/root/.ssh/known_hosts"
}

# Adds it to $hosts, with the next address. It stays off.
install_host() { # HOST
	local number=$((${#hosts[@]} + 1))
	install_machine "$1" $number "${uname_prefix:-}$1"
	create_mock_state "$1" $number
	create_host_key "$1" $number
	# Debian's default cluster of one node would only delay the first boot.
	rm -f "$R/$1"/root/etc/systemd/system/multi-user.target.wants/{corosync,pacemaker}.service
	hosts+=("$1")
	echo "$1" >>"$R/hosts"
}

install_laptop() {
	install_machine laptop 100 laptop
	install -m 600 "$R/key" "$R/laptop/root/root/.ssh/id_ed25519"
	install --strip "$RIG_PROGRAM" "$R/laptop/root/usr/local/bin/xendeck"
}

print_hosts() {
	local host fence='' separator=
	for host in "${hosts[@]}"; do
		[ "${bmcs:-}" = no ] || fence="fence = ( { agent = \"fence_rig\"; options = [ \"plug=$host\" ]; } );"
		cat <<-END
			$separator{
			  name = "$host";
			  address = "$net.$(<"$R/$host/number")";
			  user = "${login:-root}";
			  $fence
			}
		END
		separator=,
	done
}

# The second action records what people would get. Older releases lack its setting.
configure_xendeck() {
	local for_people=', { type = "script"; command = "/usr/local/bin/alarm people"; messages = "per-incident"; }'
	[ -z "${released:-}" ] || for_people=
	install -D -m 600 /dev/stdin "$R/laptop/root/root/.config/xendeck/xendeck.conf" <<-END
		clusters = ( { name = "c"; ${cluster_more:-} hosts = ( $(print_hosts) ); } );
		actions = ( { type = "script"; command = "/usr/local/bin/alarm"; }$for_people );
		${conf_more:-}
	END
}
