#ifndef TESTS_SWEEP_GUEST_H
#define TESTS_SWEEP_GUEST_H

#include "tests/sweep/fake.h"

/* The VM db on the fake hosts. Its disks are /dev/HOST/root and /dev/HOST/data.
 * Each state that they have had at one instant has a number, from 1. */

#define GUEST_UUID       "00000000-0000-0000-0000-0000000000db"
#define GUEST_DEFINITION "/etc/xen/db.cfg"

enum { GUEST_DISKS = 2, GUEST_DOMID = 3 };

extern const char *const guest_disks[GUEST_DISKS]; /* their names */

/* A text that holds until the next scenario. */
const char *
guest_text(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
const char *guest_path(const char *host, size_t disk);
/* A guest keeps a disk that it has open, also under another name. */
struct fake_file *guest_disk(const char *host, size_t disk); /* or NULL */
const char *guest_definition(const char *host);

/* Stopped, with some data and some holes. */
void guest_create(const char *host);
void guest_start(const char *host);
void guest_stop(const char *host);
/* The host on which it runs unpaused; or NULL. */
const char *guest_host(void);

/* Changes both disks, and notes their state. */
void guest_write(const char *host);
/* For before_call: the same wherever it runs. */
void guest_keep_writing(const struct sweep_call *c);
void guest_note_state(const char *host); /* after any other change */
int guest_newest_state(void);
/* The newest state that the volumes /dev/HOST/PREFIXroot and PREFIXdata begin
 * with; 0 if there is none. The prefix is a pattern. */
int guest_state_of(const char *host, const char *prefix);

#endif
