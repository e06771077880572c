#ifndef CORE_CONF_H
#define CORE_CONF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/cksum.h"
#include "core/base/nameindex.h"

/* The configuration as data. core/config/conf_schema.h lists every setting with its
 * limits and default; backends/config/confread.c fills this from a file. All strings
 * are owned by the struct conf; paths are absolute. */

enum transport_kind {
	TRANSPORT_AUTO, /* local for this machine, else libssh2, else openssh */
	TRANSPORT_LIBSSH2,
	TRANSPORT_OPENSSH,
	TRANSPORT_LOCAL,
	TRANSPORT_SIM,
};

enum observer_kind { OBSERVER_AUTO, OBSERVER_AGENT, OBSERVER_SHELL };

enum conf_stats { STATS_XENSTAT, STATS_XENCTRL };

#define CONF_DEFINITIONS "/etc/xen"

/* Who lets a VM run that has been migrated: the console, when the source is
 * seen to have nothing left of it, or xl on both hosts among themselves. */
enum handover { HANDOVER_EXPLICIT, HANDOVER_XL };
/* What a console does about a host that needs it. */
enum conf_on { ON_SUGGEST, ON_NOTHING, ON_AUTO };
enum migration_by { MIGRATION_BY_SSH, MIGRATION_BY_CONSOLE };

enum tristate { TRI_AUTO = -1, TRI_NO = 0, TRI_YES = 1 };

/* How a VM that runs may be brought to another host. */
enum conf_move {
	MOVES_AUTO,  /* live where that can be, else shut down and started */
	MOVES_LIVE,  /* live or not at all */
	MOVES_COLD,  /* always shut down and started */
	MOVES_NEVER,
};

/* What becomes of VMs of a later start_order when it is not ready in time. */
enum conf_ready_else { READY_ELSE_CONTINUE, READY_ELSE_STOP };

enum conf_keep { KEEP_APART, KEEP_TOGETHER };

enum { CONF_FENCES_MAX = 8 };

enum conf_run_on { RUN_ON_ADMIN, RUN_ON_PEER };

struct conf_fence {
	char *agent;
	char *options;     /* "KEY=VALUE ...", or NULL */
	char *password_file, *secrets_file; /* or NULL */
	enum conf_run_on run_on;
	int level;         /* 0: a level of its own */
	int timeout_ms;
	char *file;
	int line;
};

struct conf_host {
	char *name;        /* what the operator calls it; unique */
	char *address;     /* name or address to connect to; default: name */
	int port;          /* 0: ssh_config's, else 22 */
	char *user;        /* NULL: ssh_config's, else this user */
	char *key;         /* private key file, NULL: ssh_config's and agent's */
	char *known_hosts; /* NULL: the user's and the system's */
	char *ssh_config;  /* NULL: the user's and the system's */
	char *jump;        /* as ssh -J; NULL: ssh_config's */
	char *migration_address; /* by which other hosts send VMs to it; NULL:
	                          * address, else name */
	enum transport_kind transport;
	enum observer_kind observer;
	char *agent;       /* command, default "xendeck-agent" */
	char *definitions; /* "DIR DIR", where its VMs' files are; NULL:
	                    * CONF_DEFINITIONS */
	enum tristate sudo; /* auto: when the login is not root */
	int64_t reserve_kb; /* memory never planned for VMs */
	int64_t dom0_min_kb; /* that autoballooning must leave to dom0 */
	enum conf_stats stats;
	int cpu_reserve;   /* processors never planned for them */
	char *cpu_kind;    /* live migration stays within one; NULL: the one of
	                    * all that have none */
	char *site;        /* or NULL */
	int memory_alarm;  /* per cent; 0: none, -1: conf_alarms' */
	int cpu_alarm;
	uint32_t cluster;
	bool is_self;      /* no setting: CONF_HA_SELF names it */
	struct conf_fence *fences;
	size_t nfences;
	char *file;        /* where it was defined, for messages */
	int line;
};

enum conf_ha { HA_BY_XENDECK, HA_BY_PACEMAKER, HA_ON_HOSTS };

/* With HA_ON_HOSTS, each host has the cluster's settings in this folder. A file
 * there names the host itself. */
#define CONF_HA_FOLDER "/etc/xendeck/ha"
#define CONF_HA_FILE "xendeck.conf"
#define CONF_HA_SELF ".host"

