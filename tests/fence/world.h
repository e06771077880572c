#ifndef TESTS_FENCE_WORLD_H
#define TESTS_FENCE_WORLD_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/ha/fencepeer.h"

/* The machines, fence devices and mirrors that backends/fence sees from the
 * host alpha. They are in memory, and their time is virtual. */

enum { ALPHA, BETA, GAMMA, STRANGER, MACHINES }; /* the last is no host */
enum { WORLD_MIRRORS = 4, WORLD_EVENTS = 3, WORLD_NOTICES = 4 };
enum { WORLD_TEXT = 4096 };

#define WORLD_JOURNAL "xendeck/journal.db"

/* The devices of a host, as in the settings. */
#define BMC(name)                                                              \
	"{ agent = \"fence_ipmilan\"; password_file = \"/ipmi.pw\"; "          \
	"options = [ \"ip=bmc-" name "\", \"username=admin\" ]; }"
#define OUTLET(name)                                                           \
	"{ agent = \"fence_apc\"; options = [ \"ip=pdu\", \"plug=" name        \
	"\" ]; }"

/* The one that the settings give to a host. */
struct device {
	int wired_to; /* a machine */
	bool is_dead;
	bool ignores_off, ignores_on;
	bool says_off; /* whatever the power is */
	int64_t order_ms;
};

struct machine {
	bool has_mains, is_on;
	bool has_second_supply, stays_off; /* when its mains go, and return */
	bool is_hung, hangs_in_poweroff, ignores_poweroff;
	bool drops_last_answer; /* that to its shutdown */
	bool is_member, has_vm;
	/* A bit for each of its networks: 192.0.2.0/24, then 10.0.0.0/24. */
	unsigned pings, logins;
	int boots;
	int64_t self_test_ms, kernel_ms, poweroff_ms; /* 0: it has no order */
	const char *uuid, *guid, *bmc_address;
	const char *cut_age; /* its answer to that question */
	int thaws;           /* requests for that */
	char tested[64];     /* the results of fence verify that it was told */
};

struct mirror {
	struct fencepeer_side side;
	int peer;
	bool peer_is_primary;
	const char *peer_disk;
	bool ignores_outdate, ignores_resume;
	int outdates, resumes; /* orders */
};

struct world_notice {
	const char *key;
	int64_t until_ms;
};

struct world {
	int64_t ms; /* since the trial began */
	struct machine machines[MACHINES];
	struct device bmcs[MACHINES], outlets[MACHINES];
	struct mirror mirrors[WORLD_MIRRORS];
	bool has_drbd;
	bool has_migration_network; /* for the next world_configure() */
	bool has_quorum, has_gateway, has_neighbour;
	int64_t token_ms; /* Corosync's */
	char dmesg[WORLD_TEXT], syslog[WORLD_TEXT];
	char ipmitool[WORLD_TEXT], ssh_options[WORLD_TEXT]; /* the last ones */
	struct world_notice notices[WORLD_NOTICES];

	int orders;       /* to cut the power */
	int64_t order_ms; /* when the last one was sent */
	bool is_synced;   /* the record of a cut has reached the disk */
	/* Before each such order. by_ms: its deadline; or INT64_MAX. */
	void (*on_order)(int64_t by_ms);
	void (*on_answer)(const char *call); /* after each call */
	struct {
		int64_t ms;
		void (*happen)(void);
	} events[WORLD_EVENTS];
};

extern struct world *world;
extern struct conf world_conf;
extern const char *const world_names[MACHINES];

/* --- machines.c --- */

void world_reset(void);
void world_free(void);
/* The hosts' devices, and more settings of the cluster. NULL leaves gamma out.
 * The settings also have the storage server "store". */
void world_configure(const char *alpha, const char *beta, const char *gamma,
    const char *cluster);
void world_pass(int64_t ms);
void world_at(int64_t ms, void (*happen)(void));
int64_t world_wall_ms(void);
void world_write(const char *path, const char *text);
/* Dates that file by the virtual clock. */
void world_date(const char *path, int64_t ms);
void world_power(int machine, bool is_on);
bool world_is_up(int machine);
void world_reboot_alpha(void);
/* A connected Primary, with a resource file of xendeck's. */
struct mirror *world_add_mirror(const char *name, int peer);
void world_lose_link(struct mirror *m);
void world_connect(struct mirror *m);

/* --- answers.c --- */

/* A program, a script by its name, or an operation. */
struct call {
	const char *name;
	const char *const *words; /* after its name, up to a NULL */
	int machine, network;     /* where it runs, and how it gets there */
	struct buf *out;
};

enum { UNREACHABLE = 255 };

/* Returns its exit status. */
int answers_give(const struct call *c);

#endif
