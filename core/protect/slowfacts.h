#ifndef CORE_PROTECT_SLOWFACTS_H
#define CORE_PROTECT_SLOWFACTS_H

#include "core/model/slow.h"

/* The figures behind a verdict of slow_of(), for the details of a VM, the tab
 * Load and `xendeck why`. */

enum { SLOWFACTS_USERS = 3, SLOWFACTS_FIGURE = 32 };

/* The largest users of what a VM waits for. */
struct slowfacts_users {
	struct load_user v[SLOWFACTS_USERS];
	size_t n;
	char of[3 * SLOW_NAME]; /* "the requests in pool local" */
};

/* As load_pool_users(), but all shares have the measure of the largest, so that
 * they can stand side by side. */
size_t slowfacts_pool_users(struct load_user *out, size_t max,
    const struct model *m, const struct load_pool *p);
/* There are none if the cause is the VM's own, such as its cap. */
void slowfacts_users(struct slowfacts_users *out, const struct slow *s,
    const struct model *m);

/* These return out, which is "" for an unknown figure. */
/* "0.4 ms", "48 ms", "1.2 s" */
const char *slowfacts_latency(char out[SLOWFACTS_FIGURE], int64_t us);
/* "81%" */
const char *slowfacts_percent(char out[SLOWFACTS_FIGURE], int64_t pm);

/* Gets one line at a time: "Disk xvda", "120 requests/s, 48 ms each". */
struct slowfacts_sink {
	void (*put)(void *arg, const char *label, const char *text);
	void *arg;
};

/* The largest users of what a VM waits for, if there are any. */
void slowfacts_put_users(const struct slowfacts_sink *to, const struct slow *s,
    const struct model *m);
/* What its host measures of any VM. */
void
slowfacts_put_load(const struct slowfacts_sink *to, const struct load_vm *l);

#endif