enum conf_role { ROLE_XEN, ROLE_STORAGE };

struct conf_cluster {
	char *name;
	enum conf_ha ha;
	enum conf_role role;
	char *definitions; /* of its hosts that have none, or NULL */
	char *shared_disks; /* patterns of disks with several writers, or NULL */
	char *shared_paths; /* patterns of disks that all hosts share, or NULL */
	char *storage_group; /* clusters of one group share disk paths; or NULL */
	bool production;   /* stricter confirmations */
	bool read_only;
	int handover;      /* enum handover */
	int cpu_overcommit; /* vCPUs per processor; 0: no limit */
	int tolerate_failures; /* hosts; -1: one, if there is another */
	/* Of plans, at once; 0: no limit. */
	int max_migrations, max_migrations_per_host;
	int max_starts, max_starts_per_host;
	int migration;     /* enum migration_by */
	int on_host_down, on_host_back, on_host_joined, on_overload; /* conf_on */
	int fence_delay_ms, boot_grace_ms, fence_check_ms, fence_interval_ms;
	int max_fences, restart_limit;
	bool power_on_after_fence;
	bool fence_verified_only;
	bool move_disks;   /* plans copy local disks */
	int max_downtime_ms;
	int64_t migration_kb_s;
	char *migration_ssh; /* options of ssh between its hosts, or NULL */
	char *move_window; /* of its VMs that have none; as theirs */
	char *file;
	int line;
};

/* Whether the text can be options of ssh behind others: words of harmless
 * characters, of which the first begins with '-'. xl hands them to a shell. */
bool conf_ssh_options(const char *text);

/* In an entry of vms, backups or replicas: see core/config/confinherit.h. */
struct conf_heir {
	bool inherit;
	uint64_t taken;    /* a bit for each setting that it leaves to its parent */
};

struct conf_vm {
	char *match;       /* name or glob (fnmatch) */
	char *cluster;     /* that it is only about, or NULL */
	int priority;      /* 1 most important .. 9 */
	char *home;        /* host's name, or NULL */
	/* "NAME GLOB ..." of hosts, or NULL; core/config/reach.h */
	char *preferred_hosts; /* after home, the dearest first */
	char *allowed_hosts;   /* NULL: all */
	char *forbidden_hosts;
	int move;          /* enum conf_move */
	char *move_window; /* when it may be moved though nothing needs it:
	                    * core/base/window.h; NULL: its cluster's, else always */
	enum tristate expendable; /* may be stopped to make room; auto: when its
	                           * priority is >= 7 */
	enum tristate autostart; /* is to run; auto: while it does, and when its
	                          * host went down under it */
	enum tristate domain_controller; /* core/model/controller.h */
	int start_order;   /* 1 first .. 9 */
	char *ready;       /* when those of a later order may start: a word of
	                    * core/config/ready.h; NULL: when it runs */
	int ready_timeout_ms;
	int ready_else;    /* enum conf_ready_else */
	char *description; /* or NULL */
	char *template;    /* what it was made from, or NULL */
	enum tristate watch; /* auto: when it has a home or priority <= 3 */
	int cpu_alarm;     /* per cent of its vCPUs; 0: none, -1: the rest's */
	struct conf_heir heir;
	char *file;
	int line;
};

/* VMs that are to be on one host, or on different ones. */
struct conf_group {
	char *name;
	char *vms;         /* "NAME GLOB ..." */
	char *cluster;     /* that it is only about, or NULL */
	int keep;          /* enum conf_keep */
	bool hard;         /* rather not run than break it */
	char *file;
	int line;
};

struct conf_pool {
	char *name;        /* NULL: its location */
	int type;          /* for poolkind_of */
	char *location;
	char *cluster;     /* that it is only about, or NULL */
	bool sole_writer;
	char *initiators;  /* iSCSI: "ADDRESS NETWORK/BITS ..." */
	char *file;
	int line;
};

struct conf_backup {
	char *match, *cluster;
	int64_t every_ms, verify_ms; /* 0: never */
	char *at; /* "02:30", or NULL; with it, every_ms is whole days */
	int keep_last, keep_hourly, keep_daily, keep_weekly, keep_monthly;
	char *freeze, *thaw; /* commands, or NULL */
	bool stop, incremental;
	bool hourly; /* between the scheduled ones: core/model/hourly.h */
	int64_t compare_ms, test_ms; /* 0: never */
	int test_wait_ms;
	char *stores;  /* "NAME NAME ...", or NULL; see confstore.h */
	char *exclude; /* "GLOB ...", or NULL */
	struct conf_heir heir;
	char *file;
	int line;
};

