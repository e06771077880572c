#ifndef TESTS_LIB_WORLD_H
#define TESTS_LIB_WORLD_H

#include "core/config/conf.h"
#include "core/model/model.h"
#include "core/model/notice.h"
#include "core/base/mono.h"
#include "core/xen/defs.h"
#include "core/xen/obs.h"
#include "tests/lib/defset.h"

/* A world for tests of the model: hosts h0, h1, ... whose next observation is
 * edited in place and then sent. UUIDs are small numbers. */

enum { WORLD_DOMS = 64 };

struct world {
	struct conf conf;
	struct model *model;
	struct obs *obs; /* one per host */
	struct defset *defs; /* one per host; sent with it */
	struct mono now;
	int64_t wall_ms;    /* it stands still unless a test moves it */
	struct mono looked; /* what is sent was looked at then; MONO_NEVER: now */
	bool hold_defs;     /* world_send sends no definitions */
};

void world_init(struct world *w, uint32_t nclusters, uint32_t hosts_each);
void world_free(struct world *w);

struct obs_dom *world_dom(struct world *w, uint32_t host, uint32_t domid,
    unsigned uuid, const char *name);
void world_undom(struct world *w, uint32_t host, uint32_t domid);
void world_def(struct world *w, uint32_t host, const char *name);
void world_undef(struct world *w, uint32_t host, const char *name);

/* Sends the host's observation; its clock has moved by 1 ns. */
void world_send(struct world *w, uint32_t host);
/* Sends these files in place of its definitions. HOSTSETUP_PATH has its facts. */
void world_report(struct world *w, uint32_t host, const struct def_file *files,
    size_t n);
void world_link(struct world *w, uint32_t host, enum link_state state,
    const char *reason);
/* Time passes for everybody. */
void world_pass(struct world *w, int64_t ms);

/* For a notice_sink without a journal: a notice reaches the model at once. */
void world_put_notice(void *world, const struct notice *n);
void world_put_in_model(void *model, const struct notice *n);

struct uuid world_uuid(unsigned n);

/* The model's dump, or its line about one VM ("" when there is none); to be
 * freed with x_free. */
char *world_dump(const struct world *w);
char *world_dump_vm(const struct world *w, const char *vm);

#endif
