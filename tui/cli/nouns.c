/* Every noun, in the order of the help. */
#include "tui/cli/nouns.h"

#include "tui/console/command_view.h"

extern const struct noun noun_vm, noun_disk, noun_nic, noun_rule, noun_cd,
    noun_pci, noun_group, noun_autostart, noun_def, noun_snapshot, noun_backup,
    noun_replica, noun_mirror, noun_protection, noun_rewind, noun_store,
    noun_pool, noun_volume, noun_template, noun_iso, noun_host, noun_cluster,
    noun_ha, noun_fence, noun_network, noun_forecast, noun_maintenance,
    noun_guard, noun_pacemaker, noun_alarm, noun_incident, noun_silence,
    noun_check, noun_notify, noun_job, noun_log, noun_config, noun_internal;

const struct noun *const nouns[] = { &noun_vm, &noun_disk, &noun_nic,
	&noun_rule, &noun_cd, &noun_pci, &noun_group, &noun_autostart,
	&noun_def, &noun_snapshot, &noun_backup, &noun_replica, &noun_mirror,
	&noun_protection, &noun_rewind, &noun_store, &noun_pool, &noun_volume,
	&noun_template, &noun_iso, &noun_host, &noun_cluster, &noun_ha,
	&noun_fence, &noun_network, &noun_forecast, &noun_maintenance,
	&noun_guard, &noun_pacemaker, &noun_alarm, &noun_incident,
	&noun_silence, &noun_check, &noun_notify, &noun_job, &noun_log,
	&noun_config, &noun_internal, &noun_screen, NULL };