#define CONF_ISOS "/var/lib/xendeck-isos"

enum network_type { NETWORK_BRIDGE, NETWORK_ROUTED, NETWORK_NAT };

struct conf_network {
	char *name, *bridge;
	enum network_type type;
	int vlan;
	char *subnet, *range, *gateway, *dns, *hosts;
	bool trunk, reach_hosts;
	char *file;
	int line;
};

struct conf_store {
	char *name, *location;
	int64_t every_ms; /* 0: the schedule is the rule's */
	char *at;
	int keep_last, keep_hourly, keep_daily, keep_weekly, keep_monthly;
	enum tristate encrypt;
	char *file;
	int line;
};

struct conf_replica {
	char *match, *cluster;
	char *to;   /* "HOST HOST ..." */
	char *pool; /* or NULL */
	int64_t every_ms;
	int64_t max_loss_ms, verify_ms, kb_s; /* 0: none */
	struct conf_heir heir;
	char *file;
	int line;
};

enum check_type { CHECK_PING, CHECK_TCP, CHECK_SERVICE, CHECK_PLUGIN };
enum check_place { RUN_ON_GUARD, RUN_ON_HOST, RUN_ON_TARGET };

struct conf_check {
	char *name, *group, *cluster;
	char *vms, *hosts, *machines; /* "NAME GLOB ...", or NULL */
	enum check_type type;
	enum check_place run_on;
	char *address, *service, *command, *user, *ssh_config;
	int port, interval_ms, timeout_ms, retries;
	char *file;
	int line;
};

/* Up to REACT_BALANCE they change something; the others notify. */
enum reaction_type {
	REACT_RESTART_SERVICE, REACT_RESTART_VM, REACT_BALANCE,
	REACT_MAIL, REACT_WEBHOOK, REACT_POPUP, REACT_SCRIPT,
};

enum reaction_messages { MESSAGES_AUTO, MESSAGES_INCIDENT, MESSAGES_ALARM };

/* An entry of "actions". */
struct conf_reaction {
	enum reaction_type type;
	char *alarms, *match, *checks; /* "NAME GLOB ..."; NULL: all */
	char *cluster, *to, *url, *command;
	char *smtp, *from, *user, *password_file; /* smtp NULL: sendmail */
	bool warnings, recovery;
	int after_ms, repeat_ms, limit, per_ms;
	enum reaction_messages messages;
	enum tristate report;
	char *file;
	int line;
};

/* Other keys for what the console does; checked by tui/views/keymap_conf.c. */
struct conf_key {
	char *action;
	char *keys;        /* "F3 Enter"; "": none */
	char *file;
	int line;
};

struct conf_filter {
	char *name;
	char *query;       /* core/query/query.h */
	char *file;
	int line;
};

/* A command of the operator's own for a VM; core/model/vmcommand.h. */
struct conf_command {
	char *name;
	char *command;
	char *file;
	int line;
};

/* What the simulator makes of a host with transport = sim. */
struct conf_sim_vm {
	char *name;        /* unique among the simulator's */
	char *host;        /* where it runs, or would */
	int64_t mem_kb;
	int vcpus;
	int load_pc;       /* of one vCPU, mean, 0..100 */
	int type;          /* enum vm_type */
	bool dormant;
	bool new_uuid;     /* with each start: its definition names none */
	int boot_ms;       /* until its services answer */
	char *file;
	int line;
};

struct conf_sim_host {
	char *name;        /* of a conf_host */
	int64_t mem_kb;
	int cpus;
	int latency_ms;
	char *setup;       /* no setting: a rehearsal's core/xen/hostsetup.h */
	char *file;
	int line;
};

