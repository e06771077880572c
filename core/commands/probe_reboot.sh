# shellcheck shell=sh
# The question "reboots" of probe.sh, which is asked alone: whether xl would build a
# domain again. xl does that from the domain's own configuration, which `xl list -l`
# prints, and not from the definition
# (reload_domain_config in tools/xl/xl_vmcontrol.c):
#
#	"b_info": { "kernel": "/boot/vmlinuz-6.1.0-9", ... },
#	"disks": [ { "pdev_path": "/srv/web.img", "vdev": "xvda", ... } ],
#	"on_reboot": "restart",
#	"on_soft_reset": "soft_reset"

# Prints the host's files that the configuration on standard input names. With a boot
# loader, the kernel is inside the guest. A script or a driver domain has its own paths.
reboot_files() {
	tr -d '\n' | tr '{}' '\n' | awk '
	    function path(key) {
		if (!match($0, "\"" key "\": *\"/[^\"\\\\]*\"")) return ""
		split(substr($0, RSTART, RLENGTH), part, "\"")
		return part[4] "\n"
	    }
	    /"bootloader":/ { has_loader = 1 }
	    { kernel = kernel path("kernel") path("ramdisk") }
	    { files = files path("bootloader") path("firmware") path("system_firmware") path("device_model") }
	    { files = files path("acpi_firmware") path("smbios_firmware") path("stubdomain_kernel") path("stubdomain_ramdisk") }
	    !/"(script|backend_domname|backend_domid)":/ { files = files path("pdev_path") }
	    END { printf "%s%s", has_loader ? "" : kernel, files }'
}

# Whether the path is certainly missing. A login without root cannot search every
# folder, and a folder in /dev may appear only when its devices are activated.
is_gone() { # PATH
	[ ! -e "$1" ] || return 1
	folder=${1%/*}
	case $folder in /dev/*) [ -d "$folder" ] || return 1 ;; esac
	until [ -e "$folder/" ] || [ -z "$folder" ]; do folder=${folder%/*}; done
	[ -x "$folder/" ]
}

# libxl omits an on_reboot of "destroy", its default. xl always sets on_soft_reset.
reboots() { # DOMID NAME
	# shellcheck disable=SC2086 # sudo has an option
	config=$(${XENDECK_SUDO:-} "$(command -v xl || echo xl)" list -l "$1" 2>/dev/null) || config=
	case $config in
	*'"on_reboot": "'*) action=${config#*'"on_reboot": "'} action=${action%%\"*} ;;
	*'"on_soft_reset": '*) action=destroy ;;
	*'"c_info"'*) action=restart ;;
	*) say cannot "xl list -l shows no configuration of that domain; run: xendeck reboot $2 --cold"; return ;;
	esac
	gone=$(printf '%s\n' "$config" | reboot_files | while IFS= read -r f; do
		! is_gone "$f" || { printf '%s\n' "$f"; break; }
	done)
	if [ "${action#*restart}" = "$action" ]; then
		say no "it would stay off, as it was started with an on_reboot that does not restart it; run: xendeck reboot $2 --cold"
	elif [ -n "$gone" ]; then
		say no "it would stay off, as it was started with $gone, which is missing. Put that file back, or correct its definition and run: xendeck reboot $2 --cold"
	else
		say yes ''
	fi
}
