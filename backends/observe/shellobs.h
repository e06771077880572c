#ifndef BACKENDS_SHELLOBS_H
#define BACKENDS_SHELLOBS_H

#include "backends/os/monitors.h"
#include "backends/observe/observer.h"
#include "backends/observe/shellfacts.h"
#include "backends/observe/shellfollow.h"
#include "backends/observe/shellload.h"
#include "backends/observe/shellrun.h"
#include "backends/observe/xentop.h"
#include "core/base/arena.h"
#include "core/xen/obs.h"

/* The agentless observer's inside, shared by shellobs*.c; everybody else uses
 * observer_shell. */

/* What is wrong without being fatal; each has at most one sentence. */
enum shell_trouble {
	TROUBLE_LIST, TROUBLE_WATCH, TROUBLE_TOP, TROUBLE_INFO,
	TROUBLE_TOPOLOGY, TROUBLE_CONFIG, TROUBLE_STORE, TROUBLE_SLOW, TROUBLE_SYSFS,
	TROUBLE_DEFS, TROUBLES,
};

/* The last complete `xl list -v`. */
struct shell_list {
	struct arena mem;
	struct obs_dom *doms;
	size_t n;
	int64_t mem_kb;  /* sum, to see memory move */
	bool valid;
	struct mono at;  /* when it was asked for */
};

/* What `stats` said with it. */
struct shell_stats {
	int64_t uptime_ns;
	int32_t load_pm;
	bool sysfs;      /* the counters are there */
};

/* `xl info`. */
struct shell_info {
	struct arena mem;
	struct obs_host h;
	bool known;
	struct mono asked;
	struct mono again;  /* memory has moved: ask then, at the latest */
	int64_t list_mem_kb; /* the list's, when it was asked */
};

/* `xl info -n` and the CPU pools: what of them is in h. */
struct shell_topology {
	struct arena mem;
	struct obs_host h;
	bool known;
	struct mono asked, due;
};

/* Everything that may take long, one after the other. */
struct shell_slow {
	struct shell *shell; /* NULL: the fast one is used */
	bool alone;          /* no second shell was to be had */
	bool busy;
	int asking;          /* the id, while busy, */
	struct mono asked;   /* and since when */
	struct mono retry;   /* not before */
	struct mono all_due; /* whole `xl list -l` */
	bool all_done;       /* it was tried once */
	struct facts_want want; /* what is being asked */
	bool dmesg;          /* somebody wants it */
};

/* Commands act as soon as they have a host's definitions. The first ones are
 * therefore held until an observation has shown the details of its domains. */
enum defs_stage { DEFS_UNREAD, DEFS_HELD, DEFS_REPORTED };

/* Definitions. */
struct shell_defs {
	char sum[64];    /* what cksum said of the last ones; "": none yet */
	struct mono due;
	/* The files wait here for the host's set-up, which is asked next. */
	struct arena mem;
	struct def_file *files; /* with room for one more */
	size_t nfiles;
	const char *note;
	const char *unread;     /* facts of core/model/unread.h; or NULL */
	char *paths;            /* of their disks; or NULL */
	char *setup;            /* as last reported; or NULL */
	bool wants_setup, changed;
	enum defs_stage stage;
};

struct shellobs {
	struct observer base;
	struct transport *t;
	const struct conf_host *host;
	struct observer_cb cb;
	void *arg;
	int refresh_ms;
	struct mono now;
	bool failed;

	struct shell *fast;
	bool greeting;       /* hello was asked, */
	bool ready;          /* and answered */
	bool on_trial;       /* fast is the second shell, and has not answered yet */
	bool listing;
	bool list_good;      /* the one being answered */
	bool list_again;     /* an event came, or somebody wants it: */
	bool list_wanted;
	unsigned list_failures;
	struct mono list_due, list_asked, settle;
	int list_limit_s;    /* of the last one */
	int64_t list_took;   /* ms, until it was answered */
	struct mono list_rest; /* dom0 is left in peace till then */
	int hurried;         /* lists in a row that did not wait for that */
	struct mono first_by;  /* the first observation waits no longer */
	char boot_id[64];
	bool on_xen; /* as sysfs says */
	int64_t boot_ms;     /* when dom0 booted, by its wall clock; -1 */

	struct shell_list list;
	struct shell_stats stats;
	char *counters;      /* what `stats` printed of the devices; or NULL */
	struct shell_info info;
	struct shell_topology topology;
	struct shell_slow slow;
	struct shell_defs defs;
	struct facts *facts;
	struct shellload *load;