enum sim_what {
	SIM_DIE,       /* the host loses power */
	SIM_BOOT,      /* it gets it back, and is up a while later */
	SIM_BREAK,     /* the link breaks, the host runs on */
	SIM_SLOW,      /* answers come late */
	SIM_HEAL,      /* the link is well again */
	SIM_START,     /* the VM, on host or where it belongs */
	SIM_STOP,
	SIM_REBOOT,
	SIM_CRASH,
	SIM_PAUSE,
	SIM_UNPAUSE,
	SIM_RENAME,    /* to a name */
	SIM_MIGRATE,   /* to a host */
	SIM_MIGFAIL,   /* a migration that fails half way */
	SIM_DUPLICATE, /* a second start, on a host */
	/* What becomes of the next command that is run on a host. */
	SIM_RUN_HANG,  /* it does nothing and never ends */
	SIM_RUN_LOST,  /* the link breaks before it gets there */
	SIM_RUN_MUTE,  /* the link breaks when it has ended */
	/* And of the next xl migrate from there. */
	SIM_MIG_BREAK, /* half way; an empty copy is left over there */
	SIM_MIG_BOTH,  /* at the end; a whole copy is left, paused */
	SIM_MIG_HAND,  /* in the final handshake: neither copy runs */
	SIM_MIG_MUTE,  /* after it: it runs there, one is left here */
	SIM_DISK_FULL, /* of a host: nothing can be saved */
	SIM_DISK_FREE,
	SIM_SSH_REFUSED, /* of a host: no other host's root may log in */
	SIM_SSH_ALLOWED,
	SIM_DEAF,      /* a VM's guest hangs */
	SIM_STUBBORN,  /* it hears that it shall shut down, and stays */
	SIM_WILLING,   /* neither any more */
	SIM_NWHATS,
};

struct conf_sim_fault {
	int64_t at_ms;     /* of virtual time */
	int64_t every_ms;  /* and again so often; 0: once */
	enum sim_what what;
	char *host;        /* or NULL */
	char *vm;          /* or NULL */
	char *to;          /* host or new name, or NULL */
	char *file;
	int line;
};

struct conf_sim {
	uint64_t seed;
	struct conf_sim_host *hosts;
	size_t nhosts;
	struct conf_sim_vm *vms;
	size_t nvms;
	struct conf_sim_fault *faults;
	size_t nfaults;
	bool demo;         /* it also has a past, health and more pools */
	bool pair;         /* that demo is the one of --demo=pair */
	bool sandbox;      /* that pair is kept between processes */
};

/* What counts as trouble. Limits in per cent, 0: none; each is over when the
 * figure has fallen below its _clear. */
struct conf_alarms {
	int host_down_ms;  /* without figures; 0: no such alarm */
	int host_memory, host_memory_clear, host_memory_for_ms;
	int host_cpu, host_cpu_clear, host_cpu_for_ms;
	int vm_cpu, vm_cpu_clear, vm_cpu_for_ms;
	int vm_missing_ms;   /* told for so long; 0: until acknowledged */
	int min_duration_ms; /* what is shorter is not told */
	int min_interval_ms; /* what returns sooner did not end */
	bool bell;
};

/* One of the operator's own themes: what it changes of another. */
struct conf_style {
	int style;         /* of tui/term/style.h, by the name it has there */
	int fg, bg;        /* 0 to 255, -1: the terminal's own, -2: unchanged */
	enum tristate bold, dim, underline, reverse; /* auto: unchanged */
	char *file;
	int line;
};

struct conf_theme {
	char *name;
	char *base;        /* one of conf_theme_names, not "auto" */
	struct conf_style *styles;
	size_t nstyles;
	char *file;
	int line;
};

/* The themes there always are, "auto" first; ended by NULL. */
enum { CONF_THEMES = 5 };
extern const char *const conf_theme_names[CONF_THEMES + 1];
bool conf_theme_built_in(const char *theme);

struct conf_errors;

/* Of the first n entries of a list, by the names of their VMs. */
struct conf_index {
	struct nameindex entries;
	size_t n;
};

