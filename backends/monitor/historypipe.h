#ifndef XENDECK_HISTORYPIPE_H
#define XENDECK_HISTORYPIPE_H

#include "core/base/span.h"
#include "core/config/conf.h"
#include "core/model/backend.h"

/* A child process that does the blocking work on a history database and
 * exchanges spans with the poll loop. It is restarted if it dies. */

struct historypipe_job {
	void (*run)(const struct historypipe_job *job,
	    int fd); /* in the child */
	const struct conf *conf;
	const char *place; /* of the database; borrowed */
	int linger_ms;     /* time to finish its work at the end */
};

struct backend *historypipe_new(const struct historypipe_job *job,
    const struct span_sink *sink);
void historypipe_put(struct backend *b, const struct span *s);
/* The child's current error, or NULL. */
const char *historypipe_trouble(const struct backend *b);

/* For the child: reports an error, or with "" its end. */
void historypipe_report(int fd, const char *trouble);
/* For a child that reads no spans: waits. False: the parent is closing. */
bool historypipe_rest(int fd, int ms);

/* The job that follows a database, read-only. */
void historypipe_follow(const struct historypipe_job *job, int fd);

#endif
