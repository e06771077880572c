#ifndef TESTS_DEATHS_PAIR_H
#define TESTS_DEATHS_PAIR_H

#include "backends/sim/simworld.h"

/* Two simulated hosts that all commands of this process share. adler begins
 * with their only VM, whose guest writes to its disks all the time. */

enum { ADLER, FALKE, PAIR_PICTURE = 200 };

enum storage {
	REPLICATED, /* thin pools */
	MIRRORED,   /* DRBD on those */
	SHARED,     /* one thick volume group, and a guest without a UUID */
};

struct pair_setup {
	enum storage storage;
	bool has_two_disks;
};

/* Writes the settings into the sandbox's folder, and creates the hosts. */
void pair_begin(const struct pair_setup *setup);
/* Changes those settings, so that a guard would fail a host over. */
void pair_automate(void);
/* The VM's first name. */
const char *pair_vm(void);
const char *pair_host(uint32_t host);

/* Brings the hosts up to now, and lets the guest write. */
void pair_tick(void);
void pair_cut_power(uint32_t host);
/* Whether it has power, and has booted. */
bool pair_is_on(uint32_t host);
bool pair_is_booting(void);

/* All domains with their states, as text. */
void pair_picture(char out[PAIR_PICTURE]);
/* The name under which the guest runs; or NULL. */
const char *pair_running(void);
/* Whether the guest is obeying a shutdown. */
bool pair_is_stopping(void);
size_t pair_count_domains(void);

/* The ID of its oldest backup. */
const char *pair_first_backup(void);
/* From now on, the guest may also find the data of a snapshot or backup. */
void pair_allow_rewind(void);
/* Instead of that, it may find the data that its last rewind has replaced. */
void pair_allow_undo(void);
/* For a step that has promoted that volume: the guest may find its data. */
void pair_allow_replica(uint32_t host, const char *path);
/* Whether the guest runs, and its disks have their proper names. */
bool pair_has_disk(void);
/* The first safety rule that was broken; or NULL. */
const char *pair_violation(void);

#endif