struct conf {
	struct conf_cluster *clusters;
	size_t nclusters;
	struct conf_host *hosts; /* in the order of the file, clusters together */
	size_t nhosts;
	struct conf_vm *vms;
	size_t nvms;
	struct conf_group *groups;
	size_t ngroups;
	struct conf_pool *pools;
	size_t npools;
	struct conf_backup *backups;
	size_t nbackups;
	struct conf_store *stores;
	size_t nstores;
	struct conf_network *networks;
	size_t nnetworks;
	struct conf_replica *replicas;
	size_t nreplicas;
	struct conf_index vms_index, groups_index, backups_index, replicas_index;
	struct conf_check *checks;
	size_t nchecks;
	struct conf_reaction *reactions;
	size_t nreactions;
	char *history;           /* a PostgreSQL URL; NULL: SQLite alone */
	int64_t history_keep_ms;
	char *metrics_file;
	char *heartbeat;         /* a URL, or NULL */
	int heartbeat_ms;
	char *weekly_report;     /* core/monitor/weekly_time.h */
	char *templates, *backup_store; /* NULL: beside the journal */
	char *isos;                     /* on the hosts; NULL: CONF_ISOS */
	char *backup_passphrase_file;   /* NULL: see passfile.h */
	enum tristate backup_encrypt;   /* of the main store */
	int64_t backup_kb_s;
	enum tristate backup_on_host;
	int snapshot_percent;
	int64_t max_pause_ms;
	struct conf_filter *filters;
	size_t nfilters;
	struct conf_command *commands;
	size_t ncommands;
	char *vnc_viewer;        /* core/model/vmcommand.h; NULL: one that is there */
	struct conf_key *keys;
	size_t nkeys;
	struct conf_sim sim;
	struct conf_alarms alarms;
	struct conf_theme *themes;
	size_t nthemes;
	char *theme;             /* a name of either kind; NULL: auto */
	bool ascii;              /* draw with ASCII only */
	bool reader;             /* for a screen reader */
	int reader_refresh_ms;   /* how often it is told figures; 0: never */
	int refresh_ms;          /* how often hosts are asked */
	int stale_ms;            /* silence after which figures count as stale */
	int64_t tape_kb;         /* what is kept to go back in time; 0: off */
	int tape_interval_ms;    /* between a host's figures on it */
	int connects;            /* handshakes at once */
	bool read_only;
	bool simulated;          /* the demo or a rehearsal: no check runs */
	bool rehearsal;          /* a simulated copy of real clusters */
	char *journal;           /* the database; NULL: the default place */
	char *sim_journal;       /* that default for a simulation; else NULL */
	char *columns;           /* of the home screen; NULL: as many as fit */
	char *columns_file;      /* where they were chosen, for messages */
	int columns_line;
	bool mouse;
	char *file;              /* that it was read from; NULL: none */
	char *text;              /* of the demo, in place of a file; else NULL */
	char stamp[CKSUM_TEXT];  /* of what was read, without its comments */
	const char *fixed;       /* why it cannot be changed; or NULL */
	bool kept_read_only;     /* by the command line, whatever the file says */
	/* That it was read with: core/config/conf_errors.h. */
	void (*check)(const struct conf *c, struct conf_errors *e);
	/* Local time, by which move_window goes: core/base/window.h. Set by whoever
	 * knows it; NULL: UTC. */
	int32_t (*ahead_s)(int64_t wall_ms);
	/* The same for the times that people read: tui/term/zone.h. */
	int32_t (*reader_ahead_s)(int64_t wall_ms);
	/* The machine whose clock the model has. Set by whoever knows it. */
	char machine[65];
};

#define CONF_NO_HOST UINT32_MAX
#define CONF_NO_CLUSTER UINT32_MAX

void conf_init(struct conf *c); /* defaults, nothing defined */
void conf_free(struct conf *c); /* leaves it as conf_init does */

/* Each adds one element with its defaults and returns it, to be filled in: a
 * pointer that holds until the next is added. A host goes to the cluster that
 * was added last. */
struct conf_cluster *conf_add_cluster(struct conf *c);
struct conf_host *conf_add_host(struct conf *c);
struct conf_fence *conf_add_fence(struct conf *c); /* to the last host */
struct conf_vm *conf_add_vm(struct conf *c);
struct conf_group *conf_add_group(struct conf *c);
struct conf_pool *conf_add_pool(struct conf *c);
struct conf_backup *conf_add_backup(struct conf *c);
struct conf_store *conf_add_store(struct conf *c);
struct conf_network *conf_add_network(struct conf *c);
struct conf_replica *conf_add_replica(struct conf *c);
struct conf_check *conf_add_check(struct conf *c);
struct conf_reaction *conf_add_reaction(struct conf *c);
struct conf_filter *conf_add_filter(struct conf *c);
struct conf_command *conf_add_command(struct conf *c);
struct conf_key *conf_add_key(struct conf *c);
struct conf_theme *conf_add_theme(struct conf *c);
/* To the theme that was added last, which must be there. */
struct conf_style *conf_add_style(struct conf *c);
struct conf_sim_host *conf_add_sim_host(struct conf *c);
struct conf_sim_vm *conf_add_sim_vm(struct conf *c);
struct conf_sim_fault *conf_add_sim_fault(struct conf *c);

