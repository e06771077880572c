#ifndef CORE_CONFSTORE_H
#define CORE_CONFSTORE_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Backup stores. A store goes by its name; one that the configuration lacks, by
 * its location. */

#define CONFSTORE_MAIN "main" /* storage.backup_store */
/* A store on a volume of a host. */
#define CONFSTORE_MOUNT  "/srv/xendeck-backups"
#define CONFSTORE_FOLDER CONFSTORE_MOUNT "/store"

enum {
	CONFSTORE_MAX = 8,
	CONFSTORE_LOCATION = 1024,
	CONFSTORE_RETENTION = 128
};

struct confstore_list {
	const char *v[CONFSTORE_MAX]; /* the configuration owns them */
	size_t n;
};

/* The parts of ssh://USER@SERVER:PORT/PATH. */
struct confstore_url {
	char user[256], server[256]; /* "": none */
	long port;                   /* 0: none */
	const char *path;            /* in the location */
};

/* False for a folder, NULL, or a URL that borg would refuse. */
bool confstore_read_url(struct confstore_url *u, const char *location);

bool confstore_is_main(const char *store);
bool confstore_is_location(const char *text);
/* NULL for the main store too. */
const struct conf_store *confstore_find(const struct conf *c, const char *name);
/* NULL for an unknown name, and for a main store beside the journal. */
const char *confstore_location(const struct conf *c, const char *store);
/* Its setting encrypt. */
enum tristate confstore_encrypts(const struct conf *c, const char *store);
/* The store that a user means by that name or location; or NULL and why. */
const char *
confstore_resolve(const struct conf *c, const char *text, struct err *err);

/* The main store comes first. */
struct confstore_list confstore_all(const struct conf *c);
/* At least one. The rule may be NULL. */
struct confstore_list
confstore_of(const struct conf *c, const struct conf_backup *rule);
bool confstore_has(const struct confstore_list *l, const char *store);

/* The rule, or the defaults for NULL, with that store's schedule and retention.
 * It borrows their texts. */
struct conf_backup confstore_rule(const struct conf *c,
    const struct conf_backup *rule, const char *store);
/* The same for a VM's rule. */
struct conf_backup confstore_vm_rule(const struct conf *c, uint32_t cluster,
    const char *vm, const char *store);

/* The rule's keep_hourly, or its default, which depends on the schedule. */
int confstore_keep_hourly(const struct conf_backup *b);
/* "the last 3, 7 daily, 4 weekly and 6 monthly". Returns out. */
const char *
confstore_retention(char out[CONFSTORE_RETENTION], const struct conf_backup *b);

/* The location of the store on that host. Returns out. */
const char *confstore_host_location(char out[CONFSTORE_LOCATION],
    const struct conf *c, uint32_t host);
/* The host whose volume holds that store; or CONF_NO_HOST. */
uint32_t confstore_host(const struct conf *c, const char *store);
/* The location as this machine uses it: a host needs no SSH for its own store.
 */
const char *confstore_from_here(const struct conf *c, const char *location);

/* Whether that is a main store without a location under ha enable, which has no
 * default folder. */
bool confstore_is_undefined_main(const struct conf *conf, const char *store);

/* Refuses a new location that borg would refuse. One that is in the file
 * already must not keep guard from starting, so reading does not check this. */
int confstore_check_new(const struct conf *before, const struct conf *after,
    struct err *err);

#endif
