#ifndef CORE_HOSTS_PROGRAMS_H
#define CORE_HOSTS_PROGRAMS_H

#include "core/base/buf.h"
#include "core/commands/plan.h"
#include "core/config/conf.h"
#include "core/hosts/server.h"

/* How host add and ha enable give each host a xendeck and a xendeck-agent that
 * run there: as a copy of this machine's, from a package of the user, or from
 * packages that one host of each release builds. */

enum program { PROGRAM_XENDECK, PROGRAM_AGENT, PROGRAM_COUNT };

extern const char *const programs_names[PROGRAM_COUNT];

enum program_way {
	PROGRAM_LEAVE,    /* it is current, unwanted or not to be had */
	PROGRAM_PACKAGED, /* the installed package replaces any copy */
	PROGRAM_COPY,
	PROGRAM_GIVEN, /* by --package */
	PROGRAM_BUILT,
};

/* The parts of the step host_setup. */
#define PROGRAMS_BUILD       "build"
#define PROGRAMS_BUILD_AGENT "build-agent" /* it may fail */
#define PROGRAMS_INSTALL     "install-package"
#define PROGRAMS_COPY_AGENT  "copy-agent"
#define PROGRAMS_PLAIN_AGENT "packaged-agent"

/* A program on one host. The facts are those of backends/hosts/programs.sh. */
struct program_supply {
	bool wanted;
	struct hostsetup trial; /* of this machine's program; or empty */
	enum program_way way;
	size_t package; /* for PROGRAM_GIVEN */
};

struct programs_host {
	uint32_t host;
	struct server server;     /* by programs_survey */
	struct hostsetup *trials; /* of each given package */
	struct program_supply supply[PROGRAM_COUNT];
	const struct programs_host *builder; /* for PROGRAM_BUILT */
};

/* A file of this machine. The path is NULL if it has none. */
struct programs_file {
	const char *path;
	const char *sum; /* as cksum(1) prints it */
};

struct programs {
	struct programs_file own[PROGRAM_COUNT], source;
	const char *source_id; /* digits, which end a built package's version */
	struct programs_file *packages;
	size_t npackages;
	struct programs_host *hosts;
	size_t n;
};

/* Adds a host. `hosts` must have room for it. It wants no agent if its settings
 * choose the shell observer, or an agent of the user. */
void programs_want(struct programs *g, const struct conf *conf, uint32_t host,
    bool xendeck, bool agent);

/* After the host's survey: whether the choice depends on a trial of this
 * machine's program there. */
bool programs_need_trial(const struct programs *g,
    const struct programs_host *x, enum program program);

/* Chooses every way. `notes` gets lines of warnings; or of advice, after -1. A
 * host that cannot get the agent is only a warning. */
int programs_choose(struct programs *g, const struct conf *conf,
    struct buf *notes, struct err *err);

/* Whether that host gets this machine's xendeck. The plan for HA copies it,
 * after the libraries that it needs. */
bool programs_copy_xendeck(const struct programs *g, uint32_t host);

/* Adds all other steps, after those that the plan has. draft: as in joining.h.
 */
void programs_plan(struct plan *p, const struct programs *g,
    const struct conf *conf, const char *draft);

#endif
