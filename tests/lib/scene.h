#ifndef TESTS_LIB_SCENE_H
#define TESTS_LIB_SCENE_H

#include "core/alarms/alarm.h"
#include "core/config/conf.h"
#include "core/model/model.h"
#include "core/base/mono.h"
#include "core/xen/obs.h"
#include "core/commands/probe.h"
#include "core/planner/prospect.h"
#include "tests/lib/defset.h"
#include "tui/console/app.h"

/* A small believable cluster to draw screens of: prod with alpha, beta, gamma,
 * lab with delta. Everything is fixed, the clock too. */

enum { ALPHA, BETA, GAMMA, DELTA, SCENE_HOSTS };

struct scene {
	struct conf conf;
	struct model *model;
	struct app app;
	struct alarms *alarms;
	struct obs obs[SCENE_HOSTS];
	struct defset defs[SCENE_HOSTS];
	struct mono now;
	int64_t wall_ms;
	int64_t clock_ahead_ms; /* of the hosts' clocks */
	struct prospects prospects;
	struct jobs *jobs; /* or NULL */
	struct probes probes; /* what hosts answered, who can all take all */
	bool mute;         /* they answer nothing */
	struct event_sink tee; /* sees the events as well, if set */
};

/* All hosts live with a minute of history. */
void scene_init(struct scene *s);
/* Hosts are configured, and nothing was heard of them yet. */
void scene_init_empty(struct scene *s);
/* The simulated hosts of --demo instead, ten seconds after the start. */
void scene_init_demo(struct scene *s);
/* The same with the text of another configuration; NULL: the demo's. */
void scene_init_simulated(struct scene *s, const char *conf, int seconds);
void scene_free(struct scene *s);

/* A cmocka test of a fresh scene, 80x24, in UTC and UTF-8. */
#define SCENE_TEST(f, scene) cmocka_unit_test_prestate_setup_teardown(f, \
	scene_setup, scene_teardown, scene)
int scene_setup(void **scene);
int scene_teardown(void **scene);

/* For tests that change what hosts say. */
struct obs_dom *scene_dom(struct scene *s, int host, uint32_t domid,
    unsigned uuid, const char *name);
/* A VM that the host could start. */
void scene_define(struct scene *s, int host, unsigned uuid, const char *name);
/* All that runs, on every host of prod. */
void scene_define_all(struct scene *s);
void scene_undefine(struct scene *s, int host, const char *name);
struct obs_dom *scene_find(struct scene *s, int host, const char *name);
void scene_drop(struct scene *s, int host, const char *name);
void scene_send(struct scene *s, int host);
void scene_link(struct scene *s, int host, enum link_state state,
    const char *reason, const char *note);
/* The host's answer to what it was asked: text, or NULL and an error. */
void scene_answer(struct scene *s, int host, const char *text,
    const char *error);
/* A log of Xen's as long as some, on that host. */
void scene_xenlog(struct scene *s, int host);
/* Time passes; the hosts of the mask answer each second. */
void scene_pass(struct scene *s, int seconds, unsigned hosts);

/* Jobs of every kind: one waits, a migration runs, one failed, one was refused
 * and one is only being noted. */
void scene_jobs(struct scene *s);
/* One that has saved that VM there, which is gone since. */
void scene_job_saves(struct scene *s, int host, const char *vm,
    const char *path);
/* One that waits until VMs are ready. */
void scene_job_waits(struct scene *s);

/* What the console has others do beside it; after each of the keys below. */
void scene_serve(struct scene *s);

/* Keys by their code, 0 ends; each followed by a tick. */
void scene_keys(struct scene *s, const uint32_t *keys);
void scene_type(struct scene *s, const char *text);
/* Keys as people write them: "jj/web<Enter><Esc>G", with <Tab>, <S-Tab>, <Up>,
 * <PgDn>, <End>, <F5>, <^L> (tui/term/input.h's names) and <lt> for "<". */
void scene_press(struct scene *s, const char *keys);

#endif
