#ifndef XENDECK_SERVICES_H
#define XENDECK_SERVICES_H

#include "core/base/span.h"
#include "core/model/model.h"

/* A service is one check on one target, with its last result. Guard produces
 * the results; other programs read them from the history. */

enum service_target {
	TARGET_VM,
	TARGET_HOST,
	TARGET_MACHINE,
	TARGET_COUNT,
};

/* The first four are the exit codes of a Nagios plugin. */
enum service_state {
	SERVICE_OK,
	SERVICE_WARNING,
	SERVICE_CRITICAL,
	SERVICE_UNKNOWN,
	SERVICE_PENDING,
	SERVICE_SKIPPED,     /* its VM is off, or its host in maintenance */
	SERVICE_UNREACHABLE, /* its host is */
	SERVICE_STATES,
};

extern const char *const service_state_names[SERVICE_STATES];

struct service {
	uint32_t
	    id; /* from 0, without gaps; pointers hold as long as the model */
	enum service_target target;
	uint32_t cluster;
	char *subject;
	const struct conf_check *check;
	enum service_state state;
	char *output, *perfdata;
	int64_t since_ms, seen_ms; /* wall clock; 0: no result yet */
};

enum { SERVICES_POPUPS = 16 };

struct services {
	struct service **by_id;
	struct service **sorted; /* by cluster, target, subject and name */
	size_t n, cap;
	char *trouble;       /* of the history database; or NULL */
	char *guard_trouble; /* its alarm about its own monitoring; or NULL */
	struct {
		char *text;
		int64_t ms;
	} popups[SERVICES_POPUPS]; /* a ring */
	size_t npopups;
};

const struct services *services_of(const struct model *m);
/* Adds the services that the checks call for. */
void services_discover(struct model *m);
/* Takes a result, a pop-up or trouble, and ignores other spans. */
void services_apply(struct model *m, const struct span *s);
/* The services of one subject are sorted[*first] and on. Returns how many. */
size_t services_range(const struct model *m, enum service_target target,
    uint32_t cluster, const char *subject, size_t *first);

/* Its result, with borrowed texts. */
struct span service_span(const struct model *m, const struct service *s);
/* Each NULL if it has none. */
const struct vm *service_vm(const struct model *m, const struct service *s);
const struct host *service_host(const struct model *m, const struct service *s);
/* Whether its VM has been deleted or renamed. */
bool service_is_orphan(const struct model *m, const struct service *s);
/* SKIPPED or UNREACHABLE, and why, if it is not to be checked now; else OK. */
enum service_state service_excuse(const struct model *m,
    const struct service *s, const char **why);
bool service_is_stale(const struct model *m, const struct service *s);
/* Its state's name, or "stale". */
const char *service_word(const struct model *m, const struct service *s);

static inline bool
service_fails(enum service_state state)
{
	return state > SERVICE_OK && state <= SERVICE_UNKNOWN;
}

#endif
