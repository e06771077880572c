# shellcheck shell=sh
# Shuts down a guest that may lack PV drivers.
#   DOMID SECONDS
# It returns once the guest has been asked. With SECONDS above 0, it waits so long
# and then destroys the domain, whose ID is nobody else's for months.
domid=$1 left=$2
program=$(command -v xl) || program=xl # sudo's PATH may lack /usr/local

# shellcheck disable=SC2086 # sudo has an option
run_xl() { command ${XENDECK_SUDO:-} "$program" "$@"; }
exists() { run_xl list "$domid" >/dev/null 2>&1; }
ask() { said=$(run_xl shutdown -F "$domid" 2>&1); }
used_button() { case $said in *'ACPI power button'*) ;; *) false ;; esac }

# A guest can miss the power button, but not a request to its PV drivers. This runs
# without the VM's lock, so that the guest can be killed meanwhile. It ends with the
# run's record, which a cancelled job removes.
press_again() {
	for second in $(seq $((left > 0 ? left - 1 : 299))); do
		sleep 1
		[ -d "${XENDECK_RUN:-/}" ] || return
		[ $((second % 20)) != 0 ] || { exists && ask && used_button; } || return
	done
}

ask
status=$?
[ -z "$said" ] || printf '%s\n' "$said" >&2
if [ $status = 0 ] && used_button; then
	press_again </dev/null >/dev/null 2>&1 &
fi
[ "$left" -gt 0 ] || exit $status
while exists; do
	if [ "$left" = 0 ]; then
		run_xl destroy "$domid" && echo xendeck-killed
		exit
	fi
	left=$((left - 1))
	sleep 1
done
