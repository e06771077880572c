#ifndef BACKENDS_SIMINSIDE_H
#define BACKENDS_SIMINSIDE_H

#include <stdint.h>

#include "backends/sim/simlink.h"
#include "backends/sim/simworld.h"
#include "core/model/backend.h"

/* The inside of a backend that sim_new made, for who acts on it
 * (backends/sim/simrun.c). The simulator knows nothing of them but one part that
 * has its turns in virtual time, so a program that only watches has no code
 * to act. */

struct sim_part;

struct sim_part_ops {
	int64_t (*next)(const struct sim_part *p); /* virtual ms */
	void (*run)(struct sim_part *p); /* does what is due at w->now */
	void (*free)(struct sim_part *p);
};

struct sim_part {
	const struct sim_part_ops *ops;
};

/* A backend with links of its own to the hosts of b, which must have had a turn
 * and outlive it. */
struct backend *sim_beside(struct backend *b, const struct event_sink *sink);

struct simworld *sim_world(struct backend *b);
/* Whether it has had a turn, and so knows the wall clock. */
bool sim_has_begun(struct backend *b);
struct simlinks *sim_links(struct backend *b);
/* Simulated host of an index in conf->hosts; SIM_NONE. */
uint32_t sim_host(struct backend *b, uint32_t conf_host);
/* Virtual ms, never before the world's. */
int64_t sim_now(struct backend *b, struct mono now);
/* From now on the script starts, stops and migrates no VM on or to a host that
 * this model has in maintenance. It is borrowed. */
struct model;
void sim_respect_maintenance(struct backend *b, const struct model *m);
/* One at most; the backend frees it with itself. */
struct sim_part *sim_part(struct backend *b);
void sim_set_part(struct backend *b, struct sim_part *part);

#endif
