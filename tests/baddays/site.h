#ifndef TESTS_BADDAYS_SITE_H
#define TESTS_BADDAYS_SITE_H

#include "tests/sweep/fake.h"

/* A pair with thin pools and a backup store on each host, as `protect --all`
 * leaves it. The commands and their steps are the real ones. The simulator has
 * the domains, and the fakes of tests/sweep have all data. */

enum { SITE_HOSTS = 2, SITE_VMS = 2, SITE_NOWHERE = -1 };
enum { MINUTE_S = 60, HOUR_S = 3600, DAY_S = 24 * HOUR_S, WEEK_S = 7 * DAY_S };

#define SITE_POOL "/dev/vg0/"

#define FOR_EACH_SITE_VM(vm)     for (int vm = 0; vm < SITE_VMS; vm++)
#define FOR_EACH_SITE_HOST(host) for (int host = 0; host < SITE_HOSTS; host++)

extern const char *const site_hosts[SITE_HOSTS], *const site_vms[SITE_VMS];

/* From now on, standard output and error go there, also those of children. */
void site_open_log(void);
/* Each VM runs, with one full disk. */
void site_begin(void);
void site_end(void);
/* A child process that calls site_resume finds the site as it was saved. */
void site_save(void);
void site_resume(void);

/* Runs `xendeck LINE`, and returns its exit code. */
int site_run(const char *line);
/* Of the last command. */
const char *site_output(void);
/* Writes the end of the log to that descriptor. */
void site_show_log(int fd, size_t bytes);
void site_pass(int64_t seconds);

void site_cut_power(int host);
void site_boot(int host);
/* The host without power; or SITE_NOWHERE. */
int site_dead_host(void);
/* Where the VM runs; or SITE_NOWHERE. */
int site_host_of(int vm);
/* The disk on which it runs; or NULL. */
struct fake_file *site_disk(int vm);
struct fake_file *site_replica(int vm, int host); /* or NULL */
/* Whether it is a disk, a replica or a set-aside disk of that VM. */
bool site_is_copy(const struct fake_file *f, int vm);

#endif
