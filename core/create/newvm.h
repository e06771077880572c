#ifndef CORE_CREATE_NEWVM_H
#define CORE_CREATE_NEWVM_H

#include "core/base/prng.h"
#include "core/network/netspec.h"
#include "core/pools/volplan.h"

/* What create, clone and restore share: a place, an identity, and the steps
 * from new volumes to a running VM. Texts are borrowed, and may be NULL. */

enum { NEWVM_MAC = NETSPEC_MAC };

/* What was asked for; NULL or 0 leaves the choice open. */
struct newvm_nic {
	const char *bridge, *mac;
	int vlan;
	const char *network_name;
	const struct conf_network *network; /* from newvm_join */
};

struct newvm {
	const char *name, *description;
	const char *key_file, *user_data; /* files on the admin machine */
	struct netspec net;
	const char *gateways; /* for the addresses that its networks supply */
	const char *series;   /* the name that numbered clones share */
	int nth;              /* of those, from 0 */
	struct newvm_nic nics[NETSPEC_NICS];
	int nnics;
	uint32_t cluster;
	uint32_t host; /* MODEL_NONE: newvm_begin chooses */
	const char *pool_name;
	const struct pool *pool; /* if set, the host must share it */
	int64_t mem_kb;
	/* These too decide the host. Each may be 0. */
	enum vm_type type;
	int64_t maxmem_kb, disk_kb; /* disk_kb: of all its disks */
	int vcpus, vcpus_max, priority;
	bool start;
	bool for_test;        /* its disks go when its task ends */
	bool restores;        /* so no check of the start holds up the disks */
	bool salvages;        /* the disks of its backup may have gaps */
	bool is_isolated;     /* a restored copy without NICs or host devices */
	bool follows_changes; /* its disks may begin as clones of their bases */
	const struct volume *beside; /* that host is preferred; or NULL */
	const struct vm *moved;      /* the VM whose place it takes; or NULL */
	bool warm;             /* its disks are copied while that one runs */
	const struct vm *lost; /* the VM that it brings back; or NULL */
	uint64_t seed;
	/* From newvm_begin. */
	struct prng random;
	char uuid[UUID_STR];
	int ndisks;
	const struct pool *used[OBS_DEVICES_MAX]; /* the pool of each disk */
	struct buf paths; /* of the disks, each between newlines */
	struct task task;
	bool brings_iso; /* that task supplies its CD */
	struct buf text; /* the caller writes the definition here */
	struct buf told; /* lines for the operator */
};

/* Checks the name and the address, and chooses host and pool, given the steps
 * so far. Call newvm_free in any case. */
int newvm_begin(struct newvm *n, const struct plan *p, const struct model *m,
    struct err *err);
void newvm_free(struct newvm *n);
/* -1 if a maximum is below what the VM starts with. */
int newvm_check_limits(const struct newvm *n, struct err *err);
/* Adds a line to n->told. */
void newvm_tell(struct newvm *n, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Gives each of n->nics its MAC address in n->net, and the task the settings
 * that the guest gets. */
int newvm_network(struct newvm *n, const struct model *m, struct err *err);

/* --- newvm_networks.c --- */

/* Gives each NIC what its named network has, and the options have not set.
 * newvm_begin calls it. */
int newvm_join(struct newvm *n, const struct model *m, struct err *err);
/* If it lacks name servers, it gets those of the named network that has one of
 * its addresses, or else its host's. A guest that is `edited` may have its own,
 * so its step decides. */
void newvm_supply_dns(struct newvm *n, bool edited, const struct model *m);

/* "192.0.2.30/24 in office, gateway 192.0.2.1" for such a NIC. Returns out. */
const char *newvm_nic_text(char out[TASK_VALUE], const struct newvm *n, int i);
/* What the operator must know of that NIC; or NULL. */
const char *newvm_nic_warning(const struct newvm *n, int i);

/* Appends ",bridge=" or ",script=" and what belongs to it, for n->host. The
 * whole vif then needs vlan_rewrite. */
void newvm_put_link(struct buf *spec, const struct newvm *n, int i,
    const struct model *m);

/* --- newvm_place.c --- */

/* Only the choice of host and pool. There is nothing to free. */
int newvm_place(struct newvm *n, const struct plan *p, const struct model *m,
    struct err *err);

/* -1 if its host lacks the memory to start it after the steps so far. */
int newvm_check_memory(const struct newvm *n, const struct plan *p,
    const struct model *m, struct err *why);

/* Adds to n->told what rule or limit its host breaks. */
void
newvm_tell_place(struct newvm *n, const struct plan *p, const struct model *m);

/* --- Disks --- */

/* Reserves the path for a volume of n->pool. */
int newvm_path(char path[DISK_PATH_MAX], struct newvm *n, const char *name,
    const char *format, const struct model *m, struct err *err);
/* Adds a volume of n->pool to the task. v says how it is filled; it gets the
 * pool and the path. `format` is what the definition will say. */
int newvm_disk(char path[DISK_PATH_MAX], struct newvm *n, const char *name,
    const char *format, struct new_volume v, const struct model *m,
    struct err *err);
/* For a copy of another VM's volume: "web2-root" for "web1-root". */
void newvm_disk_name(char out[DISK_PATH_MAX], const struct newvm *n,
    const char *old_vm, const char *old_path, const char *vdev);

/* --- newvm_definition.c --- */

/* Begins the text as a copy. Under another name it gets a new UUID, new MAC
 * addresses, the addresses of n->net, and its own names in dom0. */
int newvm_copy_text(struct newvm *n, const struct def *from,
    const struct model *m, struct err *err);
/* Adds the target and format of a volume of n->pool to the text: the start of a
 * disk's specification. */
void newvm_put_volume(struct newvm *n, const char *path, const char *format);
/* Makes that disk of the text use the volume; -1 if it is not there. */
int newvm_retarget(struct newvm *n, const struct obs_disk *d, const char *path,
    const char *format, struct err *err);

/* Appends ",ip=" and the NIC's fixed addresses to a vif's specification. */
void newvm_put_addresses(struct buf *spec, const struct netspec_nic *nic);

/* The settings of a definition from which its clones take these. */
#define NEWVM_GATEWAY "xendeck_gateway"
#define NEWVM_DNS     "xendeck_dns"

/* Appends statements of core/xen/xlpatch.h that set them, or unset them. */
void newvm_put_routes(struct buf *patch, const struct netspec *net);

/* --- Addresses, and the end --- */

/* -1 if a VM of the cluster has that MAC or IP address. */
int newvm_check_address(const struct model *m, uint32_t cluster,
    const char *address, struct err *err);
/* A MAC address that no VM has. */
void
newvm_draw_mac(char out[NEWVM_MAC], struct prng *random, const struct model *m);

/* Adds all steps: checks, the task, the definition on each host, the start. */
int newvm_finish(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err);
/* After that: adds its autostart entry, if that is usual here and safe. n->told
 * gets what starts it at boot. */
void newvm_autostart(struct plan *p, struct newvm *n, const struct model *m);
/* After its disks: says so if they have left the original's mirror. */
void newvm_tell_unmirrored(struct newvm *n, const struct def *original);

#endif
