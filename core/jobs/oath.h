#ifndef CORE_OATH_H
#define CORE_OATH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/alarms/alarm.h"
#include "core/config/conf.h"
#include "core/model/model.h"
#include "core/base/mono.h"

/* Somebody swore that a dead host runs a VM no more (model_swear). Others hear
 * of it through the journal, where such a record is one with those of alarms
 * that are known: "sworn<TAB>HOST<TAB>VM". */

struct oath {
	uint32_t host;    /* CONF_NO_HOST: it is not in this configuration */
	const char *vm;   /* borrowed from the record */
	int64_t sworn_ms; /* wall clock */
};

/* False: the record is about an alarm. */
bool oath_read(struct oath *o, const struct conf *conf, const char *what,
    int64_t until_ms);
void oath_record(struct alarm_record *r, const struct oath *o,
    const struct conf *conf);

/* Those of others that were heard. A link may take longer to break here than
 * where somebody swore, and each is told once: it waits until its host is
 * silent here as well. */
struct oath_heard {
	struct oath oath;
	char *vm;
	struct mono at;
};

struct oaths {
	struct oath_heard *v;
	size_t n, cap;
	char *taken;
};

void oaths_add(struct oaths *q, const struct oath *o, struct mono now);
/* The next one that can be sworn now; its vm is ours until the next call. */
bool oaths_take(struct oaths *q, const struct model *m, struct mono now,
    struct oath *o);
void oaths_free(struct oaths *q);

#endif
