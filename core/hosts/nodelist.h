#ifndef CORE_NODELIST_H
#define CORE_NODELIST_H

#include "core/hosts/hastack.h"

/* The nodes of a corosync.conf(5), and where they are in its text. */

struct nodelist_node {
	char name[HASTACK_NAME_MAX + 1];
	char first[HASTACK_NAME_MAX + 1];  /* its ring0_addr; or "" */
	char second[HASTACK_NAME_MAX + 1]; /* its ring1_addr; or "" */
	long id;
	size_t from, to; /* whole lines */
};

struct nodelist {
	struct nodelist_node v[HASTACK_NODES_MAX];
	size_t n;        /* at least 1 */
	size_t two_node; /* where that option's digit is */
	long token_ms;   /* 0 if it is not set */
};

/* The text is untrusted. -1 unless each node has a name and an ID, and two_node
 * is set outside them. */
int nodelist_read(struct nodelist *l, const char *text);
/* Or NULL. */
const struct nodelist_node *
nodelist_find(const struct nodelist *l, const char *name);

#endif
