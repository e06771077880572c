#ifndef CORE_GOAL_H
#define CORE_GOAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"
#include "core/jobs/jobs.h"
#include "core/model/model.h"
#include "core/commands/plan.h"
#include "core/planner/reorg.h"

/* A reorganisation's goal as people say it: "evacuate cs1". By names, so that it can
 * be kept in a file and means the same for a fleet that has changed. */

struct goal {
	enum reorg_goal kind;
	char **names; /* of hosts; of PLACE one VM's */
	size_t n;
};

/* What a verb, a command line or a manual says of each. */
struct goal_info {
	const char *word; /* "evacuate" */
	enum { GOAL_NOTHING, GOAL_HOSTS, GOAL_VM } takes;
	const char *help;
};

extern const struct goal_info goal_infos[REORG_GOALS];

/* What people are told to type; files and JSON have goal_info.word. */
const char *goal_name(enum reorg_goal kind);
/* By either; REORG_GOALS if there is none. */
size_t goal_find(const char *word);

/* Takes the words over as copies. -1: ERR_USAGE and what is wrong. */
int goal_parse(struct goal *g, const char *const *words, size_t n,
    struct err *err);
void goal_free(struct goal *g);

/* On the heap, as plans and jobs have theirs: NULL is none, also for who copies it,
 * writes it or gives it back. */
struct goal *goal_copy(const struct goal *g);
void goal_drop(struct goal *g);
/* For a journal: "evacuate cs1 cs2"; to be freed. And back: NULL for what is no goal
 * here. */
char *goal_words(const struct goal *g);
struct goal *goal_read(const char *words);

/* False for a goal of NULL. */
bool goal_has_name(const struct goal *g, const char *name);
/* "cs1 and cs2". */
void goal_names(char *out, size_t size, const struct goal *g);
/* "evacuate cs1 and cs2". */
void goal_text(char *out, size_t size, const struct goal *g);
/* As a title for people, whom "down alpha" would tell that alpha is switched
 * off. */
void goal_title(char *out, size_t size, const struct goal *g);

/* Gives the plan its goal, and a title by it, for people: "evacuate cs1, but web1 stays
 * on cs1" when that is all that can be done. */
void goal_entitle(struct plan *p, const struct goal *g, const struct reorg *r,
    const struct fleet *f, const struct reorg_want *want);

/* Whether, in one cluster, both want the same: of one host at least, where they name
 * any. */
bool goal_meets(const struct goal *a, const struct goal *b);
/* The job under way that does so in that cluster; NULL: none does. */
const struct job *goal_job(const struct jobs *j, const struct goal *g,
    uint32_t cluster);

/* The cluster that it is about: by its hosts or VM, else by name, else the only one
 * there is. -1 and what is wrong. */
int goal_cluster(uint32_t *cluster, const struct goal *g, const char *name,
    const struct model *m, struct err *err);

/* What the planner takes; *hosts is to be freed. -1: a name that the fleet lacks. */
int goal_aim(struct reorg_want *want, uint32_t **hosts, const struct goal *g,
    const struct fleet *f, struct err *err);

/* Replaces the name of a site by its hosts, in that cluster unless it is NULL. */
void goal_expand_sites(struct goal *g, const struct conf *conf, const char *cluster);

#endif
