#ifndef CORE_SERVER_H
#define CORE_SERVER_H

#include "core/base/err.h"
#include "core/xen/hostsetup.h"

/* A machine that is to be a Xen host: how it is, and how it should be. */

/* Each is NULL or 0 to leave that as it is. */
struct server_goal {
	int64_t dom0_kb;
	const char *bridge;
	bool forwarding; /* for routed and NAT guests */
	const char *group, *pool;
	const char *disk; /* for the group, if that is missing */
	int64_t pool_kb;  /* 0: most of the group's free space */
};

struct server {
	struct hostsetup facts; /* of backends/hosts/survey.sh */
	/* The file that configures its uplink; after ha_survey, Corosync's. */
	const char *interfaces;
	struct server_goal goal;
};

/* Takes a survey, which is untrusted, into the arena. The goal stays. */
int server_read(struct server *s, struct arena *a, const char *text,
    struct err *err);

/* The first such value, or "". key NULL: any. */
const char *
server_fact(const struct server *s, const char *kind, const char *key);
bool server_has(const struct server *s, const char *kind, const char *key);
/* 0 if it is missing or absurd. */
int64_t
server_number(const struct server *s, const char *kind, const char *key);
size_t server_count(const struct server *s, const char *kind);
/* The keys of that kind as "a, b", or "none". Returns out. */
enum { SERVER_LIST = 150 };
const char *
server_list(char out[SERVER_LIST], const struct server *s, const char *kind);

bool server_runs_xen(const struct server *s);
/* Whether it is a release of Debian that xendeck can set up. */
bool server_is_supported(const struct server *s);

/* For the names of NICs, bridges, groups and pools. */
bool server_is_name(const char *text, size_t longest);

#endif
