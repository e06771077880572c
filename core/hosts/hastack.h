#ifndef CORE_HASTACK_H
#define CORE_HASTACK_H

#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/hosts/server.h"

/* Corosync and Pacemaker, as ha = "hosts" sets them up. */

enum {
	HASTACK_NODES_MAX = 32, /* Corosync's limit */
	HASTACK_NAME_MAX = 63,
	/* Of the units, the agents and the CIB. Raise it when a cluster needs
	 * another ha enable. */
	HASTACK_REVISION = 4,
};

/* The lines of a pair's corosync.conf that shorten its failover. That is safe
 * only with two nodes: see corosync.conf(5). */
#define HASTACK_PAIR_LINES "\t# Only for two nodes.\n\tconsensus: 2000\n"

struct hastack {
	const struct conf *conf;
	uint32_t cluster;
	uint32_t first; /* node i is the host first + i */
	size_t n;
	struct server nodes[HASTACK_NODES_MAX]; /* by ha_survey of ha.sh */
};

/* Without the surveys. */
int hastack_init(struct hastack *h, const struct conf *conf, struct err *err);
const struct conf_host *hastack_host(const struct hastack *h, size_t node);
bool hastack_runs_debian_12(const struct hastack *h, size_t node);

/* -1 if the node's Corosync belongs to another cluster. */
int hastack_check_owner(const struct hastack *h, size_t node, struct err *err);
bool hastack_has_same_nodes(const struct conf *a, const struct conf *b);
/* -1 if a change of settings would add or remove a node. */
int hastack_check_nodes(const struct conf *was, const struct conf *is,
    struct err *err);
/* -1 unless it can be a node. */
int hastack_check(const struct hastack *h, size_t node, struct err *err);

/* Appends those that it lacks, between blanks. */
void hastack_packages(struct buf *out, const struct hastack *h, size_t node);
bool hastack_is_second_link(const struct hastack *h, const char *network);
/* Another network that all nodes are in; or NULL. */
const char *hastack_second_link(const struct hastack *h);
/* Of a pair, if both have the same one and it answers pings; or NULL. */
const char *hastack_gateway(const struct hastack *h);

int hastack_token_ms(const struct hastack *h);
/* One node of corosync.conf. second: that link's network, or NULL. */
void hastack_put_node(struct buf *out, const struct hastack *h, size_t node,
    long id, const char *second);
/* The whole file, for a new cluster. */
void hastack_corosync(struct buf *out, const struct hastack *h);

#endif
