#ifndef CORE_STORESTATE_H
#define CORE_STORESTATE_H

#include "core/config/confstore.h"
#include "core/model/backupstate.h"

/* Where a backup store lies and whether it is short of space, as the last job
 * there found it. Steps report that, because only they can look at a store.
 *
 * The report is "ORIGIN", or "ORIGIN PERCENT FREE-KIB" if space is short. If
 * it was measured and is not short, " ample" follows those figures. Of a
 * folder, ORIGIN is "SERVER:EXPORT" on NFS, and "MACHINE:" on a disk of a host,
 * or of the VM with that UUID. Of a server, it is STORESTATE_RESTRICTED if a
 * probe has shown that. Otherwise it is "-". */

/* The login is append-only, and cannot reach the server's dated copies. */
#define STORESTATE_RESTRICTED "append-only"

enum { STORESTATE_TEXT = 256 };
/* borg needs about 550 MB free for any change. */
enum { STORESTATE_FULL_KB = 1 << 20 };

struct storestate {
	char origin[STORESTATE_TEXT];
	bool is_short, is_ample;
	int64_t percent, free_kb; /* only if it is one of these */
};

const char *
storestate_format(char out[STORESTATE_TEXT], const struct storestate *s);
bool storestate_is_full(struct storestate s);
void storestate_parse(struct storestate *s, const char *report);

/* Keeps a step's report. It holds until the store gets another location. */
void storestate_put(const struct model *m, uint32_t cluster, const char *store,
    const char *report, const struct notice_sink *to);
struct storestate
storestate_of(const struct model *m, uint32_t cluster, const char *store);
/* The last figures, whether short or ample. Returns their age; INT64_MAX if
 * there are none. */
int64_t
storestate_room(struct storestate *s, const struct model *m, const char *store);
/* The alarm's sentence; NULL unless the store is short of space. */
const char *storestate_warning(char out[NOTICE_TEXT], const struct model *m,
    uint32_t cluster, const char *store);

/* Keeps or withdraws the errors of the inventory's checks of stores. */
void storestate_review(const struct model *m, const struct notice_sink *to);
/* The error of the store's last check; or NULL. */
const struct notice *
storestate_fault(const struct model *m, uint32_t cluster, const char *store);

/* The host that is the server of that URL; or MODEL_NONE. */
uint32_t
storestate_server(const struct conf *conf, const struct confstore_url *u);
/* The host that takes the store with it when it fails; or MODEL_NONE. */
uint32_t
storestate_host(const struct model *m, uint32_t cluster, const char *store);
/* Whether the store is outside the cluster, and its login is known to be
 * restricted. That says nothing about other logins, or the dated copies. */
bool storestate_is_append_only(const struct model *m, uint32_t cluster,
    const char *store);
/* Whether the store is on the NFS export of a disk that the VM has on that
 * host. */
bool storestate_is_beside(const struct model *m, const struct vm *vm,
    uint32_t host, const char *store);

#endif
