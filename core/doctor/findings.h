#ifndef CORE_FINDINGS_H
#define CORE_FINDINGS_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/nameindex.h"

/* The results of doctor. */

enum topic {
	TOPIC_SSH,
	TOPIC_SUDO,
	TOPIC_AGENT,
	TOPIC_TRUST,
	TOPIC_CLOCK,
	TOPIC_BALLOON,
	TOPIC_XENDOMAINS,
	TOPIC_BRIDGES,
	TOPIC_STORAGE,
	TOPIC_DEFINITIONS,
	TOPIC_FENCING,
	TOPIC_GUARD,
	TOPIC_CAPACITY,
	TOPIC_BACKUPS,
	TOPIC_LEFTOVERS,
	TOPIC_ALARMS,
	TOPIC_LIBGUESTFS,
	TOPIC_TOOLS,
	TOPIC_COUNT,
};

/* In ascending order of concern. */
enum grade {
	GRADE_SKIPPED, /* there was nothing to check */
	GRADE_OK,
	GRADE_HINT, /* an optional feature is not set up */
	GRADE_UNKNOWN,
	GRADE_PROBLEM,
	GRADE_COUNT,
};

extern const char *const findings_topics[TOPIC_COUNT];
extern const char *const findings_grades[GRADE_COUNT];

struct finding {
	enum topic topic;
	enum grade grade;
	char *subject; /* a host, VM, volume, cluster or package */
	char *text, *fix;
};

/* Starts zeroed. */
struct findings {
	struct finding *v;
	size_t n, cap;
	struct nameindex texts; /* with their topics */
	enum grade worst[TOPIC_COUNT];
	size_t count[GRADE_COUNT];
};

void findings_free(struct findings *f);
/* Records that a topic was checked. */
void findings_pass(struct findings *f, enum topic topic);

/* One thing that can be wrong. "%s" in the fix stands for the subject. */
struct fault {
	enum topic topic;
	enum grade grade;
	const char *fix;
};

/* Records that the fault's topic was checked. If present is set, it adds a
 * finding, unless an equal one exists. Returns present. */
bool findings_check(struct findings *f, bool present, const struct fault *fault,
    const char *subject, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));

#endif
