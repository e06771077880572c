# shellcheck shell=bash
# What operators do to VMs in the full screen, on beta; xl is asked whether it is
# true. 70-verbs.sh does the same by verbs on alpha meanwhile.

guests="check-d check-e check-f"
saved=/root/check-f.save

cleanup() {
	on beta "rm -f $saved"
	xendeck_done
}

rows_say() { for g in $guests; do row_says "$g" "$1" || return; done; }

# What is typed while a guest boots is lost, so that it is typed again.
typed() {
	# shellcheck disable=SC2016 # for the guest's shell
	screen_keys 'printf "\033]2;gotcha\007in-$((40 + 2))\n"' Enter
	eventually 5 screen_says 'in-42'
}

# Bytes that would harm the terminal are kept from it: a title among them.
console_echoes() {
	local rc=0
	screen_on "$1" c
	eventually 180 screen_says "$1 on beta +open " && eventually 180 typed || rc=1
	screen_keys C-]
	eventually 60 screen_says '^ NAME' || rc=1
	not says gotcha tmux -L "$screen" display -p '#{pane_title}' && return $rc
}

on beta "rm -f $saved"
xendeck_ready
check "definitions of a PVH guest and two PV guests" eval '
	lab guest beta check-d --type pvh --memory 88 --tick 0 --no-start &&
	lab guest beta check-e --memory 88 --tick 0 --no-start &&
	lab guest beta check-f --memory 88 --tick 0 --no-start'

screen_ready
check "D shows what could be started" eval 'screen_keys D && eventually 120 rows_say stopped'
check "three are marked" screen_keys U ':check-d' Enter Space ':check-e' Enter Space ':check-f' Enter Space
check "u shows what would be done, their number does it" screen_does 'beta: start check-f' u
check "they run" eventually 300 rows_say running
check "so says xl" all_run beta
screen_keys U
check "a second copy is refused" eval 'screen_on check-d u &&
	eventually 120 screen_says "check-d already runs on beta"'
check "c: the console, in and out" console_echoes check-e
check "F pauses" screen_does 'xl pause' ':check-e' Enter F
check "xl says so" eventually 120 state_is beta check-e '^--p'
check "so does the row" eventually 60 row_says check-e paused
check "F unpauses" screen_on check-e F
check "xl says so" eventually 120 state_is beta check-e '^..-'
check "memory" screen_does 'xl mem-set' ':mem-set check-e 80MiB' Enter
check "xl says so" eventually 120 memory_is beta check-e 80
check "save" screen_does 'xl save' ":save check-f $saved" Enter
check "it is gone" eventually 180 not guest_runs beta check-f
check "so says the row" eventually 120 row_says check-f stopped
check "restore" screen_does 'xl restore' ":restore check-f $saved" Enter
check "it runs" eventually 180 row_says check-f running
check "so says xl" guest_runs beta check-f
was=$(domain beta check-e)
check "R reboots" screen_does 'xl reboot' ':check-e' Enter R
check "it is another domain" eventually 300 new_domain beta check-e "$was"
check "K kills" screen_does 'xl destroy' ':check-f' Enter K
check "it is gone" eventually 180 not guest_runs beta check-f
check "d shuts down" screen_does 'xl shutdown' ':check-d' Enter d
check "it is gone" eventually 300 not guest_runs beta check-d