/* Exchanges all but what there is to observe, and how: of one who looks at
 * somebody else's hosts the keys, the colours, the limits stay his own. */
void conf_swap_console(struct conf *a, struct conf *b);

/* Index of the host of that name, or CONF_NO_HOST. */
uint32_t conf_find_host(const struct conf *c, const char *name);
/* The same for clusters: CONF_NO_CLUSTER. */
uint32_t conf_find_cluster(const struct conf *c, const char *name);
/* How many hosts the cluster has. */
size_t conf_cluster_size(const struct conf *c, uint32_t cluster);
/* For an end of the sentence that there is no such host: suggest_text. */
const char *conf_suggest_host(const struct conf *c, const char *name,
    char *text, size_t size);
/* Where each host keeps ISOs and copies of boot files. */
const char *conf_iso_directory(const struct conf *c);
/* False if sudo is switched off, or the login is known to be root. Otherwise the
 * host decides, as ~/.ssh/config may name any user: see backends/os/sudo.h. */
bool conf_may_need_sudo(const struct conf_host *h);

/* The directories where that host's definitions are, blanks between them. */
const char *conf_definitions(const struct conf *c, uint32_t host);
/* Whether that path is below one of them. */
bool conf_has_definition(const struct conf *c, uint32_t host, const char *path);
/* Where a definition belongs there that has that path on another host; to be freed. */
char *conf_definition_path(const struct conf *c, uint32_t host, const char *path);

/* Whether what is about that cluster, or NULL, is about this one. */
bool conf_about(const struct conf *c, const char *about, uint32_t cluster);

/* Makes the following searches quick. Call it again after changing the
 * match of an entry, or the vms of a group. */
void conf_index(struct conf *c);
/* The first entry from `from` on that may match; or one beyond the last. */
size_t conf_index_next(const struct conf_index *x, const char *name, size_t from);

/* The first entry whose match fits the name of a VM of that cluster; NULL when
 * none does. */
const struct conf_vm *conf_find_vm(const struct conf *c, uint32_t cluster,
    const char *name);

/* The same among the entries of backups. */
const struct conf_replica *conf_find_replica(const struct conf *c,
    uint32_t cluster, const char *name);
const struct conf_backup *conf_find_backup(const struct conf *c,
    uint32_t cluster, const char *name);

/* The VM's next group, or its first after NULL. */
const struct conf_group *conf_next_group(const struct conf *c, uint32_t cluster,
    const char *name, const struct conf_group *after);

/* A rule whose `to` is this hides later ones: conf_find_replica finds none. */
#define CONF_NO_REPLICA "none"
bool conf_is_exemption(const struct conf *c, const struct conf_replica *r);
/* As conf_find_replica, but it also returns an exemption. */
const struct conf_replica *conf_match_replica(const struct conf *c,
    uint32_t cluster, const char *name);

/* Whether the host is a storage server, without Xen. */
static inline bool
conf_is_server(const struct conf *c, uint32_t host)
{
	return c->clusters[c->hosts[host].cluster].role == ROLE_STORAGE;
}

/* The one cluster of Xen hosts; CONF_NO_CLUSTER if there are more, or none. */
uint32_t conf_only_cluster(const struct conf *c);

/* The cluster that has HA_ON_HOSTS, or CONF_NO_CLUSTER. */
uint32_t conf_ha_cluster(const struct conf *c);
/* Whether some action sends alarms away. */
bool conf_notifies(const struct conf *c);
/* The host that has is_self, or CONF_NO_HOST. */
uint32_t conf_self(const struct conf *c);

/* The address by which other hosts reach it. */
static inline const char *
conf_migration_address(const struct conf_host *h)
{
	return h->migration_address != NULL ? h->migration_address :
	    h->address != NULL ? h->address : h->name;
}

/* Whether it is a Xen host of that site. */
bool conf_is_at(const struct conf *c, uint32_t host, const char *site);

#endif