	struct follow watch, top;
	struct xentop *xentop;
	bool top_fresh;      /* rows came since the last whole block */
	bool top_garbage;
	uint64_t top_blocks;       /* xentop's count, as last seen */
	struct mono top_data;      /* when it last printed */
	struct mono top_block[2];  /* the last whole blocks, newest first */

	struct monitors monitors;
	struct mono monitors_due;
	bool others_known;   /* the first ones have set monitors.other */
	bool monitored;      /* they are of after the list */
	bool missing;        /* a domain went, and may be made again */
	bool tells;          /* which, if any, was known by the last ones */
	char unmonitored[OBS_TEXT_MAX + 1];
	bool emitted;
	uint64_t seq;
	char *trouble[TROUBLES];
	char *note;          /* as last told */
};

/* shellobs.c: sets or (NULL) takes back a sentence. */
void shellobs_trouble(struct shellobs *o, enum shell_trouble which,
    const char *text);
void shellobs_fail(struct shellobs *o, enum observer_fault fault,
    const char *fmt, ...) __attribute__((format(printf, 3, 4)));

/* "clock UPTIME WALL_S": its wall clock is asked for now and then only, and goes
 * by its uptime in between. */
void shellobs_clock(struct shellobs *o, const char *line, size_t n);
/* The first reports have waited for slow facts as long as they may. */
bool shellobs_overdue(const struct shellobs *o);

/* shelltools.c: xenstore-watch and xentop. */
void shelltools_init(struct shellobs *o);
void shelltools_tick(struct shellobs *o);
void shelltools_deadline(const struct shellobs *o, struct mono *deadline);
void shelltools_free(struct shellobs *o);

/* shellslow.c: xl info, xl list -l and xenstore. */
void shellslow_collect(struct shellobs *o); /* answers of their own shell */
void shellslow_tick(struct shellobs *o);    /* asks the next thing */
void shellslow_deadline(const struct shellobs *o, struct mono *deadline);
void shellslow_answer(struct shellobs *o, const struct shell_answer *a);
/* A new list was taken over. */
void shellslow_listed(struct shellobs *o, bool changed);
void shellslow_ask(struct shellobs *o, enum backend_ask what);
/* Everything that was to be asked at the start has been. */
bool shellslow_settled(const struct shellobs *o);
/* As observer_ops.awaited. */
const char *shellslow_awaited(const struct shellobs *o, struct mono *since);
void shellslow_free(struct shellobs *o);

/* shelldefs.c: the command that asks for them, to be freed, and its answer. */
char *shelldefs_command(struct shellobs *o);
bool shelldefs_due(const struct shellobs *o);
char *shelldefs_setup_command(struct shellobs *o);
void shelldefs_setup_answer(struct shellobs *o, const struct shell_answer *a);
/* An observation has just been reported. */
void shelldefs_observed(struct shellobs *o);
void shelldefs_free(struct shellobs *o);
void shelldefs_answer(struct shellobs *o, const struct shell_answer *a);

/* shellbuild.c: makes the observation of list, stats, counters
 * and all that is known besides, and hands it on. */
void shellbuild_emit(struct shellobs *o);

/* Ids of commands; those from SLOW on are shellslow.c's, and no observation
 * waits for those from LAZY on. */
enum {
	ASK_HELLO, ASK_LIST, ASK_MONITORS, ASK_COUNTERS, ASK_STATS,
	ASK_SLOW, ASK_INFO = ASK_SLOW, ASK_ALL, ASK_CONFIG, ASK_STORE,
	ASK_DISKS, ASK_DEFS, ASK_SETUP,
	ASK_LAZY, ASK_TOPOLOGY = ASK_LAZY, ASK_XL_DMESG, ASK_LOAD,
};

enum {
	SHELL_MIN_MS = 1000,    /* refresh is never faster */
	SHELL_POLL_MS = 1500,   /* without a watch it is never slower */
	SHELL_GAP_MS = 250,     /* between the starts of two lists */
	SHELL_SETTLE_MS = 6000, /* after a change the list comes faster */
	SHELL_HURRY = 3,        /* lists in a row for news from a slow host */
	SHELL_FIRST_MS = 5000,  /* the first observation waits for all facts */
	SHELL_SHARE_MS = 500,   /* a list waits behind a slow command */
	SHELL_REST_MS = 8000,   /* between lists, so that metrics stay fresh */
	SHELL_TOP_PAUSE_MS = 150, /* xentop writes a block in one go */
};

#endif
